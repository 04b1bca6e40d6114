// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/cancelled_schedule.h"

#include <algorithm>
#include <future>

#include "events/loan.h"
#include "service/actions/scheduled_actions.h"
#include "service/host/act_parts.h"
#include "service/host/cancellation_logs.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/view.h"

namespace indoubt::operators {

// The node that holds the schedule may not know that a payment has begun: an earlier incarnation may have started it.
std::vector<view::ScheduledRow> schedule_with_cancellations(const Host& host, const view::View& view) {
    std::vector<view::ScheduledRow> rows = view.scheduled();
    if (cancellations_version(host) == 0) return rows;
    for (view::ScheduledRow& row : rows)
        if (const auto batch = row.over ? nullptr : cancellation_of(host, row.key()); batch && !view::begun_as(view, row.key())) {
            auto over = std::make_shared<events::Record>(*withdrawal_by(batch->cancellation));
            over->idempotency_key = row.key();
            over->low_water = row.scheduled->low_water;
            row.over = std::move(over);
            row.over_hlc = batch->at_ns;
        }
    return rows;
}

bool withdraw_cancelled(Host& host, const std::set<std::string_view>& keys) {
    const view::View view = host.hub().snapshot();
    std::vector<view::ScheduledRow> rows = keys.empty() ? view.scheduled() : std::vector<view::ScheduledRow>();
    for (const std::string_view key : keys)
        if (auto row = view.scheduled(std::string(key))) rows.push_back(std::move(*row));
    bool none_waits = true;
    std::vector<std::future<runtime::OutAnswer>> answers;
    for (const view::ScheduledRow& row : rows) {
        const auto batch = row.over ? nullptr : cancellation_of(host, row.key());
        if (!batch) continue;
        none_waits = false;
        if (view::begun_as(view, row.key()) || !require_unbooked(host, row)) continue;
        events::OperatorNote note = *withdrawal_by(batch->cancellation)->order;
        const bool continues = row.payment()->recurrence && !events::is_of_loan(*row.payment()) && !is_series_cancelled(host, row.key());
        if (continues) note.facts.action_kind = events::ActionKind::skip_occurrence;
        auto first = first_answer();
        if (!host.withdraw_scheduled(row.key(), note, std::move(first.callback))) break;
        answers.push_back(std::move(first.future));
    }
    const auto until = host.clock().now() + std::chrono::seconds(2);
    for (const auto& answer : answers) (void)answer.wait_for(until - host.clock().now());
    return none_waits;
}

// A withdrawal or a commit can put the next payment of a cancelled series into the schedule, so a pass that has found work is repeated.
void ScheduleSweeper::run() {
    const std::uint64_t version = cancellations_version(m_host);
    if (!m_host.screening().take_cancelled() && version == m_swept_version) return;
    const auto is_up = [](const NodeFacts& node) { return node.coordinator && node.state == "up"; };
    const bool can_withdraw = std::ranges::any_of(m_host.nodes(), is_up) && m_host.hub().catch_up();
    m_swept_version = can_withdraw && withdraw_cancelled(m_host) ? version : 0;
}

}  // namespace indoubt::operators
