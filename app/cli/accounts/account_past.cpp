// SPDX-License-Identifier: GPL-3.0-or-later
// The changes to an account and who made them, for display between its postings.
#include <algorithm>
#include <limits>

#include "base/account_number.h"
#include "cli/accounts/accounts.h"
#include "cli/common/completeness.h"
#include "view/filter/order_filter.h"

namespace indoubt::cli {

std::vector<view::GivenOrder> account_changes(Context& context, client::OperatorClient& client, const view::AccountRow& row) {
    client::OrderQuestion question;
    question.filter = "account:\"" + base::parts_of(row.account).number + "\"";
    question.limit = std::numeric_limits<std::size_t>::max();
    question.without_submissions = true;
    auto found = client.orders(question);
    if (!found) {
        context.message("Cannot read the account's change history: " + found.error().message);
        return {};
    }
    warn_if_incomplete(context, found->complete_until);
    auto& changes = found->orders;
    std::erase_if(changes, [&](const view::GivenOrder& order) {
        return order.node != row.node || order.account != row.account || order.facts.action_kind == events::ActionKind::open_accounts ||
               view::is_refused(order);
    });
    std::reverse(changes.begin(), changes.end());
    return std::move(changes);
}

std::string change_text(const view::GivenOrder& change) {
    return fmt::format("{} by {}{}{} ({})", change.action, change.actor, change.reason.empty() ? "" : ": ", change.reason, change.outcome);
}

Json changes_json(const std::vector<view::GivenOrder>& changes) {
    Json list = Json::array();
    for (const auto& change : changes)
        list.push_back({{"at", change.hlc},
                        {"action", change.action},
                        {"actor", change.actor},
                        {"reason", change.reason},
                        {"ticket", change.ticket},
                        {"after", change.outcome}});
    return list;
}

}  // namespace indoubt::cli
