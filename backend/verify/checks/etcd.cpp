// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/checks/etcd.h"

#include <set>

#include "engine/commit/etcd/store.h"
#include "verify/checks/rules.h"

namespace indoubt::checks {

using commit::etcd::HeadId;

bool traces_store(const Trace& trace) { return trace.whole() && std::ranges::count(trace.nodes(), commit::etcd::store_node()) > 0; }

Index fenced_at(const Trace& trace, Index event) {
    const HeadId own{trace[event].node, trace[event].incarnation};
    for (Index i = event; i-- > 0;) {
        if (trace[i].node != own.coordinator || !receives(trace[i], MessageKind::etcd_reply)) continue;
        const auto reply = commit::etcd::reply_in(*trace[i].message());
        if (reply && reply->id == own && reply->operation == commit::etcd::Operation::append && (!reply->head || reply->head->closed))
            return i;
    }
    return never;
}

void check_stored_commits(const Trace& trace, Finding& finding) {
    std::set<HeadId> closed;
    std::map<Xid, Index> stored;
    for (Index i = 0; i < trace.size(); ++i) {
        if (!appends(trace[i], RecordKind::etcd_write) || trace.durable_at(i) == never) continue;
        const events::Record& write = *trace[i].record();
        if (write.enrolled.empty() || !write.agreement) continue;
        const HeadId id{write.enrolled.front().node, write.enrolled.front().incarnation};
        if (write.low_water == static_cast<std::uint64_t>(MessageKind::etcd_close)) closed.insert(id);
        if (closed.contains(id)) continue;
        for (const events::LogEntry& entry : write.agreement->entries) stored.emplace(entry.xid, trace.durable_at(i));
    }
    for (const Story& story : trace.stories()) {
        if (!rules_of(story.protocol).uses_store) continue;
        const auto found = stored.find(story.xid);
        for (const Written& decision : story.decisions) {
            if (!decision.record->coordinator || decision.record->outcome != Outcome::commit) continue;
            finding.exercised();
            if (found == stored.end() || !trace.before(found->second, decision.append))
                finding.broken(decision.append, msg("%1 commits %2, which etcd has not stored for an open incarnation",
                                                    decision.node.name(), story.xid.short_text()));
        }
    }
}

}  // namespace indoubt::checks
