// SPDX-License-Identifier: GPL-3.0-or-later
// Validates the account settings in a request before they are sent to a node. Internal to operator.
#pragma once
#include "base/text.h"
#include "events/account_settings.h"
#include "service/host/host.h"

namespace indoubt::operators {

// The one account with this name or number. If `node` is empty, all participants are searched.
Result<view::AccountRow> account_named(const view::View& view, const std::string& account, const std::string& node);
// The name of the action in the audit log, such as "freeze account".
Text action_of(const events::AccountSettings& settings);
base::Error not_a_bic(const std::string& bank);
// Checks that the limits of a new or changed account are consistent. Errors begin with the field's name.
Result<> fit_together(const events::AccountLine& line);
// Rejects settings that the account's kind does not allow, for a new account and for a change.
Result<> fits_its_kind(NodeId node, const events::AccountLine& line);
Result<> fits_its_kind(const view::AccountRow& row, const events::AccountSettings& settings);
// Fails if the account has an open authorisation, because reserved money could not return to a closed account. Call it on a worker.
// `from_ns` is the start time of this process.
Result<> has_nothing_authorised(Host& host, const view::AccountRow& row, std::int64_t from_ns);
constexpr bool closes(const events::AccountSettings& settings) {
    return settings.state == events::AccountState::closing || settings.state == events::AccountState::closed;
}

}  // namespace indoubt::operators
