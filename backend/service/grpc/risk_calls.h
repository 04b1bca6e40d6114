// SPDX-License-Identifier: GPL-3.0-or-later
// The handlers of risk control. They run on workers.
#pragma once
#include <grpcpp/support/status.h>

#include <functional>

#include "indoubt/v1/risk.pb.h"
#include "service/payments/risk_control.h"

namespace indoubt::operators {

grpc::Status get_risk_rules(RiskControl& control, v1::RiskRules& reply);
grpc::Status load_risk_rules(RiskControl& control, const v1::LoadRiskRulesRequest& request, v1::RiskRules& reply);
grpc::Status try_risk_rules(Host& host, const v1::TryRiskRulesRequest& request, v1::TryRiskRulesReply& reply,
                            const std::function<bool()>& cancelled);
Result<> mark_payment(Host& host, RiskControl& control, const v1::MarkPaymentRequest& request);

}  // namespace indoubt::operators
