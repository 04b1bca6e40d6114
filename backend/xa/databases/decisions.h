// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the decision logs of Narayana and Atomikos. Only a record that was parsed completely counts as evidence.
#pragma once
#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/result.h"
#include "xa/databases/log_records.h"
#include "xa/databases/maker.h"

namespace indoubt::databases {

enum class Decided : std::uint8_t {
    commit,
    rollback,
    conflict,   // its records contradict each other
    unclear,    // it has a record, which states no decision
    nothing,    // it has no record in a log that is its manager's own and would have kept one
    unread,     // it has no record, and a part of the log could not be read or parsed
    purged,     // it has no record, and the manager may have removed one
    unrelated,  // it has no record, and nothing shows that its manager wrote this log
};

// All logs of one kind of manager below one directory.
class Decisions {
  public:
    // Finds logs at any depth by their content, and empty ones by their usual names. NOT_FOUND: there is none.
    static base::Result<std::vector<Decisions>> read(const std::filesystem::path& directory);
    // Stands for a directory that could not be read, and so may hold a decision of any manager.
    static Decisions unreadable(const std::string& directory);

    struct Finding {
        Decided decided = Decided::unrelated;
        std::string place;  // the file or directory that this is based on
    };
    Manager manager() const { return m_manager; }  // unknown for an unreadable directory
    Finding of(const Maker& maker) const;

  private:
    class Scan;
    struct Entry {
        Recorded outcome = Recorded::no_decision;
        std::string place;
    };
    explicit Decisions(Manager manager) : m_manager(manager) {}
    void add(const std::string& id, Recorded outcome, const std::filesystem::path& place);
    void mark_unread(const std::filesystem::path& place);
    void read_narayana(const std::filesystem::path& file);
    void read_atomikos(const std::filesystem::path& file);

    Manager m_manager;
    std::string m_place;   // empty: no log of this manager was found
    std::string m_unread;  // the first file or directory that could not be read or parsed
    std::int64_t m_read_ms = 0;
    std::map<std::string, Entry> m_known;  // by Maker::global
    std::set<std::string> m_writers;       // the managers that have a record here
    // Atomikos drops terminated transactions whenever it rewrites its log. This has the start time of the oldest one left, by manager.
    std::map<std::string, std::int64_t> m_history_from_ms;
};

}  // namespace indoubt::databases
