// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/risk/file_forecast.h"

#include <algorithm>

namespace indoubt::risk {
namespace {

enum class EarlierRows : std::uint8_t { in_flight, committed, absent, with_duplicates };

std::vector<events::RiskVerdict> verdicts_if(EarlierRows earlier, const RuleSet& rules, History history,
                                             std::span<const Observation> rows) {
    std::vector<events::RiskVerdict> verdicts;
    verdicts.reserve(rows.size());
    for (const Observation& row : rows) {
        const bool accepted = verdicts.emplace_back(rules.assess(row, history).verdict) == events::RiskVerdict::accept;
        if (earlier == EarlierRows::absent || (!row.counted && earlier != EarlierRows::with_duplicates)) continue;
        history.add(row, accepted && earlier == EarlierRows::committed ? after_all_ns : before_all_ns);
        if (accepted) history.start(row);
    }
    return verdicts;
}

}  // namespace

std::vector<events::RiskForecast> forecast_file(const RuleSet& rules, const History& history, std::span<const Observation> rows) {
    const auto run = [&](EarlierRows earlier) { return verdicts_if(earlier, rules, history, rows); };
    const auto expected = run(EarlierRows::in_flight), committed = run(EarlierRows::committed), alone = run(EarlierRows::absent);
    const auto with_duplicates = std::ranges::all_of(rows, &Observation::counted) ? expected : run(EarlierRows::with_duplicates);
    std::vector<events::RiskForecast> forecasts;
    forecasts.reserve(rows.size());
    for (std::size_t i = 0; i < rows.size(); ++i)
        forecasts.push_back({expected[i], committed[i] != expected[i], alone[i] != expected[i] || with_duplicates[i] != expected[i]});
    return forecasts;
}

}  // namespace indoubt::risk
