// SPDX-License-Identifier: GPL-3.0-or-later
// A node's state is exactly the replay of its records; a snapshot is a shorter list of records with the same replay.
#include <algorithm>

#include "base/text.h"
#include "events/compensation.h"
#include "engine/runtime/core.h"
#include "engine/runtime/digest.h"
#include "engine/runtime/lost_branch.h"

namespace indoubt::runtime {

using events::Outcome;
using events::RecordKind;

namespace {

// A coordinator that recovers from a snapshot still names its decision record to the branches it tells.
events::RecordPtr with_own_lsn(bool coordinator, const events::RecordPtr& record, std::uint64_t lsn) {
    if (!coordinator || record->kind != RecordKind::decision || lsn == 0) return record;
    auto copy = std::make_shared<events::Record>(*record);
    copy->proof_lsn = lsn;
    return copy;
}

}  // namespace

base::Result<Core> Core::replay_log(CoreConfig config, const ports::Recovered& log) {
    Core core;
    core.m_config = std::move(config);
    const bool external = core.m_config.shape && core.m_config.shape->has_external_accounts(core.m_config.self);
    core.m_books = Books(external ? Voter::external_accounts : core.m_config.voter);
    core.m_several_managers = core.m_config.shape && core.m_config.shape->managers().size() > 1;
    core.m_keeps_all_keys = core.m_config.keeps_all_keys();
    core.m_uses_store = core.m_config.shape && commit::declared_of(core.m_config.shape->protocol.name).uses_store;
    const bool replicates = core.m_config.shape && commit::declared_of(core.m_config.shape->protocol.name).replicates;
    core.m_replicates_schedule = replicates || (core.m_uses_store && core.m_several_managers);
    core.m_keys.make_room(log.snapshot);
    for (const auto& record : log.snapshot) {
        // Its balances are what the records behind it lead back to the truth from, not openings: no rule for openings binds them.
        if (record->kind == RecordKind::account) core.m_books.restore(record->accounts);
        else if (auto replayed = core.replay(record, 0); !replayed) return replayed.error();
    }
    for (const auto& event : log.tail)
        if (auto replayed = core.follow(*event); !replayed) return replayed.error();
    return core;
}

base::Result<> Core::follow(const events::Event& appended) {
    const auto* record = std::get_if<events::RecordPtr>(&appended.payload);
    if (!record || !*record) return base::data_loss(msg("record %1 is empty; the database is corrupt", appended.lsn));
    if (auto replayed = replay(*record, appended.lsn); !replayed)
        return base::Error{replayed.error().code, msg("record %1: %2", appended.lsn, replayed.error().message)};
    // A life can end between its first record and that of its incarnation: what it wrote bears its number all the same.
    m_incarnation = std::max(m_incarnation, appended.incarnation);
    return base::Ok{};
}

base::Result<Core> Core::recover(CoreConfig config, const ports::Recovered& log, std::uint64_t token, Outputs& outputs) {
    auto replayed = replay_log(std::move(config), log);
    if (!replayed) return replayed;
    Core& core = *replayed;
    core.m_start_token = token;
    core.m_next_lsn = log.last_lsn + 1;
    core.m_synced_lsn = log.last_lsn;
    core.m_incarnation = std::max(core.m_incarnation + 1, core.m_config.least_incarnation);
    core.m_next_counter = 1;
    if (core.m_config.manages() && core.m_config.participates()) core.m_peers[core.m_config.self] = core.m_incarnation;  // its own branches are its peers too

    auto shape = std::make_shared<events::Record>();
    shape->kind = RecordKind::shape;
    shape->shape = core.m_config.shape;
    core.append(std::move(shape), {}, token, 0, outputs);
    if (core.m_config.lost) core.log_loss(token, outputs);
    core.log_first_clock(log.last_hlc, token, outputs);
    core.store_again_after_loss(token, outputs);
    core.log_restore(token, outputs);
    auto start = std::make_shared<events::Record>();
    start->kind = RecordKind::incarnation;
    start->forced = true;
    start->incarnation = core.m_incarnation;
    core.m_start_lsn = core.append(std::move(start), {}, token, 0, outputs);
    return replayed;
}

base::Result<> Core::replay(const events::RecordPtr& record, std::uint64_t lsn) {
    const Key key{record->xid, record->coordinator};
    m_safeguards.add(*record, lsn);
    switch (record->kind) {
        case RecordKind::incarnation:
            m_incarnation = std::max(m_incarnation, record->incarnation);
            m_ended_by_loss.clear();
            break;
        case RecordKind::shape: break;  // the composition root compares it with what it was asked to start
        case RecordKind::account:
            if (auto opened = m_books.open(record->accounts); !opened) return opened.error();
            open_again(record->accounts);
            break;
        case RecordKind::account_set: {
            std::vector<ledger::Granted> nobody;
            for (const auto& line : record->accounts) m_books.set(record->text.english(), line, nobody);
            if (record->order) m_order_hash = events::hash_value(*record);  // a snapshot's is no order
            break;
        }
        case RecordKind::lost:
            m_losses.add(record);
            if (const auto ended = m_scheduled.lose(*record); record->safeguard)
                m_ended_by_loss.insert(m_ended_by_loss.end(), ended.begin(), ended.end());
            if (auto opened = m_books.open(record->accounts); !opened) return opened.error();
            open_again({});  // nobody has said yet what they were opened with
            break;
        case RecordKind::begin: {
            Instance& instance = m_instances[key];
            instance.records.push_back(record);
            instance.payment = record->payment;
            if (!record->idempotency_key.empty()) instance.key = key_digest(record->idempotency_key);
            break;
        }
        case RecordKind::prepared: {
            if (!record->payment) return base::data_loss(msg("a PREPARED record contains no payment; the database is corrupt"));
            if (const std::string unknown = m_books.unknown_account(*record->payment); !unknown.empty() && !m_losses.cover(record->xid, m_config.self))
                return base::data_loss(msg("a PREPARED record refers to account %1, which was never opened; the database is corrupt", unknown));
            m_instances[key].records.push_back(record);
            guard_again(key, m_instances[key], *record);
            m_finished.low_water(record->xid.coordinator, record->xid.incarnation, record->low_water);
            if (m_losses.any()) m_books.hold_known_part(record->xid, record->payment);
            else m_books.hold_again(*record);
            break;
        }
        case RecordKind::refused:
            m_finished.finish(record->xid, events::Knowledge::refused);
            break;
        case RecordKind::decision: {
            std::vector<ledger::Granted> nobody;
            if (record->coordinator) {
                if (!m_config.shape->manages(record->xid.coordinator)) break;  // an XA transaction, in a log that is being verified
                if (record->outcome != Outcome::commit && record->enrolled.empty()) {  // nobody has to acknowledge it: nothing is kept
                    m_instances.erase(key);
                    if (m_several_managers) over(record->xid, record->outcome);  // what it had accepted is gone: it must not accept anew
                    break;
                }
                Instance& instance = m_instances[key];
                instance.records.push_back(record);
                if (record->outcome != Outcome::commit) break;  // kept until its ACKs are in
                instance.proof_lsn = lsn != 0 ? lsn : record->proof_lsn;
                if (!instance.key && !record->idempotency_key.empty()) instance.key = key_digest(record->idempotency_key);
                instance.outcome = Outcome::commit;
                break;
            }
            const auto found = m_instances.find(key);
            if (found == m_instances.end() && events::books_again(*record)) {
                std::vector<ledger::Granted> list;
                book_again(*record, list);
                break;
            }
            const bool heuristic = found != m_instances.end() && std::any_of(found->second.records.begin(), found->second.records.end(),
                                                                             [](const auto& r) { return r->kind == RecordKind::heuristic; });
            if (heuristic && events::compensates(*record)) {  // what was done against the decision is made good, and the branch over
                if (const std::string unknown = m_books.unknown_account(*record->payment); !unknown.empty())
                    return base::data_loss(msg("a compensation refers to account %1, which was never opened; the database is corrupt", unknown));
                m_books.post(record->xid, record->payment, nobody);
                found->second.records.push_back(record);
                unguard(key, found->second);
                remember_outcome(key, found->second);
                m_instances.erase(key);
                break;
            }
            if (heuristic) {  // the money moved when the operator forced it; the branch stays until it is forgotten
                found->second.records.push_back(record);
                found->second.proof_lsn = lsn;
                break;
            }
            m_books.settle(record->xid, record->outcome, nobody);
            if (found != m_instances.end()) {
                found->second.records.push_back(record);
                unguard(key, found->second);
            }
            m_instances.erase(key);
            m_finished.finish(record->xid, record->outcome == Outcome::commit ? events::Knowledge::committed : events::Knowledge::aborted);
            break;
        }
        case RecordKind::end:
            over(record->xid, record->outcome);
            // Only a commit ends in a record; until then its key is found through the instance, which is not applied yet.
            if (const auto found = m_instances.find(key); found != m_instances.end()) {
                if (found->second.outcome == Outcome::commit) remember_key(key, found->second, record->at_ns);
                m_instances.erase(found);
            }
            break;
        case RecordKind::heuristic: {
            std::vector<ledger::Granted> nobody;
            Instance& instance = m_instances[key];
            instance.records.push_back(record);
            guard_again(key, instance, *record);
            instance.posted = record->outcome == Outcome::commit;
            m_books.settle(record->xid, record->outcome, nobody);
            break;
        }
        case RecordKind::damage:
            m_instances[key].records.push_back(record);
            m_instances[key].proof_lsn = lsn;
            break;
        case RecordKind::forget:
            if (const auto found = m_instances.find(key); found != m_instances.end()) {
                unguard(key, found->second);
                remember_outcome(key, found->second);
                m_instances.erase(found);
            } else {
                m_finished.finish(record->xid);
            }
            break;
        case RecordKind::order: m_order_hash = events::hash_value(*record); break;
        case RecordKind::finished: (record->coordinator ? m_ended : m_finished).restore(*record); break;
        case RecordKind::keys:
            if (record->agreement) {  // from another replica
                m_scheduled.applied(record->proof_lsn);
                for (const auto& entry : record->agreement->entries)
                    if (!m_scheduled.take(entry)) learn_key(entry, record->at_ns);
                break;
            }
            if (!m_keys.restore(*record)) return base::data_loss(msg("the idempotency keys in a snapshot are corrupt"));
            break;
        case RecordKind::accepted:
            if (record->low_water != 0) ended_elsewhere(record->xid, record->low_water, nullptr);
            m_instances[key].records.push_back(record);
            break;
        case RecordKind::pre_committed:
        case RecordKind::pre_aborted: m_instances[key].records.push_back(record); break;  // only E3PC's name an election
        case RecordKind::etcd_checkpoint: keep_record(m_instances[key], record); break;
        case RecordKind::etcd_write:
        case RecordKind::elected:
        case RecordKind::promised:
        case RecordKind::raft_term:
        case RecordKind::raft_entries:
            if (!record->agreement) return base::data_loss(msg("a %1 record is empty; the database is corrupt", events::word(*record)));
            m_instances[key].records.push_back(record); break;
        case RecordKind::raft_snapshot: {
            if (!record->agreement) return base::data_loss(msg("a RAFT-SNAPSHOT record is empty; the database is corrupt"));
            keep_record(m_instances[key], record);
            const auto& entries = record->agreement->entries;
            for (std::size_t i = 0; i < std::min<std::size_t>(record->agreement->committed, entries.size()); ++i)
                if (entries[i].end) learn_key(entries[i], record->at_ns);
            break;
        }
        case RecordKind::counters:
            if (record->safeguard) break;
            m_order_hash = record->low_water;
            m_scheduled.applied(record->proof_lsn);
            break;
        case RecordKind::scheduled:
        case RecordKind::scheduled_over:
            if (lsn != 0) m_scheduled.applied(record->proof_lsn);
            // With etcd-2pc, only this record tells the other replicas that the key is paid. A later owner must not store it again.
            if (m_uses_store && record->proof_lsn != 0 && record->parking && record->parking->end == events::ParkedEnd::started) {
                const auto paid = key_digest(record->idempotency_key);
                if (const auto* entry = m_scheduled.find(paid))
                    m_keys.put(paid, {record->parking->xid, record->at_ns / 1'000'000'000, payment_digest(*entry->scheduled->payment)});
            }
            if (!m_scheduled.put(record, lsn)) return base::data_loss(msg("a %1 record has no payment or no execution date; the "
                                                                          "database is corrupt", events::word(*record)));
            if (record->order && lsn != 0) m_order_hash = events::hash_value(*record);  // a snapshot tells the last of all orders itself
            break;
    }
    return base::Ok{};
}

void Core::resume_instances(Outputs& outputs) {
    make_group();
    for (const Key& key : sorted_keys()) {
        Instance& instance = m_instances.at(key);
        if (outdated(key, instance)) {
            m_instances.erase(key);
            continue;
        }
        events::ProtocolChoice choice = m_config.shape->protocol;
        for (const auto& record : instance.records)
            if (!record->protocol.name.empty()) choice = record->protocol;
        const commit::Protocol& protocol = protocol_of(key, choice);
        const auto ctx = context(key.coordinator ? m_config.self : key.xid.coordinator);
        if (key.xid.coordinator.empty()) {
            auto records = instance.records;
            for (const auto& lost : m_losses.records()) records.push_back(lost);
            run(key, commit::Restart{std::move(records)}, m_start_token, outputs);
            continue;
        }
        if (key.coordinator && key.xid.coordinator != m_config.self) m_foreign.insert(key.xid);
        instance.machine = key.coordinator ? protocol.make_coordinator(ctx, key.xid, choice) : protocol.make_participant(ctx, key.xid, choice);
        if (key.coordinator && instance.key) m_open_keys.emplace(*instance.key, key);
        if (key.coordinator && instance.outcome == Outcome::commit) {
            OutAnswer decided;  // a client that asks again learns the decision at once
            decided.xid = key.xid;
            decided.outcome = Outcome::commit;
            instance.answered = decided;
            if (instance.key) scheduled_answered(*instance.key, decided, m_start_token, outputs);  // its waiting is over, if that was not written down
        }
        run(key, commit::Restart{instance.records}, m_start_token, outputs);
    }
}

ports::Snapshot Core::snapshot() const {
    std::vector<events::RecordPtr> list;
    auto start = std::make_shared<events::Record>();
    start->kind = RecordKind::incarnation;
    start->incarnation = m_incarnation;
    list.push_back(std::move(start));
    auto shape = std::make_shared<events::Record>();  // whose log this is must outlive the records it replaces
    shape->kind = RecordKind::shape;
    shape->shape = m_config.shape;
    list.push_back(std::move(shape));
    auto counters = std::make_shared<events::Record>();
    counters->kind = RecordKind::counters;
    counters->low_water = m_order_hash;
    counters->proof_lsn = m_scheduled.applied();
    list.push_back(std::move(counters));

    for (const auto& lost : m_losses.records()) list.push_back(lost);
    for (const auto& safeguard : m_safeguards.records()) list.push_back(safeguard);

    std::vector<events::RecordPtr> forced;  // to COMMIT: in the balances, and their own records post them again at replay
    for (const auto& [key, instance] : m_instances)
        for (const auto& record : instance.records)
            if (instance.posted && record->kind == RecordKind::prepared) forced.push_back(record);
    std::vector<events::RecordPtr> before_accounts = std::exchange(list, {});
    for (auto& record : m_finished.records()) list.push_back(std::move(record));
    for (const auto& record : m_ended.records()) {
        auto of_managers = std::make_shared<events::Record>(*record);
        of_managers->coordinator = true;
        list.push_back(std::move(of_managers));
    }
    for (auto& record : m_keys.records()) list.push_back(std::move(record));
    for (auto& record : m_scheduled.records()) list.push_back(std::move(record));
    for (const Key& key : sorted_keys())
        for (const auto& record : m_instances.at(key).records) list.push_back(with_own_lsn(key.coordinator, record, m_instances.at(key).proof_lsn));
    return ports::Snapshot([before = std::move(before_accounts), accounts = m_books.snapshot(std::move(forced)), after = std::move(list)](const auto& take) {
        std::ranges::for_each(before, take);
        accounts.each(take);
        std::ranges::for_each(after, take);
    });
}

// Without words only what is not on disk yet has a place that matters, and that counts from where the disk is.
bool operator==(const Core& a, const Core& b) {
    const std::uint64_t from_a = a.m_config.wordless ? a.m_synced_lsn : 0, from_b = b.m_config.wordless ? b.m_synced_lsn : 0;
    const auto same_place = [&](std::uint64_t x, std::uint64_t y) { return x == 0 || y == 0 ? x == y : x - from_a == y - from_b; };
    auto same_instance = [&](const Core::Instance& x, const Core::Instance& y) {
        if (!(x.machine == y.machine) || x.held.size() - x.head != y.held.size() - y.head || x.requests.size() != y.requests.size()) return false;
        for (std::size_t i = 0; i < x.held.size() - x.head; ++i) {
            const auto& p = x.held[x.head + i];
            const auto& q = y.held[y.head + i];
            if (!same_place(p.lsn, q.lsn) || p.reply.has_value() != q.reply.has_value() || !(p.effect == q.effect)) return false;
        }
        return true;
    };
    const bool same_refusals = std::equal(a.m_lazy_refusals.begin(), a.m_lazy_refusals.end(), b.m_lazy_refusals.begin(), b.m_lazy_refusals.end(),
                                          [&](const auto& x, const auto& y) { return same_place(x.first, y.first) && x.second == y.second; });
    if (a.m_config.self != b.m_config.self || a.m_incarnation != b.m_incarnation || a.m_next_lsn - from_a != b.m_next_lsn - from_b || a.m_synced_lsn - from_a != b.m_synced_lsn - from_b ||
        a.m_next_counter != b.m_next_counter || a.m_started != b.m_started || !(a.m_finished == b.m_finished) || !(a.m_ended == b.m_ended) || !(a.m_keys == b.m_keys) || !same_refusals ||
        a.m_order_hash != b.m_order_hash || !(a.m_losses == b.m_losses) || !(a.m_scheduled == b.m_scheduled) || a.m_peers != b.m_peers || a.m_linked != b.m_linked || !(a.m_books == b.m_books) || a.m_instances.size() != b.m_instances.size())
        return false;
    for (const auto& [key, instance] : a.m_instances) {
        const auto other = b.m_instances.find(key);
        if (other == b.m_instances.end() || !same_instance(instance, other->second)) return false;
    }
    return true;
}

std::uint64_t Core::hash() const {
    base::Hasher hasher;
    const std::uint64_t from = m_config.wordless ? m_synced_lsn : 0;
    hasher.add(m_config.self.packed()).add(m_incarnation).add(m_next_lsn - from).add(m_synced_lsn - from).add(m_next_counter).add(m_started ? 1 : 0);
    hasher.add(m_finished.hash()).add(m_ended.hash()).add(m_keys.hash()).add(m_order_hash).add(m_books.hash()).add(m_losses.any() ? m_losses.hash() : 0).add(m_scheduled.size() > 0 ? m_scheduled.hash() : 0);
    std::uint64_t instances = 0;  // order-free: the table is unordered
    for (const auto& [key, instance] : m_instances) {
        base::Hasher one;
        one.add(base::hash_value(key.xid)).add(key.coordinator ? 1 : 0).add(instance.machine ? instance.machine->hash() : 0);
        for (std::size_t i = instance.head; i < instance.held.size(); ++i) one.add(instance.held[i].effect.index()).add(instance.held[i].lsn == 0 ? 0 : instance.held[i].lsn - from);
        instances += one.value();
    }
    return hasher.add(instances).value();
}

}  // namespace indoubt::runtime
