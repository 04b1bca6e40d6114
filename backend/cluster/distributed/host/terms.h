// SPDX-License-Identifier: GPL-3.0-or-later
// The highest term of a primary gateway that this host has heard of. It survives restarts, so a deposed primary stays deposed. Any thread.
#pragma once
#include <filesystem>
#include <mutex>

#include "cluster/config/options.h"
#include "cluster/distributed/messages/messages.h"

namespace indoubt::cluster {

class Terms {
  public:
    Terms(const std::filesystem::path& directory, Primacy initial, ProgramLog log);
    Primacy current() const;
    Primacy observe(const Primacy& heard);  // returns current()

  private:
    const std::filesystem::path m_file;
    const ProgramLog m_log;
    mutable std::mutex m_mutex;
    Primacy m_current;
};

}  // namespace indoubt::cluster
