// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the cluster's history from a service. Internal to client.
#pragma once
#include <vector>

#include "client/api/channel.h"

namespace indoubt::client {

Result<PointInTime> read_point_in_time(Target& target, std::int64_t at_hlc, std::size_t most);
Result<HistorySpan> read_history_span(Target& target);
Result<summary::RangeSummary> read_summary(Target& target, const summary::Request& request, const std::stop_token& stop);

}  // namespace indoubt::client
