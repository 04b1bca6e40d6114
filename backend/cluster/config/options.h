// SPDX-License-Identifier: GPL-3.0-or-later
// The options of a cluster's start. Those that are empty, or 0, default to the stored configuration (plan.h).
#pragma once
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/limits.h"
#include "cluster/config/trace_level.h"
#include "events/record.h"
#include "net/hosts/configuration.h"

namespace indoubt::storage {
class VfsShim;
}

namespace indoubt::recovery {
class Recovery;
}

namespace indoubt::transport {
class UnaryEntry;
}

namespace indoubt::cluster {

using hosts::faults_max;

enum class Remark : std::uint8_t { progress, trouble };

using ProgramLog = std::function<void(Remark, const std::string& line)>;  // the program's own log; called on any thread

struct ClusterOptions {
    std::filesystem::path data_directory;
    std::optional<int> participants;            // 1..16; none: as in the data directory, else 3
    std::optional<int> faults;                  // F: 2F+1 managers, T, T2, T3...; 0..2; none: as in the data directory, else 0
    bool colocated = false;                     // the 2F further managers live on participants' nodes; so for good, once a directory was made so
    std::string name = {}, time_zone = {};
    hosts::Banks banks = {};
    std::string environment = {};               // sandbox, drill, test, production
    bool cooperative = false;                   // in-doubt branches may ask each other, whichever protocol it is
    std::optional<events::ProtocolChoice> protocol;  // of payments that name none; none: as in the data directory, else presumed abort
    TraceLevel trace = TraceLevel::sampled;
    std::string listen = "unix";                // "unix", "unix:PATH" or "127.0.0.1:PORT" of the operator service
    std::string metrics = {};                   // "127.0.0.1:PORT" where Prometheus may ask, with the token; port 0: any free one; empty: nowhere
    std::string metrics_tls = {};               // a PEM file with the key and the certificate of that endpoint; empty: plain HTTP
    std::shared_ptr<transport::UnaryEntry> entry = nullptr;  // if set, the operator service also answers its calls, which come over HTTP
    std::int64_t prepare_timeout_ms = 0, lock_timeout_ms = 0;
    std::int64_t inquiry_first_ms = base::limits::inquiry_first_ms;
    std::int64_t retry_first_ms = base::limits::retry_first_ms;
    std::optional<bool> story_accounts;         // a new participant opens the demo accounts; none: as stored, else outside production
    std::size_t bench_accounts = 0;             // further accounts per participant, when new: "A-000001" ... of 1,000,000.00 EUR
    std::size_t retold_events_max = 50000;      // of logs with no more records, all is told again at a start; of larger ones, what is open
    int memory_mb = 600;                        // about what the process takes at most; older events and payments are then on disk alone
    std::optional<std::size_t> memory_payments; // tests: the hub keeps and replays only about this many finished payments
    std::int64_t index_wait_ms = 3000;          // after a long load indexes are behind: a look-up waits so long, then says what it could not ask
    bool announce = true;                       // enter the registry, so that indoubtctl finds it
    std::vector<base::NodeId> accept_loss;      // these go on although records of their logs are gone...
    events::OperatorNote accept_note;           // ...and who says so, and why
    std::map<base::NodeId, std::string> accounts;  // the addresses of external accounts; other participants keep what their logs say
    std::map<base::NodeId, std::string> logged_accounts = {};  // the first addresses in the logs, for a directory without a configuration
    bool attach_accounts = false;               // this copy of a data directory replaces the original (cluster/config/attachment.h)
    std::shared_ptr<recovery::Recovery> xa;     // not null: the cluster presents its XA transactions, and has no participants
    std::function<std::shared_ptr<storage::VfsShim>(base::NodeId)> disk;  // tests and drills: the disk of a node, which may fail; empty: its own
    std::function<std::int64_t()> wall_ns;      // tests: the computer's clock, UTC, which people set and which runs on while it sleeps; empty: its own
    base::Clock* service_clock = &base::real_clock();  // of the operator service's schedulers and deadlines; tests replace it
    ProgramLog log_line = [](Remark, const std::string&) {};
    std::function<void()> restart = {};          // asks the program to start the cluster again with its stored configuration; any thread
    std::string token = {};                      // the owner's, if it must stay valid across such a restart; empty: a new one
    bool time_zone_given = false, environment_given = false;  // by the user, and not taken from the data directory; set by complete()
};

inline base::NodeId participant_id(int index) { return base::NodeId::of(std::string(1, static_cast<char>('A' + index))); }  // from 0
inline base::NodeId manager_id(int number) { return base::NodeId::of(number == 1 ? "T" : "T" + std::to_string(number)); }     // from 1

// Checks what can be checked before the data directory is created.
base::Result<> validate(const ClusterOptions& options);
base::Result<> check_bench_accounts(const ClusterOptions& options, const std::string& environment);
// Replaces what the options specify.
hosts::Configuration overridden(hosts::Configuration configuration, const ClusterOptions& options);
// Sets every option that the configuration holds.
void configure(ClusterOptions& options, const hosts::Configuration& configuration);
Text demo_accounts_warning();

// T, then A, B, C...: with their banks' names and BICs; then the further managers of a coordinator that is replicated.
events::ClusterShape make_shape(const ClusterOptions& options, int participants, int faults = 0);
// What a new participant opens.
std::vector<events::AccountLine> first_accounts(const ClusterOptions& options, base::NodeId participant);

}  // namespace indoubt::cluster
