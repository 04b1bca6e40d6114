// SPDX-License-Identifier: GPL-3.0-or-later
// The handler of Enqueue. It blocks, so it runs on a worker.
#pragma once
#include <grpcpp/support/status.h>

#include "indoubt/v1/queue.pb.h"
#include "service/access/refusals.h"
#include "service/payments/admission.h"

namespace indoubt::operators {

grpc::Status enqueue(Host& host, PaymentAdmission& admission, Refusals& refusals, const Caller& caller, const v1::EnqueueRequest& request,
                     v1::EnqueueReply& reply);

}  // namespace indoubt::operators
