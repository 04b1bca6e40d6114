// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/foreign.h"

#include <algorithm>

namespace indoubt::view {

Text program_name(const View& view, const Cause& cause) {
    for (const Xid& xid : cause.payments) {
        const TransactionPtr tx = view.find(xid);
        if (!tx || !tx->payment || tx->payment->debtor.name.empty()) continue;
        // "Narayana (WildFly, Quarkus), payroll": which of them, each transaction tells.
        const std::string& name = tx->payment->debtor.name;
        return base::verbatim(name.substr(0, std::min(name.find(" ("), name.find(", "))));
    }
    return settles_itself(cause.node) ? msg("PostgreSQL subscription") : base::verbatim(cause.node.name());
}

bool settles_itself(NodeId program) { return program == NodeId::of("pg-subs"); }

bool put_right(const Transaction& tx) { return tx.damage && !tx.damage_open(); }

}  // namespace indoubt::view
