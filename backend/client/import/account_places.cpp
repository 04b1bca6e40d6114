// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/account_places.h"

#include <algorithm>
#include <functional>
#include <initializer_list>
#include <limits>
#include <map>
#include <optional>
#include <set>

#include "base/card_number.h"
#include "client/api/operator_client.h"
#include "payments/files/text.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/accounts/account_line.h"
#include "view/fold/text_match.h"

namespace indoubt::workload {

namespace {

constexpr std::size_t numbers_of_a_question = 1000;

bool is_meant_as_iban(const events::Party& party, NumberKind kind) {
    if (kind == NumberKind::iban || kind == NumberKind::alias) return kind == NumberKind::iban;
    return kind == NumberKind::other ? base::is_iban(party.account) : base::means_iban(party.account, party.bic);
}

Text fault_of(const events::Party& party, NumberKind kind) {
    return is_meant_as_iban(party, kind) ? base::number_fault(party.account) : Text();
}

constexpr std::size_t grouped_digits_least = 8;

// Removes the separators from a number written in groups of digits. Empty if it has no groups or is another kind of number.
std::string digits_of_groups(const std::string& account) {
    std::string digits;
    for (const char c : account) {
        if (c >= '0' && c <= '9')
            digits += c;
        else if (c != ' ' && c != '-')
            return {};
    }
    return digits.size() < account.size() && digits.size() >= grouped_digits_least ? digits : std::string();
}

bool starts_with_any(std::string_view text, std::initializer_list<std::string_view> prefixes) {
    return std::any_of(prefixes.begin(), prefixes.end(), [text](std::string_view prefix) { return text.starts_with(prefix); });
}

// Only the whole number counts: the digits inside an IBAN or another account number may happen to look like a card.
bool is_card_number(const std::string& name) {
    const std::string number = name.substr(name.find(':') + 1);
    return number.find_first_not_of("0123456789 -.") == std::string::npos && base::holds_card_number(number);
}

// Why no account may be opened under this unknown name. Empty if one may.
Text why_never_opened(const std::string& name, NumberKind kind) {
    if (is_card_number(name))
        return msg("it is a full card number, which is never stored; give the account number or an alias such as card:4471");
    const bool alias = kind == NumberKind::alias || starts_with_any(name, {"mail:", "phone:", "card:"});
    return alias ? msg("no account has this alias") : Text();
}

// A pain.001 proxy is written without our prefixes, and a phone number has hyphens there: +49-40-123.
std::vector<std::string> spellings_of(const std::string& name, NumberKind kind) {
    if (kind != NumberKind::alias) return {name};
    if (!name.starts_with('+')) return {name, "mail:" + name};
    std::string phone = name;
    std::erase_if(phone, [](char c) { return c == '-' || c == '(' || c == ')' || c == ' '; });
    return {name, "phone:" + name, phone, "phone:" + phone};
}

struct Named {
    const events::Party* party;
    NumberKind kind;
};

// Lists each party of the file once. Those with a bank come first, because they determine the placement of those without.
std::vector<Named> parties_of(const PaymentFile& file) {
    std::vector<Named> with_bank, without;
    std::set<std::pair<std::string, std::string>> seen;
    for (const PaymentOrder& order : file.orders)
        for (const Named& one : {Named{&order.debtor, order.debtor_number}, Named{&order.creditor, order.creditor_number}})
            if (seen.insert({one.party->account, bank_code(one.party->bic)}).second)
                (one.party->bic.empty() && base::read_account(one.party->account).bank.empty() ? without : with_bank).push_back(one);
    with_bank.insert(with_bank.end(), without.begin(), without.end());
    return with_bank;
}

using ByNumber = std::map<std::string, std::vector<view::AccountRow>>;

base::Result<ByNumber> accounts_there_are(client::OperatorClient& client, const std::vector<Named>& parties) {
    std::set<std::string> numbers;
    for (const Named& one : parties) {
        for (std::string& name : spellings_of(one.party->account, one.kind)) numbers.insert(std::move(name));
        for (base::AccountName& name : base::readings_of(one.party->account)) numbers.insert(std::move(name.number));
        if (std::string digits = digits_of_groups(one.party->account); !digits.empty()) numbers.insert(std::move(digits));
    }
    ByNumber known;
    for (auto next = numbers.begin(); next != numbers.end();) {
        std::vector<std::string> some;
        for (; next != numbers.end() && some.size() < numbers_of_a_question; ++next) some.push_back(*next);
        auto found = client.accounts_of(some);
        if (!found) return found.error();
        // An account comes once for each of its names that was asked for.
        for (const auto& row : found->accounts) {
            const auto add = [&](const std::string& name) {
                if (!std::binary_search(some.begin(), some.end(), name)) return;
                auto& rows = known[name];
                const auto same = [&row](const view::AccountRow& other) { return other.node == row.node && other.account == row.account; };
                if (std::none_of(rows.begin(), rows.end(), same)) rows.push_back(row);
            };
            add(base::parts_of(row.account).number);
            for (const std::string_view alias : view::aliases_of(row.aliases)) add(std::string(alias));
        }
    }
    // As in view::accounts_of, a number comes before an alias unless its account is closed.
    for (auto& [name, rows] : known) {
        const auto by_number = [&asked = name](const view::AccountRow& row) { return base::parts_of(row.account).number == asked; };
        const auto hides_alias = [&](const view::AccountRow& row) { return by_number(row) && row.state != events::AccountState::closed; };
        if (std::any_of(rows.begin(), rows.end(), hides_alias))
            std::erase_if(rows, std::not_fn(by_number));
        else if (!std::all_of(rows.begin(), rows.end(), by_number))
            std::erase_if(rows, by_number);
    }
    return known;
}

// The form in which mail addresses and phone numbers are compared. It is empty for any other name.
std::string contact_of(std::string_view name) {
    constexpr std::size_t digits_min = 7, digits_max = 15;
    if (starts_with_any(name, {"mail:", "mailto:", "phone:", "tel:"})) name.remove_prefix(name.find(':') + 1);
    std::string text = view::lower(name);
    if (text.find('.', text.find('@')) != text.npos) return text;
    if (const std::size_t trunk = text.find("(0)"); text.starts_with('+') && trunk != text.npos) text.erase(trunk, 3);
    std::erase_if(text, [](char c) { return c == ' ' || c == '-' || c == '(' || c == ')'; });
    const std::string_view digits = std::string_view(text).substr(text.starts_with('+') ? 1 : 0);
    return digits.size() >= digits_min && digits.size() <= digits_max && digits.find_first_not_of("0123456789") == digits.npos ? text : "";
}

using PossibleAliases = std::map<std::string, std::string>;  // by the name in the file

// Adds the accounts whose alias an unknown name spells in another way. A number without its country is only a possible alias.
base::Result<PossibleAliases> add_contacts(client::OperatorClient& client, const std::vector<Named>& parties, const Mapping& mapping,
                                           ByNumber& known) {
    constexpr std::size_t country_digits_max = 3;
    std::map<std::string, std::set<std::string>> exact, national;
    for (const Named& one : parties) {
        const std::string &name = one.party->account, contact = contact_of(name);
        const bool only_digits = contact.find_first_of("@+") == contact.npos;
        if (contact.empty() || known.contains(name) || known.contains(digits_of_groups(name)) || (only_digits && !one.party->bic.empty()) ||
            mapping.is_external(mapping.node_of(*one.party).value_or(base::NodeId())))
            continue;
        exact[contact].insert(name);
        if (only_digits) national[contact.substr(std::min(contact.find_first_not_of('0'), contact.size()))].insert(name);
    }
    PossibleAliases possible;
    if (exact.empty()) return possible;
    const auto all = client.accounts("", std::numeric_limits<std::size_t>::max());
    if (!all) return all.error();
    for (const view::AccountRow& row : all->accounts)
        for (const std::string_view alias : view::aliases_of(row.aliases)) {
            const std::string contact = contact_of(alias);
            for (const std::string& name : exact[contact]) known[name].push_back(row);
            for (std::size_t country = 0; contact.starts_with('+') && country <= country_digits_max; ++country)
                for (const std::string& name : national[contact.substr(1 + country)]) possible.emplace(name, alias);
        }
    std::erase_if(possible, [&](const auto& one) { return known.contains(one.first); });
    return possible;
}

class Places {
  public:
    Places(Mapping& mapping, const ByNumber& known, const std::vector<Named>& parties) : m_mapping(mapping), m_known(known) {
        for (const Named& one : parties) m_numbers.insert(one.party->account);
    }

