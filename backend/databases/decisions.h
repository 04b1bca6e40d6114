// SPDX-License-Identifier: GPL-3.0-or-later
// What a transaction manager has written down of its decisions: Narayana keeps a file for each, Atomikos a line. Only read.
#pragma once
#include <filesystem>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "databases/maker.h"

namespace indoubt::databases {

enum class Decided : std::uint8_t {
    commit,
    nothing,  // no record: it never decided to commit
    unclear,  // something is written that is no plain decision
    unread,   // no record was found, and a part of the log could not be read
};

class Decisions {
  public:
    // What lies in the directory, at whatever depth: tmlog*.log (Atomikos), object stores (Narayana). One for each of their directories.
    // NOT_FOUND: there is none.
    static base::Result<std::vector<Decisions>> read(const std::filesystem::path& directory);

    Manager manager() const { return m_manager; }
    const std::string& place() const { return m_place; }    // what was read: a file, or the directory of the records
    Decided of(const Maker& maker) const;                   // of a transaction that this manager has made
    const std::string& unread() const { return m_unread; }  // the first file or directory that could not be read; empty: none

  private:
    Decisions(Manager manager, std::string place) : m_manager(manager), m_place(std::move(place)) {}

    Manager m_manager = Manager::unknown;
    std::string m_place, m_unread;
    std::map<std::string, Decided, std::less<>> m_known;  // by the id that it uses in its log
};

}  // namespace indoubt::databases
