// SPDX-License-Identifier: GPL-3.0-or-later
// Measures what a daemon uses and how far its payment history lags while a benchmark runs.
#pragma once
#include <sys/types.h>

#include <cstdint>
#include <mutex>
#include <optional>

#include "base/periodic_task.h"
#include "client/api/replies.h"

namespace indoubt::cli {

struct ProcessUse {
    double processor_seconds = 0;  // user and system time of all threads
    double bytes_written = 0;      // passed to write calls, which excludes sockets
    std::uint64_t peak_memory_bytes = 0;
};
std::optional<ProcessUse> use_of_process(pid_t process);

// Asks the daemon four times a second, for as long as it exists.
class HistoryLagMeter {
  public:
    explicit HistoryLagMeter(client::OperatorClient& client);
    std::optional<std::int64_t> longest_ns() const;  // Empty if the daemon has never reported its lag.

  private:
    mutable std::mutex m_mutex;
    std::optional<std::int64_t> m_longest_ns;
    base::PeriodicTask m_task;
};

}  // namespace indoubt::cli
