// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/figure/lane_heads.h"

#include <algorithm>
#include <functional>
#include <ranges>

#include "engine/commit/machine.h"
#include "lessons/figure/lettering.h"

namespace indoubt::lessons {

namespace {

constexpr double head_margin = 8, phrase_gap = 8, lane_min_px = 44;

// A head is a list of phrases that flow into lines.
struct Phrase {
    std::string text;
    Ink ink = Ink::muted;
    bool bold = false, starts_line = false;
};

Text manager_title(const simulation::ScenarioPlan& plan) {
    const auto protocol = commit::find_protocol(plan.setup.protocol.name);
    if (protocol && (*protocol)->declared.uses_store) return msg("Coordinator");
    if (protocol && (*protocol)->make_group) return msg("Replica");
    return protocol && (*protocol)->declared.acceptors ? msg("Acceptor") : msg("Backup coordinator");
}

Text raft_role_text(simulation::RaftRole role) {
    using enum simulation::RaftRole;
    return role == leader          ? msg("Leader")
           : role == candidate     ? msg("Candidate")
           : role == pre_candidate ? msg("Pre-candidate")
                                   : msg("Follower");
}

class HeadWriter {
  public:
    HeadWriter(const simulation::Stepper& stepper, const FigureOptions& options)
        : m_situation(stepper.situation()),
          m_manager_title(manager_title(stepper.plan())),
          m_options(options),
          m_lettering(options),
          m_room(std::clamp(options.width * 0.29, 200.0, 290.0) - 2 * head_margin) {
        for (const auto& node : m_situation.nodes)
            for (const auto& account : node.accounts)  // an amount is never shortened
                m_room = std::max({m_room, m_lettering.width(amount(account.balance), false), m_lettering.width(hold(account), false)});
    }

    double width() const { return m_room + 2 * head_margin; }

    // The labels of a head whose top is at 0. A compact one leaves out what the lane says anyway, and fills its lines.
    std::vector<Label> labels(const simulation::NodeSituation& node, bool compact) const {
        const std::string name = node.node.name();
        const double indent = m_lettering.width(name, true) + 10 + phrase_gap;
        std::vector<Label> labels{{name, {head_margin + 5, baseline_px}, Ink::background, true}};
        if (const Text words = title_of(node); !words.empty()) {
            const std::string title = m_lettering.elided(m_lettering.line(words), true, m_room - indent);
            labels.push_back({title, {head_margin + indent, baseline_px}, node.up ? Ink::text : Ink::muted, true});
        }
        std::vector<Phrase> phrases = states(node);
        for (const auto& account : node.accounts) add_account(phrases, account, !compact || node.accounts.size() > 1);
        Point at{m_room, baseline_px};
        for (const Phrase& phrase : phrases) {
            const std::string text = m_lettering.elided(phrase.text, phrase.bold, m_room);
            const double needed = m_lettering.width(text, phrase.bold);
            if (at.x + needed > m_room || (phrase.starts_line && !compact)) at = {0, at.y + line_px};
            labels.push_back({text, {head_margin + at.x, at.y}, phrase.ink, phrase.bold});
            at.x += needed + phrase_gap;
        }
        return labels;
    }

  private:
    // A replica on a node of its own has its role as its title.
    bool has_role_as_title(const simulation::NodeSituation& node) const {
        return node.raft_role != simulation::RaftRole::none && node.role != simulation::NodeSituation::Role::participant &&
               !m_options.hide_answer;
    }

    Text title_of(const simulation::NodeSituation& node) const {
        using Role = simulation::NodeSituation::Role;
        if (node.role == Role::client) return node.status.front().text;
        if (has_role_as_title(node)) return raft_role_text(node.raft_role);
        if (node.title.empty()) return node.role == Role::manager ? m_manager_title : Text();
        return node.term != 0 && node.role == Role::coordinator ? m_manager_title : events::stored_name(node.title);
    }

    std::string amount(const base::Amount& money) const { return amount_text(money, m_situation); }
    std::string hold(const simulation::AccountSituation& account) const {
        return m_lettering.line(msg("%1 on hold", amount(account.on_hold)));
    }

    void add_account(std::vector<Phrase>& phrases, const simulation::AccountSituation& account, bool named) const {
        if (named) {
            const std::string holder = m_lettering.line(base::verbatim(account.holder.empty() ? account.account : account.holder));
            phrases.push_back({m_lettering.elided(holder, false, m_room * 0.62), Ink::muted, false, true});
        }
        phrases.push_back({amount(account.balance), Ink::text});
        if (account.on_hold.minor != 0) phrases.push_back({hold(account), Ink::doubt});
    }

