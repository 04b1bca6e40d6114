// SPDX-License-Identifier: GPL-3.0-or-later
// Releases authorisations when they expire. The expiry is a field of the authorisation, so the nodes' logs are the only stored state:
// after a restart the schedule is rebuilt from them. Any thread.
#pragma once
#include <cstdint>
#include <functional>
#include <mutex>
#include <set>
#include <string>

#include "base/periodic_task.h"
#include "service/accounts/chain.h"

namespace indoubt::operators {

class AuthorisationExpiry {
  public:
    // Submits the release of an open authorisation. It is called again, with growing pauses, until nothing is left of it.
    using Release = std::function<void(const ChainLink&)>;

    AuthorisationExpiry(Host& host, Release release);

    void add(const events::Payment& authorisation);
    void stop() { m_task.stop(); }

  private:
    struct Entry {
        std::int64_t due_ns = 0;
        std::string key;
        int attempts = 0;
        friend auto operator<=>(const Entry&, const Entry&) = default;
    };

    void run();
    bool load();                      // false: the history is incomplete
    bool expire(const Entry& entry);  // false: it must be checked again

    Host& m_host;
    const Release m_release;
    const std::int64_t m_started_ns;
    bool m_loaded = false;  // this and the next two are used by m_task only
    int m_load_attempts = 0;
    std::int64_t m_next_load_ns = 0;
    std::mutex m_mutex;
    std::set<Entry> m_schedule;  // guarded by m_mutex
    base::PeriodicTask m_task;
};

}  // namespace indoubt::operators
