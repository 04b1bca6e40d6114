// SPDX-License-Identifier: GPL-3.0-or-later
// What the risk rules would do with a row of a file, if the new rows before it were in flight.
#pragma once
#include "events/assessment.h"

namespace indoubt::events {

struct RiskForecast {
    RiskVerdict verdict = RiskVerdict::accept;
    bool depends_on_timing = false;  // the verdict differs once the earlier rows have committed
    bool depends_on_rows = false;    // it differs if the earlier rows fail, or if suspected duplicates are paid too
    friend bool operator==(const RiskForecast&, const RiskForecast&) = default;
};

}  // namespace indoubt::events
