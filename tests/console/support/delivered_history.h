// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster whose logs know more payments than the console's view: it tells them page by page, and can be slow.
#pragma once
#include <algorithm>
#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

#include "client/fake_cluster.h"
#include "view/filter/filter.h"
#include "view/script.h"

namespace indoubt::tests {

class DeliveredHistory : public FakeCluster {
  public:
    // Payments 1 to `count`, oldest first, each with the reference OLD-<n>.
    explicit DeliveredHistory(std::uint64_t count) {
        Script s;
        for (std::uint64_t i = 1; i <= count; ++i)
            s.commit(s.xid(i), s.payment("OLD-" + std::to_string(i), 1000 + static_cast<std::int64_t>(i)));
        for (const auto& event : s.log) m_view.fold(event);
    }

    std::atomic<bool> slow{false};          // while it is, nobody gets an answer
    std::atomic<int> looked_at_most{1000};  // payments that one page looks through
    std::atomic<std::int64_t> indexed_hlc{0};
    std::atomic<bool> one_is_down{false};   // whose log cannot be asked
    std::atomic<std::int64_t> left_hlc{0};  // what began later has not ended yet; 0: all has
    std::atomic<int> asked{0}, given_up{0}, at_once{0}, most_at_once{0};
    std::int64_t begun_hlc(std::size_t payment) const { return m_view.at(payment - 1).begun_hlc; }
    view::TransactionPtr payment(std::size_t number) const { return m_view.find(m_view.at(number - 1).xid); }
    client::PageRequest last() const {
        const std::lock_guard lock(m_mutex);
        return m_last;
    }

    base::Result<client::TransactionList> page(const client::PageRequest& request, std::stop_token stop) override {
        ++asked;
        most_at_once = std::max(most_at_once.load(), ++at_once);
        {
            const std::lock_guard lock(m_mutex);
            m_last = request;
        }
        auto answer = slow ? wait(request, stop) : tell(request);
        --at_once;
        return answer;
    }

  private:
    base::Result<client::TransactionList> wait(const client::PageRequest& request, const std::stop_token& stop) {
        for (int i = 0; i < 2000 && slow && !stop.stop_requested(); ++i) std::this_thread::sleep_for(std::chrono::milliseconds(5));
        if (!slow && !stop.stop_requested()) return tell(request);
        given_up += stop.stop_requested();
        return base::unavailable("nobody waits");
    }
    base::Result<client::TransactionList> tell(const client::PageRequest& request) {
        const auto filter = view::Filter::parse(request.filter);
        if (!filter) return filter.error();
        client::TransactionList list;
        std::size_t i = request.from.empty() ? m_view.size() : std::stoul(request.from);
        for (int looked = 0; i > 0 && list.transactions.size() < request.limit && looked < looked_at_most; --i, ++looked) {
            const auto& t = m_view.at(i - 1);
            list.looked_back_hlc = t.begun_hlc;
            if (!request.below.empty() && !(t.xid < request.below)) continue;
            if (indexed_hlc != 0 && t.begun_hlc > indexed_hlc) continue;
            if (left_hlc != 0 && t.begun_hlc > left_hlc) continue;
            if (filter->matches(t, {&m_view, m_view.last_hlc(), nullptr, "", nullptr})) list.transactions.push_back(m_view.find(t.xid));
        }
        if (i > 0) list.next = std::to_string(i);
        list.indexed_hlc = indexed_hlc;
        if (one_is_down) list.missing = "not every node's log could be asked: T is not up";
        return list;
    }

    view::View m_view;
    mutable std::mutex m_mutex;
    client::PageRequest m_last;
};

}  // namespace indoubt::tests
