// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/range_source.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "alerts/rules/built_in.h"
#include "service/history/audit.h"
#include "service/history/journal.h"
#include "service/history/trace_keeper.h"
#include "service/host/host.h"
#include "service/host/request_counter.h"
#include "storage/read_model/reviews.h"
#include "storage/read_model/totals.h"
#include "view/summary/alerts.h"
#include "view/summary/incidents.h"
#include "view/summary/list_assessed.h"
#include "view/summary/summarise.h"
#include "view/summary/summarise_day.h"

namespace indoubt::operators {
namespace {

class RangeSource final : public summary::Source {
  public:
    RangeSource(Host& host, HistoryReading& reading) : m_host(host), m_reading(reading) {}

    Result<> notable(summary::Span begun, std::int64_t active_hlc, const summary::VisitPayment& visit) override {
        for (const auto& payment : m_reading.live())
            if (!payment->stored && payment->begun_hlc >= begun.from_hlc && payment->begun_hlc <= begun.until_hlc) visit(payment);
        return m_reading.file() ? m_reading.checked(read_model::scan_notable(*m_reading.file(), begun, active_hlc, visit)) : base::Ok{};
    }
    Result<> ordinary(summary::Span begun, const summary::VisitPayment& visit) override {
        return m_reading.file() ? m_reading.checked(read_model::scan_ordinary(*m_reading.file(), begun, visit)) : base::Ok{};
    }
    Result<> requests(summary::Span received, const summary::VisitPayment& visit) override {
        return m_reading.file() ? m_reading.checked(read_model::scan_requests(*m_reading.file(), received, visit)) : base::Ok{};
    }
    Result<> tallies(summary::Span begun, const summary::VisitTally& visit) override {
        return m_reading.file() ? m_reading.checked(read_model::scan_tallies(*m_reading.file(), begun, visit)) : base::Ok{};
    }
    Result<> reviews(summary::Span assessed, const summary::VisitReview& visit) override {
        return m_reading.file() ? m_reading.checked(read_model::scan_reviews(*m_reading.file(), assessed, visit)) : base::Ok{};
    }
    Result<std::uint64_t> actions(summary::Span span, bool submissions, const std::function<void(view::GivenOrder)>& visit) override {
        if (!m_reading.file()) return std::uint64_t{0};
        const read_model::ActionRange range{span.from_hlc, {span.until_hlc + 1, {}, 0, 0}, read_model::ActionTopic::any, submissions};
        if (const auto read = read_audit(m_host, m_reading, {range}, visit); !read) return read.error();
        return m_reading.checked(read_model::count_actions(*m_reading.file(), span.from_hlc, span.until_hlc));
    }
    Result<> alerts(const summary::VisitEvent& visit) override {
        if (!m_reading.file()) return base::Ok{};
        const auto each = [&](const events::Event& event) {
            visit(event);
            return true;
        };
        return m_reading.checked(read_model::scan_actions(*m_reading.file(), {.topic = read_model::ActionTopic::alert}, each));
    }
    Result<> rejections(summary::Span span, const summary::VisitEvent& visit) override {
        return m_host.journal().rejections(span.from_hlc, span.until_hlc, visit);
    }
    // The hub may have the records of a node that is down, whose log cannot be read.
    std::vector<events::Event> records_of(const Xid& xid) override {
        std::map<events::Position, events::Event> all;
        for (auto& event : m_host.hub().events_of(xid)) all.emplace(events::position(event), std::move(event));
        for (auto& event : m_host.past_payment(xid, std::exchange(m_wait_for_indexes, false)).events)
            all.emplace(events::position(event), std::move(event));
        std::vector<events::Event> records;
        records.reserve(all.size());
        for (auto& [position, event] : all) records.push_back(std::move(event));
        return records;
    }
    std::vector<events::Event> trace_of(const Xid& xid) override {
        m_host.keep_trace(xid);
        m_host.hub().refresh();
        return merged(m_host.journal().trace_of(xid), m_host.hub().events_of(xid));
    }

