// SPDX-License-Identifier: GPL-3.0-or-later
// Structs of the view and the host to messages of operator.proto, and requests back. Internal to operator.
#pragma once
#include <grpcpp/support/status.h>

#include "base/text.h"
#include "indoubt/v1/operator.pb.h"
#include "indoubt/v1/people.pb.h"
#include "net/transport/status.h"
#include "rpcs/applications.h"
#include "service/actions/account_actions.h"
#include "service/host/act_parts.h"
#include "service/host/host.h"
#include "view/fold/given_order.h"
#include "view/fold/rows.h"
#include "view/fold/users.h"
#include "view/queries/complete_until.h"

namespace indoubt::operators {

using transport::to_error;
using transport::to_status;

// Fills a string field and its sibling NAME_ids.
inline void to_fields(const Text& text, std::string* english, std::string* ids) {
    *english = text.english();
    *ids = text.ids();
}
// `encoded` is an EventBatch.
inline void put_batch(std::string&& encoded, bool packed, v1::EventBatch& out) {
    if (packed) out.set_packed(std::move(encoded));
    else out.ParseFromString(encoded);
}
void to_message(const events::Amount& amount, v1::Amount& out);
void to_message(const Xid& xid, v1::Xid& out);
Result<Xid> from_message(const v1::Xid& xid);              // INVALID_ARGUMENT names the field xid
Result<Xid> own_xid(const Host& host, const v1::Xid& xid); // also INVALID_ARGUMENT: it is another cluster's
// A value that this version does not know becomes 0, which names no action.
inline events::OrderKind from_message(v1::OrderAction action) { return v1::OrderAction_IsValid(action) ? static_cast<events::OrderKind>(action) : events::OrderKind{}; }
// An unknown value becomes one that is greater than all known ones.
inline events::AfterRollback from_message(v1::AfterRollback after) { return static_cast<events::AfterRollback>(v1::AfterRollback_IsValid(after) ? after : v1::AfterRollback_ARRAYSIZE); }
inline NodeAction from_message(v1::NodeAction action) { return v1::NodeAction_IsValid(action) ? static_cast<NodeAction>(action) : NodeAction{}; }
// A reason that is only white space counts as missing.
inline std::string unless_blank(const std::string& reason) { return reason.find_first_not_of(" \t\r\n") == std::string::npos ? "" : reason; }
template <class Request>
Requester requester_of(const Request& request) {
    Requester by{request.actor(), {}, {}, request.idempotency_key()};
    if constexpr (requires { request.reason(); }) by.reason = unless_blank(request.reason());
    if constexpr (requires { request.ticket(); }) by.ticket = request.ticket();
    return by;
}
void to_message(const view::Transaction& transaction, v1::Transaction& out);
void to_message(const view::CompleteUntil& bound, v1::CompleteUntil& out);
void to_message(const view::AccountRow& row, v1::AccountRow& out);
void to_message(const view::Posting& posting, v1::Posting& out);
void to_message(const NodeFacts& facts, v1::NodeStatus& out);
void to_message(const HostFacts& facts, v1::HostStatus& out);
void to_message(const ClusterFacts& facts, v1::ClusterInfo& out);
void to_message(const FaultFacts& facts, v1::Fault& out);
void to_message(const view::ParkedPayment& payment, v1::ParkedPayment& out);
void to_message(const view::GivenOrder& order, v1::GivenOrder& out);
void to_message(const view::Users& people, v1::ListPeopleReply& out);
void to_message(const view::Person& person, v1::Person& out);
view::Person from_message(const v1::Person& message);
void to_message(const rpcs::Application& application, v1::Application& out);
Result<rpcs::Application> from_message(const v1::Application& message);
RequestedAccount from_message(const v1::AccountLine& message);

}  // namespace indoubt::operators
