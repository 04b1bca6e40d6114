// SPDX-License-Identifier: GPL-3.0-or-later
// The handlers for the review of a recovery.
#pragma once
#include "indoubt/v1/recovery.pb.h"
#include "service/access/users.h"
#include "service/actions/recovery_review.h"
#include "service/settlement/settlement_scheduler.h"

namespace indoubt::operators {

Result<> get_recovery(Host& host, const Users& users, SettlementScheduler& settlement, std::uint64_t limit, v1::Recovery& reply);
void get_examination(Host& host, v1::Examination& reply);
Result<> accept_recovery(Host& host, const Users& users, RecoveryReview& review, SettlementScheduler& settlement,
                         const v1::AcceptRecoveryRequest& request, v1::Recovery& reply);

}  // namespace indoubt::operators
