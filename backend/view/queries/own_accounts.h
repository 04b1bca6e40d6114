// SPDX-License-Identifier: GPL-3.0-or-later
// A bank's own accounts, by what they are for. At bank A: A/fees, A/interest, A/reserved, A/unapplied; A/outside, where money enters and
// leaves the cluster; A/at-D, its own picture of its account at agent D. There that account is D/for-A. They are ordinary accounts with a
// kind. An account has one currency: the first one of a name keeps it bare, one in another currency is called A/fees-USD.
// Whoever needs one that may be missing asks service/accounts/own_accounts.h. Tests and simulated clusters open own_line() by themselves.
#pragma once
#include <string>
#include <string_view>

#include "view/fold/view.h"

namespace indoubt::view {

events::AccountKind own_kind(std::string_view purpose);  // "fees", "at-D"...
// To be opened with nothing on it. `further`: the bare name is kept in another currency.
events::AccountLine own_line(NodeId node, std::string_view purpose, Currency currency, bool further = false);
// The name of the one that there is; empty: none yet.
std::string own_account(const View& view, NodeId node, std::string_view purpose, Currency currency);

}  // namespace indoubt::view
