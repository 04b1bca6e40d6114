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
        case MessageKind::prepare: return {"PREPARE", translatable("request for a vote")};
        case MessageKind::vote_yes: return {"YES", translatable("vote YES")};
        case MessageKind::vote_no: return {"NO", translatable("vote NO")};
        case MessageKind::vote_read_only: return {"READ-ONLY", translatable("vote READ-ONLY")};
        case MessageKind::commit: return {"COMMIT", translatable("the decision")};
        case MessageKind::abort: return {"ABORT", translatable("the decision")};
        case MessageKind::ack: return {"ACK", translatable("decision applied and on disk")};
        case MessageKind::inquiry: return {"INQUIRY", translatable("a branch asks for the decision")};
        case MessageKind::undecided: return {"UNDECIDED", translatable("no decision yet")};
        case MessageKind::peer_inquiry: return {"PEER-INQUIRY", translatable("a branch asks another branch for the decision")};
        case MessageKind::peer_answer: return {"PEER-ANSWER", translatable("reply to a PEER-INQUIRY")};
        case MessageKind::pre_commit: return {"PRE-COMMIT", translatable("all voted YES: pre-commit")};
        case MessageKind::pre_commit_ack: return {"PRE-COMMIT-ACK", translatable("pre-commit is on disk")};
        case MessageKind::state_request: return {"STATE-REQUEST", translatable("the backup coordinator requests each branch's state")};
        case MessageKind::state_report: return {"STATE-REPORT", translatable("reply to a PEER-INQUIRY")};
        case MessageKind::move: return {"MOVE", translatable("the backup coordinator requests a pre-commit or pre-abort")};
        case MessageKind::moved: return {"MOVED", translatable("the requested state is on disk")};
        case MessageKind::phase_1a: return {"1A", translatable("a new leader requests promises")};
        case MessageKind::phase_1b: return {"1B", translatable("an acceptor's promise, on disk")};
        case MessageKind::phase_2a: return {"2A", translatable("votes proposed to an acceptor")};
        case MessageKind::phase_2b: return {"2B", translatable("an acceptor has accepted the votes")};
        case MessageKind::phase_2b_all: return {"2B-ALL", translatable("2B, sent to every branch")};
        case MessageKind::learned: return {"LEARNED", translatable("the outcome, sent to another acceptor")};
        case MessageKind::raft_request_vote: return {"RAFT-REQUEST-VOTE", translatable("a candidate requests a vote")};
        case MessageKind::raft_vote: return {"RAFT-VOTE", translatable("a replica grants or denies its vote")};
        case MessageKind::raft_append: return {"RAFT-APPEND", translatable("entries of the replicated log")};
        case MessageKind::raft_append_reply: return {"RAFT-APPEND-REPLY", translatable("a replica reports its log position")};
        case MessageKind::raft_snapshot: return {"RAFT-SNAPSHOT", translatable("a snapshot of the replicated log")};
        case MessageKind::raft_snapshot_reply: return {"RAFT-SNAPSHOT-REPLY", translatable("a replica acknowledges a snapshot")};
        case MessageKind::etcd_open: return {"ETCD-OPEN", translatable("a coordinator registers in etcd")};
        case MessageKind::etcd_append: return {"ETCD-APPEND", translatable("a batch of decisions for etcd")};
        case MessageKind::etcd_read: return {"ETCD-READ", translatable("a coordinator reads decisions")};
        case MessageKind::etcd_close: return {"ETCD-CLOSE", translatable("a coordinator is fenced")};
        case MessageKind::etcd_delete: return {"ETCD-DELETE", translatable("finished decisions are deleted")};
        case MessageKind::etcd_reply: return {"ETCD-REPLY", translatable("etcd answers a request")};
    }
    return {"UNKNOWN"};
}

