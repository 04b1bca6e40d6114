// SPDX-License-Identifier: GPL-3.0-or-later
// The calls of type_calls.h over one channel. Internal to client.
#pragma once
#include <memory>

#include "client/api/channel.h"
#include "client/api/type_calls.h"

namespace indoubt::client {

std::unique_ptr<TypeCalls> make_type_calls(std::shared_ptr<Target> target);

}  // namespace indoubt::client
