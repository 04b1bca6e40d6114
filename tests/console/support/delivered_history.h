// SPDX-License-Identifier: GPL-3.0-or-later
// A service that answers payment queries from a list of its own, and can be slow, unreachable or incomplete.
#pragma once
#include <algorithm>
#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <unordered_set>
#include <vector>

#include "client/fake_cluster.h"
#include "view/filter/payment_query.h"
#include "view/script.h"

namespace indoubt::tests {

class DeliveredHistory : public FakeCluster {
  public:
    // Payments 1 to `count`, oldest first. Payment n has the reference OLD-<n> and an amount of 1000 + n cents.
    explicit DeliveredHistory(std::uint64_t count) {
        Script s;
        for (std::uint64_t i = 1; i <= count; ++i)
            s.commit(s.xid(i), s.payment("OLD-" + std::to_string(i), 1000 + static_cast<std::int64_t>(i)));
        fold(s.log);
    }

    std::atomic<bool> slow{false}, slow_total{false};  // all calls, or those for a total alone, wait while it is set
    std::atomic<bool> unreachable{false};
    std::atomic<bool> breaks_exports{false};  // after the first rows
    std::atomic<int> rebuilt_percent{100};    // below 100, answers are incomplete
    std::atomic<int> asked{0}, given_up{0}, rows_sent{0};

    void fold(const std::vector<events::Event>& log) {
        const std::lock_guard lock(m_mutex);
        for (const auto& event : log) m_view.fold(event);
    }
    client::PageRequest last() const {
        const std::lock_guard lock(m_mutex);
        return m_last;
    }

    base::Result<client::TransactionList> page(const client::PageRequest& request, std::stop_token stop) override {
        ++asked;
        if (!wait(request.wanted == client::PageRequest::Wanted::total, stop)) return base::unavailable("the service does not answer");
        return answer(request, request.limit == 0 ? 1000 : request.limit);
    }
    base::Result<client::TransactionList> export_payments(const client::PageRequest& request, const client::TakePayments& take,
                                                          std::stop_token stop) override {
        constexpr std::size_t batch = 40;
        ++asked;
        client::PageRequest next = request;
        for (std::uint64_t delivered = 0;;) {
            auto list = answer(next, batch);
            if (!list) return list;
            delivered += list->transactions.size();
            if (!take(list->transactions) || !wait(false, stop) || breaks_exports) return base::unavailable("the service does not answer");
            next.from = list->next;
            if (!next.from.empty()) continue;
            list->transactions.clear();
            list->matched = delivered;
            return list;
        }
    }

  private:
    bool wait(bool total, const std::stop_token& stop) {
        while ((slow || (total && slow_total)) && !stop.stop_requested()) std::this_thread::sleep_for(std::chrono::milliseconds(5));
        given_up += stop.stop_requested() ? 1 : 0;
        return !stop.stop_requested() && !unreachable;
    }
    base::Result<client::TransactionList> answer(const client::PageRequest& request, std::size_t limit) {
        using Wanted = client::PageRequest::Wanted;
        const auto filter = view::Filter::parse(request.filter, request.scope);
        if (!filter) return filter.error();
        const std::lock_guard lock(m_mutex);
        m_last = request;
        std::vector<view::TransactionPtr> all;
        for (std::size_t i = 0; i < m_view.size(); ++i) all.push_back(m_view.find(m_view.at(i).xid));
        const std::unordered_set<base::Xid, base::IdHash> watched(request.watched.begin(), request.watched.end());
        const view::FilterContext context{&m_view, m_view.last_hlc(), nullptr, request.actor, &watched};
        client::TransactionList list;
        if (request.wanted != Wanted::rows) list.matched = view::select(all, {*filter, context}).size();
        if (request.wanted != Wanted::total)
            list.transactions = view::select(all, {*filter, context, request.order, view::key_of_token(request.from)});
        if (list.transactions.size() > limit) {
            list.transactions.resize(limit);
            list.next = view::page_token(view::key_of(*list.transactions.back(), request.order.field, context));
        }
        rows_sent += static_cast<int>(list.transactions.size());
        if (const int percent = rebuilt_percent; percent < 100)
            list.complete_until = {0, view::CompleteUntil::Reason::rebuilding, static_cast<std::uint32_t>(percent)};
        return list;
    }

    mutable std::mutex m_mutex;
    view::View m_view;
    client::PageRequest m_last;
};

}  // namespace indoubt::tests
