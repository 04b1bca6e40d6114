// SPDX-License-Identifier: GPL-3.0-or-later
// The one history of a payment: its story, the operator actions and notes, and what the nodes did. GUI thread (translations).
#pragma once
#include <QString>
#include <vector>

#include "feed/stream/place.h"
#include "ui/theme/glyphs.h"

namespace indoubt::console::desk {

struct HistoryEntry {
    std::int64_t hlc = 0;
    theme::Glyph glyph = theme::Glyph::None;
    QString what, detail = {}, who = {};
    std::vector<base::NodeId> at = {};  // the nodes that logged it
    base::Xid opens = {};               // another attempt or a related payment
    events::EventRef event = {};
};

// `request` tells when a request for approval expired and why, which no event does. It may be null.
std::vector<HistoryEntry> actionEntries(const std::vector<events::Event>& events, const feed::Session& session,
                                        const view::ForceRequest* request);

// Oldest first. `everyEvent` lists the protocol events instead of their summary.
std::vector<HistoryEntry> historyOf(const feed::Context& context, const view::Transaction& payment,
                                    const std::vector<events::Event>& events, bool everyEvent);

}  // namespace indoubt::console::desk
