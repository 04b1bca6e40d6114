// SPDX-License-Identifier: GPL-3.0-or-later
// Records rejected operator actions in the audit log, with the user and the reason: "refused: approve" by Ana Ruiz. An unreachable node is
// not a rejection. A call retried with the same key is recorded once, except that every not-found error is recorded, because the next
// answer may differ (once.h). A separate thread writes, so callers do not wait.
//
// Rate limits keep a retry loop from filling the disk. For each user, the first 100 rejections in an hour are recorded, then the 128th, the
// 256th and so on, each with its number. Changing names does not help: at most 1,000 are recorded in an hour for all users together, which
// is half a megabyte. A bulk action can have thousands of parts (view/audit/bulk_actions.h). Each of its rejections recorded after the
// hundredth carries its number within the bulk action, as does the last, which is recorded after an idle period. Thread-safe. Internal to
// operator.
#pragma once
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "base/periodic_task.h"
#include "base/text.h"
#include "service/access/permissions.h"
#include "service/host/host.h"
#include "service/host/worker.h"

namespace indoubt::operators {

// A rejected call as the audit log records it. The values have not been validated.
struct Attempt {
    Text name;           // such as "force ROLLBACK" or "restart node T"
    NodeId target = {};  // the node that it was aimed at, if any
    Xid xid = {};        // only for an action on a payment, like the key
    std::string idempotency_key = {};
};

class Refusals {
  public:
    explicit Refusals(Host& host) : m_host(host) {}
    // `owner` is true if the call carried the cluster's own token, regardless of the name that it gave.
    void write(const Attempt& attempt, const std::string& actor, bool owner, const Text& why);
    void stop();  // flushes pending entries; later ones are dropped

  private:
    struct Lately {
        std::int64_t since_ns = 0;
        std::uint64_t count = 0;
        std::uint64_t add_one(std::int64_t now_ns);  // starts again from 1 after an hour
    };
    struct BulkAction {
        std::uint64_t count = 0;
        int ends = 0;  // how often a last rejection was recorded; each time doubles the idle timeout
        std::optional<std::pair<Xid, events::OperatorNote>> last;  // empty once it is recorded
        base::Clock::Time at;
    };
    // The number of this rejection for the user within the hour; 0 if it is not to be recorded.
    std::uint64_t number_of(const std::string& actor);
    bool more_fits();  // requires m_mutex; checks the limit for all users together
    void put(const Xid& xid, events::OperatorNote note);
    void write_down(const Xid& xid, events::OperatorNote note);
    // Writes the last refusal of each bulk action that has ended. After stop() all of them have.
    void write_ends();

    Host& m_host;
    std::mutex m_mutex;
    std::map<std::string, Lately> m_lately;            // m_mutex; by actor
    Lately m_written;                                  // m_mutex; for all users together
    std::map<std::string, BulkAction> m_bulk_actions;  // m_mutex; by key prefix
    Worker m_writer{"operator-refusals"};              // Writing may wait for the logs, and a rejected call should not.
    base::PeriodicTask m_ends{m_host.clock(), "operator-bulk", base::PeriodicTask::on_request, [this] { write_ends(); }};
};

}  // namespace indoubt::operators
