// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/caller_context.h"

#include <algorithm>

#include "base/limits.h"
#include "base/text.h"
#include "base/utf8.h"

namespace indoubt::events {
namespace {

constexpr std::size_t traceparent_bytes = 55;

bool is_metadata_key(std::string_view key) {
    const auto allowed = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '-' || c == '_';
    };
    return !key.empty() && key.size() <= base::limits::metadata_key_bytes_max && std::ranges::all_of(key, allowed);
}

}  // namespace

void normalise(Metadata& metadata) {
    if (metadata.size() < 2) return;
    std::ranges::reverse(metadata);
    std::ranges::stable_sort(metadata, {}, &MetadataEntry::key);
    const auto same_key = [](const MetadataEntry& a, const MetadataEntry& b) { return a.key == b.key; };
    metadata.erase(std::unique(metadata.begin(), metadata.end(), same_key), metadata.end());
}

std::string parse_traceparent(std::string_view text) {
    if (text.size() < traceparent_bytes) return {};
    for (std::size_t i = 0; i < traceparent_bytes; ++i) {
        const char c = text[i];
        if (i == 2 || i == 35 || i == 52 ? c != '-' : (c < '0' || c > '9') && (c < 'a' || c > 'f')) return {};
    }
    // A later version may append fields, which a reader of version 00 drops.
    if (text.starts_with("ff") || (text.size() > traceparent_bytes && (text.starts_with("00") || text[traceparent_bytes] != '-')))
        return {};
    const auto is_zero = [](std::string_view id) { return id.find_first_not_of('0') == std::string_view::npos; };
    if (is_zero(text.substr(3, 32)) || is_zero(text.substr(36, 16))) return {};
    return std::string("00").append(text.substr(2, traceparent_bytes - 2));
}

base::Result<> validate_context(const Metadata& metadata, std::string_view traceparent) {
    namespace limits = base::limits;
    if (metadata.size() > limits::metadata_entries_max)
        return base::invalid_argument(msg("metadata has %1 entries; the maximum is %2", metadata.size(), limits::metadata_entries_max));
    for (const auto& [key, value] : metadata) {
        if (!is_metadata_key(key))
            return base::invalid_argument(
                msg("\"%1\" is not a valid metadata key; use 1 to %2 ASCII letters, digits, dots, hyphens or underscores",
                    base::beginning(key, 60), limits::metadata_key_bytes_max));
        if (value.size() > limits::text_bytes_max)
            return base::invalid_argument(
                msg("%1 is %2 bytes long; the maximum is %3", "metadata." + key, value.size(), limits::text_bytes_max));
    }
    if (!traceparent.empty() && parse_traceparent(traceparent).empty())
        return base::invalid_argument(
            msg("traceparent must have the form 00-TRACEID-PARENTID-FLAGS, with 32, 16 and 2 lower-case hexadecimal digits, and neither id "
                "may be zero"));
    return base::Ok{};
}

void hash_context(base::Hasher& hasher, const Metadata& metadata, std::string_view traceparent) {
    for (const auto& [key, value] : metadata) hasher.add("metadata").add(key).add(value);
    if (!traceparent.empty()) hasher.add("traceparent").add(traceparent);
}

std::size_t context_bytes(const Metadata& metadata, std::string_view traceparent) {
    std::size_t bytes = traceparent.empty() ? 0 : traceparent.size() + 4;
    for (const auto& [key, value] : metadata) bytes += key.size() + value.size() + 10;
    return bytes;
}

}  // namespace indoubt::events
