// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/admission.h"

#include <condition_variable>
#include <utility>

#include "base/account_number.h"
#include "base/limits.h"
#include "base/text.h"
#include "engine/ledger/ledger.h"
#include "engine/ledger/wording.h"
#include "events/application_key.h"
#include "events/likeness.h"
#include "payments/types/contradictions.h"
#include "service/accounts/aliases.h"
#include "service/accounts/chain.h"
#include "service/accounts/client_legs.h"
#include "service/history/payment_history.h"
#include "service/payments/account_resolver.h"
#include "service/payments/application_grant.h"
#include "service/payments/series_admission.h"
#include "service/payments/trade_admission.h"
#include "view/fold/causes/reachability.h"
#include "view/queries/payment_status.h"

namespace indoubt::operators {
namespace {

bool needs_expansion(const events::Payment& payment) { return payment.legs.empty() && !payment.type.empty(); }

events::PaymentPtr take_payment(PaymentRequest& request) { return std::make_shared<const events::Payment>(std::move(request.payment)); }

// Returns the answer if a scheduled payment with its key was withdrawn.
std::optional<Progress> withdrawn_before(Host& host, const events::Payment& payment) {
    if (!host.hub().has_seen_scheduled_payments()) return std::nullopt;
    const auto row = host.hub().with_view([&](const view::View& view) { return view.scheduled(payment.idempotency_key); });
    if (!row || row->end() != events::ParkedEnd::withdrawn) return std::nullopt;
    // The key of a held payment stays taken even without a date, so that a reviewer does not release a replacement unseen.
    if (payment.execution_date.empty() && (!row->in_review() || row->payment()->queued)) return std::nullopt;
    return aborted_with(events::Refusal::suspected_duplicate,
                        msg("%1; this submission was not accepted. If the key has not been paid since, use another key to pay",
                            withdrawn_words(*row->over)));
}

// Before 0.6.0, any payment with the key of an early importer was stored under a key with a date. Its retry must not pay again.
Result<> use_stored_key(Host& host, events::Payment& payment) {
    events::Payment dated = events::with_date(payment);
    const auto holder = holder_of_key(host, dated.idempotency_key);
    if (!holder) return holder.error();
    if (*holder) payment = std::move(dated);
    return base::Ok{};
}

// `named` has the ledger's names for the accounts, but its parties have lost the banks that the client wrote after their numbers.
std::optional<base::Error> contradiction_in(Host& host, const events::Payment& written, const events::Payment& named) {
    const Text contradiction = types::contradiction_in(named, [&](const events::Party& party, const events::Leg& leg) {
        const events::Party& original = &party == &named.debtor ? written.debtor : written.creditor;
        return is_account_of(host, base::parts_of(original.account).bank.empty() ? party : original, leg);
    });
    if (contradiction.empty()) return std::nullopt;
    return base::invalid_argument(msg("payment.legs: %1; nothing was paid", contradiction));
}

// The checks of the accounts that a preview reports.
Result<> check_previewed(Host& host, const view::View& view, const events::Payment& payment) {
    for (const events::Leg& leg : payment.legs)
        if (const auto node = node_of_name(view, payment, leg); !node) return node.error();
    return client_may_pay(host, payment);
}

// Predicts the participants' vote on a scheduled payment, so that the client learns of a wrong account now and not on the execution date.
// Funds are not checked, because they may still arrive. Fails if a participant is down and its accounts are unknown.
Result<ledger::Verdict> predict_vote(const view::View& view, const events::ClusterShape& shape, const events::Payment& payment) {
    namespace wording = ledger::wording;
    for (const events::Leg& leg : payment.legs) {
        if (shape.has_external_accounts(leg.node)) continue;
        const auto account = view.account(leg.node, leg.name());
        if (!account) {
            const view::NodeRow* node = view.node(leg.node);
            if (node && node->state == view::NodeState::unreachable)
                return base::unavailable(msg("%1, so the account %2 cannot be checked; the payment was not accepted",
                                             view::unreachable_text(*node), leg.name()));
            if (!node || node->state == view::NodeState::down || node->state == view::NodeState::unknown)
                return base::unavailable(msg(
                    "node %1 is not up, so the account %2 cannot be checked; the payment was not accepted. Try again when the node is up",
                    leg.node.name(), leg.name()));
            return wording::unknown_account(leg.name());
        }
        if (account->state == events::AccountState::closed) return wording::account_closed(leg.name(), false);
        if (account->currency != leg.amount.currency) return wording::wrong_currency(leg.name(), account->currency, leg.amount.currency);
        if (leg.kind == events::LegKind::debit && account->limit_minor >= 0 && leg.amount.minor > account->limit_minor)
            return wording::over_limit(leg.name(), account->limit_minor, leg.amount.minor, account->currency);
    }
    return ledger::Verdict{};
}

Result<ledger::Verdict> check_if_scheduled(Host& host, const events::Payment& payment) {
    const auto day = events::day_of(payment.execution_date);
    if (!day || *day < host.today() || (*day == host.today() && !payment.recurrence)) return ledger::Verdict{};
    return host.hub().with_view([&](const view::View& view) -> Result<ledger::Verdict> {
        // A retry gets its answer from the schedule, even if an account has been closed since.
        if (const auto earlier = view.scheduled(payment.idempotency_key); earlier && !earlier->over) return ledger::Verdict{};
        return predict_vote(view, host.facts().shape, payment);
    });
}

Result<> check_leg_count(const events::Payment& payment) {
    if (payment.legs.size() <= static_cast<std::size_t>(base::limits::legs_max)) return base::Ok{};
    return base::invalid_argument(msg("payment.legs: the payment would have %1 legs including the clearing legs; the limit is %2",
                                      payment.legs.size(), base::limits::legs_max));
}

}  // namespace

Result<> validate_and_sign(PaymentRequest& request, const Users* users) {
    events::Payment& payment = request.payment;
    if (users && !request.by_application)
        if (auto allowed = check_reserved_keys(*users, payment); !allowed) return allowed;
    payment.queued = request.queued;
    payment.assessment.reset();
    payment.chain_key.clear();
    if (auto valid = events::validate_context(payment.metadata, payment.traceparent); !valid) return valid;
    payment.traceparent = events::parse_traceparent(payment.traceparent);
    if (payment.idempotency_key.empty())
        return base::invalid_argument(
            msg("payment.idempotency_key: required; use a unique key for each payment, so that a retry cannot pay twice"));
    if (payment.trade) {
        if (auto valid = check_trade_request(payment); !valid) return valid;
        payment.type = events::trade_type;
    }
    if (payment.recurrence && payment.recurrence->is_loan() && payment.amount.currency.is_instrument())
        return base::invalid_argument(msg("a loan must be in a currency; securities cannot be lent"));
    const bool names_an_account = !payment.debtor.account.empty() || !payment.creditor.account.empty();
    if (payment.legs.empty() && payment.type.empty() && payment.follows.empty() && names_an_account) payment.type = "transfer";
    const bool typed = needs_expansion(payment);
    if (!payment.follows.empty() && !typed)
        return base::invalid_argument(
            msg("payment.follows: specify the type and omit the legs; they are derived from the remaining amount of the original payment"));
    if (typed && request.has_amount && payment.amount.minor <= 0)
        return base::invalid_argument(
            msg("payment.amount: must be greater than zero; a follow-up without an amount uses the full remaining amount"));
    if (payment.expires_at_ns != 0 && !typed)
        return base::invalid_argument(msg("payment.expires_at_ns: only an authorisation that can be released may have an expiry"));
    for (const events::Leg& leg : payment.legs)
        if (leg.exempt) return base::invalid_argument(msg("payment.legs: only the service may mark a leg as exempt"));
    if (!typed)
        if (auto valid = events::validate(payment); !valid) return valid;
    // A payment with a malformed date would be paid at once.
    if (const std::string& date = payment.execution_date; !date.empty() && !events::day_of(date))
        return base::invalid_argument(msg("payment.execution_date: \"%1\" is not a valid date; use YYYY-MM-DD, such as 2026-12-31", date));
    payment.by_authenticated = request.user.has_value();
    if (request.user) payment.by = std::move(*request.user);
    return start_series(payment);
}

Result<> sign_for_application(PaymentRequest& request, const rpcs::Application& application, std::int64_t machine_ns) {
    if (auto valid = qualify_request(application, request.payment, machine_ns); !valid) return valid;
    request.by_application = true;
    PaymentRequest copy = request;
    return validate_and_sign(copy);
}

Progress await_payment(const std::function<Result<>(ProgressCallback)>& submit, std::chrono::nanoseconds timeout) {
    struct Shared {
        std::mutex mutex;
        std::condition_variable changed;
        Progress last;
        bool over = false;
    };
    const auto shared = std::make_shared<Shared>();
    const auto sent = submit([shared](const Progress& progress) {
        const std::lock_guard lock(shared->mutex);
        if (shared->over) return;
        shared->last = progress;
        shared->over = progress.stage == Progress::Stage::applied || progress.stage == Progress::Stage::failed;
        shared->changed.notify_all();
    });
    if (!sent) return failed_with(sent.error());
    std::unique_lock lock(shared->mutex);
    shared->changed.wait_for(lock, timeout, [&] { return shared->over; });
    return shared->last;
}

PaymentAdmission::PaymentAdmission(Host& host, const Users* users)
    : PaymentAdmission(
          host, [&host] { return host.history().overloaded(); }, users) {}

PaymentAdmission::PaymentAdmission(Host& host, std::function<bool()> overloaded, const Users* users)
    : m_host(host),
      m_overloaded(std::move(overloaded)),
      m_users(users),
      m_cleared(host),
      m_calls{admission_of({LegsBy::service, true})},
      m_applications(application_submitter(false)),
      m_application_calls(application_submitter(true)),
      m_types(host, admission_of({LegsBy::service}), std::bind_front(&BankGate::has, &m_bank_gate)),
      m_duplicates(host, admission_of({LegsBy::client}), std::bind_front(&PaymentAdmission::check_preview, this)) {}

TypeRegistry::Submitter PaymentAdmission::application_submitter(bool is_call) {
    const auto check_new = [this](const events::Payment& request) {
        const auto application = application_of(request);
        return application ? check_own_side(m_host, **application, request) : application.error();
    };
    return {admission_of({LegsBy::application, is_call}), check_new, authorisation_days_default};
}

// Earlier steps stop first, because they still hand their queued payments on.
void PaymentAdmission::stop() {
    m_duplicates.stop();
    m_types.stop();
    m_bank_gate.stop();
    m_slowing.stop();
    m_worker.stop();
    m_daily_totals.stop();
    m_keys.stop();
    m_risk.stop();
}

bool PaymentAdmission::is_reserved(const std::string& key) const { return m_users && is_reserved_key(*m_users, key); }

// It is looked up at each step, so that a change of the grant also applies to the payments that are waiting.
Result<ApplicationPtr> PaymentAdmission::application_of(const events::Payment& payment) const {
    if (auto found = m_users ? m_users->application(events::application_of_key(payment.idempotency_key)) : nullptr) return found;
    return base::Error{base::ErrorCode::unauthenticated, msg("the token of this application was revoked or rotated")};
}

// Every branch but the second continues in admit(): after the check for duplicates, the payout, the trade or the expansion of the type.
Result<> PaymentAdmission::Session::submit(PaymentRequest&& request, ProgressCallback progress) {
    if (auto valid = validate_and_sign(request, m_admission.m_users); !valid) return valid;
    if (events::comes_from_file(request.payment)) {
        m_rows.push_back(file_row(take_payment(request), std::move(request.protocol), request.allow_duplicate, std::move(progress)));
        return base::Ok{};
    }
    if (!request.payment.follows.empty() || !events::made_before_dates(request.payment.idempotency_key))
        return m_admission.route(std::move(request), std::move(progress));
    const bool queued = m_admission.m_worker.run([&admission = m_admission, request = std::move(request), progress]() mutable {
        Result<> sent = use_stored_key(admission.m_host, request.payment);
        if (sent) sent = admission.route(std::move(request), progress);
        if (!sent) progress(rejected_with(sent.error()));
    });
    return queued ? Result<>(base::Ok{}) : cluster_stopping();
}

Result<> PaymentAdmission::route(PaymentRequest&& request, ProgressCallback progress) {
    const auto expand = [&](const TypeRegistry::Submitter* submitter) {
        m_types.expand(std::move(request.payment), std::move(request.protocol), progress, submitter, request.may_overtake);
    };
    if (const auto withdrawn = withdrawn_before(m_host, request.payment))
        progress(*withdrawn);
    else if (request.by_application)
        expand(request.may_overtake ? &m_application_calls : &m_applications);
    else if (request.payment.recurrence && request.payment.recurrence->is_loan())
        return prepare_and_admit(prepare_payout, std::move(request), std::move(progress));
    else if (request.payment.trade)
        return prepare_and_admit(prepare_trade, std::move(request), std::move(progress));
    else if (needs_expansion(request.payment))
        expand(request.may_overtake ? &m_calls : nullptr);
    else
        return admit(take_payment(request), std::move(request.protocol), std::move(progress), {LegsBy::client, request.may_overtake});
    return base::Ok{};
}

void PaymentAdmission::Session::flush() {
    if (!m_rows.empty()) m_admission.m_duplicates.pay(import(), std::exchange(m_rows, {}));
}

Result<> PaymentAdmission::Session::preview(PaymentRequest&& request, ProgressCallback progress) {
    if (auto valid = validate_and_sign(request, m_admission.m_users); !valid) return valid;
    m_previewed.push_back(file_row(take_payment(request), {}, false, std::move(progress)));
    return base::Ok{};
}

void PaymentAdmission::Session::end_preview() { m_admission.m_duplicates.compare(import(), std::exchange(m_previewed, {})); }

void PaymentAdmission::Session::cancel() {
    if (m_import) m_admission.m_duplicates.leave(m_import);
}

const std::shared_ptr<DuplicateDetector::Import>& PaymentAdmission::Session::import() {
    if (!m_import) m_import = m_admission.m_duplicates.begin();
    return m_import;
}

Result<> PaymentAdmission::submit_internal(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                                           ProgressCallback progress) {
    return admit(std::move(payment), std::move(protocol), std::move(progress), {LegsBy::service});
}

Result<> PaymentAdmission::prepare_and_admit(Prepare prepare, PaymentRequest&& request, ProgressCallback progress) {
    const bool queued = m_worker.run([this, prepare = std::move(prepare), request = std::move(request), progress = std::move(progress)] {
        const auto payment = prepare(m_host, request.payment);
        const Result<> sent = payment ? submit_internal(*payment, request.protocol, progress) : payment.error();
        if (!sent) progress(failed_with(sent.error()));
    });
    return queued ? Result<>(base::Ok{}) : cluster_stopping();
}

void PaymentAdmission::check_preview(std::vector<PreviewedRow> rows) {
    const view::View view = m_host.hub().snapshot();
    const auto as_admitted = [&](const events::PaymentPtr& payment) {
        const auto named = name_accounts(view, m_host.facts().shape, payment);
        return m_cleared.with_positions(named ? named->payment : payment);
    };
    std::erase_if(rows, [&](const PreviewedRow& row) {
        const auto admitted = check_previewed(m_host, view, *row.payment);
        if (!admitted && !row.is_suspected()) *row.answer = failed_with(admitted.error());
        if (!admitted || !m_host.hub().forced_keys().contains(row.payment->idempotency_key)) return !admitted;
        const auto answer = m_keys.early_answer(*as_admitted(row.payment), {});
        if (answer) *row.answer = *answer;
        return answer.has_value();
    });
    m_risk.preview(view, rows, as_admitted);
}

NextStep PaymentAdmission::admission_of(Origin from) {
    return [this, from](events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress) {
        return admit(std::move(payment), std::move(protocol), std::move(progress), from);
    };
}

Result<> PaymentAdmission::admit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress,
                                 Origin from, Waited waited) {
    auto named = resolve_accounts(m_host, payment);
    if (!named) return named.error();
    if (auto held = check_securities_legs(m_host.facts().shape, *named->payment); !held) return held;
    if (from.legs_by == LegsBy::client)
        if (auto allowed = client_may_pay(m_host, *named->payment); !allowed) return allowed;
    ApplicationPtr application;
    if (from.legs_by == LegsBy::application) {
        auto found = application_of(*payment);
        if (!found) return found.error();
        application = std::move(found).value();
        if (auto granted = check_grant(m_host, *m_users, *application, *named->payment); !granted)
            return submit_resolved(std::move(named->payment), std::move(protocol), std::move(progress), granted.error());
    }
    // After its wait, it runs through this function again, so that its accounts, grant, key and risk are checked as they are then.
    if (waited == Waited::not_yet && m_bank_gate.must_wait(*named->payment, from.is_call)) {
        auto again = [=, this](ProgressCallback next) { return admit(payment, protocol, std::move(next), from, Waited::at_gate); };
        return m_bank_gate.add({std::move(named->payment), from.is_call, std::move(progress), std::move(again)});
    }
    if (waited < Waited::for_history && (m_slowed != 0 || m_overloaded()))
        return admit_slowly(std::move(payment), std::move(protocol), std::move(progress), from);
    // The risk rules must see the rows of a file in their order, so a row does not overtake a payment that waits for the worker.
    const bool would_overtake = waited != Waited::for_banks && m_resolving != 0 && events::comes_from_file(*payment);
    if (!named->unowned.empty() || would_overtake)
        return admit_on_worker(std::move(payment), std::move(named->unowned), std::move(protocol), std::move(progress), from);
    if (application && payment->follows.empty()) {
        auto next = [this, resolved = named->payment, protocol](std::optional<base::Error> refusal, ProgressCallback counted) {
            return submit_resolved(resolved, protocol, std::move(counted), std::move(refusal));
        };
        return m_daily_totals.count(application, named->payment, std::move(progress), std::move(next));
    }
    auto contradiction = from.legs_by == LegsBy::client ? contradiction_in(m_host, *payment, *named->payment) : std::nullopt;
    return submit_resolved(std::move(named->payment), std::move(protocol), std::move(progress), std::move(contradiction));
}

