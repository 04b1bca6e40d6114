// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/original_expansion.h"

#include <algorithm>
#include <cstdlib>
#include <string>
#include <unordered_set>
#include <utility>

#include "base/text.h"
#include "engine/runtime/digest.h"
#include "payments/types/bank_books.h"
#include "service/accounts/chain.h"
#include "service/accounts/client_legs.h"
#include "service/host/clock_review.h"
#include "service/payments/application_grant.h"
#include "service/payments/expansion.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {
namespace {

// Accepts any name of the account.
bool is_party_of(const view::View& view, const events::Party& asked, const events::Payment& known, const events::Party& party) {
    const auto account = account_at(view, asked, "");
    if (!account) return asked.account == party.account;  // its bank is unavailable
    const auto then = types::account_in(known, party);
    return account->party.account == party.account && (!then || (then->node == account->node && then->bank == account->bank));
}

// A retry that gives its expiry as a duration arrives with a later time than the first call did.
bool has_same_expiry(const events::Payment& asked, const view::Transaction& made, std::int64_t now_ns) {
    constexpr std::int64_t tolerance_ns = 30'000'000'000;
    const std::int64_t known = made.payment->expires_at_ns;
    if (asked.expires_at_ns == 0 || known == 0 || asked.expires_at_ns == known) return asked.expires_at_ns == known;
    return std::abs((asked.expires_at_ns - now_ns) - (known - made.begun_hlc)) <= tolerance_ns;
}

// Why the type is not allowed on these accounts; empty: it is.
Text wants_a_wallet(const view::View& view, const types::Type& type, const types::Asked& asked) {
    const auto is_none = [&](const std::optional<types::Account>& account) {
        const auto row = account ? view.account(account->node, events::account_name(account->party.account, account->bank)) : std::nullopt;
        return row && row->kind != events::AccountKind::wallet;
    };
    if (types::pays_a_wallet(type.name) && is_none(asked.payee))
        return msg("a top-up must credit a wallet, and account %1 is not a wallet; use a transfer", asked.payee->party.account);
    if (types::takes_from_a_wallet(type.name) && is_none(asked.payer))
        return msg("a withdrawal must debit a wallet, and account %1 is not a wallet; use a transfer", asked.payer->party.account);
    return {};
}

bool all_nodes_are_up(const view::View& view) {
    return !view.nodes().empty() &&
           std::ranges::all_of(view.nodes(), [](const view::NodeRow& row) { return row.state == view::NodeState::up; });
}

// Whether submitting the payment leaves nothing behind in the service, so that it can be submitted again.
bool is_immediate(const types::Type& type, const events::Payment& payment) {
    return type.begins() && !type.reserves() && payment.execution_date.empty() && !payment.recurrence && !payment.queued;
}

// The request has the key of a payment that may have paid, so it is either a retry, which keeps those legs, or an error.
StageResult repeat_earlier(Host& host, const types::Type& type, Submission& submission, const view::Transaction& earlier,
                           bool has_any_expiry) {
    const events::Payment &request = submission.request.payment, &made = *earlier.payment;
    const bool same_parties = host.hub().with_view([&](const view::View& view) {
        return (!type.asks_payer() || is_party_of(view, request.debtor, made, made.debtor)) &&
               (!type.asks_payee() || is_party_of(view, request.creditor, made, made.creditor));
    });
    const bool same_expiry = has_any_expiry || has_same_expiry(request, earlier, host.now_ns());
    if (!same_parties || !same_expiry || !is_repeated(type, request, earlier, std::nullopt))
        return fail(runtime::key_used_by(request.idempotency_key, earlier.xid));
    auto again = std::make_shared<events::Payment>(made);
    again->queued = request.queued;
    again->recurrence = request.recurrence;
    submission.expanded = std::move(again);
    return Continue{};
}

Result<std::optional<types::Account>> party_account(Host& host, const types::Type& type, const events::Party& party, events::LegKind kind) {
    const bool pays = kind == events::LegKind::debit;
    const char* const field = pays ? "payment.debtor.account" : "payment.creditor.account";
    if (!(pays ? type.asks_payer() : type.asks_payee())) return std::optional<types::Account>();
    if (party.account.empty()) return base::invalid_argument(msg("%1: required for the type %2", field, type.name));
    auto account = host.hub().with_view([&](const view::View& view) { return account_at(view, party, field); });
    if (!account) return account.error();
    if (auto may = client_may_book(host, {account->node, kind, account->party.account, {}, account->bank}); !may) return may.error();
    return std::optional(std::move(account).value());
}

}  // namespace

