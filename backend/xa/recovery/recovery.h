// SPDX-License-Identifier: GPL-3.0-or-later
// Lists and resolves XA transactions. The window, the daemon and the command line all use this class, and share one decision record
// through it, also across processes. Any thread; calls that reach a server block up to its timeout.
#pragma once
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "xa/recovery/transaction.h"

namespace indoubt::recovery {

class Recovery;

struct Options {
    std::filesystem::path attached = databases::Attached::file();  // read again at every refresh; the decision record is beside it
    std::string environment = {};                                  // empty: the servers of all environments
    std::vector<std::string> logs = {};                            // directories with managers' logs, in addition to the attached ones
    databases::Password password = {};
    std::function<base::Result<std::unique_ptr<databases::Server>>(const databases::Opening&)> open = databases::open;
    std::function<std::int64_t()> now_ms = {};  // empty: the system clock
    std::int64_t logs_copied_ms = 0;            // when `logs` were copied from their manager's machine; 0: not given
    // Called before the servers are queried. Each error names data of an earlier version that cannot be read, and prevents new decisions.
    std::function<std::vector<base::Error>(Recovery&)> take_over = {};
    databases::AskClusters ask_clusters = {};
};

struct Request {
    struct Target {
        std::string id;
        std::uint32_t use = 1;
    };
    std::vector<Target> transactions;
    std::optional<Resolution> resolution = {};  // empty: follow each transaction's advice; transactions without certain advice are rejected
    std::string server = {};                    // not empty: only the branches at this server, even if others are unreachable
    Author by = {};
    bool despite_namesakes = false;  // proceed even if a same-named transaction has, or is about to get, the opposite outcome
    bool previewed = false;          // the operator has seen the preview's warnings, so a vanished branch needs no second request
    bool by_filter = false;          // a bulk action, even if it selects only one transaction
};

// What happens, or would happen, to one transaction of a request.
struct Outcome {
    Transaction transaction;  // its state afterwards; only id and use if it was not found
    std::optional<Resolution> resolution = {};
    std::optional<base::Error> error = {};   // why it was rejected, or why branches are left
    bool namesake_conflict = false;          // it was rejected only because `despite_namesakes` was not set
    std::vector<Text> warnings = {};         // for the preview, for example a namesake or an unverified decision
    std::vector<std::string> resolved = {};  // servers
    std::vector<std::string> left = {};      // servers that still have a branch
};

class Recovery {
  public:
    // Creates the decision record if there is none. If it cannot be written, listing works and resolving is rejected.
    static base::Result<std::shared_ptr<Recovery>> open(Options options);
    virtual ~Recovery() = default;

    // Queries all servers concurrently and records what has changed. Callers share a snapshot that is younger than `max_age`.
    virtual base::Result<std::shared_ptr<const Snapshot>> refresh(std::chrono::milliseconds max_age = {}) = 0;
    virtual base::Result<databases::Held> held(const Branch& branch) = 0;
    virtual std::string command(const Branch& branch, Resolution resolution) const = 0;  // for the server's own client; does not block

    // Both return one outcome for each transaction, in order. The preview runs the same checks and changes nothing.
    virtual base::Result<std::vector<Outcome>> preview(const Request& request) = 0;
    // A decision is on disk before it is sent to any server. `progress` receives the number of finished transactions and returns false to
    // stop. Transactions are resolved in batches. After a stop the current batch is completed; the remaining transactions get the error
    // ABORTED and stay undecided.
    virtual base::Result<std::vector<Outcome>> resolve(const Request& request, const std::function<bool(std::size_t)>& progress = {}) = 0;

    virtual base::Result<> add(const Entry& entry) = 0;  // note, claimed, released or repaired
    // Stores a transaction and its history from an earlier version's data directory. Repeating the call changes nothing. It is merged
    // with the recorded use of its id that it matches, whatever `use` it and the entries have.
    virtual base::Result<> take_over(const Transaction& transaction, const std::vector<Entry>& history) = 0;
    virtual base::Result<std::string> position(const std::string& source) = 0;  // how far the source has been imported; empty: not at all
    virtual base::Result<> set_position(const std::string& source, const std::string& position) = 0;

    virtual base::Result<Transaction> find(const std::string& id, std::uint32_t use = 0) = 0;  // also finished ones; 0: the latest use
    virtual base::Result<std::vector<Entry>> history(const std::string& id) = 0;               // of all its uses, oldest first
    virtual base::Result<std::vector<Entry>> entries_after(std::int64_t sequence, std::size_t limit) = 0;
    virtual base::Result<std::vector<Entry>> latest_entries(std::size_t limit) = 0;  // newest first
};

std::filesystem::path record_file(const std::filesystem::path& attached);  // the decision record that belongs to this list of servers

}  // namespace indoubt::recovery
