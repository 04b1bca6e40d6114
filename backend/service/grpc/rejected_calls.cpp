// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/rejected_calls.h"

#include "indoubt/v1/operator.pb.h"
#include "indoubt/v1/queue.pb.h"

namespace indoubt::operators {

base::Amount requested_amount(const v1::Payment& payment) {
    const auto currency = base::Currency::parse(payment.amount().currency());
    return currency ? base::Amount{payment.amount().minor(), *currency} : base::Amount();
}

void count_rejected_call(RequestCounter& counter, const google::protobuf::Message& request, const grpc::Status& status) {
    if (status.ok() || status.error_code() == grpc::UNAUTHENTICATED) return;
    const auto count = [&](base::Amount amount) {
        counter.failed(rejected_request(static_cast<base::ErrorCode>(status.error_code()), amount));
    };
    if (const auto* single = dynamic_cast<const v1::SubmitRequest*>(&request)) count(requested_amount(single->payment()));
    if (const auto* batch = dynamic_cast<const v1::PayRequest*>(&request))
        for (const v1::PayItem& item : batch->items()) count(requested_amount(item.payment()));
    if (const auto* queued = dynamic_cast<const v1::EnqueueRequest*>(&request))
        for (int i = 0; i < queued->messages_size(); ++i) count({});
}

}  // namespace indoubt::operators
