// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/shared_settings.h"

#include <algorithm>
#include <array>

#include "alerts/rules/book.h"
#include "alerts/rules/notified_channels.h"
#include "messaging/subscriptions/file.h"
#include "net/security/files.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t shared_file_bytes_max = 1u << 20;
// Other names in the store are ignored. The settings of accounts and of settlement are in the nodes' logs.
constexpr std::array<std::string_view, 6> shared_files{storage::users_file, storage::types_file,  storage::risk_file,
                                                       rules::book_file,    rules::notified_file, subscriptions::file_name};

// The list of sent notifications only prevents repeats, and is read when a gateway becomes primary.
bool needs_loading(std::string_view name) { return name != rules::notified_file; }

}  // namespace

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
    if (!m_unloaded.empty() || std::ranges::any_of(shared_files, differs))
        return base::unavailable(msg("nothing was changed, because this gateway has not loaded the latest settings yet; try again"));
    return base::Ok{};
}

base::Result<> SharedSettings::save(const std::string& name, const std::string& content) {
    const std::lock_guard lock(m_mutex);
    if (auto current = check_locked(); !current) return current;
    auto saved = m_store.put(name, content);
    if (saved) saved = security::write_private_file(m_directory / name, content);
    if (!saved) return base::unavailable(msg("the change was not confirmed, so check whether it took effect: %1", saved.error().message));
    return saved;
}

base::Result<> SharedSettings::refresh(bool seed) {
    const std::lock_guard lock(m_mutex);
    const auto stored = m_store.get();
    if (!stored) return stored.error();
    base::Result<> result = base::Ok{};
    for (const std::string_view file : shared_files) {
        const std::string name(file);
        const auto own = local(name);
        base::Result<> done = base::Ok{};
        if (const auto found = stored->find(name); found == stored->end()) {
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
