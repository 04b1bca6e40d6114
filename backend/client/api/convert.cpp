// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/convert.h"

#include <algorithm>
#include <atomic>
#include <chrono>

#include "net/transport/status.h"
#include "view/export/fields.h"
#include "wire/by_fields.h"
#include "wire/codec.h"

namespace indoubt::client {
namespace {
template <class What>
base::Error odd(const What& what) { return base::data_loss(msg("cannot decode the response from the service: %1", what)); }

Result<NodeId> node_of(const std::string& name) {
    if (name.empty()) return NodeId{};
    return NodeId::parse(name);
}
}  // namespace

base::Error from_status(const grpc::Status& status, const std::string& target) {
    // Only a daemon sends details. Any other status comes from the gRPC library, or from the check of the token.
    if (!status.error_details().empty()) return transport::to_error(status);
    auto code = static_cast<base::ErrorCode>(status.error_code());
    const std::string& message = status.error_message();
    // The library's words for a connection that ended under a call say nothing to a person.
    constexpr const char* ended[] = {"Cancelling all calls", "Socket closed", "Connection reset", "GOAWAY", "recvmsg", "CANCELLED", "Broken pipe"};
    Text text = base::verbatim(message);
    if (code == base::ErrorCode::unavailable && (message.starts_with("failed to connect") || message.starts_with("connections to all") || message.empty()))
        text = msg("cannot connect to the cluster at %1; is it running? (%2)", target, message.substr(message.rfind(": ") == message.npos ? 0 : message.rfind(": ") + 2));  // "Connection refused"
    if (std::ranges::any_of(ended, [&](const char* words) { return text.english().find(words) != std::string::npos; }))
        text = msg("the connection to the cluster at %1 was lost, so it is unknown whether the request took effect", target);
    if (status.error_code() == grpc::StatusCode::CANCELLED || status.error_code() == grpc::StatusCode::UNKNOWN) code = base::ErrorCode::unavailable;
    if (text.empty()) text = msg("the call to %1 failed, or its response could not be decoded; a text field may not be valid UTF-8", target);
    if (status.error_code() == grpc::StatusCode::DEADLINE_EXCEEDED && message == "Deadline Exceeded") text = msg("the call to %1 timed out; it is unknown whether it took effect", target);
    return {code, text};
}

std::string key_or_fresh(const std::string& key, const std::string& prefix) {
    static std::atomic<std::uint64_t> count{0};
    return key.empty() ? prefix + std::to_string(std::chrono::system_clock::now().time_since_epoch().count()) + "-" + std::to_string(++count) : key;
}

Result<Xid> from_message(const v1::Xid& xid) {
    if (xid.coordinator().empty()) return Xid{};
    auto node = NodeId::parse(xid.coordinator());
    if (!node) return odd("xid");
    return Xid{*node, xid.incarnation(), xid.counter(), xid.cluster()};
}

void to_message(const Xid& xid, v1::Xid& out) {
    out.set_coordinator(xid.coordinator.name());
    out.set_incarnation(xid.incarnation);
    out.set_counter(xid.counter);
    out.set_cluster(xid.cluster);
}

namespace {

// What the service wrote through the same list of fields (view/export/fields.h).
template <class T, class Message>
Result<> by_fields(const Message& message, T& value, const char* what) {
    wire::Failure failure;
    if (wire::from_generated(message, value, failure)) return base::Ok{};
    failure.inside(what);
    return odd(failure.path + " " + failure.what);
}

template <class T, class Message>
Result<T> read_as(const Message& message, const char* what) {
    T value;
    if (auto done = by_fields(message, value, what); !done) return done.error();
    return value;
}

}  // namespace

Result<view::Posting> from_message(const v1::Posting& message) { return read_as<view::Posting>(message, "posting"); }
Result<view::HostFacts> from_message(const v1::HostStatus& message) { return read_as<view::HostFacts>(message, "host"); }
Result<NodeStatus> from_message(const v1::NodeStatus& message) { return read_as<NodeStatus>(message, "node"); }
Result<Fault> from_message(const v1::Fault& message) { return read_as<Fault>(message, "fault"); }
Result<ParkedPayment> from_message(const v1::ParkedPayment& message) { return read_as<ParkedPayment>(message, "scheduled payment"); }
Result<view::GivenOrder> from_message(const v1::GivenOrder& message) { return read_as<view::GivenOrder>(message, "order"); }

Result<view::TransactionPtr> from_message(const v1::Transaction& message) {
    auto transaction = std::make_shared<view::Transaction>();
    if (auto read = by_fields(message, *transaction, "payment"); !read) return read.error();
    return view::TransactionPtr(std::move(transaction));
}

Result<view::Users> from_message(const v1::ListPeopleReply& message) { return read_as<view::Users>(message, "people"); }

v1::ChangePeopleRequest to_message(const view::UserChange& order) {
    v1::ChangePeopleRequest request;
    request.set_change(static_cast<v1::PeopleChange>(order.change));
    wire::to_generated(order.person, *request.mutable_person());
    wire::to_generated(order.second_above, *request.mutable_second_above());
    request.set_actor(order.actor);
    request.set_reason(order.reason);
    request.set_idempotency_key(order.idempotency_key);
    return request;
}

Result<view::AccountRow> from_message(const v1::AccountRow& message) {
    view::AccountRow row;
    std::optional<v1::AccountRow> holding;
    if (!message.instrument().empty()) holding.emplace(message).clear_currency();  // It is XXX.
    if (auto read = by_fields(holding ? *holding : message, row, "account"); !read) return read.error();
    if (row.currency.empty()) return odd("account");
    return row;
}

Result<ClusterInfo> from_message(const v1::ClusterInfo& message) {
    ClusterInfo info;
    if (auto read = by_fields<view::ClusterFacts>(message, info, "cluster"); !read) return read.error();
    if (auto read = read_all(message.nodes(), info.nodes); !read) return read.error();
    if (auto read = read_all(message.hosts(), info.hosts); !read) return read.error();
    info.coverage = from_message(message.coverage());
    if (message.has_history_lag_ns()) info.history_lag_ns = message.history_lag_ns();
    info.restored = message.restored();
    return info;
}

view::CompleteUntil from_message(const v1::CompleteUntil& message) {
    using Reason = view::CompleteUntil::Reason;
    // A reason that this version does not know still means that the answer is incomplete.
    const Reason reason = v1::CompleteUntil::Reason_IsValid(message.reason()) ? static_cast<Reason>(message.reason()) : Reason::other_service;
    return {message.hlc(), reason, message.percent(), Text::decoded(message.detail(), message.detail_ids())};
}

SubmitReply from_message(const v1::SubmitReply& message) {
    SubmitReply reply;
    if (auto xid = from_message(message.xid()); xid) reply.xid = *xid;
    reply.outcome = static_cast<events::Outcome>(message.outcome());
    reply.refusal = static_cast<events::Refusal>(message.refusal());
    reply.text = text_of(message);
    reply.duplicate = message.duplicate();
    reply.applied = message.applied();
    reply.parked_until = message.parked_until();
    reply.held = message.held();
    reply.risk = {static_cast<events::RiskVerdict>(message.risk().verdict()), message.risk().depends_on_timing(), message.risk().depends_on_rows()};
    if (!reply.parked_until.empty()) reply.applied = false;  // it only says that nothing more will come
    reply.decided_us = message.decided_us();
    reply.applied_us = message.applied_us();
    if (message.has_earlier()) {
        const auto& earlier = message.earlier();
        reply.earlier = EarlierPayment{{}, earlier.paid_on(), earlier.execution_date(), earlier.end_to_end_id(), earlier.reference(), earlier.file(), earlier.parked_until(), earlier.withdrawn_on(), earlier.withdrawn_by(), Text::decoded(earlier.withdrawn_reason(), earlier.withdrawn_reason_ids())};
        if (auto xid = from_message(earlier.xid()); xid) reply.earlier->xid = *xid;
        reply.earlier->suspicion = Text::decoded(earlier.suspicion(), earlier.suspicion_ids());
    }
    return reply;
}

Coverages from_message(const google::protobuf::RepeatedPtrField<v1::Coverage>& coverage) {
    Coverages result;
    for (const auto& entry : coverage) {
        auto node = node_of(entry.node());
        if (node) result.push_back({*node, entry.reached(), entry.as_of_ns(), entry.unreachable_host()});
    }
    return result;
}

void to_message(const events::Payment& payment, v1::Payment& out) { out.ParseFromString(wire::encode_payment(payment)); }

Result<std::vector<events::Event>> events_of(const v1::EventBatch& batch) {
    auto events = batch.packed().empty() ? wire::decode_events_with_gaps(batch.SerializeAsString()) : wire::decode_events_with_gaps(batch.packed());
    if (!events) return odd(events.error().message);
    return events;
}

}  // namespace indoubt::client
