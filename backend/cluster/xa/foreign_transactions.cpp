// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/foreign_transactions.h"

#include <algorithm>
#include <chrono>
#include <future>

#include "base/hash.h"
#include "base/text.h"
#include "xa/databases/global.h"

namespace indoubt::cluster {

using namespace std::chrono_literals;

namespace {

bool ended(const view::Branch& branch) {
    using enum view::BranchPhase;
    return branch.phase == committed || branch.phase == aborted || branch.phase == forgotten;
}

}  // namespace

base::Xid ForeignTransactions::name(const std::string& server, const databases::Branch& branch) {
    const std::string group = databases::group_of(server, branch);
    const base::NodeId node = base::NodeId::of(server);
    std::lock_guard lock(m_mutex);
    const auto known = m_known.find({node, group});
    if (known != m_known.end()) return known->second;
    const std::uint64_t counter = base::Hasher().add(group).value() & base::xid_counter_max;
    base::Xid xid{base::NodeId::of(databases::node_name(branch.maker.manager)), 1, counter, m_members.shape().tag()};
    std::optional<Earlier> before;
    for (auto ended = over(xid, node, branch); ended; ended = over(xid, node, branch)) {
        before = ended;
        ++xid.incarnation;
    }
    if (before) m_earlier.insert_or_assign(xid, *before);
    m_known.emplace(std::pair(node, group), xid);
    return xid;
}

void ForeignTransactions::forget(const base::Xid& xid) {
    std::lock_guard lock(m_mutex);
    std::erase_if(m_known, [&](const auto& entry) { return entry.second == xid; });
    m_earlier.erase(xid);
    m_whole.erase(xid);
}

void ForeignTransactions::has_all(const base::Xid& xid, base::NodeId server) {
    std::lock_guard lock(m_mutex);
    m_whole[xid].insert(server);
}

bool ForeignTransactions::carried_out(const base::Xid& xid, events::Outcome outcome) const {
    const auto done = outcome == events::Outcome::commit ? view::BranchPhase::committed : view::BranchPhase::aborted;
    return m_hub.with_view([&](const view::View& view) {
        const auto payment = view.find(xid);
        return payment && std::any_of(payment->branches.begin(), payment->branches.end(), [&](const auto& b) { return b.phase == done; });
    });
}

// No server has carried it out, and a person decided so, or a new reading of the manager's log (`from_log`) corrects an earlier one.
bool ForeignTransactions::may_change(const base::Xid& xid, const Decision& known, base::NodeId ended, bool from_log) const {
    const auto payment = m_hub.with_view([&](const view::View& view) { return view.find(xid); });
    if (!payment) return false;
    {
        std::lock_guard lock(m_mutex);
        const auto whole = m_whole.find(xid);
        for (const auto& branch : payment->branches)
            if (branch.phase != view::BranchPhase::prepared ||
                (branch.node != ended && (whole == m_whole.end() || !whole->second.contains(branch.node))))
                return false;
    }
    constexpr std::int64_t index_timeout_ms = 1000;
    const auto life = m_members.coordinator().reach();
    if (!life || !(*life)->log().catch_up(index_timeout_ms)) return false;
    const auto read = (*life)->log().payment(xid);
    if (!read) return false;
    return std::any_of(read->events.begin(), read->events.end(), [&](const events::Event& event) {
        const auto* record = event.record();
        return event.lsn == known.lsn && record && record->order &&
               (!record->order->action.empty() || (from_log && record->order->actor == xid.coordinator.name()));
    });
}

std::optional<ForeignTransactions::Earlier> ForeignTransactions::earlier(const base::Xid& xid) const {
    std::lock_guard lock(m_mutex);
    const auto found = m_earlier.find(xid);
    return found == m_earlier.end() ? std::nullopt : std::optional(found->second);
}

bool ForeignTransactions::is_over(const base::Xid& xid, base::NodeId server) const {
    return m_hub.with_view([&](const view::View& view) {
        const auto payment = view.find(xid);
        const auto* branch = payment ? payment->branch(server) : nullptr;
        return branch && ended(*branch) && (branch->heuristic == events::Heuristic::none || branch->heard);
    });
}

// How a transaction ended, there or everywhere; nothing: it is open, or there was none. What the view has no room for stands in the log.
std::optional<ForeignTransactions::Earlier> ForeignTransactions::over(const base::Xid& xid, base::NodeId server,
                                                                      const databases::Branch& found) {
    bool known = false;
    std::optional<Earlier> over;
    m_hub.with_view([&](const view::View& view) {
        const auto payment = view.find(xid);
        known = payment != nullptr;
        if (!payment) return;
        const auto* branch = payment->branch(server);
        const std::int64_t prepared_ns = branch ? branch->prepared_hlc : payment->begun_hlc;
        const bool reused = !branch && payment->decision != events::Outcome::none && !databases::has_unique_ids(found.maker.manager) &&
                            found.prepared_ms * 1'000'000 > payment->decided_hlc;
        if (!payment->open())
            over = Earlier{payment->decision, payment->ended_hlc, prepared_ns, branch != nullptr};
        else if (branch && ended(*branch))
            over = Earlier{payment->decision, branch->decided_hlc, prepared_ns, true};
        else if (reused)
            over = Earlier{payment->decision, payment->decided_hlc, prepared_ns, false};
    });
    if (known) return over;
    const auto life = m_members.coordinator().reach();
    const auto read = life ? (*life)->log().payment(xid) : base::Result<storage::FoundRecords>(life.error());
    if (!read) return std::nullopt;
    for (const auto& event : read->events) {
        const auto* record = event.record();
        if (record && record->kind == events::RecordKind::decision) over = Earlier{record->outcome, event.at_ns};
    }
    return over;
}

ForeignTransactions::Decision ForeignTransactions::decision(const base::Xid& xid) {
    m_hub.catch_up();
    return m_hub.with_view([&](const view::View& view) {
        const auto payment = view.find(xid);
        if (!payment || payment->decision == events::Outcome::none || payment->decision_lsn == 0) return Decision{};
        return Decision{payment->decision, payment->decision_lsn, payment->decided_at};
    });
}

base::Result<ForeignTransactions::Decision> ForeignTransactions::decide(const base::Xid& xid, events::Outcome outcome,
                                                                        const events::OperatorNote& by, DecidedAt at) {
    std::lock_guard lock(m_deciding);
    const Decision known = decision(xid);
    const bool from_log = by.action.empty() && by.actor == xid.coordinator.name();
    const bool stands = known.lsn != 0 && (known.outcome == outcome || at.stays || !may_change(xid, known, at.ended, from_log));
    {
        std::lock_guard also(m_mutex);
        auto& whole = m_whole[xid];
        whole.erase(at.ended);
        if (!stands || known.outcome == outcome) whole.erase(at.to_tell);  // else nothing is sent to it
    }
    if (stands && !(at.by_word && known.outcome == outcome)) return known;
    auto record = std::make_shared<events::Record>();
    record->kind = events::RecordKind::decision;
    record->coordinator = record->forced = true;
    record->xid = xid;
    record->outcome = outcome;
    record->text = by.reason;
    record->order = std::make_shared<const events::OperatorNote>(by);
    const auto written = m_members.ask(m_members.coordinator().id(), runtime::RepairRecords{0, {std::move(record)}, true});
    if (!written) return written.error();
    if (written->wait_for(10s) == std::future_status::ready)
        if (const Decision made = decision(xid); made.lsn > known.lsn) return made;
    return base::unavailable(msg("timed out logging the decision; no command was sent to any server"));
}

}  // namespace indoubt::cluster
