// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/account_resolver.h"

#include <algorithm>

#include "base/account_number.h"
#include "base/text.h"
#include "service/accounts/aliases.h"
#include "service/host/act_parts.h"
#include "service/host/barrier.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::operators {
namespace {

constexpr auto answer_most = std::chrono::seconds(10);

struct NamedBank {
    std::string code;
    bool certain = false;  // false: it may be only a console's default, the participant's own bank
};

NamedBank bank_of(const events::Leg& leg, const events::Payment& payment, const events::ClusterShape& shape) {
    if (!leg.bank.empty()) return {base::bank_code(leg.bank), true};
    const events::Party& party = leg.kind == events::LegKind::debit ? payment.debtor : payment.creditor;
    if (party.account != leg.account || party.bic.empty()) return {};
    const std::string code = base::bank_code(party.bic);
    const bool own = std::ranges::any_of(
        shape.members, [&](const auto& member) { return member.node == leg.node && base::bank_code(member.bic) == code; });
    return {code, !own || !payment.refs.file.empty()};
}

// An IBAN identifies the account, so no lookup is needed.
bool is_settled(const events::Leg& leg, const events::Payment& payment) {
    if (!leg.bank.empty()) return false;
    const events::Party& party = leg.kind == events::LegKind::debit ? payment.debtor : payment.creditor;
    return base::means_iban(leg.account, party.account == leg.account ? party.bic : "");
}

// The leg names no bank, and is not an IBAN in another spelling. It needs no lookup as long as every account has only one name.
bool is_plain(const events::Leg& leg, const events::Payment& payment) {
    if (!leg.bank.empty() || !payment.debtor.bic.empty() || !payment.creditor.bic.empty()) return false;
    for (const std::string* name : {&leg.account, &payment.debtor.account, &payment.creditor.account})
        if (name->find('@') != std::string::npos) return false;
    return !base::is_iban(base::account_number(leg.account));
}

// Splits NUMBER@BANK in a leg, and in the parties that write the account in the same way.
void take_apart(const view::View& view, events::Leg& leg, events::Payment& payment) {
    if (leg.account.find('@') == std::string::npos) return;
    const base::AccountName name = view::find_account(view, {leg.account, leg.bank, leg.node}).name;
    if (name.bank.empty()) return;
    for (events::Party* party : {&payment.debtor, &payment.creditor})
        if (party->account == leg.account) party->account = name.number;
    leg.account = name.number;
    leg.bank = name.bank;
}

Result<> pays_no_account_of_its_own(const events::Payment& payment) {
    for (const auto& from : payment.legs)
        for (const auto& to : payment.legs) {
            if (from.kind != events::LegKind::debit || from.node != to.node || from.account != to.account || from.bank != to.bank) continue;
            if (to.kind == events::LegKind::credit)
                return base::invalid_argument(
                    msg("payment.legs: account %1 at %2 would pay itself; specify another creditor", from.name(), from.node.name()));
            if (to.kind == events::LegKind::fee)
                return base::invalid_argument(msg("payment.legs: account %1 at %2 would pay the fee to itself; specify another fee account",
                                                  from.name(), from.node.name()));
        }
    return base::Ok{};
}

}  // namespace

Result<NamedPayment> resolve_accounts(Host& host, events::PaymentPtr payment) {
    const auto all_legs = [&](auto are) {
        return std::ranges::all_of(payment->legs, [&](const events::Leg& leg) { return are(leg, *payment); });
    };
    // Most payments need no lookup, and so do not take the view's lock.
    if (all_legs(is_settled) || (!host.hub().has_other_account_names() && all_legs(is_plain))) {
        if (auto fits = pays_no_account_of_its_own(*payment); !fits) return fits.error();
        return NamedPayment{std::move(payment), {}};
    }
    const auto& shape = host.facts().shape;
    return host.hub().with_view([&](const view::View& view) { return name_accounts(view, shape, payment); });
}

