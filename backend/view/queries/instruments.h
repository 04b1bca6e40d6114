// SPDX-License-Identifier: GPL-3.0-or-later
// The register of instruments. An entry is the internal account through which an instrument enters the first bank with a built-in ledger,
// such as A/outside-SAP, and its holder is the instrument's name. The register is therefore logged, audited and restored like any account.
#pragma once
#include <string>

#include "view/fold/rows.h"

namespace indoubt::view {

NodeId registrar(const events::ClusterShape& shape);  // empty if all accounts are external
std::string register_account(NodeId bank, const std::string& code);
bool is_register_entry(const events::ClusterShape& shape, const AccountRow& row);

// The currency or the registered instrument with this code, in either case.
base::Result<Currency> unit_named(const View& view, const std::string& code);
base::Error unknown_unit(const std::string& code);
// Fails for an instrument that is not registered, or is registered with other decimals.
base::Result<> require_registered(const View& view, Currency unit);
// The same for a new account. If that is a new entry, its decimals must be those of any existing holdings, whose entry was lost.
base::Result<> check_new_holding(const View& view, NodeId node, const events::AccountLine& line);

}  // namespace indoubt::view
