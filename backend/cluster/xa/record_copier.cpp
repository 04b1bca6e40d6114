// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/record_copier.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "cluster/xa/xid.h"
#include "events/listed_branch.h"
#include "events/notes.h"
#include "view/fold/xa.h"

namespace indoubt::cluster {

namespace {

using events::NoteKind;
using events::OrderKind;
using events::Outcome;
using events::RecordKind;
using recovery::BranchState;
using recovery::Resolution;
using BranchInLog = LoggedTransaction::Branch;
using EntryKind = recovery::Entry::Kind;

constexpr std::size_t entries_per_copy = 1000;

Outcome outcome_of(Resolution resolution) { return resolution == Resolution::commit ? Outcome::commit : Outcome::abort; }
OrderKind forcing(Outcome outcome) { return outcome == Outcome::commit ? OrderKind::force_commit : OrderKind::force_rollback; }
OrderKind delivering(Outcome outcome) { return outcome == Outcome::commit ? OrderKind::deliver_commit : OrderKind::deliver_abort; }

RecordedId recorded_id(const recovery::Entry& entry) { return {entry.id, entry.use}; }

bool is_open_at(const recovery::Transaction& transaction, const std::string& server) {
    return std::ranges::any_of(transaction.branches, [&](const recovery::Branch& branch) {
        return branch.server == server && branch.state != BranchState::committed && branch.state != BranchState::rolled_back;
    });
}

// The API has one row type for both kinds of transaction, and these are the released values of its fields.
events::PaymentPtr row_fields(const databases::Maker& maker) {
    auto fields = std::make_shared<events::Payment>();
    fields->refs.reference = maker.global.empty() ? "(no name)" : maker.global;
    fields->debtor.name = std::string(databases::name(maker.manager));
    if (fields->debtor.name.empty()) fields->debtor.name = "an application";
    if (!maker.instance.empty()) fields->debtor.name += ", " + maker.instance;
    const databases::Keeping kept = databases::keeping(maker);
    fields->remark = kept.where + "\n" + kept.absent + "\n" + kept.by_itself;
    return fields;
}

events::Record prepared_record(const recovery::Transaction& transaction, const std::string& server, base::NodeId node) {
    events::Record record;
    record.kind = RecordKind::prepared;
    record.enrolled = {{node, true, 1}};
    record.payment = row_fields(transaction.maker);
    for (const recovery::Branch& branch : transaction.branches) {
        if (branch.server != server) continue;
        const databases::Branch& listed = branch.listed;
        // MariaDB and MySQL keep no time, so their branches get the age that `branches list` shows.
        const std::int64_t since_ns = (listed.prepared_ms != 0 ? listed.prepared_ms : transaction.since_ms) * 1'000'000;
        if (record.at_ns == 0 || since_ns < record.at_ns) record.at_ns = since_ns;
        record.bytes += bytes_of(
            events::ListedBranch{branch.identity, listed.database, listed.owner, std::to_string(listed.transaction), listed.listed});
    }
    return record;
}

events::Record record_with_note(RecordKind kind, const base::Xid& xid, const events::OperatorNote& note, std::string mark) {
    events::Record record;
    record.kind = kind;
    record.xid = xid;
    record.idempotency_key = std::move(mark);
    record.order = std::make_shared<const events::OperatorNote>(note);
    return record;
}

events::Record decision_record(const base::Xid& xid, Outcome outcome, const events::OperatorNote& by, std::string mark) {
    events::Record record = record_with_note(RecordKind::decision, xid, by, std::move(mark));
    record.coordinator = true;
    record.outcome = outcome;
    record.text = by.reason;
    return record;
}

events::Record order_record(base::NodeId node, const base::Xid& xid, const events::OperatorNote& note, std::string mark) {
    events::Record record = record_with_note(RecordKind::order, xid, note, std::move(mark));
    record.coordinator = node == view::xa_node;
    return record;
}

// Only an operator's decision has an action, and that of a transaction manager is in the manager's name.
events::OperatorNote with_source(events::OperatorNote note, const recovery::Entry& decided, const base::Xid& xid) {
    if (decided.source == recovery::Decision::Source::person) return note;
    note.action.clear();
    if (decided.source == recovery::Decision::Source::server) return note;
    note.actor = xid.coordinator.name();
    note.facts.manager_log = {outcome_of(*decided.resolution), decided.log};
    return note;
}

// `backup verify` compares the finding in a note with its sentence, and knows only the released sentence.
events::OperatorNote advice_note(const recovery::Entry& advised, const base::Xid& xid) {
    events::NoteFacts facts{.kind = NoteKind::remark, .comment = advised.by.reason, .manager_log = {.place = advised.log}};
    const events::OperatorNote by{xid.coordinator.name(), {}, {}, {}, {}};
    if (!events::facts_match_sentences(events::with_facts(by, facts))) facts.manager_log = {};
    return events::with_facts(by, facts);
}

}  // namespace

base::Result<> RecordCopier::start(const std::vector<events::Event>& history) {
    m_shape = m_logs.shape();
    std::map<std::string, const events::Event*> unrecorded;  // by Entry::key
    for (const events::Event& event : history) {
        m_logged.learn(event);
        if (!event.xid.empty() && !m_logged.has_mark(event.record()->idempotency_key))
            unrecorded.emplace(entry_key(m_shape.identity, event.node, event.lsn), &event);
    }
    // The entries that were taken over from these logs tell which transaction each inherited XID stands for.
    for (std::int64_t after = 0; !unrecorded.empty();) {
        const auto entries = m_record.entries_after(after, entries_per_copy);
        if (!entries) return entries.error();
        if (entries->empty()) break;
        for (const Entry& entry : *entries)
            if (const auto known = unrecorded.extract(entry.key)) m_logged.bind(known.mapped()->xid, recorded_id(entry));
        after = entries->back().sequence;
    }
    for (const auto& [key, event] : unrecorded)
        if (const auto* logged = m_logged.find(event->xid); logged && !logged->inherited) m_notes_to_record.push_back(*event);
    std::ranges::sort(m_notes_to_record, {}, &events::Event::hlc);
    for (;;) {
        const auto more = copy_some();
        if (!more) return more.error();
        if (!*more) return log_missed_ends();
    }
}

base::Result<bool> RecordCopier::copy_some() {
    static_cast<void>(copy_notes_back());  // a record that cannot be written can still be read
    const auto entries = m_record.entries_after(m_position, entries_per_copy);
    if (!entries) return entries.error();
    if (entries->empty()) return false;
    std::map<RecordedId, Transaction> transactions;
    for (const Entry& entry : *entries) {
        if (transactions.contains(recorded_id(entry))) continue;
        auto found = m_record.find(entry.id, entry.use);
        if (!found && found.error().code != base::ErrorCode::not_found) return found.error();
        if (found) transactions.emplace(recorded_id(entry), std::move(*found));
    }
    // The logs reach the disk independently, so the branches are committed before any record that refers to them.
    for (const Entry& entry : *entries)
        if (const auto found = transactions.find(recorded_id(entry)); found != transactions.end())
            if (auto written = log_branches(found->second, entry); !written) return written.error();
    if (auto written = m_logs.commit(); !written) return written.error();
    const std::string own_key = "log:" + std::to_string(m_shape.identity) + ':';
    for (const Entry& entry : *entries)
        if (const auto found = transactions.find(recorded_id(entry)); found != transactions.end() && !entry.key.starts_with(own_key))
            log_entry(found->second, entry);
    if (auto written = m_logs.commit(); !written) return written.error();
    m_position = entries->back().sequence;
    return true;
}

// A takeover merges two data directories, so the record may know more than its entries have told these logs.
base::Result<> RecordCopier::log_missed_ends() {
    std::vector<Transaction> transactions;
    for (const RecordedId& recorded : m_logged.open())
        if (auto found = m_record.find(recorded.id, recorded.use)) transactions.push_back(std::move(*found));
    if (const auto newer = m_record.entries_after(m_position, 1); !newer || !newer->empty()) return base::Ok{};  // they come first
    for (const Transaction& transaction : transactions) {
        for (const base::Xid& xid : m_logged.xids_of({transaction.id, transaction.use})) log_missed_decision(transaction, xid);
        for (const recovery::Branch& branch : transaction.branches)
            log_end(transaction, {.at_ms = branch.ended_ms, .id = transaction.id, .use = transaction.use, .server = branch.server});
    }
    return m_logs.commit();
}

base::Result<> RecordCopier::follow_moves(const recovery::Snapshot& snapshot) {
    for (const Transaction& listed : snapshot.transactions) {
        const RecordedId recorded{listed.id, listed.use};
        const auto is_logged = [&](const recovery::Branch& branch) {
            const auto node = m_logs.node_of(branch.server);
            return !node || xid_at(recorded, *node);
        };
        if (m_logged.xids_of(recorded).empty() || std::ranges::all_of(listed.branches, is_logged)) continue;
        if (const auto now = m_record.find(listed.id, listed.use); now && now->open())
            if (auto written = log_branches(*now, {.id = listed.id, .use = listed.use}); !written) return written;
    }
    return m_logs.commit();
}

base::Result<> RecordCopier::log_branches(const Transaction& transaction, const Entry& entry) {
    const RecordedId recorded = recorded_id(entry);
    std::map<std::string, base::NodeId> nodes;
    for (const recovery::Branch& branch : transaction.branches) {
        const auto node = m_logs.node_of(branch.server);
        if (!node) return node.error();
        nodes.emplace(branch.server, *node);
        if (const auto xid = m_logged.inherited(*node, branch.listed)) m_logged.bind(*xid, recorded);
    }
    for (const auto& [server, node] : nodes) {
        const auto known = xid_at(recorded, node);
        if (known && (m_logged.at(*known).has(node, BranchInLog::prepared) || !is_open_at(transaction, server))) continue;
        // A finished XID is never opened again.
        const std::vector<base::Xid> xids = m_logged.xids_of(recorded);
        const bool joins = !xids.empty() && m_logged.at(xids.back()).open() && !m_logged.at(xids.back()).branches.contains(node);
        events::Record record = prepared_record(transaction, server, node);
        record.xid = joins ? xids.back() : new_xid(transaction);
        record.protocol = m_shape.protocol;
        record.idempotency_key = copy_mark({.id = entry.id, .use = entry.use});
        m_logged.learn(m_logs.append(node, std::move(record)));
    }
    return base::Ok{};
}

base::Xid RecordCopier::new_xid(const Transaction& transaction) const {
    base::Xid xid{base::NodeId::of(databases::node_name(transaction.maker.manager)), transaction.use, xid_counter_of(transaction.id),
                  m_shape.tag()};
    if (!view::is_xa(xid) || m_logs.find(xid.coordinator)) xid.coordinator = view::unknown_manager;  // a server had that name first
    while (m_logged.find(xid)) ++xid.incarnation;
    return xid;
}

std::optional<base::Xid> RecordCopier::xid_at(const RecordedId& recorded, base::NodeId node) const {
    std::optional<base::Xid> latest;
    for (const base::Xid& xid : m_logged.xids_of(recorded))
        if (m_logged.at(xid).branches.contains(node)) latest = xid;
    return latest;
}

void RecordCopier::log_entry(const Transaction& transaction, const Entry& entry) {
    const std::vector<base::Xid> xids = m_logged.xids_of(recorded_id(entry));
    if (entry.kind == EntryKind::found) {
        if (xids.size() > 1) log_missed_decision(transaction, xids.back());
    } else if (entry.kind == EntryKind::decided) {
        log_decision(entry);
    } else if (entry.kind == EntryKind::ended && entry.resolution) {
        log_end(transaction, entry);
    } else if (entry.kind == EntryKind::repaired) {
        log_repair(entry);
    } else {
        log_note(entry);
    }
}

void RecordCopier::log_decision(const Entry& entry) {
    if (!entry.resolution || m_logged.has_mark(copy_mark(entry))) return;
    const Outcome outcome = outcome_of(*entry.resolution);
    const events::OperatorNote note = note_for(entry, forcing(outcome));
    for (const base::Xid& xid : m_logged.xids_of(recorded_id(entry)))
        if (m_logged.at(xid).open())
            m_logged.learn(m_logs.append(view::xa_node, decision_record(xid, outcome, with_source(note, entry, xid), copy_mark(entry))));
}

// For an XID that did not exist when the decision was copied.
void RecordCopier::log_missed_decision(const Transaction& transaction, const base::Xid& xid) {
    if (!transaction.decision || !m_logged.at(xid).open()) return;
    const Outcome outcome = outcome_of(transaction.decision->resolution);
    if (m_logged.at(xid).decision == outcome) return;
    const recovery::Decision& decision = *transaction.decision;
    const Entry entry{.id = transaction.id,
                      .use = transaction.use,
                      .resolution = decision.resolution,
                      .by = decision.by,
                      .source = decision.source,
                      .log = decision.log};
    const events::OperatorNote note = with_source(note_for(entry, forcing(outcome)), entry, xid);
    m_logged.learn(m_logs.append(view::xa_node, decision_record(xid, outcome, note, copy_mark(entry))));
}

// The API shows one branch for each server, so it ends with the last of that server's branches.
void RecordCopier::log_end(const Transaction& transaction, const Entry& entry) {
    const auto node = m_logs.node_of(entry.server);
    const auto xid = node ? xid_at(recorded_id(entry), *node) : std::nullopt;
    if (xid && m_logged.at(*xid).has(*node, BranchInLog::prepared) && !is_open_at(transaction, entry.server))
        log_branch_end(transaction, entry, *xid, *node);
    if (!transaction.open()) log_moved_ends(transaction, entry);
}

// A branch that has moved is still shown at its first server, and ends there with the transaction.
void RecordCopier::log_moved_ends(const Transaction& transaction, const Entry& entry) {
    for (const base::Xid& xid : m_logged.xids_of(recorded_id(entry)))
        for (const auto& [node, state] : m_logged.at(xid).branches) {
            const std::string server = m_logs.server_of(node);
            if (state != BranchInLog::prepared || std::ranges::count(transaction.branches, server, &recovery::Branch::server) > 0) continue;
            const Entry moved{
                .id = entry.id, .use = entry.use, .server = server, .by = {server, msg("the branch had moved to another server")}};
            log_branch_end(transaction, moved, xid, node);
        }
}

void RecordCopier::log_branch_end(const Transaction& transaction, const Entry& entry, const base::Xid& xid, base::NodeId node) {
    log_missed_decision(transaction, xid);
    const Outcome decision = m_logged.at(xid).decision;
    if (decision == Outcome::none) return;
    if (entry.stated && outcome_of(*entry.resolution) == decision) {
        events::OperatorNote stated = note_for(entry, forcing(decision));
        stated.facts.unconfirmed_at = node;
        stated.reason += events::unconfirmed_suffix(node);
        log(view::xa_node, decision_record(xid, decision, stated, copy_mark(entry, 1)));
    }
    events::Record end;
    end.kind = RecordKind::decision;
    end.xid = xid;
    end.protocol = m_shape.protocol;
    end.outcome = decision;
    if (std::ranges::count(transaction.against(), entry.server) > 0) {
        events::Record forced = end;
        forced.kind = RecordKind::heuristic;
        forced.outcome = decision == Outcome::commit ? Outcome::abort : Outcome::commit;
        forced.heuristic = end.heuristic = decision == Outcome::commit ? events::Heuristic::rollback : events::Heuristic::commit;
        forced.order = std::make_shared<const events::OperatorNote>(note_for(entry, forcing(forced.outcome)));
        forced.idempotency_key = copy_mark(entry, 3);
        log_order(node, xid, copy_mark(entry, 2), *forced.order);
        log(node, std::move(forced));
        end.kind = RecordKind::damage;
    } else {
        end.proof_lsn = m_logged.at(xid).decision_lsn;
        end.node = view::xa_node;
    }
    log_order(node, xid, copy_mark(entry, 4), note_for(entry, delivering(decision)));
    end.idempotency_key = copy_mark(entry, 5);
    log(node, std::move(end));
}

void RecordCopier::log_repair(const Entry& entry) {
    const events::OperatorNote note = note_for(entry, OrderKind::forget);
    int part = 0;
    for (const base::Xid& xid : m_logged.xids_of(recorded_id(entry)))
        for (const auto& [node, state] : m_logged.at(xid).branches) {
            const std::string order_mark = copy_mark(entry, part++), mark = copy_mark(entry, part++);
            if (state != BranchInLog::damaged) continue;
            log_order(node, xid, order_mark, note);
            log(node, record_with_note(RecordKind::forget, xid, note, mark));
        }
}

void RecordCopier::log_note(const Entry& entry) {
    const base::Xid xid = m_logged.xids_of(recorded_id(entry)).back();
    events::OperatorNote note = note_for(entry, OrderKind::note);
    events::NoteFacts facts{.kind = NoteKind::remark, .comment = entry.by.reason};
    base::NodeId node = view::xa_node;
    if (entry.kind == EntryKind::advised) return log_order(node, xid, copy_mark(entry), advice_note(entry, xid));
    if (entry.kind == EntryKind::ended) {
        if (const auto at = m_logs.node_of(entry.server)) node = *at;
        facts.comment = msg("%1. Look at its data there, and say how it ended", entry.by.reason);
    } else if (entry.kind == EntryKind::claimed) {
        facts.kind = NoteKind::claim;
        if (m_logged.at(xid).claimed_by != note.actor) facts.previous_owner = m_logged.at(xid).claimed_by;
    } else if (entry.kind == EntryKind::released) {
        facts.kind = NoteKind::release;
        facts.previous_owner = note.actor;
    } else if (entry.kind == EntryKind::refused) {
        OrderKind action = entry.resolution ? forcing(outcome_of(*entry.resolution)) : OrderKind::deliver;
        if (is_acting(entry)) {
            action = events::asked_for(m_acting->kind);
            if (!note.idempotency_key.empty()) note.idempotency_key.insert(0, "refused/");
            m_rejections.emplace(xid, note.actor, note.idempotency_key);
        }
        facts.kind = NoteKind::rejection;
        facts.rejection.action = base::term(events::word(action));
    }
    log_order(node, xid, copy_mark(entry), events::with_facts(std::move(note), std::move(facts)));
}

bool RecordCopier::is_acting(const Entry& entry) const {
    return m_acting && m_acting->transaction == recorded_id(entry) && m_acting->note.actor == entry.by.actor;
}

events::OperatorNote RecordCopier::note_for(const Entry& entry, OrderKind action) const {
    events::OperatorNote note{entry.by.actor.empty() ? entry.server : entry.by.actor, entry.by.reason, entry.by.ticket, {}, {}};
    note.facts = {.kind = NoteKind::action, .comment = entry.by.reason};
    if (is_acting(entry)) note = m_acting->note;
    note.action = base::term(events::word(action));
    return note;
}

void RecordCopier::log_order(base::NodeId node, const base::Xid& xid, const std::string& mark, const events::OperatorNote& note) {
    log(node, order_record(node, xid, note, mark));
}

void RecordCopier::log(base::NodeId node, events::Record record) {
    if (!m_logged.has_mark(record.idempotency_key)) m_logged.learn(m_logs.append(node, std::move(record)));
}

base::Result<> RecordCopier::write_note(base::NodeId node, const base::Xid& xid, const events::OperatorNote& note) {
    if (events::is_refused(note) && m_rejections.erase({xid, note.actor, note.idempotency_key}) > 0) return base::Ok{};
    const events::Event event = m_logs.append(node, order_record(node, xid, note, {}));
    if (auto written = m_logs.commit(); !written) return written;
    m_logged.learn(event);
    m_notes_to_record.push_back(event);
    static_cast<void>(copy_notes_back());  // the note is safe in the log, and the next copy tries again
    return base::Ok{};
}

base::Result<> RecordCopier::copy_notes_back() {
    for (; !m_notes_to_record.empty(); m_notes_to_record.erase(m_notes_to_record.begin())) {
        const events::Event& event = m_notes_to_record.front();
        const LoggedTransaction* logged = m_logged.find(event.xid);
        if (!logged || !logged->recorded || !event.record()->order || !events::only_annotates(event.record()->order->facts.kind)) continue;
        const events::OperatorNote note = events::as_given(*event.record()->order);
        const NoteKind kind = note.facts.kind;
        const Entry entry{.at_ms = event.at_ns / 1'000'000,
                          .kind = kind == NoteKind::remark  ? EntryKind::note
                                  : kind == NoteKind::claim ? EntryKind::claimed
                                                            : EntryKind::released,
                          .id = logged->recorded->id,
                          .use = logged->recorded->use,
                          .by = {note.actor, note.reason, note.ticket},
                          .key = entry_key(m_shape.identity, event.node, event.lsn)};
        if (kind == NoteKind::remark && note.reason.empty()) continue;  // it only sets a reminder
        const auto added = m_record.add(entry);
        const auto code = added ? base::ErrorCode::ok : added.error().code;
        const bool is_final = added || code == base::ErrorCode::invalid_argument || code == base::ErrorCode::not_found ||
                              code == base::ErrorCode::failed_precondition;
        if (!is_final) return added;
    }
    return base::Ok{};
}

}  // namespace indoubt::cluster
