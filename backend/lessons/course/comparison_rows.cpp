// SPDX-License-Identifier: GPL-3.0-or-later
// The table under two compared runs.
#include <algorithm>
#include <utility>

#include "lessons/course/comparison.h"

namespace indoubt::lessons {

namespace {

using simulation::NodeSituation;
using simulation::Situation;

struct RunFigure {
    Text name, value;
};

bool is_decided(const simulation::PaymentAtNode& payment) {
    return payment.progress == simulation::Progress::committed || payment.progress == simulation::Progress::aborted;
}

Text outcome_at(const NodeSituation& node) {
    std::vector<Text> parts;
    for (const auto& payment : node.payments) {
        if (payment.progress == simulation::Progress::none || (!node.up && !is_decided(payment))) continue;
        const Text progress =
            payment.progress == simulation::Progress::active ? msg("no outcome") : simulation::progress_text(payment.progress);
        parts.push_back(node.payments.size() > 1 ? payment.reference + " " + progress : progress);
        if (payment.heuristic != events::Heuristic::none) parts.push_back(msg("forced by an operator"));
        if (payment.blocked) parts.push_back(msg("blocked"));
    }
    if (!node.up) parts.push_back(msg("down"));
    return parts.empty() ? msg("no outcome") : base::join(parts);
}

// The acceptors or replicas that have decided. They share one row, so that the table fits a projector. Empty: none has.
Text manager_outcomes(const Situation& situation) {
    std::vector<std::pair<Text, std::vector<Text>>> groups;
    for (const NodeSituation& node : situation.nodes) {
        if (node.role != NodeSituation::Role::manager || std::ranges::none_of(node.payments, is_decided)) continue;
        const Text outcome = outcome_at(node);
        auto group = std::find_if(groups.begin(), groups.end(), [&](const auto& known) { return known.first == outcome; });
        if (group == groups.end()) group = groups.insert(group, {outcome, {}});
        group->second.push_back(base::verbatim(node.node.name()));
    }
    std::vector<Text> parts;
    for (const auto& [outcome, nodes] : groups) parts.push_back(base::join(nodes) + " " + outcome);
    return parts.empty() ? Text() : base::join(parts);
}

// In a run that ends in doubt, the time only says when the stepper gave up on the timers.
RunFigure time_in_doubt(const Situation& situation) {
    const bool still = std::ranges::any_of(situation.nodes, [](const NodeSituation& node) {
        return node.role == NodeSituation::Role::participant &&
               std::ranges::any_of(node.payments, simulation::is_in_doubt, &simulation::PaymentAtNode::progress);
    });
    return {msg("Time in doubt"), still ? msg("until the failure is repaired") : msg("%1 ms", situation.longest_doubt_ns / 1'000'000)};
}

std::vector<RunFigure> totals_of(const Situation& situation) {
    std::vector<RunFigure> figures{time_in_doubt(situation)};
    for (const simulation::CurrencyTotal& total : situation.totals) {
        const std::string now = base::text(total.balance, true);
        figures.push_back({msg("Total of all accounts"), total.balance == total.initial
                                                             ? base::verbatim(now)
                                                             : msg("%1 (was %2)", now, base::text(total.initial, true))});
    }
    figures.push_back({msg("Messages"), base::verbatim(std::to_string(situation.cost.messages))});
    figures.push_back({msg("Forced writes"), base::verbatim(std::to_string(situation.cost.forced_writes))});
    return figures;
}

std::vector<RunFigure> figures_of(const Situation& situation) {
    const Text managers = manager_outcomes(situation);
    std::vector<RunFigure> figures;
    for (const NodeSituation& node : situation.nodes) {
        if (node.role != NodeSituation::Role::manager) figures.push_back({msg("Outcome at %1", node.node.name()), outcome_at(node)});
        if (&node == &situation.nodes.front() && !managers.empty()) figures.push_back({msg("Acceptors or replicas"), managers});
    }
    for (const NodeSituation& node : situation.nodes)
        for (const auto& account : node.accounts) {
            const std::string balance = base::text(account.balance, true);
            figures.push_back(
                {msg("Balance of %1 at %2", account.holder.empty() ? account.account : account.holder, node.node.name()),
                 account.on_hold.minor == 0 ? base::verbatim(balance) : msg("%1, %2 on hold", balance, base::text(account.on_hold, true))});
        }
    std::ranges::move(totals_of(situation), std::back_inserter(figures));
    return figures;
}

}  // namespace

Text run_summary(const simulation::Stepper& run) {
    Text line;
    for (const RunFigure& figure : totals_of(run.situation()))
        line += (line.empty() ? "" : "  ·  ") + msg("%1: %2", figure.name, figure.value);
    return line;
}

// A row that only the second run has, such as that of an acceptor, follows the row that precedes it there. One holder may have several
// accounts, so names can repeat.
std::vector<ComparisonRow> comparison_rows(const Comparison& comparison) {
    const Text absent = base::verbatim("–");
    std::vector<ComparisonRow> rows;
    for (RunFigure& figure : figures_of(comparison.first.situation()))
        rows.push_back({std::move(figure.name), std::move(figure.value), absent});
    auto next = rows.begin();
    for (RunFigure& figure : figures_of(comparison.second.situation())) {
        auto row = std::find_if(rows.begin(), rows.end(),
                                [&](const ComparisonRow& known) { return known.name == figure.name && known.second == absent; });
        if (row == rows.end()) row = rows.insert(next, {std::move(figure.name), absent, absent});
        row->second = std::move(figure.value);
        next = row + 1;
    }
    return rows;
}

}  // namespace indoubt::lessons
