// SPDX-License-Identifier: GPL-3.0-or-later
// Indoubt has no list of external accounts, so a payment names their participant, or its BIC.
#pragma once
#include "base/account_number.h"
#include "events/record.h"

namespace indoubt::types {

// The participant with external accounts that has this BIC, or null.
inline const events::ClusterShape::Member* external_bank(const events::ClusterShape& shape, std::string_view bic) {
    for (const auto& member : shape.members)
        if (!member.accounts.empty() && !bic.empty() && base::bank_code(member.bic) == base::bank_code(bic)) return &member;
    return nullptr;
}

// Extends an error about an account that no built-in ledger has.
inline Text with_external_hint(const events::ClusterShape& shape, const std::string& account, const Text& error) {
    std::vector<Text> names;
    for (const auto& member : shape.members)
        if (!member.accounts.empty())
            names.push_back(msg("%1@%2 for %3", base::parts_of(account).number, base::bank_code(member.bic), member.node.name()));
    return names.empty() ? error : msg("%1. If it is an external account, add its bank: %2", error, base::join(names));
}

}  // namespace indoubt::types
