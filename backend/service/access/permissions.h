// SPDX-License-Identifier: GPL-3.0-or-later
// The permission that each operation of the service requires, and the name under which the audit log records a rejected attempt.
#pragma once
#include <cstdint>
#include <string>

#include "base/text.h"
#include "events/order.h"
#include "service/access/users.h"
#include "view/fold/facts.h"

namespace indoubt::operators {

enum class Operation : std::uint8_t {
    unknown,  // requires the permission to administer
    read,
    pay,
    payment_action,
    withdraw_scheduled,
    decide_review,
    open_accounts,
    set_account,
    control_node,
    add_fault,
    clear_faults,
    set_rule,
    remove_rule,
    change_silence,
    acknowledge_alert,
    test_channel,
    settle,
    reconcile,
    resolve_differences,
    change_users,
    load_types,
    load_risk_rules,
    mark_payment,
    download_backup,
    use_subscription,
    set_subscription,
};

// What a caller asks for. The values have not been validated.
struct Attempt {
    Operation operation = Operation::unknown;
    std::string object = {};  // the account, scheduled payment, node, fault or rule that it names, or the name of an unknown request
    view::NodeAction node_action = {};  // control_node only
    events::OrderKind action = {};      // payment_action only, like the following three
    base::Xid xid = {};
    std::string idempotency_key = {};
    bool pays_file = false;
    bool loan = false;  // it opens or cancels a loan, which also requires the permission to manage accounts
};

// A set of permissions, any one of which is sufficient.
unsigned right_for(const Attempt& attempt);
// Fails with PERMISSION_DENIED and names the users who have the permission.
base::Result<> authorise(const Users& users, const Caller& caller, const Attempt& attempt);
// Users with a token of their own act under their own name, whatever name they give.
inline std::string acting_name(const Caller& caller, const std::string& given) { return caller.owner ? given : caller.person.name; }
// For example "force ROLLBACK" or "restart node T".
Text audit_name(const Attempt& attempt);

}  // namespace indoubt::operators
