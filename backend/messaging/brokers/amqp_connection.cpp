// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/brokers/amqp_connection.h"

#include <openssl/ssl.h>
#include <poll.h>

namespace indoubt::brokers {
namespace {

constexpr int heartbeat_s = 30;
constexpr timeval amqp_call_timeout{30, 0};
constexpr timeval amqp_close_timeout{1, 0};

thread_local int certificate_error = X509_V_OK;  // librabbitmq does not say why it rejects a certificate.

base::Result<> configure_tls(amqp_socket_t* socket, const std::string& host, const CredentialFiles& files) {
    auto* context = static_cast<SSL_CTX*>(amqp_ssl_socket_get_context(socket));
    SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
    SSL_CTX_set_default_passwd_cb(context, [](char*, int, int, void*) { return 0; });  // The default prompts on the terminal.
    if (files.ca.empty())
        SSL_CTX_set_default_verify_paths(context);
    else if (amqp_ssl_socket_set_cacert(socket, files.ca.c_str()) != AMQP_STATUS_OK)
        return base::invalid_argument(msg("%1 is not a CA certificate in PEM format", files.ca));
    if (!files.key.empty() && amqp_ssl_socket_set_key(socket, files.certificate.c_str(), files.key.c_str()) != AMQP_STATUS_OK)
        return base::invalid_argument(
            msg("%1 and %2 must be a certificate and its unencrypted key in PEM format", files.certificate, files.key));

    // OpenSSL checks the host instead of librabbitmq, which ignores the IP addresses in a certificate.
    auto* expected = SSL_CTX_get0_param(context);
    const int accepted = security::is_ip_address(host) ? X509_VERIFY_PARAM_set1_ip_asc(expected, host.c_str())
                                                       : X509_VERIFY_PARAM_set1_host(expected, host.c_str(), host.size());
    amqp_ssl_socket_set_verify_hostname(socket, accepted != 1);
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER, [](int valid, X509_STORE_CTX* store) {
        if (!valid) certificate_error = X509_STORE_CTX_get_error(store);
        return valid;
    });
    return base::Ok{};
}

// Tries the hosts in their order. One that is unavailable or misconfigured does not keep the others from being used.
base::Result<std::unique_ptr<AmqpConnection>> open_any(const Address& address, const Credentials& credentials) {
    base::Error failure = base::unavailable({});
    for (const security::HostPort& host : address.hosts) {
        Address one = address;
        one.hosts = {host};
        auto opened = AmqpConnection::open(one, credentials);
        if (opened) return opened;
        failure.message += (failure.message.empty() ? "" : "; ") + opened.error().message;
        if (opened.error().code != base::ErrorCode::unavailable) failure.code = opened.error().code;
    }
    return failure;
}

}  // namespace

base::Result<std::unique_ptr<AmqpConnection>> AmqpConnection::open(const Address& address, const Credentials& credentials) {
    if (address.hosts.size() > 1) return open_any(address, credentials);
    std::unique_ptr<AmqpConnection> connection(new AmqpConnection(address.hosts_text()));
    if (auto connected = connection->connect(address, credentials.files); !connected) return connected.error();
    if (auto accepted = connection->log_in(address, credentials.password); !accepted) return accepted.error();
    connection->m_open = true;
    amqp_channel_open(connection->m_state, channel);
    if (auto opened = connection->check_reply(); !opened) return opened.error();
    return connection;
}

AmqpConnection::~AmqpConnection() {
    if (m_open && m_blocked.empty() && writable()) {
        amqp_set_rpc_timeout(m_state, &amqp_close_timeout);
        amqp_connection_close(m_state, AMQP_REPLY_SUCCESS);
    }
    amqp_destroy_connection(m_state);
}

base::Result<> AmqpConnection::connect(const Address& address, const CredentialFiles& files) {
    if (!m_state) return check(AMQP_STATUS_NO_MEMORY);
    amqp_socket_t* socket = address.tls ? amqp_ssl_socket_new(m_state) : amqp_tcp_socket_new(m_state);
    if (!socket) return check(AMQP_STATUS_NO_MEMORY);
    const auto& [host, port] = address.hosts.front();
    if (address.tls) {
        if (auto configured = configure_tls(socket, host, files); !configured) return configured;
    }
    amqp_set_handshake_timeout(m_state, &amqp_call_timeout);
    amqp_set_rpc_timeout(m_state, &amqp_call_timeout);
    certificate_error = X509_V_OK;
    const int status = amqp_socket_open_noblock(socket, host.c_str(), port, &amqp_call_timeout);
    if (certificate_error != X509_V_OK)
        return base::Error{base::ErrorCode::unauthenticated,
                           msg("cannot verify the certificate of %1: %2; check the host name and --ca-file", m_peer,
                               X509_verify_cert_error_string(certificate_error))};
    if (status == AMQP_STATUS_SOCKET_ERROR)
        return base::unavailable(msg("cannot connect to RabbitMQ at %1; check that it is running and reachable", m_peer));
    return check(status);
}

