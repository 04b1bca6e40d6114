// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/day_assessed.h"

namespace indoubt::report {

base::Result<AssessedList> read_assessed(client::OperatorClient& client, const CalendarDay& day, const summary::RiskSelection& selection,
                                         const std::stop_token& stop) {
    const auto found = client.summarise({day.span(), false, day.starts(), selection}, stop);
    if (!found) return found.error();
    if (!found->day) return base::data_loss(msg("cannot decode the response from the service: %1", "day"));
    return AssessedList{found->day->listed, summary::count_selected(found->day->risk, selection), found->complete_until};
}

std::vector<Text> rule_texts(const events::Assessment& assessment) {
    std::vector<Text> texts;
    for (const events::RuleHit& hit : assessment.hits) {
        const std::string text = hit.rule + (hit.points < 0 ? " " : " +") + std::to_string(hit.points);
        texts.push_back(hit.shadow ? msg("%1 (shadow)", text) : verbatim(text));
    }
    for (const events::RuleHit& hit : assessment.unknown) texts.push_back(msg("%1 (history unavailable)", hit.rule));
    return texts;
}

}  // namespace indoubt::report
