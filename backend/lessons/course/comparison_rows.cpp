// SPDX-License-Identifier: GPL-3.0-or-later
// The table under two compared runs.
#include <algorithm>

#include "lessons/course/comparison.h"

namespace indoubt::lessons {

namespace {

using simulation::NodeSituation;
using simulation::Situation;

struct RunFigure {
    Text name, value;
};

Text outcome_at(const NodeSituation& node) {
    std::vector<Text> parts;
    for (const auto& payment : node.payments) {
        const Text progress = simulation::progress_text(payment.progress);
        parts.push_back(node.payments.size() > 1 ? payment.reference + " " + progress : progress);
        if (payment.heuristic != events::Heuristic::none) parts.push_back(msg("forced by an operator"));
        if (payment.blocked) parts.push_back(msg("blocked"));
    }
    if (parts.empty()) parts.push_back(simulation::progress_text(simulation::Progress::none));
    if (!node.up) parts.push_back(msg("down"));
    return base::join(parts);
}

Text blocked_time(const Situation& situation) {
    const bool still = std::ranges::any_of(
        situation.nodes, [](const NodeSituation& node) { return std::ranges::any_of(node.payments, &simulation::PaymentAtNode::blocked); });
    const std::size_t moves = situation.blocked_moves;
    if (moves == 0 && !still) return msg("never blocked");
    const Text steps = moves == 1 ? msg("1 step") : msg("%1 steps", moves);
    return still ? msg("%1, and still blocked", steps) : steps;
}

std::vector<RunFigure> figures_of(const Situation& situation) {
    std::vector<RunFigure> figures;
    for (const NodeSituation& node : situation.nodes)
        if (node.role != NodeSituation::Role::manager) figures.push_back({msg("Outcome at %1", node.node.name()), outcome_at(node)});
    figures.push_back({msg("Blocked time"), blocked_time(situation)});
    for (const NodeSituation& node : situation.nodes)
        for (const auto& account : node.accounts) {
            const std::string balance = base::text(account.balance, true);
            figures.push_back(
                {msg("Balance of %1 at %2", account.holder.empty() ? account.account : account.holder, node.node.name()),
                 account.on_hold.minor == 0 ? base::verbatim(balance) : msg("%1, %2 on hold", balance, base::text(account.on_hold, true))});
        }
    figures.push_back({msg("Messages"), base::verbatim(std::to_string(situation.cost.messages))});
    figures.push_back({msg("Forced writes"), base::verbatim(std::to_string(situation.cost.forced_writes))});
    return figures;
}

}  // namespace

// One run may have an account that the other has not opened yet, and one holder may have several accounts.
std::vector<ComparisonRow> comparison_rows(const Comparison& comparison) {
    const Text absent = base::verbatim("–");
    std::vector<RunFigure> second = figures_of(comparison.second.situation());
    std::vector<ComparisonRow> rows;
    for (RunFigure& figure : figures_of(comparison.first.situation())) {
        const auto match = std::find_if(second.begin(), second.end(), [&](const RunFigure& other) { return other.name == figure.name; });
        rows.push_back({std::move(figure.name), std::move(figure.value), match == second.end() ? absent : match->value});
        if (match != second.end()) second.erase(match);
    }
    for (RunFigure& figure : second) rows.push_back({std::move(figure.name), absent, std::move(figure.value)});
    return rows;
}

}  // namespace indoubt::lessons
