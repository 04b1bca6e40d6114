// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a request in protobuf's JSON mapping, and refuses what could move other money than its author meant.
#pragma once
#include <google/protobuf/message.h>

#include <string_view>

#include "base/result.h"

namespace indoubt::http {

base::Result<> parse_json_request(std::string_view body, google::protobuf::Message& request);

}  // namespace indoubt::http
