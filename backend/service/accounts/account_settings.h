// SPDX-License-Identifier: GPL-3.0-or-later
// Settings of accounts as requests name them: what is wrong with them is said here, before a node hears of it. Internal to operator.
#pragma once
#include "base/text.h"
#include "events/account_settings.h"
#include "service/host/host.h"

namespace indoubt::operators {

// The one account with this name or number. If `node` is empty, all participants are searched.
Result<view::AccountRow> account_named(const view::View& view, const std::string& account, const std::string& node);
// What the audit calls that: "freeze account".
Text action_of(const events::AccountSettings& settings);
base::Error not_a_bic(const std::string& bank);
// The bounds of a line that is to be opened, or of an account as it would be afterwards. Errors begin with the field's name.
Result<> fit_together(const events::AccountLine& line);
// What its kind does not allow, of an account that is to be opened and of one that is to be changed.
Result<> fits_its_kind(NodeId node, const events::AccountLine& line);
Result<> fits_its_kind(const view::AccountRow& row, const events::AccountSettings& settings);
// Money that a bank keeps for an authorisation could never go back to a closed account. On a worker; `from_ns`: when this process began.
Result<> has_nothing_authorised(Host& host, const view::AccountRow& row, std::int64_t from_ns);
constexpr bool closes(const events::AccountSettings& settings) {
    return settings.state == events::AccountState::closing || settings.state == events::AccountState::closed;
}

}  // namespace indoubt::operators
