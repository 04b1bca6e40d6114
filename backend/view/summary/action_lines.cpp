// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/action_lines.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "view/audit/order_result.h"

namespace indoubt::summary {

namespace {

constexpr std::size_t lines_shown = 100;
constexpr std::size_t named_most = 5;  // an action on more payments is one line

ActionLine line_of(const Submitter& submitter) {
    ActionLine line{{}, submitter.payments()};
    line.order.hlc = submitter.first_hlc;
    line.order.action = msg("pay");
    line.order.actor = submitter.user;
    line.order.payment = submitter.first_reference;
    line.order.facts = {.kind = events::NoteKind::action, .action_kind = events::ActionKind::pay};
    const auto add_result = [&line](events::Outcome outcome, std::uint64_t payments) {
        if (payments > 0) line.results.push_back({view::submission_result(outcome), payments});
    };
    add_result(events::Outcome::commit, submitter.committed);
    add_result(events::Outcome::abort, submitter.aborted);
    add_result(events::Outcome::none, submitter.open);
    return line;
}

}  // namespace

void ActionLines::add(const view::GivenOrder& order) {
    constexpr std::int64_t pause_ns = 10'000'000'000;  // without the key of a bulk action, a pause separates two actions
    const bool bulk = !order.press.empty();
    const Key key{order.press, order.action.english(), order.actor, bulk ? "" : order.reason.english(), order.ticket};
    const auto current = m_current.find(key);
    Group* group = current == m_current.end() ? nullptr : current->second;
    if (!group || (!bulk && (order.xid.empty() || group->first.xid.empty() || group->first.hlc - order.hlc > pause_ns))) {
        m_more = m_more || m_groups.size() == lines_shown;
        if (m_more) return;
        group = m_current[key] = &m_groups.emplace_back();
    }
    group->first = order;
    if (order.facts.rejection.bulk) group->rejected = std::max<std::uint64_t>(group->rejected, order.facts.rejection.number);
    if (!bulk && group->payments > named_most && std::abs(group->seen_since_hlc - order.hlc) > pause_ns) {
        group->seen_before = std::exchange(group->seen, {});
        group->seen_since_hlc = order.hlc;
    }
    if (group->seen.insert(order.xid).second && !group->seen_before.contains(order.xid)) {
        ++group->payments;
        ++group->results[view::shown_result(order)];
    }
    if (group->payments <= named_most) group->named[order.xid] = order;
}

Actions ActionLines::result(const std::vector<Submitter>& submitters) const {
    Actions actions{{}, m_more};
    for (auto group = m_groups.rbegin(); group != m_groups.rend(); ++group) {
        if (group->payments <= named_most && group->rejected <= group->payments) {
            for (const auto& [xid, order] : group->named) actions.lines.push_back({order, 1, {{view::shown_result(order), 1}}});
            continue;
        }
        actions.lines.push_back({group->first, std::max<std::uint64_t>(group->payments, group->rejected)});
        for (const auto& [text, payments] : group->results) actions.lines.back().results.push_back({text, payments});
    }
    const auto line_time = [](const ActionLine& line) { return line.order.hlc; };
    std::ranges::stable_sort(actions.lines, {}, line_time);
    if (actions.lines.size() > lines_shown) {
        actions.lines.erase(actions.lines.begin(), actions.lines.end() - lines_shown);
        actions.more = true;
    }
    // These lines cover the whole range, so newer actions do not displace them.
    for (const Submitter& submitter : submitters) actions.lines.push_back(line_of(submitter));
    std::ranges::stable_sort(actions.lines, {}, line_time);
    return actions;
}

}  // namespace indoubt::summary
