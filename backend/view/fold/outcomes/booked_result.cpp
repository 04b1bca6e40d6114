// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/outcomes/booked_result.h"

#include <algorithm>
#include <array>

#include "view/fold/outcomes/damage.h"
#include "view/fold/xa.h"

namespace indoubt::view {

std::string_view word(BookedResult result) {
    static constexpr std::array<std::string_view, 5> words{"as-decided", "pending", "kept-commit", "kept-rollback", "dismissed"};
    return words.at(static_cast<std::size_t>(result));
}

bool is_booked(const Transaction& tx, const Branch& branch) {
    return branch.corrected_by_hand ? tx.decision == Outcome::commit : posted(branch);
}

bool declares_correction(const events::ClusterShape* shape, const Branch& branch) {
    return branch.damage && shape && shape->has_external_accounts(branch.node);
}

BookedResult booked_result(const Transaction& tx) {
    if (tx.heuristic == Heuristic::none || is_xa(tx.xid)) return BookedResult::as_decided;
    const bool decided = tx.decision != Outcome::none && tx.decision_durable, commits = tx.decision == Outcome::commit;
    bool awaits_operator = false, deviates = false, all_booked = true, none_booked = true;
    for (const Branch& branch : tx.branches) {
        if (!branch.updater || !branch.enrolled) continue;
        const bool booked = is_booked(tx, branch);
        all_booked = all_booked && booked;
        none_booked = none_booked && !booked;
        // A bank that has forgotten a forced commit keeps the key, even if its accounts were corrected by hand.
        const bool against =
            branch.heuristic != Heuristic::none && (!decided || booked != commits || (branch.corrected_by_hand && !commits));
        deviates = deviates || against;
        awaits_operator = awaits_operator || (against && forced_open(tx, branch));
    }
    if (!deviates) return BookedResult::as_decided;
    if (awaits_operator || tx.open()) return BookedResult::pending;
    if (all_booked) return BookedResult::kept_commit;
    if (none_booked && !decided) return BookedResult::as_decided;
    return none_booked && commits ? BookedResult::kept_rollback : BookedResult::dismissed;
}

}  // namespace indoubt::view
