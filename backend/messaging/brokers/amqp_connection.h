// SPDX-License-Identifier: GPL-3.0-or-later
// A connection to RabbitMQ with one open channel. Blocking; one thread. Discard it after any error.
// UNAVAILABLE means that a retry may succeed. The other codes point to the configuration: credentials, certificates or names.
#pragma once
#if __has_include(<rabbitmq-c/amqp.h>)  // The headers moved in rabbitmq-c 0.12.
#include <rabbitmq-c/amqp.h>
#include <rabbitmq-c/ssl_socket.h>
#include <rabbitmq-c/tcp_socket.h>
#else
#include <amqp.h>
#include <amqp_ssl_socket.h>
#include <amqp_tcp_socket.h>
#endif

#include <chrono>
#include <memory>
#include <optional>

#include "messaging/brokers/address.h"

namespace indoubt::brokers {

// Neither function copies the bytes.
inline amqp_bytes_t to_bytes(std::string_view text) { return {text.size(), const_cast<char*>(text.data())}; }
inline std::string_view to_view(amqp_bytes_t bytes) { return {static_cast<const char*>(bytes.bytes), bytes.len}; }

class AmqpConnection {
  public:
    static constexpr amqp_channel_t channel = 1;

    static base::Result<std::unique_ptr<AmqpConnection>> open(const Address& address, const Credentials& credentials);
    ~AmqpConnection();
    AmqpConnection(const AmqpConnection&) = delete;
    AmqpConnection& operator=(const AmqpConnection&) = delete;

    amqp_connection_state_t state() const { return m_state; }

    // These turn the result of a librabbitmq call into an error. check_reply() is for synchronous methods, such as amqp_basic_qos.
    base::Result<> check(int status);
    base::Result<> check(const amqp_rpc_reply_t& reply);
    base::Result<> check_reply() { return check(amqp_get_rpc_reply(m_state)); }

    // Returns the next frame, which is valid until the next call, or nothing after the timeout. A closed channel or connection is an error.
    // The library sends heartbeats only during this call, so call it every few seconds, even while idle.
    base::Result<std::optional<amqp_frame_t>> next_frame(std::chrono::milliseconds timeout);

    // The broker's reason while a resource alarm blocks this connection, and otherwise empty.
    const std::string& blocked() const { return m_blocked; }
    // Whether the socket has room. librabbitmq has no timeout for writes.
    bool writable() const;

  private:
    explicit AmqpConnection(std::string peer) : m_peer(std::move(peer)) {}
    base::Result<> connect(const Address& address, const CredentialFiles& files);
    base::Result<> log_in(const Address& address, const std::string& password);
    base::Error closed_by_broker(const amqp_method_t& method);

    amqp_connection_state_t m_state = amqp_new_connection();
    std::string m_peer, m_blocked;
    bool m_open = false;
};

}  // namespace indoubt::brokers
