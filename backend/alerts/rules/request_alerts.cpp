// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/request_alerts.h"

#include <algorithm>
#include <utility>

#include "view/fold/causes/rejections.h"

namespace indoubt::rules {
namespace {

constexpr std::int64_t one_second_ns = 1'000'000'000;
constexpr std::size_t recovery_seconds_min = 10;
constexpr std::uint64_t recovery_margin = 4;  // A small sample is often below the threshold by chance, but rarely this far.
constexpr std::ptrdiff_t idle_seconds = 4;    // shorter than the delay before an alert resolves

// This text is logged and shown for as long as the alert fires, so it does not speak of the last minute.
Text request_finding_text(const rpcs::RequestHealth& health) {
    constexpr std::size_t reasons_max = 3;
    std::vector<Text> reasons;
    for (const rpcs::FailureReason& reason : health.reasons)
        if (reasons.size() < reasons_max) reasons.push_back(msg("%1 %2", reason.requests, reason.text));
    return msg("%1 of %2 requests (%3 %) failed within a minute: %4", health.failed, health.answered, health.failed * 100 / health.answered,
               base::join(reasons));
}

}  // namespace

void RequestAlerts::Share::update(const RequestWindow::Reading& reading, bool may_begin) {
    constexpr std::uint64_t enough = rpcs::RequestHealth::requests_min;
    const std::uint64_t threshold = reading.health.threshold_percent;
    std::uint64_t answered = 0, failures = 0;
    std::size_t seconds = 0;
    std::optional<bool> latest_are_fine;
    // The failures that an alert has already reported must not start the next one.
    const std::int64_t new_seconds = reading.health.until_ns / one_second_ns - ended_ns / one_second_ns;
    for (auto second = reading.seconds.rbegin(); second != reading.seconds.rend(); ++second) {
        if (!found && recovered && std::cmp_greater_equal(seconds, new_seconds)) break;
        answered += second->answered;
        failures += failed(*second);
        if (++seconds >= recovery_seconds_min && answered >= enough && !latest_are_fine)
            latest_are_fine = failures * 100 * recovery_margin < answered * threshold;
    }
    const bool is_high = answered > 0 && failures * 100 >= answered * threshold && !latest_are_fine.value_or(false);
    const bool was_found = std::exchange(found, is_high && (found || (may_begin && answered >= enough)));
    if (!was_found || found) return;
    ended_ns = reading.health.until_ns;
    // After traffic has stopped, the share changes only because older requests leave the window.
    const auto has_answers = [](const RequestWindow::Counts& counts) { return counts.answered > 0; };
    const bool has_traffic = std::any_of(reading.seconds.begin() + RequestWindow::length_s / 2, reading.seconds.end(), has_answers);
    recovered = answered >= enough && has_traffic;
}

// The second from which the failures exceed the threshold by most, so that an earlier stray failure does not date the alert.
std::int64_t RequestAlerts::Share::since_ns(const RequestWindow::Reading& reading) const {
    std::int64_t excess = 0, largest = INT64_MIN, number = reading.health.until_ns / one_second_ns, first = number;
    for (auto second = reading.seconds.rbegin(); second != reading.seconds.rend(); ++second, --number) {
        excess += static_cast<std::int64_t>(failed(*second) * 100) -
                  static_cast<std::int64_t>(second->answered * reading.health.threshold_percent);
        if (failed(*second) == 0 || excess < largest) continue;
        largest = excess;
        first = number;
    }
    return std::max(first * one_second_ns, ended_ns);
}

Findings RequestAlerts::update(const RequestWindow::Reading& reading) {
    m_critical.update(reading, reading.health.level == rpcs::RequestLevel::critical);
    m_warning.update(reading, reading.health.level == rpcs::RequestLevel::warning && !m_critical.found);
    if (m_critical.found && m_warning.found) m_warning = {.counts_funds = true, .recovered = true, .ended_ns = reading.health.until_ns};
    Findings found;
    if (m_critical.found)
        found.push_back({checks::failing_commits,
                         whole_cluster,
                         request_finding_text(reading.health),
                         m_critical.since_ns(reading),
                         {},
                         true,
                         reading.health.reasons.front().code == "timeout" ? std::string(view::timed_out_filter) : "is:refused"});
    if (m_warning.found)
        found.push_back({checks::insufficient_funds,
                         whole_cluster,
                         request_finding_text(reading.health),
                         m_warning.since_ns(reading),
                         {},
                         false,
                         "refusal:\"insufficient funds\""});
    return found;
}

std::optional<RequestAlerts::Ending> RequestAlerts::ending_of(const BuiltInRule& rule, const RequestWindow::Reading& reading) const {
    Ending stopped{traffic_stopped_text(), true};
    if (rule.word == checks::failing_commits || rule.word == checks::insufficient_funds) {
        if (rule.word == checks::insufficient_funds && m_critical.found) return Ending{msg("requests now fail for other reasons too")};
        if (!(rule.word == checks::failing_commits ? m_critical : m_warning).recovered) return stopped;
        if (rule.word == checks::failing_commits && m_warning.found) return Ending{msg("requests now fail mostly for lack of funds")};
        return Ending{msg("the share of failed requests is below the threshold again")};
    }
    // Only payments reveal such a cause. If there was steady traffic and it has ceased, the cause may merely be out of sight.
    const bool is_idle = std::all_of(reading.seconds.end() - idle_seconds, reading.seconds.end(),
                                     [](const RequestWindow::Counts& counts) { return counts.answered == 0; });
    const bool had_traffic = reading.health.answered >= rpcs::RequestHealth::requests_min;
    if (rule.is_cause() && rule.effect == Effect::interrupts && is_idle && had_traffic) return stopped;
    return std::nullopt;
}

}  // namespace indoubt::rules
