// SPDX-License-Identifier: GPL-3.0-or-later
// Connects the branches of a participant to its external accounts. The accounts act first and the log follows: PREPARED is written after
// their YES, and an outcome after they have booked it. A record therefore means the same as with the built-in ledger. A crash in between
// leaves an orphan, which Recover finds, or a branch in doubt, which learns the decision again and repeats the call.
#include <algorithm>
#include <utility>

#include "base/check.h"
#include "engine/commit/lock_order.h"
#include "engine/runtime/core.h"
#include "events/compensation.h"

namespace indoubt::runtime {

using events::EventKind;
using events::NoteTopic;
using events::Outcome;
using events::Refusal;
using events::Vote;
using ports::AccountsMethod;
using AccountsStep = ExternalAccounts::Step;

namespace {

events::Note accounts_note(NoteTopic topic, Text text, Outcome outcome = Outcome::none) {
    events::Note note;
    note.topic = topic;
    note.text = std::move(text);
    note.outcome = outcome;
    return note;
}

// When no vote arrives, only this timer lets a queued payment go on.
OutTimer queue_timer(const Xid& xid, const CoreConfig& config) {
    return {xid, true, commit::TimerKind::lock, config.lock_timeout_ms / 2 + 1, false};
}

}  // namespace

void Core::order_locks(const Xid& xid, commit::Begin& begin, std::uint64_t token, Outputs& outputs) {
    begin.ordered = commit::sort_by_lock_order(*m_config.shape, *begin.payment, begin.enrolled);
    if (begin.ordered == 0) return;
    std::vector<NodeId> nodes(begin.ordered);
    for (std::size_t i = 0; i < nodes.size(); ++i) nodes[i] = begin.enrolled[i].node;
    begin.queued = !m_vote_queue.enter(xid, std::move(nodes), queue_time());
    if (begin.queued) outputs.push_back({queue_timer(xid, m_config), 0, token});
}

void Core::admit_queued(std::uint64_t token, Outputs& outputs) {
    if (m_vote_queue.empty() || std::exchange(m_admitting, true)) return;  // A branch at this node can vote before run() returns.
    while (const auto xid = m_vote_queue.admit_next(queue_time())) {
        outputs.push_back({OutCancelTimer{*xid, true, commit::TimerKind::lock}, 0, token});
        run({*xid, true}, commit::Told{commit::ToldKind::admitted, {}}, token, outputs);
    }
    m_admitting = false;
}

void Core::recheck_queued(const Xid& xid, std::uint64_t token, Outputs& outputs) {
    admit_queued(token, outputs);
    if (m_vote_queue.is_queued(xid)) outputs.push_back({queue_timer(xid, m_config), 0, token});
}

void Core::prepare_externally(const Xid& xid, const events::PaymentPtr& payment, std::uint64_t token, Outputs& outputs) {
    ExternalAccounts& accounts = *m_books.external();
    // Waiting for a timeout would keep the locks of the payment's other branches.
    if (const auto& outage = accounts.outage())
        return run({xid, false}, commit::LocalVote{Vote::no, Refusal::accounts_error, *outage}, token, outputs);
    if (accounts.find(xid))
        return run({xid, false}, commit::LocalVote{Vote::no, Refusal::already_finished, msg("this transaction has already finished here")},
                   token, outputs);
    outputs.push_back({accounts.prepare(xid, payment, token), 0, token});
}

// Handles Apply and Undo. A branch that has voted YES is booked by now, so only its events remain.
void Core::settle_externally(const Xid& xid, const Instance& instance, Outcome outcome, std::uint64_t token, Outputs& outputs) {
    if (!instance.records.empty() && events::compensates(*instance.records.back()))
        return observe_legs(xid, EventKind::apply, *instance.records.back()->payment, token, outputs);
    for (const auto& record : instance.records) {
        if (record->kind != events::RecordKind::prepared) continue;
        observe_legs(xid, outcome == Outcome::commit ? EventKind::apply : EventKind::undo, *record->payment, token, outputs);
        return observe_legs(xid, EventKind::unlock, *record->payment, token, outputs);
    }
    if (auto* branch = m_books.external()->find(xid); branch && branch->step == AccountsStep::preparing)
        branch->step = AccountsStep::abandoned;
}

// Without an outcome, it compensates the branch.
void Core::book_externally(const Xid& xid, const Instance& instance, Outcome outcome, std::uint64_t token, Outputs& outputs) {
    if (outcome != Outcome::none) {
        if (instance.machine->phase() != commit::Phase::prepared) return;  // Recover has meanwhile reported its end.
        return outputs.push_back({m_books.external()->end(xid, outcome, AccountsStep::booking, token), instance.released_by, token});
    }
    ports::AccountsCall call{AccountsMethod::book, xid};
    for (const auto& record : instance.records) {
        if (record->payment) call.payment = record->payment;
        if (record->kind == events::RecordKind::damage) call.compensates = record->outcome;
    }
    call.payment = std::make_shared<const events::Payment>(events::compensation_of(*call.payment, m_config.self, call.compensates));
    outputs.push_back({std::move(call), instance.released_by, token});
}

// A crash before the record leaves the damage open. The accounts book an id only once, so the operator can repeat the action.
void Core::on_compensated(const ports::AccountsAnswer& answer, Outputs& outputs) {
    const Key key{answer.xid, false};
    ForcedAnswer asked = std::move(m_forced_answers.extract(answer.xid).mapped());
    const std::string here = m_config.self.name();
    if (answer.unsupported)
        asked.answer.reject(base::failed_precondition(
            msg("the service of %1 does not implement Book; correct the balances there, and then forget the branch", here)));
    else if (answer.failed)
        asked.answer.reject(base::unavailable(
            msg("the external accounts of %1 have not confirmed the compensation: %2. Compensate again; it is booked at most once", here,
                answer.text)));
    else if (answer.refusal != Refusal::none)
        asked.answer.reject(base::failed_precondition(msg("nothing was posted at %1: %2", here, answer.text)));
    if (asked.answer.code != base::ErrorCode::ok) return outputs.push_back({std::move(asked.answer), 0, asked.token});
    run(key, commit::Order{commit::OrderKind::compensate, asked.note, 0, {}}, asked.token, outputs);
    m_instances.at(key).held.emplace_back(std::move(asked.answer), asked.token);  // behind the forced record
}

void Core::observe_legs(const Xid& xid, EventKind kind, const events::Payment& payment, std::uint64_t token, Outputs& outputs) {
    for (const events::Leg& leg : payment.legs) {
        if (!leg.moves_money() && (kind == EventKind::apply || kind == EventKind::undo)) continue;
        events::Note note = accounts_note(NoteTopic::external_account, {});
        note.account = leg.name();
        note.leg = leg.kind;
        note.amount = {kind == EventKind::apply ? leg.signed_minor() : leg.amount.minor, leg.amount.currency};
        observe(xid, kind, std::move(note), m_instances.at({xid, false}).released_by, token, outputs);
    }
}

void Core::recover_accounts(Outputs& outputs) {
    if (!m_books.external()) return;
    for (auto& call : m_books.external()->recover()) outputs.push_back({std::move(call)});
}

void Core::on_accounts_wait(const ports::AccountsWait& wait, Outputs& outputs) {
    const auto* branch = m_books.external()->find(wait.xid);
    if (!branch || branch->step != AccountsStep::preparing) return;
    events::Note note = accounts_note(NoteTopic::accounts_waiting, wait.text);
    note.account = wait.account;
    note.other = wait.blocker;
    observe(wait.xid, wait.blocker.empty() ? EventKind::note : EventKind::wait, std::move(note), 0, branch->token, outputs);
}

void Core::on_accounts_answer(const ports::AccountsAnswer& answer, Outputs& outputs) {
    ExternalAccounts& accounts = *m_books.external();
    if (answer.failed) accounts.call_failed();
    if (answer.method == AccountsMethod::recover) return on_recovered(answer, outputs);
    if (answer.method == AccountsMethod::book) return on_compensated(answer, outputs);
    auto* branch = accounts.find(answer.xid);
    INDOUBT_CHECK(branch, "the accounts port answers each call once");
    if (answer.method == AccountsMethod::prepare) return on_prepared(answer, outputs);
    INDOUBT_CHECK(answer.failed || answer.outcome != Outcome::none, "the accounts port reports a reply without an outcome as a failure");

    if (branch->step != AccountsStep::booking) {
        if (answer.failed && branch->step == AccountsStep::orphaned) report_orphan(answer.xid, answer.text, outputs);
        if (!answer.failed && (branch->step == AccountsStep::orphaned || answer.outcome != branch->outcome)) {
            const Text text = msg("the external accounts still had a branch of %1, which has now ended with %2", answer.xid.text(),
                                  events::word(answer.outcome));
            observe({}, EventKind::note, accounts_note(NoteTopic::none, text), 0, 0, outputs);
        }
        return accounts.forget(answer.xid);
    }
    if (!answer.failed) return on_booked(answer.xid, answer.outcome, outputs);

    branch->step = AccountsStep::failed;
    if (std::exchange(branch->reported, true)) return;
    observe(answer.xid, EventKind::note, accounts_note(NoteTopic::accounts_waiting, answer.text, branch->outcome), 0, branch->token,
            outputs);
    if (auto forced = m_forced_answers.extract(answer.xid)) {
        forced.mapped().answer.reject(base::unavailable(
            msg("the external accounts of %1 have not confirmed the forced outcome, and %1 will retry until it restarts: %2",
                m_config.self.name(), answer.text)));
        outputs.push_back({std::move(forced.mapped().answer), 0, branch->token});
    }
}

void Core::on_prepared(const ports::AccountsAnswer& answer, Outputs& outputs) {
    ExternalAccounts& accounts = *m_books.external();
    const ExternalAccounts::Branch branch = *accounts.find(answer.xid);
    // The branch may have aborted while its Undo still waits for a forced write.
    const commit::Machine* machine = instance(answer.xid, false);
    const bool awaited = branch.step == AccountsStep::preparing && machine && machine->phase() == commit::Phase::active;
    commit::LocalVote vote{Vote::no, answer.failed ? Refusal::accounts_error : answer.refusal, answer.text};
    if (vote.refusal == Refusal::none)
        vote = {std::ranges::any_of(branch.payment->legs, &events::Leg::moves_money) ? Vote::yes : Vote::read_only};

    if (awaited && vote.vote == Vote::yes) {
        accounts.find(answer.xid)->step = AccountsStep::prepared;
        observe_legs(answer.xid, EventKind::lock, *branch.payment, branch.token, outputs);
    } else if (answer.failed || vote.vote != Vote::no) {
        outputs.push_back({accounts.end(answer.xid, Outcome::abort, AccountsStep::releasing, branch.token), 0, branch.token});
    } else {
        accounts.forget(answer.xid);
    }
    if (awaited) run({answer.xid, false}, vote, branch.token, outputs);
}

void Core::on_booked(const Xid& xid, Outcome outcome, Outputs& outputs) {
    const Key key{xid, false};
    const std::uint64_t token = m_books.external()->find(xid)->token;
    m_books.external()->forget(xid);
    run(key, commit::Booked{outcome}, token, outputs);
    auto forced = m_forced_answers.extract(xid);
    if (!forced) return;
    if (forced.mapped().outcome != outcome)
        forced.mapped().answer.reject(base::failed_precondition(
            msg("the external accounts of %1 had already ended this branch with %2", m_config.self.name(), events::word(outcome))));
    m_instances.at(key).held.emplace_back(std::move(forced.mapped().answer), token);  // behind the HEURISTIC record
    release(key, outputs);
}

void Core::on_recovered(const ports::AccountsAnswer& answer, Outputs& outputs) {
    ExternalAccounts& accounts = *m_books.external();
    // An error text may change with every retry, but the end of a comparison with the log must be published.
    const bool compared = answer.mismatch && accounts.outage() != answer.text;
    if (answer.failed != accounts.outage().has_value() || compared)
        observe({}, EventKind::note,
                answer.failed ? accounts_note(NoteTopic::accounts_unavailable, answer.text)
                              : accounts_note(NoteTopic::accounts_available, msg("the external accounts are available again")),
                0, 0, outputs);
    for (const ports::AccountsBranch& listed : accounts.recovered(answer)) {
        if (listed.xid.cluster != m_config.shape->tag()) continue;
        const auto* branch = accounts.find(listed.xid);
        if (listed.outcome == Outcome::none && !branch) end_orphan(listed.xid, outputs);
        // Only an expected branch can have been ended by hand. An earlier incarnation may have ended any other.
        if (listed.outcome != Outcome::none && branch && branch->step == AccountsStep::prepared)
            on_booked(listed.xid, listed.outcome, outputs);
    }
}

void Core::end_orphan(const Xid& xid, Outputs& outputs) {
    const auto* open = records(xid, false);
    const bool heuristic = open ? std::ranges::count(*open, events::RecordKind::heuristic, &events::Record::kind) > 0
                                : m_finished.heuristic(xid) != events::Heuristic::none;
    // That outcome may have come from the wrong database, and an operator may have corrected the balances since. Neither call is safe.
    if (heuristic) return report_orphan(xid, msg("the log already has a heuristic outcome for it"), outputs);
    if (open) return;  // It is in doubt, or about to finish.
    const events::Knowledge known = m_finished.knowledge(xid);
    if (known == events::Knowledge::unknown && m_losses.cover(xid, m_config.self)) {
        if (!m_losses.open()) report_orphan(xid, msg("the node has lost its records of that period"), outputs);
        return;
    }
    // Without a PREPARED record no YES has left this node, so the payment cannot have committed with this branch.
    const Outcome outcome = known == events::Knowledge::committed ? Outcome::commit : Outcome::abort;
    auto call = m_books.external()->end(xid, outcome, AccountsStep::orphaned, 0);
    call.orphan = known == events::Knowledge::unknown;
    outputs.push_back({std::move(call)});
}

void Core::report_orphan(const Xid& xid, const Text& why, Outputs& outputs) {
    if (!m_books.external()->first_report(xid)) return;
    const Text text =
        msg("the branch of %1 is left prepared in the external accounts: %2. If it stays prepared, check the payment's outcome "
            "and end the branch there",
            xid.text(), why);
    observe({}, EventKind::note, accounts_note(NoteTopic::none, text), 0, 0, outputs);
}

}  // namespace indoubt::runtime
