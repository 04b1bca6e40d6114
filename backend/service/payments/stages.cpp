// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/stages.h"

#include <algorithm>
#include <utility>

#include "base/account_number.h"
#include "base/limits.h"
#include "base/text.h"
#include "events/application_key.h"
#include "events/likeness.h"
#include "service/accounts/client_legs.h"
#include "service/host/restored_copy.h"
#include "service/payments/account_resolver.h"
#include "service/payments/admission_parts.h"
#include "service/payments/application_grant.h"
#include "service/payments/scheduled_checks.h"
#include "service/payments/trade_admission.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators::stage {

static StageResult validate(AdmissionParts& parts, Submission& submission) {
    return continue_if(validate_and_sign(submission.request, parts.users));
}

// No later stage runs for a due payment, so its forced outcomes stay unknown, and the coordinator does not even let it expire.
static StageResult recovery(AdmissionParts& parts, Submission& submission) {
    const auto accepted = require_accepted_restore(parts.host);
    if (accepted) return Continue{};
    return submission.due ? fail(accepted.error()) : refuse(accepted.error());
}

static StageResult earlier_keys(AdmissionParts& parts, Submission& submission) {
    const events::Payment& request = submission.request.payment;
    const bool is_of_early_importer = request.follows.empty() && events::made_before_dates(request.idempotency_key);
    if (is_of_early_importer && !submission.has_waited_for(Awaited::earlier_key)) return Wait{&parts.earlier_keys};
    if (auto cancelled = answer_if_cancelled(parts.host, request)) return Answer{std::move(*cancelled)};
    return Continue{};
}

static StageResult duplicates(AdmissionParts& /*parts*/, Submission& submission) {
    return submission.has_waited_for(Awaited::duplicates) ? StageResult() : Wait{submission.import.get()};
}

static StageResult expand(AdmissionParts& parts, Submission& submission) {
    if (submission.expanded) return Continue{};
    events::Payment& request = submission.request.payment;
    if (!is_typed(request)) {
        submission.has_client_legs = true;
        submission.expanded = std::make_shared<const events::Payment>(std::move(request));
        return Continue{};
    }
    if (!request.follows.empty()) return Wait{&parts.follow_ups};
    submission.parties_at_banks = parties_with_banks(request);
    if (request.trade || (request.recurrence && request.recurrence->is_loan())) return Wait{&parts.loans_and_trades};
    return parts.originals.expand(submission);
}

static StageResult accounts(AdmissionParts& parts, Submission& submission) {
    if (submission.row_order && !submission.row_order->try_enter(submission)) return Wait{submission.row_order.get()};
    auto named = resolve_accounts(parts.host, submission.expanded);
    if (!named) return fail(named.error());
    submission.payment = std::move(named->payment);
    submission.foreign_banks = std::move(named->foreign_banks);
    if (auto held = check_securities_legs(parts.host.facts().shape, *submission.payment); !held) return fail(held.error());
    if (!submission.has_client_legs) return Continue{};
    if (auto allowed = client_may_pay(parts.host, *submission.payment); !allowed) return fail(allowed.error());
    const auto consistent = check_parties(parts.host, *submission.expanded, *submission.payment);
    return consistent ? StageResult() : refuse(consistent.error());
}

// A stored payment ends if its grant is lost, and is postponed while the grant is unknown.
static StageResult grant_when_due(AdmissionParts& parts, Submission& submission) {
    if (!parts.users || !is_of_application(*submission.payment)) return Continue{};
    if (!parts.users->is_loaded() || !parts.host.settings().check(storage::users_file)) return refuse(base::unavailable({}));
    const auto application = application_of(parts.users, *submission.payment);
    const auto granted = application ? check_grant(parts.host, *parts.users, **application, *without_clearing_legs(submission.payment))
                                     : application.error();
    if (granted) return Continue{};
    const Availability now = parts.host.availability();  // The view may lack the accounts of an absent bank.
    const auto is_absent = [&now](const events::Leg& leg) { return now.absent.contains(leg.node); };
    const bool is_unknown =
        granted.error().code == base::ErrorCode::unavailable || std::ranges::any_of(submission.payment->legs, is_absent);
    submission.due->grant_lost = !application || !is_unknown;
    return refuse(granted.error());
}

static StageResult grant(AdmissionParts& parts, Submission& submission) {
    if (submission.due) return grant_when_due(parts, submission);
    auto application = application_of(parts.users, *submission.payment);
    if (!application) return fail(application.error());
    submission.application = std::move(application).value();
    const auto granted = check_grant(parts.host, *parts.users, *submission.application, *without_clearing_legs(submission.payment));
    return granted ? StageResult() : refuse(granted.error());
}

// A refused payment continues only as a retry, which needs no bank.
static StageResult availability(AdmissionParts& parts, Submission& submission) {
    if (submission.due) return parts.bank_gate.postpones(submission.payment) ? refuse(base::unavailable({})) : StageResult();
    return !submission.refusal && parts.bank_gate.must_wait(submission) ? StageResult(Wait{&parts.bank_gate}) : StageResult();
}

static StageResult overload(AdmissionParts& parts, Submission& submission) {
    const bool must_wait = !submission.has_waited_for(Awaited::overload) && (parts.overload.is_busy() || parts.overloaded());
    return must_wait ? StageResult(Wait{&parts.overload}) : StageResult();
}