Result<> PaymentAdmission::submit_resolved(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                                           ProgressCallback progress, std::optional<base::Error> refusal) {
    payment = m_cleared.with_positions(std::move(payment));
    if (auto fits = check_leg_count(*payment); !fits) return fits;
    if (const auto status = view::status_of_committed(*payment); status != view::PaymentStatus::paid)
        progress = [status, next = std::move(progress)](Progress answer) {
            answer.once_committed = status;
            next(answer);
        };
    return m_keys.submit(std::move(payment), std::move(protocol), std::move(progress), std::move(refusal));
}

Result<> PaymentAdmission::check_and_assess(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                                            ProgressCallback progress) {
    const auto verdict = check_if_scheduled(m_host, *payment);
    if (!verdict) return verdict.error();
    if (verdict->vote != events::Vote::no) return m_risk.submit(std::move(payment), std::move(protocol), std::move(progress));
    progress(aborted_with(verdict->refusal, verdict->text));
    return base::Ok{};
}

Result<> PaymentAdmission::admit_slowly(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                                        ProgressCallback progress, Origin from) {
    static constexpr std::chrono::milliseconds slowed_at_most{1000}, recheck_after{10};
    const auto latest = m_host.clock().now() + slowed_at_most;
    ++m_slowed;
    const bool queued =
        m_slowing.run([this, payment = std::move(payment), protocol = std::move(protocol), progress = std::move(progress), from, latest] {
            while (m_overloaded() && m_host.clock().now() < latest) m_host.clock().sleep_for(recheck_after);
            const Result<> done = admit(payment, protocol, progress, from, Waited::for_history);
            --m_slowed;
            if (!done) progress(rejected_with(done.error()));
        });
    return queued ? Result<>(base::Ok{}) : cluster_stopping();
}

Result<> PaymentAdmission::admit_on_worker(events::PaymentPtr payment, decltype(NamedPayment::unowned) unowned,
                                           std::optional<events::ProtocolChoice> protocol, ProgressCallback progress, Origin from) {
    ++m_resolving;
    const bool queued = m_worker.run([this, payment = std::move(payment), from, unowned = std::move(unowned),
                                      protocol = std::move(protocol), progress = std::move(progress)] {
        Result<> done = base::Ok{};
        for (const auto& [account, bank] : unowned)
            if (done) done = settle_bank(m_host, account, bank);
        if (done) done = admit(payment, protocol, progress, from, Waited::for_banks);
        --m_resolving;
        if (!done) progress(rejected_with(done.error()));
    });
    return queued ? Result<>(base::Ok{}) : cluster_stopping();
}

}  // namespace indoubt::operators
