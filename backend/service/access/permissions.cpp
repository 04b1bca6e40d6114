// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/access/permissions.h"

#include "base/utf8.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {
namespace {

Text node_action_name(NodeAction action, std::string_view node) {
    switch (action) {
        case NodeAction::start:
            return msg("start node %1", node);
        case NodeAction::stop:
            return msg("stop node %1", node);
        case NodeAction::crash:
            return msg("crash node %1", node);
        case NodeAction::restart:
            return msg("restart node %1", node);
        case NodeAction::pause:
            return msg("pause node %1", node);
        case NodeAction::resume:
            return msg("resume node %1", node);
        case NodeAction::kill_host:
            return msg("kill the host of node %1", node);
        default:
            return msg("%1 node %2", word_of(action), node);
    }
}

}  // namespace

unsigned right_for(const Attempt& attempt) {
    switch (attempt.operation) {
        case Operation::read:
            return Right::look;
        case Operation::pay:
        case Operation::withdraw_scheduled:
            return Right::submit;
        case Operation::open_accounts:
        case Operation::set_account:
            return Right::accounts;
        case Operation::acknowledge_alert:
            return Right::resolve;
        case Operation::decide_review:
            return Right::approve;
        case Operation::unknown:
        case Operation::change_users:
        case Operation::load_types:
        case Operation::load_risk_rules:
        case Operation::download_backup:
            return Right::administer;
        case Operation::control_node:
            return attempt.node_action == NodeAction::accept_loss ? Right::administer : Right::act;
        case Operation::payment_action:
            if (attempt.action == events::OrderKind::unmask) return Right::look;  // it only records that the user saw the full data
            if (attempt.action == events::OrderKind::approve_request) return Right::approve;
            if (attempt.action == events::OrderKind::note && attempt.pays_file) return Right::submit;
            // Users who may resolve but not approve can only withdraw their own request (service/actions/approvals.h).
            return attempt.action == events::OrderKind::decline_request ? Right::resolve | Right::approve : unsigned{Right::resolve};
        default:
            return Right::act;
    }
}

Result<> authorise(const Users& users, const Caller& caller, const Attempt& attempt) {
    const unsigned right = right_for(attempt);
    if (has(caller.person, right) && (!attempt.loan || has(caller.person, Right::accounts))) return base::Ok{};
    const std::string& name = caller.person.name;
    const unsigned missing = has(caller.person, right) ? unsigned{Right::accounts} : right;
    const unsigned narrow = missing & (Right::resolve | Right::submit | Right::accounts);
    const Text rights = narrow == 0 ? words_of(missing) : msg("%1 or %2", words_of(narrow), words_of((missing & ~narrow) | Right::act));
    const Text others = users.who_may(attempt.loan ? unsigned{Right::act} : right);
    Text why = others.empty()
                   ? msg("permission denied: %2 does not have the %1 permission; ask the cluster owner", rights, name)
                   : msg("permission denied: %2 does not have the %1 permission; ask %3 or the cluster owner", rights, name, others);
    if (attempt.loan) why = msg("%1. A loan requires both submit and accounts, or act", why);
    return base::Error{base::ErrorCode::permission_denied, std::move(why)};
}

Text audit_name(const Attempt& attempt) {
    constexpr std::size_t node_bytes_max = 8;
    const std::string& object = attempt.object;
    switch (attempt.operation) {
        case Operation::payment_action:
            return base::term(events::word(attempt.action));
        case Operation::control_node:
            return node_action_name(attempt.node_action, base::beginning(object, node_bytes_max));
        case Operation::open_accounts:
            return msg("open accounts");
        case Operation::clear_faults:
            return msg("clear faults");
        case Operation::change_users:
            return msg("change people");
        case Operation::pay:
            return msg("pay");
        case Operation::set_rule:
            return msg("set rule");
        case Operation::change_silence:
            return msg("change silence");
        case Operation::acknowledge_alert:
            return msg("acknowledge alert");
        case Operation::test_channel:
            return msg("test alerts");
        case Operation::settle:
            return msg("settlement");
        case Operation::load_types:
            return msg("load types");
        case Operation::load_risk_rules:
            return msg("load risk rules");
        case Operation::mark_payment:
            return msg("mark payment");
        case Operation::download_backup:
            return msg("download backup");
        case Operation::use_subscription:
            return msg("read subscription");
        case Operation::set_subscription:
            return msg("change subscription");
        case Operation::reconcile:
            return msg("reconcile");
        case Operation::resolve_differences:
            return msg("resolve differences");
        case Operation::set_account:
            return object.empty() ? msg("set account") : msg("set account: %1", object);
        case Operation::withdraw_scheduled:
            return object.empty() ? msg("withdraw parked") : msg("withdraw parked: %1", object);
        case Operation::decide_review:
            return msg("review payment: %1", object);
        case Operation::add_fault:
            return object.empty() ? msg("add fault") : msg("add fault: %1", base::fault_rule(object));
        case Operation::remove_rule:
            return object.empty() ? msg("remove rule") : msg("remove rule: %1", object);
        default:
            return base::verbatim(object);
    }
}

}  // namespace indoubt::operators
