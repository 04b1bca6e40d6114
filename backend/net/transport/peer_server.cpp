// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/transport/peer_server.h"

#include <unistd.h>

#include <atomic>
#include <chrono>
#include <map>
#include <mutex>

#include "base/text.h"
#include "indoubt/v1/peer_service.grpc.pb.h"
#include "net/security/certificates.h"
#include "net/transport/channel.h"
#include "wire/checksum.h"
#include "wire/codec.h"

namespace indoubt::transport {

class PeerServer::Service : public v1::Peer::CallbackService {
  public:
    Service(const PeerSettings& settings, Receiver& receiver) : m_settings(settings), m_receiver(receiver) {}
    grpc::ServerBidiReactor<v1::Frame, v1::Frame>* Link(grpc::CallbackServerContext* context) override { return new Accepted(*this, *context); }

    void close_expired(std::int64_t now_ns) {
        std::lock_guard lock(m_mutex);
        std::erase_if(m_authenticated, [&](const auto& entry) {
            const auto& [context, peer] = entry;
            if (now_ns < peer.expires_ns) return false;
            m_receiver.rejected(peer.expiry());
            context->TryCancel();
            return true;
        });
    }

    const PeerSettings m_settings;
    Receiver& m_receiver;

  private:
    struct Authenticated {
        base::NodeId node;
        std::int64_t expires_ns = 0;
        std::string expiry() const { return "node " + node.name() + " connected with a certificate that expired on " + security::validity_text(expires_ns); }
    };

    // gRPC has verified the chain. This checks that the certificate belongs to the host that owns the node.
    grpc::Status authenticate(grpc::CallbackServerContext& context, base::NodeId node) {
        const auto owner = m_settings.host_names.find(node);
        if (owner == m_settings.host_names.end()) return {grpc::StatusCode::UNAUTHENTICATED, "node " + node.name() + " is not in the cluster file"};
        const Caller caller = caller_of(context);
        if (!caller.has_name(owner->second))
            return {grpc::StatusCode::UNAUTHENTICATED, "node " + node.name() + " belongs to the host " + owner->second + ", but connected from " +
                                                           (caller.names.empty() ? context.peer() : caller.names.front())};
        const Authenticated peer{node, caller.expires_ns};
        if (security::system_time_ns() >= peer.expires_ns) return {grpc::StatusCode::UNAUTHENTICATED, peer.expiry()};
        std::lock_guard lock(m_mutex);
        m_authenticated[&context] = peer;
        return grpc::Status::OK;
    }
    void forget(grpc::CallbackServerContext& context) {
        std::lock_guard lock(m_mutex);
        m_authenticated.erase(&context);
    }

    // One stream of one peer. Finish is called once, by whoever sees the end first.
    class Accepted : public grpc::ServerBidiReactor<v1::Frame, v1::Frame> {
      public:
        Accepted(Service& service, grpc::CallbackServerContext& context) : m_service(service), m_context(context) { StartRead(&m_in); }

        void OnReadDone(bool ok) override {
            if (!ok) return end(grpc::Status::OK);
            grpc::Status status = m_greeted ? frame() : hello();
            if (!status.ok()) {
                m_service.m_receiver.rejected(status.error_message());
                return end(status);
            }
            StartRead(&m_in);
        }
        void OnWriteDone(bool) override {}
        void OnCancel() override { end({grpc::StatusCode::CANCELLED, "the link was closed"}); }
        void OnDone() override {  // no reaction runs any more: all that came was handed on
            m_service.forget(m_context);
            delete this;
        }

