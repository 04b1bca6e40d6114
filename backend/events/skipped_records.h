// SPDX-License-Identifier: GPL-3.0-or-later
// A node that was started with the daemon's option --accept-loss logs a safeguard of the kind `loss` under this name if its indexes skip
// unreadable records that its snapshot covers. It opens no review, but counts as an unacknowledged loss.
#pragma once

namespace indoubt::events {

inline constexpr const char* skipped_records_name = "skipped";

}  // namespace indoubt::events
