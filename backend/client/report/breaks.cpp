// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/breaks.h"

#include <algorithm>

#include "view/fold/rejections.h"
#include "view/queries/waited.h"

namespace indoubt::report {

namespace {

using events::EventKind;

bool breaks_or_repairs(EventKind kind) {
    return kind == EventKind::crash || kind == EventKind::restart || kind == EventKind::suspend || kind == EventKind::resume ||
           kind == EventKind::fault_on || kind == EventKind::fault_off;
}

// A view that knows no payment lists no link that is cut: nobody waits for it there.
std::vector<view::Cause> broken_now(const view::View& view, std::int64_t hlc) {
    std::vector<view::Cause> causes = view.causes(hlc);
    for (const view::CutLink& cut : view.cuts()) {
        view::Cause cause;
        cause.kind = view::Cause::Kind::cut_link;
        cause.node = cut.from;
        cause.peer = cut.to;
        cause.both_ways = cut.both_ways;
        cause.since_hlc = cut.since_hlc;
        causes.push_back(std::move(cause));
    }
    return causes;
}

}  // namespace

std::vector<PastCause> breaks_of(const std::vector<events::Event>& marks, view::View view) {
    std::vector<PastCause> all;
    std::vector<std::size_t> lasting;  // in `all`
    for (const events::Event& mark : marks) {
        if (!breaks_or_repairs(mark.kind)) continue;
        view.fold(mark);
        std::vector<std::size_t> still;
        for (view::Cause& cause : broken_now(view, mark.hlc)) {
            const std::string id = cause.id();
            const auto known = std::find_if(lasting.begin(), lasting.end(), [&](std::size_t i) { return all[i].cause.id() == id; });
            const std::size_t place = known == lasting.end() ? all.size() : *known;
            Text text = view::text_at_the_door(view, cause);
            if (known == lasting.end())
                all.push_back({cause, std::move(text), cause.since_hlc, 0, {}});
            else if (cause.both_ways != all[place].cause.both_ways || view::turns_payments_away(view, cause))
                all[place].text = std::move(text), all[place].cause.both_ways = cause.both_ways;
            still.push_back(place);
        }
        for (const std::size_t i : lasting)
            if (std::find(still.begin(), still.end(), i) == still.end()) all[i].until_hlc = mark.hlc;
        lasting = std::move(still);
    }
    return all;
}

bool waited_for(const view::Transaction& payment, const PastCause& broken, std::int64_t now_hlc) {
    const view::Cause& cause = broken.cause;
    const auto tells = [&](base::NodeId node) { return node == payment.xid.coordinator || node == payment.decided_at; };
    if (!cause.peer.empty() && !tells(cause.node) && !tells(cause.peer)) return false;
    return view::waited_for(payment, cause, broken.until_hlc, now_hlc, false);
}

}  // namespace indoubt::report