StageResult OriginalExpansion::expand(Submission& submission) {
    if (!submission.request.is_call) return Wait{this};
    const auto book = m_types.shared_book(false);
    if (!book) return fail(book.error());
    if (!*book) return Wait{this};
    events::Payment& request = submission.request.payment;
    const auto type = type_of_request(m_host, **book, request);
    if (!type) return fail(type.error());
    if (!is_immediate(**type, request) || m_host.hub().forced_keys().contains(request.idempotency_key) || !view_is_current())
        return Wait{this};
    submission.presumes_new_key = true;
    return make_legs(**book, **type, submission, false);
}

// A new key needs only the accounts, and the service catches up before it confirms a change to one. Nodes that start add accounts too.
// On several hosts, only a barrier shows that the view is current.
bool OriginalExpansion::view_is_current() {
    constexpr std::int64_t age_max_ns = 100'000'000;
    Hub& hub = m_host.hub();
    return m_host.hosts().empty() && (m_host.now_ns() - hub.watermark() < age_max_ns || hub.backlog() == 0) &&
           hub.with_view(all_nodes_are_up);
}

void OriginalExpansion::add(SubmissionPtr submission) {
    const std::lock_guard lock(m_mutex);
    if (!m_waiting.empty() || m_worker.run([this] { expand_waiting(); })) m_waiting.push_back(std::move(submission));
}

void OriginalExpansion::expand_waiting() {
    std::unique_lock lock(m_mutex);
    std::vector<SubmissionPtr> batch = std::exchange(m_waiting, {});
    lock.unlock();
    std::vector<std::string> keys;
    keys.reserve(batch.size());
    for (const SubmissionPtr& submission : batch) keys.push_back(submission->key());
    const std::vector<bool> unused = m_host.keys_are_unused(keys);
    if (std::ranges::contains(unused, false) || !view_is_current()) m_host.hub().refresh();
    const auto book = m_types.shared_book();
    std::unordered_set<std::string_view> seen;
    for (std::size_t i = 0; i < batch.size(); ++i) {
        const SubmissionPtr submission = std::move(batch[i]);
        const bool repeated = !seen.insert(keys[i]).second;
        if (repeated) m_host.hub().refresh();
        const auto type = book ? type_of_request(m_host, **book, submission->request.payment) : book.error();
        submission->resume(type ? make_legs(**book, **type, *submission, repeated || !unused[i]) : fail(type.error()));
    }
}

StageResult OriginalExpansion::make_legs(const types::Book& book, const types::Type& type, Submission& submission, bool key_may_be_used) {
    events::Payment& request = submission.request.payment;
    const bool by_application = submission.origin == Origin::application;
    const bool expires_by_default = by_application && request.expires_at_ns == 0 && type.reserves() && release_type(book, type.name);
    // If the history is incomplete, the coordinator still rejects a used key.
    const auto known = key_may_be_used ? payment_with_key(m_host, request.idempotency_key) : view::TransactionPtr();
    const bool may_have_paid = known && *known && view::may_have_paid(**known);
    if (may_have_paid && (*known)->whole_payment) return repeat_earlier(m_host, type, submission, **known, expires_by_default);
    if (by_application && known && !may_have_paid) {
        const auto application = application_of(m_users, request);
        if (auto allowed = application ? check_own_side(m_host, **application, request) : application.error(); !allowed)
            return fail(allowed.error());
    }
    if (expires_by_default) request.expires_at_ns = m_host.machine_ns() + std::chrono::nanoseconds(authorisation_days_default).count();
    if (request.expires_at_ns != 0 && request.expires_at_ns <= expiry_time_ns(m_host))
        return fail(base::invalid_argument(msg("payment.expires_at_ns: the expiry is in the past")));

    auto payer = party_account(m_host, type, request.debtor, events::LegKind::debit);
    if (!payer) return fail(payer.error());
    auto payee = party_account(m_host, type, request.creditor, events::LegKind::credit);
    if (!payee) return fail(payee.error());
    types::Asked asked;
    asked.payer = std::move(payer).value();
    asked.payee = std::move(payee).value();
    if (Text why = m_host.hub().with_view([&](const view::View& view) { return wants_a_wallet(view, type, asked); }); !why.empty())
        return submission.presumes_new_key ? fail(base::failed_precondition(why))
                                           : Answer{aborted_with(events::Refusal::type_not_allowed, std::move(why))};
    asked.payment = submission.presumes_new_key ? events::Payment(request) : std::move(request);
    auto filled = types::fill(type, asked);
    if (!filled) return fail(filled.error());
    return set_expanded(m_host, submission, std::move(filled).value(), type, std::move(asked));
}

}  // namespace indoubt::operators
