// SPDX-License-Identifier: GPL-3.0-or-later
// Writes down every order that was refused, so that the audit shows it: "refused: approve" by Ana Ruiz, and why. That nobody could be
// reached is no refusal. A call that is repeated with its key is written once; only where something was not found each call is written, for
// the next answer may be another (once.h). Nobody waits for it: a thread of its own writes.
//
// A program that tries for ever does not fill the disk. Of one person all are written up to a hundred within an hour, then the 128th, the
// 256th and so on, each with its number. A program that makes up names has no more room: of all people together a thousand are written
// within an hour, which is half a megabyte. One press may order thousands (view/audit/bulk_actions.h): each of its refusals that is written
// behind the hundredth has its number among them, and so has the last, once none has come for a while. Any thread. Internal to operator.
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

class Refusals {
  public:
    explicit Refusals(Host& host) : m_host(host) {}
    // `owner` is true if the call carried the cluster's own token, regardless of the name that it gave.
    void write(const Attempt& attempt, const std::string& actor, bool owner, const Text& why);
    void stop();  // writes what it has; what comes later is not written

  private:
    struct Lately {
        std::int64_t since_ns = 0;
        std::uint64_t count = 0;
        std::uint64_t add_one(std::int64_t now_ns);  // starts again from 1 after an hour
    };
    struct BulkAction {
        std::uint64_t count = 0;
        int ends = 0;  // how often its last one was written, and it may have gone on: the next is waited for twice as long
        std::optional<std::pair<Xid, events::OperatorNote>> last;  // unless that is written
        base::Clock::Time at;
    };
    // The how many-th of this person within the hour; 0: it is not written.
    std::uint64_t number_of(const std::string& actor);
    bool more_fits();  // m_mutex; of all people together
    void put(const Xid& xid, events::OperatorNote note);
    void write_down(const Xid& xid, events::OperatorNote note);
    // Writes the last refusal of each bulk action that has ended. After stop() all of them have.
    void write_ends();

    Host& m_host;
    std::mutex m_mutex;
    std::map<std::string, Lately> m_lately;            // m_mutex; by who
    Lately m_written;                                  // m_mutex; of all together
    std::map<std::string, BulkAction> m_bulk_actions;  // m_mutex; by the beginning of their keys
    Worker m_writer{"operator-refusals"};              // It may wait for the logs, which no refused call should do.
    base::PeriodicTask m_ends{m_host.clock(), "operator-bulk", base::PeriodicTask::on_request, [this] { write_ends(); }};
};

}  // namespace indoubt::operators
