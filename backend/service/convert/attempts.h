// SPDX-License-Identifier: GPL-3.0-or-later
// Applies the table of RPCs to a request message of OperatorService.
#pragma once
#include <google/protobuf/message.h>

#include "service/access/refusals.h"

namespace indoubt::operators {

Requirement requirement_of(const google::protobuf::Message& request);
Attempt attempt_of(const google::protobuf::Message& request);

}  // namespace indoubt::operators
