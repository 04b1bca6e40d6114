// SPDX-License-Identifier: GPL-3.0-or-later
// The handlers of the RPCs of payment.proto. They block, so they run on a worker.
#pragma once
#include <grpcpp/support/status.h>

#include "indoubt/v1/payment.pb.h"
#include "service/actions/action_pipeline.h"
#include "service/history/past.h"

namespace indoubt::operators {

struct Call;
grpc::Status get_payment(Host& host, const Call& call, const v1::GetPaymentRequest& request, v1::GetPaymentReply& reply);
void keep_status_only(v1::GetPaymentReply& reply);  // Removes what a request with `status_only` does not get.
Result<> resolve_payment(ActionPipeline& pipeline, const Caller& caller, const v1::ResolvePaymentRequest& request,
                         v1::ResolvePaymentReply& reply);
Result<> close_payment(ActionPipeline& pipeline, const Caller& caller, const v1::ClosePaymentRequest& request,
                       v1::ResolvePaymentReply& reply);

struct Components;
Result<> cancel_payments(Components& c, const Caller& caller, const v1::CancelPaymentsRequest& request, v1::CancelPaymentsReply& reply);
Result<> request_approval(Components& c, const Caller& caller, const v1::RequestApprovalRequest& request, v1::RequestReply& reply);
Result<> answer_request(Components& c, const Caller& caller, const v1::AnswerRequestRequest& request, v1::RequestReply& reply);
Result<> list_requests(Host& host, v1::ListRequestsReply& reply);

}  // namespace indoubt::operators
