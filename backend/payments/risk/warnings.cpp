// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/risk/warnings.h"

#include <algorithm>
#include <optional>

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

}  // namespace

std::vector<Text> warnings_for(const RuleSet& rules, const types::Book& types, const view::View& view, const events::ClusterShape& shape) {
    std::vector<Text> warnings;
    AccountChecker accounts(view, shape);
    for (const Rule& rule : rules.rules) {
        std::size_t count = 0;
        const auto add = [&](const Text& warning) {
            if (!warning.empty() && ++count <= rule_warnings_max) warnings.push_back(msg("rule %1: %2", rule.hit.rule, warning));
        };
        const Outline& outline = rule.outline;
        if (!outline.impossible_field.empty()) add(msg("it cannot match any possible value of %1", outline.impossible_field));
        for (const std::string& type : outline.types) add(type_warning(types, type));
        for (const std::string& party : outline.parties)
            if (std::ranges::any_of(shape.members, [&](const auto& member) { return is_internal(member.node, party); }))
                add(msg("an internal account is never the payer or the payee; write account:%1", party));
        for (const std::string& account : outline.accounts) add(accounts.warning(account));
        if (count > rule_warnings_max) warnings.push_back(msg("rule %1 has %2 warnings in all", rule.hit.rule, count));
    }
    return warnings;
}

}  // namespace indoubt::risk