constexpr Kind about(RecordKind kind) {
    switch (kind) {
        case RecordKind::incarnation: return {"INCARNATION", translatable("a node started")};
        case RecordKind::shape: return {"SHAPE", translatable("the cluster")};
        case RecordKind::account: return {"ACCOUNT", translatable("accounts opened")};
        case RecordKind::begin: return {"BEGIN", translatable("a transaction begins")};
        case RecordKind::prepared: return {"PREPARED", translatable("a YES vote")};
        case RecordKind::refused: return {"REFUSED", translatable("a NO vote")};
        case RecordKind::decision: return {"DECISION", translatable("COMMIT or ABORT")};
        case RecordKind::end: return {"END", translatable("all branches acknowledged")};
        case RecordKind::heuristic: return {"HEURISTIC", translatable("a forced outcome")};
        case RecordKind::damage: return {"DAMAGE", translatable("heuristic damage")};
        case RecordKind::forget: return {"FORGET", translatable("a forced outcome was forgotten")};
        case RecordKind::order: return {"ORDER", translatable("an operator action")};
        case RecordKind::finished: return {"FINISHED", translatable("a finished transaction in a snapshot")};
        case RecordKind::keys: return {"KEYS", translatable("a finished transaction in a snapshot")};
        case RecordKind::counters: return {"COUNTERS", translatable("a safeguard against the loss of a log or a file")};
        case RecordKind::pre_committed: return {"PRE-COMMITTED", translatable("ready to commit")};
        case RecordKind::pre_aborted: return {"PRE-ABORTED", translatable("ready to abort")};
        case RecordKind::elected: return {"ELECTED", translatable("a branch became the backup coordinator")};
        case RecordKind::accepted: return {"ACCEPTED", translatable("votes accepted by an acceptor")};
        case RecordKind::promised: return {"PROMISED", translatable("an acceptor's promise")};
        case RecordKind::raft_term: return {"RAFT-TERM", translatable("a replica's term and vote")};
        case RecordKind::raft_entries: return {"RAFT-ENTRIES", translatable("entries of the replicated log")};
        case RecordKind::raft_snapshot: return {"RAFT-SNAPSHOT", translatable("a snapshot of the replicated log")};
        case RecordKind::account_set: return {"ACCOUNT-SET", translatable("account settings changed")};
        case RecordKind::lost: return {"LOST", translatable("earlier records were lost")};
        case RecordKind::scheduled: return {"PARKED", translatable("a payment was scheduled")};
        case RecordKind::scheduled_over: return {"PARKED-OVER", translatable("a payment left the schedule")};
        case RecordKind::etcd_checkpoint: return {"ETCD-CHECKPOINT", translatable("incarnations with data in etcd")};
        case RecordKind::etcd_write: return {"ETCD-WRITE", translatable("a change in the simulated etcd")};
    }
    return {"UNKNOWN"};
}

constexpr Kind about(EventKind kind) {
    switch (kind) {
        case EventKind::submit: return {translatable("submit"), translatable("a payment is submitted")};
        case EventKind::send: return {translatable("send"), translatable("a message is sent")};
        case EventKind::receive: return {translatable("receive"), translatable("a message is received")};
        case EventKind::drop: return {translatable("drop"), translatable("a message is lost")};
        case EventKind::append: return {translatable("append"), translatable("a record is appended to the log")};
        case EventKind::durable: return {translatable("durable"), translatable("a forced write completed")};
        case EventKind::vote: return {translatable("vote"), translatable("YES, NO or read-only")};
        case EventKind::decide: return {translatable("decide"), translatable("the coordinator decides")};
        case EventKind::apply: return {translatable("apply"), translatable("a branch posts a leg")};
        case EventKind::undo: return {translatable("undo"), translatable("holds are released without posting")};
        case EventKind::lock: return {translatable("lock"), translatable("an account is locked")};
        case EventKind::unlock: return {translatable("unlock"), translatable("an account is unlocked")};
        case EventKind::wait: return {translatable("wait"), translatable("a branch waits for a lock")};
        case EventKind::timer: return {translatable("timer"), translatable("a timer fires")};
        case EventKind::crash: return {translatable("crash"), translatable("a node crashes")};
        case EventKind::restart: return {translatable("restart"), translatable("a node restarts")};
        case EventKind::elect: return {translatable("elect"), translatable("a leader is elected")};
        case EventKind::fault_on: return {translatable("fault-on"), translatable("a fault is injected")};
        case EventKind::fault_off: return {translatable("fault-off"), translatable("a fault is removed")};
        case EventKind::order: return {translatable("order"), translatable("an operator action")};
        case EventKind::approval: return {translatable("approval"), translatable("four-eyes approval")};
        case EventKind::heuristic: return {translatable("heuristic"), translatable("an outcome is forced at a branch")};
        case EventKind::damage: return {translatable("damage"), translatable("a forced outcome contradicts the decision")};
        case EventKind::forget: return {translatable("forget"), translatable("a forced outcome is forgotten")};
        case EventKind::balance: return {translatable("balance"), translatable("account balances at this point")};
        case EventKind::end: return {translatable("end"), translatable("the coordinator ends the transaction")};
        case EventKind::answer: return {translatable("answer"), translatable("the client receives the result")};
        case EventKind::sync: return {translatable("sync"), translatable("a batch of records is written to disk")};
        case EventKind::suspend: return {translatable("suspend"), translatable("a node is suspended")};
        case EventKind::resume: return {translatable("resume"), translatable("a node resumes")};
        case EventKind::hold: return {translatable("hold"), translatable("a message is held back")};
        case EventKind::release: return {translatable("release"), translatable("a held message is released")};
        case EventKind::gap: return {translatable("gap"), translatable("events are missing")};
        case EventKind::note: return {translatable("note"), translatable("an informational note")};
        case EventKind::ask: return {translatable("ask"), translatable("an in-doubt branch asks for the decision")};
        case EventKind::refuse: return {translatable("refuse"), translatable("a request is rejected")};
    }
    return {"unknown"};
}

