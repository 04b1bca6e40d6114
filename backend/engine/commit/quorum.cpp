// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/quorum.h"

#include <algorithm>

namespace indoubt::commit {

namespace {

using events::InstanceVote;

Outcome meant(Vote vote) { return vote == Vote::none ? Outcome::none : vote == Vote::no ? Outcome::abort : Outcome::commit; }

std::vector<NodeId> holders(const Quorum& quorum, const InstanceVote& value) {
    std::vector<NodeId> nodes;
    for (const Keeper& keeper : quorum.keepers)
        if (std::any_of(keeper.accepted.begin(), keeper.accepted.end(),
                        [&](const InstanceVote& v) { return v.node == value.node && v.ballot == value.ballot && meant(v.vote) == meant(value.vote); }))
            nodes.push_back(keeper.node);
    return nodes;
}

Chosen chosen_for(const Quorum& quorum, NodeId instance) {
    for (const Keeper& keeper : quorum.keepers)
        for (const InstanceVote& value : keeper.accepted) {
            if (value.node != instance) continue;
            if (auto by = holders(quorum, value); by.size() >= quorum.size) return {meant(value.vote), std::move(by)};
        }
    return {};
}

}  // namespace

std::size_t quorum_size(Keepers kind, std::size_t keepers) {
    switch (kind) {
        case Keepers::coordinator: return 0;
        case Keepers::managers:
        case Keepers::branches: return keepers / 2 + 1;
        case Keepers::operational_branches: return keepers;
    }
    return 0;
}

Chosen chosen_by(const Quorum& quorum) {
    if (quorum.size == 0) return {};
    if (quorum.instances.empty()) return chosen_for(quorum, {});
    Chosen all;
    std::size_t ready = 0;
    for (const NodeId instance : quorum.instances) {
        Chosen one = chosen_for(quorum, instance);
        if (one.outcome == Outcome::abort) return one;  // one instance that chose aborted is enough
        if (one.outcome != Outcome::commit) continue;
        ++ready;
        all.by = std::move(one.by);
    }
    if (ready == quorum.instances.size()) all.outcome = Outcome::commit;
    return all.outcome == Outcome::none ? Chosen{} : all;
}

// Whoever moved in the last attempt known takes part in every quorum to come once they are too many to be passed by, and what the last
// attempt wanted is what the next one goes on with.
Chosen only_way_left(const Quorum& quorum) {
    if (quorum.size == 0 || !quorum.binds || !quorum.instances.empty()) return {};
    const InstanceVote* last = nullptr;
    for (const Keeper& keeper : quorum.keepers)
        for (const InstanceVote& value : keeper.accepted)
            if (!last || value.ballot > last->ballot) last = &value;
    if (!last) return {};
    auto by = holders(quorum, *last);
    if (by.size() <= quorum.keepers.size() - quorum.size) return {};
    return {meant(last->vote), std::move(by)};
}

std::vector<NodeId> together(const Quorum& quorum) {
    const auto apart = [&](NodeId a, NodeId b) {
        return std::any_of(quorum.cut.begin(), quorum.cut.end(), [&](const auto& cut) { return cut == std::pair(a, b) || cut == std::pair(b, a); });
    };
    std::vector<NodeId> most;
    for (const Keeper& leader : quorum.keepers) {
        std::vector<NodeId> heard;
        for (const Keeper& keeper : quorum.keepers)
            if (leader.reached && keeper.reached && !apart(leader.node, keeper.node)) heard.push_back(keeper.node);
        if (heard.size() > most.size()) most = std::move(heard);
    }
    return most;
}

bool in_reach(const Quorum& quorum) { return quorum.size > 0 && together(quorum).size() >= quorum.size; }

}  // namespace indoubt::commit
