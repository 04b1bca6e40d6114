// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster's directory: locked while a cluster runs on it, so that no second one opens the same databases.
#pragma once
#include <filesystem>
#include <map>
#include <optional>
#include <string>

#include "base/ids.h"
#include "base/result.h"
#include "events/message.h"
#include "events/record.h"

namespace indoubt::cluster {

// What the cluster here was last started with, where nobody says otherwise. What binds a payment is in its own records.
struct Started {
    std::optional<events::ProtocolChoice> protocol;
    int colocated_faults = 0;  // F, whose further managers live on participants' nodes; 0: they do not
};

// Of how many nodes the cluster here was made.
struct Made {
    int participants = 0, faults = 0;
    bool colocated = false;
    std::map<base::NodeId, std::string> accounts = {};  // the first addresses of external accounts
    friend auto operator<=>(const Made&, const Made&) = default;
};

class DataDirectory {
  public:
    // Creates it if need be. Errors: FAILED_PRECONDITION names the process that holds it; PERMISSION_DENIED; RESOURCE_EXHAUSTED.
    static base::Result<DataDirectory> lock(const std::filesystem::path& path);
    DataDirectory(DataDirectory&& other) noexcept;
    ~DataDirectory();

    const std::filesystem::path& path() const { return m_path; }
    std::string database(base::NodeId node) const { return (m_path / (node.name() + ".db")).string(); }
    std::filesystem::path token_file() const { return m_path / "token"; }
    // Participants whose databases are or were there; 0 = a new directory.
    int participants_found() const;
    int managers_found() const;
    // As most of the logs tell it, for all files of a node can be gone; nothing: no log can be read.
    std::optional<Made> made_as() const;
    Started started() const;
    void remember(const Started& started) const;
    void remove_obsolete_files(const events::ClusterShape& shape) const;
    // A directory for sockets, elsewhere if need be: a unix socket's path has at most 107 bytes, and to gRPC no comma.
    base::Result<std::filesystem::path> socket_directory() const;

  private:
    DataDirectory(std::filesystem::path path, int fd) : m_path(std::move(path)), m_fd(fd) {}
    bool was_here(base::NodeId node) const;
    std::filesystem::path m_path;
    int m_fd = -1;
};

}  // namespace indoubt::cluster