static StageResult bank(AdmissionParts& parts, Submission& submission) {
    return submission.refusal ? StageResult() : parts.account_banks.check(submission);
}

static StageResult clearing(AdmissionParts& parts, Submission& submission) {
    if (submission.due && submission.due->postponed) return Continue{};
    const bool keeps_order = !submission.request.is_call && !submission.due && parts.clearing_openings.is_ahead_of(submission);
    const bool has_waited = submission.has_waited_for(Awaited::clearing_accounts);
    if (keeps_order || (!parts.clearing.is_ready_for(*submission.payment) && !has_waited)) return Wait{&parts.clearing_openings};
    submission.payment = parts.clearing.with_legs(submission.payment);
    const std::vector<events::Leg>& legs = submission.payment->legs;
    if (submission.due) {
        // A missing account would end a standing order for good. The coordinator checks the number of legs.
        if (parts.clearing.lacks_accounts(*submission.payment)) return refuse(base::unavailable({}));
        std::ranges::copy_if(legs, std::back_inserter(submission.due->clearing_legs), events::keeps_position);
        return Continue{};
    }
    if (legs.size() <= static_cast<std::size_t>(base::limits::legs_max)) return Continue{};
    return fail(base::invalid_argument(msg("payment.legs: the payment would have %1 legs including the clearing legs; the limit is %2",
                                           legs.size(), base::limits::legs_max)));
}

static StageResult key(AdmissionParts& parts, Submission& submission) { return parts.keys.check(submission); }

static StageResult schedule(AdmissionParts& parts, Submission& submission) {
    const auto verdict = predict_vote(parts.host, *submission.payment, submission.openings);
    if (!verdict) return fail(verdict.error());
    return verdict->vote == events::Vote::no ? StageResult(Answer{aborted_with(verdict->refusal, verdict->text)}) : StageResult();
}

// Accounts are opened last, so that a refused payment leaves none behind. That wait releases the reservations, and repeats this stage.
static StageResult limits(AdmissionParts& parts, Submission& submission) {
    if (submission.due) {
        parts.risk.screen_due(submission);
        return Continue{};
    }
    if (parts.risk.lacks_history_for(submission)) return Wait{&parts.risk.queue()};
    if (submission.application && submission.payment->follows.empty() && !submission.refusal)
        if (StageResult reserved = parts.daily_totals.reserve(submission); !continues(reserved)) return reserved;
    if (auto assessed = parts.risk.assess(submission); !assessed) return fail(assessed.error());
    const auto& assessment = submission.payment->assessment;
    const bool will_not_pay = submission.refusal || (assessment && assessment->verdict == events::RiskVerdict::reject);
    const bool needs_accounts = !submission.openings.empty() && !will_not_pay && !submission.has_waited_for(Awaited::openings);
    return needs_accounts ? StageResult(Wait{&parts.openings}) : StageResult();
}

// The host may answer on another thread at once, so the submission is not read after that call.
static StageResult start(AdmissionParts& parts, Submission& submission) {
    if (submission.payment->expires_at_ns != 0) parts.expiry.add(*submission.payment);
    const auto rows = std::exchange(submission.has_row_turn, false) ? submission.row_order : nullptr;
    const auto sent = parts.host.submit(submission.payment, submission.request.protocol, submission.begin());
    if (rows) rows->leave();
    return sent ? StageResult(Started{}) : fail(sent.error());
}

}  // namespace indoubt::operators::stage

namespace indoubt::operators {

static constexpr StageEntry yes{true}, no{false};

// clang-format off
constexpr std::array<AdmissionStage, 15> stages{{
    //                                     user  file_row  queue  application  service  expiry  correction  due
    {"validate",     stage::validate,     {yes,  yes,      yes,   yes,         no,      no,     no,         no}},
    {"recovery",     stage::recovery,     {yes,  yes,      yes,   yes,         yes,     yes,    no,         yes}},
    {"earlier keys", stage::earlier_keys, {yes,  no,       yes,   yes,         no,      no,     no,         no}},
    {"duplicates",   stage::duplicates,   {no,   yes,      no,    no,          no,      no,     no,         no}},
    {"expand",       stage::expand,       {yes,  no,       yes,   yes,         no,      yes,    no,         no}},
    {"accounts",     stage::accounts,     {yes,  yes,      yes,   yes,         yes,     yes,    yes,        no}},
    {"grant",        stage::grant,        {no,   no,       no,    yes,         no,      no,     no,         yes}},
    {"availability", stage::availability, {yes,  yes,      yes,   yes,         yes,     yes,    yes,        yes}},
    {"overload",     stage::overload,     {yes,  yes,      yes,   yes,         yes,     yes,    yes,        no}},
    {"bank",         stage::bank,         {yes,  yes,      yes,   yes,         no,      no,     no,         no}},
    {"clearing",     stage::clearing,     {yes,  yes,      yes,   yes,         yes,     yes,    yes,        yes}},
    {"key",          stage::key,          {yes,  yes,      yes,   yes,         yes,     yes,    yes,        yes}},
    {"schedule",     stage::schedule,     {yes,  yes,      yes,   yes,         no,      no,     no,         no}},
    {"limits",       stage::limits,       {yes,  yes,      yes,   yes,         yes,     yes,    yes,        yes}},
    {"start",        stage::start,        {yes,  yes,      yes,   yes,         yes,     yes,    yes,        no}},
}};
// clang-format on

static_assert(stages[expand_stage].name == "expand");

}  // namespace indoubt::operators
