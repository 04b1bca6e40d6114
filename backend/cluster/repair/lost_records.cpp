// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/repair/lost_records.h"

#include <algorithm>

#include "base/text.h"
#include "engine/runtime/repair_records.h"

namespace indoubt::cluster {

void LossEvidence::hear(const FoundLog& log) {
    m_witnesses.hear(log.node, log.recovered());
    m_last_hlc = std::max(m_last_hlc, log.recovered().last_hlc);
    if (const auto shape = log.shape.latest)
        for (const auto& member : shape->members) m_earlier_nodes.insert(member.node);
    m_unheard_until[log.node] = log.recovered().snapshot_lsn;
    m_all_restored = m_all_restored && log.is_unstarted_restore();
}

void LossEvidence::hear_since_end_of(const FoundLog& log, const ReadableLogs& others) {
    const bool is_copy = log.files.relocated || (log.is_unstarted_restore() && !m_all_restored);
    if (!is_copy || log.recovered().last_lsn == 0) return;
    for (const auto& [writer, records] : others) {
        std::uint64_t& until = m_unheard_until[writer];
        if (writer == log.node || until == 0) continue;
        const LogRecords unheard{until, records.read};
        const std::uint64_t first = first_record_from(unheard, log.recovered().last_hlc);
        read_from(unheard, first, [this, node = writer, until](const events::Event& event) {
            if (event.lsn <= until) m_witnesses.hear(node, *event.record(), event.hlc);
            return true;
        });
        until = first - 1;
    }
}

Text LossEvidence::what_is_missing(const FoundLog& found, std::uint64_t written_lsn, bool another_has_lock_file) const {
    if (found.files.missing) return found.files.missing->what;
    const auto& log = found.recovered();
    const bool remembered = found.files.remembered;
    if (log.last_lsn == 0) {
        const bool never_wrote = remembered && found.last_begun() > 0;  // it ended before its first record was on disk
        const bool added = !m_earlier_nodes.empty() && !m_earlier_nodes.contains(found.node);
        const bool has_run = written_lsn > 0;  // The witnesses know only what was before this process.
        return !has_run && (never_wrote || added || !m_witnesses.lived())
                   ? Text()
                   : msg("its log is empty, but the other logs refer to payments, accounts or operator actions");
    }
    if (written_lsn > log.last_lsn) return msg("its log ends at record %1, but it had written record %2", log.last_lsn, written_lsn);
    if (Text missed = m_witnesses.missed(found.node, log, remembered ? found.last_begun() : 0); !missed.empty()) return missed;
    return !remembered && another_has_lock_file ? msg("the lock file of its log is missing, so the log may be incomplete") : Text();
}

Text LostRecords::what_is_missing(const FoundLog& found) const {
    const bool another_has_lock_file = !found.files.remembered && std::ranges::any_of(m_members, [&found](const auto& other) {
        return other->id() != found.node && (other->life() || (other->is_open() && other->opening().remembered()));
    });
    const Text what = m_evidence.what_is_missing(found, m_members.find(found.node)->last_figures().log.synced_lsn, another_has_lock_file);
    return what.empty() ? m_positions.missing_from(found) : what;
}

void LostRecords::hear_since_end_of(Node& opened) {
    // If the node has run in this process, the length of its log is known.
    if (opened.last_figures().log.synced_lsn == 0) m_evidence.hear_since_end_of(opened.opening().found(), readable_logs(m_members));
}

// The newest XID of this manager that `for_whom` may have seen before it went down. Later XIDs are unaffected by the loss, whether a
// running manager issues them or a new incarnation does.
base::Xid LostRecords::newest_of(base::NodeId manager, const Node& for_whom) {
    Node* node = m_members.find(manager);
    const auto life = node ? node->life() : nullptr;
    base::Xid newest = witnesses().newest(manager);
    if (!life || manager == for_whom.id()) {
        newest.coordinator = manager;
        newest.cluster = m_members.shape().tag();
        newest.incarnation = std::max({newest.incarnation, witnesses().last_life(manager), node ? node->last_figures().incarnation : 0,
                                       node && node->is_open() ? runtime::last_life_in(node->opening().recovered()) : 0});
        newest.counter = base::xid_counter_max;
        return newest;
    }
    m_hub.refresh();
    m_hub.with_view([&](const view::View& view) {
        for (std::size_t i = view.size(); i-- > 0;)
            if (const auto& xid = view.at(i).xid; xid.coordinator == manager) {
                newest = std::max(newest, xid);
                if (xid.incarnation == life->incarnation()) break;
            }
    });
    return newest;
}

// After losing its log, a coordinator could reuse XIDs, and a participant could accept a PREPARE that it has already answered. The node
// therefore starts with an incarnation that no other node has seen.
void LostRecords::tell(Node& node, const events::OperatorNote* accepted, bool unattended) {
    Life& life = node.opening();
    const Text what = what_is_missing(life.found());
    life.begin_after(std::max(witnesses().last_life(node.id()), m_positions.last_incarnation(node.id())));
    const base::Incarnation reported = life.skip_incarnations_if_copied(m_is_copy && !what.empty());
    if (what.empty()) return;
    runtime::Loss loss;
    loss.what = what;
    loss.durable_lsn = life.missing() ? life.missing()->durable_lsn : 0;
    loss.last_life = reported;
    for (const base::NodeId manager : m_members.shape().managers())
        if (const base::Xid newest = newest_of(manager, node); !newest.empty()) loss.newest.push_back(newest);
    loss.others_decide = m_members.shape().managers().size() > 1;
    if (m_members.replicated(m_members.shape().protocol.name)) {
        std::uint64_t led = witnesses().term();
        m_hub.with_view([&](const view::View& view) {
            for (const auto& row : view.nodes()) led = std::max(led, row.leads_term);
        });
        loss.term = led + 1;  // it may have voted in the next term
    }
    loss.witnesses = m_members.witnesses_of(node.id());
    loss.found_ns = std::max(m_clock.host_ns(), m_evidence.last_hlc() + 1);
    loss.accepted = accepted != nullptr;
    loss.unattended = unattended;
    loss.review = m_members.review_after_loss(node.id());
    auto order = std::make_shared<events::OperatorNote>();
    if (accepted)
        *order = *accepted;
    else
        order->actor = "indoubt", order->reason = msg("its files were removed or exchanged");
    order->action = msg("go on without lost records");
    loss.order = std::move(order);
    m_log(Remark::trouble, "node " + node.id().name() + " has lost records: " + what.english());
    life.go_on_without(runtime::record_of(loss, life.recovered()));
}

// Copying the files of a running cluster one by one yields logs that end at different times.
void LostRecords::tell_copies(const std::vector<Node*>& opened) const {
    std::string names;
    bool fit = true;
    for (Node* node : opened) {
        if (node->opening().copied()) names += (names.empty() ? "" : ", ") + node->id().name();
        fit = fit && what_is_missing(node->opening().found()).empty();
    }
    if (names.empty()) return;
    const std::string what = "the database files of " + names + " were copied while their cluster was running, or after it had crashed";
    if (fit) return m_log(Remark::progress, what + "; their logs are consistent, and no missing records were found");
    m_log(Remark::trouble, what +
                               ". They are inconsistent: a payment can be booked at one node and unknown at another, so money can be "
                               "missing or duplicated. The following lines list what each node is missing. `indoubtctl log verify` checks "
                               "all logs, and `indoubtctl backup` makes consistent copies");
}

}  // namespace indoubt::cluster