    std::vector<Phrase> states(const simulation::NodeSituation& node) const {
        using simulation::Progress;
        std::vector<Phrase> phrases;
        if (!node.up) phrases.push_back({m_lettering.line(msg("down")), Ink::fault, true});
        if (m_options.hide_answer) return phrases;
        for (const simulation::ClientLine& line : node.status | std::views::drop(1))
            phrases.push_back({m_lettering.line(line.text), ink_of(line.tone), line.tone != simulation::ClientTone::plain});
        if (node.raft_role == simulation::RaftRole::none) {
            if (node.up && node.leader) phrases.push_back({m_lettering.line(msg("leader")), Ink::text, true});
        } else if (!has_role_as_title(node)) {
            phrases.push_back({m_lettering.line(raft_role_text(node.raft_role)), Ink::text, true});
        }
        if (node.term != 0) phrases.push_back({m_lettering.line(msg("term %1", node.term))});
        if (node.ballot != 0) phrases.push_back({m_lettering.line(msg("ballot %1", node.ballot))});
        const bool several = m_situation.client || std::ranges::any_of(m_situation.nodes, [&](const auto& other) {
                                 return std::ranges::any_of(other.payments, [&](const auto& payment) {
                                     return !node.payments.empty() && payment.reference != node.payments.front().reference;
                                 });
                             });
        constexpr std::size_t payments_max = 4;
        std::size_t left =
            static_cast<std::size_t>(std::ranges::count_if(node.payments, [](const auto& one) { return one.progress != Progress::none; }));
        // The lane of a client takes the room of the finished payments, except the latest.
        const bool is_crowded = left > payments_max && !m_situation.client;
        if (is_crowded) phrases.push_back({m_lettering.line(msg("%1 earlier payments", left - payments_max + 1))});
        const std::size_t shown = is_crowded ? payments_max - 1 : left;
        for (const simulation::PaymentAtNode& payment : node.payments) {
            if (payment.progress == Progress::none || left-- > shown) continue;
            if (payment.progress == Progress::active && !node.up) continue;
            if (m_situation.client && payment.progress >= Progress::committed && left > 0) continue;
            const Ink ink = payment.progress == Progress::committed ? Ink::commit
                            : payment.progress == Progress::aborted ? Ink::abort
                            : payment.progress == Progress::active  ? Ink::muted
                                                                    : Ink::doubt;
            if (several) phrases.push_back({m_lettering.line(base::verbatim(payment.reference)), ink, false, true});
            phrases.push_back({m_lettering.line(simulation::progress_text(payment.progress)), ink, true});
            if (payment.blocked) phrases.push_back({m_lettering.line(msg("blocked")), Ink::blocked, true});
            if (payment.heuristic != events::Heuristic::none)
                phrases.push_back({m_lettering.line(msg("forced by operator")), Ink::fault, true});
        }
        return phrases;
    }

    const simulation::Situation& m_situation;
    Text m_manager_title;
    const FigureOptions& m_options;
    Lettering m_lettering;
    double m_room;
};

double head_text_height(const std::vector<Label>& head) { return head.back().at.y - baseline_px + line_px; }

// Lanes are equally high, except those whose heads need more.
std::vector<double> lane_heights(const std::vector<std::vector<Label>>& heads, double room) {
    std::vector<double> heights;
    for (const auto& head : heads) heights.push_back(std::max(lane_min_px, head_text_height(head) + 2));
    std::vector<double> tallest_first = heights;
    std::ranges::sort(tallest_first, std::greater());
    auto sharing = static_cast<double>(heights.size());
    for (const double height : tallest_first) {
        if (height <= room / sharing) {
            for (double& each : heights) each = std::max(each, room / sharing);
            break;
        }
        room -= height;
        --sharing;
    }
    return heights;
}

}  // namespace

double add_lane_heads(Figure& figure, const simulation::Stepper& stepper, const std::vector<simulation::NodeSituation>& nodes,
                      const FigureOptions& options, double top) {
    const HeadWriter writer(stepper, options);
    const Lettering lettering(options);
    std::vector<std::vector<Label>> heads;
    std::vector<double> heights;
    for (const bool compact : {false, true}) {
        heads.clear();
        for (const auto& node : nodes) heads.push_back(writer.labels(node, compact));
        heights = lane_heights(heads, options.height - top);
        double bottom = top;
        for (const double height : heights) bottom += height;
        const bool fits = bottom <= options.height + 0.01;
        figure.height = fits ? options.height : bottom;
        if (fits) break;
    }
    for (std::size_t i = 0; i < heads.size(); ++i) {
        figure.lanes.push_back({nodes[i].node, top, heights[i]});
        if (nodes[i].node == options.selected_node) {
            figure.shapes.push_back(box_shape({0, top, writer.width(), top + heights[i]}, Ink::current, 0.1));
            figure.shapes.push_back(box_shape({0, top, 4, top + heights[i]}, Ink::current));
        }
        // The name keeps its place while lines come and go below it.
        const double text_height = head_text_height(heads[i]);
        const double shift = top + std::clamp(heights[i] / 2 - 1.5 * line_px, 1.0, heights[i] - text_height - 1);
        const double badge_right = head_margin + lettering.width(heads[i].front().text, true) + 10;
        figure.shapes.push_back(
            box_shape({head_margin, shift + 1, badge_right, shift + line_px - 1}, nodes[i].up ? Ink::text : Ink::muted));
        if (i > 0) figure.shapes.push_back(line_shape({0, top}, {writer.width(), top}, Ink::grid, 1));
        for (Label& label : heads[i]) {
            figure.description += label.text + (&label == &heads[i].back() ? ". " : " ");
            label.at.y += shift;
            figure.labels.push_back(std::move(label));
        }
        top += heights[i];
    }
    figure.shapes.push_back(line_shape({writer.width(), 0}, {writer.width(), figure.height}, Ink::grid, 1));
    return writer.width();
}

}  // namespace indoubt::lessons
