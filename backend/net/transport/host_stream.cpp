// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/transport/host_stream.h"

#include <grpcpp/grpcpp.h>
#include <chrono>

#include "indoubt/v1/host_service.grpc.pb.h"
#include "net/transport/channel.h"

namespace indoubt::transport {
namespace {

constexpr std::size_t host_part_bytes = 1U << 20;

template <class Stream>
bool read_parts(Stream& stream, std::string& message) {
    message.clear();
    for (v1::HostFrame frame; stream.Read(&frame);) {
        message += frame.part();
        if (!frame.more()) return true;
    }
    return false;
}

template <class Stream>
bool write_parts(Stream& stream, std::string_view message) {
    v1::HostFrame frame;
    do {
        frame.set_part(std::string(message.substr(0, host_part_bytes)));
        message.remove_prefix(frame.part().size());
        frame.set_more(!message.empty());
        if (!stream.Write(frame)) return false;
    } while (frame.more());
    return true;
}

bool is_current(const Caller& peer) {
    return std::chrono::system_clock::now().time_since_epoch() < std::chrono::nanoseconds(peer.expires_ns);
}

class AcceptedHostStream final : public HostStream {
  public:
    using Stream = grpc::ServerReaderWriter<v1::HostFrame, v1::HostFrame>;
    AcceptedHostStream(grpc::ServerContext& context, Stream& stream) : m_context(context), m_stream(stream), m_caller(caller_of(context)) {}
    bool read(std::string& message) override { return read_parts(m_stream, message) && is_current(m_caller); }
    bool write(std::string_view message) override { return is_current(m_caller) && write_parts(m_stream, message); }
    void cancel() override { m_context.TryCancel(); }
    const Caller& caller() const { return m_caller; }

  private:
    grpc::ServerContext& m_context;
    Stream& m_stream;
    const Caller m_caller;
};

class GrpcHostServer final : public HostServer, private v1::HostService::Service {
  public:
    GrpcHostServer(grpc::ServerBuilder& builder, Handlers handlers) : m_handlers(std::move(handlers)) {
        builder.RegisterService(this);
        m_server = builder.BuildAndStart();
    }
    ~GrpcHostServer() override {
        if (m_server) m_server->Shutdown(std::chrono::system_clock::now());
    }
    bool listens() const { return m_server != nullptr; }

  private:
    grpc::Status Follow(grpc::ServerContext* context, AcceptedHostStream::Stream* stream) override {
        AcceptedHostStream accepted(*context, *stream);
        const auto served = m_handlers.follow(accepted.caller().names, accepted);
        if (served) return grpc::Status::OK;
        return {grpc::StatusCode::FAILED_PRECONDITION, served.error().message.english(), served.error().message.ids()};
    }
    grpc::Status Probe(grpc::ServerContext* context, const v1::HostFrame*, v1::HostFrame* reply) override {
        if (!is_current(caller_of(*context))) return {grpc::StatusCode::UNAUTHENTICATED, "the caller's certificate has expired"};
        reply->set_part(m_handlers.probe());
        return grpc::Status::OK;
    }

    const Handlers m_handlers;
    std::unique_ptr<grpc::Server> m_server;
};

class GrpcHostClient final : public HostClient {
  public:
    GrpcHostClient(const std::string& address, const security::TlsTarget& tls) : m_stub(open_channel(address, Use::calls, tls)) {}

    base::Result<std::string> probe() override {
        grpc::ClientContext context;
        context.set_deadline(gpr_time_add(gpr_now(GPR_CLOCK_MONOTONIC), gpr_time_from_seconds(1, GPR_TIMESPAN)));
        v1::HostFrame reply;
        const grpc::Status status = m_stub.Probe(&context, {}, &reply);
        if (!status.ok()) return base::unavailable(base::verbatim(status.error_message()));
        return reply.part();
    }
    void follow() override { m_stream = m_stub.Follow(&m_context); }
    bool read(std::string& message) override {
        if (!read_parts(*m_stream, message)) return false;
        if (m_host.expires_ns == 0) m_host = peer_of(m_context.auth_context().get());
        if (is_current(m_host)) return true;
        cancel();
        return false;
    }
    bool write(std::string_view message) override { return write_parts(*m_stream, message); }
    void cancel() override { m_context.TryCancel(); }
    Text finish() override {
        const grpc::Status status = m_stream->Finish();
        if (status.error_code() != grpc::StatusCode::FAILED_PRECONDITION) return {};
        return Text::decoded(status.error_message(), status.error_details());
    }

  private:
    v1::HostService::Stub m_stub;
    grpc::ClientContext m_context;
    std::unique_ptr<grpc::ClientReaderWriter<v1::HostFrame, v1::HostFrame>> m_stream;
    Caller m_host;
};

}  // namespace

base::Result<std::unique_ptr<HostServer>> HostServer::start(const std::string& address, const security::TlsFiles& tls, Handlers handlers) {
    grpc::ServerBuilder builder;
    int port = 0;
    if (auto listening = listen_on(builder, address, &port, tls, true); !listening) return listening.error();
    auto server = std::make_unique<GrpcHostServer>(builder, std::move(handlers));
    if (!server->listens()) return base::unavailable(msg("this host cannot listen on %1", address));
    return std::unique_ptr<HostServer>(std::move(server));
}

std::unique_ptr<HostClient> HostClient::make(const std::string& address, const security::TlsTarget& tls) {
    return std::make_unique<GrpcHostClient>(address, tls);
}

}  // namespace indoubt::transport
