// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a gateway's settings files equal to those in the shared store. The store is authoritative, even for the primary: a write whose
// response was lost may have been stored, and a former primary may have missed changes. Thread-safe.
#pragma once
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
    SharedSettings(std::filesystem::path directory, SettingsStore store) : m_directory(std::move(directory)), m_store(std::move(store)) {}

    // Fails if the store is unavailable, or has settings that the service has not loaded yet. A change would overwrite those.
    base::Result<> check();
    // Writes to the store, and then to the file.
    base::Result<> save(const std::string& name, const std::string& content);

    // Replaces the files that differ from the store. With `seed`, it also stores the files that the store lacks.
    base::Result<> refresh(bool seed);
    // The files that refresh() has replaced since the last call of mark_loaded().
    std::set<std::string> unloaded();
    void mark_loaded();

  private:
    base::Result<> check_locked();
    std::optional<std::string> local(const std::string& name) const;

    const std::filesystem::path m_directory;
    const SettingsStore m_store;
    std::mutex m_mutex;  // held during calls to the store, so that an older read cannot undo a save
    std::set<std::string> m_unloaded;
};

}  // namespace indoubt::operators
