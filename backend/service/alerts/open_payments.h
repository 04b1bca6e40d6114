// SPDX-License-Identifier: GPL-3.0-or-later
// The age of the open payments and the money that they have on hold, for the metrics. An empty optional is an unknown value.
#pragma once
#include <map>
#include <optional>
#include <vector>

#include "base/wide_sum.h"
#include "view/fold/facts.h"
#include "view/fold/rows.h"

namespace indoubt::operators {

struct OpenPaymentFigures {
    std::optional<std::int64_t> oldest_age_ns;  // a lower bound while a node is down or unreachable
    std::map<std::pair<base::NodeId, base::Currency>, std::optional<base::WideSum>> on_hold_minor;
};

OpenPaymentFigures measure_open_payments(const view::View& view, const std::vector<view::NodeFacts>& nodes, std::int64_t now_hlc);

}  // namespace indoubt::operators
