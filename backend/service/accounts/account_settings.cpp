// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/accounts/account_settings.h"

#include <algorithm>
#include <array>
#include <cstdlib>

#include "base/account_number.h"
#include "base/card_number.h"
#include "base/limits.h"
#include "base/utf8.h"
#include "engine/runtime/external_accounts.h"
#include "payments/types/bank_books.h"
#include "service/accounts/chain.h"
#include "service/accounts/client_legs.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/accounts/account_line.h"

namespace indoubt::operators {
namespace {

constexpr std::int64_t bound_most = std::int64_t{1} << 60;
constexpr std::size_t authorisations_named = 10;

// `changes`: the settings that the account is to get, without those that stay as they are.
Result<> kind_allows(events::AccountKind kind, NodeId node, const std::string& name, const events::AccountSettings& changes) {
    if (is_of_bank(kind) && !changes.aliases.value_or("").empty())
        return base::failed_precondition(msg("aliases: %1 is an internal account and cannot have an alias", name));
    if (kind == events::AccountKind::wallet && changes.floor_minor.value_or(0) < 0)
        return base::failed_precondition(msg("floor_minor: %1 is a wallet; only a current account can have an overdraft limit", name));
    if (!is_of_bank(kind)) return base::Ok{};
    // Other customers' payments pass through these accounts. The two exceptions are what `settle credit` and `settle cap` set.
    const bool may_have_floor = kind == events::AccountKind::settlement;
    const bool may_have_ceiling = types::purpose_of(node, name).starts_with("clearing");
    if (changes.state.value_or(events::AccountState::open) != events::AccountState::open)
        return base::failed_precondition(msg("state: %1 is an internal account and cannot be frozen", name));
    if (changes.floor_minor.value_or(0) != 0 && !may_have_floor)
        return base::failed_precondition(
            msg("floor_minor: %1 is an internal account and cannot have an overdraft or a minimum balance", name));
    if (changes.ceiling_minor.value_or(0) != 0 && !may_have_ceiling)
        return base::failed_precondition(msg("ceiling_minor: %1 is an internal account and cannot have a maximum balance", name));
    if (changes.limit_minor.value_or(-1) >= 0)
        return base::failed_precondition(msg("limit_minor: %1 is an internal account and cannot have a payment limit", name));
    if (changes.day_limit_minor.value_or(0) != 0)
        return base::failed_precondition(msg("day_limit_minor: %1 is an internal account and cannot have a daily limit", name));
    return base::Ok{};
}

// The message does not repeat the number, because rejected requests are written to the audit log.
Result<> names_no_card(const std::string& aliases) {
    if (!base::holds_card_number(aliases)) return base::Ok{};
    return base::invalid_argument(
        msg("aliases: a full card number must not be stored; use a token or the last four digits, such as card:4471"));
}

}  // namespace

Result<view::AccountRow> account_named(const view::View& view, const std::string& account, const std::string& node) {
    const events::ClusterShape* shape = view.shape();
    const auto parsed = NodeId::parse(node);
    const NodeId at = parsed ? *parsed : NodeId();
    auto chosen = view::find_account(view, {account, {}, at});
    if (chosen.external) return runtime::needs_ledger(chosen.external->node);
    std::vector<view::AccountRow> found;
    for (const auto& known : view.nodes())
        if (node.empty() || known.node.name() == node)
            if (auto row = view.account(known.node, account)) found.push_back(std::move(*row));
    if (found.empty() && (parsed || node.empty())) {  // try it as a number, possibly with a bank that was assigned later
        if (!chosen.unclear.empty())
            return base::invalid_argument(
                msg("account: %1, as in %2", chosen.unclear, view::full_name(view::accounts_of(view, at, chosen.name.number).front())));
        const auto is_its_name = [&](const view::AccountRow& row) {
            return shape && std::ranges::count(view::names_of(view, *shape, {row.node, row.account}), chosen.name) > 0;
        };
        if (chosen.row && (chosen.name.bank.empty() || base::is_iban(chosen.name.number) || is_its_name(*chosen.row)))
            return std::move(*chosen.row);
    }
    if (found.empty() && shape && std::ranges::any_of(shape->members, [](const auto& member) { return !member.accounts.empty(); }))
        return base::not_found(
            msg("account '%1' not found in the built-in ledger; Indoubt cannot show or change external accounts, but `account history "
                "NAME@BIC` lists its own postings to one",
                account));
    if (found.empty()) return base::not_found(msg("account '%1' not found", account));
    if (found.size() > 1)
        return base::invalid_argument(
            msg("node: '%1' exists at %2 and %3; specify one", account, found.front().node.name(), found.back().node.name()));
    return std::move(found.front());
}

Text action_of(const events::AccountSettings& settings) {
    // By events::AccountState.
    static constexpr std::array actions{translatable("reopen account"), translatable("stop payments out of account"),
                                        translatable("freeze account"), translatable("begin to close account"),
                                        translatable("close account")};
    static_assert(actions.size() == static_cast<std::size_t>(events::AccountState::closed) + 1);
    return settings.state ? base::term(actions.at(static_cast<std::size_t>(*settings.state))) : msg("set account");
}

base::Error not_a_bic(const std::string& bank) {
    return base::invalid_argument(msg("bank: \"%1\" is not a valid BIC (8 or 11 characters)", bank.substr(0, 40)));
}

Result<> fit_together(const events::AccountLine& line) {
    if (std::abs(line.floor_minor / 2) > bound_most / 2) return base::invalid_argument(msg("floor_minor: out of range"));
    if (line.ceiling_minor < 0 || line.ceiling_minor > bound_most)
        return base::invalid_argument(msg("ceiling_minor: out of range; specify a maximum balance, or 0 for no limit"));
    if (line.day_limit_minor < 0 || line.day_limit_minor > bound_most)
        return base::invalid_argument(msg("day_limit_minor: out of range; specify a daily limit, or 0 for no limit"));
    if (line.ceiling_minor != 0 && line.floor_minor > line.ceiling_minor)
        return base::invalid_argument(msg("floor_minor: the minimum balance of %1 exceeds the maximum balance of %2",
                                          base::text({line.floor_minor, line.currency}), base::text({line.ceiling_minor, line.currency})));
    if (line.aliases.size() > base::limits::text_bytes_max)
        return base::invalid_argument(msg("aliases: must not exceed %1 bytes in total", base::limits::text_bytes_max));
    if (!base::valid_utf8(line.aliases)) return base::invalid_argument(msg("aliases: not valid UTF-8"));
    for (const auto alias : view::aliases_of(line.aliases))
        if (base::looks_like_iban(alias))
            return base::invalid_argument(msg("aliases: %1 looks like an IBAN and would be mistaken for that account", alias));
    return base::Ok{};
}

Result<> fits_its_kind(NodeId node, const events::AccountLine& line) {
    if (is_of_bank(line.kind) && types::purpose_of(node, line.account).empty())
        return base::invalid_argument(msg("kind: the name of an internal account must begin with %1/", node.name()));
    if (auto none = names_no_card(line.aliases); !none) return none;
    return kind_allows(line.kind, node, line.account,
                       {.state = line.state,
                        .floor_minor = line.floor_minor,
                        .ceiling_minor = line.ceiling_minor,
                        .day_limit_minor = line.day_limit_minor,
                        .aliases = line.aliases,
                        .limit_minor = line.limit_minor});
}

Result<> fits_its_kind(const view::AccountRow& row, const events::AccountSettings& settings) {
    if (is_of_bank(row.kind) && closes(settings))
        return base::failed_precondition(
            msg("%1 is an internal account and cannot be closed: payments and settlement need it", row.account));
    if (row.state == events::AccountState::closed && settings.sets_limit())
        return base::failed_precondition(msg("account %1 is closed, so its limits cannot be changed", view::full_name(row)));
    if (auto none = names_no_card(settings.aliases.value_or("")); !none) return none;
    return kind_allows(row.kind, row.node, row.account, settings);
}

Result<> has_nothing_authorised(Host& host, const view::AccountRow& row, std::int64_t from_ns) {
    const auto open = open_authorisations(host, row, from_ns);
    if (!open) return open.error();
    if (open->empty()) return base::Ok{};
    std::vector<Text> named;
    for (std::size_t i = 0; i < std::min(open->size(), authorisations_named); ++i) {
        const types::Remainder& left = (*open)[i].left;
        named.push_back(
            base::verbatim(events::best_reference(*left.payment) + " (" + base::text({left.left_minor, row.currency}, true) + ")"));
    }
    const Text all = base::join(named) + (open->size() > authorisations_named ? ", ..." : "");
    if (row.state == events::AccountState::closing)
        return base::failed_precondition(
            msg("account %1 has open authorisations: %2; unfreeze it, capture or release them, then close it", view::full_name(row), all));
    return base::failed_precondition(
        msg("account %1 has open authorisations: %2; capture or release them, then close it", view::full_name(row), all));
}

}  // namespace indoubt::operators
