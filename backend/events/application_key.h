// SPDX-License-Identifier: GPL-3.0-or-later
// The idempotency keys of applications. The key "order-7" of the application "shop" is stored as "app~shop/order-7". The prefix is the only
// proof of ownership, because participants never receive Payment::by.
#pragma once
#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

namespace indoubt::events {

inline constexpr std::string_view application_key_mark = "app~";
inline constexpr std::size_t application_name_bytes_max = 20;
inline constexpr std::size_t application_key_bytes_max = 64;  // of a new key, without the prefix

inline bool is_application_name(std::string_view name) {
    const auto allowed = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-'; };
    return !name.empty() && name.size() <= application_name_bytes_max && std::ranges::all_of(name, allowed);
}

inline std::string application_prefix(std::string_view name) { return std::string(application_key_mark).append(name) + '/'; }

// The name in a stored key, or empty if it has none. The key "app~shop" counts too, because the keys that are derived from it, such as
// those of its follow-ups, have the prefix.
inline std::string_view application_of_key(std::string_view key) {
    if (!key.starts_with(application_key_mark)) return {};
    key.remove_prefix(application_key_mark.size());
    const std::string_view name = key.substr(0, key.find('/'));
    return is_application_name(name) ? name : std::string_view();
}

// The key as the application knows it. Empty if the stored key is not in its namespace.
inline std::string_view key_for_application(std::string_view name, std::string_view stored) {
    const std::size_t prefix_bytes = application_key_mark.size() + name.size() + 1;
    return !name.empty() && stored.size() > prefix_bytes && application_of_key(stored) == name ? stored.substr(prefix_bytes)
                                                                                               : std::string_view();
}

}  // namespace indoubt::events
