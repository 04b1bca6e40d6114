// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/expected.h"

#include <algorithm>

#include "engine/commit/declared.h"

namespace indoubt::runtime {

using events::RecordKind;

Text lacking(const base::Xid& xid, Stands stands, bool ended) {
    const std::string payment = "payment " + xid.short_text();
    if (stands == Stands::unheard) return "it has no record of " + payment + ", which was committed on its vote";
    if (stands == Stands::in_doubt && ended)
        return "it is in doubt about " + payment + ", which is committed and over for the others: it would be told that it was aborted";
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
    if (record.kind == RecordKind::finished) lived(record.node, record.incarnation);
    for (const auto& enrolled : record.enrolled) lived(enrolled.node, enrolled.incarnation);
    const bool reported = record.kind == RecordKind::decision && !record.coordinator && record.outcome == events::Outcome::commit;
    if (!reported || record.proof_lsn == 0 || record.node.empty() || record.node == writer) return;
    if (Named& named = m_named[record.node]; record.proof_lsn > named.lsn) named.lsn = record.proof_lsn, named.by = writer;
}

base::Incarnation Expected::life(base::NodeId node) const {
    const auto named = m_named.find(node);
    return named == m_named.end() ? 0 : named->second.life;
}

Text Expected::lacking(base::NodeId node, std::uint64_t last_lsn, base::Incarnation life) const {
    const auto found = m_named.find(node);
    if (found == m_named.end()) return {};
    const Named& named = found->second;
    if (named.life > life)
        return "it ends in life " + std::to_string(life) + " of its node, and the others have known life " + std::to_string(named.life);
    if (named.lsn <= last_lsn) return {};
    return "it ends at record " + std::to_string(last_lsn) + ", and " + named.by.name() + " has booked on the word of record " +
           std::to_string(named.lsn);
}

}  // namespace indoubt::runtime
