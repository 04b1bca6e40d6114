// SPDX-License-Identifier: GPL-3.0-or-later
// Notices a settings file that was deleted, damaged or replaced with an older one. The nodes' logs keep the digest of each, and a file
// that differs from it permits nothing until it is put right or an operator accepts it. Thread-safe.
//
// A change first logs both digests, then writes the file, and then logs only the new one. A crash in between therefore needs no review.
#pragma once
#include <atomic>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "base/result.h"
#include "events/safeguard.h"

namespace indoubt::operators {

class Host;

// These are values of the configuration, and are logged as they are.
inline constexpr const char *time_zone_setting = "time-zone", *environment_setting = "environment";

class SettingsGuard {
  public:
    explicit SettingsGuard(Host& host) : m_host(host) {}

    // `given`: the user has chosen this value, so it replaces the logged one.
    void expect(const std::string& name, std::string value, bool given);
    // Call this when a service starts. With `follows_primary`, the files come from the shared store and may be a moment behind the logs, so
    // only the primary's findings count.
    void read_files(bool follows_primary);
    void reread(const std::string& name);  // Call this when a file is loaded again.

    // Quick. UNAVAILABLE if the setting differs from the logs.
    base::Result<> check(std::string_view name) const;
    std::map<std::string, Text, std::less<>> differences() const;  // with the evidence

    // These wait for the nodes' disks. compare() calls `reload` for a differing file that has changed since it was read.
    void compare(const std::function<void(const std::string& name)>& reload);
    void log_findings();  // only on the primary
    base::Result<> save(const std::string& name, const std::string& content, const std::function<base::Result<>()>& write);
    base::Result<> accept(const std::string& name);

  private:
    struct Setting {
        std::string value = {};  // as loaded; empty if the file does not exist
        bool is_file = true;
        bool is_newer = false;  // It was saved, given or accepted, and the logs may not show that yet.
    };
    std::optional<events::Safeguard> logged(const std::string& name) const;
    std::string digest_of_file(const std::string& name) const;
    events::Safeguard next_version(const std::string& name, const std::string& value);
    void judge();

    Host& m_host;
    std::mutex m_mutex;  // held while the logs are written
    std::map<std::string, Setting> m_settings;
    bool m_follows_primary = false;
    std::int64_t m_last_version_ns = 0;
    mutable std::mutex m_differences_mutex;
    std::map<std::string, Text, std::less<>> m_differences;
    std::atomic<bool> m_any_differs = false;
};

}  // namespace indoubt::operators