  private:
    Host& m_host;
    HistoryReading& m_reading;
    bool m_wait_for_indexes = true;  // once is enough, because the reading does not advance
};

// The journal's outages are listed even while the read model is unavailable.
Result<std::vector<summary::CauseTotal>> interrupting_alerts(Host& host, const read_model::Cancelled& cancelled) {
    auto reading = host.history().read(PaymentHistory::Needs::actions, cancelled, std::chrono::seconds(1));
    if (!reading) return reading.error();
    RangeSource source(host, *reading);
    return summary::alerts_in(source, {0, INT64_MAX}, [](const events::Alert& alert) {
        const rules::BuiltInName name = rules::built_in_name(alert.rule);
        return !name.subject.empty() && name.rule->effect == rules::Effect::interrupts;
    });
}

view::CompleteUntil journal_bound(const Journal& journal, std::int64_t from_hlc) {
    Text missing = journal.missing(from_hlc);
    if (missing.empty()) return {};
    return {0, view::CompleteUntil::Reason::unreadable_log, 0, std::move(missing)};
}

Result<summary::RangeSummary> summarise_hours(Host& host, summary::Span span, const summary::Request& request,
                                              const read_model::Cancelled& cancelled) {
    auto reading = host.history().read(PaymentHistory::Needs::actions, cancelled);
    if (!reading) return reading.error();
    if (auto grouped = reading->group(); !grouped) return grouped.error();
    RangeSource source(host, *reading);
    auto day = summary::summarise_day(source, span, request.hours, reading->now_hlc());
    if (!day) return day.error();
    if (request.list) {
        auto listed = summary::list_assessed(source, span, *request.list);
        if (!listed) return listed.error();
        day->listed = std::move(*listed);
    }
    summary::RangeSummary found;
    found.day = std::make_shared<const summary::DaySummary>(std::move(*day));
    found.complete_until = reading->complete_until();
    return found;
}

}  // namespace

Result<summary::RangeSummary> summarise_history(Host& host, const summary::Request& request, const read_model::Cancelled& cancelled) {
    constexpr std::int64_t latest_hlc = std::int64_t{1} << 62;  // leaves room for arithmetic on times
    const summary::Span span{std::clamp<std::int64_t>(request.span.from_hlc, 0, latest_hlc), std::min(request.span.until_hlc, latest_hlc)};
    if (span.until_hlc < span.from_hlc) return base::invalid_argument(msg("the time range ends before it starts"));
    if (!request.hours.empty()) return summarise_hours(host, span, request, cancelled);
    host.journal().sync();
    auto node_events = host.journal().node_events();
    if (!node_events) return node_events.error();
    const summary::Cluster cluster(host.facts().shape, std::move(*node_events));
    if (request.incidents) {
        const auto alerts = interrupting_alerts(host, cancelled);
        summary::RangeSummary listed = summary::list_incidents(cluster, span, alerts ? *alerts : std::vector<summary::CauseTotal>());
        listed.complete_until = alerts ? journal_bound(host.journal(), span.from_hlc)
                                       : view::CompleteUntil{0, view::CompleteUntil::Reason::behind, 0, alerts.error().message};
        return listed;
    }
    auto reading = host.history().read(PaymentHistory::Needs::actions, cancelled);
    if (!reading) return reading.error();
    if (auto grouped = reading->group(); !grouped) return grouped.error();
    RangeSource source(host, *reading);
    auto found = summary::summarise(source, cluster, span, reading->now_hlc(), request.options);
    if (found) found->impact.requests = host.requests().between(span.from_hlc, span.until_hlc);
    if (found) found->complete_until = view::earlier_of(reading->complete_until(), journal_bound(host.journal(), span.from_hlc));
    return found;
}

}  // namespace indoubt::operators
