// SPDX-License-Identifier: GPL-3.0-or-later
// gRPC options, decided once for every channel and server of the program.
// Addresses are those of net/security/address.h: "unix:/absolute/path" or "HOST:PORT"; without TLS, only loopback hosts may be listened on.
#pragma once
#include <grpcpp/channel.h>
#include <grpcpp/server_builder.h>
#include <grpcpp/server_context.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "net/security/tls.h"

namespace indoubt::transport {

// What a channel is for. `link`: one endless stream between nodes, no deadlines, reconnects within a quarter of a second.
// `calls`: an operator's questions, with deadlines; reconnects within a second.
enum class Use : std::uint8_t { link, calls };
// Own connection per channel, no proxy, no bandwidth probes on loopback.
std::shared_ptr<grpc::Channel> open_channel(const std::string& address, Use use);
// The same over TLS. New connections use the current content of the files. Keepalive ends the calls on a dead connection within 4 s
// for a link, and within 10 s otherwise.
std::shared_ptr<grpc::Channel> open_channel(const std::string& address, Use use, const security::TlsTarget& tls);

// A builder that listens there, and nowhere else. `port` receives the bound TCP port (0 until built, or for unix sockets).
// Errors: invalid_argument (not loopback, path too long, not an address), failed_precondition (somebody listens there).
base::Result<> listen_on(grpc::ServerBuilder& builder, const std::string& address, int* port);
// The same over TLS, on any HOST:PORT. A DNS name listens on all interfaces. With `mutual`, callers need a certificate from the CA.
// The files must be valid now, and are reloaded every second.
base::Result<> listen_on(grpc::ServerBuilder& builder, const std::string& address, int* port, const security::TlsFiles& tls, bool mutual);

// The verified certificate of the other end, or empty if it presented none. gRPC checks only the chain, and only when it connects.
// A connection keeps its certificate after a renewal, so a client that is rejected as expired must open a new channel.
struct Caller {
    std::vector<std::string> names = {};
    std::int64_t expires_ns = 0;
    bool has_name(std::string_view name) const;
};
Caller caller_of(const grpc::ServerContextBase& context);
Caller peer_of(const grpc::AuthContext* context);

// "127.0.0.1:0" with the port that was bound; unix addresses as they are.
std::string bound_address(const std::string& address, int port);

// Longest path of a unix socket.
inline constexpr std::size_t socket_path_bytes_max = 107;

}  // namespace indoubt::transport
