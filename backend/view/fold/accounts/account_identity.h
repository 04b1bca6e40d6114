// SPDX-License-Identifier: GPL-3.0-or-later
// The identity of an account is its participant and the name that this participant knows it by. These functions map user input to that
// identity, and an identity to every name that resolves to it. Pure functions that read the view's current state.
#pragma once
#include <compare>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "base/account_number.h"
#include "events/record.h"
#include "view/fold/accounts/account_choice.h"

namespace indoubt::view {

struct AccountId {
    NodeId node;
    std::string name;  // NUMBER or NUMBER@BANK
    friend auto operator<=>(const AccountId&, const AccountId&) = default;
};

// The leg must be resolved (service/payments/account_resolver.h), as that of every stored payment is.
inline AccountId identity_of(const events::Leg& leg) { return {leg.node, leg.name()}; }

std::string bic_of(const events::ClusterShape& shape, NodeId node);  // as base::bank_code() gives it; empty if the node has none

// Every number and alias of the account, each without a bank, with the account's own banks and with the BIC of its participant.
// The BIC of the participant is left out where it would mean another account.
std::vector<base::AccountName> names_of(const View& view, const events::ClusterShape& shape, const AccountId& account);

// An account as a request gives it. The bank and the participant are empty unless they were given beside the text.
struct WrittenAccount {
    std::string text;
    std::string bank = {};
    NodeId node = {};
};

// The participant with external accounts that has this BIC, or null. Indoubt has no list of such accounts, so only a bank leads to them.
const events::ClusterShape::Member* external_bank(const events::ClusterShape& shape, std::string_view bic);

// Chooses among the readings of the text. The result has a bank only if the text names one. An external name stays untouched, an existing
// account keeps its spelling, and any other name is spelt as it would be opened. `exists` looks for a number or alias in the ledgers.
base::AccountName meant_name(const events::ClusterShape& shape, const std::function<bool(const std::string&)>& exists,
                             const WrittenAccount& written);

struct FoundAccount : ChosenAccount {
    base::AccountName name;                                  // as meant_name() returns it
    const events::ClusterShape::Member* external = nullptr;  // valid as long as the view; an external account has no row
};
FoundAccount find_account(const View& view, const WrittenAccount& written);
// The same for a party of a typed payment, whose BIC may be that of the participant instead of the account's own.
FoundAccount find_party(const View& view, const events::Party& party);

// Extends an error about an account that no built-in ledger has.
Text with_external_hint(const events::ClusterShape& shape, const std::string& account, const Text& error);

}  // namespace indoubt::view
