// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/key_guard.h"

#include <algorithm>

#include "base/account_number.h"
#include "engine/runtime/digest.h"
#include "service/accounts/chain.h"
#include "service/history/forced_attempts.h"
#include "service/history/forgotten_branches.h"
#include "service/history/past.h"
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

struct KeyGuard::Request {
    events::PaymentPtr payment;
    ProgressCallback progress;
    bool in_review = false;  // Its later answers must take the worker too. Guarded by Lifetime::mutex.
    bool corrected = false;  // It has had its final answer. Used by the worker only.
};

KeyGuard::KeyGuard(Host& host, NextStep next)
    : m_host(host),
      m_next(std::move(next)),
      m_loader(host.clock(), "forced-keys", std::chrono::seconds(2), [this] { scan_history(m_host); }) {
    m_lifetime->guard = this;
    m_loader.wake();
}

void KeyGuard::stop() {
    m_loader.stop();
    m_worker.stop();
    const std::lock_guard lock(m_lifetime->mutex);
    m_lifetime->guard = nullptr;
}

Result<> KeyGuard::submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress,
                          std::optional<base::Error> refusal) {
    if (!refusal && !m_host.hub().forced_keys().contains(payment->idempotency_key))
        return m_next(payment, std::move(protocol), reviewing(payment, std::move(progress)));
    const bool queued = m_worker.run(
        [this, payment = std::move(payment), protocol = std::move(protocol), progress = std::move(progress), refusal = std::move(refusal)] {
            if (auto answer = early_answer(*payment, refusal)) {
                answer->unsent = answer->stage == Progress::Stage::failed;
                return progress(*answer);
            }
            if (const auto sent = m_next(payment, protocol, reviewing(payment, progress)); !sent) progress(rejected_with(sent.error()));
        });
    return queued ? Result<>(base::Ok{}) : cluster_stopping();
}

std::optional<Progress> KeyGuard::early_answer(const events::Payment& payment, const std::optional<base::Error>& refusal) {
    const auto holder = forced_holder(m_host, payment.idempotency_key);
    if (!holder) return failed_with(holder.error());
    if (!*holder) {
        const auto stored = refusal ? require_stored(payment, *refusal) : base::Ok{};
        return stored ? std::nullopt : std::optional(failed_with(stored.error()));
    }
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

Result<> KeyGuard::require_stored(const events::Payment& payment, const base::Error& refusal) {
    const std::string& key = payment.idempotency_key;
    if (m_host.key_is_unused(key)) return refusal;
    const auto scheduled = m_host.hub().with_view([&](const view::View& view) { return view.scheduled(key); });
    if (scheduled && (!scheduled->over || scheduled->payment()->queued)) return base::Ok{};
    const auto first = payment_with_key(m_host, key);
    if (!first) return first.error();
    if (*first && view::is_unresolved(**first))
        return base::unavailable(msg("the idempotency key is in use by %1, which has not finished", (*first)->xid.short_text()));
    return *first && view::is_paid(**first) ? Result<>(base::Ok{}) : refusal;
}

ProgressCallback KeyGuard::reviewing(events::PaymentPtr payment, ProgressCallback progress) {
    return [lifetime = m_lifetime,
            request = std::make_shared<Request>(Request{std::move(payment), std::move(progress)})](const Progress& answer) {
        std::unique_lock lock(lifetime->mutex);
        KeyGuard* const guard = lifetime->guard;
        request->in_review = request->in_review || (guard ? guard->needs_review(*request->payment, answer) : answer.duplicate);
        if (request->in_review && guard && guard->m_worker.run([guard, request, answer] { guard->review(*request, answer); })) return;
        const bool unreviewed = request->in_review;
        lock.unlock();
        const bool is_final = answer.stage == Progress::Stage::applied || answer.stage == Progress::Stage::failed;
        if (!unreviewed || is_final) request->progress(unreviewed ? failed_with(cluster_stopping()) : answer);
    };
}

bool KeyGuard::needs_review(const events::Payment& payment, const Progress& answer) const {
    if (answer.stage == Progress::Stage::accepted) return false;
    const ForcedKeys& forced = m_host.hub().forced_keys();
    const bool has_history = forced.has_history();
    return forced.contains(payment.idempotency_key) || (answer.duplicate && (!has_history || names_banks(payment)));
}

void KeyGuard::review(Request& request, const Progress& answer) {
    if (request.corrected) return;
    auto correction = correction_of(*request.payment, answer);
    // The caller that started the attempt learns its XID, with an unknown outcome.
    if (correction && correction->code == base::ErrorCode::unavailable && !answer.duplicate) correction->xid = answer.xid;
    request.corrected = correction.has_value();
    request.progress(correction.value_or(answer));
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
    if (auto by_bookings = early_answer(payment, {})) return by_bookings;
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
