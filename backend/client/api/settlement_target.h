// SPDX-License-Identifier: GPL-3.0-or-later
// The calls of settlement_calls.h over one channel. Internal to client.
#pragma once
#include <memory>

#include "client/api/channel.h"
#include "client/api/settlement_calls.h"

namespace indoubt::client {

std::unique_ptr<SettlementCalls> make_settlement_calls(std::shared_ptr<Target> target);

}  // namespace indoubt::client