constexpr Kind about(Refusal refusal) {
    switch (refusal) {
        case Refusal::none: return {translatable("none")};
        case Refusal::insufficient_funds: return {translatable("insufficient funds")};
        case Refusal::unknown_account: return {translatable("unknown account")};
        case Refusal::wrong_currency: return {translatable("wrong currency")};
        case Refusal::over_limit: return {translatable("over limit")};
        case Refusal::lock_timeout: return {translatable("lock timeout")};
        case Refusal::wrong_incarnation: return {translatable("restarted since")};
        case Refusal::already_finished: return {translatable("already finished")};
        case Refusal::asked_to_refuse: return {translatable("asked to refuse")};
        case Refusal::balance_overflow: return {translatable("balance overflow")};
        case Refusal::injected: return {translatable("injected")};
        case Refusal::timeout: return {translatable("timeout")};
        case Refusal::operator_order: return {translatable("operator order")};
        case Refusal::coordinator_restart: return {translatable("coordinator restart")};
        case Refusal::too_many_waiters: return {translatable("too many waiters")};
        case Refusal::not_leader: return {translatable("not the leader")};
        case Refusal::deposed: return {translatable("deposed")};
        case Refusal::terminated: return {translatable("terminated")};
        case Refusal::paid_before: return {translatable("paid before")};
        case Refusal::suspected_duplicate: return {translatable("suspected duplicate")};
        case Refusal::bank_unclear: return {translatable("bank unclear")};
        case Refusal::account_closed: return {translatable("account closed")};
        case Refusal::account_frozen: return {translatable("account frozen")};
        case Refusal::over_ceiling: return {translatable("above the ceiling")};
        case Refusal::over_day_limit: return {translatable("above the day's limit")};
        case Refusal::type_not_allowed: return {translatable("type not allowed")};
        case Refusal::over_cap: return {translatable("above the bank's cap")};
        case Refusal::beyond_rest: return {translatable("beyond what is left")};
        case Refusal::accounts_error: return {translatable("external accounts error")};
        case Refusal::declined: return {translatable("declined by the bank")};
        case Refusal::risk_control: return {translatable("not permitted")};
        case Refusal::cancelled: return {translatable("cancelled")};
    }
    return {"unknown"};
}

constexpr Kind about(Knowledge knowledge) {
    switch (knowledge) {
        case Knowledge::unknown: return {translatable("unknown")};
        case Knowledge::prepared: return {translatable("prepared")};
        case Knowledge::refused: return {translatable("refused")};
        case Knowledge::committed: return {translatable("committed")};
        case Knowledge::aborted: return {translatable("aborted")};
        case Knowledge::not_voted: return {translatable("not voted")};
        case Knowledge::pre_committed: return {translatable("pre-committed")};
        case Knowledge::pre_aborted: return {translatable("pre-aborted")};
    }
    return {"unknown"};
}

constexpr Kind about(ParkedEnd end) {
    switch (end) {
        case ParkedEnd::none: return {translatable("waiting")};
        case ParkedEnd::started: return {translatable("started")};
        case ParkedEnd::refused: return {translatable("refused")};
        case ParkedEnd::withdrawn: return {translatable("withdrawn")};
        case ParkedEnd::expired: return {translatable("expired")};
    }
    return {"unknown"};
}

