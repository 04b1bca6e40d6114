// SPDX-License-Identifier: GPL-3.0-or-later
// What the invariants of some payments can be judged by, out of a store. Any thread, on a snapshot.
#pragma once
#include <span>

#include "view/store/event_store.h"

namespace indoubt::view {

// Every event of these payments, the syncs that made their records durable where that was not traced, and what befell nodes since the
// first of them began. At most about `most` events: payments that do not fit any more are left out whole. In no order.
std::vector<events::Event> judged_events(const EventRows& rows, std::span<const base::Xid> xids, std::size_t most = 20000);

// The sync that made this forced append durable; seq 0: none is known.
events::Event sync_behind(const EventRows& rows, const events::Event& append);

}  // namespace indoubt::view
