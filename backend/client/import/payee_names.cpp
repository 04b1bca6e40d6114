// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/payee_names.h"

#include <limits>
#include <unordered_map>

#include "payments/files/text.h"

namespace indoubt::workload {

base::Result<> check_payee_names(client::OperatorClient& client, Plan& plan) {
    using statements::NameCheck;
    constexpr std::size_t name_bytes_shown = 70;
    struct Mismatch {
        std::size_t row;
        std::string holder;
    };
    std::unordered_map<std::uint64_t, std::vector<Mismatch>> by_name;
    plan.names.resize(plan.payments.size());
    for (std::size_t i = 0; i < plan.payments.size(); ++i) {
        auto& payment = plan.payments[i];
        if (!payment) continue;
        const events::Leg& credit = payment->legs.back();
        const auto* account = plan.account_of(credit);
        const auto* opening = plan.opening_of(credit);
        const std::string holder = account ? account->holder : opening ? opening->holder : "";
        const NameCheck check = statements::check_name(payment->creditor.name, holder == credit.account ? "" : holder);
        if (account || check != NameCheck::match) plan.names[i] = check;  // A new account takes its holder from the file.
        // As for a payment that is entered by hand, a missing name is the holder's, so that a search finds the payment.
        if (payment->creditor.name.empty() && holder != credit.account) payment->creditor.name = holder;
        if (const auto* payer = plan.account_of(payment->legs.front());
            payer && payment->debtor.name.empty() && payer->holder != payer->account)
            payment->debtor.name = payer->holder;
        if (check < NameCheck::close_match) continue;
        const std::string shown = fitted(holder, name_bytes_shown);
        client::add_clause(payment->remark, msg("the account belongs to %1 (%2)", shown, base::term(word(check))));
        if (check == NameCheck::no_match) {
            plan.doubts.emplace(i, base::Doubt{base::DoubtKind::other_name, statements::other_name_text(payment->creditor.name, holder)});
            continue;
        }
        by_name[statements::PartyName(payment->creditor.name).key()].push_back({i, shown});
    }
    if (by_name.empty()) return base::Ok{};
    const auto look_up = [&](const std::string& holder) {
        const auto found = by_name.find(statements::PartyName(holder).key());
        if (found == by_name.end()) return;
        std::erase_if(found->second, [&](const Mismatch& one) {
            if (statements::check_name(plan.payments[one.row]->creditor.name, holder) != NameCheck::match) return false;
            const Text evidence =
                msg("the account belongs to %1, and %2 holds another account", one.holder, fitted(holder, name_bytes_shown));
            plan.doubts.emplace(one.row, base::Doubt{base::DoubtKind::other_name, evidence});
            return true;
        });
    };
    const auto all = client.accounts("", std::numeric_limits<std::size_t>::max());
    if (!all) return all.error();
    for (const view::AccountRow& account : all->accounts) look_up(account.holder);
    return base::Ok{};
}

}  // namespace indoubt::workload
