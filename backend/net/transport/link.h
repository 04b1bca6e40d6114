// SPDX-License-Identifier: GPL-3.0-or-later
// One node's outgoing link to one peer: dials, shakes hands, writes frames, dials again. Internal to transport.
#pragma once
#include <grpcpp/alarm.h>
#include <grpcpp/channel.h>

#include <condition_variable>
#include <memory>
#include <mutex>
#include <string>

#include "net/transport/outbox.h"
#include "net/transport/peer_network.h"

namespace indoubt::transport {

class LinkCall;

class Link : public std::enable_shared_from_this<Link> {
  public:
    Link(const PeerSettings& settings, Receiver& receiver, base::NodeId peer, const std::string& address);
    ~Link();

    void dial();   // no effect while a stream is up or under way
    void queue(const events::Envelope& envelope);  // loop thread; dropped while the link is down, but not before it was first up
    void flush();                                   // loop thread
    void cancel();                                  // no stream after this
    bool wait_idle(std::chrono::steady_clock::time_point until);

    // Any thread.
    void close_if_expired(std::int64_t now_ns);
    std::optional<BrokenLink> broken() const;
    // Probes the peer if the link is down and has not been probed recently, and then returns true. Blocks for a few seconds at most.
    bool diagnose(const std::function<bool()>& cancelled);

    base::NodeId peer() const { return m_peer; }
    const PeerSettings& settings() const { return m_settings; }

  private:
    friend class LinkCall;
    bool greeted(LinkCall& call, base::Incarnation incarnation, std::int64_t expires_ns);
    void wrote(LinkCall& call);
    void failing(LinkCall& call);  // no more writes on this stream
    void done(LinkCall& call, const std::string& why, bool refused);
    void write_next(std::unique_lock<std::mutex> lock);  // of m_mutex
    security::TlsTarget tls_target() const;

    const PeerSettings m_settings;
    Receiver& m_receiver;
    const base::NodeId m_peer;
    const std::string m_address;
    mutable std::mutex m_mutex;
    std::condition_variable m_idle;
    std::shared_ptr<grpc::Channel> m_channel;
    grpc::Alarm m_alarm;
    LinkCall* m_call = nullptr;  // owned by itself; reset in done()
    bool m_up = false;           // the peer has answered the handshake
    bool m_first = true;         // it has never been dialled, or that is under way: what is sent waits for it
    bool m_writing = false;
    bool m_cancelled = false;
    bool m_waiting = false;      // the alarm is set
    Outbox m_outbox;
    std::int64_t m_peer_expires_ns = 0;
    std::int64_t m_down_since_ns = 0;  // 0 while the link is up, and before it is first dialled
    std::chrono::steady_clock::time_point m_next_probe;
    Text m_problem;
};

}  // namespace indoubt::transport
