// SPDX-License-Identifier: GPL-3.0-or-later
// The calls of rule_calls.h over one channel. Internal to client.
#pragma once
#include <memory>

#include "client/api/channel.h"
#include "client/api/rule_calls.h"

namespace indoubt::client {

std::unique_ptr<RuleCalls> make_rule_calls(std::shared_ptr<Target> target);

}  // namespace indoubt::client
