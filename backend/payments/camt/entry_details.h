// SPDX-License-Identifier: GPL-3.0-or-later
// Reads who was paid, and for what, from an entry of camt.053.
#pragma once
#include <initializer_list>

#include "payments/files/xml.h"
#include "payments/statements/counterparty.h"
#include "payments/statements/statement.h"

namespace indoubt::camt {

using Path = std::initializer_list<std::string_view>;

std::string text_at(pugi::xml_node parent, Path path);
pugi::xml_node first_of(pugi::xml_node parent, std::initializer_list<Path> paths);
std::string account_id(pugi::xml_node account);

// Whose statement it is.
struct AccountOwner {
    statements::PartyAccount account;
    statements::PartyName name;
};

// What an Ntry says about all of its transactions.
struct Booking {
    events::EntryKind kind = events::EntryKind::payment;
    std::string bank_reference, description;
};
Booking booking_of(pugi::xml_node entry);

// `details` is a TxDtls element, or null. `entry` must have its amount.
void read_details(pugi::xml_node details, const Booking& booking, const AccountOwner& owner, statements::Entry& entry);

}  // namespace indoubt::camt
