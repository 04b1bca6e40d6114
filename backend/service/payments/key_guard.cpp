// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/key_guard.h"

#include <algorithm>
#include <bit>

#include "base/account_number.h"
#include "base/reason_code.h"
#include "engine/runtime/digest.h"
#include "events/likeness.h"
#include "events/loan.h"
#include "service/accounts/chain.h"
#include "service/history/forced_attempts.h"
#include "service/history/forgotten_branches.h"
#include "service/history/past.h"
#include "service/host/cancellation_logs.h"
#include "view/fold/accounts/account_choice.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {

// Earlier versions wrote no witness for a forgotten branch, and a crash can prevent it.
static void scan_history(Host& host) {
    if (!host.hub().forced_keys().take_scan_request()) return;
    std::vector<view::TransactionPtr> deviating;
    const auto witness = [&](const view::TransactionPtr& payment) { return witness_forgotten_branches(host, *payment); };
    if (!load_forced_keys(host, &deviating) || !std::ranges::all_of(deviating, witness)) host.hub().forced_keys().request_scan();
}

// Returns true if a later call would add nothing.
static bool load_failed_keys(Host& host, const GivenUp& given_up) {
    std::size_t count = 0;
    const auto add = [&](const view::TransactionPtr& attempt) {
        host.hub().failed_keys().add(*attempt);
        return ++count < FailedKeys::remembered_min;
    };
    return search_history(host, view::Filter::parse("result:unpaid").value(), given_up, add) || count == FailedKeys::remembered_min;
}

// No user has chosen such a key, so a colleague may correct its payment.
static bool has_derived_key(const events::Payment& payment) {
    const std::string& key = payment.idempotency_key;
    return types::is_numbered_key(key) || !events::row_of(key).empty() || events::is_of_loan(payment) || events::is_margin(payment) ||
           payment.trade;
}

KeyGuard::KeyGuard(Host& host)
    : m_host(host),
      m_queue(Awaited::key, "operator-keys", std::bind_front(&KeyGuard::look_up, this)),
      m_loader(host.clock(), "forced-keys", std::chrono::seconds(2), [this, runs = 0U] mutable {
          scan_history(m_host);
          if (std::has_single_bit(++runs)) load_keys();  // The pauses double while the history is incomplete.
      }) {
    m_loader.wake();
}

void KeyGuard::stop() {
    m_loader.stop();
    m_queue.stop();
}

void KeyGuard::load_keys() {
    m_has_failed_keys = m_has_failed_keys || load_failed_keys(m_host, [this] { return m_loader.stopping(); });
}

StageResult KeyGuard::check(Submission& submission) {
    const events::Payment& payment = *submission.payment;
    if (submission.due) {
        const runtime::Screening found = screen_forced_outcomes(m_host, payment);
        submission.due->forced = found.forced;
        submission.due->attempt = found.attempt;
        if (cancellation_of(m_host, payment.idempotency_key)) {  // It waits until it is withdrawn.
            submission.due->postponed = true;
            m_host.screening().note_cancelled();
        }
        return Continue{};
    }
    const bool is_users_key =
        submission.origin == Origin::user || submission.origin == Origin::file_row || submission.origin == Origin::queue;
    if (is_users_key && !submission.refusal)
        if (const auto failed = m_host.hub().failed_keys().attempt_of_another_user(payment); failed && !has_derived_key(payment))
            return refuse(base::invalid_argument(
                msg("idempotency_key: \"%1\" belongs to a different payment of another user, %2, which has failed; no new payment was "
                    "made. Use another key",
                    payment.idempotency_key, failed->short_text()),
                base::ReasonCode::key_reused));
    const std::string& key = payment.idempotency_key;
    const bool needs_look_up = submission.refusal || m_host.hub().forced_keys().contains(key) || cancellation_of(m_host, key);
    return needs_look_up && !submission.key_is_checked ? StageResult(Wait{&m_queue}) : StageResult();
}

