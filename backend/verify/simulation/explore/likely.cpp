// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/likely.h"

#include <map>
#include <queue>
#include <set>
#include <unordered_map>

#include "verify/simulation/explore/way.h"

namespace indoubt::simulation::explore {
namespace {

class LikelySearch {
  public:
    explicit LikelySearch(ClusterModel& model) : m_model(model), m_seen(model.words()), m_next(model.words()) {}

    LikelyTrace go(const Bounds& bounds, const std::function<bool()>& goes_on) {
        m_model.initial(m_next);
        take(StateSet::none, 0);
        while (m_found.invariant.empty() && !m_turns.empty() && m_seen.size() < bounds.states_max &&
               m_seen.memory_bytes() + m_model.memory_bytes() < bounds.memory_bytes_max && (!goes_on || goes_on())) {
            const auto [met, cost, id] = next_in_turn();
            m_next.clear();
            m_model.successors(m_seen.state(id), m_next);
            take(id, cost);
        }
        m_found.states = m_seen.size();
        return std::move(m_found);
    }

  private:
    struct Waiting {
        std::uint32_t met;   // how often the node that moved has already reached its state in this situation
        std::uint32_t cost;  // of the trace to this state
        std::uint32_t id;
        friend auto operator<=>(const Waiting&, const Waiting&) = default;
    };

    // The part of a state that the invariants read, regardless of which branch did what.
    struct Situation {
        std::uint32_t deeds = 0, ready = 0, committed = 0, aborted = 0, crashes = 0, down = 0;
        friend auto operator<=>(const Situation&, const Situation&) = default;
    };
    struct Share {
        std::uint64_t price = 1, paid = 0;                     // the cost of one turn and of all so far; the lowest total goes next
        std::unordered_map<std::uint32_t, std::uint32_t> met;  // by local state
        std::priority_queue<Waiting, std::vector<Waiting>, std::greater<>> waiting;
    };

    Situation situation_of(const std::uint32_t* state) const {
        Situation situation;
        situation.crashes = m_model.crashes_spent(state);
        for (std::uint32_t node = 0; node < m_model.nodes(); ++node) {
            const LocalState& local = m_model.local(state, node);
            situation.deeds |= local.deeds;
            situation.ready += (local.deeds & (said_yes | said_read_only)) != 0;
            situation.committed += (local.deeds & did_commit) != 0;
            situation.aborted += (local.deeds & did_abort) != 0;
            situation.down += !local.core;
        }
        return situation;
    }

    // After an abort, most traces only propagate it.
    static std::uint64_t price_of(const Situation& situation) {
        const bool committed = (situation.deeds & (did_commit | led_commit | told_commit)) != 0;
        const bool aborted = (situation.deeds & (did_abort | led_abort | told_abort)) != 0;
        const std::uint64_t unlikely = 1 + situation.crashes;
        return (aborted && !committed ? 8 : committed ? 1 : 2) * unlikely * unlikely;
    }

    // A step is cheap if it is taken by the same node as the previous step.
    std::uint32_t cost_of(std::uint32_t from, std::uint32_t action) const {
        if (from == StateSet::none) return 0;
        return ClusterModel::unpack(action).node == ClusterModel::unpack(m_seen.action(from)).node ? 1 : 3;
    }

    Waiting next_in_turn() {
        auto turn = m_turns.extract(m_turns.begin());
        Share& share = m_shares.at(turn.value().second);
        const Waiting next = share.waiting.top();
        share.waiting.pop();
        turn.value().first = share.paid += share.price;
        if (!share.waiting.empty()) m_turns.insert(std::move(turn));
        return next;
    }

    void take(std::uint32_t from, std::uint32_t cost) {
        for (std::size_t i = 0; i < m_next.size(); ++i) {
            const auto [id, fresh] = m_seen.insert(m_next.state(i), from, m_next.action(i));
            if (!fresh) continue;
            m_found.invariant = m_model.violated(m_seen.state(id));
            if (!m_found.invariant.empty()) {
                m_found.trace_steps = shortened(m_model, m_seen.path(id), m_found.invariant);
                return;
            }
            const Situation situation = situation_of(m_seen.state(id));
            Share& share = m_shares[situation];
            share.price = price_of(situation);
            if (share.waiting.empty()) m_turns.emplace(share.paid, situation);
            const std::uint32_t met = share.met[m_seen.state(id)[2 + ClusterModel::unpack(m_next.action(i)).node]]++;
            share.waiting.push({met, cost + cost_of(from, m_next.action(i)), id});
        }
    }

    ClusterModel& m_model;
    StateSet m_seen;
    Successors m_next;
    std::map<Situation, Share> m_shares;
    std::set<std::pair<std::uint64_t, Situation>> m_turns;  // situations with queued states, ordered by `paid`
    LikelyTrace m_found;
};

}  // namespace

LikelyTrace search_likely_traces(ClusterModel& model, const Bounds& bounds, const std::function<bool()>& goes_on) {
    return LikelySearch(model).go(bounds, goes_on);
}

}  // namespace indoubt::simulation::explore
