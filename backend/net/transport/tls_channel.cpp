// SPDX-License-Identifier: GPL-3.0-or-later
// The TLS functions of channel.h and service_channel.h.
#include <grpcpp/create_channel.h>
#include <grpcpp/impl/grpc_library.h>
#include <grpcpp/security/credentials.h>
#include <grpcpp/security/server_credentials.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "base/diagnostics.h"
#include "base/reason_code.h"
#include "net/security/certificates.h"
#include "net/security/host_port.h"
#include "net/transport/channel_options.h"
#include "net/transport/service_channel.h"
#include "net/transport/tls_file_copies.h"

namespace indoubt::transport {
namespace {

struct Keepalive {
    int interval_ms, timeout_ms;
};
constexpr Keepalive link_keepalive{1000, 3000};
constexpr Keepalive calls_keepalive{6000, 4000};  // etcd disconnects clients that ping more often than every 5 s
constexpr Keepalive server_keepalive{10'000, 20'000};

// gRPC logs every failed handshake and reload, several times a second and without the address. diagnose() reports the cause instead.
void filter_tls_log() {
    if (std::getenv("GRPC_VERBOSITY")) return;
    gpr_set_log_function([](gpr_log_func_args* entry) {
        for (const char* source : {"/tsi/", "/security/", "/stat_posix"})
            if (std::strstr(entry->file, source)) return;
        base::write_diagnostic("gRPC: " + std::string(entry->message) + "\n");
    });
}

auto watch_files(const ServiceTls& files) {
    filter_tls_log();
    return std::make_shared<grpc::experimental::FileWatcherCertificateProvider>(
        followed_copy(files.key_file), followed_copy(files.certificate_file), followed_copy(files.ca_file), tls_reload_seconds);
}

ServiceTls separate_files(const security::TlsFiles& files) { return {files.ca_file, files.identity_file, files.identity_file}; }

grpc::ChannelArguments network_arguments(Use use, grpc::ChannelArguments arguments) {
    const Keepalive keepalive = use == Use::link ? link_keepalive : calls_keepalive;
    arguments.SetInt(GRPC_ARG_DNS_MIN_TIME_BETWEEN_RESOLUTIONS_MS, 1000);
    arguments.SetInt(GRPC_ARG_KEEPALIVE_TIME_MS, keepalive.interval_ms);
    arguments.SetInt(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, keepalive.timeout_ms);
    arguments.SetInt(GRPC_ARG_HTTP2_MAX_PINGS_WITHOUT_DATA, 0);
    return arguments;
}

std::shared_ptr<grpc::ChannelCredentials> tls_credentials(const ServiceTls& files) {
    filter_tls_log();
    const grpc::GrpcLibraryCodegen library;  // the file watcher does not initialize gRPC itself
    grpc::experimental::TlsChannelCredentialsOptions options;
    if (!files.ca_file.empty() || !files.certificate_file.empty()) options.set_certificate_provider(watch_files(files));
    if (!files.ca_file.empty()) options.watch_root_certs();
    if (!files.certificate_file.empty()) options.watch_identity_key_cert_pairs();
    return grpc::experimental::TlsCredentials(options);
}

}  // namespace

std::shared_ptr<grpc::Channel> open_channel(const std::string& address, Use use, const security::TlsTarget& tls) {
    return open_channel(address, use, tls, channel_arguments(use));
}

std::shared_ptr<grpc::Channel> open_channel(const std::string& address, Use use, const security::TlsTarget& tls,
                                            grpc::ChannelArguments arguments) {
    arguments = network_arguments(use, arguments);
    if (!tls.server_name.empty()) arguments.SetString(GRPC_ARG_DEFAULT_AUTHORITY, tls.server_name);
    return grpc::CreateCustomChannel(address, tls_credentials(separate_files(tls.files)), arguments);
}

std::shared_ptr<grpc::Channel> open_service_channel(const security::HostPort& server, const std::optional<ServiceTls>& tls) {
    grpc::ChannelArguments arguments = network_arguments(Use::calls, channel_arguments(Use::calls));
    arguments.SetInt(GRPC_ARG_ENABLE_RETRIES, 0);
    // Without the scheme, gRPC would take a host named "unix" for one.
    return grpc::CreateCustomChannel("dns:///" + server.text(), tls ? tls_credentials(*tls) : grpc::InsecureChannelCredentials(),
                                     arguments);
}

base::Result<> listen_on(grpc::ServerBuilder& builder, const std::string& address, int* port, const security::TlsFiles& tls, bool mutual) {
    INDOUBT_CHECK(!tls.identity_file.empty(), "a TLS server needs a certificate");
    auto local = security::HostPort::parse(address);
    if (!local) return local.error();
    // gRPC would start without valid files, and then fail every handshake.
    if (const auto own = security::verify_files(tls, security::system_time_ns()); !own) return own.error();
    local->host = security::listening_interface(local->host);
    if (const int error = security::bind_error(local->host, local->port)) {
        const Text cause = error == EADDRNOTAVAIL ? msg("this machine does not have that address") : base::verbatim(std::strerror(error));
        return base::failed_precondition(msg("cannot listen on %1: %2", address, cause),
                                         error == EADDRINUSE ? base::ReasonCode::port_in_use : base::ReasonCode{});
    }

    add_server_arguments(builder);
    builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIME_MS, server_keepalive.interval_ms);
    builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, server_keepalive.timeout_ms);
    builder.AddChannelArgument(GRPC_ARG_HTTP2_MAX_PINGS_WITHOUT_DATA, 0);
    builder.AddChannelArgument(GRPC_ARG_HTTP2_MAX_PING_STRIKES, 0);  // never answer keepalive with "too many pings"

    const grpc::GrpcLibraryCodegen library;
    grpc::experimental::TlsServerCredentialsOptions options(watch_files(separate_files(tls)));
    options.watch_identity_key_cert_pairs();
    if (mutual) {
        options.watch_root_certs();
        options.set_cert_request_type(GRPC_SSL_REQUEST_AND_REQUIRE_CLIENT_CERTIFICATE_AND_VERIFY);
    }
    builder.AddListeningPort(local->text(), grpc::experimental::TlsServerCredentials(options), port);
    return base::Ok{};
}

bool Caller::has_name(std::string_view name) const { return std::ranges::find(names, name) != names.end(); }

Caller caller_of(const grpc::ServerContextBase& context) { return peer_of(context.auth_context().get()); }

Caller peer_of(const grpc::AuthContext* context) {
    if (!context) return {};
    const auto found = context->FindPropertyValues(GRPC_X509_PEM_CERT_PROPERTY_NAME);
    if (found.empty()) return {};
    // Parsing a certificate costs more than a call, and consecutive calls usually come from the same host.
    thread_local std::string last_pem;
    thread_local security::Certificate last;
    if (const std::string_view pem(found.front().data(), found.front().size()); pem != last_pem) {
        last = security::parse_certificate(pem);
        last_pem = pem;
    }
    return {last.names, last.expires_ns};
}

}  // namespace indoubt::transport
