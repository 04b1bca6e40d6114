// SPDX-License-Identifier: GPL-3.0-or-later
// Serves a cluster that runs in one process over TLS. A gRPC server cannot add or close a port while it runs, so a second server relays
// the calls to the first, which checks their tokens. Thread-safe.
//
// The address and the certificate are in the folder `sharing` of the data directory. Backups omit it, so a restored copy is not shared.
#pragma once
#include <filesystem>
#include <memory>
#include <mutex>

#include "base/periodic_task.h"
#include "rpcs/sharing.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {

class SharedEndpoint {
  public:
    explicit SharedEndpoint(Host& host);
    ~SharedEndpoint();

    void resume();  // Serves the stored address, if there is one. After a failure it keeps trying.
    Result<> change(const Requester& by, const std::string& address);  // An empty address stops sharing.
    rpcs::Sharing state() const;
    void stop();

  private:
    class Relay;
    std::filesystem::path folder() const;
    // These need m_change_mutex.
    void serve_stored();
    Result<> share(const Requester& by, const std::string& address);
    Result<> stop_sharing(const Requester& by);
    void publish(rpcs::Sharing state);

    Host& m_host;
    std::mutex m_change_mutex;  // held while the log is written
    std::unique_ptr<Relay> m_relay;
    bool m_stopped = false;
    mutable std::mutex m_state_mutex;
    rpcs::Sharing m_state;
    base::PeriodicTask m_retry;
};

}  // namespace indoubt::operators
