// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/access/permissions.h"

#include "base/utf8.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {
namespace {

// These operations concern no payment, so the audit name includes their object.
std::string name_with_object(Operation operation, const std::string& object) {  // translated: the text after the colon is the user's own
    switch (operation) {
        case Operation::set_account:
            return object.empty() ? "set account" : "set account: " + object;
        case Operation::withdraw_scheduled:
            return object.empty() ? "withdraw parked" : "withdraw parked: " + object;
        case Operation::add_fault:
            return object.empty() ? "add fault" : "add fault: " + object;
        case Operation::remove_rule:
            return object.empty() ? "remove rule" : "remove rule: " + object;
        default:
            return object;
    }
}

}  // namespace

unsigned right_for(const Attempt& attempt) {
    switch (attempt.operation) {
        case Operation::read:
            return Right::look;
        case Operation::unknown:
        case Operation::change_users:
        case Operation::load_types:
            return Right::administer;
        case Operation::control_node:
            return attempt.node_action == NodeAction::accept_loss ? Right::administer : Right::act;
        case Operation::payment_action:
            if (attempt.action == events::OrderKind::unmask) return Right::look;  // it only records that the user saw the full data
            if (attempt.action == events::OrderKind::approve_request) return Right::approve;
            // Users who may act but not approve can only withdraw their own request (service/actions/approvals.h).
            return attempt.action == events::OrderKind::decline_request ? Right::act | Right::approve : unsigned{Right::act};
        default:
            return Right::act;
    }
}

Result<> authorise(const Users& users, const Caller& caller, const Attempt& attempt) {
    const unsigned right = right_for(attempt);
    if (has(caller.person, right)) return base::Ok{};
    const std::string& name = caller.person.name;
    const std::string others = users.who_may(right);
    return base::Error{base::ErrorCode::permission_denied, "this needs the right to " + words_of(right) + ", which " + name +
                                                               " does not have; " + (others.empty() ? "" : others + " and ") +
                                                               "the owner of the cluster may do it"};
}

std::string audit_name(const Attempt& attempt) {
    constexpr std::size_t node_bytes_max = 8;
    switch (attempt.operation) {
        case Operation::payment_action:
            return std::string(events::word(attempt.action));
        case Operation::control_node:
            return word_of(attempt.node_action) + " node " + std::string(base::beginning(attempt.object, node_bytes_max));
        case Operation::open_accounts:
            return "open accounts";
        case Operation::clear_faults:
            return "clear faults";
        case Operation::change_users:
            return "change people";
        case Operation::pay:
            return "pay";
        case Operation::set_rule:
            return "set rule";
        case Operation::test_channel:
            return "test alerts";
        case Operation::settle:
            return "settlement";
        case Operation::load_types:
            return "load types";
        default:
            return name_with_object(attempt.operation, attempt.object);
    }
}

}  // namespace indoubt::operators
