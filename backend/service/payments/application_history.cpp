// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/application_history.h"

#include <algorithm>
#include <cstdint>
#include <set>

#include "base/text.h"
#include "base/time_zone.h"
#include "events/application_key.h"
#include "service/accounts/chain.h"
#include "service/history/past.h"
#include "service/host/barrier.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {
namespace {

// The filter also matches references and other spellings, so each match is checked again.
Result<> scan_application_keys(HistoryReading& reading, const std::string& name, const std::string& more_terms,
                               const read_model::VisitPayment& visit) {
    const auto filter = view::Filter::parse("ref:\"" + std::string(events::application_key_mark) + name + "\" " + more_terms);
    if (!filter) return filter.error();
    const auto visit_own = [&](const view::TransactionPtr& row) {
        return !row->payment || events::application_of_key(row->payment->idempotency_key) != name || visit(row);
    };
    return reading.scan({*filter, filter_context(&reading.view(), reading.now_hlc())}, read_model::no_limit, visit_own);
}

CountedPayment counted_on(events::Day day, std::int64_t start_hlc, const view::Transaction& attempt) {
    const bool is_earlier = attempt.begun_hlc < start_hlc || events::day_of_ns(attempt.begun_hlc) < day;
    if (!attempt.payment->follows.empty() || !view::may_have_paid(attempt) || is_earlier) return {};
    return {attempt.payment, view::is_final(attempt)};
}

// A held payment can be released before the application's first payment of the day, and so before `start_hlc`. Its record has the
// machine's time.
bool has_started_on(events::Day day, const view::ScheduledRow& row) {
    return row.end() == events::ParkedEnd::started && events::day_of_ns(row.over->at_ns) == day;
}

}  // namespace

Result<bool> has_application_keys(Host& host, const std::string& name) {
    if (auto current = await_barrier(host); !current) return current.error();
    auto reading = host.history().read(PaymentHistory::Needs::actions);
    if (!reading) return reading.error();
    if (auto grouped = reading->group(view::Scope::rows); !grouped) return grouped.error();
    bool found = std::ranges::any_of(reading->view().scheduled(),
                                     [&](const view::ScheduledRow& row) { return events::application_of_key(row.key()) == name; });
    const auto scanned = scan_application_keys(*reading, name, {}, [&](const view::TransactionPtr&) {
        found = true;
        return false;
    });
    if (!scanned) return scanned.error();
    if (found || reading->has_every_payment()) return found;
    return base::unavailable(view::cause_text(reading->complete_until()));
}

Result<PaymentsOfDay> payments_of_day(Host& host, const rpcs::Application& application, events::Day day, std::int64_t start_hlc) {
    if (auto current = await_barrier(host); !current) return current.error();
    auto reading = host.history().read(PaymentHistory::Needs::payments);
    if (!reading) return reading.error();
    std::set<NodeId> banks;
    for (const rpcs::ApplicationAccount& account : application.accounts) banks.insert(account.node);
    if (!reading->has_every_payment() && !reading->has_payments_at(banks))
        return base::unavailable(msg("the daily total is unknown, because %1; try again", view::cause_text(reading->complete_until())));

    // The view has the stored payments only of coordinators that it has heard from.
    const auto is_away = [](const view::NodeRow& node) { return node.coordinator && node.state != view::NodeState::up; };
    PaymentsOfDay found{{}, reading->has_every_payment() && std::ranges::none_of(reading->view().nodes(), is_away)};
    for (const auto& member : host.facts().shape.members)
        if (host.facts().shape.participates(member.node)) banks.insert(member.node);
    found.has_every_authorisation = reading->has_payments_at(banks);
    constexpr std::int64_t second_ns = 1'000'000'000;
    constexpr std::int64_t day_s = 86'400, margin_s = 7'200;  // Midnight is ambiguous where the clocks change at that time.
    const std::int64_t from_ns = std::max(start_hlc, base::business_time_to_utc(day * day_s) * second_ns) - margin_s * second_ns;
    const auto scanned =
        scan_application_keys(*reading, application.name, "since:" + view::utc_text(from_ns), [&](const view::TransactionPtr& row) {
            if (CountedPayment counted = counted_on(day, start_hlc, *row); counted.payment) found.payments.push_back(std::move(counted));
            return true;
        });
    if (!scanned) return scanned.error();
    for (const view::ScheduledRow& row : reading->view().scheduled()) {
        if (events::application_of_key(row.key()) != application.name || !row.payment()->follows.empty()) continue;
        if (!row.over || (start_hlc != 0 && has_started_on(day, row))) found.payments.push_back({row.payment(), false});
    }
    return found;
}

Result<CountedPayment> payment_of_day(Host& host, const std::string& key, events::Day day, std::int64_t start_hlc) {
    const auto stored = host.hub().with_view([&](const view::View& view) { return view.scheduled(key); });
    if (stored && !stored->over) return CountedPayment{stored->payment(), false};
    const auto attempt = payment_with_key(host, key);
    if (!attempt) return attempt.error();
    return *attempt ? counted_on(day, stored && has_started_on(day, *stored) ? 0 : start_hlc, **attempt) : CountedPayment();
}

}  // namespace indoubt::operators
