// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/row_doubts.h"

#include <cstdlib>
#include <unordered_map>

#include "events/likeness.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::workload {
namespace {

using base::DoubtKind;

// Rows that share one of these may be the same payment.
std::vector<std::string> repetition_keys(const PaymentOrder& order, const events::Payment& payment, bool is_remark) {
    events::References refs = order.refs;
    if (is_remark && !events::has_number(refs.reference)) refs.reference.clear();
    std::string accounts;
    for (const events::Leg& leg : payment.legs) {
        const view::AccountId id = view::identity_of(leg);
        accounts += id.node.name() + '\n' + id.name + '\n';
    }
    const std::string amount = base::text(order.amount);
    std::vector<std::string> keys;
    if (events::identifies_payment(refs.end_to_end_id))
        keys = {"a" + accounts + refs.end_to_end_id + '\n' + amount, "r" + accounts + refs.end_to_end_id + '\n' + refs.reference};
    else
        keys = {"n" + accounts + refs.end_to_end_id + '\n' + refs.instruction_id + '\n' + amount + '\n' + refs.reference + '\n' +
                order.execution_date};
    if (!is_remark && events::has_number(refs.reference)) keys.push_back("i" + accounts + amount + '\n' + refs.reference);
    if (const std::string uetr = events::likeness_of(payment).uetr; !uetr.empty()) keys.push_back("u" + uetr);
    return keys;
}

// Instalments may share an id.
bool are_dated_apart(const PaymentOrder& a, const PaymentOrder& b) {
    const auto one = events::day_of(a.execution_date), other = events::day_of(b.execution_date);
    return one && other && std::abs(*one - *other) > events::repeat_days;
}

}  // namespace

void doubt_repeated_rows(const PaymentFile& file, const std::vector<bool>& is_new, Plan& plan) {
    std::unordered_map<std::string, std::size_t> latest;
    for (const bool of_new_rows : {false, true})  // The row that was paid before need not be the first.
        for (std::size_t i = 0; i < file.orders.size(); ++i) {
            if (!plan.payments[i] || is_new[i] != of_new_rows) continue;
            Text evidence;
            for (std::string& key : repetition_keys(file.orders[i], *plan.payments[i], file.references_are_remarks)) {
                const bool is_uetr = key.starts_with('u');
                const auto [place, is_first] = latest.try_emplace(std::move(key), i);
                if (is_first) continue;
                const PaymentOrder& twin = file.orders[place->second];
                if (is_uetr)
                    evidence = msg("it has the UETR of the payment on %1", twin.where);
                else if (!are_dated_apart(twin, file.orders[i]))
                    evidence = msg("it repeats the payment on %1", twin.where);
                else
                    place->second = i;
            }
            if (!evidence.empty() && of_new_rows) plan.doubts.emplace(i, base::Doubt{DoubtKind::repeated_row, std::move(evidence)});
        }
}

std::vector<std::size_t> reject_unanswered(const PaymentFile& file, const ImportOptions& options, Plan& plan) {
    std::erase_if(plan.doubts, [&](const auto& one) { return !plan.payments[one.first]; });
    for (const auto& [row, doubt] : plan.doubts) ++plan.doubt_counts[doubt.kind];
    std::vector<std::size_t> rejected;
    for (const auto& [kind, count] : plan.doubt_counts) {
        if (options.answered.contains(kind)) continue;
        std::map<std::size_t, Text> open;
        for (const auto& [row, doubt] : plan.doubts)
            if (doubt.kind == kind && plan.payments[row] &&
                !(kind == DoubtKind::duplicate && options.allowed.contains(file.orders[row].position)))
                open.emplace(row, doubt.evidence);
        if (options.ask && !open.empty()) {
            std::vector<Text> evidence;
            evidence.reserve(open.size());
            for (const auto& [row, text] : open) evidence.push_back(msg("%1: %2", file.orders[row].where, text));
            if (options.ask(kind, evidence)) continue;
        }
        for (auto& [row, text] : open) {
            auto suspected = plan.allowed.extract(row);
            plan.results[row] = kind == DoubtKind::duplicate
                                    ? std::move(suspected.mapped())
                                    : rejection_of(file.orders[row], base::doubt_words(kind).code, std::move(text));
            plan.results[row].doubt = kind;
            plan.payments[row].reset();
            plan.doubts.erase(row);
            if (suspected.empty() || plan.read_otherwise.contains(file.orders[row].line))
                plan.first_dropped = std::min(plan.first_dropped, row);
            rejected.push_back(row);
        }
    }
    return rejected;
}

}  // namespace indoubt::workload