      private:
        grpc::Status hello() {
            const PeerSettings& own = m_service.m_settings;
            if (!m_in.has_hello()) return {grpc::StatusCode::FAILED_PRECONDITION, "the first frame of a link must be a hello"};
            const auto& given = m_in.hello();
            if (given.cluster() != own.cluster)
                return {grpc::StatusCode::FAILED_PRECONDITION, "node " + given.node() + " belongs to the cluster '" + given.cluster() + "'"};
            if (given.version() != 1) return {grpc::StatusCode::FAILED_PRECONDITION, "node " + given.node() + " uses an incompatible protocol version"};
            if (given.to() != own.self.name())
                return {grpc::StatusCode::FAILED_PRECONDITION, "this is node " + own.self.name() + ", not " + given.to()};
            auto peer = base::NodeId::parse(given.node());
            if (!peer) return {grpc::StatusCode::FAILED_PRECONDITION, peer.error().message.english()};
            if (grpc::Status status = m_service.authenticate(m_context, *peer); !status.ok()) return status;
            m_peer = *peer;
            m_greeted = true;
            auto* answer = m_out.mutable_hello();
            answer->set_node(own.self.name());
            answer->set_incarnation(own.incarnation);
            answer->set_cluster(own.cluster);
            answer->set_version(1);
            answer->set_to(given.node());
            StartWrite(&m_out);
            return grpc::Status::OK;
        }

        grpc::Status frame() {
            if (wire::crc32c(m_in.envelopes()) != m_in.checksum())
                return {grpc::StatusCode::DATA_LOSS, "a damaged frame from node " + m_peer.name()};
            auto envelopes = wire::decode_envelopes(m_in.envelopes());
            if (!envelopes) return {grpc::StatusCode::DATA_LOSS, "a frame from node " + m_peer.name() + " that cannot be read: " + envelopes.error().message.english()};
            for (const auto& envelope : *envelopes)
                if (envelope.message->from != m_peer || envelope.message->to != m_service.m_settings.self)
                    return {grpc::StatusCode::FAILED_PRECONDITION, "node " + m_peer.name() + " sent a message on behalf of another node"};
            m_service.m_receiver.received(std::move(*envelopes));
            return grpc::Status::OK;
        }

        void end(const grpc::Status& status) {
            if (!m_ended.exchange(true)) Finish(status);
        }

        Service& m_service;
        grpc::CallbackServerContext& m_context;
        base::NodeId m_peer;
        bool m_greeted = false;
        std::atomic<bool> m_ended{false};
        v1::Frame m_in, m_out;
    };

    std::mutex m_mutex;
    std::map<grpc::CallbackServerContext*, Authenticated> m_authenticated;  // open TLS streams
};

namespace {
// Linked plugins (reflection) add themselves to every server, with threads of their own; between nodes nobody asks them.
class NoPlugins : public grpc::ServerBuilderOption {
  public:
    void UpdateArguments(grpc::ChannelArguments* arguments) override { arguments->SetInt(GRPC_ARG_MINIMAL_STACK, 1); }
    void UpdatePlugins(std::vector<std::unique_ptr<grpc::ServerBuilderPlugin>>* plugins) override { plugins->clear(); }
};
}  // namespace

PeerServer::PeerServer() = default;

base::Result<std::unique_ptr<PeerServer>> PeerServer::start(const PeerSettings& settings, Receiver& receiver) {
    std::unique_ptr<PeerServer> self(new PeerServer);
    self->m_service = std::make_unique<Service>(settings, receiver);
    grpc::ServerBuilder builder;
    int port = 0;
    const auto listening = listen_on(builder, settings.listen, &port, settings.tls, true);
    if (!listening) return listening.error();
    builder.SetOption(std::make_unique<NoPlugins>());
    builder.RegisterService(self->m_service.get());
    self->m_server = builder.BuildAndStart();
    if (!self->m_server) return base::unavailable(msg("node %1 cannot listen on %2", settings.self.name(), settings.listen));
    self->m_address = bound_address(settings.listen, port);
    return self;
}

void PeerServer::stop(int deadline_ms) {
    if (!m_server) return;
    // A deadline in the past or near: idle streams would hold an unbounded shutdown for ever.
    m_server->Shutdown(std::chrono::system_clock::now() + std::chrono::milliseconds(deadline_ms));
    m_server.reset();
}

void PeerServer::close_expired(std::int64_t now_ns) { m_service->close_expired(now_ns); }

PeerServer::~PeerServer() { stop(0); }

}  // namespace indoubt::transport
