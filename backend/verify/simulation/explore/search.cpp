// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/search.h"

#include <algorithm>
#include <chrono>

#include "base/text.h"
#include "verify/simulation/explore/helper_thread.h"

namespace indoubt::simulation::explore {
namespace {

// States with consecutive ids, and what they lead to.
struct Stretch {
    explicit Stretch(std::size_t words) : next(words) {}
    std::uint32_t first = 0;
    std::vector<std::uint32_t> rows;  // copies: the set of states grows while they are expanded
    Successors next;
    std::vector<std::uint32_t> ends;  // by state: where its successors end in `next`
};
using Stretches = std::vector<Stretch>;

// One core expands a batch of states while the other files the successors of the batch before. States get their ids in the order that
// a single thread would give them, and the bounds are looked at between batches, so no result depends on timing.
class Run {
  public:
    Run(Model& model, const Bounds& bounds, StateSet& seen, const Teller& progress)
        : m_model(model), m_bounds(bounds), m_seen(seen), m_progress(progress), m_words(model.words()),
          m_expanding(model.concurrent() ? 8 : 1, Stretch(m_words)), m_filing(m_expanding) {}

    Report go() {
        const auto began = std::chrono::steady_clock::now();
        Successors first(m_words);
        m_model.initial(first);
        for (std::size_t i = 0; i < first.size(); ++i) file(first, i, StateSet::none);
        judge();
        while (m_report.stopped.empty() && m_filed < m_seen.size() && goes_on()) {
            const bool files = m_filed < m_expanded;
            const std::uint32_t filed = m_expanded;
            const std::size_t pieces = hand_out();
            m_second.share(pieces + (files ? 1 : 0), [&](std::size_t piece) { piece < pieces ? expand(m_expanding[piece]) : file_batch(); });
            std::swap(m_expanding, m_filing);
            m_filed = filed;
            judge();
        }
        m_report.complete = m_report.stopped.empty();
        if (!m_stopped_at_violation) {
            m_report.states = m_seen.size();
            m_report.generated = m_generated;
            m_report.depth = depth_of(m_filed - 1);
        }
        m_report.memory_bytes = m_seen.memory_bytes() + m_model.memory_bytes();
        m_report.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
        return std::move(m_report);
    }

  private:
    static constexpr std::uint32_t batch = 1024;

    // Breadth first: ids are in order of discovery, so the next to expand are the next ids. Returns how many stretches have work.
    std::size_t hand_out() {
        const std::uint32_t end = std::min(m_seen.size(), (m_expanded / batch + 1) * batch);
        const std::uint32_t length = batch / static_cast<std::uint32_t>(m_expanding.size());
        std::size_t pieces = 0;
        for (Stretch& stretch : m_expanding) {
            stretch.first = m_expanded;
            stretch.rows.clear();
            stretch.next.clear();
            stretch.ends.clear();
            for (; m_expanded < std::min(end, stretch.first + length); ++m_expanded)
                stretch.rows.insert(stretch.rows.end(), m_seen.state(m_expanded), m_seen.state(m_expanded) + m_words);
            if (!stretch.rows.empty()) ++pieces;
        }
        return pieces;
    }

    void expand(Stretch& stretch) {
        for (std::size_t at = 0; at < stretch.rows.size(); at += m_words) {
            m_model.successors(stretch.rows.data() + at, stretch.next);
            stretch.ends.push_back(static_cast<std::uint32_t>(stretch.next.size()));
        }
    }

    void file_batch() {
        for (const Stretch& stretch : m_filing) {
            std::size_t i = 0;
            for (std::uint32_t state = 0; state < stretch.ends.size(); ++state)
                for (; i < stretch.ends[state]; ++i) file(stretch.next, i, stretch.first + state);
        }
    }

    void file(const Successors& next, std::size_t i, std::uint32_t from) {
        ++m_generated;
        if (m_seen.insert(next.state(i), from, next.action(i)).fresh) m_fresh.push_back(m_generated);
    }

    // The figures of a search that ends with a violation are those at that state, whatever else its batch has found.
    void judge() {
        const auto first = static_cast<std::uint32_t>(m_seen.size() - m_fresh.size());
        for (std::uint32_t id = first; id < m_seen.size(); ++id) {
            std::string broken = m_model.violated(m_seen.state(id));
            if (broken.empty()) continue;
            m_report.violations.push_back({std::move(broken), id, m_seen.path(id)});
            if (m_report.violations.size() < m_bounds.violations_max) continue;
            m_stopped_at_violation = true;
            m_report.stopped = msg("a violation was found");
            m_report.states = id + 1;
            m_report.generated = m_fresh[id - first];
            m_report.depth = depth_of(m_seen.parent(id));
            break;
        }
        m_fresh.clear();
    }

    std::uint32_t depth_of(std::uint32_t id) const { return id == StateSet::none ? 0 : static_cast<std::uint32_t>(m_seen.path(id).size()); }

    bool goes_on() {
        if (m_filed / batch == m_looked) return true;
        m_looked = m_filed / batch;
        const std::uint64_t memory = m_seen.memory_bytes() + m_model.memory_bytes();
        if (m_seen.size() >= m_bounds.states_max) m_report.stopped = msg("the limit of %1 states was reached", m_bounds.states_max);
        else if (memory >= m_bounds.memory_bytes_max) m_report.stopped = msg("the limit of %1 MiB was reached", m_bounds.memory_bytes_max >> 20);
        else if (m_bounds.known_broken && m_bounds.known_broken(m_seen.size())) m_report.stopped = msg("a guided search found a violation");
        else if (!m_progress.tell({m_seen.size(), m_generated, m_seen.size() - m_filed, memory, depth_of(m_filed)})) m_report.cancel();
        return m_report.stopped.empty();
    }

    Model& m_model;
    const Bounds& m_bounds;
    StateSet& m_seen;
    Patient m_progress;
    const std::size_t m_words;
    Stretches m_expanding, m_filing;
    std::uint32_t m_expanded = 0, m_filed = 0;  // states before these have been expanded; their successors have been filed
    std::uint32_t m_looked = 0;                 // after so many batches the bounds were last looked at
    std::uint64_t m_generated = 0;
    std::vector<std::uint64_t> m_fresh;  // for each state that is not judged yet: how many were generated by then
    bool m_stopped_at_violation = false;
    Report m_report;
    SecondCore m_second;
};

}  // namespace

Report search(Model& model, const Bounds& bounds, StateSet& seen, const Teller& progress) {
    return Run(model, bounds, seen, progress).go();
}

}  // namespace indoubt::simulation::explore