    void settle(const Named& written) {
        const auto exists = [this](const std::string& number) { return m_known.contains(number); };
        const events::Party& given = *written.party;
        const auto by_rule = m_mapping.node_of(given);
        const base::NodeId node = by_rule && m_mapping.is_external(*by_rule) ? *by_rule : base::NodeId();
        const base::AccountName name = written.kind == NumberKind::alias
                                           ? base::parts_of(given.account)
                                           : view::meant_name(m_mapping.shape(), exists, {given.account, given.bic, node});
        const events::Party party{{}, name.number, name.bank.empty() ? given.bic : name.bank};
        // The BIC decides, even if a built-in ledger has an account with the same number.
        std::optional<Mapping::Place> place;
        if (m_mapping.has_external_bank(party))
            place = of_external(party, written.kind);
        else
            place = of_other_name({{}, events::account_name(number_in_books(name.number), name.bank), given.bic}, written.kind);
        if (!place) place = of_own_name(party, written.kind);
        place->by_alias = place->by_alias || !name.bank.empty();
        m_mapping.place(given, std::move(*place));
    }

  private:
    Mapping::Place of_external(const events::Party& party, NumberKind kind) {
        const base::NodeId node = m_mapping.node_of(party).value_or(base::NodeId{});
        Text refusal = fault_of(party, kind);
        if (refusal.empty()) refusal = why_never_opened(party.account, kind);
        // Rows that give the same number without a bank follow this one.
        m_new.insert_or_assign(party.account, node);
        m_banks[party.account].emplace(bank_code(party.bic), node);
        return {node, bank_of(party, kind), std::move(refusal), nullptr, party.account};
    }

