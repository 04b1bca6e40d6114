// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/breaks.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "engine/commit/declared.h"
#include "view/fold/accounts/external.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/link_fault.h"
#include "view/fold/causes/majority.h"
#include "view/fold/causes/reachability.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/history_gaps.h"
#include "view/fold/text_match.h"
#include "view/queries/waited.h"

namespace indoubt::summary {

namespace {

using events::EventKind;

bool breaks_or_repairs(EventKind kind) {
    return kind == EventKind::crash || kind == EventKind::restart || kind == EventKind::suspend || kind == EventKind::resume ||
           kind == EventKind::fault_on || kind == EventKind::fault_off;
}

// A view reports a cut link as a cause only if a payment waits for it. This view has no payments, so the links are added here.
std::vector<view::Cause> broken_now(const view::View& view, std::int64_t hlc) {
    std::vector<view::Cause> causes = view.causes(hlc);
    std::erase_if(causes, [](const view::Cause& cause) { return cause.kind == view::Cause::Kind::cut_link; });
    for (const view::CutLink& cut : view.cuts()) {
        view::Cause cause;
        cause.kind = view::Cause::Kind::cut_link;
        cause.node = cut.from;
        cause.peer = cut.to;
        cause.bidirectional = cut.bidirectional;
        cause.since_hlc = cut.since_hlc;
        causes.push_back(std::move(cause));
    }
    return causes;
}

PastCause cause_of_outage(const view::DaemonOutage& outage) {
    PastCause one;
    one.kind = outage.clean ? daemon_stopped : daemon_failed;
    one.text = outage_text(outage);
    one.cause.kind = view::Cause::Kind::node_down;
    one.since_hlc = one.cause.since_hlc = outage.from_hlc;
    one.until_hlc = outage.until_hlc;
    return one;
}

view::View nodes_of(const events::ClusterShape& shape) {
    auto record = std::make_shared<events::Record>();
    record->kind = events::RecordKind::shape;
    record->shape = std::make_shared<const events::ClusterShape>(shape);
    events::Event event;
    event.node = shape.coordinator;
    event.kind = EventKind::append;
    event.payload = events::RecordPtr(std::move(record));
    view::View nodes;
    nodes.fold(event);
    return nodes;
}

// When a host returns, the gateway may learn that a node was down. That outage replaces the same part of the unreachable time.
std::vector<PastCause> without_overlaps(std::vector<PastCause> all) {
    constexpr std::int64_t same_start_ns = 1'000'000'000;  // the last contact and the last watermark differ a little
    using Kind = view::Cause::Kind;
    std::map<base::NodeId, std::int64_t> next_start;
    std::vector<PastCause> kept;
    for (auto one = all.rbegin(); one != all.rend(); ++one) {
        const Kind kind = one->cause.kind;
        if (!one->cause.node.empty() && (kind == Kind::node_down || kind == Kind::node_suspended || kind == Kind::node_unreachable)) {
            if (const auto next = next_start.find(one->cause.node); next != next_start.end() && next->second < one->until_hlc) {
                if (next->second - one->since_hlc <= (kind == Kind::node_unreachable ? same_start_ns : 0)) continue;
                one->until_hlc = next->second;
            }
            next_start[one->cause.node] = one->since_hlc;
        }
        kept.push_back(std::move(*one));
    }
    std::ranges::reverse(kept);
    std::ranges::stable_sort(kept, {}, &PastCause::since_hlc);
    return kept;
}

// The node at which a fault rule acts. It is empty if the rule names none.
base::NodeId acting_node(const std::string& rule) {
    if (const auto link = view::link_fault_of(rule)) {
        const auto& nodes = link->from.empty() ? link->to : link->from;
        return nodes.empty() ? base::NodeId{} : nodes.front();
    }
    const auto words = view::split_at(rule, ' ');
    for (std::size_t i = 0; i + 1 < words.size(); ++i)
        if (view::same_but_for_case(words[i], "at")) return base::NodeId::of(words[i + 1]);
    return {};
}

std::vector<PastCause> breaks_of(const std::vector<events::Event>& marks, view::View view) {
    std::vector<PastCause> all;
    std::vector<std::size_t> lasting;  // in `all`
    for (const events::Event& mark : marks) {
        if (const auto outage = view::daemon_outage(mark)) all.push_back(cause_of_outage(*outage));
        if (!breaks_or_repairs(mark.kind) && !view::changes_reachability(mark) && !view::changes_accounts_state(mark)) continue;
        view.fold(mark);
        std::vector<std::size_t> still;
        for (view::Cause& cause : broken_now(view, mark.hlc)) {
            const std::string id = cause.id();
            const auto known = std::find_if(lasting.begin(), lasting.end(), [&](std::size_t i) { return all[i].cause.id() == id; });
            const std::size_t place = known == lasting.end() ? all.size() : *known;
            // Other active coordinators may have accepted payments for most of this outage.
            const bool shared = view.shape() && commit::declared_of(view.shape()->protocol.name).uses_store;
            Text text = shared ? view::text(view, cause) : view::text_at_the_door(view, cause);
            const bool no_majority = view::lost_majority(view, cause).has_value();
            if (known == lasting.end())
                all.push_back({total_of(cause, std::move(text), 0), cause});
            else if (cause.bidirectional != all[place].cause.bidirectional || no_majority || view::turns_payments_away(view, cause))
                all[place].text = std::move(text), all[place].cause.bidirectional = cause.bidirectional;
            if (no_majority && all[place].no_majority_hlc == 0) all[place].no_majority_hlc = mark.hlc;
            still.push_back(place);
        }
        for (const std::size_t i : lasting)
            if (std::find(still.begin(), still.end(), i) == still.end()) all[i].until_hlc = mark.hlc;
        lasting = std::move(still);
    }
    return without_overlaps(std::move(all));
}

}  // namespace

Text outage_text(const view::DaemonOutage& outage) {
    return outage.clean ? msg("the daemon was stopped") : msg("the daemon crashed or was killed");
}

std::vector<events::Event> marks_in(std::vector<events::Event> node_events) {
    std::vector<events::Event> marks;
    std::set<std::pair<base::NodeId, base::Incarnation>> restarts;
    for (const events::Event& event : node_events)
        if (event.kind == EventKind::restart) restarts.emplace(event.node, event.incarnation);
    for (events::Event& event : node_events) {
        if (event.kind == EventKind::elect || (event.kind == EventKind::note && !view::daemon_outage(event) &&
                                               !view::changes_reachability(event) && !view::changes_accounts_state(event)))
            continue;
        if (event.topic() == events::NoteTopic::shutdown) continue;  // the outage of the daemon replaces these crashes
        if (event.kind == EventKind::append) {                       // an INCARNATION record stands in for a missing restart event
            if (restarts.contains({event.node, event.incarnation})) continue;
            event.kind = EventKind::restart;
            event.payload = std::make_shared<const events::Note>();
        }
        // A gateway reports every fault in the name of the first coordinator.
        if (event.kind == EventKind::fault_on && event.seq == 0 && event.note()) event.node = acting_node(event.note()->text.english());
        marks.push_back(std::move(event));
    }
    return marks;
}

Cluster::Cluster(const events::ClusterShape& shape, std::vector<events::Event> node_events)
    : nodes(nodes_of(shape)), marks(marks_in(std::move(node_events))), breaks(breaks_of(marks, nodes)) {}

bool waited_for(const view::Transaction& payment, const PastCause& broken, std::int64_t now_hlc) {
    const view::Cause& cause = broken.cause;
    if (broken.no_majority_hlc != 0) {
        view::Cause everywhere;  // like an outage of the daemon
        everywhere.kind = view::Cause::Kind::node_down;
        everywhere.since_hlc = broken.no_majority_hlc;
        if (view::waited_for(payment, everywhere, broken.until_hlc, now_hlc, false)) return true;
    }
    const auto decides = [&](base::NodeId node) { return node == payment.xid.coordinator || node == payment.decided_at; };
    if (!cause.peer.empty() && !decides(cause.node) && !decides(cause.peer)) return false;
    return view::waited_for(payment, cause, broken.until_hlc, now_hlc, false);
}

}  // namespace indoubt::summary
