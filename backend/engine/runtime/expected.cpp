// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/expected.h"

#include <algorithm>

#include "base/text.h"
#include "engine/commit/declared.h"

namespace indoubt::runtime {

using events::RecordKind;

Text lacking(const base::Xid& xid, Stands stands, bool ended) {
    if (stands == Stands::unheard) return msg("it has no record of payment %1, which was committed with its vote", xid.short_text());
    if (stands == Stands::in_doubt && ended)
        return msg("it is in doubt about payment %1, which the other nodes have committed and forgotten, so an inquiry would return ABORT",
                   xid.short_text());
    return {};
}

bool proves_bookings(const events::Record& end) {
    const commit::Declared& declared = commit::declared_of(end.protocol.name);
    return end.kind == RecordKind::end && end.coordinator && declared.acks_commit && !declared.presumes_commit;
}

void Expected::hear(base::NodeId writer, const events::Record& record) {
    const auto lived = [&](base::NodeId node, base::Incarnation life) {
        if (node != writer && !node.empty()) m_named[node].life = std::max(m_named[node].life, life);
    };
    lived(record.xid.coordinator, record.xid.incarnation);
    if (const auto& copy = record.safeguard; copy && copy->kind == events::Safeguard::Kind::copy && copy->lsn != 0)
        if (const auto node = base::NodeId::parse(copy->name)) {
            lived(*node, copy->incarnation);
            m_named[*node].changed = std::max(m_named[*node].changed, {copy->incarnation, copy->lsn});
        }
    if (record.kind == RecordKind::finished) lived(record.node, record.incarnation);
    for (const auto& enrolled : record.enrolled) lived(enrolled.node, enrolled.incarnation);
    const bool reported = record.kind == RecordKind::decision && !record.coordinator && record.outcome == events::Outcome::commit;
    if (!reported || record.proof_lsn == 0 || record.node.empty() || record.node == writer) return;
    auto& [highest, newest] = m_named[record.node].proofs[{record.xid.coordinator, record.xid.incarnation}];
    if (record.proof_lsn > highest.lsn) highest = {record.proof_lsn, writer, record.xid};
    if (record.xid.counter >= newest.xid.counter) newest = {record.proof_lsn, writer, record.xid};
}

base::Incarnation Expected::life(base::NodeId node) const {
    const auto named = m_named.find(node);
    return named == m_named.end() ? 0 : named->second.life;
}

// A later incarnation either has the record, or has logged its loss.
Text Expected::lacking_change(base::NodeId node, std::uint64_t last_lsn, base::Incarnation incarnation) const {
    const auto found = m_named.find(node);
    if (found == m_named.end() || found->second.changed <= std::pair(incarnation, last_lsn)) return {};
    return msg("it ends at record %1, but another log knows of a later change to its accounts or its schedule", last_lsn);
}

Text Expected::lacking(base::NodeId node, std::uint64_t last_lsn, base::Incarnation life, const events::Losses& known) const {
    const auto found = m_named.find(node);
    if (found == m_named.end()) return {};
    const Named& named = found->second;
    if (named.life > life) return msg("it ends in incarnation %1, but other nodes have seen incarnation %2", life, named.life);
    Proof last;
    for (const auto& [issuer, proofs] : named.proofs)
        for (const Proof& proof : proofs)
            if (proof.lsn > last.lsn && !known.cover(proof.xid, node)) last = proof;
    if (last.lsn <= last_lsn) return {};
    return msg("it ends at record %1, but %2 has posted a payment based on record %3", last_lsn, last.by.name(), last.lsn);
}

}  // namespace indoubt::runtime
