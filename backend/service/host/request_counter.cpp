// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/request_counter.h"

#include <algorithm>
#include <utility>

#include "base/reason_code.h"
#include "events/legacy_notes.h"
#include "net/http/connect.h"
#include "service/host/host.h"

namespace indoubt::operators {
namespace {
constexpr std::int64_t counted_second_ns = 1'000'000'000;
constexpr std::size_t counted_seconds_max = 86'400;  // 2 MB
}  // namespace

rules::RequestFailure aborted_request(events::Refusal refusal, const Text& text) {
    rules::RequestFailure why{.refusal = refusal};
    if (const auto late = events::missing_voters(refusal, text.english()); !late.empty())
        if (const auto node = NodeId::parse(late.front())) why.node = *node;
    return why;
}

rules::FailedRequest rejected_request(base::ErrorCode error, base::Amount amount) {
    return {{.kind = rules::RequestFailure::Kind::error, .error = error}, amount};
}

RequestCounter::RequestCounter(const Host& host) : m_host(host) { m_totals.connections_refused = http::api_connections_refused(); }

void RequestCounter::answered(const Progress& answer, base::Amount amount, std::int64_t waited_ns) {
    const bool has_begun = !answer.xid.empty();
    if (answer.stage != Progress::Stage::failed) {
        if (answer.outcome != events::Outcome::abort) return succeeded();
        return failed({aborted_request(answer.refusal, answer.text), amount, waited_ns,
                       has_begun || answer.refusal == events::Refusal::risk_control});
    }
    if (has_begun) return failed({{.kind = rules::RequestFailure::Kind::interrupted}, amount, waited_ns, true, answer.xid});
    // The journal keeps the payments that an outage has rejected.
    const bool has_row = answer.code == base::ErrorCode::unavailable && answer.reason != base::ReasonCode::recovery_pending;
    failed({rejected_request(answer.code).why, amount, waited_ns, has_row});
}

void RequestCounter::succeeded() {
    const std::lock_guard lock(m_mutex);
    const std::int64_t now_ns = m_host.now_ns();
    m_window.add_success(now_ns);
    ++second_at(now_ns).answered;
    ++m_totals.succeeded;
}

void RequestCounter::failed(const rules::FailedRequest& request) {
    const std::lock_guard lock(m_mutex);
    const std::int64_t now_ns = m_host.now_ns();
    m_window.add_failure(request, now_ns);
    Second& second = second_at(now_ns);
    ++second.answered;
    ++second.failed;
    ++m_totals.failed[request.why];
}

void RequestCounter::set_primary(bool primary) {
    const std::lock_guard lock(m_mutex);
    m_complete_since_ns = primary ? std::min(m_complete_since_ns, m_host.now_ns()) : INT64_MAX;
}

RequestCounter::Second& RequestCounter::second_at(std::int64_t now_ns) {
    const std::int64_t number = now_ns / counted_second_ns;
    if (!m_seconds.empty() && m_seconds.back().number == number) return m_seconds.back();
    if (m_seconds.size() == counted_seconds_max) {
        m_complete_since_ns = std::max(m_complete_since_ns, (m_seconds.front().number + 1) * counted_second_ns);
        m_seconds.pop_front();
    }
    return m_seconds.emplace_back(Second{number});
}

// The alert evaluator reads the window twice a second, which dates them closely enough.
void RequestCounter::take_refused_connections(std::int64_t now_ns) {
    const std::uint64_t all = http::api_connections_refused(), added = all - std::exchange(m_totals.connections_refused, all);
    if (added == 0) return;
    m_window.add_refused_connections(added, now_ns);
    second_at(now_ns).connections_refused += static_cast<std::uint32_t>(added);
}

rules::RequestWindow::Reading RequestCounter::read(std::uint32_t threshold_percent) {
    std::unique_lock lock(m_mutex);
    const std::int64_t now_ns = m_host.now_ns();
    take_refused_connections(now_ns);
    const rules::RequestWindow window = m_window;
    lock.unlock();
    return window.read(now_ns, threshold_percent, m_host.facts().shape);
}

summary::RequestTotals RequestCounter::between(std::int64_t from_ns, std::int64_t until_ns) {
    const std::lock_guard lock(m_mutex);
    take_refused_connections(m_host.now_ns());
    summary::RequestTotals totals{.complete = m_complete_since_ns <= from_ns};
    for (auto second = m_seconds.rbegin(); second != m_seconds.rend() && second->number >= from_ns / counted_second_ns; ++second) {
        if (second->number > until_ns / counted_second_ns) continue;
        totals.answered += second->answered;
        totals.failed += second->failed;
        totals.connections_refused += second->connections_refused;
    }
    return totals;
}

RequestCounter::Totals RequestCounter::totals() {
    const std::lock_guard lock(m_mutex);
    take_refused_connections(m_host.now_ns());
    return m_totals;
}

}  // namespace indoubt::operators
