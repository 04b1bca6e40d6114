// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/run.h"

#include <chrono>

#include "base/text.h"
#include "engine/commit/machine.h"
#include "verify/simulation/explore/blocked_way.h"
#include "verify/simulation/explore/heard_model.h"
#include "verify/simulation/explore/judged.h"
#include "verify/simulation/explore/saga_search.h"
#include "verify/simulation/explore/scout.h"
#include "verify/simulation/explore/wrong_balance.h"

namespace indoubt::simulation::explore {

namespace {

base::Result<> fits(const ExploreOptions& options) {
    const ClusterSetup& setup = options.setup;
    if (auto protocol = commit::find_protocol(setup.protocol.name); !protocol) return base::invalid_argument("--protocol: " + protocol.error().message);
    if (setup.participants < 1 || setup.participants > 6) return base::invalid_argument(base::verbatim("--participants: 1 to 6"));
    if (setup.faults > 2) return base::invalid_argument(base::verbatim("--faults: 0 to 2"));
    if (setup.crashes > 15) return base::invalid_argument(base::verbatim("--crashes: 0 to 15"));
    if (setup.restarts > 15) return base::invalid_argument(base::verbatim("--restarts: 0 to 15"));
    if (setup.colocated && setup.participants < setup.faults + 1) return base::invalid_argument(base::verbatim("--colocated: each of the F+1 active acceptors or replicas needs a participant's node"));
    if (setup.read_only_votes && (setup.readers < 1 || setup.readers > setup.participants)) return base::invalid_argument(base::verbatim("--readers: 1 to the number of participants"));
    if (options.partitions && setup.accurate_detector)
        return base::invalid_argument(base::verbatim("--partitions: an accurate failure detector assumes that there are no partitions; "
                                                     "use only one of the two options"));
    return base::Ok{};
}

std::vector<Text> assumptions_of(const ClusterSetup& setup) {
    std::vector<Text> list;
    const std::string votes = std::string("YES") + (setup.no_votes ? ", NO" : "") + (setup.read_only_votes && setup.participants == 1 ? ", READ-ONLY" : "");
    list.push_back(setup.slow_timers ? msg("one payment; possible votes: %1; votes may be late, and other timers expire only when no "
                                           "message is in flight", votes)
                                     : msg("one payment; possible votes: %1; timers may expire at any time", votes));
    if (setup.read_only_votes && setup.participants > 1)
        list.push_back(setup.readers == 1 ? msg("the last branch is read-only: it votes READ-ONLY instead of YES") : msg("the last %1 branches are read-only: they vote READ-ONLY instead of YES", setup.readers));
    list.push_back(msg("a crash may keep any prefix of the unsynced records; a restart replays the log"));
    if (setup.accurate_detector) {
        list.push_back(msg("failure reports are accurate, links are reliable and FIFO, and a site's messages arrive before its failure "
                           "is reported; no partitions or duplicates"));
    } else {
        list.push_back(msg("messages may be lost, duplicated, delayed or reordered, which covers every network partition"));
    }
    if (setup.lying_disks) list.push_back(msg("OUTSIDE THE FAULT MODEL: a crash may lose a record that was reported as synced"));
    return list;
}

std::vector<std::string> names_of(const ClusterModel& model) {
    std::vector<std::string> names;
    for (std::uint32_t node = 0; node < model.nodes(); ++node) names.push_back(model.node(node).name());
    return names;
}

void put(Blocked&& blocked, Exploration& result) {
    if (!blocked.finished) return;
    result.classified = true;
    result.blocked_states = blocked.states;
    result.beyond_states = blocked.beyond;
    result.blocking = std::move(blocked.who);
}

void search_exactly(ClusterModel& model, const ExploreOptions& options, const Scout& scout, Exploration& result, const Teller& progress) {
    StateSet seen(model.words());
    Bounds bounds = options.bounds;
    bounds.known_broken = [&](std::uint64_t states) { return states >= options.near_states_max && scout.finding(); };
    result.report = search(model, bounds, seen, progress);
    for (const Found& found : result.report.violations) {
        result.violations.push_back(violation_of(model, base::term(found.invariant), found.actions));
        result.violations.back().shortest = result.violations.size() == 1;
    }
    if (result.violations.empty() && !result.report.complete && !result.report.cancelled && scout.finding()) {
        result.violations.push_back(scout.finding()->violation);
        result.likely_states = scout.finding()->states;
    }
    if (!options.classify || !result.report.complete) return;
    put(classify_blocking(model, seen, names_of(model), [&](const std::uint32_t* state, std::uint32_t node) {
            const LocalState& local = model.local(state, node);
            if (!local.core || !in_doubt(local.deeds)) return Stand::settled;
            return model.elects(state) ? Stand::beyond : Stand::waits;
        }, progress), result);
}

void describe(const Quotient& quotient, const Symmetry& symmetry, std::size_t states, std::size_t messages, Exploration& result) {
    result.reductions.push_back(msg("%1 node states merged into %2 equivalence classes, and %3 messages into %4", states, quotient.node_of.size(), messages, quotient.messages));
    result.reductions.push_back(msg("messages that the recipient will always ignore are dropped; messages that a node can send without "
                                    "changing state count as sent"));
    for (const auto& alike : symmetry.alike) result.reductions.push_back(msg("symmetric nodes: %1", base::join(alike)));
    for (const auto& refused : symmetry.refused) result.reductions.push_back(refused);
}

bool cancelled(Exploration& result) {
    result.report.cancel();
    result.reduced = true;
    return true;
}

// Who is blocked is asked of single states, so they are searched one by one, as far as there is room. False: that has found a violation
// which the other search did not see; nothing but the exact one can say who is right.
bool search_singly(ClusterModel& model, const Quotient& quotient, const ExploreOptions& options, Exploration& result, const Teller& progress) {
    constexpr std::uint64_t states_max = 20'000'000;
    if (!ReducedModel::fits(quotient)) return true;
    Bounds bounds = options.bounds;
    bounds.states_max = std::min(bounds.states_max, states_max);
    Reductions reductions;
    reductions.symmetry = options.symmetry;
    ReducedModel reduced(model, Quotient(quotient), reductions);
    StateSet seen(reduced.words());
    const Report report = search(reduced, bounds, seen, progress);
    if (!report.violations.empty()) {
        result.report = report;
        return false;
    }
    if (!report.complete) return true;
    const bool renamed = !reduced.symmetry().alike.empty();
    for (std::uint32_t id = 0; renamed && id < seen.size(); ++id) result.states_unrenamed += reduced.orbit(seen.state(id));
    const auto stand = [](const ReducedModel& by) {
        return [&by](const std::uint32_t* state, std::uint32_t node) {
            if (!by.up(state, node) || !in_doubt(by.deeds(state, node))) return Stand::settled;
            return by.elects(state) ? Stand::beyond : Stand::waits;
        };
    };
    if (!renamed) {
        put(classify_blocking(reduced, seen, names_of(model), stand(reduced), progress), result);
    } else if (result.states_unrenamed < states_max) {
        reductions.symmetry = false;
        ReducedModel named(model, Quotient(quotient), reductions);
        StateSet all(named.words());
        if (search(named, options.bounds, all, progress).complete) put(classify_blocking(named, all, names_of(model), stand(named), progress), result);
    }
    result.report = report;
    result.reductions.push_back(msg("the state of each node is kept separately, to determine which nodes are blocked"));
    return true;
}

// False: too much to know beforehand, or a way must be found.
bool search_reduced(ClusterModel& model, const ExploreOptions& options, Exploration& result, const Teller& progress) {
    if (options.exact || options.setup.accurate_detector) {
        result.reductions.push_back(options.exact ? msg("off (exact search)") : msg("off (FIFO links)"));
        return false;
    }
    const Closure closure = close(model, options.closure_steps_max, options.bounds.memory_bytes_max / 2, progress);
    if (closure.cancelled) return cancelled(result);
    if (!closure.finished) {
        result.reductions.push_back(msg("off (the node states cannot be enumerated within %1 steps and half the memory)", options.closure_steps_max));
        return false;
    }
    std::size_t messages = 0;
    for (const auto& inbox : closure.inbox) messages += inbox.size();
    const Quotient quotient = quotient_of(closure, progress);
    if (quotient.nodes == 0) return cancelled(result);
    Reductions reductions;
    reductions.symmetry = options.symmetry;
    HeardModel heard(model, Quotient(quotient), reductions);
    StateSet seen(heard.words());
    result.report = search(heard, options.bounds, seen, progress);
    if (!result.report.violations.empty()) {
        result.reductions.push_back(msg("off (the reduced search found a violation, which was then traced without reduction)"));
        return false;
    }
    result.reduced = true;
    describe(quotient, heard.symmetry(), closure.node_of.size(), messages, result);
    result.reductions.push_back(msg("a search state is the set of sent messages together with the possible states of each node"));
    if (!options.classify || !result.report.complete || search_singly(model, quotient, options, result, progress)) return true;
    result.reduced = false;
    result.reductions = {msg("off (two reduced searches disagreed about a violation, so the search was repeated without reduction)")};
    return false;
}

// As search_reduced(), but it gives up once a likely way has broken something. How far it had come by then depends on timing, so nothing
// of it is kept.
bool search_reduced_beside(const Scout& scout, ClusterModel& model, const ExploreOptions& options, Exploration& result, const Teller& progress) {
    bool called_off = false;
    Exploration reduced = result;
    const bool done = search_reduced(model, options, reduced, [&](const Progress& now) {
        called_off = called_off || (progress && !progress(now));
        return !called_off && !scout.has_found();
    });
    const bool proved = done && reduced.report.complete && !scout.has_found();
    const bool exact_anyway = options.exact || options.setup.accurate_detector;
    if (proved || called_off || exact_anyway || !scout.finding()) {
        result = std::move(reduced);
        return done;
    }
    result.reductions.push_back(msg("off (a guided search found a violation, which was then traced without reduction)"));
    return false;
}

void prove_advisor(const ExploreOptions& options, Exploration& result, const std::function<bool(const Progress&)>& progress) {
    Bounds bounds = options.bounds;
    bounds.states_max = options.advisor_states_max;
    if (options.advisor_states_max == 0) result.advisor.why_not = "not requested";
    else if (options.setup.read_only_votes && options.setup.participants > 1 && options.setup.readers == options.setup.participants) result.advisor.why_not = "every branch is read-only, so the outcome has no effect";
    else if (!result.violations.empty()) result.advisor.why_not = "the protocol violates " + result.violations.front().invariant.english() + ", so no advice is safe";
    else if (result.report.cancelled) result.advisor.why_not = "cancelled";
    else result.advisor = check_advisor(options.setup, bounds, {.exact = !result.reduced}, commit::advise, progress);
}

}  // namespace

Violation violation_of(ClusterModel& model, const Text& invariant, const std::vector<std::uint32_t>& way) {
    return {invariant, way_words(model, way), way, leading_to_wrong_balance(scenario_text(model, way, invariant.english() + " is violated", true))};
}

base::Result<Exploration> explore(const ExploreOptions& asked, const Teller& progress) {
    if (auto fit = fits(asked); !fit) return fit.error();
    if (asked.saga) return explore_saga(*asked.saga, asked.setup.crashes, asked.bounds);
    ExploreOptions options = asked;
    // Such a detector knows how long a message may take, and so do the timers.
    options.setup.slow_timers = options.setup.accurate_detector;
    const auto began = std::chrono::steady_clock::now();
    Exploration result;
    result.assumptions = assumptions_of(options.setup);
    ClusterSetup setup = options.setup;
    setup.patient = !options.exact && !setup.accurate_detector;
    auto model = std::make_unique<ClusterModel>(setup);
    if (Scout scout(options); !search_reduced_beside(scout, *model, options, result, progress)) {
        const std::vector<Found> broken = std::move(result.report.violations);
        setup.patient = false;  // a shortest way may hand something over while the disk is busy
        model = std::make_unique<ClusterModel>(setup);  // what the other has looked at takes its room
        search_exactly(*model, options, scout, result, progress);
        if (!broken.empty() && result.violations.empty()) result.violations.push_back({base::term(broken.front().invariant), {}, {}, {}});
    }
    if (model->wanted_more_ballots())
        result.assumptions.push_back(msg("no ballot above %1 is started; if a node would start one and a quorum is up, no node counts "
                                         "as blocked", setup.max_ballot));
    if (model->spared_overtaking()) result.assumptions.push_back(msg("while a node waits for its disk, no input overtakes the node's "
                                                                     "message to itself"));
    if (options.walks.walks > 0 && result.violations.empty() && !result.report.cancelled) {
        result.walks = walk(*model, options.walks);
        if (!result.walks.invariant.empty()) {
            result.violations.push_back(violation_of(*model, base::term(result.walks.invariant), result.walks.way));
        } else if (!setup.read_only_votes || setup.participants > 1) {  // else an update is taken for a read, which no ledger does
            const Judged judged = judge(*model, std::exchange(result.walks.kept, {}));
            result.walks.judged = judged.walks;
            if (!judged.invariant.empty()) result.violations.push_back(violation_of(*model, msg("%1: %2", judged.invariant, judged.why), judged.way));
        }
    }
    model.reset();  // its tables make room
    if (options.ways && result.violations.empty() && !result.report.cancelled) show_ways(options.setup, result.blocking, 30'000, progress);
    prove_advisor(options, result, progress);
    result.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
    return result;
}

}  // namespace indoubt::simulation::explore
