// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/two_phase/two_phase.h"

#include "base/text.h"
#include "engine/commit/two_phase/row.h"

namespace indoubt::commit::two_phase {

namespace {

// Gray and Lamport 2006, section 5.3; with ACKs: Mohan, Lindsay, Obermarck 1986.
CostFigures committed(const CostQuestion& q) {
    const std::uint32_t n = q.participants;
    if (q.convention == Convention::gray_lamport) return q.colocated ? CostFigures{3 * n - 3, 3, n + 1} : CostFigures{3 * n - 1, 4, n + 1};
    if (q.readers == n) return {2 * n, {}, 0};  // nobody has to learn anything
    return {4 * n - 2 * q.readers, 3, 2 * (n - q.readers) + 1};
}

std::optional<CostFigures> presumed_abort_cost(const CostQuestion& q) {
    if (q.convention == Convention::unacknowledged) return std::nullopt;
    if (q.noes > 0) return CostFigures{3 * q.participants - q.noes, {}, q.participants - q.noes};
    return committed(q);
}

std::optional<CostFigures> basic_cost(const CostQuestion& q) {
    if (q.convention == Convention::unacknowledged) return std::nullopt;
    if (q.noes > 0) return CostFigures{4 * q.participants - 2 * q.noes, {}, 2 * q.participants - q.noes + 1};
    return committed(q);
}

std::optional<CostFigures> presumed_commit_cost(const CostQuestion& q) {
    if (q.convention != Convention::as_built || q.readers > 0) return std::nullopt;
    if (q.noes > 0) return CostFigures{4 * q.participants - 2 * q.noes, {}, 1 + 2 * (q.participants - q.noes)};
    return CostFigures{3 * q.participants, 3, q.participants + 2};
}

}  // namespace

Explained explained(std::vector<Text> own) {
    Explained words;
    words.rules = {msg("The coordinator asks every branch to prepare. A branch that says YES has forced its PREPARED record first, and may then no longer decide alone."),
                   msg("All YES: commit. One NO, or a time-out while votes are collected: abort. The decision to commit is on the coordinator's disk before anybody hears of it.")};
    words.rules.insert(words.rules.end(), own.begin(), own.end());
    words.blocks = {msg("A branch that said YES waits for as long as nobody who knows can be reached: with the coordinator down, from its vote until the coordinator is back. Asking each other helps only where one of the branches knows.")};
    words.breaks = {msg("Crashes, losses, delays and partitions do not. A disk that loses what it reported as written does, and so does a forced outcome that the decision contradicts.")};
    return words;
}

Explained explained_presumed_abort() {
    return explained({msg("Presumed abort: an abort needs no forced record and no acknowledgement. Whoever asks about a payment of which the coordinator knows nothing is told ABORT; a commit is therefore kept until every updater has acknowledged it.")});
}

Explained explained_presumed_commit() {
    return explained({msg("Presumed commit: the names of the branches are forced before the first PREPARE. A commit needs no acknowledgement: nothing known means COMMIT. An abort of branches that voted YES is kept until they have acknowledged it.")});
}

Explained refuted(Explained base, const Text& change, const Text& breaks) {
    base.rules.push_back(change);
    base.breaks = {breaks, msg("Explore finds a way there. Never used for payments.")};
    return base;
}

Protocol basic_protocol() {
    Protocol protocol = row<basic>(translatable("two-phase commit, presumed nothing"));
    protocol.declared = {.acks_abort = true, .formula = "4N / 3 / 2N+1", .cost = basic_cost};
    protocol.explained = explained({msg("Nothing is presumed: an abort too is forced, and both outcomes are kept until every branch that must hear them has acknowledged.")});
    return protocol;
}

Protocol presumed_abort_protocol() {
    Protocol protocol = row<presumed_abort>(translatable("presumed abort"));
    protocol.declared = {.formula = "4N / 3 / 2N+1", .cost = presumed_abort_cost};
    protocol.explained = explained_presumed_abort();
    return protocol;
}

Protocol presumed_commit_protocol() {
    Protocol protocol = row<presumed_commit>(translatable("presumed commit"));
    protocol.declared = {.acks_commit = false, .acks_abort = true, .collects = true, .presumes_commit = true, .formula = "3N / 3 / N+2", .cost = presumed_commit_cost};
    protocol.explained = explained_presumed_commit();
    return protocol;
}

}  // namespace indoubt::commit::two_phase
