// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/shared_settings.h"

#include <algorithm>
#include <array>
#include <cstdlib>

#include "alerts/rules/book.h"
#include "alerts/rules/notified_channels.h"
#include "messaging/subscriptions/file.h"
#include "net/security/files.h"
#include "service/host/authorisation_bounds.h"
#include "service/host/day_starts.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t shared_file_bytes_max = 1u << 20;
// Other names in the store are ignored. The settings of accounts and of settlement are in the nodes' logs.
constexpr std::array<std::string_view, 9> shared_files{storage::users_file,    storage::types_file,       storage::risk_file,
                                                       rules::book_file,       rules::notified_file,      subscriptions::file_name,
                                                       storage::feed_key_file, authorisation_bounds_file, day_starts_file};

// The list of sent notifications only prevents repeats, and is read when a gateway becomes primary. Each reader of the feed
// reads the key anew, and the files of the daily totals are also read at each use.
bool needs_loading(std::string_view name) {
    return name != rules::notified_file && name != storage::feed_key_file && name != authorisation_bounds_file && name != day_starts_file;
}

constexpr const char* version_file = SettingsStore::version_file;

std::uint64_t version_of(const SettingsStore::Files& files) {
    const auto found = files.find(version_file);
    return found == files.end() ? 0 : std::strtoull(found->second.c_str(), nullptr, 10);
}

}  // namespace

SharedSettings::SharedSettings(std::filesystem::path directory, SettingsStore store)
    : m_directory(std::move(directory)), m_store(std::move(store)), m_accepts_outdated(m_store.accepts_outdated) {
    m_version = version_of({{version_file, local(version_file).value_or("")}});
}

bool SharedSettings::outdated() const {
    const std::uint64_t latest = m_store.exchange_version(m_version);
    return !m_accepts_outdated && latest > m_saving && latest > m_version;
}

base::Result<> SharedSettings::keep_version(std::uint64_t version) {
    if (version == m_version) return base::Ok{};
    auto written = security::write_private_file(m_directory / version_file, std::to_string(version));
    if (written) m_store.exchange_version(m_version = version);
    return written;
}

std::optional<std::string> SharedSettings::local(const std::string& name) const {
    auto content = security::read_private_file(m_directory / name, shared_file_bytes_max, security::Holds::settings);
    return content ? std::optional(std::move(*content)) : std::nullopt;
}

base::Result<> SharedSettings::check() {
    const std::lock_guard lock(m_mutex);
    return check_locked();
}

base::Result<> SharedSettings::check_locked() {
    const auto stored = m_store.get();
    if (!stored)
        return base::unavailable(msg("nothing was changed, because the shared settings are unavailable: %1", stored.error().message));
    const auto differs = [&](std::string_view name) {
        const auto found = stored->find(std::string(name));
        return needs_loading(name) && found != stored->end() && local(found->first) != found->second;
    };
    if (!m_unloaded.empty() || version_of(*stored) != m_version || outdated() || std::ranges::any_of(shared_files, differs))
        return base::unavailable(msg("nothing was changed, because this gateway has not loaded the latest settings yet; try again"));
    return base::Ok{};
}

base::Result<> SharedSettings::save(const std::string& name, const std::string& content, std::optional<std::int64_t> now_ns) {
    const std::lock_guard lock(m_mutex);
    if (auto current = check_locked(); !current) return current;
    auto saved = m_store.put(name, content);
    // The version follows the file, so no copy has the version without the change.
    m_saving = now_ns ? std::max(m_version + 1, static_cast<std::uint64_t>(*now_ns)) : m_version.load();
    if (saved && now_ns) saved = m_store.put(version_file, std::to_string(m_saving));
    if (saved) saved = security::write_private_file(m_directory / name, content);
    if (saved) saved = keep_version(m_saving);
    m_saving = 0;
    if (!saved) return base::unavailable(msg("the change was not confirmed, so check whether it took effect: %1", saved.error().message));
    return saved;
}

base::Result<> SharedSettings::refresh(bool seed) {
    const std::lock_guard lock(m_mutex);
    const std::uint64_t latest = m_store.exchange_version(m_version);
    const auto stored = m_store.get();
    if (!stored) return stored.error();
    if (m_accepts_outdated && latest > std::max<std::uint64_t>(m_version, version_of(*stored)))
        if (auto raised = keep_version(latest + 1); !raised) return raised;
    if (version_of(*stored) < m_version) return seed && !outdated() ? store_all(*stored) : base::Ok{};
    auto adopted = adopt(*stored, seed && !outdated());
    if (adopted) adopted = keep_version(version_of(*stored));
    if (adopted) m_accepts_outdated = false;
    return adopted;
}

base::Result<> SharedSettings::store_all(const SettingsStore::Files& stored) {
    for (const std::string_view file : shared_files) {
        const std::string name(file);
        const auto own = local(name);
        if (const auto found = stored.find(name); !own || (found != stored.end() && found->second == *own)) continue;
        if (auto done = m_store.put(name, *own); !done) return done;
    }
    return m_store.put(version_file, std::to_string(m_version));
}

base::Result<> SharedSettings::adopt(const SettingsStore::Files& stored, bool seed) {
    base::Result<> result = base::Ok{};
    for (const std::string_view file : shared_files) {
        const std::string name(file);
        const auto own = local(name);
        base::Result<> done = base::Ok{};
        if (const auto found = stored.find(name); found == stored.end()) {
            if (seed && own) done = m_store.put(name, *own);
        } else if (own != found->second) {
            done = security::write_private_file(m_directory / name, found->second);
            if (needs_loading(name) && local(name) != own) m_unloaded.insert(name);
        }
        if (!done) result = done;
    }
    return result;
}

std::set<std::string> SharedSettings::unloaded() {
    const std::lock_guard lock(m_mutex);
    return m_unloaded;
}

void SharedSettings::mark_loaded() {
    const std::lock_guard lock(m_mutex);
    m_unloaded.clear();
}

}  // namespace indoubt::operators
