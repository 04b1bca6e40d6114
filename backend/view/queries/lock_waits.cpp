// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/lock_waits.h"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>
#include <unordered_map>
#include <utility>

#include "view/fold/view.h"

namespace indoubt::view {

namespace {

using Why = LockHolder::Why;

Why why_kept(const Transaction& payment, const Branch& branch, std::int64_t now_hlc) {
    if (payment.waiting()) return Why::waits;
    if (payment.long_in_doubt(now_hlc)) return Why::stuck;
    return branch.in_doubt() ? Why::in_doubt : Why::slow;
}

class Queues {
  public:
    explicit Queues(std::int64_t now_hlc) : m_now(now_hlc) {}
    bool empty() const { return m_queues.empty(); }

    void wait(const Transaction& payment) {
        for (const Branch& branch : payment.branches) {
            if (!branch.waiting) continue;
            LockQueue& queue = m_queues[{branch.node, branch.waits_at}];
            queue.node = branch.node;
            queue.account = branch.waits_at;
            if (queue.external.empty()) queue.external = branch.accounts_wait;
            queue.waiters.push_back({payment.xid, branch.waiting_hlc});
            for (const Xid& xid : branch.waits_for.xids) {
                auto& named = m_named[xid];
                if (std::find(named.begin(), named.end(), &queue) == named.end()) named.push_back(&queue);
            }
        }
    }

    // Waiters that arrived before and after a lock changed hands name different holders. So any payment that has the money on hold counts
    // as a holder, named or not. A vote that is not on disk yet has no visible hold, and then only being named counts.
    void hold(const Transaction& payment) {
        if (!payment.open()) return;
        if (payment.payment)
            for (const auto& leg : payment.payment->legs) {
                const Branch* branch = events::takes(leg.kind) && leg.moves_money() ? payment.branch(leg.node) : nullptr;
                if (!branch || !branch->locked) continue;
                if (const auto queue = m_queues.find({leg.node, leg.name()}); queue != m_queues.end()) add(queue->second, payment, *branch);
            }
        const auto named = m_named.find(payment.xid);
        if (named == m_named.end()) return;
        for (LockQueue* queue : named->second) {
            const Branch* branch = payment.branch(queue->node);
            if (!branch || branch->waiting) continue;  // it is further ahead in the same queue
            if (branch->locked || branch->phase == BranchPhase::none || branch->phase == BranchPhase::active) add(*queue, payment, *branch);
        }
    }

    std::vector<LockQueue> in_order() {
        std::vector<LockQueue> all;
        for (auto& [place, queue] : m_queues) {
            std::sort(queue.waiters.begin(), queue.waiters.end(),
                      [](const LockWaiter& a, const LockWaiter& b) { return std::tie(a.since_hlc, a.xid) < std::tie(b.since_hlc, b.xid); });
            std::sort(queue.holders.begin(), queue.holders.end(), [](const LockHolder& a, const LockHolder& b) {
                return std::tuple(b.why, a.since_hlc == 0, a.since_hlc, a.xid) < std::tuple(a.why, b.since_hlc == 0, b.since_hlc, b.xid);
            });
            all.push_back(std::move(queue));
        }
        const auto key = [](const LockQueue& queue) {
            return std::pair(queue.head() ? -static_cast<int>(queue.head()->why) : 1, queue.waiters.front().since_hlc);
        };
        std::stable_sort(all.begin(), all.end(), [&](const LockQueue& a, const LockQueue& b) { return key(a) < key(b); });
        return all;
    }

  private:
    void add(LockQueue& queue, const Transaction& payment, const Branch& branch) {
        if (!queue.holders.empty() && queue.holders.back().xid == payment.xid) return;  // already added for another leg, or also named
        queue.holders.push_back({payment.xid, why_kept(payment, branch, m_now), branch.prepared_hlc});
    }

    std::int64_t m_now;
    std::map<std::pair<NodeId, std::string>, LockQueue> m_queues;
    std::unordered_map<Xid, std::vector<LockQueue*>, base::IdHash> m_named;
};

}  // namespace

std::string_view word(Why why) {
    constexpr std::array words{"slow", "in-doubt", "waits", "stuck"};
    return words.at(static_cast<std::size_t>(why));
}

std::vector<LockQueue> lock_queues(std::span<const TransactionPtr> payments, std::int64_t now_hlc) {
    Queues queues(now_hlc);
    for (const auto& payment : payments) queues.wait(*payment);
    if (queues.empty()) return {};
    for (const auto& payment : payments) queues.hold(*payment);
    return queues.in_order();
}

std::vector<LockQueue> lock_queues(const View& view, std::int64_t now_hlc) {
    std::vector<TransactionPtr> open;
    for (const Xid& xid : view.open_transactions())
        if (auto payment = view.find(xid)) open.push_back(std::move(payment));
    return lock_queues(open, now_hlc);
}

}  // namespace indoubt::view
