// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a gateway's settings files equal to those in the shared store. The store is authoritative, even for the primary: a write whose
// response was lost may have been stored, and a former primary may have missed changes. Only files of a later version than
// the store's are kept, because the store was then emptied. Thread-safe.
#pragma once
#include <atomic>
#include <filesystem>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "service/host/gateway_role.h"

namespace indoubt::operators {

class SharedSettings {
  public:
    SharedSettings(std::filesystem::path directory, SettingsStore store);

    // Fails if the store is unavailable, or has settings that the service has not loaded yet. A change would overwrite those.
    base::Result<> check();
    // Writes to the store, and then to the file. The time becomes the new version. Without it the version stays, for a change that may
    // be lost without harm.
    base::Result<> save(const std::string& name, const std::string& content, std::optional<std::int64_t> now_ns = {});
    // Whether a host has heard of a later version. Such a gateway must not be the primary. It does not block.
    bool outdated() const;

    // Replaces the files that differ from the store. With `seed`, it also stores the files that the store lacks or has in an earlier
    // version.
    base::Result<> refresh(bool seed);
    // The files that refresh() has replaced since the last call of mark_loaded().
    std::set<std::string> unloaded();
    void mark_loaded();

  private:
    base::Result<> check_locked();
    base::Result<> adopt(const SettingsStore::Files& stored, bool seed);
    base::Result<> store_all(const SettingsStore::Files& stored);
    base::Result<> keep_version(std::uint64_t version);
    std::optional<std::string> local(const std::string& name) const;

    const std::filesystem::path m_directory;
    const SettingsStore m_store;
    std::mutex m_mutex;  // held during calls to the store, so that an older read cannot undo a save
    std::set<std::string> m_unloaded;
    std::atomic<std::uint64_t> m_version = 0, m_saving = 0;  // of the files, and of a save() in progress; 0: none
    std::atomic<bool> m_accepts_outdated;
};

}  // namespace indoubt::operators
