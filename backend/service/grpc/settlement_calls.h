// SPDX-License-Identifier: GPL-3.0-or-later
// The handlers of GetPositions and Settle. They run on a worker.
#pragma once
#include <grpcpp/support/status.h>

#include "indoubt/v1/settlement.pb.h"
#include "service/settlement/settlement_scheduler.h"

namespace indoubt::operators {

grpc::Status get_positions(Host& host, const v1::GetPositionsRequest& request, v1::GetPositionsReply& reply);
grpc::Status order_settlement(Host& host, SettlementScheduler& scheduler, const v1::SettleRequest& request, v1::SettleReply& reply);

}  // namespace indoubt::operators
