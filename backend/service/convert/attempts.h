// SPDX-License-Identifier: GPL-3.0-or-later
// Maps each request message of OperatorService to the operation that it asks for.
#pragma once
#include <google/protobuf/message.h>

#include "service/access/permissions.h"

namespace indoubt::operators {

Attempt attempt_of(const google::protobuf::Message& request);

}  // namespace indoubt::operators
