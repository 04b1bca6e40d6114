// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/setting_check.h"

#include <filesystem>

#include "alerts/rules/book.h"
#include "messaging/subscriptions/file.h"
#include "net/security/files.h"
#include "net/security/token.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {

constexpr std::array<std::string_view, 6> guarded_files{storage::users_file,    storage::risk_file, storage::types_file,
                                                        storage::feed_key_file, rules::book_file,   subscriptions::file_name};

// A restore disables the channels and pauses the subscriptions, and positions change all the time, so the digest omits those.
std::string setting_digest(std::string_view name, std::string content) {
    constexpr std::size_t digits = 16;  // too few to be of use against the secrets in some of the files
    if (name == rules::book_file) content = rules::with_channels_off(content);
    if (name == subscriptions::file_name)
        if (auto table = subscriptions::parse_file(content)) content = subscriptions::digested_text(std::move(*table));
    return security::hash_of_token("setting " + content).substr(0, digits);
}

bool matches_log(const std::string& value, const events::Safeguard& logged) {
    return value == logged.value || (!value.empty() && value == logged.next_value);
}

std::string setting_file_digest(std::string_view name, const std::string& path) {
    constexpr std::size_t bytes_max = 64 << 20;
    auto content = security::read_private_file(path, bytes_max, security::Holds::settings);
    return content ? setting_digest(name, std::move(*content)) : std::string();
}

Text difference_text(const std::string& value, const events::Safeguard& logged, const std::string& path) {
    const std::string& name = logged.name;
    if (path.empty()) return msg("%1 is \"%2\", but was \"%3\" at the last start", name, value, logged.value);
    if (!value.empty()) return msg("%1 is not the version that was saved last", name);
    if (std::error_code code; !std::filesystem::exists(path, code)) return msg("%1 is missing", name);
    if (!setting_file_digest(name, path).empty()) return msg("%1 has changed, and the cluster has not loaded it yet", name);
    return msg("%1 cannot be read; it must belong to the cluster's user and have mode 600", name);
}

}  // namespace indoubt::operators
