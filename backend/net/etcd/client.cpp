// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/etcd/client.h"

#include <fmt/core.h>
#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/impl/codegen/proto_utils.h>

#include <atomic>
#include <mutex>

#include "etcd/etcd.pb.h"
#include "net/security/tls_probe.h"
#include "net/transport/channel_options.h"

namespace indoubt::etcd {
namespace {

using google::protobuf::MessageLite;

// etcd uses one status code for a full database and for overload. Its API distinguishes them by this fixed text.
constexpr std::string_view no_space_status = "etcdserver: mvcc: database space exceeded";
constexpr std::size_t slowest_bytes_per_ms = 256;
constexpr std::chrono::milliseconds reconnect_wait{200};
constexpr std::chrono::seconds diagnosis_lifetime{5};

base::Error full_error() {
    return {base::ErrorCode::resource_exhausted, msg("etcd is full; compact and defragment it, and then run: etcdctl alarm disarm")};
}

template <class Request>
void set_range(Request& request, std::string key) {
    request.set_key(key);
    if (!key.ends_with('/')) return;
    ++key.back();
    request.set_range_end(std::move(key));
}

void encode(const std::string& prefix, const Condition& condition, pb::Compare& out) {
    set_range(out, prefix + condition.key);
    out.set_relation(condition.kind == Condition::Kind::revision_above ? pb::Compare::GREATER : pb::Compare::EQUAL);
    if (condition.kind == Condition::Kind::value_is) {
        out.set_target(pb::Compare::VALUE);
        out.set_value(condition.value);
    } else {
        out.set_target(pb::Compare::MOD_REVISION);
        out.set_mod_revision(condition.revision);
    }
}

void encode(const std::string& prefix, const Operation& operation, pb::Operation& out) {
    if (operation.kind == Operation::Kind::put) {
        out.mutable_put()->set_key(prefix + operation.key);
        out.mutable_put()->set_value(operation.value);
        out.mutable_put()->set_lease(operation.lease);
        return;
    }
    pb::Range& range = operation.kind == Operation::Kind::erase ? *out.mutable_erase() : *out.mutable_get();
    set_range(range, prefix + operation.key);
    range.set_keys_only(operation.kind == Operation::Kind::list);
}

}  // namespace

class Client::Endpoints {
  public:
    Endpoints(const Settings& settings, std::chrono::milliseconds deadline)
        : m_addresses(settings.endpoints), m_tls(settings.tls), m_deadline(deadline) {
        grpc::ChannelArguments arguments = transport::channel_arguments(transport::Use::calls);
        arguments.SetMaxReceiveMessageSize(-1);  // All unacknowledged decisions of an incarnation arrive in one reply.
        for (const std::string& address : m_addresses)
            m_channels.push_back(m_tls ? transport::open_channel(address, transport::Use::calls, *m_tls, arguments)
                                       : transport::open_channel(address, arguments));
    }

    base::Result<> call(const std::string& method, const MessageLite& request, MessageLite& response, const std::stop_token& stop = {},
                        bool patient = false) {
        bool connected = false;
        Text rejection;
        const std::size_t first = m_preferred;
        for (std::size_t i = 0; i < m_channels.size() && !stop.stop_requested(); ++i) {
            const std::size_t index = (first + i) % m_channels.size();
            const grpc::Status status = attempt(m_channels[index], method, request, response, stop, patient);
            switch (status.error_code()) {
                case grpc::OK:
                    if (index != first) m_preferred = index;
                    return base::Ok{};
                case grpc::UNAVAILABLE:
                case grpc::DEADLINE_EXCEEDED:
                case grpc::CANCELLED:
                case grpc::UNKNOWN:
                case grpc::INTERNAL:
                    connected = connected || m_channels[index]->GetState(false) == GRPC_CHANNEL_READY;
                    break;
                default:
                    if (status.error_message() == no_space_status) return full_error();
                    rejection = msg("etcd at %1 rejected a request: %2", m_addresses[index], status.error_message());
                    // These concern one member: it is a learner or is starting (since etcd 3.6), or it lags in applying the log.
                    if (status.error_code() != grpc::FAILED_PRECONDITION && status.error_code() != grpc::RESOURCE_EXHAUSTED)
                        return base::unavailable(rejection);
            }
        }
        if (connected) return base::unavailable(msg("etcd has no majority or is too slow to answer; check its members at %1", addresses()));
        if (!rejection.empty()) return base::unavailable(rejection);
        if (const Text cause = diagnosis(stop); !cause.empty()) return base::unavailable(msg("etcd is unreachable: %1", cause));
        return base::unavailable(msg("etcd is unreachable at %1", addresses()));
    }

  private:
    grpc::Status attempt(const std::shared_ptr<grpc::Channel>& channel, const std::string& method, const MessageLite& request,
                         MessageLite& response, const std::stop_token& stop, bool patient) const {
        // A channel reconnects only while a thread polls it, which a call that fails at once does not do.
        if (channel->GetState(false) == GRPC_CHANNEL_TRANSIENT_FAILURE)
            channel->WaitForConnected(std::chrono::system_clock::now() + reconnect_wait);
        grpc::CompletionQueue queue;
        grpc::ClientContext context;
        const std::chrono::milliseconds transfer(request.ByteSizeLong() / slowest_bytes_per_ms);
        context.set_deadline(std::chrono::system_clock::now() + (patient ? long_deadline : m_deadline) + transfer);
        context.AddMetadata("hasleader", "true");  // A member without a leader then fails the call at once.
        const std::stop_callback cancel(stop, [&context] { context.TryCancel(); });

        const auto reader =
            grpc::TemplatedGenericStub<MessageLite, MessageLite>(channel).PrepareUnaryCall(&context, method, request, &queue);
        grpc::Status status;
        reader->StartCall();
        reader->Finish(&response, &status, &status);
        void* tag = nullptr;
        bool ok = false;
        queue.Next(&tag, &ok);
        return status;
    }

