// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster whose history is a few plain lists. It summarises them as the service does.
#pragma once
#include <algorithm>
#include <vector>

#include "client/fake_cluster.h"
#include "events/notes.h"
#include "view/fold/causes/rejections.h"
#include "view/queries/waited.h"
#include "view/summary/forced.h"
#include "view/summary/incidents.h"
#include "view/summary/summarise.h"

namespace indoubt::tests {

class RecordedCluster : public FakeCluster, private summary::Source {
  public:
    std::vector<view::TransactionPtr> payments;
    std::vector<events::Event> marks;                  // node events and rejections, oldest first
    std::vector<view::GivenOrder> given;               // newest first
    std::int64_t now_hlc = 1'763'643'600'000'000'000;  // 2025-11-20T13:00:00Z
    view::CompleteUntil complete_until;

    // Oldest first.
    void log_alert(std::int64_t hlc, const events::Alert& alert) {
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::order;
        record->order = std::make_shared<const events::OperatorNote>(events::note_of(alert));
        events::Event event;
        event.hlc = hlc;
        event.kind = events::EventKind::append;
        event.payload = events::RecordPtr(std::move(record));
        m_alerts.insert(m_alerts.begin(), std::move(event));
    }

    base::Result<summary::RangeSummary> summarise(const summary::Request& request, const std::stop_token&) override {
        const summary::Cluster cluster(shape(), marks);
        if (request.incidents) return summary::list_incidents(cluster, request.span);
        auto found = summary::summarise(*this, cluster, request.span, now_hlc, request.options);
        if (found) found->complete_until = complete_until;
        return found;
    }

  private:
    static bool within(summary::Span span, std::int64_t hlc) { return hlc >= span.from_hlc && hlc <= span.until_hlc; }
    base::Result<> each(summary::Span begun, bool wanted, const summary::VisitPayment& visit) const {
        for (const auto& payment : payments) {
            const bool is_notable = payment->open() || payment->age_ns(0) > 2'000'000'000 || summary::was_forced(*payment);
            if (within(begun, payment->begun_hlc) && is_notable == wanted) visit(payment);
        }
        return base::Ok{};
    }
    base::Result<> notable(summary::Span begun, std::int64_t, const summary::VisitPayment& visit) override {
        return each(begun, true, visit);
    }
    base::Result<> ordinary(summary::Span begun, const summary::VisitPayment& visit) override { return each(begun, false, visit); }
    base::Result<> tallies(summary::Span begun, const summary::VisitTally& visit) override {
        constexpr std::int64_t part_ns = 60'000'000'000;
        for (std::int64_t from = begun.from_hlc; from <= begun.until_hlc; from += part_ns) {
            summary::Tally tally;
            (void)ordinary({from, std::min(from + part_ns - 1, begun.until_hlc)},
                           [&](const view::TransactionPtr& one) { tally.add(*one); });
            visit(from, tally);
        }
        return base::Ok{};
    }
    base::Result<std::uint64_t> actions(summary::Span span, bool submissions, const std::function<void(view::GivenOrder)>& visit) override {
        std::uint64_t records = 0;
        for (const view::GivenOrder& order : given) {
            if (!within(span, order.hlc)) continue;
            ++records;
            if (submissions || order.facts.action_kind != events::ActionKind::pay) visit(order);
        }
        return records;
    }
    base::Result<> reviews(summary::Span, const summary::VisitReview&) override { return base::Ok{}; }
    base::Result<> alerts(const summary::VisitEvent& visit) override {
        for (const events::Event& event : m_alerts) visit(event);
        return base::Ok{};
    }
    base::Result<> rejections(summary::Span span, const summary::VisitEvent& visit) override {
        for (const events::Event& mark : marks)
            if (view::turned_away(mark) != 0 && within(span, mark.hlc)) visit(mark);
        return base::Ok{};
    }
    std::vector<events::Event> records_of(const base::Xid& xid) override { return trace_of(xid); }
    std::vector<events::Event> trace_of(const base::Xid& xid) override {
        auto found = timeline(xid, nullptr);
        return found ? std::move(*found) : std::vector<events::Event>();
    }

    std::vector<events::Event> m_alerts;  // newest first
};

}  // namespace indoubt::tests