StageResult KeyGuard::look_up(Submission& submission) {
    const events::SafeguardPtr cancelled = cancellation_of(m_host, submission.key());
    if (submission.payment)  // KEY_SPENT would advise a new key.
        if (auto answer = answer_if_forced(*submission.payment); answer && !(cancelled && answer->reason == base::ReasonCode::key_spent))
            return Answer{std::move(*answer)};
    submission.key_is_checked = submission.payment != nullptr;
    if (cancelled) return answer_cancelled(submission, cancelled->cancellation);
    return submission.refusal ? require_retry(submission) : StageResult();
}

// An attempt that has paid, or still may, answers first.
StageResult KeyGuard::answer_cancelled(const Submission& submission, const events::Cancellation& by) {
    m_host.hub().refresh();
    const auto first = payment_with_key(m_host, submission.key());
    if (!first) return fail(first.error());
    if (!*first || !view::may_have_paid(**first)) {
        base::Error error = cancelled_error(by);
        if (submission.request.payment.recurrence && !is_series_cancelled(m_host, submission.key()))
            error.message = msg("the first payment of this standing order was cancelled, but not the later ones; do not submit it again");
        return fail(error);
    }
    if (view::is_paid(**first)) return Continue{};
    if (view::is_dismissed(**first)) return Answer{answer_by_bookings(**first)};
    return fail(base::unavailable(msg("the idempotency key is in use by %1, which has not finished", (*first)->xid.short_text())));
}

// It continues only if the coordinator will answer from the key, and cannot start an attempt.
StageResult KeyGuard::require_retry(Submission& submission) {
    const std::string& key = submission.key();
    StageResult refused = Answer{*submission.refusal};
    if (m_host.key_is_unused(key)) {
        submission.presumes_new_key = false;  // It is known now.
        return refused;
    }
    m_host.hub().refresh();  // The earlier payment may have been answered a moment ago.
    if (const auto holder = forced_holder(m_host, key); !holder || *holder) return holder ? StageResult() : fail(holder.error());
    const auto stored = m_host.hub().with_view([&](const view::View& view) { return view.scheduled(key); });
    if (stored && (stored->payment()->queued || (!stored->over && events::is_stored_first(*stored->payment())))) return Continue{};
    if (stored && !stored->over) {                   // Submitting it again could start it, so the schedule answers.
        if (!submission.payment) return Continue{};  // The Key stage asks again, with the legs.
        const base::Error different = runtime::key_stored_for(*stored->scheduled);
        if (!runtime::repeats_stored(*stored->payment(), *submission.payment)) return fail(different);
        if (const auto same = require_same_accounts(*submission.payment, *stored->payment(), different); !same) return fail(same.error());
        const std::string& due = stored->scheduled->parking->due;
        return Answer{
            {.stage = Progress::Stage::applied, .xid = {}, .text = msg("scheduled for %1", due), .duplicate = true, .parked_until = due}};
    }
    const auto first = payment_with_key(m_host, key);
    if (!first) return fail(first.error());
    if (*first && view::is_unresolved(**first))
        return fail(base::unavailable(msg("the idempotency key is in use by %1, which has not finished", (*first)->xid.short_text())));
    return *first && view::is_paid(**first) ? StageResult() : refused;
}