    Text addresses() const {
        std::vector<Text> all;
        for (const std::string& address : m_addresses) all.push_back(base::verbatim(address));
        return base::join(all);
    }

    // gRPC does not say why a handshake failed. The problem of a member that presents a certificate is the most informative one.
    Text diagnosis(const std::stop_token& stop) {
        if (!m_tls || stop.stop_requested()) return {};
        const std::lock_guard lock(m_diagnosis_mutex);
        if (std::chrono::steady_clock::now() < m_diagnosis_expires) return m_diagnosis;
        m_diagnosis.clear();
        for (const std::string& address : m_addresses) {
            const auto probe = security::probe_tls(address, *m_tls, m_deadline, [&stop] { return stop.stop_requested(); });
            if (m_diagnosis.empty() || probe.expires_ns != 0) m_diagnosis = probe.problem;
            if (probe.expires_ns != 0) break;
        }
        m_diagnosis_expires = std::chrono::steady_clock::now() + diagnosis_lifetime;
        return m_diagnosis;
    }

    const std::vector<std::string> m_addresses;
    const std::optional<security::TlsTarget> m_tls;
    const std::chrono::milliseconds m_deadline;
    std::vector<std::shared_ptr<grpc::Channel>> m_channels;
    std::atomic<std::size_t> m_preferred = 0;
    std::mutex m_diagnosis_mutex;
    Text m_diagnosis;
    std::chrono::steady_clock::time_point m_diagnosis_expires;
};

Client::Client(const Settings& settings, std::chrono::milliseconds deadline)
    : m_prefix(fmt::format("/indoubt/{:016x}/", settings.identity)), m_endpoints(std::make_unique<Endpoints>(settings, deadline)) {}

Client::~Client() = default;

base::Result<Reply> Client::run(const Transaction& transaction, const std::stop_token& stop) {
    pb::TxnRequest request;
    for (const Condition& condition : transaction.conditions) encode(m_prefix, condition, *request.add_compare());
    for (const Operation& operation : transaction.then) encode(m_prefix, operation, *request.add_success());
    for (const Operation& operation : transaction.otherwise) encode(m_prefix, operation, *request.add_failure());
    pb::TxnResponse response;
    if (auto called = m_endpoints->call("/etcdserverpb.KV/Txn", request, response, stop, transaction.patient); !called)
        return called.error();

    Reply reply{response.succeeded(), response.header().revision()};
    for (const auto& result : response.results())
        for (const pb::KeyValue& entry : result.found().entries())
            if (entry.key().starts_with(m_prefix))
                reply.entries[entry.key().substr(m_prefix.size())] = {entry.value(), entry.mod_revision()};
    return reply;
}

base::Result<LeaseId> Client::grant(std::chrono::seconds lifetime, const std::stop_token& stop) {
    pb::LeaseGrantRequest request;
    request.set_ttl_seconds(lifetime.count());
    pb::LeaseResponse response;
    if (auto called = m_endpoints->call("/etcdserverpb.Lease/LeaseGrant", request, response, stop); !called) return called.error();
    return response.id();
}

// The method is a stream. With one message in each direction, a stream and a unary call are the same on the wire.
base::Result<bool> Client::renew(LeaseId lease, const std::stop_token& stop) {
    pb::LeaseRequest request;
    request.set_id(lease);
    pb::LeaseResponse response;
    if (auto called = m_endpoints->call("/etcdserverpb.Lease/LeaseKeepAlive", request, response, stop); !called) return called.error();
    return response.ttl_seconds() > 0;
}

base::Result<> Client::revoke(LeaseId lease) {
    pb::LeaseRequest request;
    request.set_id(lease);
    pb::Empty response;
    return m_endpoints->call("/etcdserverpb.Lease/LeaseRevoke", request, response);
}

base::Result<MemberStatus> Client::status() {
    pb::AlarmResponse alarms;
    if (auto called = m_endpoints->call("/etcdserverpb.Maintenance/Alarm", pb::Empty(), alarms); !called) return called.error();
    for (const auto& alarm : alarms.alarms()) {
        if (alarm.kind() == pb::AlarmResponse::NO_SPACE) return full_error();
        if (alarm.kind() == pb::AlarmResponse::CORRUPT) return base::data_loss(msg("etcd reports that the data of a member is corrupt"));
    }
    pb::StatusResponse response;
    if (auto called = m_endpoints->call("/etcdserverpb.Maintenance/Status", pb::Empty(), response); !called) return called.error();
    return MemberStatus{response.version(), response.db_bytes()};
}

base::Result<MemberStatus> check_member(const std::string& endpoint, const std::optional<security::TlsTarget>& tls) {
    return Client({.endpoints = {endpoint}, .tls = tls}, Client::long_deadline).status();
}

}  // namespace indoubt::etcd