    Mapping::Place of_own_name(const events::Party& written, NumberKind kind) {
        const events::Party party{{}, number_in_books(written.account), written.bic};
        std::vector<view::AccountRow> rows;
        if (const auto found = m_known.find(party.account); found != m_known.end()) rows = found->second;
        // Earlier versions placed accounts by the mapping rules alone, so a number can exist at each participant. Look first where the
        // rules point.
        const auto by_rule = m_mapping.node_of(party);
        std::stable_partition(rows.begin(), rows.end(), [&](const view::AccountRow& row) { return by_rule && row.node == *by_rule; });
        Mapping::Place place = is_meant_as_iban(party, kind) ? of_iban({&party, kind}, rows) : of_number(party, rows);
        if (Text never = why_never_opened(party.account, kind); !place.account && !never.empty()) place.refusal = std::move(never);
        if (place.node.empty()) place.node = by_rule.value_or(base::NodeId{});
        place.number = m_mapping.is_external(place.node) ? written.account : party.account;
        return place;
    }

    // A new account in a built-in ledger would receive the money that is meant for an external one.
    std::optional<Mapping::Place> reject_if_perhaps_external(const events::Party& party) const {
        const base::NodeId node = m_mapping.possible_external(party);
        if (node.empty()) return std::nullopt;
        const Text why = msg("no built-in ledger has it; to open it there, specify its participant with a BIC or a mapping file");
        return Mapping::Place{node, "", view::with_external_hint(m_mapping.shape(), party.account, why)};
    }

    // Spaces between digits are insignificant. Hyphens may matter, so they are removed only if an account has the number without them.
    std::string number_in_books(const std::string& account) const {
        const std::string digits = digits_of_groups(account);
        if (digits.empty() || m_known.contains(account)) return account;
        const bool is_same = m_known.contains(digits) || m_numbers.contains(digits) || account.find('-') == account.npos;
        return is_same ? digits : account;
    }

    // An alias, or NUMBER@BANK as lists print it. Nothing: the name is to be taken as a plain number.
    std::optional<Mapping::Place> of_other_name(const events::Party& party, NumberKind kind) const {
        std::vector<view::AccountRow> rows;
        for (const std::string& name : spellings_of(party.account, kind))
            if (const auto found = m_known.find(name);
                rows.empty() && found != m_known.end() && base::parts_of(found->second.front().account).number != name)
                rows = found->second;
        if (const auto parts = base::parts_of(party.account); rows.empty() && !parts.bank.empty() && m_known.contains(parts.number))
            for (const view::AccountRow& row : m_known.at(parts.number))
                if (view::full_name(row) == party.account) rows.push_back(row);
        if (rows.empty() && kind != NumberKind::alias) return std::nullopt;
        if (rows.empty()) return Mapping::Place{{}, "", why_never_opened(party.account, kind)};
        const auto chosen = view::choose_account(rows, "");
        if (!chosen.row) return Mapping::Place{{}, "", chosen.unclear};
        const auto banks = view::banks_of(*chosen.row);
        if (const std::string bank = bank_code(party.bic);
            !bank.empty() && !banks.empty() && std::find(banks.begin(), banks.end(), bank) == banks.end())
            return Mapping::Place{{}, "", msg("it is an alias of %1, which is not at bank %2", view::full_name(*chosen.row), bank)};
        const auto name = base::parts_of(chosen.row->account);
        const std::string bank = banks.empty() ? bank_in_leg(*chosen.row, bank_code(party.bic)) : name.bank;
        return Mapping::Place{chosen.row->node,
                              base::is_iban(name.number) ? "" : bank,
                              {},
                              std::make_shared<const view::AccountRow>(*chosen.row),
                              name.number,
                              true};
    }

