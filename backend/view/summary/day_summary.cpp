// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/day_summary.h"

#include <algorithm>
#include <tuple>

#include "events/clearing_leg.h"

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
    const base::Amount amount = payment.payment ? payment.payment->amount : base::Amount{};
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

bool Group::clearing() const { return type == events::window_type || type == events::settlement_type; }

void add(std::vector<Group>& groups, const Group& added) {
    merge_entry(groups, added,
                [](const Group& one) { return std::tie(one.outcome, one.refusal, one.payer_node, one.payee_node, one.type); });
}

void add(std::vector<RiskTotal>& totals, const RiskTotal& added) {
    RiskTotal& total = merge_entry(totals, added, [](const RiskTotal& one) { return std::tie(one.rule, one.result); });
    total.shadow = total.shadow && added.shadow;
}

void add_assessed(std::vector<RiskTotal>& totals, const view::Transaction& payment, RiskResult result) {
    const events::Assessment& assessment = *payment.payment->assessment;
    const Volumes volumes{volume_of(payment)};
    const auto count = [&](RiskResult as, const std::vector<events::RuleHit>& rules) {
        add(totals, {{}, as, volumes});
        for (const events::RuleHit& hit : rules) add(totals, {hit.rule, as, volumes, hit.shadow});
    };
    count(result, assessment.hits);
    if (payment.label == events::FraudLabel::fraud) count(RiskResult::marked_fraud, assessment.hits);
    if (!assessment.unknown.empty()) count(RiskResult::not_evaluated, assessment.unknown);
    if (assessment.shadow_verdict > assessment.verdict)
        count(assessment.shadow_verdict == events::RiskVerdict::review ? RiskResult::shadow_review : RiskResult::shadow_reject, {});
}

}  // namespace indoubt::summary
