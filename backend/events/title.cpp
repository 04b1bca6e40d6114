// SPDX-License-Identifier: GPL-3.0-or-later
// One line of words for one event. Accounts are masked here: titles go into logs, exports and presentations.
#include "events/event.h"
#include "events/notes.h"
#include "events/lock_blockers.h"

namespace indoubt::events {

namespace {

// The word of an event's kind, and what follows it, if anything.
Text titled(EventKind kind, const Text& tail = {}) {
    if (tail.empty()) return base::term(word(kind));
    switch (kind) {
        case EventKind::durable: return msg("durable %1", tail);
        case EventKind::crash: return msg("crash %1", tail);
        case EventKind::restart: return msg("restart %1", tail);
        case EventKind::suspend: return msg("suspend %1", tail);
        case EventKind::resume: return msg("resume %1", tail);
        case EventKind::elect: return msg("elect %1", tail);
        case EventKind::fault_on: return msg("fault-on %1", tail);
        case EventKind::fault_off: return msg("fault-off %1", tail);
        case EventKind::ask: return msg("ask %1", tail);
        case EventKind::note: return msg("note %1", tail);
        default: return base::term(word(kind)) + " " + tail;
    }
}

Text titled_data(EventKind kind, std::string_view data) { return titled(kind, base::verbatim(data)); }

Text with_detail(const Text& line, const Text& detail) { return detail.empty() ? line : msg("%1: %2", line, detail); }

Text by_actor(const Text& line, const OperatorNote* order) {
    if (!order) return line;
    constexpr const char* traffic = translatable("morning traffic");  // It opens the sample accounts, and is not a user's name.
    return order->actor == traffic ? msg("%1 by %2", line, base::term(traffic)) : msg("%1 by %2", line, order->actor);
}

Text refusal_words(const Note& note) { return note.text.empty() && note.refusal != Refusal::none ? base::term(word(note.refusal)) : note.text; }

Text entries_words(const Agreement& says, std::uint64_t first) {
    std::vector<Text> named;
    for (std::size_t i = 0; i < says.entries.size() && i < 3; ++i) {
        const LogEntry& entry = says.entries[i];
        named.push_back(base::verbatim(std::to_string(first + i) + " " + (entry.xid.empty() ? "no-op" : (entry.end ? "END " : "COMMIT ") + entry.xid.short_text())));
    }
    return says.entries.size() > 3 ? msg("%1 and %2 more", base::join(named), says.entries.size() - 3) : base::join(named);
}

// What a replica of the decision log says, in a few words.
Text group_words(MessageKind kind, const Agreement& says) {
    switch (kind) {
        case MessageKind::raft_request_vote: return says.granted ? msg("pre-vote for term %1", says.ballot) : Text();
        case MessageKind::raft_vote:
            if (says.attempt == 1) return says.granted ? msg("pre-vote granted") : msg("pre-vote denied");
            return says.granted ? msg("granted in term %1", says.ballot) : msg("denied in term %1", says.ballot);
        case MessageKind::raft_append: return says.entries.empty() ? msg("committed up to %1", says.committed) : entries_words(says, says.index + 1);
        case MessageKind::raft_append_reply:
            if (says.attempt == 1) return msg("leader probe");
            return says.granted ? msg("log matches up to %1", says.index) : msg("log mismatch, retry after %1", says.index);
        case MessageKind::raft_snapshot: return says.granted ? msg("used idempotency keys") : msg("up to %1", says.index);
        case MessageKind::raft_snapshot_reply: return says.attempt == 2 ? msg("idempotency keys stored") : msg("log matches up to %1", says.index);
        default: return {};
    }
}

Text record_head(EventKind kind, const Record& record) {
    if (!record.agreement || record.kind != RecordKind::raft_term) return titled_data(kind, word(record));
    const Text line = titled_data(kind, word(record) + " " + std::to_string(record.agreement->ballot));
    return record.node.empty() ? line : msg("%1, %2", line, msg("votes for %1", record.node.name()));
}

Text transfer_words(const Event& event, const Message& message) {
    const std::string_view what = word(message.kind);
    const auto peer_or = [&](NodeId node) { return (event.peer.empty() ? node : event.peer).name(); };
    switch (event.kind) {
        case EventKind::send: return msg("send %1 to %2", what, peer_or(message.to));
        case EventKind::receive: return msg("receive %1 from %2", what, peer_or(message.from));
        case EventKind::hold: return msg("hold %1 from %2", what, peer_or(message.from));
        case EventKind::release: return msg("release %1 from %2", what, peer_or(message.from));
        default: return msg("%1 %2 to %3", titled(event.kind), what, peer_or(message.to));
    }
}

// The fields are those of engine/commit/etcd/store.cpp.
Text etcd_words(const Message& message) {
    if (!message.text.empty() || message.enrolled.empty() || !message.agreement) return message.text;
    const Agreement& body = *message.agreement;
    const std::string head = message.enrolled.front().node.name() + "." + std::to_string(message.enrolled.front().incarnation);
    if (message.kind == MessageKind::etcd_append) return msg("%1, batch %2", head, body.index);
    if (message.kind != MessageKind::etcd_reply || body.attempt == static_cast<std::uint64_t>(MessageKind::etcd_delete)) return base::verbatim(head);
    if (message.knowledge == Knowledge::unknown) return msg("%1 is missing", head);
    return body.granted ? msg("%1 is open at batch %2", head, body.everywhere) : msg("%1 is closed at batch %2", head, body.everywhere);
}

Text message_head(const Event& event, const Message& message) {
    const Text line = transfer_words(event, message);
    if (is_etcd(message.kind)) return with_detail(line, etcd_words(message));
    if (message.kind == MessageKind::peer_answer) return with_detail(line, base::term(word(message.knowledge)));
    const Agreement* says = message.agreement.get();
    return says && message.kind == MessageKind::raft_request_vote && !says->granted ? msg("%1 in term %2", line, says->ballot) : line;
}

Text message_title(const Event& event, const Message& message) {
    Text line = with_detail(message_head(event, message), raft_detail(event));
    if (message.presumed) line = msg("%1, presumed", line);
    return message.repeat ? msg("%1, again", line) : line;
}

Text record_title(const Event& event, const Record& record) {
    if (event.kind == EventKind::balance)
        return record.accounts.size() == 1 ? msg("balance of 1 account") : msg("balance of %1 accounts", record.accounts.size());
    const Text line = with_detail(record_head(event.kind, record), raft_detail(event));
    if (record.kind != RecordKind::order || !record.order) return by_actor(line, record.order.get());
    const OperatorNote order = as_given(*record.order);
    return with_detail(msg("%1: %2 by %3", line, order.action, order.actor), order.reason);
}

Text note_title(const Event& event, const Note& note) {
    const EventKind kind = event.kind;
    const auto and_money = [&](const Text& line) { return note.amount.currency.empty() ? line : line + " " + base::text(note.amount, true); };
    if (note.topic == NoteTopic::accounts_unavailable) return with_detail(msg("external accounts unavailable"), note.text);
    if (note.topic == NoteTopic::accounts_available) return msg("external accounts available");
    if (note.topic == NoteTopic::accounts_waiting)
        return with_detail(note.outcome == Outcome::none ? msg("wait for external accounts") : msg("wait to book %1", word(note.outcome)), note.text);
    switch (kind) {
        case EventKind::submit: return note.payment ? titled_data(kind, best_reference(*note.payment)) : titled(kind, note.text);
        case EventKind::vote: return with_detail(titled_data(kind, word(note.vote)), refusal_words(note));
        case EventKind::decide: return with_detail(titled_data(kind, word(note.outcome)), refusal_words(note));
        case EventKind::answer:  // the commit path stores its word without an id
            return with_detail(titled_data(kind, word(note.outcome)), base::term(note.text.english()));
        case EventKind::apply: return and_money(titled_data(kind, mask_account(note.account)));
        case EventKind::undo:
        case EventKind::lock:
        case EventKind::unlock: return titled_data(kind, mask_account(note.account));
        case EventKind::wait: return msg("%1 behind %2", titled_data(kind, mask_account(note.account)), text(lock_blockers(note)));
        case EventKind::heuristic: return titled_data(kind, note.outcome == Outcome::commit ? "COMMIT" : "ROLLBACK");
        case EventKind::damage: return msg("%1, the decision is %2", and_money(titled(kind)), word(note.outcome));
        case EventKind::sync: return note.count == 1 ? msg("sync of 1 record") : msg("sync of %1 records", note.count);
        case EventKind::order: {
            if (!note.order) return titled(kind, note.text);
            const OperatorNote order = as_given(*note.order);
            return with_detail(msg("%1 by %2", order.action, order.actor), order.reason);
        }
        case EventKind::fault_on:
        case EventKind::fault_off: return by_actor(titled(kind, base::fault_rule(note.text.english())), note.order.get());
        case EventKind::refuse:
            if (note.count == 0) return with_detail(msg("rejected"), refusal_words(note));
            return note.count == 1 ? msg("1 payment was rejected: %1", note.text) : msg("%1 payments were rejected: %2", note.count, note.text);
        case EventKind::gap:
            if (note.text.empty()) return note.count == 1 ? msg("gap of 1 event") : msg("gap of %1 events", note.count);
            return note.count == 1 ? msg("gap of 1 event %1", note.text) : msg("gap of %1 events %2", note.count, note.text);
        case EventKind::note: return titled(kind, note.text.substr(0, note.text.english().find('\n')));  // an older server report has further lines
        default: return titled(kind, note.text);
    }
}

}  // namespace

Text title(const Event& event) {
    if (const Message* message = event.message()) return message_title(event, *message);
    if (const Record* record = event.record()) return record_title(event, *record);
    if (event.kind == EventKind::heuristic && event.note() && !event.note()->order) return msg("%1, ended outside Indoubt", note_title(event, *event.note()));
    return event.note() ? note_title(event, *event.note()) : titled(event.kind);
}

Text short_title(const Event& event) {
    if (const Message* message = event.message()) return message_head(event, *message);
    if (const Record* record = event.record(); record && record->agreement) return record_head(event.kind, *record);
    if (!event.note()) return title(event);
    Note note = *event.note();
    const Text action = event.kind == EventKind::order && note.order ? as_given(*note.order).action : Text();
    if (!action.empty()) return action == note.text ? msg("operator action") : action;
    note.text.clear();
    note.refusal = Refusal::none;
    note.order = nullptr;
    return note_title(event, note);
}

Text raft_detail(const Event& event) {
    if (const Message* message = event.message(); message && message->agreement) return group_words(message->kind, *message->agreement);
    const Record* record = event.record();
    if (!record || !record->agreement) return {};
    if (record->kind == RecordKind::raft_entries) return entries_words(*record->agreement, record->agreement->index);
    return record->kind == RecordKind::raft_snapshot ? msg("up to %1", record->agreement->index) : Text();
}

Text stored_name(const std::string& name) {
    const std::string last = name.substr(name.rfind(' ') + 1);
    for (const Text& own : {msg("Coordinator"), msg("Decision store"), msg("this program"), msg("Manager %1", last), msg("Participant %1", last), msg("Local sandbox"), msg("Local %1", base::term(last))})
        if (own == name) return own;
    return base::verbatim(name);
}

}  // namespace indoubt::events
