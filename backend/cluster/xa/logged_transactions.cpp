// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/logged_transactions.h"

#include <algorithm>
#include <charconv>

#include "events/listed_branch.h"

namespace indoubt::cluster {

namespace {

constexpr std::string_view mark_prefix = "xa-record:";

std::optional<RecordedId> recorded_id_in(std::string_view mark) {
    if (!mark.starts_with(mark_prefix)) return std::nullopt;
    mark.remove_prefix(mark_prefix.size());
    const std::size_t colon = mark.find(':');
    if (colon == std::string_view::npos) return std::nullopt;
    RecordedId recorded{std::string(mark.substr(0, colon))};
    std::from_chars(mark.data() + colon + 1, mark.data() + mark.size(), recorded.use);
    return recorded;
}

}  // namespace

// The time is included because a decision record that is created anew repeats the sequence numbers.
std::string copy_mark(const recovery::Entry& entry, int part) {
    return std::string(mark_prefix) + entry.id + ':' + std::to_string(entry.use) + ':' + std::to_string(entry.sequence) + ':' +
           std::to_string(entry.at_ms) + ':' + entry.server + ':' + std::to_string(part);
}

std::string entry_key(std::uint64_t cluster, base::NodeId node, std::uint64_t lsn) {
    return "log:" + std::to_string(cluster) + ':' + node.name() + ':' + std::to_string(lsn);
}

bool LoggedTransaction::open() const {
    return std::ranges::any_of(branches, [](const auto& branch) { return branch.second == Branch::prepared; });
}

void LoggedTransactions::learn(const events::Event& event) {
    using Branch = LoggedTransaction::Branch;
    using events::RecordKind;
    const events::Record& record = *event.record();
    const auto recorded = recorded_id_in(record.idempotency_key);
    if (recorded) m_marks.insert(record.idempotency_key);
    if (record.kind != RecordKind::prepared && !m_transactions.contains(record.xid)) return;
    LoggedTransaction& logged = m_transactions[record.xid];
    if (logged.first_hlc == 0) logged.first_hlc = event.hlc;
    if (recorded) bind(record.xid, *recorded);
    switch (record.kind) {
        case RecordKind::prepared:
            logged.branches[event.node] = Branch::prepared;
            if (recorded) break;
            logged.inherited = true;
            for (const auto& listed : events::listed_branches(record.bytes))
                m_inherited[{event.node, listed.id, listed.transaction}] = record.xid;
            break;
        case RecordKind::decision:
            if (record.coordinator) {
                logged.decision = record.outcome;
                logged.decision_lsn = event.lsn;
            } else {
                logged.branches[event.node] = Branch::ended;
            }
            break;
        case RecordKind::damage:
            logged.branches[event.node] = Branch::damaged;
            break;
        case RecordKind::forget:
            logged.branches[event.node] = Branch::ended;
            break;
        case RecordKind::order:
            if (record.order && record.order->facts.kind == events::NoteKind::claim) logged.claimed_by = record.order->actor;
            if (record.order && record.order->facts.kind == events::NoteKind::release) logged.claimed_by.clear();
            break;
        default:
            break;
    }
}

const LoggedTransaction* LoggedTransactions::find(const base::Xid& xid) const {
    const auto found = m_transactions.find(xid);
    return found == m_transactions.end() ? nullptr : &found->second;
}

std::vector<base::Xid> LoggedTransactions::xids_of(const RecordedId& recorded) const {
    const auto found = m_xids.find(recorded);
    return found == m_xids.end() ? std::vector<base::Xid>() : found->second;
}

std::vector<RecordedId> LoggedTransactions::open() const {
    std::vector<RecordedId> all;
    for (const auto& [recorded, xids] : m_xids)
        if (std::ranges::any_of(xids, [this](const base::Xid& xid) { return at(xid).open(); })) all.push_back(recorded);
    return all;
}

void LoggedTransactions::bind(const base::Xid& xid, const RecordedId& recorded) {
    const auto found = m_transactions.find(xid);
    if (found == m_transactions.end() || found->second.recorded) return;
    found->second.recorded = recorded;
    std::vector<base::Xid>& xids = m_xids[recorded];
    xids.push_back(xid);
    std::ranges::sort(xids, {}, [this](const base::Xid& one) { return at(one).first_hlc; });
}

std::optional<base::Xid> LoggedTransactions::inherited(base::NodeId node, const databases::Branch& branch) const {
    const auto found = m_inherited.find({node, branch.listed, std::to_string(branch.transaction)});
    if (found == m_inherited.end()) return std::nullopt;
    const LoggedTransaction& logged = at(found->second);
    return !logged.recorded && logged.has(node, LoggedTransaction::Branch::prepared) ? std::optional(found->second) : std::nullopt;
}

}  // namespace indoubt::cluster
