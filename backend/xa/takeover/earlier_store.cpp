// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/takeover/earlier_store.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "events/listed_branch.h"
#include "events/notes.h"
#include "xa/databases/global.h"
#include "xa/databases/maker.h"
#include "xa/databases/xa_id.h"

namespace indoubt::recovery {

namespace {

using events::NoteKind;
using events::RecordKind;

constexpr std::int64_t ns_per_ms = 1'000'000;

bool is_copied(const events::Record& record) {
    return record.idempotency_key.starts_with(copied_mark) || (record.order && record.order->idempotency_key.starts_with(copied_mark));
}

Resolution resolution_of(events::Outcome outcome) { return outcome == events::Outcome::commit ? Resolution::commit : Resolution::rollback; }

Author author_of(const events::OperatorNote& note) { return {note.actor, note.reason, note.ticket}; }

Branch branch_of(const events::Event& event, const events::ListedBranch& kept) {
    Branch branch{.server = event.node.name(),
                  .identity = kept.server,
                  .listed = {},
                  .state = BranchState::unchecked,
                  .first_seen_ms = event.at_ns / ns_per_ms};
    databases::Branch& listed = branch.listed;
    listed.listed = kept.id;
    listed.database = kept.database;
    listed.owner = kept.owner;
    listed.prepared_ms = event.record()->at_ns / ns_per_ms;
    std::from_chars(kept.transaction.data(), kept.transaction.data() + kept.transaction.size(), listed.transaction);
    const auto xa_id = listed.transaction == 0 ? databases::xa_of_sql(kept.id) : std::nullopt;  // only PostgreSQL has that number
    branch.engine = xa_id ? databases::Engine::mariadb : databases::Engine::postgresql;
    listed.maker = xa_id ? databases::maker_of(*xa_id) : databases::maker_of_gid(kept.id);
    return branch;
}

// Follows the records of one transaction.
class Replay {
  public:
    explicit Replay(const events::ClusterShape& shape) : m_shape(shape) {}

    void apply(const events::Event& event) {
        const events::Record& record = *event.record();
        if (record.kind == RecordKind::order) m_orders[event.node] = event.record();
        if (is_copied(record)) {
            m_copied = true;
        } else if (record.kind == RecordKind::prepared) {
            found(event);
        } else if (record.kind == RecordKind::order && record.order) {
            noted(event, *record.order);
        } else if (event.node == m_shape.coordinator) {
            if (record.kind == RecordKind::decision && record.order) decided(event, *record.order);
        } else if (const events::Record* order = m_orders[event.node]; !order || !is_copied(*order)) {
            const Author by = order && order->order ? author_of(*order->order) : Author{event.node.name()};
            if (record.kind == RecordKind::decision || record.kind == RecordKind::heuristic) ended(event, by);
            if (record.kind == RecordKind::forget) add(event, Entry::Kind::repaired, by);
        }
    }

    std::optional<EarlierTransaction> finish() && {
        if (m_transaction.branches.empty() && m_copied) return std::nullopt;
        m_transaction.environment = m_shape.environment;
        if (!m_transaction.branches.empty()) identify();
        const auto against = m_transaction.against();
        m_transaction.repaired = !against.empty() && std::ranges::all_of(against, [&](const std::string& server) {
            return std::ranges::any_of(m_history, [&](const Entry& e) { return e.kind == Entry::Kind::repaired && e.server == server; });
        });
        if (!m_transaction.repaired) std::erase_if(m_history, [](const Entry& entry) { return entry.kind == Entry::Kind::repaired; });
        return EarlierTransaction{std::move(m_transaction), std::move(m_history)};
    }

  private:
    Entry& add(const events::Event& event, Entry::Kind kind, Author by) {
        return m_history.emplace_back(
            Entry{.at_ms = event.at_ns / ns_per_ms,
                  .kind = kind,
                  .id = {},
                  .server = event.node == m_shape.coordinator ? std::string() : event.node.name(),
                  .by = std::move(by),
                  .key = "log:" + std::to_string(m_shape.identity) + ":" + event.node.name() + ":" + std::to_string(event.lsn)});
    }

    void found(const events::Event& event) {
        for (const auto& kept : events::listed_branches(event.record()->bytes)) m_transaction.branches.push_back(branch_of(event, kept));
        add(event, Entry::Kind::found, {event.node.name()});
    }

