// SPDX-License-Identifier: GPL-3.0-or-later
// A fake cluster that serves a given log, all of it durable. watch() delivers the state at `from` and the later events; moment() returns
// any time range.
#pragma once
#include <algorithm>
#include <atomic>
#include <functional>
#include <mutex>
#include <vector>

#include "client/fake_cluster.h"
#include "view/fold/view.h"

namespace indoubt::tests {

class PastCluster : public FakeCluster {
  public:
    // `log` is in the global event order. Subscribers receive the events before `from` only as state; no payment is open at that point.
    PastCluster(std::vector<events::Event> log, std::size_t from) : m_log(std::move(log)), m_from(from) {}
    std::size_t stretch = 60;          // the number of events that moment() returns, regardless of the request
    std::atomic<bool> broken = false;  // the logs cannot be read
    std::atomic<int> asked = 0;
    std::vector<events::Event> marks;  // returned by history_span()
    // if set, it receives the second half of the later events and decides when to deliver them
    std::function<void(client::EventSink&, std::vector<events::Event>)> halting;

    std::unique_ptr<client::Subscription> watch(client::EventSink& sink, std::uint64_t) override {
        sink.whole(false);
        sink.events(state());
        const auto then =
            m_log.begin() + static_cast<std::ptrdiff_t>(m_from + (halting ? (m_log.size() - m_from) / 2 : m_log.size() - m_from));
        sink.events({m_log.begin() + static_cast<std::ptrdiff_t>(m_from), then});
        if (halting) halting(sink, {then, m_log.end()});
        sink.whole(true);
        return nullptr;
    }
    base::Result<client::PointInTime> moment(std::int64_t at_hlc, std::size_t) override {
        ++asked;
        if (broken) return base::unavailable("node T is down");
        const auto at = static_cast<std::size_t>(std::ranges::upper_bound(m_log, at_hlc, {}, &events::Event::hlc) - m_log.begin());
        const std::size_t begin = std::min(at - std::min(at, stretch / 2), m_log.size() - std::min(stretch, m_log.size()));
        const std::size_t end = std::min(begin + stretch, m_log.size());
        client::PointInTime moment;
        moment.state.assign(m_log.begin(), m_log.begin() + static_cast<std::ptrdiff_t>(begin));
        moment.events.assign(m_log.begin() + static_cast<std::ptrdiff_t>(begin), m_log.begin() + static_cast<std::ptrdiff_t>(end));
        moment.from_hlc = moment.events.front().hlc;
        moment.until_hlc = moment.events.back().hlc;
        moment.first = begin == 0;
        moment.last = end == m_log.size();
        return moment;
    }
    base::Result<client::HistorySpan> history_span() override {
        client::HistorySpan span;
        span.first_hlc = m_log.front().hlc;
        span.last_hlc = m_log.back().hlc;
        span.delivered_from_hlc = m_log[m_from].hlc;
        span.activity = {{span.first_hlc / 60'000'000'000 * 60, m_log.size()}};
        span.marks = marks;
        return span;
    }
    base::Result<> keep_trace(const base::Xid&) override { return base::Ok{}; }
    base::Result<std::vector<events::Event>> timeline(const base::Xid& xid, client::Coverages*) override {
        std::vector<events::Event> its;
        std::ranges::copy_if(m_log, std::back_inserter(its), [&](const events::Event& event) { return event.xid == xid; });
        return its;
    }

  private:
    // The state as the hub delivers it: node states and account balances.
    std::vector<events::Event> state() const {
        view::View view;
        std::vector<events::Event> delivered;
        for (std::size_t i = 0; i < m_from; ++i) {
            view.fold(m_log[i]);
            const auto* record = m_log[i].record();
            if (!record || (record->kind != events::RecordKind::shape && record->kind != events::RecordKind::incarnation)) continue;
            delivered.push_back(m_log[i]);
            delivered.back().durable = false;
        }
        for (const auto& row : view.accounts()) {
            auto record = std::make_shared<events::Record>();
            record->kind = events::RecordKind::account;
            record->accounts = {{row.account, row.holder, row.currency, row.posted_minor, row.limit_minor, "", row.alone}};
            events::Event event;
            event.node = row.node;
            event.incarnation = 1;
            event.hlc = event.at_ns = view.last_hlc();
            event.kind = events::EventKind::balance;
            event.payload = events::RecordPtr(std::move(record));
            delivered.push_back(std::move(event));
        }
        return delivered;
    }
    const std::vector<events::Event> m_log;
    const std::size_t m_from;
};

}  // namespace indoubt::tests
