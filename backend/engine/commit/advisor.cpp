// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/advisor.h"

#include <algorithm>

namespace indoubt::commit {

namespace {

bool waits(const Reading& reading) { return !reading.coordinator && (reading.fact == Fact::prepared || (reading.fact == Fact::unknown && reading.updater)); }

Advice with(Verdict verdict, Ground ground, const Reading& reading, Advice advice) {
    advice.verdict = verdict;
    advice.ground = ground;
    advice.node = reading.node;
    advice.lsn = reading.lsn;
    return advice;
}

Advice with(Verdict verdict, Ground ground, Chosen&& chosen, Advice advice) {
    advice.verdict = verdict;
    advice.ground = ground;
    advice.toward = chosen.outcome;
    advice.rests_on = std::move(chosen.by);
    return advice;
}

// Its records are gone, and nobody keeps the decision beside it.
bool lost_alone(const Reading* coordinator, const Quorum& quorum) {
    if (!coordinator || !coordinator->lost || quorum.in_store) return false;
    return quorum.size == 0 || (quorum.keepers.size() == 1 && quorum.keepers.front().node == coordinator->node);
}

// The coordinator does not keep the decision alone, and no single record tells it.
Advice by_quorum(const Quorum& quorum, Advice advice) {
    if (in_reach(quorum)) {
        return with(Verdict::safe_once_fenced, Ground::quorum_in_reach, Chosen{Outcome::none, together(quorum)}, std::move(advice));
    }
    if (Chosen way = only_way_left(quorum); way.outcome != Outcome::none) advice = with(Verdict::safe_once_fenced, Ground::one_way_left, std::move(way), std::move(advice));
    else advice.ground = Ground::quorum_out_of_reach;
    const auto heard = together(quorum);
    for (const Keeper& keeper : quorum.keepers)
        if (std::find(heard.begin(), heard.end(), keeper.node) == heard.end() && std::find(advice.would_settle.begin(), advice.would_settle.end(), keeper.node) == advice.would_settle.end()) advice.would_settle.push_back(keeper.node);
    return advice;
}

// Whoever was forced stays as it is: an outcome that the fence can bring about, and that is another one, is damage there.
std::vector<base::NodeId> forced_against(const std::vector<Reading>& readings, Outcome toward) {
    std::vector<base::NodeId> nodes;
    for (const Reading& reading : readings)
        if ((reading.fact == Fact::forced_commit && toward != Outcome::commit) || (reading.fact == Fact::forced_rollback && toward != Outcome::abort))
            nodes.push_back(reading.node);
    return nodes;
}

Advice by_facts(const std::vector<Reading>& readings, const Quorum& quorum) {
    Advice advice;
    const Reading* coordinator = nullptr;
    for (const Reading& reading : readings) {
        if (reading.coordinator) coordinator = &reading;
        if (waits(reading)) advice.to_tell.push_back(reading.node);
    }
    auto find = [&](auto&& holds) {
        const auto at = std::find_if(readings.begin(), readings.end(), [&](const Reading& r) { return !r.coordinator && holds(r); });
        return at == readings.end() ? nullptr : &*at;
    };

    const auto commits_unforced = [](const Reading& r) { return r.fact == Fact::committed; };
    const auto aborts_unforced = [](const Reading& r) { return r.fact == Fact::aborted || (r.fact == Fact::refused && r.updater); };
    if (std::any_of(readings.begin(), readings.end(), commits_unforced) && std::any_of(readings.begin(), readings.end(), aborts_unforced)) {
        for (const Reading& reading : readings)
            if (commits_unforced(reading)) advice.rests_on.push_back(reading.node);
        advice.ground = Ground::ended_apart;
        return advice;
    }

    // Stable facts first: who knows the outcome, or made one of the two impossible.
    const bool knows = coordinator && (coordinator->fact == Fact::committed || coordinator->fact == Fact::aborted);
    if (knows) {
        const bool commits = coordinator->fact == Fact::committed;
        Advice found = with(commits ? Verdict::safe_to_commit : Verdict::safe_to_roll_back, Ground::decision_record, *coordinator, advice);
        if (found.to_tell.empty()) found.verdict = Verdict::settled, found.ground = Ground::all_agree, found.toward = commits ? Outcome::commit : Outcome::abort;
        return found;
    }
    const auto told = find([](const Reading& r) { return r.fact == Fact::committed || r.fact == Fact::aborted; });
    const auto refused = find([](const Reading& r) { return r.fact == Fact::refused && r.updater; });
    const bool forgotten = coordinator && coordinator->reached && coordinator->fact == Fact::nothing;
    if (advice.to_tell.empty() && (told || refused || forgotten)) {
        Advice found = with(Verdict::settled, Ground::all_agree, told ? *told : refused ? *refused : *coordinator, advice);
        found.toward = told && told->fact == Fact::committed ? Outcome::commit : told || refused ? Outcome::abort : Outcome::none;
        return found;
    }
    if (told) {
        return with(told->fact == Fact::committed ? Verdict::safe_to_commit : Verdict::safe_to_roll_back, Ground::branch_outcome, *told, advice);
    }
    if (refused) return with(Verdict::safe_to_roll_back, Ground::forced_refusal, *refused, advice);
    if (forgotten) return with(Verdict::safe_to_roll_back, Ground::presumed_abort, *coordinator, advice);

    if (Chosen chosen = chosen_by(quorum); chosen.outcome != Outcome::none)
        return with(chosen.outcome == Outcome::commit ? Verdict::safe_to_commit : Verdict::safe_to_roll_back, Ground::quorum_chose, std::move(chosen), std::move(advice));

    const bool lost = lost_alone(coordinator, quorum);
    const bool commits = find([](const Reading& r) { return r.fact == Fact::forced_commit; }), rolls_back = find([](const Reading& r) { return r.fact == Fact::forced_rollback; });
    if (lost && advice.to_tell.empty() && (commits || rolls_back) && !find([](const Reading& r) { return r.updater && r.fact == Fact::nothing; })) {
        const bool apart = commits && rolls_back;
        return with(apart ? Verdict::undetermined : Verdict::settled, apart ? Ground::forced_apart : Ground::forced_for_good, *coordinator, std::move(advice));
    }

    // One step makes one outcome impossible.
    const auto fence = [&](Ground ground, const Reading& at) {
        Advice fenced = with(Verdict::safe_once_fenced, ground, at, advice);
        fenced.toward = Outcome::abort;
        return fenced;
    };
    if (coordinator && coordinator->reached && coordinator->fact == Fact::preparing) return fence(Ground::abort_at_coordinator, *coordinator);
    if (const auto open = find([](const Reading& r) { return r.updater && r.reached && r.fact == Fact::nothing; })) return fence(Ground::ask_to_refuse, *open);
    // One that is away and cannot have voted can refuse as soon as it is back. A coordinator that comes back without its vote has no COMMIT.
    const auto absent = find([](const Reading& r) { return r.updater && !r.reached && r.fact == Fact::nothing; });
    Advice refusal;
    if (absent) {
        refusal = fence(Ground::ask_to_refuse, *absent);
        if (coordinator && !coordinator->lost) refusal.would_settle.push_back(coordinator->node);
        refusal.would_settle.push_back(absent->node);
    }
    if (coordinator && !coordinator->lost) advice.would_settle.push_back(coordinator->node);
    for (const Reading& reading : readings)
        if (!reading.coordinator && reading.updater && ((!reading.reached && reading.fact == Fact::unknown) || reading.fact == Fact::refusing)) advice.would_settle.push_back(reading.node);
    const bool alone = quorum.size == 0 || (coordinator && !coordinator->reached && quorum.keepers.size() == 1 && quorum.keepers.front().node == coordinator->node);
    if (absent && (lost || alone)) return refusal;
    if (quorum.in_store) advice.ground = Ground::only_store_knows;
    if (lost) return with(Verdict::undetermined, Ground::records_lost, *coordinator, std::move(advice));
    if (alone) return advice;
    Advice found = by_quorum(quorum, std::move(advice));
    return absent && found.verdict == Verdict::undetermined ? refusal : found;
}

}  // namespace

Advice advise(const std::vector<Reading>& readings, const Quorum& quorum) {
    Advice advice = by_facts(readings, quorum);
    if (advice.verdict != Verdict::safe_once_fenced) return advice;
    advice.against = forced_against(readings, advice.toward);
    if (!advice.against.empty()) advice.verdict = Verdict::undetermined;
    return advice;
}

}  // namespace indoubt::commit
