// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/decision_reader.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

#include "events/notes.h"
#include "xa/databases/attached.h"
#include "xa/databases/judge.h"

namespace indoubt::cluster {

namespace {

constexpr auto between_readings = std::chrono::seconds(5);

// Transactions without a decision, or with one that no server has carried out and that their manager's log may still correct.
std::vector<base::Xid> undecided(const operators::Hub& hub) {
    return hub.with_view([&](const view::View& view) {
        std::vector<base::Xid> found;
        for (const auto& xid : view.open_transactions()) {
            const auto payment = view.find(xid);
            if (!payment) continue;
            if (payment->decision == events::Outcome::none ||
                std::all_of(payment->branches.begin(), payment->branches.end(), [](const auto& branch) { return branch.in_doubt(); }))
                found.push_back(xid);
        }
        return found;
    });
}

}  // namespace

DecisionReader::DecisionReader(const Members& members, operators::Hub& hub, ForeignTransactions& transactions)
    : m_members(members),
      m_hub(hub),
      m_transactions(transactions),
      m_task(base::real_clock(), "db-decisions", between_readings, [this] { read(undecided(m_hub)); }) {
    m_task.wake();
}

events::Outcome DecisionReader::read_for(const base::Xid& xid) { return read({xid}); }

events::Outcome DecisionReader::read(const std::vector<base::Xid>& waiting) {
    events::Outcome decided = events::Outcome::none;
    const auto manager_of = [](const base::Xid& xid) {
        for (const auto manager : {databases::Manager::narayana, databases::Manager::atomikos})
            if (xid.coordinator == base::NodeId::of(databases::node_name(manager))) return manager;
        return databases::Manager::unknown;
    };
    if (std::all_of(waiting.begin(), waiting.end(), [&](const auto& xid) { return manager_of(xid) == databases::Manager::unknown; }))
        return decided;
    std::lock_guard lock(m_reading);  // an older reading must not be recorded after a newer one
    const auto attached = databases::Attached::read(databases::Attached::file());
    if (!attached) return decided;
    std::vector<databases::Decisions> logs;
    for (const auto& directory : attached->decisions()) {
        if (auto found = databases::Decisions::read(directory))
            std::move(found->begin(), found->end(), std::back_inserter(logs));
        else
            logs.push_back(databases::Decisions::unreadable(directory));
    }
    for (const auto& xid : waiting) {
        const auto manager = manager_of(xid);
        const auto payment = m_hub.with_view([&](const view::View& view) { return view.find(xid); });
        if (manager == databases::Manager::unknown || !payment || !payment->payment) continue;
        // Without a log there is nothing to note, except to withdraw the advice of one that is no longer read.
        const bool has_log = std::any_of(logs.begin(), logs.end(), [&](const auto& log) { return log.manager() == manager; });
        if (!has_log && payment->reason.empty()) continue;
        const auto judgement = databases::judge(databases::maker_of_name(manager, payment->payment->refs.reference), logs);
        events::OperatorNote by;
        by.actor = xid.coordinator.name();
        if (judgement.sure == databases::Judgement::Sure::certain) {
            decided = judgement.resolution == databases::Resolution::commit ? events::Outcome::commit : events::Outcome::abort;
            by = events::with_facts(
                by, {.kind = events::NoteKind::action, .comment = judgement.why, .manager_log = {decided, judgement.place}});
            static_cast<void>(m_transactions.decide(xid, decided, by));
            continue;
        }
        if (payment->decision != events::Outcome::none) continue;
        if (std::exchange(m_noted[xid], judgement.why) == judgement.why) continue;
        by =
            events::with_facts(by, {.kind = events::NoteKind::remark, .comment = judgement.why, .manager_log = {.place = judgement.place}});
        static_cast<void>(
            m_members.ask(m_members.coordinator().id(), runtime::AuditOrder{0, std::make_shared<events::OperatorNote>(by), xid}));
    }
    return decided;
}

}  // namespace indoubt::cluster
