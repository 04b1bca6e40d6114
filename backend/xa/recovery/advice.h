// SPDX-License-Identifier: GPL-3.0-or-later
// Combines a transaction's recorded decision with its manager's log. Pure functions. Internal to xa/recovery.
#pragma once
#include <cstdint>
#include <vector>

#include "xa/recovery/tracked.h"

namespace indoubt::recovery {

databases::Judgement logged_for(const Tracked& tracked, const std::vector<databases::Decisions>& logs);  // the manager's log alone
databases::Judgement advice_for(const Tracked& tracked, const databases::Judgement& logged);
// Records the log's decision, because the manager may purge it later, or else notes what the log says.
void adopt_log(Tracked& tracked, const databases::Judgement& logged, std::int64_t now_ms);

}  // namespace indoubt::recovery
