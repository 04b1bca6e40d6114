// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/access/permissions.h"

namespace indoubt::operators {

Requirement requirement_of(events::OrderKind action, bool pays_file) {
    if (action == events::OrderKind::unmask) return {Right::look};  // It only records that the user saw the full data.
    if (action == events::OrderKind::approve_request) return {Right::approve};
    if (action == events::OrderKind::note && pays_file) return {Right::submit};
    // Users who may resolve but not approve can only withdraw their own request (service/actions/approvals.h).
    if (action == events::OrderKind::decline_request) return {Right::resolve | Right::approve};
    return {rpcs::policy_of("Order")->permission};
}

base::Result<> authorise(const Users& users, const Caller& caller, const Requirement& required) {
    const unsigned right = required.rights;
    if (right == Right::owner) {
        if (caller.owner) return base::Ok{};
        return base::Error{base::ErrorCode::permission_denied, msg("permission denied: only the cluster owner can do this")};
    }
    if (has(caller.person, right) && (!required.loan || has(caller.person, Right::accounts))) return base::Ok{};
    const std::string& name = caller.person.name;
    const unsigned missing = has(caller.person, right) ? unsigned{Right::accounts} : right;
    const unsigned narrow = missing & (Right::resolve | Right::submit | Right::accounts | Right::publish);
    const Text rights = narrow == 0 ? words_of(missing) : msg("%1 or %2", words_of(narrow), words_of((missing & ~narrow) | Right::act));
    const Text others = users.who_may(required.loan ? unsigned{Right::act} : right);
    Text why = others.empty()
                   ? msg("permission denied: %2 does not have the %1 permission; ask the cluster owner", rights, name)
                   : msg("permission denied: %2 does not have the %1 permission; ask %3 or the cluster owner", rights, name, others);
    if (required.loan) why = msg("%1. A loan requires both submit and accounts, or act", why);
    return base::Error{base::ErrorCode::permission_denied, std::move(why)};
}

}  // namespace indoubt::operators
