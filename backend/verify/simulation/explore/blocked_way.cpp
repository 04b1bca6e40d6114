// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/blocked_way.h"

#include <algorithm>

#include "verify/simulation/explore/way.h"

namespace indoubt::simulation::explore {
namespace {

class Finder {
  public:
    Finder(ClusterModel& model, std::vector<Blocking>& who, const Teller& progress) : m_model(model), m_who(who), m_progress(progress), m_seen(model.words()) {}

    void run(std::uint32_t states_max) {
        Successors next(m_model.words());
        m_seen.insert(m_model.start().data(), StateSet::none, 0);
        for (std::uint32_t id = 0; id < m_seen.size() && m_seen.size() < states_max && !all_shown(); ++id) {
            if (!m_progress.tell({m_seen.size(), 0, id, m_seen.memory_bytes(), 0, Stage::blocking})) return;
            look_at(id);
            next.clear();
            m_model.successors(m_seen.state(id), next);
            for (std::size_t i = 0; i < next.size(); ++i) m_seen.insert(next.state(i), id, next.action(i));
        }
    }

  private:
    using State = std::vector<std::uint32_t>;
    enum class End : std::uint8_t { decides, never, unclear };

    bool all_shown() const { return std::all_of(m_who.begin(), m_who.end(), [](const Blocking& one) { return !one.steps.empty(); }); }
    bool up(const std::uint32_t* state, std::uint32_t node) const { return m_model.local(state, node).core.has_value(); }
    bool waits(const std::uint32_t* state, std::uint32_t node) const { return up(state, node) && in_doubt(m_model.local(state, node).deeds) && !m_model.elects(state); }

    void look_at(std::uint32_t id) {
        const State state(m_seen.state(id), m_seen.state(id) + m_model.words());
        bool any_down = false;
        for (std::uint32_t node = 0; node < m_model.nodes(); ++node) any_down = any_down || !up(state.data(), node);
        if (!any_down) return;  // whatever was said may still arrive
        for (std::uint32_t node = 0; node < m_model.nodes(); ++node) {
            const std::string name = m_model.node(node).name();
            const auto open = [&](const Blocking& one) { return one.who == name && one.steps.empty(); };
            if (!waits(state.data(), node) || std::none_of(m_who.begin(), m_who.end(), open) || end_of(state, node) != End::never) continue;
            const Text freed = freed_by(state, node);
            for (Blocking& one : m_who)
                if (open(one) && one.freed_by == freed) show(one, m_seen.path(id));
        }
    }

    // Whether deliveries, time-outs, votes and syncs alone can lead to its decision.
    End end_of(const State& from, std::uint32_t node) {
        constexpr std::uint32_t most = 20'000;
        StateSet reached(m_model.words());
        reached.insert(from.data(), StateSet::none, 0);
        Successors next(m_model.words());
        for (std::uint32_t id = 0; id < reached.size(); ++id) {
            if (reached.size() > most) return End::unclear;
            if (!waits(reached.state(id), node)) return End::decides;
            next.clear();
            m_model.successors(reached.state(id), next);
            for (std::size_t i = 0; i < next.size(); ++i) {
                const Move move = ClusterModel::unpack(next.action(i)).move;
                if (move != Move::crash && move != Move::restart) reached.insert(next.state(i), id, next.action(i));
            }
        }
        return End::never;
    }

    Text freed_by(const State& state, std::uint32_t who) {
        Successors next(m_model.words());
        m_model.successors(state.data(), next);
        std::vector<std::uint32_t> frees;
        bool restarts = false;
        for (std::size_t i = 0; i < next.size(); ++i) {
            const Action action = ClusterModel::unpack(next.action(i));
            if (action.move != Move::restart) continue;
            restarts = true;
            if (end_of(State(next.state(i), next.state(i) + m_model.words()), who) == End::decides) frees.push_back(action.node);
        }
        return freeing_words(frees, restarts, [&](std::uint32_t node) { return m_model.node(node).name(); });
    }

    void show(Blocking& one, const std::vector<std::uint32_t>& way) {
        one.steps = way_words(m_model, way);
        one.scenario = scenario_text(m_model, way, one.who + " is blocked");
    }

    ClusterModel& m_model;
    std::vector<Blocking>& m_who;
    Patient m_progress;
    StateSet m_seen;
};

}  // namespace

void show_ways(const ClusterSetup& setup, std::vector<Blocking>& who, std::uint32_t states_max, const Teller& progress) {
    if (who.empty()) return;
    ClusterSetup patient = setup;
    patient.patient = !setup.accurate_detector;
    ClusterModel model(patient);
    Finder(model, who, progress).run(states_max);
}

}  // namespace indoubt::simulation::explore