base::Result<> AmqpConnection::log_in(const Address& address, const std::string& password) {
    // Without these capabilities, the broker reports neither a resource alarm, nor a deleted queue, nor a wrong password.
    const amqp_field_value_t enabled{AMQP_FIELD_KIND_BOOLEAN, {.boolean = 1}};
    amqp_table_entry_t capabilities[] = {{to_bytes("connection.blocked"), enabled},
                                         {to_bytes("consumer_cancel_notify"), enabled},
                                         {to_bytes("authentication_failure_close"), enabled}};
    amqp_table_entry_t entries[] = {{to_bytes("capabilities"), {AMQP_FIELD_KIND_TABLE, {.table = {std::size(capabilities), capabilities}}}},
                                    {to_bytes("connection_name"), {AMQP_FIELD_KIND_UTF8, {.bytes = to_bytes("indoubtctl")}}}};
    const amqp_table_t properties{std::size(entries), entries};
    const bool guest = address.user.empty();
    const auto reply =
        amqp_login_with_properties(m_state, address.path.c_str(), channel, AMQP_DEFAULT_FRAME_SIZE, heartbeat_s, &properties,
                                   AMQP_SASL_METHOD_PLAIN, guest ? "guest" : address.user.c_str(), guest ? "guest" : password.c_str());
    if (reply.reply_type == AMQP_RESPONSE_LIBRARY_EXCEPTION)
        return base::unavailable(
            msg("the handshake with RabbitMQ at %1 failed: %2; check whether this port requires TLS or a client certificate", m_peer,
                amqp_error_string2(reply.library_error)));
    return check(reply);
}

base::Result<> AmqpConnection::check(int status) {
    if (status == AMQP_STATUS_OK) return base::Ok{};
    m_open = false;
    return base::unavailable(msg("the connection to RabbitMQ at %1 failed: %2", m_peer, amqp_error_string2(status)));
}

base::Result<> AmqpConnection::check(const amqp_rpc_reply_t& reply) {
    if (reply.reply_type == AMQP_RESPONSE_NORMAL) return base::Ok{};
    if (reply.reply_type == AMQP_RESPONSE_SERVER_EXCEPTION) return closed_by_broker(reply.reply);
    return check(reply.library_error != AMQP_STATUS_OK ? reply.library_error : AMQP_STATUS_CONNECTION_CLOSED);
}

base::Error AmqpConnection::closed_by_broker(const amqp_method_t& method) {
    const auto error_of = [&](const auto* close) {
        auto code = base::ErrorCode::unavailable;
        if (close->reply_code == AMQP_ACCESS_REFUSED || close->reply_code == AMQP_NOT_ALLOWED) code = base::ErrorCode::permission_denied;
        if (close->reply_code == AMQP_NOT_FOUND) code = base::ErrorCode::not_found;
        return base::Error{code, msg("RabbitMQ at %1 reports: %2", m_peer, to_view(close->reply_text))};
    };
    if (method.id == AMQP_CHANNEL_CLOSE_METHOD) return error_of(static_cast<const amqp_channel_close_t*>(method.decoded));
    m_open = false;
    if (method.id == AMQP_CONNECTION_CLOSE_METHOD) return error_of(static_cast<const amqp_connection_close_t*>(method.decoded));
    return check(AMQP_STATUS_WRONG_METHOD).error();
}

base::Result<std::optional<amqp_frame_t>> AmqpConnection::next_frame(std::chrono::milliseconds timeout) {
    amqp_maybe_release_buffers(m_state);
    const timeval wait{timeout.count() / 1000, timeout.count() % 1000 * 1000};
    amqp_frame_t frame{};
    const int status = amqp_simple_wait_frame_noblock(m_state, &frame, &wait);
    if (status == AMQP_STATUS_TIMEOUT) return std::optional<amqp_frame_t>{};
    if (auto received = check(status); !received) return received.error();
    if (frame.frame_type == AMQP_FRAME_METHOD) {
        const amqp_method_t& method = frame.payload.method;
        if (method.id == AMQP_CHANNEL_CLOSE_METHOD || method.id == AMQP_CONNECTION_CLOSE_METHOD) return closed_by_broker(method);
        if (method.id == AMQP_CONNECTION_BLOCKED_METHOD)
            m_blocked = to_view(static_cast<amqp_connection_blocked_t*>(method.decoded)->reason);
        if (method.id == AMQP_CONNECTION_UNBLOCKED_METHOD) m_blocked.clear();
    }
    return std::optional(frame);
}

bool AmqpConnection::writable() const {
    pollfd socket{amqp_get_sockfd(m_state), POLLOUT, 0};
    return ::poll(&socket, 1, 0) == 1;
}

}  // namespace indoubt::brokers
