// SPDX-License-Identifier: GPL-3.0-or-later
// A gRPC server on loopback that records its calls and fails as a test instructs it.
#pragma once
#include <grpcpp/server.h>

#include <atomic>
#include <deque>
#include <mutex>
#include <thread>

#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/transport/channel.h"
#include "rpcs/api_level.h"

namespace indoubt::tests {

class ScriptedGateway : public v1::OperatorService::Service {
  public:
    std::atomic<v1::Outcome> outcome = v1::OUTCOME_COMMIT;
    std::atomic<std::uint32_t> api_level;
    std::atomic<int> infos = 0;  // GetInfo is counted, but is neither recorded nor scripted.
    std::atomic<bool> fails_info = false;

    explicit ScriptedGateway(const std::optional<security::TlsFiles>& tls, const std::string& at = "127.0.0.1:0",
                             std::uint32_t level = rpcs::api_level)
        : api_level(level) {
        grpc::ServerBuilder builder;
        if (!(tls ? transport::listen_on(builder, at, &m_port, *tls, false) : transport::listen_on(builder, at, &m_port))) std::abort();
        m_server = builder.RegisterService(this).BuildAndStart();
    }
    ~ScriptedGateway() override { stop(); }
    void stop() { m_server->Shutdown(std::chrono::system_clock::now()); }
    int port() const { return m_port; }
    std::string address() const { return "127.0.0.1:" + std::to_string(m_port); }

    // The next requests end with these statuses, and later ones succeed. Each item of a stream counts as a request.
    void script(std::deque<grpc::Status> statuses) {
        const std::lock_guard lock(m_mutex);
        m_script = std::move(statuses);
    }
    std::string requests() {
        const std::lock_guard lock(m_mutex);
        return m_requests;
    }

    grpc::Status GetInfo(grpc::ServerContext*, const v1::GetInfoRequest*, v1::ClusterInfo* reply) override {
        reply->set_address(address());
        reply->set_api_level(api_level);
        ++infos;
        return fails_info ? grpc::Status(grpc::UNAVAILABLE, "Socket closed") : grpc::Status::OK;
    }
    grpc::Status ControlNode(grpc::ServerContext*, const v1::ControlNodeRequest* request, v1::ControlNodeReply* reply) override {
        reply->mutable_node()->set_node(request->node());
        return record("control");
    }
    grpc::Status Submit(grpc::ServerContext*, const v1::SubmitRequest* request, v1::SubmitReply* reply) override {
        reply->set_outcome(outcome);
        return record("pay " + request->payment().idempotency_key());
    }
    grpc::Status Pay(grpc::ServerContext*, grpc::ServerReaderWriter<v1::PayReply, v1::PayRequest>* stream) override {
        for (v1::PayRequest request; stream->Read(&request);) {
            const bool compares = request.items().empty();
            for (const auto& item : compares ? request.compare() : request.items()) {
                if (auto status = record((compares ? "compare " : "pay ") + item.payment().idempotency_key()); !status.ok()) return status;
                v1::PayReply reply;
                auto* result = reply.add_results();
                result->set_id(item.id());
                if (!compares) result->mutable_reply()->set_outcome(outcome);
                stream->Write(reply);
            }
        }
        return grpc::Status::OK;
    }
    grpc::Status Watch(grpc::ServerContext* context, const v1::WatchRequest*, grpc::ServerWriter<v1::WatchReply>* stream) override {
        v1::WatchReply reply;
        reply.set_epoch(static_cast<std::uint64_t>(m_port));
        auto* event = reply.mutable_batch()->add_events();
        event->set_node("T");
        event->set_seq(1);
        event->set_kind(v1::EVENT_KIND_SYNC);
        auto status = record("watch");
        stream->Write(reply);
        while (!context->IsCancelled()) std::this_thread::sleep_for(std::chrono::milliseconds(10));
        return status;
    }

  private:
    grpc::Status record(const std::string& request) {
        const std::lock_guard lock(m_mutex);
        m_requests += request + ";";
        if (m_script.empty()) return grpc::Status::OK;
        grpc::Status status = m_script.front();
        m_script.pop_front();
        return status;
    }

    std::mutex m_mutex;
    std::deque<grpc::Status> m_script;
    std::string m_requests;
    int m_port = 0;
    std::unique_ptr<grpc::Server> m_server;
};

}  // namespace indoubt::tests
