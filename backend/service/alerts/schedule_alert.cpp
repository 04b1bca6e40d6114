// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/schedule_alert.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <vector>

#include "base/utf8.h"
#include "events/alert_names.h"
#include "view/fold/view.h"

namespace indoubt::operators {
namespace {

constexpr std::chrono::seconds schedule_read_every{2};  // Listing the scheduled payments of a large payroll takes a while.
constexpr std::size_t failures_in_filter_most = 10, failure_reference_bytes_most = 60;

// A record that is restated from a snapshot has no hlc, and at_ns alone goes back when the clock is set back.
std::int64_t failed_ns(const view::ScheduledRow& row) { return std::max(row.over->at_ns, row.over_hlc); }

Text failures_text(const view::ScheduledRow& latest, std::size_t count) {
    const events::Refusal refusal = latest.over->refusal;
    const Text reason = base::term(refusal == events::Refusal::none ? events::word(latest.end()) : events::word(refusal));
    const std::string reference(base::beginning(events::best_reference(*latest.payment()), failure_reference_bytes_most));
    if (count == 1) return msg("%1, scheduled for %2, was not paid (%3)", reference, latest.due(), reason);
    return msg("%1 payments were not paid, most recently %2, scheduled for %3 (%4)", count, reference, latest.due(), reason);
}

// The reference of a margin payment names its member. `text` has that of the last failure.
Text with_margin_members(const Text& text, const std::vector<view::ScheduledRow>& failures) {
    std::vector<Text> references;
    for (auto row = std::next(failures.rbegin()); row != failures.rend() && references.size() < failures_in_filter_most; ++row)
        if (events::is_margin(*row->payment()))
            references.push_back(
                base::verbatim(std::string(base::beginning(row->payment()->refs.reference, failure_reference_bytes_most))));
    return references.empty() ? text : msg("%1; the others include %2", text, base::join(references));
}

// Selects the last attempts of the most recent failures. A payment that expired has none.
std::string failures_filter(const std::vector<view::ScheduledRow>& failures) {
    std::string xids;
    std::size_t count = 0;
    for (auto row = failures.rbegin(); row != failures.rend() && count < failures_in_filter_most; ++row)
        if (!row->xid().empty()) xids += (count++ == 0 ? "" : ",") + row->xid().text();
    return xids.empty() ? "is:refused" : "xid:" + xids;
}

}  // namespace

ScheduleAlert::ScheduleAlert(const events::Alert& last, std::int64_t hlc)
    : m_since_ns(last.firing ? last.since_ns : 0),
      m_acknowledged_ns(last.firing ? last.since_ns - 1 : hlc),
      m_reported_ns(hlc),
      m_text(last.firing ? last.text : Text()) {}

std::optional<events::Alert> ScheduleAlert::update(const view::View& view, base::Clock::Time now) {
    if (view.scheduled_version() == m_version || now < m_next_update) return std::nullopt;
    m_version = view.scheduled_version();
    m_next_update = now + schedule_read_every;

    std::vector<view::ScheduledRow> failures = view.scheduled();
    std::erase_if(failures, [this](const view::ScheduledRow& row) {
        const bool failed = row.end() == events::ParkedEnd::refused || row.end() == events::ParkedEnd::expired;
        const bool never_accepted = row.in_review() || row.scheduled->parking->reason == events::ParkingReason::risk;
        if (row.end() == events::ParkedEnd::refused && never_accepted && !events::is_margin(*row.payment())) return true;
        if (failed && row.queued() && !events::is_end_after_loss(*row.over)) return true;  // The feed has answered its sender.
        return !failed || failed_ns(row) <= m_acknowledged_ns;
    });
    if (failures.empty()) return std::nullopt;
    std::stable_sort(failures.begin(), failures.end(), [](const auto& a, const auto& b) { return a.over->at_ns < b.over->at_ns; });
    if (m_since_ns == 0) m_since_ns = std::max(failures.front().over->at_ns, m_acknowledged_ns + 1);
    for (const view::ScheduledRow& row : failures) m_reported_ns = std::max(m_reported_ns, failed_ns(row));
    const Text text = with_margin_members(failures_text(failures.back(), failures.size()), failures);
    if (text == m_text) return std::nullopt;
    m_text = text;
    return events::Alert{events::schedule_alert_rule, m_since_ns, true, text, failures_filter(failures)};
}

std::optional<events::Alert> ScheduleAlert::report_postponed(std::int64_t now_ns) {
    if (m_since_ns != 0) return std::nullopt;
    m_since_ns = std::max(now_ns, m_acknowledged_ns + 1);
    m_text = msg("due payments were postponed because the block lists could not be checked; see `indoubtctl risk list`");
    return events::Alert{events::schedule_alert_rule, m_since_ns, true, m_text, failures_filter({})};
}

void ScheduleAlert::acknowledge() {
    m_acknowledged_ns = m_reported_ns;
    m_since_ns = 0;
    m_text.clear();
}

}  // namespace indoubt::operators
