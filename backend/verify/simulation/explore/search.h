// SPDX-License-Identifier: GPL-3.0-or-later
// Explicit-state search, breadth first: every reachable state of a model once, and for a violation a shortest way to it.
// A model is anything with states of a fixed number of 32-bit words: the real cores (cluster_model.h), or a specification
// that checks this search itself (tests/verify/simulation/spec_models.h). It uses two cores, and its results do not depend on their timing.
// `progress` may cancel, and is called on the thread that searches.
#pragma once
#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/text.h"
#include "verify/simulation/explore/state_set.h"

namespace indoubt::simulation::explore {

// What a step can lead to: rows of one state each, with the action's number (meaningful to the model alone).
class Successors {
  public:
    explicit Successors(std::size_t words) : m_words(words) {}
    void clear() { m_rows.clear(); m_actions.clear(); }
    // Room for one more state, filled by the caller.
    std::uint32_t* add(std::uint32_t action) {
        m_actions.push_back(action);
        m_rows.resize(m_rows.size() + m_words);
        return m_rows.data() + m_rows.size() - m_words;
    }
    // Takes back all but the first so many.
    void drop(std::size_t size) {
        m_actions.resize(size);
        m_rows.resize(size * m_words);
    }
    std::size_t size() const { return m_actions.size(); }
    const std::uint32_t* state(std::size_t i) const { return m_rows.data() + i * m_words; }
    std::uint32_t action(std::size_t i) const { return m_actions[i]; }

  private:
    std::size_t m_words;
    std::vector<std::uint32_t> m_rows, m_actions;
};

class Model {
  public:
    virtual ~Model() = default;
    virtual std::size_t words() const = 0;
    virtual void initial(Successors& out) = 0;
    // Adds to what `out` holds.
    virtual void successors(const std::uint32_t* state, Successors& out) = 0;
    // True: two threads may ask for successors at once. Else only the thread that searches calls the model.
    virtual bool concurrent() const { return false; }
    // The invariant this state breaks; empty: none.
    virtual std::string violated(const std::uint32_t* state) = 0;
    // Memory of the model's own tables, for the bound below.
    virtual std::uint64_t memory_bytes() const { return 0; }
};

struct Bounds {
    std::uint64_t states_max = 400'000'000;
    std::uint64_t memory_bytes_max = 20ull << 30;
    std::size_t violations_max = 1;  // the search ends once so many were found
    // Asked now and then with the number of states so far. True ends the search: a violation is known, and no nearer one is worth more time.
    std::function<bool(std::uint64_t)> known_broken = {};
};

// An exploration may first ask what single nodes could do at all, and what of it makes a difference; then `states` are theirs and
// `generated` their steps.
enum class Stage : std::uint8_t { nodes, likeness, states, blocking };
struct Progress {
    std::uint64_t states = 0, generated = 0, waiting = 0, memory_bytes = 0;
    std::uint32_t depth = 0;
    Stage stage = Stage::states;
};
using Teller = std::function<bool(const Progress&)>;  // false cancels

// Passes on what it is told at most ten times a second.
class Patient {
  public:
    explicit Patient(const Teller& teller) : m_teller(teller) {}
    bool tell(const Progress& progress) {
        if (!m_teller) return true;
        const auto now = std::chrono::steady_clock::now();
        if (now - m_last < std::chrono::milliseconds(100)) return true;
        m_last = now;
        return m_teller(progress);
    }

  private:
    const Teller& m_teller;
    std::chrono::steady_clock::time_point m_last = std::chrono::steady_clock::now();
};

struct Found {
    std::string invariant;
    std::uint32_t state = 0;
    std::vector<std::uint32_t> actions;  // a shortest way
};

struct Report {
    std::uint64_t states = 0;     // distinct
    std::uint64_t generated = 0;  // transitions taken, to old and new states
    std::uint64_t memory_bytes = 0;
    std::uint32_t depth = 0;      // of the deepest state expanded
    double seconds = 0;
    bool complete = false;        // every reachable state was expanded
    bool cancelled = false;       // by `progress`
    Text stopped;                 // why it is not complete
    std::vector<Found> violations;
    void cancel() {
        cancelled = true;
        stopped = msg("cancelled");
    }
};

// `seen` keeps every state afterwards, for questions about all of them.
Report search(Model& model, const Bounds& bounds, StateSet& seen, const Teller& progress = {});

}  // namespace indoubt::simulation::explore
