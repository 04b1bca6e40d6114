// SPDX-License-Identifier: GPL-3.0-or-later
// Every word of the schema in one place: screens, the filter language, fault rules, goldens and the command line show exactly these.
// A value without a word does not compile.
#include "events/kinds.h"
#include "events/order.h"

#pragma GCC diagnostic push
#pragma GCC diagnostic error "-Wswitch"

namespace indoubt::events {

namespace {

struct Kind {
    std::string_view word, meaning = {};
};

constexpr Kind about(MessageKind kind) {
    switch (kind) {
        case MessageKind::prepare: return {"PREPARE", "can you commit?"};
        case MessageKind::vote_yes: return {"YES", "vote YES"};
        case MessageKind::vote_no: return {"NO", "vote NO"};
        case MessageKind::vote_read_only: return {"READ-ONLY", "vote READ-ONLY"};
        case MessageKind::commit: return {"COMMIT", "the decision"};
        case MessageKind::abort: return {"ABORT", "the decision"};
        case MessageKind::ack: return {"ACK", "done, on disk"};
        case MessageKind::inquiry: return {"INQUIRY", "what became of it?"};
        case MessageKind::undecided: return {"UNDECIDED", "no decision yet"};
        case MessageKind::peer_inquiry: return {"PEER-INQUIRY", "a branch asks a branch"};
        case MessageKind::peer_answer: return {"PEER-ANSWER", "and is told"};
        case MessageKind::pre_commit: return {"PRE-COMMIT", "all said YES: get ready to commit"};
        case MessageKind::pre_commit_ack: return {"PRE-COMMIT-ACK", "ready to commit, on disk"};
        case MessageKind::state_request: return {"STATE-REQUEST", "a branch that took over asks how others stand"};
        case MessageKind::state_report: return {"STATE-REPORT", "and is told"};
        case MessageKind::move: return {"MOVE", "a branch that took over says what to get ready for"};
        case MessageKind::moved: return {"MOVED", "ready for it, on disk"};
        case MessageKind::phase_1a: return {"1A", "a manager that takes over asks for promises"};
        case MessageKind::phase_1b: return {"1B", "an acceptor promises, on disk"};
        case MessageKind::phase_2a: return {"2A", "votes for an acceptor to keep"};
        case MessageKind::phase_2b: return {"2B", "an acceptor keeps them"};
        case MessageKind::phase_2b_all: return {"2B-ALL", "the same, told to every branch"};
        case MessageKind::learned: return {"LEARNED", "a manager tells another the outcome"};
        case MessageKind::raft_request_vote: return {"RAFT-REQUEST-VOTE", "a replica wants to lead"};
        case MessageKind::raft_vote: return {"RAFT-VOTE", "and is given its vote, or not"};
        case MessageKind::raft_append: return {"RAFT-APPEND", "entries of the replicated log"};
        case MessageKind::raft_append_reply: return {"RAFT-APPEND-REPLY", "how far a replica has them"};
        case MessageKind::raft_snapshot: return {"RAFT-SNAPSHOT", "what the replicated log comes to"};
        case MessageKind::raft_snapshot_reply: return {"RAFT-SNAPSHOT-REPLY", "a replica has it"};
    }
    return {"UNKNOWN"};
}

constexpr Kind about(RecordKind kind) {
    switch (kind) {
        case RecordKind::incarnation: return {"INCARNATION", "a start of a node"};
        case RecordKind::shape: return {"SHAPE", "the cluster"};
        case RecordKind::account: return {"ACCOUNT", "accounts opened"};
        case RecordKind::begin: return {"BEGIN", "a transaction begins"};
        case RecordKind::prepared: return {"PREPARED", "a YES on disk"};
        case RecordKind::refused: return {"REFUSED", "a NO on disk"};
        case RecordKind::decision: return {"DECISION", "COMMIT or ABORT"};
        case RecordKind::end: return {"END", "all acknowledged"};
        case RecordKind::heuristic: return {"HEURISTIC", "a branch forced"};
        case RecordKind::damage: return {"DAMAGE", "a contradiction"};
        case RecordKind::forget: return {"FORGET", "a forced branch dropped"};
        case RecordKind::order: return {"ORDER", "an operator's order"};
        case RecordKind::finished: return {"FINISHED", "of a snapshot"};
        case RecordKind::keys: return {"KEYS", "of a snapshot"};
        case RecordKind::counters: return {"COUNTERS", "of a snapshot"};
        case RecordKind::pre_committed: return {"PRE-COMMITTED", "ready to commit"};
        case RecordKind::pre_aborted: return {"PRE-ABORTED", "ready to abort"};
        case RecordKind::elected: return {"ELECTED", "a branch has taken over"};
        case RecordKind::accepted: return {"ACCEPTED", "votes that an acceptor keeps"};
        case RecordKind::promised: return {"PROMISED", "what an acceptor promised"};
        case RecordKind::raft_term: return {"RAFT-TERM", "whom a replica voted for"};
        case RecordKind::raft_entries: return {"RAFT-ENTRIES", "entries of the replicated log"};
        case RecordKind::raft_snapshot: return {"RAFT-SNAPSHOT", "what the replicated log comes to"};
        case RecordKind::account_set: return {"ACCOUNT-SET", "settings of accounts changed"};
        case RecordKind::lost: return {"LOST", "earlier records are gone"};
        case RecordKind::scheduled: return {"PARKED", "a payment waits for its day"};
        case RecordKind::scheduled_over: return {"PARKED-OVER", "it waits no more"};
    }
    return {"UNKNOWN"};
}

constexpr Kind about(EventKind kind) {
    switch (kind) {
        case EventKind::submit: return {"submit", "a payment comes in"};
        case EventKind::send: return {"send", "a message leaves"};
        case EventKind::receive: return {"receive", "a message arrives"};
        case EventKind::drop: return {"drop", "a message is lost"};
        case EventKind::append: return {"append", "a record joins the log"};
        case EventKind::durable: return {"durable", "a forced write returned"};
        case EventKind::vote: return {"vote", "YES, NO or read-only"};
        case EventKind::decide: return {"decide", "the coordinator settles"};
        case EventKind::apply: return {"apply", "a branch changes its ledger"};
        case EventKind::undo: return {"undo", "holds are released, nothing posted"};
        case EventKind::lock: return {"lock", "an account is taken"};
        case EventKind::unlock: return {"unlock", "an account is free again"};
        case EventKind::wait: return {"wait", "a branch queues behind a lock"};
        case EventKind::timer: return {"timer", "a timer fires"};
        case EventKind::crash: return {"crash", "a node dies"};
        case EventKind::restart: return {"restart", "a node returns"};
        case EventKind::elect: return {"elect", "a leader is chosen"};
        case EventKind::fault_on: return {"fault-on", "a fault rule begins"};
        case EventKind::fault_off: return {"fault-off", "a fault rule ends"};
        case EventKind::order: return {"order", "an operator orders"};
        case EventKind::approval: return {"approval", "a second person agrees"};
        case EventKind::heuristic: return {"heuristic", "a branch is forced"};
        case EventKind::damage: return {"damage", "a forced branch contradicts"};
        case EventKind::forget: return {"forget", "a forced branch is dropped"};
        case EventKind::balance: return {"balance", "accounts as of here"};
        case EventKind::end: return {"end", "the coordinator forgets"};
        case EventKind::answer: return {"answer", "the client gets its answer"};
        case EventKind::sync: return {"sync", "a group of records is on disk"};
        case EventKind::suspend: return {"suspend", "a node is paused"};
        case EventKind::resume: return {"resume", "a node goes on"};
        case EventKind::hold: return {"hold", "a message is held back"};
        case EventKind::release: return {"release", "a held message goes on"};
        case EventKind::gap: return {"gap", "events are missing"};
        case EventKind::note: return {"note", "a remark"};
        case EventKind::ask: return {"ask", "a branch in doubt asks"};
        case EventKind::refuse: return {"refuse", "turned away before it began"};
    }
    return {"unknown"};
}

constexpr Kind about(Refusal refusal) {
    switch (refusal) {
        case Refusal::none: return {"none"};
        case Refusal::insufficient_funds: return {"insufficient funds"};
        case Refusal::unknown_account: return {"unknown account"};
        case Refusal::wrong_currency: return {"wrong currency"};
        case Refusal::over_limit: return {"over limit"};
        case Refusal::lock_timeout: return {"lock timeout"};
        case Refusal::wrong_incarnation: return {"restarted since"};
        case Refusal::already_finished: return {"already finished"};
        case Refusal::asked_to_refuse: return {"asked to refuse"};
        case Refusal::balance_overflow: return {"balance overflow"};
        case Refusal::injected: return {"injected"};
        case Refusal::timeout: return {"timeout"};
        case Refusal::operator_order: return {"operator order"};
        case Refusal::coordinator_restart: return {"coordinator restart"};
        case Refusal::too_many_waiters: return {"too many waiters"};
        case Refusal::not_leader: return {"not the leader"};
        case Refusal::deposed: return {"deposed"};
        case Refusal::terminated: return {"terminated"};
        case Refusal::paid_before: return {"paid before"};
        case Refusal::suspected_duplicate: return {"suspected duplicate"};
        case Refusal::bank_unclear: return {"bank unclear"};
        case Refusal::account_closed: return {"account closed"};
        case Refusal::account_frozen: return {"account frozen"};
        case Refusal::over_ceiling: return {"above the ceiling"};
        case Refusal::over_day_limit: return {"above the day's limit"};
        case Refusal::type_not_allowed: return {"type not allowed"};
        case Refusal::over_cap: return {"above the bank's cap"};
        case Refusal::beyond_rest: return {"beyond what is left"};
    }
    return {"unknown"};
}

constexpr Kind about(Knowledge knowledge) {
    switch (knowledge) {
        case Knowledge::unknown: return {"unknown"};
        case Knowledge::prepared: return {"prepared"};
        case Knowledge::refused: return {"refused"};
        case Knowledge::committed: return {"committed"};
        case Knowledge::aborted: return {"aborted"};
        case Knowledge::not_voted: return {"not voted"};
        case Knowledge::pre_committed: return {"pre-committed"};
        case Knowledge::pre_aborted: return {"pre-aborted"};
    }
    return {"unknown"};
}

constexpr Kind about(ParkedEnd end) {
    switch (end) {
        case ParkedEnd::none: return {"waiting"};
        case ParkedEnd::started: return {"started"};
        case ParkedEnd::refused: return {"refused"};
        case ParkedEnd::withdrawn: return {"withdrawn"};
        case ParkedEnd::expired: return {"expired"};
    }
    return {"unknown"};
}

// Whether `most`, as the headers have it, is the last value.
template <class E>
constexpr bool ends_at(int most) {
    const std::string_view unknown = about(E{255}).word;
    return about(static_cast<E>(most)).word != unknown && about(static_cast<E>(most + 1)).word == unknown;
}
static_assert(ends_at<MessageKind>(message_kinds) && ends_at<RecordKind>(record_kinds) && ends_at<EventKind>(event_kinds));
static_assert(ends_at<Refusal>(refusal_kinds) && ends_at<Knowledge>(knowledge_kinds) && ends_at<ParkedEnd>(scheduled_ends));

}  // namespace

std::string_view word(MessageKind kind) { return about(kind).word; }
std::string_view word(RecordKind kind) { return about(kind).word; }
std::string_view word(EventKind kind) { return about(kind).word; }
std::string_view word(Refusal refusal) { return about(refusal).word; }
std::string_view word(Knowledge knowledge) { return about(knowledge).word; }
std::string_view word(ParkedEnd end) { return about(end).word; }
std::string_view meaning(MessageKind kind) { return about(kind).meaning; }
std::string_view meaning(RecordKind kind) { return about(kind).meaning; }
std::string_view meaning(EventKind kind) { return about(kind).meaning; }

std::string_view word(LegKind kind) {
    switch (kind) {
        case LegKind::debit: return "debit";
        case LegKind::credit: return "credit";
        case LegKind::fee: return "fee";
        case LegKind::check: return "check";
        case LegKind::own_out: return "own-out";
        case LegKind::own_in: return "own-in";
    }
    return "unknown";
}

std::string_view word(AccountKind kind) {
    switch (kind) {  // translated: lists of accounts show them
        case AccountKind::current: return "current";
        case AccountKind::wallet: return "wallet";
        case AccountKind::loan: return "loan";
        case AccountKind::own: return "own";
        case AccountKind::outside: return "outside";
        case AccountKind::settlement: return "settlement";
        case AccountKind::mirror: return "mirror";
    }
    return "unknown";
}

std::string_view word(AccountState state) {
    switch (state) {  // translated: lists of accounts show them
        case AccountState::open: return "open";
        case AccountState::no_payments_out: return "no payments out";
        case AccountState::frozen: return "frozen";
        case AccountState::closing: return "closing";
        case AccountState::closed: return "closed";
    }
    return "unknown";
}

std::string_view word(Vote vote) {
    switch (vote) {
        case Vote::none: return "none";
        case Vote::yes: return "YES";
        case Vote::no: return "NO";
        case Vote::read_only: return "READ-ONLY";
    }
    return "unknown";
}

std::string_view word(Outcome outcome) {
    switch (outcome) {
        case Outcome::none: return "none";
        case Outcome::commit: return "COMMIT";
        case Outcome::abort: return "ABORT";
    }
    return "unknown";
}

std::string_view word(Heuristic heuristic) {
    switch (heuristic) {
        case Heuristic::none: return "none";
        case Heuristic::commit: return "commit";
        case Heuristic::rollback: return "rollback";
        case Heuristic::mixed: return "mixed";
        case Heuristic::hazard: return "hazard";
    }
    return "unknown";
}

std::string_view word(ClusterShape::Role role) {  // untranslated: only the JSON of events has them
    switch (role) {
        case ClusterShape::by_place: return "by place";
        case ClusterShape::manager: return "manager";
        case ClusterShape::participant: return "participant";
        case ClusterShape::both: return "both";
    }
    return "unknown";
}

std::string_view word(OrderKind kind) {
    switch (kind) {
        case OrderKind::abort: return "abort";
        case OrderKind::force_commit: return "force COMMIT";
        case OrderKind::force_rollback: return "force ROLLBACK";
        case OrderKind::forget: return "forget";
        case OrderKind::retry: return "retry";
        case OrderKind::refuse: return "refuse";
        case OrderKind::deliver: return "deliver";
        case OrderKind::note: return "note";
        case OrderKind::claim: return "claim";
        case OrderKind::unmask: return "unmask";
        case OrderKind::release_claim: return "release claim";
        case OrderKind::approve_request: return "approve";
        case OrderKind::decline_request: return "decline";
        case OrderKind::deliver_commit: return "deliver COMMIT";
        case OrderKind::deliver_abort: return "deliver ABORT";
        case OrderKind::compensate: return "compensate";
    }
    return "unknown";
}

std::string word(const Record& record) {
    switch (record.kind) {
        case RecordKind::decision: return std::string(word(record.outcome));
        case RecordKind::heuristic: return record.outcome == Outcome::commit ? "HEURISTIC COMMIT" : "HEURISTIC ROLLBACK";
        default: return std::string(word(record.kind));
    }
}

std::vector<std::string> record_words() {
    std::vector<std::string> words;
    Record record;
    for (int kind = 1; kind <= record_kinds; ++kind)
        for (const Outcome outcome : {Outcome::commit, Outcome::abort}) {
            record.kind = static_cast<RecordKind>(kind);
            record.outcome = outcome;
            if (std::string said = word(record); words.empty() || words.back() != said) words.push_back(std::move(said));
        }
    return words;
}

}  // namespace indoubt::events

#pragma GCC diagnostic pop
