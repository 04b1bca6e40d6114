// SPDX-License-Identifier: GPL-3.0-or-later
// The database servers that a user has attached. Their names and addresses are kept in a per-user file, without passwords.
#pragma once
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "xa/databases/server.h"

namespace indoubt::databases {

struct AttachedServer {
    std::string name;  // 1 to 63 letters, digits, '-', '_' and '.'
    std::string uri;
    std::string environment = "production";  // sandbox, drill, test, production
    friend bool operator==(const AttachedServer&, const AttachedServer&) = default;
};

class Attached {
  public:
    // $INDOUBT_DATABASES, else indoubt/databases.json in the user's directory for settings.
    static std::filesystem::path file();
    // A missing file means that none are attached. A drill's entries are valid only while that drill runs; a user's entries are permanent.
    static Result<Attached> read(const std::filesystem::path& file);

    const std::vector<AttachedServer>& servers() const { return m_servers; }
    // ALREADY_EXISTS: the name is taken; INVALID_ARGUMENT: name, URI or environment.
    Result<> add(const AttachedServer& server);
    Result<> remove(const std::string& name);  // NOT_FOUND
    // The directories where transaction managers log their decisions (decisions.h) for these servers.
    const std::vector<std::string>& decisions() const { return m_decisions; }
    // `copied_ms`: when the directory was copied from its manager's machine, in milliseconds since 1970; 0: no such time is known.
    // Adding a directory again replaces its time.
    void add_decisions(const std::string& directory, std::int64_t copied_ms = 0);
    std::int64_t copied_ms(const std::string& directory) const;
    Result<> remove_decisions(const std::string& directory);  // NOT_FOUND
    // Applies the changes made here to the file as it is now, so that those of other processes are kept. ALREADY_EXISTS: another process
    // has attached a different server under one of the new names.
    Result<> write();

  private:
    std::filesystem::path m_file;
    std::vector<AttachedServer> m_servers;  // by name
    std::vector<std::string> m_decisions;
    std::map<std::string, std::int64_t> m_copied_ms;            // by directory
    std::vector<std::function<Result<>(Attached&)>> m_changes;  // since the file was read or written
};

}  // namespace indoubt::databases