constexpr Kind about(ParkingReason reason) {
    switch (reason) {
        case ParkingReason::dated: return {"dated"};
        case ParkingReason::queued: return {"queued"};
        case ParkingReason::review: return {"review"};
        case ParkingReason::risk: return {"risk"};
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
static_assert(ends_at<ParkingReason>(parking_reasons));

}  // namespace

std::string_view word(MessageKind kind) { return about(kind).word; }
std::string_view word(RecordKind kind) { return about(kind).word; }
std::string_view word(EventKind kind) { return about(kind).word; }
std::string_view word(Refusal refusal) { return about(refusal).word; }
std::string_view word(Knowledge knowledge) { return about(knowledge).word; }
std::string_view word(ParkedEnd end) { return about(end).word; }
std::string_view word(ParkingReason reason) { return about(reason).word; }
std::string_view meaning(MessageKind kind) { return about(kind).meaning; }
std::string_view meaning(RecordKind kind) { return about(kind).meaning; }
std::string_view meaning(EventKind kind) { return about(kind).meaning; }

std::string_view word(LegKind kind) {
    switch (kind) {
        case LegKind::debit: return translatable("debit");
        case LegKind::credit: return translatable("credit");
        case LegKind::fee: return translatable("fee");
        case LegKind::check: return translatable("check");
        case LegKind::own_out: return translatable("own-out");
        case LegKind::own_in: return translatable("own-in");
    }
    return "unknown";
}

std::string_view word(AccountKind kind) {
    switch (kind) {
        case AccountKind::current: return translatable("current");
        case AccountKind::wallet: return translatable("wallet");
        case AccountKind::loan: return translatable("loan");
        case AccountKind::own: return translatable("own");
        case AccountKind::outside: return translatable("outside");
        case AccountKind::settlement: return translatable("settlement");
        case AccountKind::mirror: return translatable("mirror");
    }
    return "unknown";
}

std::string_view word(AccountState state) {
    switch (state) {
        case AccountState::open: return translatable("open");
        case AccountState::no_payments_out: return translatable("no payments out");
        case AccountState::frozen: return translatable("frozen");
        case AccountState::closing: return translatable("closing");
        case AccountState::closed: return translatable("closed");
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
        case Heuristic::none: return translatable("none");
        case Heuristic::commit: return translatable("commit");
        case Heuristic::rollback: return translatable("rollback");
        case Heuristic::mixed: return translatable("mixed");
        case Heuristic::hazard: return translatable("hazard");
    }
    return "unknown";
}

std::string_view word(ClusterShape::Role role) {
    switch (role) {
        case ClusterShape::by_place: return "by place";
        case ClusterShape::manager: return "manager";
        case ClusterShape::participant: return "participant";
        case ClusterShape::both: return "both";
        case ClusterShape::store: return "store";
    }
    return "unknown";
}

std::string_view word(OrderKind kind) {
    switch (kind) {
        case OrderKind::abort: return translatable("abort");
        case OrderKind::force_commit: return translatable("force COMMIT");
        case OrderKind::force_rollback: return translatable("force ROLLBACK");
        case OrderKind::forget: return translatable("forget");
        case OrderKind::retry: return translatable("retry");
        case OrderKind::refuse: return translatable("refuse");
        case OrderKind::deliver: return translatable("deliver");
        case OrderKind::note: return translatable("note");
        case OrderKind::claim: return translatable("claim");
        case OrderKind::unmask: return translatable("unmask");
        case OrderKind::release_claim: return translatable("release claim");
        case OrderKind::approve_request: return translatable("approve");
        case OrderKind::decline_request: return translatable("decline");
        case OrderKind::deliver_commit: return translatable("deliver COMMIT");
        case OrderKind::deliver_abort: return translatable("deliver ABORT");
        case OrderKind::compensate: return translatable("compensate");
    }
    return "unknown";
}

std::string word(const Record& record) {
    switch (record.kind) {
        case RecordKind::decision: return std::string(word(record.outcome));
        case RecordKind::heuristic: return record.outcome == Outcome::commit ? "HEURISTIC COMMIT" : "HEURISTIC ROLLBACK";
        default: return record.kind == RecordKind::counters && record.safeguard ? "SAFEGUARD" : std::string(word(record.kind));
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
