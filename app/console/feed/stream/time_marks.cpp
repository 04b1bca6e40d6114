// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/stream/time_marks.h"

#include "feed/text/wording.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/history_gaps.h"

namespace indoubt::console::feed {

std::optional<TimeBarMark> markOf(const events::Event& event, std::vector<base::NodeId>& down) {
    using Kind = TimeBarMark::Kind;
    const auto mark = [&](Kind kind, const QString& text) { return TimeBarMark{kind, event.hlc, event.node, text}; };
    const QString id = qs(event.node.name());
    if (const auto outage = view::daemon_outage(event)) {
        const QString text = outage->clean ? Feed::tr("Daemon stopped") : Feed::tr("Daemon failed");
        return TimeBarMark{Kind::Outage, outage->from_hlc, {}, text, outage->until_hlc};
    }
    switch (event.kind) {
        case events::EventKind::crash:
            down.push_back(event.node);
            return mark(Kind::Crash, Feed::tr("%1 crashed").arg(id));
        case events::EventKind::restart:
            if (std::erase(down, event.node) == 0) return std::nullopt;
            return mark(Kind::Restart, Feed::tr("%1 up again").arg(id));
        case events::EventKind::suspend:
            return mark(Kind::Suspend, Feed::tr("%1 suspended").arg(id));
        case events::EventKind::fault_on:
            if (const auto* note = event.note())
                return mark(view::cut_of(note->text.english()) ? Kind::Cut : Kind::Fault, qs(note->text.english()));
            return std::nullopt;
        default:
            return std::nullopt;
    }
}

}  // namespace indoubt::console::feed
