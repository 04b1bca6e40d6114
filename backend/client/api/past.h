// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster's history as one service tells it, and as several do together. Internal to client.
#pragma once
#include <vector>

#include "client/api/channel.h"

namespace indoubt::client {

Result<PointInTime> read_point_in_time(Target& target, std::int64_t at_hlc, std::size_t most);
Result<HistorySpan> read_history_span(Target& target);
Result<summary::RangeSummary> read_summary(Target& target, const summary::Request& request, const std::stop_token& stop);

// Each service knows its own nodes. What one of them does not cover is left out of all; what one covers alone before that belongs to the
// state.
PointInTime merged(std::vector<PointInTime>&& parts);
HistorySpan merged(std::vector<HistorySpan>&& parts);
void into_one_order(std::vector<events::Event>& list);

}  // namespace indoubt::client
