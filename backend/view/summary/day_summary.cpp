// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/day_summary.h"

#include <algorithm>
#include <tuple>

#include "payments/types/bank_books.h"

namespace indoubt::summary {

namespace {

// Inserts `added` into a sorted list, or adds its volumes to the entry with the same key.
template <class Entry, class Key>
Entry& merge_entry(std::vector<Entry>& entries, const Entry& added, const Key& key_of) {
    const auto place = std::ranges::lower_bound(entries, key_of(added), {}, key_of);
    if (place == entries.end() || key_of(*place) != key_of(added)) return *entries.insert(place, added);
    add(place->volumes, added.volumes);
    return *place;
}

void add_for_rules(std::vector<RiskTotal>& totals, const view::Transaction& payment, RiskResult result,
                   const std::vector<events::RuleHit>& rules) {
    const Volumes volumes{volume_of(payment)};
    add(totals, {{}, result, volumes});
    for (const events::RuleHit& hit : rules) add(totals, {hit.rule, result, volumes, hit.shadow});
}

}  // namespace

void add(Volumes& volumes, const Volume& added) {
    auto place = std::ranges::find_if(volumes, [&](const Volume& one) { return !(one.sum.currency < added.sum.currency); });
    if (place == volumes.end() || place->sum.currency != added.sum.currency) place = volumes.insert(place, Volume{{added.sum.currency}});
    place->sum.minor += added.sum.minor;
    place->count += added.count;
}

void add(Volumes& volumes, const Volumes& added) {
    for (const Volume& one : added) add(volumes, one);
}

Volume volume_of(const view::Transaction& payment) {
    const base::Amount amount =
        payment.payment && !payment.payment->amount.currency.is_instrument() ? payment.payment->amount : base::Amount{};
    return {{amount.currency, amount.minor}, 1};
}

Volume volume_in(const Volumes& volumes, base::Currency currency) {
    const auto found = std::ranges::find_if(volumes, [&](const Volume& one) { return one.sum.currency == currency; });
    return found == volumes.end() ? Volume{{currency}} : *found;
}

Figure figure_of(const Volumes& volumes) {
    Figure figure;
    for (const Volume& one : volumes) {
        figure.count += one.count;
        if (!one.sum.currency.empty()) figure.money.push_back(one.sum);
    }
    return figure;
}

bool Group::clearing() const { return types::is_settlement_type(type); }

void add(std::vector<Group>& groups, const Group& added) {
    merge_entry(groups, added, [](const Group& one) {
        return std::tie(one.outcome, one.dismissed, one.refusal, one.payer_node, one.payee_node, one.type);
    });
}

void add(std::vector<StatusVolumes>& totals, const StatusVolumes& added) {
    merge_entry(totals, added, [](const StatusVolumes& one) { return one.status; });
}

void add(std::vector<RiskTotal>& totals, const RiskTotal& added) {
    RiskTotal& total = merge_entry(totals, added, [](const RiskTotal& one) { return std::tie(one.rule, one.result); });
    total.shadow = total.shadow && added.shadow;
}

void add_assessed(std::vector<RiskTotal>& totals, const view::Transaction& payment, RiskResult result) {
    const events::Assessment& assessment = *payment.payment->assessment;
    add_for_rules(totals, payment, result, assessment.hits);
    if (!assessment.unknown.empty()) add_for_rules(totals, payment, RiskResult::not_evaluated, assessment.unknown);
    if (assessment.shadow_verdict <= assessment.verdict) return;
    const bool would_hold = assessment.shadow_verdict == events::RiskVerdict::review;
    add_for_rules(totals, payment, would_hold ? RiskResult::shadow_review : RiskResult::shadow_reject, {});
}

void add_started(std::vector<RiskTotal>& totals, const view::Transaction& payment) {
    if (!payment.payment || !payment.payment->assessment) return;
    const events::Assessment& assessment = *payment.payment->assessment;
    if (assessment.verdict == events::RiskVerdict::accept) add_assessed(totals, payment, RiskResult::accepted);
    if (payment.label == events::FraudLabel::fraud) add_for_rules(totals, payment, RiskResult::marked_fraud, assessment.hits);
}

std::uint64_t count_selected(const std::vector<RiskTotal>& totals, const RiskSelection& selection) {
    for (const RiskTotal& total : totals)
        if (total.result == selection.result && total.rule == selection.rule)
            return selection.currency.empty() ? figure_of(total.volumes).count : volume_in(total.volumes, selection.currency).count;
    return 0;
}

}  // namespace indoubt::summary
