// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/margin_history.h"

#include <cstdlib>

#include "base/encoding.h"
#include "base/hash.h"
#include "events/clearing_leg.h"
#include "events/likeness.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/payment_status.h"

namespace indoubt::view {
namespace {

MarginPayment margin_standing(const Transaction& attempt) {
    using enum MarginPayment::Standing;
    const std::string name = attempt.xid.short_text();
    switch (result_of(attempt)) {
        case PaymentResult::paid:
            return {paid, {}, attempt.begun_hlc};
        case PaymentResult::unpaid:
            if (cancel_state_of(attempt) != CancelState::none) return {spent, msg("%1 was cancelled", name), attempt.begun_hlc};
            if (was_kept(attempt)) return {spent, msg("%1 was closed as unpaid", name), attempt.begun_hlc};
            return {failed, {}, attempt.begun_hlc};
        case PaymentResult::dismissed:
            return {paid, msg("the damage of %1 was dismissed, so it counts as settled by hand; check the accounts", name),
                    attempt.begun_hlc};
        case PaymentResult::undecided:
        case PaymentResult::pending:
            break;
    }
    return {pending, msg("%1 is not resolved", name), attempt.begun_hlc};
}

}  // namespace

std::string margin_date(const events::Payment& payment) {
    for (const auto& [key, value] : payment.metadata)
        if (key == margin_date_entry && events::day_of(value)) return value;
    return {};
}

std::string margin_key_prefix(const std::string& date, const AccountId& house, const AccountId& member) {
    const std::uint64_t accounts =
        base::Hasher().add(house.node.packed()).add(house.name).add(member.node.packed()).add(member.name).value();
    return std::string(events::margin_key_prefix) + date + "/" + base::hex_number(accounts) + "-";
}

void MarginHistory::add(const events::Payment& payment, MarginPayment entry) {
    using enum MarginPayment::Standing;
    for (const auto* legs : {&payment.legs, &payment.elsewhere})
        for (const events::Leg& leg : *legs) {
            if (identity_of(leg) == m_house || events::keeps_position(leg)) continue;
            entry.member = identity_of(leg);
            entry.minor = leg.signed_minor();
        }
    for (const auto& [key, value] : payment.metadata) {
        if (key == margin_figures_entry) entry.figures = value;
        if (key == margin_prices_entry) entry.prices = value;
        if (key == margin_remainder_entry) entry.remainder_minor = std::strtoll(value.c_str(), nullptr, 10);
    }
    entry.date = margin_date(payment);
    const std::string prefix = (entry.minor == 0 ? margin_release_prefix : "") + margin_key_prefix(entry.date, m_house, entry.member);
    if (!payment.idempotency_key.starts_with(prefix)) return;
    MarginPayment& known = m_payments[payment.idempotency_key];
    const bool both_failed = entry.standing == failed && known.standing == failed;
    if (both_failed ? known.detail.empty() && entry.at_ns > known.at_ns : entry.standing >= known.standing) known = std::move(entry);
}

void MarginHistory::add(const Transaction& attempt) { add(*attempt.payment, margin_standing(attempt)); }

std::map<std::string, const MarginPayment*> MarginHistory::last_by_date() const {
    std::map<std::string, const MarginPayment*> last;
    for (const auto& [key, payment] : m_payments)
        if (const MarginPayment*& known = last[payment.date]; !known || payment.at_ns > known->at_ns) known = &payment;
    return last;
}

std::map<AccountId, std::vector<const MarginPayment*>> MarginHistory::debts() const {
    const auto last_of_day = last_by_date();
    std::map<std::pair<AccountId, std::string>, const MarginPayment*> last_of_member;
    for (const auto& [key, payment] : m_payments)
        if (const MarginPayment*& known = last_of_member[{payment.member, payment.date}]; !known || payment.at_ns > known->at_ns)
            known = &payment;
    std::map<AccountId, std::vector<const MarginPayment*>> debts;
    for (const auto& [member_and_date, last] : last_of_member)
        if (last->minor < 0 && last->standing != MarginPayment::Standing::paid && last->figures == last_of_day.at(last->date)->figures)
            debts[last->member].push_back(last);
    return debts;
}

std::map<std::string, base::WideSum> MarginHistory::owed_by_date() const {
    std::map<std::string, base::WideSum> owed;
    for (const auto& [key, payment] : m_payments)
        if (payment.standing == MarginPayment::Standing::paid) owed[payment.date] -= payment.minor;
    const auto last = last_by_date();
    for (auto& [date, minor] : owed) minor -= last.at(date)->remainder_minor;
    std::erase_if(owed, [](const auto& day) { return day.second <= 0; });
    return owed;
}

}  // namespace indoubt::view
