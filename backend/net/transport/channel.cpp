// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/transport/channel.h"

#include <absl/synchronization/mutex.h>
#include <google/protobuf/stubs/logging.h>
#include <grpcpp/create_channel.h>
#include <grpcpp/security/credentials.h>
#include <grpcpp/security/server_credentials.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstring>

#include "base/reason_code.h"
#include "base/text.h"
#include "net/security/address.h"
#include "net/security/host_port.h"
#include "net/transport/accept_guard.h"
#include "net/transport/channel_options.h"

namespace indoubt::transport {
namespace {

struct Reconnect {
    int first_ms, most_ms;
};
constexpr Reconnect link_reconnect{20, 250}, calls_reconnect{50, 1000};
constexpr int connect_timeout_ms = 5000;  // A busy machine or a distant host can need seconds.
constexpr int window_bytes = 4 << 20;

// Is a live process listening at this unix socket? A stale file is not.
bool answers(const std::string& path) {
    const int fd = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0) return false;
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    std::memcpy(address.sun_path, path.c_str(), path.size() + 1);
    const bool connected = ::connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
    ::close(fd);
    return connected;
}

// Debian builds abseil without NDEBUG, so that every lock inside gRPC feeds a deadlock detector: 4 % of a busy cluster. And what
// protobuf has to say of a broken message goes to stderr by itself, past whoever answers for it in words.
void quieten_library() {
    absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
    google::protobuf::SetLogHandler(nullptr);
}

}  // namespace

grpc::ChannelArguments channel_arguments(Use use) {
    quieten_library();
    const Reconnect reconnect = use == Use::link ? link_reconnect : calls_reconnect;
    grpc::ChannelArguments arguments;
    if (use == Use::link) {
        arguments.SetInt(GRPC_ARG_MINIMAL_STACK, 1);  // no compression, no deadlines: a link has neither
        arguments.SetInt(GRPC_ARG_ENABLE_RETRIES, 0);
    }
    arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);
    arguments.SetInt(GRPC_ARG_ENABLE_CHANNELZ, 0);  // statistics that nobody reads
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);
    arguments.SetInt(GRPC_ARG_INITIAL_RECONNECT_BACKOFF_MS, reconnect.first_ms);
    arguments.SetInt(GRPC_ARG_MAX_RECONNECT_BACKOFF_MS, reconnect.most_ms);
    arguments.SetInt(GRPC_ARG_MIN_RECONNECT_BACKOFF_MS, connect_timeout_ms);  // Despite its name, this limits a connection attempt.
    arguments.SetInt(GRPC_ARG_HTTP2_BDP_PROBE, 0);
    arguments.SetInt(GRPC_ARG_HTTP2_STREAM_LOOKAHEAD_BYTES, window_bytes);
    return arguments;
}

std::shared_ptr<grpc::Channel> open_channel(const std::string& address, Use use) {
    return open_channel(address, channel_arguments(use));
}

std::shared_ptr<grpc::Channel> open_channel(const std::string& address, grpc::ChannelArguments arguments) {
    if (security::socket_of(address)) arguments.SetString(GRPC_ARG_DEFAULT_AUTHORITY, "localhost");
    return grpc::CreateCustomChannel(security::uri_of(address), grpc::InsecureChannelCredentials(), arguments);
}

void add_server_arguments(grpc::ServerBuilder& builder) {
    quieten_library();
    guard_accepts();
    builder.AddChannelArgument(GRPC_ARG_ALLOW_REUSEPORT, 0);
    builder.AddChannelArgument(GRPC_ARG_ENABLE_CHANNELZ, 0);
    builder.AddChannelArgument(GRPC_ARG_HTTP2_BDP_PROBE, 0);
    builder.AddChannelArgument(GRPC_ARG_HTTP2_STREAM_LOOKAHEAD_BYTES, window_bytes);
}

base::Result<> listen_on(grpc::ServerBuilder& builder, const std::string& address, int* port) {
    add_server_arguments(builder);
    if (const auto socket = security::socket_of(address)) {
        const std::string& path = *socket;
        if (path.empty() || path[0] != '/') return base::invalid_argument(msg("address '%1': a socket needs an absolute path", address));
        if (path.size() > socket_path_bytes_max)
            return base::invalid_argument(msg("address '%1': a socket path must not exceed %2 bytes", address, socket_path_bytes_max));
        if (path.find(',') != std::string::npos)
            return base::invalid_argument(msg("address '%1': a socket path must not contain a comma, which gRPC treats as a separator", address));
        const std::string directory = path.substr(0, std::max<std::size_t>(path.rfind('/'), 1));
        if (::access(directory.c_str(), W_OK | X_OK) != 0)
            return base::Error{errno == ENOENT || errno == ENOTDIR ? base::ErrorCode::invalid_argument : base::ErrorCode::permission_denied,
                               msg("address '%1': cannot create a socket in %2: %3", address, directory, std::strerror(errno))};
        if (answers(path)) return base::failed_precondition(msg("another program is listening on %1", address));
        ::unlink(path.c_str());
        builder.AddListeningPort(security::uri_of(address), grpc::InsecureServerCredentials(), port);
        return base::Ok{};
    }
    const auto colon = address.rfind(':');
    const std::string host = colon == std::string::npos ? address : address.substr(0, colon);
    if (host != "127.0.0.1" && host != "localhost" && host != "[::1]")
        return base::invalid_argument(msg("address '%1': only loopback addresses are supported (127.0.0.1, localhost or [::1])", address));
    int number = -1;
    const char* first = address.data() + colon + 1;
    const char* last = address.data() + address.size();
    if (colon == std::string::npos || std::from_chars(first, last, number).ptr != last || number < 0 || number > 65535)
        return base::invalid_argument(msg("address '%1': a port from 0 to 65535 is required", address));
    if (number != 0 && security::bind_error(host == "[::1]" ? "::1" : "127.0.0.1", number) != 0)
        return base::failed_precondition(msg("port %1 is in use by another program; choose another port, or 0 for any free port", number), base::ReasonCode::port_in_use);
    builder.AddListeningPort((host == "localhost" ? "127.0.0.1" : host) + ":" + std::to_string(number), grpc::InsecureServerCredentials(), port);
    return base::Ok{};
}

std::string bound_address(const std::string& address, int port) {
    if (security::socket_of(address) || port <= 0) return address;
    return address.substr(0, address.rfind(':') + 1) + std::to_string(port);
}

}  // namespace indoubt::transport
