// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/clearing/payments.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "payments/clearing/guarantee.h"

namespace indoubt::clearing {

using events::Leg;
using events::LegKind;

namespace {

// A leg that changes the balance by `minor`, whatever its sign.
Leg by(NodeId node, const std::string& account, std::int64_t minor, Currency currency, bool own) {
    const LegKind kind = own ? (minor < 0 ? LegKind::own_out : LegKind::own_in) : minor < 0 ? LegKind::debit : LegKind::credit;
    return {node, kind, account, {std::abs(minor), currency}};
}

events::Payment between_banks(std::string_view type, const std::string& key, const std::string& reference, events::Amount amount) {
    events::Payment payment;
    payment.type = type;
    payment.idempotency_key = key;
    payment.refs.reference = reference;
    payment.amount = amount;
    return payment;
}

// Sets the payer and the payee that lists show to the first debited and the first credited account.
void name_parties(events::Payment& payment) {
    for (const Leg& leg : payment.legs) {
        events::Party& party = leg.kind == LegKind::debit ? payment.debtor : payment.creditor;
        if ((leg.kind == LegKind::debit || leg.kind == LegKind::credit) && party.account.empty()) party.account = leg.account;
    }
}

// `given` is what the fund pays to each bank. A negative amount is a repayment.
events::Payment with_guarantee(events::Payment payment, const Guarantee& fund, const Positions& given) {
    std::int64_t sum = 0;
    for (const auto& [bank, minor] : given) {
        sum += minor;
        payment.legs.push_back(by(fund.agent, events::money_account(fund.agent, bank, fund.currency), minor, fund.currency, false));
        payment.legs.push_back(by(bank, events::mirror_account(fund.agent, bank, fund.currency), -minor, fund.currency, true));
        payment.legs.push_back(by(bank, fund.debts.at(bank), minor, fund.currency, true));
    }
    payment.legs.insert(payment.legs.begin(), by(fund.agent, fund.account, -sum, fund.currency, false));
    name_parties(payment);
    return payment;
}

}  // namespace

events::PaymentPtr with_positions(events::PaymentPtr payment, const std::set<Currency>& cleared) {
    if (cleared.empty() && std::none_of(payment->legs.begin(), payment->legs.end(), events::keeps_position)) return payment;
    std::vector<Leg> legs;
    for (const Leg& leg : payment->legs)
        if (!events::keeps_position(leg)) legs.push_back(leg);
    for (const Currency currency : cleared)
        for (const auto& [bank, owes] : positions_of(*payment, currency))
            legs.push_back(by(bank, events::clearing_account(bank, currency), owes, currency, true));
    if (legs == payment->legs) return payment;
    auto changed = std::make_shared<events::Payment>(*payment);
    changed->legs = std::move(legs);
    return changed;
}

std::string window_number(std::string_view day, int number) {
    std::string text;
    for (const char c : day)
        if (c != '-') text += c;
    return text + (number < 10 ? "0" : "") + std::to_string(number);
}

events::Payment close_window(NodeId agent, Currency currency, const std::string& number, const Positions& due, std::int64_t cut_hlc) {
    events::Payment payment =
        between_banks(events::window_type, "window/" + currency.code() + "/" + number, "WINDOW " + number, {to_pay(due), currency});
    payment.remark = base::verbatim(events::cut_text(cut_hlc));
    for (const auto& [bank, minor] : due)
        payment.legs.push_back(by(agent, events::due_account(agent, bank, currency), minor, currency, false));
    name_parties(payment);
    return payment;
}

events::Payment settle(NodeId agent, Currency currency, const std::string& number, const Positions& due) {
    events::Payment payment = between_banks(events::settlement_type, "settlement/" + currency.code() + "/" + number, "SETTLEMENT " + number,
                                            {to_pay(due), currency});
    for (const auto& [bank, minor] : due)
        payment.legs.push_back(by(agent, events::money_account(agent, bank, currency), -minor, currency, false));
    for (const auto& [bank, minor] : due)
        payment.legs.push_back(by(agent, events::due_account(agent, bank, currency), -minor, currency, true));
    for (const auto& [bank, minor] : due)
        payment.legs.push_back(by(bank, events::mirror_account(agent, bank, currency), minor, currency, true));
    name_parties(payment);
    return payment;
}

events::Payment fund(NodeId agent, NodeId bank, events::Amount amount, const Outside& outside, const std::string& key) {
    events::Payment payment = between_banks(events::funding_type, key, "FUNDING " + bank.name(), amount);
    const auto [minor, currency] = amount;
    payment.legs = {by(agent, outside.at_agent, -minor, currency, false),
                    by(agent, events::money_account(agent, bank, currency), minor, currency, false),
                    by(bank, events::mirror_account(agent, bank, currency), -minor, currency, true),
                    by(bank, outside.at_bank, minor, currency, true)};
    name_parties(payment);
    return payment;
}

events::Payment pay_in(const Guarantee& fund, std::int64_t minor, const std::string& outside, const std::string& key) {
    events::Payment payment = between_banks(guarantee_type, key, "GUARANTEE", {minor, fund.currency});
    payment.legs = {by(fund.agent, outside, -minor, fund.currency, false), by(fund.agent, fund.account, minor, fund.currency, false)};
    name_parties(payment);
    return payment;
}

events::Payment cover(const Guarantee& fund, const Positions& lacking, const std::string& key) {
    std::string reference = "COVER";
    if (lacking.size() == 1) reference += " " + lacking.begin()->first.name();
    return with_guarantee(between_banks(cover_type, key, reference, {to_pay(lacking), fund.currency}), fund, lacking);
}

events::Payment repay(const Guarantee& fund, NodeId bank, std::int64_t minor, const std::string& key) {
    return with_guarantee(between_banks(repayment_type, key, "REPAYMENT " + bank.name(), {minor, fund.currency}), fund, {{bank, -minor}});
}

}  // namespace indoubt::clearing
