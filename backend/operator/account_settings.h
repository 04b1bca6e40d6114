// SPDX-License-Identifier: GPL-3.0-or-later
// Settings of accounts as requests name them: what is wrong with them is said here, before a node hears of it. Internal to operator.
#pragma once
#include "events/account_settings.h"
#include "indoubt/v1/operator.pb.h"
#include "operator/host.h"

namespace indoubt::operators {

Result<events::AccountSettings> settings_from(const v1::SetAccountRequest& request);
// What the audit calls that: "freeze account".
std::string action_of(const events::AccountSettings& settings);
// The bounds of a line that is to be opened, or of an account as it would be afterwards. Errors begin with the field's name.
Result<> fit_together(const events::AccountLine& line);
// An alias is one account's: money for it would else reach whoever comes first. `name`, `node`: of the account that is to have them.
Result<> are_free(const view::View& view, NodeId node, const std::string& name, const std::string& aliases);

}  // namespace indoubt::operators
