// SPDX-License-Identifier: GPL-3.0-or-later
// A bank's own accounts, by purpose. Bank A has A/fees, A/interest, A/reserved and A/unapplied; A/outside, where money enters and leaves
// the cluster; and A/at-D, which mirrors its account at agent D. At D, that account is D/for-A. They are ordinary accounts with a kind. An
// account has one currency: the first account of a purpose has the plain name, and one in another currency is named like A/fees-USD. For an
// account that may not exist yet, use service/accounts/own_accounts.h. Tests and simulated clusters open own_line() directly.
#pragma once
#include <string>
#include <string_view>

#include "view/fold/rows.h"

namespace indoubt::view {

events::AccountKind own_kind(std::string_view purpose);  // "fees", "at-D"...
// The line that opens the account with a zero balance. `further`: the plain name is already used for another currency.
events::AccountLine own_line(NodeId node, std::string_view purpose, Currency currency, bool further = false);
// The name of the existing account; empty if there is none yet. With `kind`, an account of another kind does not count.
std::string own_account(const View& view, NodeId node, std::string_view purpose, Currency currency,
                        std::optional<events::AccountKind> kind = {});

}  // namespace indoubt::view
