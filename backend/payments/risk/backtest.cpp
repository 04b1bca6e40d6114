// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/risk/backtest.h"

#include <algorithm>
#include <queue>
#include <unordered_map>
#include <utility>

namespace indoubt::risk {
namespace {

std::optional<double> share_of(std::uint64_t part, std::uint64_t whole) {
    return whole == 0 ? std::nullopt : std::optional(static_cast<double>(part) / static_cast<double>(whole));
}

// A key counts once, with its latest label.
struct KeyFacts {
    const Observation *attempt = nullptr, *labelled = nullptr;
};

std::unordered_map<std::uint64_t, KeyFacts> facts_by_key(const std::vector<Observation>& payments) {
    std::unordered_map<std::uint64_t, KeyFacts> keys(payments.size());
    for (const Observation& payment : payments) {
        KeyFacts& facts = keys[payment.key];
        if (!payment.label_only && (!facts.attempt || !facts.attempt->committed_ns)) facts.attempt = &payment;
        if (payment.label != events::FraudLabel::none && (!facts.labelled || facts.labelled->labelled_ns < payment.labelled_ns))
            facts.labelled = &payment;
    }
    return keys;
}

void count_assessed(Backtest& result, const events::Assessment& assessment, const Observation& payment, events::FraudLabel label) {
    Tally one{1, label == events::FraudLabel::fraud ? 1u : 0u, label == events::FraudLabel::good ? 1u : 0u};
    if (one.fraud != 0) {
        one.fraud_minor[payment.amount.currency] = payment.amount.minor;
        for (const CurrencyPart& part : payment.other_currencies) one.fraud_minor[part.amount.currency] = part.amount.minor;
    }
    std::int64_t score = 0;
    for (const events::RuleHit& hit : assessment.hits) score += hit.points;
    if (result.scores.empty()) result.from_ns = assessment.at_ns;
    result.until_ns = assessment.at_ns;
    result.scores[score] += one;
    for (const events::RuleHit& hit : assessment.hits) {
        RuleResult& rule = *std::ranges::find(result.rules, hit, &RuleResult::rule);
        rule.hits += one;
        if (score >= result.thresholds.review && score - hit.points < result.thresholds.review) rule.needed_for += one.fraud;
    }
    for (const events::RuleHit& hit : assessment.unknown) ++std::ranges::find(result.rules, hit, &RuleResult::rule)->unknown;
}

}  // namespace

Tally& Tally::operator+=(const Tally& other) {
    payments += other.payments;
    fraud += other.fraud;
    good += other.good;
    for (const auto& [currency, minor] : other.fraud_minor)
        fraud_minor[currency] = base::saturated(base::WideSum{fraud_minor[currency]} + minor);
    return *this;
}

std::optional<double> Tally::precision() const { return share_of(fraud, payments); }

Tally Backtest::from_score(std::int64_t score) const {
    Tally sum;
    for (auto at = scores.lower_bound(score); at != scores.end(); ++at) sum += at->second;
    return sum;
}

double Backtest::per_day(std::uint64_t count) const {
    return static_cast<double>(count) / std::max(1.0, static_cast<double>(until_ns - from_ns) / static_cast<double>(day_ns));
}

std::optional<double> Backtest::recall(const Tally& alerts) const { return share_of(alerts.fraud, from_score(0).fraud); }

std::map<base::Currency, double> Backtest::recall_by_amount(const Tally& alerts) const {
    std::map<base::Currency, double> shares;
    const Tally all = from_score(0);
    for (const auto& [currency, minor] : all.fraud_minor) {
        const auto found = alerts.fraud_minor.find(currency);
        if (minor > 0)
            shares[currency] = found == alerts.fraud_minor.end() ? 0 : static_cast<double>(found->second) / static_cast<double>(minor);
    }
    return shares;
}

Backtest backtest(const RuleSet& rules, std::vector<Observation> payments, std::int64_t from_ns, std::int64_t complete_after_ns) {
    std::ranges::stable_sort(payments, {}, &Observation::at_ns);
    const auto keys = facts_by_key(payments);
    Backtest result;
    result.thresholds = rules.thresholds;
    for (const Rule& rule : rules.rules) result.rules.push_back({rule.hit});
    History history;
    history.set_complete_after(complete_after_ns);
    using Update = std::pair<std::int64_t, const Observation*>;  // when an outcome or a label becomes known
    std::priority_queue<Update, std::vector<Update>, std::greater<>> updates;
    for (const Observation& payment : payments) {
        const std::int64_t now_ns = payment.at_ns;
        for (; !updates.empty() && updates.top().first <= now_ns; updates.pop()) {
            const Observation& earlier = *updates.top().second;
            history.add(earlier, now_ns);
            if (earlier.aborted_ns.value_or(after_all_ns) <= now_ns) history.finish(earlier.key, earlier.at_ns, earlier.at_ns);
        }
        if (const KeyFacts& facts = keys.at(payment.key); facts.attempt == &payment && payment.counted && now_ns >= from_ns)
            count_assessed(result, rules.assess(payment, history), payment,
                           facts.labelled ? facts.labelled->label : events::FraudLabel::none);
        history.add(payment, now_ns);
        if (payment.started && !payment.label_only && payment.aborted_ns.value_or(after_all_ns) > now_ns) history.start(payment);
        if (payment.aborted_ns > now_ns) updates.emplace(*payment.aborted_ns, &payment);
        if (payment.committed_ns > now_ns) updates.emplace(*payment.committed_ns, &payment);
        if (payment.labelled_ns > now_ns) updates.emplace(payment.labelled_ns, &payment);
    }
    return result;
}

}  // namespace indoubt::risk
