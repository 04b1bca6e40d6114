// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/remote/codec.h"

#include <limits>
#include <map>
#include <set>

#include "accounts/remote/remote_accounts.h"
#include "base/shown_text.h"
#include "base/utf8.h"
#include "indoubt/v1/accounts_service.pb.h"

namespace indoubt::remote {
namespace {

using events::Outcome;
using events::Refusal;
using ports::AccountsMethod;

v1::BranchLeg::Kind encode_kind(events::LegKind kind) {
    switch (kind) {
        case events::LegKind::debit:
            return v1::BranchLeg::KIND_DEBIT;
        case events::LegKind::credit:
            return v1::BranchLeg::KIND_CREDIT;
        case events::LegKind::fee:
            return v1::BranchLeg::KIND_FEE;
        case events::LegKind::check:
            return v1::BranchLeg::KIND_CHECK;
        case events::LegKind::own_out:
            return v1::BranchLeg::KIND_OWN_OUT;
        case events::LegKind::own_in:
            return v1::BranchLeg::KIND_OWN_IN;
    }
    return v1::BranchLeg::KIND_UNSPECIFIED;
}

void encode_payment(const events::Payment& payment, v1::PrepareRequest& request) {
    for (const events::Leg& leg : payment.legs) {
        v1::BranchLeg& out = *request.add_legs();
        out.set_account(leg.account);
        out.set_amount_minor(leg.signed_minor());
        out.set_currency(leg.amount.currency.code());
        out.set_kind(encode_kind(leg.kind));
        if (leg.kind == events::LegKind::check) out.set_checked_minor(leg.amount.minor);
        out.set_exempt(leg.exempt);
        out.set_bank(leg.bank);
    }
    v1::BranchPayment& out = *request.mutable_payment();
    out.set_idempotency_key(payment.idempotency_key);
    out.set_reference(payment.refs.reference);
    out.set_end_to_end_id(payment.refs.end_to_end_id);
    out.set_instruction_id(payment.refs.instruction_id);
    out.set_uetr(payment.refs.uetr);
    out.set_message_id(payment.refs.message_id);
    out.set_type(payment.type);
    out.set_debtor_name(payment.debtor.name);
    out.set_debtor_account(payment.debtor.account);
    out.set_creditor_name(payment.creditor.name);
    out.set_creditor_account(payment.creditor.account);
    for (const auto& [key, value] : payment.metadata) (*out.mutable_metadata())[key] = value;
    out.set_traceparent(payment.traceparent);
}

Refusal decode_reason(v1::PrepareReply::Reason reason) {
    switch (reason) {
        case v1::PrepareReply::REASON_DECLINED:
            return Refusal::declined;
        case v1::PrepareReply::REASON_INSUFFICIENT_FUNDS:
            return Refusal::insufficient_funds;
        case v1::PrepareReply::REASON_UNKNOWN_ACCOUNT:
            return Refusal::unknown_account;
        case v1::PrepareReply::REASON_WRONG_CURRENCY:
            return Refusal::wrong_currency;
        case v1::PrepareReply::REASON_ACCOUNT_CLOSED:
            return Refusal::account_closed;
        case v1::PrepareReply::REASON_ACCOUNT_FROZEN:
            return Refusal::account_frozen;
        case v1::PrepareReply::REASON_OVER_PAYMENT_LIMIT:
            return Refusal::over_limit;
        case v1::PrepareReply::REASON_OVER_DAILY_LIMIT:
            return Refusal::over_day_limit;
        case v1::PrepareReply::REASON_OVER_MAXIMUM_BALANCE:
            return Refusal::over_ceiling;
        case v1::PrepareReply::REASON_LOCK_TIMEOUT:
            return Refusal::lock_timeout;
        default:
            return Refusal::none;
    }
}

base::Result<Outcome> decode_outcome(v1::BranchOutcome outcome) {
    if (outcome == v1::BRANCH_OUTCOME_COMMITTED) return Outcome::commit;
    if (outcome == v1::BRANCH_OUTCOME_ABORTED) return Outcome::abort;
    return base::invalid_argument(msg("the outcome must be BRANCH_OUTCOME_COMMITTED or BRANCH_OUTCOME_ABORTED"));
}

base::Result<ports::AccountsAnswer> decode_vote(const ports::AccountsCall& call, const v1::PrepareReply& reply) {
    ports::AccountsAnswer answer{call.method, call.xid};
    if (reply.vote() == v1::PrepareReply::VOTE_YES) {
        if (reply.reason() != v1::PrepareReply::REASON_UNSPECIFIED) return base::invalid_argument(msg("VOTE_YES must not have a reason"));
        return answer;
    }
    if (reply.vote() != v1::PrepareReply::VOTE_NO) return base::invalid_argument(msg("the vote must be VOTE_YES or VOTE_NO"));
    answer.refusal = decode_reason(reply.reason());
    if (answer.refusal == Refusal::none) return base::invalid_argument(msg("VOTE_NO must have a reason, such as REASON_DECLINED"));
    answer.text = reply.text().empty() ? base::term(events::word(answer.refusal)) : base::verbatim(sanitized(reply.text()));
    return answer;
}

base::Result<ports::AccountsAnswer> decode_branches(const ports::AccountsCall& call, const v1::RecoverReply& reply,
                                                    const adapter::BranchIds& ids) {
    std::map<base::Xid, Outcome> states;
    for (const std::string& id : reply.prepared())
        if (const auto xid = ids.parse(id)) states.emplace(*xid, Outcome::none);
    const std::set<base::Xid> expected(call.expected.begin(), call.expected.end());
    for (const auto& ended : reply.ended()) {
        const auto xid = ids.parse(ended.branch_id());
        if (!xid || !expected.contains(*xid)) continue;
        const auto outcome = decode_outcome(ended.outcome());
        if (!outcome) return outcome.error();
        if (states.emplace(*xid, *outcome).first->second != *outcome)
            return base::invalid_argument(msg("branch %1 is listed with two different states", ended.branch_id()));
    }
    ports::AccountsAnswer answer{call.method};
    for (const auto& [xid, outcome] : states) answer.branches.push_back({xid, outcome});
    return answer;
}

ports::AccountsAnswer decode_committed(const v1::ListCommittedReply& reply, base::NodeId node) {
    constexpr std::int64_t ms_ns = 1'000'000, largest = std::numeric_limits<std::int64_t>::max();
    ports::AccountsAnswer answer{.method = AccountsMethod::look_up, .committed = {reply.committed().begin(), reply.committed().end()}};
    for (const auto& details : reply.details()) {
        const auto payment = std::make_shared<events::Payment>();
        payment->refs.reference = sanitized(details.reference());
        for (const v1::BranchLeg& leg : details.legs()) {
            const auto currency = base::Currency::parse(leg.currency());
            if (!currency || leg.amount_minor() < -largest || details.legs_size() > base::limits::legs_max) {
                payment->legs.clear();  // A part of the legs would mislead the operator.
                break;
            }
            payment->legs.push_back({node,
                                     leg.amount_minor() < 0 ? events::LegKind::debit : events::LegKind::credit,
                                     sanitized(leg.account()),
                                     {std::abs(leg.amount_minor()), *currency}});
        }
        const std::int64_t ms = details.prepared_unix_ms();
        answer.described.push_back({details.branch_id(), ms > 0 && ms < largest / ms_ns ? ms * ms_ns : 0, false, payment});
    }
    return answer;
}

}  // namespace

std::string method_name(AccountsMethod method) {
    switch (method) {
        case AccountsMethod::prepare:
            return "Prepare";
        case AccountsMethod::commit:
            return "Commit";
        case AccountsMethod::abort:
            return "Abort";
        case AccountsMethod::book:
            return "Book";
        case AccountsMethod::look_up:
            return "ListCommitted";
        case AccountsMethod::recover:
            break;
    }
    return "Recover";
}

std::string encode_request(const ports::AccountsCall& call, const adapter::Settings& settings) {
    const auto with_required = [&call](auto& request) {
        for (const std::string& id : call.required) request.add_required(id);
        return request.SerializeAsString();
    };
    if (call.method == AccountsMethod::look_up) {
        v1::ListCommittedRequest request;
        for (const std::string& id : call.ids) request.add_ids(id);
        request.set_describe(call.describes);
        if (call.ids.empty()) {
            request.set_after(call.id);
            request.set_before(settings.ids.last());
            request.set_limit(adapter::listed_ids_max);
        }
        return request.SerializeAsString();
    }
    if (call.method == AccountsMethod::prepare || call.method == AccountsMethod::book) {
        v1::PrepareRequest request;
        request.set_branch_id(call.method == AccountsMethod::book ? call.id : settings.ids.id(call.xid));
        request.set_lock_timeout_ms(settings.lock_timeout_ms);
        encode_payment(*call.payment, request);
        return with_required(request);
    }
    if (call.method == AccountsMethod::recover) {
        v1::RecoverRequest request;
        for (const base::Xid& xid : call.expected) request.add_expected(settings.ids.id(xid));
        return with_required(request);
    }
    v1::EndBranchRequest request;
    request.set_branch_id(settings.ids.id(call.xid));
    return with_required(request);
}

base::Result<ports::AccountsAnswer> decode_reply(const ports::AccountsCall& call, const std::string& bytes, const adapter::BranchIds& ids) {
    if (call.method == AccountsMethod::look_up) {
        if (v1::ListCommittedReply reply; reply.ParseFromString(bytes)) return decode_committed(reply, ids.node);
    } else if (call.method == AccountsMethod::prepare || call.method == AccountsMethod::book) {
        if (v1::PrepareReply reply; reply.ParseFromString(bytes)) return decode_vote(call, reply);
    } else if (call.method == AccountsMethod::recover) {
        if (v1::RecoverReply reply; reply.ParseFromString(bytes)) return decode_branches(call, reply, ids);
    } else if (v1::EndBranchReply reply; reply.ParseFromString(bytes)) {
        const auto outcome = decode_outcome(reply.outcome());
        if (!outcome) return outcome.error();
        return ports::AccountsAnswer{.method = call.method, .xid = call.xid, .outcome = *outcome};
    }
    return base::invalid_argument(msg("it is not the protobuf message that the contract defines"));
}

std::string sanitized(std::string_view text) {
    const std::string line = base::shown(text.substr(0, 2 * reply_text_bytes_max));
    return line.size() <= reply_text_bytes_max ? line : std::string(base::beginning(line, reply_text_bytes_max)) + "...";
}

}  // namespace indoubt::remote
