// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps aliases and account numbers apart, so that a name always means one account.
//
// Earlier versions could open an account under the name of another account's alias. Payments that use such a name are rejected until the
// operator closes that account or removes the alias. Once the account is closed, the name means the alias again. Internal to operator.
#pragma once
#include <string>
#include <vector>

#include "base/result.h"
#include "events/record.h"
#include "view/fold/rows.h"

namespace indoubt::operators {

// No new account may be named like an alias, and no new alias like an account. This includes the other lines of the same request.
base::Result<> check_new_names(const view::View& view, base::NodeId node, const std::vector<events::AccountLine>& lines);
// An alias belongs to one account, so no other account may have one of the aliases of the account `name` at `node`.
base::Result<> are_free(const view::View& view, base::NodeId node, const std::string& name, const std::string& aliases);
// No alias of the account `name` at `node` may be the number of another account that is not closed.
base::Result<> check_new_aliases(const view::View& view, base::NodeId node, const std::string& name, const std::string& aliases);

// The participant at which the leg's account is to be looked up. Fails if the leg's name is both an account and an alias.
base::Result<base::NodeId> node_of_name(const view::View& view, const events::Payment& payment, const events::Leg& leg);

}  // namespace indoubt::operators
