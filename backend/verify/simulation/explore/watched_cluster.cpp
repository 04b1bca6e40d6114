// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/watched_cluster.h"

#include <algorithm>

#include "base/check.h"

namespace indoubt::simulation::explore {

WatchedCluster::WatchedCluster(const ClusterSetup& setup, bool memory) : m_memory(memory) { start(setup); }

void WatchedCluster::start(const ClusterSetup& setup) {
    m_shown.clear();
    m_sets.clear();
    m_numbers.clear();
    ClusterSetup watched = setup;
    watched.watched = true;
    m_cluster = std::make_unique<ClusterModel>(watched);
    m_cluster->start();  // which gives the payment its XID
    m_sights = std::make_unique<Sights>(m_cluster->shape(), m_cluster->xid());
}

bool WatchedCluster::reduce(std::uint64_t steps_max, std::uint64_t patient_steps_max, std::uint64_t memory_bytes_max,
                            const Teller& progress) {
    const ClusterSetup exact = m_cluster->setup();
    if (exact.accurate_detector || exact.faults > 0) return true;
    ClusterSetup patient = exact;
    patient.patient = true;
    for (const auto& [setup, steps] : {std::pair(exact, steps_max), std::pair(patient, patient_steps_max)}) {
        start(setup);
        Closure closure = close(*m_cluster, steps, memory_bytes_max, progress);
        if (closure.cancelled) return false;
        if (!closure.finished) continue;
        for (std::size_t state = 0; state < closure.local.size(); ++state) closure.marks[state] = shown_by(closure.local[state]);
        Quotient quotient = quotient_of(closure, progress);
        if (quotient.nodes == 0) return false;
        if (!ReducedModel::fits(quotient)) continue;
        m_class.resize(m_cluster->local_states());
        for (std::size_t state = 0; state < closure.local.size(); ++state) m_class[closure.local[state]] = quotient.class_of_state[state];
        m_reduced = std::make_unique<ReducedModel>(*m_cluster, std::move(quotient), Reductions{.symmetry = false});
        return true;
    }
    start(exact);
    return true;
}

Model& WatchedCluster::model() {
    if (m_reduced) return *m_reduced;
    return *m_cluster;
}

std::uint32_t WatchedCluster::deeds(const std::uint32_t* state, std::uint32_t node) const {
    return m_reduced ? m_reduced->deeds(state, node) : m_cluster->deeds(state[2 + node]);
}

std::uint32_t WatchedCluster::shows(const std::uint32_t* state, std::uint32_t node) {
    return m_reduced ? m_reduced->quotient().marks[m_reduced->klass(state, node)] : shown_by(state[2 + node]);
}

std::uint32_t WatchedCluster::shown_by(std::uint32_t local) {
    if (local >= m_shown.size()) m_shown.resize(m_cluster->local_states(), StateSet::none);
    if (m_shown[local] == StateSet::none) {
        const auto number = static_cast<std::uint32_t>(m_sets.size());
        const auto [at, fresh] = m_numbers.try_emplace(m_sights->of(m_cluster->local_state(local), m_memory), number);
        if (fresh) m_sets.push_back(&at->first);
        m_shown[local] = at->second;
    }
    return m_shown[local];
}

std::vector<std::uint32_t> WatchedCluster::trace_to(const StateSet& seen, std::uint32_t id) {
    if (!m_reduced) return seen.path(id);
    std::vector<std::uint32_t> through, trace_steps;
    for (; seen.parent(id) != StateSet::none; id = seen.parent(id)) through.push_back(id);
    std::vector<std::uint32_t> state = m_cluster->start();
    for (auto next = through.rbegin(); next != through.rend(); ++next) go_on_to(seen.state(*next), state, trace_steps);
    return trace_steps;
}

// One step of the reduced search corresponds to one step of the cluster, preceded by steps that the reduced search does not see. In those,
// nodes send the messages that the reduction treated as already sent.
void WatchedCluster::go_on_to(const std::uint32_t* target, std::vector<std::uint32_t>& state, std::vector<std::uint32_t>& trace_steps) {
    const auto image = [this](const std::uint32_t* exact) {
        return m_reduced->image(exact, [this](std::uint32_t local) { return m_class[local]; });
    };
    const std::vector<std::uint32_t> here = image(state.data());
    StateSet alike(m_cluster->words());
    alike.insert(state.data(), StateSet::none, 0);
    Successors next(m_cluster->words());
    for (std::uint32_t id = 0; id < alike.size(); ++id) {
        next.clear();
        m_cluster->successors(alike.state(id), next);
        for (std::size_t i = 0; i < next.size(); ++i) {
            const std::vector<std::uint32_t> there = image(next.state(i));
            if (there == here) alike.insert(next.state(i), id, next.action(i));
            if (!std::equal(there.begin(), there.end(), target)) continue;
            for (const std::uint32_t action : alike.path(id)) trace_steps.push_back(action);
            trace_steps.push_back(next.action(i));
            state.assign(next.state(i), next.state(i) + m_cluster->words());
            return;
        }
    }
    INDOUBT_CHECK(false, "the cluster can take every step of its reduced search");
}

}  // namespace indoubt::simulation::explore
