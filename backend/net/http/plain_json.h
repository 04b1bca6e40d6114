// SPDX-License-Identifier: GPL-3.0-or-later
// Converts the usual messages from and to JSON in one pass. Protobuf's converter describes every type anew for each message, which is
// almost half of what a payment costs the HTTP loop. That converter still defines the mapping, with all its alternative spellings and
// errors: these functions return false for anything unusual, and otherwise give its result.
#pragma once
#include <google/protobuf/message.h>

#include <string>
#include <string_view>

namespace indoubt::http {

// `message` must be empty, and is empty again after a failure.
bool parse_plain_json(std::string_view json, google::protobuf::Message& message);
// It appends to `json`, also a part before it fails.
bool print_plain_json(const google::protobuf::Message& message, std::string& json);

}  // namespace indoubt::http