    // An account without a bank belongs to its participant, so the service accepts another bank only under the participant's name.
    std::string bank_in_leg(const view::AccountRow& account, const std::string& written) const {
        if (written.empty()) return base::parts_of(account.account).bank;
        const bool is_mapped = view::banks_of(account).empty() && m_mapping.maps_bank_to(written, account.node);
        return is_mapped ? view::bic_of(m_mapping.shape(), account.node) : written;
    }

    Mapping::Place of_iban(const Named& one, const std::vector<view::AccountRow>& rows) {
        if (!rows.empty()) return {rows.front().node, "", {}, std::make_shared<const view::AccountRow>(rows.front())};
        if (const Text fault = fault_of(*one.party, one.kind); !fault.empty()) return {{}, "", fault};
        if (auto rejected = reject_if_perhaps_external(*one.party); rejected && !m_new.contains(one.party->account)) return *rejected;
        const auto [first, is_new] = m_new.try_emplace(one.party->account, m_mapping.node_of(*one.party).value_or(base::NodeId{}));
        return {first->second, "", {}};
    }

    Mapping::Place of_number(const events::Party& party, const std::vector<view::AccountRow>& rows) {
        const std::string bank = bank_code(party.bic);
        const auto chosen = view::choose_account(rows, bank);
        if (!chosen.unclear.empty()) return {{}, "", chosen.unclear};
        if (const Text fault = base::number_fault(party.account); rows.empty() && bank.empty() && !fault.empty())
            return {{}, "", msg("it looks like an IBAN, but %1; if it is not an IBAN, specify its bank", fault)};
        if (chosen.row)
            return {chosen.row->node, bank_in_leg(*chosen.row, bank), {}, std::make_shared<const view::AccountRow>(*chosen.row)};
        auto& banks = m_banks[party.account];
        if (auto rejected = reject_if_perhaps_external(party); rejected && (banks.empty() || !bank.empty())) return *rejected;
        if (!bank.empty()) {
            const auto node = m_mapping.node_of(party);
            banks.emplace(bank, node.value_or(base::NodeId{}));
            return {node.value_or(base::NodeId{}), bank, {}};
        }
        if (banks.size() == 1) return {banks.begin()->second, banks.begin()->first, {}};
        if (banks.empty()) return {};
        std::vector<Text> all;
        for (const auto& [code, node] : banks) all.push_back(base::verbatim(code));
        return {{}, "", msg("the file has accounts with this number at several banks (%1); specify the bank here too", base::join(all))};
    }

    Mapping& m_mapping;
    const ByNumber& m_known;
    std::set<std::string> m_numbers;                                     // as the file writes them
    std::map<std::string, base::NodeId> m_new;                           // IBANs that have no account yet
    std::map<std::string, std::map<std::string, base::NodeId>> m_banks;  // other numbers, and the banks that the file names with them
};

}  // namespace

std::string shown_account(const std::string& name) {
    constexpr std::size_t last_digits = 4;
    return is_card_number(name) ? "****" + name.substr(name.size() - last_digits) : name;
}

std::string bank_of(const events::Party& party, NumberKind kind) { return is_meant_as_iban(party, kind) ? "" : bank_code(party.bic); }

base::Result<> place_accounts(client::OperatorClient& client, const PaymentFile& file, Mapping& mapping) {
    std::vector<Named> parties = parties_of(file);
    auto known = accounts_there_are(client, parties);
    if (!known) return known.error();
    const auto possible = add_contacts(client, parties, mapping, *known);
    if (!possible) return possible.error();
    std::ranges::stable_partition(parties, [&](const Named& one) { return mapping.has_external_bank(*one.party); });
    Places places(mapping, *known, parties);
    for (const Named& one : parties)
        if (const auto alias = possible->find(one.party->account); alias != possible->end() && one.party->bic.empty())
            mapping.place(*one.party,
                          {{}, "", msg("it may mean the alias %1; write the phone number with + and its country code", alias->second)});
        else
            places.settle(one);
    return base::Ok{};
}

std::vector<Text> doubtful_accounts(const PaymentFile& file) {
    std::vector<Text> doubts;
    for (const PaymentOrder& order : file.orders) {
        const auto look = [&](const events::Party& party, NumberKind kind, const Text& account) {
            if (const Text fault = fault_of(party, kind); !fault.empty()) doubts.push_back(msg("%1: %2: %3", order.where, account, fault));
        };
        look(order.debtor, order.debtor_number, msg("the debtor's account %1", order.debtor.account));
        look(order.creditor, order.creditor_number, msg("the creditor's account %1", order.creditor.account));
    }
    return doubts;
}

}  // namespace indoubt::workload
