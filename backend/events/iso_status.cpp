// SPDX-License-Identifier: GPL-3.0-or-later
// Codes: ISO 20022 external code sets, payment transaction status and status reason.
#include "events/iso_status.h"

#include "events/legacy_notes.h"

namespace indoubt::events {

std::string_view iso_status(Outcome outcome) {
    switch (outcome) {
        case Outcome::commit: return "ACSC";
        case Outcome::abort: return "RJCT";
        case Outcome::none: break;
    }
    return "PDNG";
}

std::string_view iso_reason(Refusal refusal) {
    switch (refusal) {
        case Refusal::insufficient_funds: return "AM04";
        case Refusal::unknown_account: return "AC01";
        case Refusal::bank_unclear: return "AGNT";
        case Refusal::wrong_currency: return "AM03";
        case Refusal::over_limit: return "AM02";
        case Refusal::balance_overflow: return "AM12";
        case Refusal::suspected_duplicate: return "AM05";
        case Refusal::cancelled:
        case Refusal::operator_order: return "DS02";
        case Refusal::account_closed: return "AC04";
        case Refusal::account_frozen: return "AC06";
        case Refusal::over_ceiling: return "AM21";
        case Refusal::over_day_limit: return "AM14";
        case Refusal::type_not_allowed: return "AG01";
        case Refusal::over_cap: return "AM23";
        case Refusal::beyond_rest: return "ARDT";
        case Refusal::timeout:
        case Refusal::lock_timeout: return "AB06";  // the agent that the payer instructed: only debits wait for a lock
        default: return "MS03";
    }
}

std::string_view iso_reason(Refusal refusal, std::string_view text, const Payment& payment) {
    if (refused_for_operator(refusal, text)) return iso_reason(Refusal::operator_order);
    const auto late = missing_voters(refusal, text);
    if (late.empty()) return iso_reason(refusal);
    for (const std::string_view name : late) {
        bool credits = false;
        for (const Leg& leg : payment.legs) {
            if (leg.node.name() != name) continue;
            if (leg.kind != LegKind::credit) return "AB06";
            credits = true;
        }
        if (!credits) return "AB06";
    }
    return "AB05";
}

std::string_view iso_reason_meaning(std::string_view code) {
    static constexpr std::pair<std::string_view, std::string_view> meanings[] = {
        {"AB05", "the payee's bank did not answer in time"},
        {"AB06", "a bank did not answer in time"},
        {"AC01", "an account is unknown"},
        {"AC03", "the payee's account is not valid for this payment"},
        {"AC04", "an account is closed"},
        {"AC06", "an account is blocked"},
        {"AG01", "the payment type is not allowed for an account"},
        {"AGNT", "the bank of an account is ambiguous"},
        {"AM02", "the amount exceeds the limit for one payment"},
        {"AM03", "an account has another currency"},
        {"AM04", "insufficient funds"},
        {"AM05", "suspected duplicate"},
        {"AM12", "the amount is not valid"},
        {"AM14", "the amount exceeds a daily limit"},
        {"AM21", "the amount exceeds a limit of the payee's account"},
        {"AM23", "the amount exceeds a limit between the banks"},
        {"ARDT", "the payment was already returned"},
        {"BE01", "the payee's name does not match the account"},
        {"DS02", "the payment was cancelled, or is not to be made"},
        {"DT01", "the execution date or time is not valid"},
        {"FF01", "a value of the payment is not valid"},
        {"RC01", "the bank is unknown"}};
    for (const auto& [known, meaning] : meanings)
        if (known == code) return meaning;
    return "the bank gives no reason";
}

}  // namespace indoubt::events
