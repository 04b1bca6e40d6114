// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/accounts/aliases.h"

#include <map>
#include <optional>
#include <string_view>

#include "base/account_number.h"
#include "base/shell_command.h"
#include "base/text.h"
#include "payments/types/bank_books.h"
#include "service/accounts/client_legs.h"
#include "view/fold/accounts/account_choice.h"
#include "view/fold/accounts/account_line.h"

namespace indoubt::operators {

namespace {

// An account other than `name` at `node` that has this alias.
std::optional<view::AccountRow> other_alias_holder(const view::View& view, std::string_view alias, base::NodeId node,
                                                   const std::string& name) {
    for (const view::AccountRow& row : view.accounts_by_alias(alias))
        if (row.node != node || row.account != name) return row;
    return std::nullopt;
}

}  // namespace

base::Result<> check_new_names(const view::View& view, base::NodeId node, const std::vector<events::AccountLine>& lines) {
    std::map<std::string_view, std::string> requested;  // account names by alias
    for (const events::AccountLine& line : lines)
        for (const std::string_view alias : view::aliases_of(line.aliases)) requested.emplace(alias, line.name());
    for (const events::AccountLine& line : lines) {
        const std::string name = line.name();
        if (view.account(node, name)) continue;  // opening it again changes nothing
        if (auto checked = check_new_aliases(view, node, name, line.aliases); !checked) return checked;
        for (const std::string& text : {name, base::parts_of(name).number}) {
            std::string holder;
            if (const auto same = requested.find(text); same != requested.end() && same->second != name) holder = same->second;
            if (const auto row = other_alias_holder(view, text, node, name)) holder = view::full_name(*row);
            if (!holder.empty())
                return base::failed_precondition(msg("%1 is an alias of account %2 and cannot be used for a new account", text, holder));
        }
    }
    return base::Ok{};
}

base::Result<> are_free(const view::View& view, base::NodeId node, const std::string& name, const std::string& aliases) {
    for (const std::string_view alias : view::aliases_of(aliases))
        if (const auto row = other_alias_holder(view, alias, node, name))
            return base::failed_precondition(
                msg("aliases: %1 is already an alias of account %2 at %3", alias, view::full_name(*row), row->node.name()));
    return base::Ok{};
}

base::Result<> check_new_aliases(const view::View& view, base::NodeId node, const std::string& name, const std::string& aliases) {
    for (const std::string_view alias : view::aliases_of(aliases))
        for (const view::NodeRow& bank : view.nodes()) {
            if (!types::purpose_of(bank.node, alias).empty())
                return base::failed_precondition(msg("aliases: %1 is reserved for an internal account", alias));
            auto rows = view.accounts_at_banks(bank.node, alias);
            if (auto row = view.account(bank.node, alias)) rows.push_back(std::move(*row));
            for (const view::AccountRow& row : rows)
                if (row.state != events::AccountState::closed && (row.node != node || row.account != name))
                    return base::failed_precondition(msg("aliases: %1 is the number of an account at %2", alias, row.node.name()));
        }
    return base::Ok{};
}

base::Result<base::NodeId> node_of_name(const view::View& view, const events::Payment& payment, const events::Leg& leg) {
    if (view.accounts_by_alias(leg.account).empty()) return leg.node;
    auto rows = view.accounts_at_banks(leg.node, leg.account);
    if (auto row = view.account(leg.node, leg.account)) rows.push_back(std::move(*row));
    base::NodeId node = leg.node;
    for (const view::AccountRow& row : rows) {
        const auto holder = other_alias_holder(view, leg.account, row.node, row.account);
        if (!holder || is_of_bank(row.kind)) return leg.node;
        if (row.state == events::AccountState::closed) {
            node = holder->node;
            continue;
        }
        // Its money can move only by closing the account or by returning a misdirected payment.
        if (row.state == events::AccountState::closing || !payment.follows.empty()) return leg.node;
        const std::string meant = view::full_name(*holder);
        return base::invalid_argument(
            msg("%1 is both an account at %2 and an alias of account %3; remove the alias, or close the other account: %4", leg.account,
                row.node.name(), meant, base::command_text("indoubtctl account close {} --to {} --reason TEXT", row.account, meant)));
    }
    return node;
}

}  // namespace indoubt::operators
