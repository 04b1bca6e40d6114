// SPDX-License-Identifier: GPL-3.0-or-later
// What a caller attaches to a payment for its own use: metadata, and a W3C trace context. Neither identifies the payment.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "base/hash.h"
#include "base/result.h"

namespace indoubt::events {

struct MetadataEntry {
    std::string key, value;
    std::string text() const { return key + "=" + value; }  // what searches and filters match
    friend bool operator==(const MetadataEntry&, const MetadataEntry&) = default;
};
using Metadata = std::vector<MetadataEntry>;  // sorted by key, and each key occurs once

// Establishes that order. As in a protobuf map, the last entry with a key wins.
void normalise(Metadata& metadata);

inline constexpr const char* traceparent_header = "traceparent";
// Returns it in the format of version 00, or nothing if it is invalid. https://www.w3.org/TR/trace-context/#traceparent-header
std::string parse_traceparent(std::string_view text);

base::Result<> validate_context(const Metadata& metadata, std::string_view traceparent);
// An empty context adds nothing, so older records keep their hashes.
void hash_context(base::Hasher& hasher, const Metadata& metadata, std::string_view traceparent);
std::size_t context_bytes(const Metadata& metadata, std::string_view traceparent);  // an upper bound for its encoding

}  // namespace indoubt::events
