// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/settings_guard.h"

#include <algorithm>
#include <vector>

#include "base/reason_code.h"
#include "service/host/safeguard_logs.h"
#include "service/host/setting_check.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {

using events::Safeguard;

std::optional<Safeguard> SettingsGuard::logged(const std::string& name) const {
    return newest_safeguard(m_host, Safeguard::Kind::setting, name);
}

std::string SettingsGuard::digest_of_file(const std::string& name) const { return setting_file_digest(name, m_host.data_file(name)); }

Safeguard SettingsGuard::next_version(const std::string& name, const std::string& value) {
    Safeguard next = logged(name).value_or(Safeguard{.kind = Safeguard::Kind::setting, .name = name});
    next.at_ns = m_last_version_ns = std::max({m_host.now_ns(), next.at_ns + 1, m_last_version_ns + 1});
    next.state = Safeguard::State::settled;
    next.value = value;
    next.next_value.clear();
    return next;
}

void SettingsGuard::expect(const std::string& name, std::string value, bool given) {
    const std::lock_guard lock(m_mutex);
    m_settings[name] = {std::move(value), false, given};
}

void SettingsGuard::read_files(bool follows_primary) {
    const std::lock_guard lock(m_mutex);
    m_follows_primary = follows_primary;
    if (!keeps_safeguards(m_host)) return;
    for (const std::string_view name : guarded_files) m_settings[std::string(name)] = {digest_of_file(std::string(name))};
    judge();
}

void SettingsGuard::reread(const std::string& name) {
    const std::lock_guard lock(m_mutex);
    const auto setting = m_settings.find(name);
    if (setting == m_settings.end()) return;
    if (std::string digest = digest_of_file(name); digest != setting->second.value) setting->second = {std::move(digest)};
    judge();
}

void SettingsGuard::judge() {
    std::map<std::string, Text, std::less<>> found;
    for (auto& [name, setting] : m_settings) {
        const auto known = logged(name);
        if (!known) continue;
        if (setting.is_file && setting.value == known->value && known->state == Safeguard::State::settled) setting.is_newer = false;
        if (m_follows_primary ? known->state != Safeguard::State::open : setting.is_newer || matches_log(setting.value, *known)) continue;
        found[name] = difference_text(setting.value, *known, setting.is_file ? m_host.data_file(name) : "");
    }
    const std::lock_guard lock(m_differences_mutex);
    m_differences = std::move(found);
    m_any_differs = !m_differences.empty();
}

base::Result<> SettingsGuard::check(std::string_view name) const {
    if (!m_any_differs) return base::Ok{};
    const std::lock_guard lock(m_differences_mutex);
    const auto found = m_differences.find(name);
    if (found == m_differences.end()) return base::Ok{};
    return base::Error{base::ErrorCode::unavailable, msg("%1; see `indoubtctl recovery show`", found->second),
                       base::ReasonCode::recovery_pending};
}

std::map<std::string, Text, std::less<>> SettingsGuard::differences() const {
    const std::lock_guard lock(m_differences_mutex);
    return m_differences;
}

// `reload` takes locks that callers of save() hold, so it runs without the mutex.
void SettingsGuard::compare(const std::function<void(const std::string&)>& reload) {
    std::map<std::string, std::string> replaced;
    std::unique_lock lock(m_mutex);
    for (const auto& [name, setting] : m_settings) {
        const auto known = logged(name);
        if (!setting.is_file || setting.is_newer || m_follows_primary || !known || setting.value == known->value) continue;
        if (std::string digest = digest_of_file(name); digest != setting.value) replaced[name] = std::move(digest);
    }
    lock.unlock();
    for (const auto& [name, digest] : replaced) reload(name);
    lock.lock();
    for (const auto& [name, digest] : replaced)
        if (Setting& setting = m_settings.at(name); !setting.is_newer) setting.value = digest;
    judge();
}

void SettingsGuard::log_findings() {
    const std::lock_guard lock(m_mutex);
    std::vector<Safeguard> changes;
    for (const auto& [name, setting] : m_settings) {
        const auto known = logged(name);
        if (!known && setting.value.empty()) continue;
        if (!known || setting.is_newer || matches_log(setting.value, *known)) {
            if (!known || known->value != setting.value || known->state != Safeguard::State::settled)
                changes.push_back(next_version(name, setting.value));
            if (known && known->state == Safeguard::State::open) changes.back().accepted_ns = m_host.machine_ns();  // It was put right.
        } else if (known->state != Safeguard::State::open) {
            changes.push_back(*known);
            ++changes.back().at_ns;  // A later version in the log of an unreachable node must still win.
            changes.back().state = Safeguard::State::open;
        }
    }
    std::vector<NodeId> nodes;
    for (const auto& member : m_host.facts().shape.members) nodes.push_back(member.node);
    if (!changes.empty()) (void)write_safeguards(m_host, nodes, changes, nodes.size());
}

base::Result<> SettingsGuard::save(const std::string& name, const std::string& content, const std::function<base::Result<>()>& write) {
    const std::lock_guard lock(m_mutex);
    const auto found = m_settings.find(name);
    const std::string digest = found == m_settings.end() ? "" : setting_digest(name, content);
    if (found == m_settings.end() || (digest == found->second.value && check(name))) return write();
    Setting& setting = found->second;
    // Rules and types are loaded as a whole. Any other change builds on the file that differs, and must not make that valid.
    const bool replaces_all = name == storage::risk_file || name == storage::types_file;
    const bool is_valid = replaces_all || check(name).ok();
    if (is_valid) {
        Safeguard both = next_version(name, check(name) ? setting.value : logged(name).value_or(Safeguard{}).value);
        both.next_value = digest;
        if (auto announced = write_everywhere(m_host, both); !announced) return announced;
    }
    if (auto written = write(); !written) return written;
    const bool ends_review = is_valid && !check(name);
    setting = {digest, true, is_valid};
    judge();
    if (!is_valid) return base::Ok{};
    Safeguard saved = next_version(name, digest);
    if (ends_review) saved.accepted_ns = m_host.machine_ns();
    (void)write_everywhere(m_host, saved);  // log_findings() repeats it if it fails.
    return base::Ok{};
}

base::Result<> SettingsGuard::accept(const std::string& name) {
    const std::lock_guard lock(m_mutex);
    Setting& setting = m_settings.at(name);
    Safeguard accepted = next_version(name, setting.value);
    accepted.accepted_ns = m_host.machine_ns();
    setting.is_newer = true;  // first, because the record makes the coordinator try its payments again
    judge();
    auto written = write_everywhere(m_host, accepted);
    setting.is_newer = written.ok();
    judge();
    return written;
}

}  // namespace indoubt::operators
