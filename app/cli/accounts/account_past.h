// SPDX-License-Identifier: GPL-3.0-or-later
// How an account was changed, and by whom: between its bookings.
#pragma once
#include "cli/common/context.h"

namespace indoubt::cli {

// Oldest first. What cannot be asked is said on stderr: the bookings are shown all the same.
std::vector<view::GivenOrder> account_changes(Context& context, client::OperatorClient& client, const view::AccountRow& row);
std::string change_text(const view::GivenOrder& change);
Json changes_json(const std::vector<view::GivenOrder>& changes);

}  // namespace indoubt::cli
