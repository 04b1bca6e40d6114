// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/accounts/account_identity.h"

#include <algorithm>

#include "view/fold/accounts/account_line.h"
#include "view/fold/view.h"

namespace indoubt::view {

namespace {

const events::ClusterShape::Member* external_keeper(const events::ClusterShape& shape, const WrittenAccount& written,
                                                    const base::AccountName& name) {
    if (written.node.empty()) return external_bank(shape, name.bank.empty() ? written.bank : name.bank);
    const auto member = std::ranges::find(shape.members, written.node, &events::ClusterShape::Member::node);
    return member == shape.members.end() || member->accounts.empty() ? nullptr : &*member;
}

// The end of a name such as ravi@axisbank may only look like a BIC.
bool is_whole_name(const events::ClusterShape& shape, const std::function<bool(const std::string&)>& exists, const WrittenAccount& written,
                   const base::AccountName& read) {
    const std::string whole = base::account_number(written.text);
    if (read.bank.empty() || !base::parts_of(whole).bank.empty()) return false;
    const bool external = shape.has_external_accounts(written.node);
    if (!external && exists(whole)) return true;
    const auto has_bic = [&](const auto& member) { return base::bank_code(member.bic) == read.bank; };
    if (whole.ends_with("XXX") || whole.ends_with("xxx") || base::is_iban(read.number) || std::ranges::any_of(shape.members, has_bic))
        return false;
    return written.bank.empty() ? external || !exists(read.number) : base::bank_code(written.bank) != read.bank;
}

}  // namespace

std::string bic_of(const events::ClusterShape& shape, NodeId node) {
    const auto member = std::ranges::find(shape.members, node, &events::ClusterShape::Member::node);
    return member == shape.members.end() ? std::string() : base::bank_code(member->bic);
}

std::vector<base::AccountName> names_of(const View& view, const events::ClusterShape& shape, const AccountId& account) {
    const base::AccountName name = base::parts_of(account.name);
    const std::string own = bic_of(shape, account.node);
    std::vector<std::string> numbers{name.number}, banks{"", name.bank};
    if (std::string iban = base::account_number(name.number); base::is_iban(iban)) numbers.push_back(std::move(iban));
    if (shape.has_external_accounts(account.node)) {
        if (name.bank.empty()) banks.push_back(own);
    } else {
        // A leg can name a bank that the account has only as a setting, or does not have yet.
        const auto rows = accounts_of(view, account.node, name.number);
        auto row = view.account(account.node, account.name);
        if (!row) row = choose_account(rows, name.bank).row;
        if (row) {
            for (const std::string_view alias : aliases_of(row->aliases)) numbers.emplace_back(alias);
            for (std::string& bank : banks_of(*row)) banks.push_back(std::move(bank));
        }
        if (const auto at_own = choose_account(rows, own).row; !at_own || (row && at_own->account == row->account)) banks.push_back(own);
    }
    std::vector<base::AccountName> names;
    for (const std::string& number : numbers)
        for (const std::string& bank : banks)
            if (base::AccountName one{number, bank}; std::ranges::find(names, one) == names.end()) names.push_back(std::move(one));
    return names;
}

const events::ClusterShape::Member* external_bank(const events::ClusterShape& shape, std::string_view bic) {
    for (const auto& member : shape.members)
        if (!member.accounts.empty() && !bic.empty() && base::bank_code(member.bic) == base::bank_code(bic)) return &member;
    return nullptr;
}

base::AccountName meant_name(const events::ClusterShape& shape, const std::function<bool(const std::string&)>& exists,
                             const WrittenAccount& written) {
    base::AccountName name = base::read_account(written.text);
    if (is_whole_name(shape, exists, written, name)) return {base::account_number(written.text), ""};
    if (external_keeper(shape, written, name) || exists(name.number)) return name;
    for (const base::AccountName& reading : base::readings_of(written.text))
        if (reading.bank == name.bank && reading.number != name.number && exists(reading.number)) return reading;
    if (name.bank.empty()) name.number = base::account_number(name.number);
    return name;
}

FoundAccount find_account(const View& view, const WrittenAccount& written) {
    static const events::ClusterShape unknown;
    const events::ClusterShape& shape = view.shape() ? *view.shape() : unknown;
    const auto exists = [&](const std::string& number) { return !accounts_of(view, written.node, number).empty(); };
    const base::AccountName name = meant_name(shape, exists, written);
    if (const auto* external = external_keeper(shape, written, name)) return {{}, name, external};
    const std::string bank = name.bank.empty() ? base::bank_code(written.bank) : name.bank;
    auto rows = accounts_of(view, written.node, name.number);
    ChosenAccount chosen = choose_account(rows, bank);
    if (!chosen.unclear.empty() && !bank.empty()) {  // The bank may be one of the participants that have this number.
        std::erase_if(rows, [&](const AccountRow& row) { return bic_of(shape, row.node) != bank; });
        if (ChosenAccount at_bank = choose_account(rows, bank); at_bank.row) chosen = std::move(at_bank);
    }
    return {std::move(chosen), name};
}

FoundAccount find_party(const View& view, const events::Party& party) {
    FoundAccount found = find_account(view, {party.account, party.bic});
    if (found.row || found.external || !found.name.bank.empty()) return found;
    return {choose_account(accounts_of(view, {}, found.name.number), ""), found.name};
}

Text with_external_hint(const events::ClusterShape& shape, const std::string& account, const Text& error) {
    std::vector<Text> names;
    for (const auto& member : shape.members)
        if (!member.accounts.empty())
            names.push_back(msg("%1@%2 for %3", base::parts_of(account).number, base::bank_code(member.bic), member.node.name()));
    return names.empty() ? error : msg("%1. If it is an external account, add its bank: %2", error, base::join(names));
}

}  // namespace indoubt::view
