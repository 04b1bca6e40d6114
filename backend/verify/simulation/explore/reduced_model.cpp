// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/reduced_model.h"

#include <algorithm>
#include <array>

#include "base/check.h"

namespace indoubt::simulation::explore {
namespace {

constexpr std::uint32_t one_crash = 1, one_restart = 16, one_order = 256;  // as ClusterModel packs its budget
constexpr std::size_t words_max = 64;

bool has(const std::uint32_t* mask, std::uint32_t bit) { return (mask[bit / 32] >> (bit % 32) & 1) != 0; }
void put(std::uint32_t* mask, std::uint32_t bit) { mask[bit / 32] |= 1u << (bit % 32); }

}  // namespace

bool ReducedModel::fits(const Quotient& quotient) { return quotient.node_of.size() < 0x10000 && (quotient.messages + 31) / 32 + (quotient.nodes + 1) / 2 + 1 <= words_max; }

ReducedModel::ReducedModel(ClusterModel& model, Quotient&& quotient, const Reductions& reductions)
    : m_model(model), m_reductions(reductions), m_q(std::move(quotient)), m_symmetry(reductions.symmetry ? symmetry_of(model, m_q) : Symmetry{}),
      m_mask_words((m_q.messages + 31) / 32), m_local_words((m_q.nodes + 1) / 2) {
    INDOUBT_CHECK(!model.setup().accurate_detector, "a cluster whose messages are a set");
    INDOUBT_CHECK(fits(m_q), "states that fit their packing");
    for (const auto& set : m_q.sets) {
        Mask mask(m_mask_words, 0);
        for (const std::uint32_t message : set) put(mask.data(), message);
        m_set_masks.push_back(std::move(mask));
    }
    const std::size_t classes = m_q.node_of.size();
    m_unasked.assign(classes, Mask(m_mask_words, 0));
    m_speeches.resize(classes);
    for (std::uint32_t it = 0; it < classes; ++it) {
        for (const ClassEdge& edge : m_q.deliveries[it])
            if (says(edge, it)) m_speeches[it].push_back({edge.message, edge.sends});
        for (const ClassEdge& edge : m_q.own[it])
            if (edge.kind == EdgeKind::free && says(edge, it))
                for (std::uint32_t word = 0; word < m_mask_words; ++word) m_unasked[it][word] |= m_set_masks[edge.sends][word];
    }
    for (std::uint32_t level = 0; level < 4; ++level) m_live[level] = live_messages(m_q, level);
}

bool ReducedModel::elects(const std::uint32_t* state) const {
    std::uint32_t up_nodes = 0;
    bool any = false;
    for (std::uint32_t node = 0; node < m_q.nodes; ++node) {
        any = any || m_q.elects[klass(state, node)];
        if (up(state, node) && m_model.keeps(deeds(state, node))) up_nodes |= 1u << node;
    }
    return any && m_model.quorum_up(up_nodes);
}

std::uint32_t ReducedModel::klass(const std::uint32_t* state, std::uint32_t node) const {
    return state[m_mask_words + node / 2] >> (16 * (node % 2)) & 0xffff;
}

void ReducedModel::set_klass(std::uint32_t* state, std::uint32_t node, std::uint32_t klass) const {
    std::uint32_t& word = state[m_mask_words + node / 2];
    const std::uint32_t shift = 16 * (node % 2);
    word = (word & ~(0xffffu << shift)) | klass << shift;
}

// Adds messages, and returns a bit for each node to which one of them is new.
std::uint32_t ReducedModel::send(std::uint32_t* state, const Mask& messages) const {
    std::uint32_t nodes = 0;
    for (std::uint32_t word = 0; word < m_mask_words; ++word) {
        for (std::uint32_t fresh = messages[word] & ~state[word]; fresh != 0; fresh &= fresh - 1) nodes |= 1u << m_q.addressee[32 * word + static_cast<std::uint32_t>(__builtin_ctz(fresh))];
        state[word] |= messages[word];
    }
    return nodes;
}

// Takes as said what can be said by now, and drops what is dead. Only `stirred` nodes, a bit for each, can have something new to say.
void ReducedModel::settle(std::uint32_t* state, std::uint32_t stirred) const {
    while (m_reductions.said && stirred != 0) {
        const std::uint32_t it = klass(state, static_cast<std::uint32_t>(__builtin_ctz(stirred)));
        stirred &= stirred - 1;
        stirred |= send(state, m_unasked[it]);
        for (const Speech& speech : m_speeches[it])
            if (has(state, speech.message)) stirred |= send(state, m_set_masks[speech.sends]);
    }
    if (!m_reductions.dead_messages) return;
    const auto& live = m_live[level_of(state[words() - 1])];
    for (std::uint32_t word = 0; word < m_mask_words; ++word) {
        std::uint32_t kept = 0;
        for (std::uint32_t node = 0; node < m_q.nodes; ++node) kept |= live[klass(state, node)][word];
        state[word] &= kept;
    }
}

void ReducedModel::rename(const std::uint32_t* state, const Renaming& renaming, std::uint32_t* out) const {
    std::fill(out, out + m_mask_words, 0u);
    for (std::uint32_t word = 0; word < m_mask_words; ++word)
        for (std::uint32_t bits = state[word]; bits != 0; bits &= bits - 1) put(out, renaming.message[32 * word + static_cast<std::uint32_t>(__builtin_ctz(bits))]);
    std::fill(out + m_mask_words, out + m_mask_words + m_local_words, 0u);
    for (std::uint32_t node = 0; node < m_q.nodes; ++node) set_klass(out, renaming.node[node], renaming.klass[klass(state, node)]);
    out[words() - 1] = state[words() - 1];
}

void ReducedModel::arrange(std::uint32_t* state) const {
    std::array<std::uint32_t, words_max> least, other;
    std::copy(state, state + words(), least.begin());
    for (std::size_t i = 1; i < m_symmetry.renamings.size(); ++i) {
        rename(state, m_symmetry.renamings[i], other.data());
        if (std::lexicographical_compare(other.begin(), other.begin() + static_cast<std::ptrdiff_t>(words()), least.begin(), least.begin() + static_cast<std::ptrdiff_t>(words()))) std::copy(other.begin(), other.begin() + static_cast<std::ptrdiff_t>(words()), least.begin());
    }
    std::copy(least.begin(), least.begin() + static_cast<std::ptrdiff_t>(words()), state);
}

std::uint32_t ReducedModel::orbit(const std::uint32_t* state) const {
    std::uint32_t same = 0;
    std::array<std::uint32_t, words_max> other;
    const auto group = static_cast<std::uint32_t>(std::max<std::size_t>(m_symmetry.renamings.size(), 1));
    for (const Renaming& renaming : m_symmetry.renamings) {
        rename(state, renaming, other.data());
        if (std::equal(state, state + words(), other.begin())) ++same;
    }
    return group / std::max(same, 1u);
}

void ReducedModel::initial(Successors& out) {
    std::uint32_t* state = out.add(0);
    std::fill(state, state + words(), 0u);
    for (const std::uint32_t message : m_q.initially_sent) put(state, message);
    for (std::uint32_t node = 0; node < m_q.nodes; ++node) set_klass(state, node, m_q.initial[node]);
    state[words() - 1] = m_model.setup().crashes * one_crash + m_model.setup().restarts * one_restart + (m_model.setup().watched ? one_order : 0);
    settle(state, (1u << m_q.nodes) - 1);
    arrange(state);
}

std::vector<std::uint32_t> ReducedModel::image(const std::uint32_t* exact, const std::function<std::uint32_t(std::uint32_t)>& klass_of) const {
    std::vector<std::uint32_t> state(words(), 0);
    for (const std::uint32_t message : m_model.under_way(exact))
        if (const std::uint32_t it = m_q.class_of_message[message]; it != 0) put(state.data(), it - 1);
    for (std::uint32_t node = 0; node < m_q.nodes; ++node) set_klass(state.data(), node, klass_of(exact[2 + node]));
    state.back() = exact[1];
    settle(state.data(), (1u << m_q.nodes) - 1);
    arrange(state.data());
    return state;
}

void ReducedModel::move(const std::uint32_t* state, std::uint32_t action, std::uint32_t node, const ClassEdge& edge, std::uint32_t budget, Successors& out) const {
    const std::size_t before = out.size();
    std::uint32_t* next = out.add(action);
    std::copy(state, state + words(), next);
    const std::uint32_t stirred = send(next, m_set_masks[edge.sends]) | 1u << node;
    set_klass(next, node, edge.next);
    next[words() - 1] = budget;
    settle(next, stirred);
    arrange(next);
    if (std::equal(next, next + words(), state)) out.drop(before);
}

void ReducedModel::successors(const std::uint32_t* state, Successors& out) {
    std::array<std::uint32_t, words_max> from;  // `out` may move what it holds
    std::copy(state, state + words(), from.begin());
    const std::uint32_t budget = from[words() - 1];
    for (std::uint32_t node = 0; node < m_q.nodes; ++node) {
        const std::uint32_t it = klass(from.data(), node);
        for (const ClassEdge& edge : m_q.deliveries[it])
            if (has(from.data(), edge.message) && !says(edge, it)) move(from.data(), pack_action({Move::deliver, node, edge.message}), node, edge, budget, out);
        for (std::uint32_t i = 0; i < m_q.own[it].size(); ++i) {
            const ClassEdge& edge = m_q.own[it][i];
            std::uint32_t left = budget;
            if ((edge.kind == EdgeKind::crash || edge.kind == EdgeKind::sync_lazy) && budget % 16 == 0) continue;
            if (edge.kind == EdgeKind::restart && budget / 16 % 16 == 0) continue;
            if (edge.kind == EdgeKind::abort_order || edge.kind == EdgeKind::refuse_order) {
                const std::uint32_t order = pack_action({Move::order, node, edge.kind == EdgeKind::abort_order ? 1u : 0u});
                if (budget >= one_order) move(from.data(), order, node, edge, budget - one_order, out);
                continue;
            }
            if (edge.kind == EdgeKind::free && says(edge, it)) continue;
            if (edge.kind == EdgeKind::crash) left -= one_crash;
            if (edge.kind == EdgeKind::restart) left -= one_restart;
            const Move kind = edge.kind == EdgeKind::crash ? Move::crash : edge.kind == EdgeKind::restart ? Move::restart : Move::timer;
            move(from.data(), pack_action({kind, node, i}), node, edge, left, out);
        }
    }
}

std::string ReducedModel::violated(const std::uint32_t* state) {
    std::array<std::uint32_t, 16> all{};
    for (std::uint32_t node = 0; node < m_q.nodes; ++node) all[node] = deeds(state, node);
    return m_model.broken_by(all.data());
}

}  // namespace indoubt::simulation::explore
