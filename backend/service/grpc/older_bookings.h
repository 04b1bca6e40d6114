// SPDX-License-Identifier: GPL-3.0-or-later
// An account's history from its participant's log, page by page, the last bookings first: back to the first one, however many there are. On
// a worker. Internal to operator.
#pragma once
#include <grpcpp/support/status.h>

#include "indoubt/v1/operator.pb.h"
#include "service/host/host.h"

namespace indoubt::operators {

// The last ones before that time. No booking stands on two pages.
grpc::Status older_bookings(Host& host, const view::AccountRow& row, std::int64_t before_hlc, v1::GetAccountHistoryReply& reply);

// What the view has of an account, which may not reach back to its opening, and as much before that as one answer may hold; each booking
// with the balance after it. `row` says from when on nothing is missing.
void complete_history(Host& host, view::AccountRow& row, std::vector<view::Posting>& postings);

}  // namespace indoubt::operators