std::optional<Progress> KeyGuard::answer_if_forced(const events::Payment& payment) {
    const auto holder = forced_holder(m_host, payment.idempotency_key);
    if (!holder) return failed_with(holder.error());
    if (!*holder) return std::nullopt;
    const view::Transaction& first = **holder;
    const base::Error different = runtime::key_used_by(payment.idempotency_key, first.xid);
    if (!runtime::is_payment(runtime::payment_digest(*first.payment), payment, first.begun_hlc / 1'000'000'000))
        return failed_with(different);
    if (const auto same = require_same_accounts(payment, *first.payment, different); !same) return failed_with(same.error());
    if (!payment.queued) return answer_by_bookings(first);
    // A queue must not wait for an operator, so the request is stored and waits in the schedule. The feed has the result.
    if (view::is_pending(first)) return std::nullopt;
    return Progress{.stage = Progress::Stage::applied, .xid = first.xid, .text = {}, .duplicate = true};
}

bool KeyGuard::needs_review(const events::Payment& payment, const Progress& answer) const {
    if (answer.stage == Progress::Stage::accepted) return false;
    const ForcedKeys& forced = m_host.hub().forced_keys();
    const bool has_history = forced.has_history();
    return forced.contains(payment.idempotency_key) || (answer.duplicate && (!has_history || names_banks(payment)));
}

Progress KeyGuard::reviewed(const events::Payment& payment, const Progress& answer) {
    auto correction = correction_of(payment, answer);
    // The caller that started the attempt learns its XID, with an unknown outcome.
    if (correction && correction->code == base::ErrorCode::unavailable && !answer.duplicate) correction->xid = answer.xid;
    return correction.value_or(answer);
}

std::optional<Progress> KeyGuard::correction_of(const events::Payment& payment, const Progress& answer) {
    ForcedKeys& forced = m_host.hub().forced_keys();
    const bool repeats_commit = answer.duplicate && answer.outcome == events::Outcome::commit;
    const bool needs_original = repeats_commit && (!forced.has_history() || names_banks(payment));
    view::TransactionPtr original;
    if (needs_original) {
        const view::TransactionPtr recent = m_host.hub().find(answer.xid);
        PastTransaction found = recent && recent->whole_payment && forced.has_history() ? PastTransaction{recent, true, {}}
                                                                                        : past_transaction(m_host, answer.xid);
        if (!found.complete) {
            if (const auto known = require_forced_keys(m_host); !known) return failed_with(known.error());
            if (!found.transaction || !found.transaction->payment) found = find_payment(m_host, answer.xid);
        }
        original = found.transaction && found.transaction->payment ? found.transaction : nullptr;
        if (!original && !found.complete && names_banks(payment)) return failed_with(not_all_asked(m_host));
        if (original && original->heuristic != events::Heuristic::none) forced.add(*original);
    }
    if (auto by_bookings = answer_if_forced(payment)) return by_bookings;
    if (!answer.duplicate) return std::nullopt;
    Result<> same = base::Ok{};
    const std::string& key = payment.idempotency_key;
    if (original)
        same = require_same_accounts(payment, *original->payment, runtime::key_used_by(key, original->xid));
    else if (const auto stored = m_host.hub().with_view([&](const view::View& view) { return view.scheduled(key); });
             stored && !stored->over)
        same = require_same_accounts(payment, *stored->payment(), runtime::key_stored_for(*stored->scheduled));
    return same ? std::nullopt : std::optional(failed_with(same.error()));
}

// Whether an account number of the payment may exist at several banks.
bool KeyGuard::names_banks(const events::Payment& payment) const {
    return std::ranges::any_of(payment.legs, [this](const events::Leg& leg) {
        const bool may_be_shared =
            !leg.bank.empty() || m_host.hub().has_other_account_names() || m_host.facts().shape.has_external_accounts(leg.node);
        return may_be_shared && !base::is_iban(leg.account);
    });
}

// The two payments have the same digest. A leg names its bank only if its account needed that at the time, so accounts are compared.
Result<> KeyGuard::require_same_accounts(const events::Payment& asked, const events::Payment& original,
                                         const base::Error& otherwise) const {
    std::vector<events::Leg> earlier = original.legs;
    earlier.insert(earlier.end(), original.elsewhere.begin(), original.elsewhere.end());
    for (const events::Leg& leg : asked.legs) {
        std::vector<std::string> banks;
        for (const events::Leg& one : earlier)
            if (one.node == leg.node && one.kind == leg.kind && one.account == leg.account && one.amount == leg.amount)
                banks.push_back(one.bank);
        if (banks.empty() || base::is_iban(leg.account) || std::ranges::count(banks, leg.bank) > 0) continue;
        if (m_host.facts().shape.has_external_accounts(leg.node)) return otherwise;
        const auto rows = m_host.hub().with_view([&](const view::View& view) { return view::accounts_of(view, leg.node, leg.account); });
        if (rows.empty())
            return base::unavailable(msg("the account %1 cannot be compared with that of the earlier payment while %2 is down; try again",
                                         leg.name(), leg.node.name()));
        const auto account_at = [&](const std::string& bank) {
            const auto chosen = view::choose_account(rows, bank);
            return chosen.row ? chosen.row->account : events::account_name(leg.account, bank);
        };
        if (std::ranges::count(banks, account_at(leg.bank), account_at) == 0) return otherwise;
    }
    return base::Ok{};
}

}  // namespace indoubt::operators
