// SPDX-License-Identifier: GPL-3.0-or-later
// Releases authorisations when they expire. The expiry is a field of the authorisation, so the nodes' logs are the only stored state:
// after a restart the schedule is rebuilt from them. Any thread.
#pragma once
#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <set>
#include <string>
#include <thread>

#include "service/accounts/chain.h"

namespace indoubt::operators {

class AuthorisationExpiry {
  public:
    // Submits the release of an open authorisation. It is called again, with growing pauses, until nothing is left of it.
    using Release = std::function<void(const ChainLink&)>;

    AuthorisationExpiry(Host& host, Release release);
    ~AuthorisationExpiry() { stop(); }
    AuthorisationExpiry(const AuthorisationExpiry&) = delete;
    AuthorisationExpiry& operator=(const AuthorisationExpiry&) = delete;

    void add(const events::Payment& authorisation);
    void stop();

  private:
    struct Entry {
        std::int64_t due_ns = 0;
        std::string key;
        int attempts = 0;
        friend auto operator<=>(const Entry&, const Entry&) = default;
    };

    void run();
    bool load();                      // false: not every log could be read
    bool expire(const Entry& entry);  // false: it must be checked again

    Host& m_host;
    const Release m_release;
    const std::int64_t m_started_ns;
    std::mutex m_mutex;
    std::condition_variable m_wakeup;
    std::set<Entry> m_schedule;  // guarded by m_mutex
    std::atomic<bool> m_stopping = false;
    std::thread m_thread;
};

}  // namespace indoubt::operators
