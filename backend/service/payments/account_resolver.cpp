// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/account_resolver.h"

#include <algorithm>

#include "base/account_number.h"
#include "base/text.h"
#include "payments/types/contradictions.h"
#include "service/accounts/aliases.h"
#include "service/accounts/chain.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::operators {
namespace {

struct NamedBank {
    std::string code;
    bool certain = false;  // false: it may be only a console's default, the participant's own bank
};

NamedBank bank_of(const events::Leg& leg, const events::Payment& payment, const events::ClusterShape& shape) {
    if (!leg.bank.empty()) return {base::bank_code(leg.bank), true};
    const events::Party& party = leg.kind == events::LegKind::debit ? payment.debtor : payment.creditor;
    if (party.account != leg.account || party.bic.empty()) return {};
    const std::string code = base::bank_code(party.bic);
    return {code, code != view::bic_of(shape, leg.node) || !payment.refs.file.empty()};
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
        // A follow-up uses the accounts of its original payment, whatever bank that has named.
        if (banks.empty() && bank.certain && bank.code != view::bic_of(shape, leg.node) && changed->follows.empty())
            named.foreign_banks.push_back({*chosen.row, bank.code});
        if (const std::string in_name = base::parts_of(chosen.row->account).bank; !in_name.empty())
            leg.bank = in_name;
        else if (banks.size() < 2)
            leg.bank.clear();
    }
    if (auto fits = pays_no_account_of_its_own(*changed); !fits) return fits.error();
    named.payment = *changed == *payment ? std::move(payment) : std::move(changed);
    return named;
}

// `named` has the ledger's names for the accounts, but its parties have lost the banks that the client wrote after their numbers.
Result<> check_parties(Host& host, const events::Payment& written, const events::Payment& named) {
    const Text contradiction = types::contradiction_in(named, [&](const events::Party& party, const events::Leg& leg) {
        const events::Party& original = &party == &named.debtor ? written.debtor : written.creditor;
        return is_account_of(host, base::parts_of(original.account).bank.empty() ? party : original, leg);
    });
    if (contradiction.empty()) return base::Ok{};
    return base::invalid_argument(msg("payment.legs: %1; nothing was paid", contradiction));
}

}  // namespace indoubt::operators
