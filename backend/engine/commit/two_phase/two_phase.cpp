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
    words.rules = {msg("The coordinator asks every branch to prepare. A branch forces its PREPARED record to disk before it votes YES. "
                       "After that, it cannot decide unilaterally."),
                   msg("If all branches vote YES, the coordinator commits. A NO vote or a vote timeout aborts the payment. The commit "
                       "decision is on the coordinator's disk before it is sent.")};
    words.rules.insert(words.rules.end(), own.begin(), own.end());
    words.blocks = {msg("When a branch has voted YES and cannot reach any node that knows the decision. If the coordinator is down, the "
                        "branch waits for it to recover. Asking other branches helps only if one of them knows the outcome.")};
    words.breaks = {msg("A disk that loses acknowledged writes, or a forced outcome that contradicts the decision. Crashes, message "
                        "loss, delays and partitions are tolerated.")};
    return words;
}

Explained explained_presumed_abort() {
    return explained({msg("Presumed abort: an abort needs no forced write and no acknowledgement. If the coordinator has no record of a "
                          "payment, it answers ABORT. It therefore keeps a commit until every updating branch has acknowledged it.")});
}

Explained explained_presumed_commit() {
    return explained({msg("Presumed commit: the list of branches is forced to disk before the first PREPARE. A commit needs no "
                          "acknowledgement, because no record means COMMIT. An abort is kept until the branches that voted YES have "
                          "acknowledged it.")});
}

Explained refuted(Explained base, const Text& change, const Text& breaks) {
    base.rules.push_back(change);
    base.breaks = {breaks, msg("Explore finds a counterexample. This protocol is never used for payments.")};
    return base;
}

Protocol basic_protocol() {
    Protocol protocol = row<basic>(translatable("two-phase commit, presumed nothing"));
    protocol.declared = {.acks_abort = true, .formula = "4N / 3 / 2N+1", .cost = basic_cost};
    protocol.explained = explained({msg("Nothing is presumed: an abort is also forced to disk, and both outcomes are kept until every "
                                        "affected branch has acknowledged.")});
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