    // A later decision replaces an earlier one: that was allowed until a server had carried it out.
    void decided(const events::Event& event, const events::OperatorNote& note) {
        if (!note.facts.unconfirmed_at.empty()) m_stated_at.push_back(note.facts.unconfirmed_at);
        using enum Decision::Source;
        const Resolution resolution = resolution_of(event.record()->outcome);
        const auto source = !note.action.empty() ? person : note.actor == event.xid.coordinator.name() ? manager_log : server;
        Entry& entry = add(event, Entry::Kind::decided, author_of(note));
        entry.resolution = resolution;
        entry.source = source;
        entry.log = note.facts.manager_log.place;
        if (m_transaction.decision && m_transaction.decision->resolution == resolution) return;
        m_transaction.decision = Decision{resolution, source, author_of(note), event.at_ns / ns_per_ms, note.facts.manager_log.place};
    }

    void ended(const events::Event& event, const Author& by) {
        const Resolution resolution = resolution_of(event.record()->outcome);
        bool changed = false;
        for (Branch& branch : m_transaction.branches) {
            if (branch.server != event.node.name() || branch.state != BranchState::unchecked) continue;
            branch.state = resolution == Resolution::commit ? BranchState::committed : BranchState::rolled_back;
            branch.ended_ms = event.at_ns / ns_per_ms;
            changed = true;
        }
        if (!changed) return;  // a DECISION after a HEURISTIC record does not say how the branch ended
        Entry& entry = add(event, Entry::Kind::ended, by);
        entry.resolution = resolution;
        entry.source = by.actor == entry.server ? Decision::Source::server : Decision::Source::person;
        entry.stated = std::ranges::find(m_stated_at, event.node) != m_stated_at.end();
    }

    void noted(const events::Event& event, const events::OperatorNote& written) {
        const events::OperatorNote note = events::as_given(written);
        if (note.facts.kind == NoteKind::remark) {
            const bool by_manager = note.actor == event.xid.coordinator.name();
            add(event, by_manager ? Entry::Kind::advised : Entry::Kind::note, author_of(note)).log = note.facts.manager_log.place;
        } else if (note.facts.kind == NoteKind::rejection) {
            add(event, Entry::Kind::refused, author_of(note));
        } else if (note.facts.kind == NoteKind::claim) {
            add(event, Entry::Kind::claimed, author_of(note));
            m_transaction.claimed_by = note.actor;
        } else if (note.facts.kind == NoteKind::release) {
            add(event, Entry::Kind::released, author_of(note));
            m_transaction.claimed_by.clear();
        }
    }

    void identify() {
        auto& branches = m_transaction.branches;
        std::ranges::stable_sort(branches, {}, &Branch::server);
        m_transaction.id = databases::together({{branches.front().server, branches.front().engine, branches.front().listed}}).front().id;
        m_transaction.use = 0;  // the two stores counted the uses of an id separately, so the decision record chooses
        m_transaction.maker = branches.front().listed.maker;
        const auto since = [](const Branch& branch) {
            return std::tuple(branch.listed.prepared_ms == 0, branch.listed.prepared_ms, branch.first_seen_ms);
        };
        const auto [is_bound, prepared_ms, seen_ms] = since(*std::ranges::min_element(branches, {}, since));
        m_transaction.since_ms = is_bound ? seen_ms : prepared_ms;
        m_transaction.since_is_bound = is_bound;
    }

    const events::ClusterShape& m_shape;
    Transaction m_transaction;
    std::vector<Entry> m_history;
    std::map<base::NodeId, const events::Record*> m_orders;  // the latest one at each node: it names who ended the branches there
    std::vector<base::NodeId> m_stated_at;                   // servers that could not tell the outcome
    bool m_copied = false;
};

}  // namespace

bool is_original(const events::Event& event) {
    const events::Record* record = event.record();
    return record && !event.xid.empty() && !is_copied(*record);
}

std::map<base::Xid, EarlierTransaction> earlier_transactions(const events::ClusterShape& shape, const std::vector<events::Event>& logged) {
    std::map<base::Xid, Replay> replays;
    for (const events::Event& event : logged)
        if (event.record() && !event.xid.empty()) replays.try_emplace(event.xid, shape).first->second.apply(event);
    std::map<base::Xid, EarlierTransaction> transactions;
    for (auto& [xid, replay] : replays)
        if (auto earlier = std::move(replay).finish()) transactions.emplace(xid, std::move(*earlier));
    return transactions;
}

}  // namespace indoubt::recovery
