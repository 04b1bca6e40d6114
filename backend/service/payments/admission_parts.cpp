// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/admission_parts.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/text.h"
#include "events/likeness.h"
#include "service/accounts/chain.h"
#include "service/payments/preview.h"
#include "service/payments/series_admission.h"
#include "service/payments/trade_admission.h"

namespace indoubt::operators {
namespace {

// Before 0.6.0, any payment with the key of an early importer was stored under a key with a date. Its retry must not pay again.
StageResult use_stored_key(Host& host, Submission& submission) {
    events::Payment dated = events::with_date(submission.request.payment);
    const auto holder = holder_of_key(host, dated.idempotency_key);
    if (!holder) return fail(holder.error());
    if (*holder) submission.request.payment = std::move(dated);
    return Continue{};
}

StageResult expand_loan_or_trade(Host& host, Submission& submission) {
    const events::Payment& request = submission.request.payment;
    auto payment = request.trade ? prepare_trade(host, request) : prepare_payout(host, request, submission.openings);
    if (!payment) return fail(payment.error());
    submission.expanded = std::move(payment).value();
    return Continue{};
}

StageResult outlast_overload(AdmissionParts& parts, const Submission& submission) {
    static constexpr std::chrono::milliseconds delay_max{1000}, pause{10};
    base::Clock& clock = parts.host.clock();
    while (parts.overloaded() && clock.now() < submission.first_wait.value() + delay_max) clock.sleep_for(pause);
    return Continue{};
}

StageResult open_clearing_accounts(ClearingAccounts& clearing, const Submission& submission) {
    const auto opened = clearing.open_for(*submission.payment);
    return opened ? StageResult() : refuse(opened.error());
}

// The host would reject such a payment, so its accounts must not be opened.
Result<> require_startable(Host& host, const events::Payment& payment) {
    if (const NodeId full = host.node_below_reserve(payment); !full.empty())
        return base::unavailable(msg("the disk of node %1 is nearly full, so new payments are rejected; free some space", full.name()));
    const auto can_start = [](const NodeFacts& node) { return node.coordinator && node.state == "up"; };
    if (std::ranges::any_of(host.nodes(), can_start)) return base::Ok{};
    return base::unavailable(msg("no coordinator is up, so the payment was not started; try again later"));
}

StageResult open_planned_accounts(Host& host, Submission& submission) {
    host.hub().refresh();
    const auto holder = holder_of_key(host, submission.key());
    if (!holder) return fail(holder.error());
    if (*holder) return Continue{};  // The coordinator answers for that payment.
    if (const auto startable = require_startable(host, *submission.payment); !startable) return fail(startable.error());
    auto payment = open_accounts_of(host, submission.expanded, submission.openings);
    if (!payment) return fail(payment.error());
    submission.expanded = std::move(payment).value();
    return Continue{};
}

}  // namespace

AdmissionParts::AdmissionParts(Host& cluster, const Users* known_users, std::function<bool()> is_overloaded,
                               AuthorisationExpiry::Release release)
    : host(cluster),
      users(known_users),
      overloaded(std::move(is_overloaded)),
      earlier_keys(Awaited::earlier_key, "operator-keys", std::bind_front(use_stored_key, std::ref(host))),
      loans_and_trades(Awaited::expansion, "operator-type", std::bind_front(expand_loan_or_trade, std::ref(host))),
      overload(Awaited::overload, "operator-slow", std::bind_front(outlast_overload, std::ref(*this))),
      clearing_openings(Awaited::clearing_accounts, "operator-open", std::bind_front(open_clearing_accounts, std::ref(clearing))),
      openings(Awaited::openings, "operator-open", std::bind_front(open_planned_accounts, std::ref(host))),
      duplicates(host, std::bind_front(check_preview, std::ref(*this))),
      expiry(host, std::move(release)) {}

// The queues stop in the order of their stages, because each hands its submissions on.
void AdmissionParts::stop() {
    expiry.stop();
    earlier_keys.stop();
    duplicates.stop();
    loans_and_trades.stop();
    originals.stop();
    follow_ups.stop();
    bank_gate.stop();
    overload.stop();
    account_banks.stop();
    clearing_openings.stop();
    daily_totals.stop();
    openings.stop();
    rows.stop();
    keys.stop();
    risk.stop();
}

}  // namespace indoubt::operators
