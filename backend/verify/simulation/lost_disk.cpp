// SPDX-License-Identifier: GPL-3.0-or-later
// A node restarts with an older disk or an empty one. As in a live cluster (cluster/losses.h, cluster/repair/log_repairer.h), the loss of
// records is known, and the other nodes' logs are read for evidence.
#include <algorithm>
#include <set>

#include "base/text.h"
#include "engine/commit/declared.h"
#include "engine/runtime/repair_records.h"
#include "verify/simulation/world.h"

namespace indoubt::simulation {

namespace {
constexpr std::int64_t between_looks_ns = 50'000'000;
}

std::vector<NodeId> World::witnesses_of(NodeId lost) const {
    std::vector<NodeId> witnesses{coordinator()};
    if (m_managers.size() > 1 || commit::declared_of(protocol().name).uses_store || lost == coordinator()) witnesses = m_order;
    std::erase(witnesses, lost);
    return witnesses;
}

void World::put_back_disk(NodeId id, std::size_t records) {
    Node& node = at(id);
    INDOUBT_CHECK(!node.driver && node.disk.keeps_all, "the disk of a node that is down is exchanged, in a world that keeps copies");
    node.disk.put_back(records);
    runtime::Loss loss;
    loss.what = base::verbatim(records == 0 ? "the disk was replaced" : "an older backup was restored");
    loss.last_life = node.incarnation;
    for (const NodeId manager : m_managers) {  // a running manager's later XIDs are not affected by the loss
        const Node& other = at(manager);
        Xid newest{manager, other.incarnation, other.driver ? 0 : base::xid_counter_max};
        for (const Event& event : m_trace)
            if (other.driver && event.xid.coordinator == manager) newest = std::max(newest, event.xid);
        loss.newest.push_back(newest);
    }
    for (const auto& [other, entry] : m_nodes)
        for (const auto& event : entry->disk.all())
            if (event->xid.empty() && event->record()->agreement && event->record()->kind >= events::RecordKind::raft_term &&
                event->record()->kind <= events::RecordKind::raft_snapshot)
                loss.term = std::max(loss.term, event->record()->agreement->ballot + 1);
    loss.witnesses = witnesses_of(id);
    loss.others_decide = m_managers.size() > 1;
    loss.order = std::make_shared<const events::OperatorNote>(events::OperatorNote{
        "ana", base::verbatim("there is no other copy"), "OPS-9", base::verbatim("go on without lost records"), {}, 0});
    node.lost = runtime::record_of(loss, node.disk.recover());
}

// Repeats until all witnesses have been read, and runs again when the node receives COMMIT for a lost branch (`again`). The proof may be a
// lazy record of a witness, so a witness is read only once its log is synced.
void World::repair_log(Node& node, std::uint64_t life, bool again) {
    if (node.life != life || !node.driver) return;
    const std::set<NodeId> unread = node.driver->core().losses().unread();
    if (unread.empty() && !again) return;
    const auto known = witnesses_of(node.id);
    bool later = false;
    for (const NodeId witness : m_order) {
        const bool asked = unread.contains(witness) || (again && std::find(known.begin(), known.end(), witness) != known.end());
        if (!asked || node.life != life) continue;
        if (node.suspended || !at(witness).driver || at(witness).disk.unsynced() > 0)
            later = true;
        else
            tell_what_is_proved(at(witness), node);
    }
    m_scheduler.after(between_looks_ns, [this, &node, life, again = again && later] { repair_log(node, life, again); });
}

void World::tell_what_is_proved(const Node& witness, Node& node) {
    const auto& all = witness.disk.all();
    const auto note = std::make_shared<const events::OperatorNote>(
        events::OperatorNote{"indoubt", base::verbatim("its records were lost"), {}, base::verbatim("book again"), {}, 0});
    runtime::Proofs proofs(
        node.id, note,
        [&](const Xid& xid) {
            std::vector<Event> older;
            for (const auto& event : all)
                if (event->xid == xid) older.push_back(*event);
            return older;
        },
        [this](NodeId other) {
            const bool decides_alone = m_managers.size() == 1 || !m_config.shape->manages(other);
            return decides_alone && at(other).driver && !at(other).driver->core().losses().any();
        });
    runtime::RepairRecords repair;
    for (const auto& event : all) proofs.read(*event, repair.records);
    proofs.end(repair.records);
    repair.request = m_next_request++;
    const bool whole = !witness.driver->core().losses().any();
    m_answers[repair.request] = [this, &node, life = node.life, from = witness.id, whole](const runtime::OutAnswer& answer) {
        if (answer.text != "0" || node.life != life || !node.driver) return;
        std::vector<NodeId> ask_too;
        if (!whole)  // the witness has lost records too
            for (const NodeId other : m_order)
                if (other != node.id && !node.driver->core().losses().asked(other)) ask_too.push_back(other);
        deliver(node, runtime::RepairRecords{0, runtime::was_read(from, whole, ask_too)});
    };
    deliver(node, std::move(repair));
}

}  // namespace indoubt::simulation
