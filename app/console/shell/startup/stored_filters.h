// SPDX-License-Identifier: GPL-3.0-or-later
// Brings the pinned filters of Watch and of the Log up to date. GUI thread.
#pragma once

namespace indoubt::console::shell {

// Does nothing the second time, because a filter that was pinned since then has today's meaning.
void migratePinnedFilters();

}  // namespace indoubt::console::shell
