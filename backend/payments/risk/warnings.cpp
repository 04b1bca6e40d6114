// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/risk/warnings.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <set>

#include "events/loan.h"
#include "payments/types/bank_books.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/view.h"

namespace indoubt::risk {
namespace {

constexpr std::size_t rule_warnings_max = 5;

Text type_warning(const types::Book& book, const std::string& written) {
    const auto is_named = [&](std::string_view name) { return name_hash(name) == name_hash(written); };
    const auto type = std::ranges::find_if(book.types, is_named, &types::Type::name);
    const bool exists = type != book.types.end();
    if ((exists && type->begins()) || is_named(events::loan_payout_type)) return {};
    if (exists || is_named(events::loan_instalment_type) || types::is_settlement_type(written))
        return msg("payments of the type %1 are not scored", written);
    return msg("there is no payment type \"%1\"", written);
}

class AccountChecker {
  public:
    AccountChecker(const view::View& view, const events::ClusterShape& shape) : m_view(view), m_shape(shape) {}

    // A valid IBAN needs no warning, because block lists usually name accounts at other banks too.
    Text warning(const std::string& written) {
        const base::AccountName name = base::read_account(written);
        if (base::is_iban(name.number)) return {};
        bool is_participant = false;
        for (const auto& member : m_shape.members) {
            if (is_internal(member.node, name.number)) return {};  // It is opened on first use.
            if (!name.bank.empty() && base::bank_code(member.bic) != name.bank) continue;
            if (m_shape.has_external_accounts(member.node)) return {};
            is_participant = true;
        }
        if (std::ranges::any_of(base::readings_of(written), [this](const auto& reading) { return exists(reading); })) return {};
        return is_participant ? msg("no known account has the name %1", written)
                              : msg("no participant has the bank code %1, and no known account has the name %2", name.bank, written);
    }

  private:
    bool exists(const base::AccountName& name) {
        const auto hash = [](const base::AccountName& one) { return name_hash(events::account_name(one.number, one.bank)); };
        const auto has_name = [&](const view::AccountId& id) {
            return std::ranges::count(view::names_of(m_view, m_shape, id), hash(name), hash) > 0;
        };
        for (const view::AccountRow& row : view::accounts_of(m_view, {}, name.number))
            if (has_name({row.node, row.account})) return true;
        // Rules ignore case, but the view does not.
        if (m_by_number.empty())
            for (const view::AccountRow& row : m_view.accounts())
                m_by_number.emplace(name_hash(base::parts_of(row.account).number), view::AccountId{row.node, row.account});
        const auto [first, last] = m_by_number.equal_range(name_hash(name.number));
        return std::any_of(first, last, [&](const auto& entry) { return has_name(entry.second); });
    }

    const view::View& m_view;
    const events::ClusterShape& m_shape;
    std::unordered_multimap<std::uint64_t, view::AccountId> m_by_number;
};

std::vector<Text> unmatchable_parts(const Rule& rule, const types::Book& types, const events::ClusterShape& shape,
                                    AccountChecker& accounts) {
    std::vector<Text> parts;
    const Outline& outline = rule.outline;
    if (!outline.impossible_field.empty()) parts.push_back(msg("it cannot match any possible value of %1", outline.impossible_field));
    for (const std::string& type : outline.types) parts.push_back(type_warning(types, type));
    for (const std::string& party : outline.parties)
        if (std::ranges::any_of(shape.members, [&](const auto& member) { return is_internal(member.node, party); }))
            parts.push_back(msg("an internal account is never the payer or the payee; write account:%1", party));
    for (const std::string& account : outline.accounts) parts.push_back(accounts.warning(account));
    std::erase(parts, Text());
    return parts;
}

bool is_enforced(const Rule& rule) { return !rule.hit.shadow; }

const Rule* enforced_rule(const RuleSet& rules, const std::string& name) {
    const auto found = std::ranges::find_if(rules.rules, [&](const Rule& rule) { return is_enforced(rule) && rule.hit.rule == name; });
    return found == rules.rules.end() ? nullptr : &*found;
}

}  // namespace

std::vector<Text> warnings_for(const RuleSet& rules, const types::Book& types, const view::View& view, const events::ClusterShape& shape) {
    std::vector<Text> warnings;
    AccountChecker accounts(view, shape);
    for (const Rule& rule : rules.rules) {
        const auto parts = unmatchable_parts(rule, types, shape, accounts);
        for (const Text& part : parts | std::views::take(rule_warnings_max)) warnings.push_back(msg("rule %1: %2", rule.hit.rule, part));
        if (parts.size() > rule_warnings_max) warnings.push_back(msg("rule %1 has %2 warnings in all", rule.hit.rule, parts.size()));
    }
    return warnings;
}

Text lifted_control(const RuleSet& in_force, const RuleSet& next, const types::Book& types, const view::View& view,
                    const events::ClusterShape& shape) {
    AccountChecker accounts(view, shape);
    std::set<std::string_view> blocked;
    for (const Rule& rule : next.rules)
        if (is_enforced(rule) && rule.filter.empty()) blocked.insert(rule.outline.accounts.begin(), rule.outline.accounts.end());
    const auto is_blocked = [&](const std::string& account) { return blocked.contains(account); };
    for (const Rule& old : in_force.rules | std::views::filter(is_enforced))
        if (!enforced_rule(next, old.hit.rule) && old.filter.empty() && !std::ranges::all_of(old.outline.accounts, is_blocked))
            return msg("the block list %1 would no longer be enforced", old.hit.rule);
    for (const Rule& rule : next.rules | std::views::filter(is_enforced)) {
        const Rule* old = enforced_rule(in_force, rule.hit.rule);
        const auto known = old ? std::ranges::to<std::set>(unmatchable_parts(*old, types, shape, accounts)) : std::set<Text>();
        for (const Text& part : unmatchable_parts(rule, types, shape, accounts))
            if (!known.contains(part)) return msg("rule %1 cannot match as written: %2", rule.hit.rule, part);
    }
    const bool ends_control = std::ranges::any_of(in_force.rules, is_enforced) && std::ranges::none_of(next.rules, is_enforced);
    return ends_control ? msg("no rule would be enforced any more") : Text();
}

}  // namespace indoubt::risk
