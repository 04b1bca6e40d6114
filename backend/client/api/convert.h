// SPDX-License-Identifier: GPL-3.0-or-later
// Messages of operator.proto to structs of the client interface, and requests the other way. Internal to client.
#pragma once
#include <grpcpp/support/status.h>

#include "client/api/call.h"
#include "client/api/operator_client.h"
#include "indoubt/v1/operator.pb.h"
#include "indoubt/v1/people.pb.h"

namespace indoubt::client {

base::Error from_status(const grpc::Status& status, const std::string& target);
template <class Reply>
Text missing_of(const Reply& reply) { return Text::decoded(reply.missing(), reply.missing_ids()); }
template <class Reply>
Text text_of(const Reply& reply) { return Text::decoded(reply.text(), reply.text_ids()); }
Result<Xid> from_message(const v1::Xid& xid);
void to_message(const Xid& xid, v1::Xid& out);
Result<view::TransactionPtr> from_message(const v1::Transaction& message);
Result<view::AccountRow> from_message(const v1::AccountRow& message);
Result<view::Posting> from_message(const v1::Posting& message);
Result<view::HostFacts> from_message(const v1::HostStatus& message);
Result<NodeStatus> from_message(const v1::NodeStatus& message);
Result<ClusterInfo> from_message(const v1::ClusterInfo& message);
Result<Fault> from_message(const v1::Fault& message);
view::CompleteUntil from_message(const v1::CompleteUntil& message);
SubmitReply from_message(const v1::SubmitReply& message);
Result<ParkedPayment> from_message(const v1::ParkedPayment& message);
Result<view::GivenOrder> from_message(const v1::GivenOrder& message);
Result<view::Users> from_message(const v1::ListPeopleReply& message);
v1::ChangePeopleRequest to_message(const view::UserChange& order);
Coverages from_message(const google::protobuf::RepeatedPtrField<v1::Coverage>& coverage);
void to_message(const events::Payment& payment, v1::Payment& out);
// Adds what each of them says to the list, up to one that cannot be read.
template <class Messages, class T>
Result<> read_all(const Messages& messages, std::vector<T>& list) {
    for (const auto& message : messages) {
        auto one = from_message(message);
        if (!one) return one.error();
        list.push_back(std::move(one).value());
    }
    return base::Ok{};
}
template <class T>
void append(std::vector<T>& to, std::vector<T>&& more) {
    to.insert(to.end(), std::make_move_iterator(more.begin()), std::make_move_iterator(more.end()));
}
Result<std::vector<events::Event>> events_of(const v1::EventBatch& batch);

}  // namespace indoubt::client
