// SPDX-License-Identifier: GPL-3.0-or-later
// The streams of OperatorService. Each reactor owns itself. Internal to operator.
#pragma once
#include <grpcpp/support/server_callback.h>

#include "indoubt/v1/operator.pb.h"
#include "service/grpc/access.h"
#include "service/history/reply_statuses.h"
#include "service/payments/admission.h"

namespace indoubt::operators {

// Sends what the hub keeps, then what comes. It reads from the hub's own store: a slow reader costs no memory and no stall,
// and when it has fallen behind what is kept it gets a gap event and the state anew.
grpc::ServerWriteReactor<v1::WatchReply>* make_watcher(Hub& hub, const v1::WatchRequest& request);
// `admit` is asked again for each message: whoever loses the right to pay, loses it at once.
grpc::ServerBidiReactor<v1::PayRequest, v1::PayReply>* make_pay_stream(PaymentAdmission& payments, RequestCounter& counter, std::shared_ptr<ReplyStatuses> statuses, std::function<Admission(const v1::PayRequest&)> admit);
// The history around a time: point_in_time.h.
class Keyframes;
class LastFold;
class Worker;
grpc::ServerWriteReactor<v1::ReadMomentReply>* make_point_in_time_stream(Host& host, const Keyframes& keyframes, LastFold& last, Worker& worker, const v1::ReadMomentRequest& request);
grpc::Status get_history_span(Host& host, const Keyframes& keyframes, const v1::GetHistorySpanRequest& request, v1::GetHistorySpanReply& reply);
// Serves a call of Submit on the caller's thread, without waiting.
void submit_payment(Host& host, PaymentAdmission& payments, std::shared_ptr<ReplyStatuses> statuses, const UnaryCallPtr& call, Admission admitted);

// A stream or call that only says no.
template <class Reactor>
class Refused : public Reactor {
  public:
    explicit Refused(const grpc::Status& status) { this->Finish(status); }
    void OnDone() override { delete this; }
};

}  // namespace indoubt::operators