Result<NamedPayment> name_accounts(const view::View& view, const events::ClusterShape& shape, events::PaymentPtr payment) {
    NamedPayment named;
    auto changed = std::make_shared<events::Payment>(*payment);
    // A client may pass an account's full name, copied from a list, as its number.
    for (events::Leg& leg : changed->legs) take_apart(view, leg, *changed);
    for (events::Party* party : {&changed->debtor, &changed->creditor}) party->account = base::parts_of(party->account).number;
    for (events::Leg& leg : changed->legs) {
        if (view::is_other_spelling(view, leg.node, leg.account)) leg.account = base::account_number(leg.account);
        if (is_settled(leg, *changed)) continue;
        if (base::is_iban(leg.account)) {
            leg.bank.clear();
            continue;
        }
        if (shape.has_external_accounts(leg.node)) {  // The bank is passed on only if it is not the participant's own.
            const auto* own = view::external_bank(shape, leg.bank);
            leg.bank = own && own->node == leg.node ? "" : base::bank_code(leg.bank);
            continue;
        }
        const auto node = node_of_name(view, *changed, leg);
        if (!node) return node.error();
        if (*node != leg.node) leg.bank.clear();
        leg.node = *node;
        const NamedBank bank = bank_of(leg, *changed, shape);
        const auto rows = view::accounts_of(view, leg.node, leg.account);
        auto chosen = view::choose_account(rows, bank.code);
        if (!chosen.row && !bank.certain) chosen = view::choose_account(rows, "");
        if (!chosen.unclear.empty())
            return base::invalid_argument("payment.legs[" + std::to_string(&leg - changed->legs.data()) + "].bank: " + chosen.unclear);
        leg.bank = bank.certain ? bank.code : "";
        if (!chosen.row) continue;  // the participant reports the unknown account
        if (const std::string number = base::parts_of(chosen.row->account).number;
            number != leg.account) {  // the leg used another name of the account
            for (events::Party* party : {&changed->debtor, &changed->creditor})
                if (party->account == leg.account) party->account = number;
            leg.account = number;
        }
        const auto banks = view::banks_of(*chosen.row);
        if (const std::string in_name = base::parts_of(chosen.row->account).bank; !in_name.empty())
            leg.bank = in_name;
        else if (banks.empty() && bank.certain)
            named.unowned.emplace_back(*chosen.row, bank.code);
        else if (banks.size() < 2)
            leg.bank.clear();
    }
    if (auto fits = pays_no_account_of_its_own(*changed); !fits) return fits.error();
    named.payment = *changed == *payment ? std::move(payment) : std::move(changed);
    return named;
}

Result<> settle_bank(Host& host, const view::AccountRow& account, const std::string& named) {
    const auto still_open = [&] {
        host.hub().refresh();
        const auto now = host.hub().with_view([&](const view::View& view) { return view.account(account.node, account.account); });
        return now && view::banks_of(*now).empty();
    };
    if (!still_open()) return base::Ok{};
    if (auto heard = require_reachable(host, account.node); !heard) return heard;
    auto found = host.banks_named(account.node, account.account);
    if (!found) return found.error();
    if (!still_open()) return base::Ok{};  // an operator has set the bank meanwhile
    events::AccountSettings settings;
    settings.bank = found->empty() ? named : "";
    for (const auto& bank : *found) *settings.bank += (settings.bank->empty() ? "" : " ") + bank;
    const auto note = daemon_note(
        msg("set account"), found->empty() ? msg("the first payment that names its bank") : msg("the banks that its payments have named"));
    auto first = first_answer();
    if (auto sent = host.set_account(account.node, account.account, settings, note, std::move(first.callback)); !sent) return sent;
    const Text late = msg("node %1 has not yet logged the bank of account %2; try again", account.node.name(), account.account);
    if (const auto answer = await_answer(first.future, answer_most, base::unavailable(late)); !answer) return answer.error();
    host.hub().refresh();
    return base::Ok{};
}

}  // namespace indoubt::operators
