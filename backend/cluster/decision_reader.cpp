// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/decision_reader.h"

#include <pthread.h>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

#include "databases/attached.h"
#include "databases/judge.h"

namespace indoubt::cluster {

namespace {

constexpr auto between_readings = std::chrono::seconds(5);

// Of which nobody has decided how they end, or a person has said ROLLBACK and no server has done it: their manager may know better.
std::vector<base::Xid> undecided(const operators::Hub& hub) {
    return hub.with_view([&](const view::View& view) {
        std::vector<base::Xid> found;
        for (const auto& xid : view.open_transactions()) {
            const auto payment = view.find(xid);
            if (!payment || payment->decision == events::Outcome::commit) continue;
            if (payment->decision == events::Outcome::none ||
                std::all_of(payment->branches.begin(), payment->branches.end(), [](const auto& branch) { return branch.in_doubt(); }))
                found.push_back(xid);
        }
        return found;
    });
}

}  // namespace

DecisionReader::DecisionReader(const Members& members, operators::Hub& hub, ForeignTransactions& transactions)
    : m_members(members), m_hub(hub), m_transactions(transactions), m_thread([this] { run(); }) {}

DecisionReader::~DecisionReader() {
    {
        std::lock_guard lock(m_mutex);
        m_stopping = true;
    }
    m_wake.notify_all();
    m_thread.join();
}

void DecisionReader::run() {
    pthread_setname_np(pthread_self(), "db-decisions");
    std::unique_lock lock(m_mutex);
    while (!m_stopping) {
        lock.unlock();
        read(undecided(m_hub));
        lock.lock();
        m_wake.wait_for(lock, between_readings, [this] { return m_stopping; });
    }
}

events::Outcome DecisionReader::read_for(const base::Xid& xid) { return read({xid}); }

events::Outcome DecisionReader::read(const std::vector<base::Xid>& waiting) {
    events::Outcome decided = events::Outcome::none;
    const auto attached = databases::Attached::read(databases::Attached::file());
    if (!attached || attached->decisions().empty() || waiting.empty()) return decided;
    std::vector<databases::Decisions> logs;
    for (const auto& directory : attached->decisions())
        if (auto found = databases::Decisions::read(directory)) std::move(found->begin(), found->end(), std::back_inserter(logs));
    std::lock_guard lock(m_reading);
    for (const auto& xid : waiting) {
        const auto log = std::find_if(logs.begin(), logs.end(), [&](const auto& one) {
            return xid.coordinator == base::NodeId::of(databases::node_name(one.manager()));
        });
        const auto payment = m_hub.with_view([&](const view::View& view) { return view.find(xid); });
        if (log == logs.end() || !payment || !payment->payment) continue;
        const std::string& name = payment->payment->refs.reference;  // as either manager has it in its log
        databases::Global transaction;
        databases::Maker& maker = transaction.places.emplace_back().branch.maker;
        maker.manager = log->manager();
        maker.global = maker.record = name;
        const auto judgement = databases::judge(transaction, logs);
        events::OperatorNote by;
        by.actor = xid.coordinator.name();
        by.reason = judgement.why;
        if (judgement.sure == databases::Judgement::Sure::certain) {
            decided = events::Outcome::commit;
            static_cast<void>(m_transactions.decide(xid, decided, by));
            continue;
        }
        if (payment->decision != events::Outcome::none) continue;
        if (std::exchange(m_noted[xid], judgement.why) == judgement.why) continue;
        by.action = events::word(commit::OrderKind::note);
        if (const auto life = m_members.coordinator().reach())
            static_cast<void>((*life)->audit(
                std::make_shared<const events::OperatorNote>(by), [](const auto&) {}, xid));
    }
    return decided;
}

}  // namespace indoubt::cluster
