// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/state_since.h"

namespace indoubt::view {

std::int64_t stands_since(const Transaction& tx) {
    if (!tx.open()) return tx.ended_hlc;
    std::int64_t blocked = 0;
    for (const Branch& branch : tx.branches)
        if (branch.blocked && branch.blocked_hlc != 0 && (blocked == 0 || branch.blocked_hlc < blocked)) blocked = branch.blocked_hlc;
    if (tx.state == PaymentState::blocked && blocked != 0) return blocked;
    if ((tx.state == PaymentState::committing || tx.state == PaymentState::aborting) && tx.decided_hlc != 0) return tx.decided_hlc;
    return tx.in_doubt_hlc != 0 ? tx.in_doubt_hlc : tx.begun_hlc;
}

}  // namespace indoubt::view
