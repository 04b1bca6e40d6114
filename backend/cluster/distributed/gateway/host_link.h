// SPDX-License-Identifier: GPL-3.0-or-later
// A gateway's stream to one host. It reconnects by itself, and matches replies with calls. Calls are never kept for a later connection.
// Any thread.
#pragma once
#include <condition_variable>
#include <thread>
#include <unordered_map>

#include "base/periodic_task.h"
#include "cluster/distributed/host/terms.h"
#include "cluster/node/clock.h"
#include "net/hosts/cluster_file.h"
#include "net/transport/host_stream.h"

namespace indoubt::cluster {

// What the links of one gateway share.
struct LinkContext {
    const hosts::ClusterFile& file;
    Terms& terms;
    HostClock& clock;
    std::atomic<std::int64_t> latest_hlc = 0;  // of any host; the gateway's own clock is never passed on, because it may be unchecked
};

class HostLink {
  public:
    // Called on the link's thread.
    class Listener {
      public:
        virtual ~Listener() = default;
        virtual FollowRequest request() = 0;
        virtual base::Result<> received(HostMessage& message) = 0;  // an error ends the stream
        virtual void lost(const Text& why) = 0;                     // after each stream or failed attempt; `why` may be empty
    };

    HostLink(LinkContext& context, const hosts::HostEntry& host, Listener& listener);
    ~HostLink() { stop(); }
    void start();
    void stop();

    // False: there is no connection, and nothing was sent. If the stream ends before the last reply, the reply is UNAVAILABLE.
    using Reply = std::function<void(const HostReply::Body&)>;
    bool call(base::NodeId node, HostCall::Body body, Reply reply = {});

    std::uint64_t send_barrier();
    // The host's time when it answered, 0 if it is not connected, or nothing at the deadline.
    std::optional<std::int64_t> await_barrier(std::uint64_t number, std::chrono::steady_clock::time_point deadline);

  private:
    void run();
    Text follow();
    base::Result<> take(std::string_view bytes);
    void deliver(const HostReply& reply);
    void write();
    void watch();

    LinkContext& m_context;
    const hosts::HostEntry& m_host;
    const security::TlsTarget m_tls;
    Listener& m_listener;
    std::atomic<std::int64_t> m_waiting_since_ns = 0;  // uptime; 0 while a message is being processed
    std::atomic<bool> m_stopping = false;

    std::mutex m_mutex;
    std::condition_variable m_work, m_answered;
    std::unique_ptr<transport::HostClient> m_client;
    bool m_open = false, m_caught_up = false;
    GatewayMessage m_next;
    std::unordered_map<std::uint64_t, Reply> m_pending;  // only the link's thread removes entries
    std::uint64_t m_calls = 0, m_barrier = 0, m_answered_barrier = 0;
    std::int64_t m_host_hlc = 0;

    std::thread m_thread;
    base::PeriodicTask m_watchdog{base::real_clock(), "host-watchdog", std::chrono::milliseconds(200), [this] { watch(); }};
};

}  // namespace indoubt::cluster
