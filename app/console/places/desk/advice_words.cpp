// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/advice_words.h"

#include <algorithm>

#include "view/advice/remedy.h"
#include "places/desk/case_facts.h"
#include "places/desk/words.h"
#include "events/order.h"
#include "events/stake.h"
#include "feed/text/customer_words.h"
#include "view/advice/evidence.h"
#include "feed/text/discrepancy.h"
#include "feed/text/localized.h"
#include "feed/queries/vote_time.h"
#include "view/advice/closing.h"
#include "view/advice/payment_advice.h"
#include "view/advice/whole_outcome.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/accounts/external.h"
#include "view/fold/node_names.h"
#include "view/queries/payment_status.h"
#include "view/queries/same_payer.h"
#include "view/fold/causes/why.h"
#include "view/fold/causes/reachability.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/xa.h"

namespace indoubt::console::desk {

using commit::Ground;
using commit::Verdict;
using feed::nodeTitle;
using feed::qs;
using widgets::Markup;

namespace {

// A payment keeps its branches in the order of enrolment, which differs from that of the timeline's lanes.
std::vector<view::Branch> inLaneOrder(const view::Transaction& t) {
    std::vector<view::Branch> branches = t.branches;
    std::ranges::sort(branches, {}, &view::Branch::node);
    return branches;
}

AdviceAction deliver(const commit::Advice& advice, bool commits) {
    const int count = static_cast<int>(advice.to_tell.size());
    return {Act::Deliver, count == 1 ? tr("Deliver %1 to 1 branch").arg(commits ? tr("COMMIT") : tr("ROLLBACK")) : tr("Deliver %1 to %2 branches").arg(commits ? tr("COMMIT") : tr("ROLLBACK")).arg(count), advice.node};
}

// Who is down answers nobody and hears nothing. Each of them may be the one that knows, or that has to be told.
void offerStart(AdviceWords& words, const view::View& view, const std::vector<base::NodeId>& nodes, bool faultsAllowed) {
    if (!faultsAllowed) return;
    for (const auto node : nodes)
        if (!view::is_unreachable(view, node)) words.actions << AdviceAction{Act::Restart, startLabel(view, node), node};
}

// A coordinator that is not there answers nobody, and nobody can read its log. Branches that cooperate ask each other, too.
void offerAsking(AdviceWords& words, const view::View& view, const view::Transaction& t) {
    if (t.protocol.cooperative || advice::reached(view, t.xid.coordinator))
        words.actions << AdviceAction{Act::AskCoordinator, tr("Ask %1 now").arg(qs(t.xid.coordinator.name())), t.xid.coordinator};
}

Markup atStake(const events::Sums& stake) { return stake.empty() ? Markup() : Markup::of(tr(" <b>%1 at risk.</b>"), feed::amountsText(stake)); }

AdviceAction askAgain(const view::Transaction& t) { return {Act::AskCoordinator, tr("Retry now"), t.xid.coordinator}; }
AdviceAction tellWhenSettled(const view::Transaction& t) { return {Act::TellMe, tr("Notify me when resolved"), t.xid.coordinator}; }

// Others keep the decision too, and too few of them can be reached: one more of them would do, whichever it is.
void fillOutOfReach(AdviceWords& words, const view::View& view, const view::Transaction& t, const commit::Advice& advice, bool faultsAllowed) {
    offerStart(words, view, advice::all_to_start(view, advice), faultsAllowed);
    words.actions << askAgain(t) << tellWhenSettled(t);
    words.rule = tr("In this protocol a majority decides, not %1 alone. The unreachable nodes may form a majority and may have decided "
                    "either way.").arg(qs(t.xid.coordinator.name()));
}

// Waiting helps only where a branch is away that may know.
void fillLost(AdviceWords& words, const view::View& view, const view::Transaction& t, const commit::Advice& advice, bool faultsAllowed) {
    if (advice.would_settle.empty()) words.settles = feed::ended(tr("an operator's decision, applied to every branch"));
    offerStart(words, view, advice::all_to_start(view, advice), faultsAllowed);
    words.actions << tellWhenSettled(t);
    words.rule = tr("A missing record proves an abort only if the coordinator's log is intact. The reply that the client received may "
                    "show the decision.");
}

// No decision will ever come, and money does not add up.
void fillApart(AdviceWords& words, const view::View& view, const view::Transaction& t) {
    words.glyph = theme::Glyph::Damage;
    words.title = tr("Conflicting forced outcomes");
    for (const auto& branch : inLaneOrder(t)) {
        if (!t.payment || branch.heuristic == events::Heuristic::none) continue;
        const bool commits = branch.heuristic == events::Heuristic::commit;
        words.reason.add((commits ? tr("%1 has posted %2.") : tr("%1 has not posted %2.")).arg(nodeTitle(view, branch.node), feed::amountsText(events::stake_of(*t.payment, branch.node))));
    }
    words.settles = feed::ended(tr("an operator's decision, applied to every branch"));
    words.rule = tr("Close the case with the result that the customers were told. Closing corrects the branches that contradict it.");
}

// "Mara Lindholm has 120.00 EUR too much."
QString wrongAccounts(const view::View& view, std::vector<events::Leg> legs) {
    std::ranges::stable_sort(legs, {}, &events::Leg::node);
    QStringList wrong;
    for (const auto& leg : legs) {
        const auto account = view.account(leg.node, leg.name());
        const QString who = account && !account->holder.empty() ? qs(account->holder) : qs(events::mask_account(leg.account));
        wrong << tr("%1 has %2.").arg(who, feed::offByText(-leg.signed_minor(), leg.amount.currency));  // what it still has to book is what it lacks
    }
    return wrong.join(u' ');
}

// Some committed, others did not, and nobody was forced. No order can change what they did.
void fillBroken(AdviceWords& words, const view::View& view, const view::Transaction& t) {
    words.glyph = theme::Glyph::Damage;
    words.title = tr("Mixed outcome");
    for (const auto& [stands, heading] : {std::pair{events::Outcome::commit, tr("If COMMIT is correct:")}, {events::Outcome::abort, tr("If ROLLBACK is correct:")}})
        if (const QString wrong = wrongAccounts(view, view::wrong_if(t, stands)); !wrong.isEmpty()) words.reason.add(heading + u' ' + wrong);
    words.settles = feed::ended(tr("an operator's decision, applied to every branch"));
    words.rule = tr("A finished branch cannot be changed. The accounts must be corrected manually.");
}

// There is a step that ends it, and it can make wrong what was forced: it is said, and no button takes it.
void fillAgainst(AdviceWords& words, const view::View& view, const view::Transaction& t, const commit::Advice& advice, bool faultsAllowed) {
    const auto T = t.xid.coordinator;
    words.reason += atStake(advice::at_stake(t, advice));
    words.actions << tellWhenSettled(t);
    if (advice.ground == Ground::quorum_in_reach || advice.ground == Ground::one_way_left) {
        words.actions << askAgain(t);
    } else if (!advice::reached(view, T)) {
        words.reason.add(tr("If %1 recovers without a decision, it also aborts the payment.").arg(qs(T.name())));
        offerStart(words, view, {T}, faultsAllowed);
    }
    words.rule = tr("A forced outcome is an operator's choice, not evidence of the decision. ") + tr("Any action that could lead to the opposite outcome is unsafe.");
}

// Whoever comes back may bring either outcome, and one of them makes damage of what was forced. Waiting stands first then.
void warnOfForced(AdviceWords& words, const view::Transaction& t, const commit::Advice& advice) {
    const auto forced = advice::forced_at_risk(t, advice);
    if (forced.empty()) return;
    if (advice.against.empty()) {  // else its reason says so
        words.reason.add(tr("If the decision differs, the outcome forced at %1 is heuristic damage.").arg(joinedWithAnd(namesOf(forced))));
        words.reason += atStake(advice::at_stake(t, advice));
    }
    for (auto& action : words.actions) action.mayHarm = action.act == Act::Restart || action.act == Act::AskCoordinator;
    std::stable_partition(words.actions.begin(), words.actions.end(), [](const AdviceAction& action) { return !action.mayHarm; });
}

void fillOpen(AdviceWords& words, const view::View& view, const view::Transaction& t, const commit::Advice& advice, bool faultsAllowed) {
    words.settles = feed::ended(feed::localized(advice::settled_by(advice)));
    if (!advice.against.empty()) return fillAgainst(words, view, t, advice, faultsAllowed);
    if (advice.ground == Ground::records_lost) return fillLost(words, view, t, advice, faultsAllowed);
    if (advice.ground == Ground::forced_apart) return fillApart(words, view, t);
    if (advice.ground == Ground::ended_apart) return fillBroken(words, view, t);
    words.reason.add(Markup::of(tr("Either outcome is possible. <b>Elapsed time is not evidence.</b>")));
    if (advice.ground == Ground::quorum_out_of_reach) return fillOutOfReach(words, view, t, advice, faultsAllowed);
    if (advice.ground == Ground::only_store_knows) {
        words.rule = feed::ended(feed::localized(advice::reason_of(advice, false)));
        offerStart(words, view, advice::all_to_start(view, advice), faultsAllowed);
        words.actions << askAgain(t) << tellWhenSettled(t);
        return;
    }
    const QString T = qs(t.xid.coordinator.name());
    words.reason = Markup::of(tr("Either outcome is possible. Every reachable branch voted YES, and only %1 may know the decision. "
                                 "<b>Elapsed time is not evidence.</b>"), T);
    auto start = advice::all_to_start(view, advice);
    if (start.empty() && !advice::reached(view, t.xid.coordinator)) start.push_back(t.xid.coordinator);
    offerStart(words, view, start, faultsAllowed);
    offerAsking(words, view, t);
    if (advice::reached(view, t.xid.coordinator)) words.actions << AdviceAction{Act::ReadLog, tr("Read %1's log").arg(T), t.xid.coordinator};
    words.actions << AdviceAction{Act::TellMe, tr("Notify me when %1 responds").arg(T), t.xid.coordinator};
    const bool forced = std::any_of(t.branches.begin(), t.branches.end(), [](const view::Branch& b) { return b.heuristic != events::Heuristic::none; });
    words.rule = (forced ? tr("A forced outcome is an operator's choice, not evidence of the decision. ") : tr("Every reachable branch is in doubt and must not commit or roll back on its own. ")) +
                 tr("%1 may have decided COMMIT after receiving every YES vote, or it may have crashed first. No available record rules "
                    "out either.").arg(T);
}

// Forced against what is proved: the amount is said now, not only once the branch has heard the decision.
Markup damageAhead(const view::View& view, const view::Transaction& t, const advice::ForcedAgainst& against) {
    const QString forced = against.proved == events::Outcome::commit ? tr("ROLLBACK") : tr("COMMIT");
    Markup text = tr("%1 was forced at %2, contradicting the decision. Heuristic damage is recorded when the decision is delivered "
                     "there.").arg(forced, joinedWithAnd(titlesOf(view, against.branches)));
    if (view::ended_externally(t)) text = tr("The heuristic outcome contradicts the decision. The damage is recorded when the decision is delivered.");
    text += atStake(against.stake);
    return text.add(tr("It cannot be undone, but closing the case then corrects the accounts."));
}

// "By Ana: customer waits, OPS-7.", of everybody who has forgotten or compensated a branch.
QString orderedText(const view::Transaction& t, events::OrderKind order) {
    QStringList all;
    for (const auto& branch : inLaneOrder(t)) {
        const auto& by = branch.closed_by;
        if (!by || by->action != events::word(order)) continue;
        const QString one = tr("By %1: %2.").arg(qs(by->actor), qs(by->reason.english() + (by->ticket.empty() ? "" : ", " + by->ticket)));
        if (!all.contains(one)) all << one;
    }
    return all.isEmpty() ? QString() : u' ' + all.join(u' ');
}

// Damage that its branch has on record: whose account is wrong by how much, and the way to put it right. That waits for no other branch.
QString damageOnRecord(AdviceWords& words, const view::View& view, const view::Transaction& t) {
    QString text = (view::ended_externally(t) ? tr("The heuristic outcome contradicts the decision. %1 at risk.")
                                              : tr("A forced outcome contradicts the decision. %1 at risk.")).arg(feed::amountsText(t.damages())) + u' ';
    if (!t.damage_open()) return text + tr("The branch was forgotten and can no longer be compensated here. Whether it was compensated "
                                           "elsewhere is unknown.") + orderedText(t, events::OrderKind::forget);
    text += wrongAccounts(view, view::owed(t));
    for (const auto node : view::correctable(view.shape(), t)) text += u' ' + feed::localized(view::correction_text(node));
    for (const auto& branch : inLaneOrder(t))
        if (view::damage_open(t, branch)) words.actions << AdviceAction{Act::Compensate, tr("Compensate at %1...").arg(qs(branch.node.name())), branch.node};
    const Text standing = advice::case_text(view, t);
    return text + u' ' + (standing.empty() ? tr("It cannot be undone. Compensate it to post the correcting entries.") : sentenceOf(standing)) + u' ' +
           tr("If the money has already been spent, first raise the account's overdraft limit or deposit funds.");
}

// Everything that was forced against what is proved: on record already, or as soon as its branch hears the decision.
Markup damageText(AdviceWords& words, const view::View& view, const view::Transaction& t, const advice::ForcedAgainst& against) {
    words.glyph = theme::Glyph::Damage;
    Markup text;
    if (t.damage && !view::compensated(t)) text.add(damageOnRecord(words, view, t));
    advice::ForcedAgainst ahead{against.proved, {}, {}};
    events::Stake stake;
    for (const auto& node : against.branches) {
        if (t.branch(node)->damage) continue;
        ahead.branches.push_back(node);
        if (t.payment) stake.add_branch(*t.payment, node);
    }
    ahead.stake = stake.sums();
    if (!ahead.branches.empty()) text.add(damageAhead(view, t, ahead));
    return text;
}

void fillSafe(AdviceWords& words, const view::View& view, const view::Transaction& t, const commit::Advice& advice, bool faultsAllowed) {
    const bool commits = advice.verdict == Verdict::safe_to_commit;
    words.glyph = theme::Glyph::Check;
    const auto against = advice::forced_against(view, t);
    if (!against.branches.empty()) {
        words.reason.add(damageText(words, view, t, against)).add(tr("The decision can be delivered to the other branches without "
                                                                     "forcing anything."));
    } else {
        words.reason.add(Markup::of(tr("No other outcome is possible. <b>Delivering the decision is not a heuristic action.</b>")));
    }
    words.rule = commits ? tr("A logged decision is final. The coordinator gives the same answer to every inquiry.") : tr("With no logged decision, or with a logged NO vote, the coordinator can only answer ABORT (presumed abort).");
    // A delivery names one record that proves it; what only several prove together they tell themselves.
    AdviceAction tell = advice.ground == Ground::quorum_chose ? askAgain(t) : deliver(advice, commits);
    const auto start = advice::start_first(view, advice);
    if (!start.empty()) tell.whyNot = (isSuspended(view, start) ? tr("Resume %1 first: none of the waiting branches is reachable.") : tr("Start %1 first: none of the waiting branches is up.")).arg(qs(start.name()));
    offerStart(words, view, advice::all_to_start(view, advice), faultsAllowed);
    words.actions << tell;
    if (advice.lsn) words.actions << AdviceAction{Act::ShowRecord, tr("Show log record"), advice.node, {}, advice.lsn};
    if (!advice::reached(view, t.xid.coordinator)) words.actions << AdviceAction{Act::TellMe, tr("Notify me when %1 responds").arg(qs(t.xid.coordinator.name())), t.xid.coordinator};
}

void fillFence(AdviceWords& words, const view::View& view, const view::Transaction& t, const commit::Advice& advice, bool faultsAllowed) {
    words.glyph = theme::Glyph::Clock;
    words.title = tr("Safe after one step");
    if (advice.ground == Ground::quorum_in_reach || advice.ground == Ground::one_way_left) {
        words.actions << askAgain(t) << tellWhenSettled(t);
        words.rule = tr("In this protocol a majority can decide without %1. Any two majorities overlap, so they cannot reach different "
                        "decisions.").arg(qs(t.xid.coordinator.name()));
        return;
    }
    if (advice.ground == Ground::abort_at_coordinator) {
        words.actions << AdviceAction{Act::AbortAtCoordinator, tr("Roll back..."), advice.node};
        words.actions << tellWhenSettled(t);
    } else if (const auto start = advice::start_first(view, advice); !start.empty()) {
        const auto* away = view.node(advice.node);
        const QString reason = away && away->state == view::NodeState::suspended
                                   ? tr("%1 was suspended before this payment began and has not voted. COMMIT needs its vote. The payment "
                                        "can be resolved as soon as %2 is up again.")
                                   : tr("%1 went down before this payment began and has not voted. COMMIT needs its vote. The payment can "
                                        "be resolved as soon as %2 is up again.");
        words.reason = reason.arg(nodeTitle(view, advice.node), qs(start.name()));
        offerStart(words, view, advice::all_to_start(view, advice), faultsAllowed);
        words.actions << tellWhenSettled(t);
    } else {
        words.reason.add(tr("If it has voted in the meantime, the request has no effect."));
        words.actions << AdviceAction{Act::AskToRefuse, tr("Ask %1 to vote NO...").arg(qs(advice.node.name())), advice.node};
        offerAsking(words, view, t);
    }
    words.rule = tr("COMMIT requires a YES vote from every branch. Once one branch has voted NO, the payment can only abort.");
}

void fillSettled(AdviceWords& words, const view::View& view, const view::Transaction& t, const commit::Advice& advice, bool needsNoAction) {
    words.rule = tr("Every branch agrees with the decision. Logged records never change, so they can be compared even if read at "
                    "different times.");
    words.glyph = theme::Glyph::Check;
    const bool commits = t.decision == events::Outcome::commit || t.state == view::PaymentState::committed;
    const auto against = advice::forced_against(view, t);
    if (t.damage || !against.branches.empty())
        words.rule = tr("The decision and the forced outcome that contradicts it are both logged and final. The branches have different "
                        "outcomes.");
    if (view::was_kept(t) ? !view::is_paid(t) : !commits) words.glyph = theme::Glyph::Aborted;
    const QString closed = view::is_paid(t) ? tr("Closed as paid") : tr("Closed as unpaid");
    if (view::was_kept(t)) {
        words.title = closed;
        words.reason = tr("The forced outcome was kept at every bank, and the payment's state follows it.") + orderedText(t, events::OrderKind::forget);
        words.rule = tr("All banks have the same outcome, so the accounts balance.");
    } else if (view::compensated(t) && against.branches.empty()) {
        words.title = tr("Damage compensated");
        words.reason = tr("A forced outcome contradicted the decision, with %1 at risk. All accounts now match the decision.").arg(feed::amountsText(t.damages())) + orderedText(t, events::OrderKind::compensate);
    } else if (t.damage || !against.branches.empty()) {
        words.title = tr("Heuristic damage");
        words.reason = tr("The decision is %1.").arg(commits ? tr("COMMIT") : tr("ABORT"));
        words.reason.add(damageText(words, view, t, against));
    } else {
        const auto forced = std::count_if(t.branches.begin(), t.branches.end(), [](const view::Branch& b) { return b.heuristic != events::Heuristic::none; });
        words.title = t.open() ? tr("Decided: %1").arg(commits ? tr("COMMIT") : tr("ABORT")) : forced && !t.forced_open() ? closed : statusTitle(t);
        if (advice.ground == Ground::forced_for_good) {
            words.rule = tr("No decision exists other than the forced outcome. Closing the case removes it from the queues; it stays in the log.");
        } else if (view::ended_externally(t)) {
            words.reason = tr("The heuristic outcome matches the decision: no damage. %1").arg(t.forced_open() ? tr("Close the case.") : QString());
        } else if (forced) words.reason = tr("The forced outcome matches the decision: no damage. %1").arg(!t.forced_open() ? QString() : advice::result_by_itself(t) != events::Outcome::none ? tr("The case closes by itself.") : tr("Close the case."));
        else if (commits && !needsNoAction) words.reason = tr("Every branch has committed.");
        else words.reason = commits ? tr("Every branch has committed. This payment needs no action.") : tr("Nothing was posted, and no funds are on hold for this payment.");
        if (!commits && !t.reason.empty()) words.reason.add(tr("Reason: %1.").arg(feed::localized(view::why_aborted(t))));
    }
    for (const auto& branch : inLaneOrder(t)) {
        if (branch.heuristic == events::Heuristic::none || branch.phase == view::BranchPhase::forgotten || view::compensated(t, branch)) continue;
        const QString id = qs(branch.node.name());
        words.actions << AdviceAction{Act::Forget, (branch.ended_externally ? tr("Forget the branch at %1") : tr("Forget the forced branch at %1")).arg(id), branch.node,
                                      branch.heard || advice.ground == Ground::forced_for_good ? QString() : tr("%1 has not received the decision from %2 yet. Forgetting now could hide heuristic damage.").arg(id, qs(t.xid.coordinator.name()))};
    }
}

// The result that follows the decision comes first. Delivering the decision to the branches in doubt is the more urgent step.
void offerClosing(AdviceWords& words, const view::View& view, const view::Transaction& t) {
    if (!t.forced_open() || t.open() || view::is_xa(t.xid)) return;
    qsizetype place = 0;
    for (const bool keeps : {false, true})
        for (const bool paid : {false, true}) {
            const auto plan = advice::plan_closing(view, t, paid ? events::Outcome::commit : events::Outcome::abort).report;
            if (!plan.refusal.empty() || plan.forces != keeps) continue;
            words.actions.insert(place++, {paid ? Act::ClosePaid : Act::CloseUnpaid, paid ? tr("Close as paid...") : tr("Close as unpaid..."), {}});
        }
}

// Adds what external accounts have reported. A branch that waits for a booking rejects every action.
void addExternal(AdviceWords& words, const view::View& view, const view::Transaction& t, const commit::Advice& advice) {
    if (view::only_awaits_booking(view, t)) {
        words.actions.removeIf([](const AdviceAction& action) { return action.act == Act::Deliver || action.act == Act::AskCoordinator || action.act == Act::TellMe; });
        words.actions.prepend(tellWhenSettled(t));
        if (words.glyph != theme::Glyph::Damage) {
            words.glyph = theme::Glyph::Clock;
            words.title = tr("Waiting to be booked");
            words.reason = sentenceOf(advice::reason_of(advice));
        }
    }
    if (const Text booking = view::booking_text(view, t); !booking.empty())
        words.reason.add(sentenceOf(booking)).add(tr("Check that service or database. The branch retries automatically."));
    Markup reported;
    for (const auto& branch : inLaneOrder(t)) {
        if (branch.waiting && !branch.accounts_wait.empty()) reported.add(sentenceOf(view::accounts_wait_text(branch)));
        if (!branch.ended_externally) continue;
        reported.add((branch.heuristic == events::Heuristic::commit ? tr("The branch at %1 was committed outside Indoubt.")
                                                                    : tr("The branch at %1 was rolled back outside Indoubt.")).arg(nodeTitle(view, branch.node)));
    }
    if (!reported.isEmpty()) words.reason = reported.add(words.reason);
}

// The title and the main button must not name different steps. Heuristic damage keeps the title, because it matters more.
void nameMainStep(AdviceWords& words, const view::View& view, const view::Transaction& t, const commit::Advice& advice) {
    words.verdict = words.title;
    if (words.actions.isEmpty() || words.glyph == theme::Glyph::Damage) return;
    const AdviceAction& step = words.actions.front();
    if (step.mayHarm || !step.whyNot.isEmpty() || (step.act != Act::Restart && step.act != Act::Deliver)) return;
    const bool resumes = isSuspended(view, step.node);
    if (step.act == Act::Deliver)
        words.title = advice.verdict == Verdict::safe_to_commit ? tr("Deliver COMMIT") : tr("Deliver ROLLBACK");
    else if (step.node == t.xid.coordinator)
        words.title = resumes ? tr("Resume the coordinator") : tr("Restart the coordinator");
    else
        words.title = (resumes ? tr("Resume %1") : tr("Restart %1")).arg(nodeTitle(view, step.node));
    if (advice.verdict != Verdict::undetermined) words.reason = Markup(feed::ended(words.verdict)).add(words.reason);
}

}  // namespace

bool isSuspended(const view::View& view, base::NodeId node) {
    const auto* row = view.node(node);
    return row && row->state == view::NodeState::suspended;
}

QString startLabel(const view::View& view, base::NodeId node) {
    return (isSuspended(view, node) ? tr("Resume %1") : tr("Restart %1")).arg(qs(node.name()));
}

QList<QPair<QString, QString>> nextSteps(const view::View& view, const view::Transaction& t, std::int64_t nowHlc, const feed::Session& session) {
    QList<QPair<QString, QString>> steps;
    if (!t.open()) return steps;
    const QString T = qs(t.xid.coordinator.name());
    std::uint32_t asks = 0;
    std::int64_t last = 0;
    QStringList who;
    for (const auto& branch : inLaneOrder(t)) {
        if (!branch.in_doubt() || !advice::reached(view, branch.node)) continue;
        if (view::awaited_booking(view.node(branch.node), t, branch) != events::Outcome::none) {
            steps.append({tr("%1 retries the booking").arg(qs(branch.node.name())), {}});
            continue;
        }
        who << qs(branch.node.name());
        asks = std::max(asks, branch.asks);
        last = std::max(last, branch.asked_hlc);
    }
    if (!who.isEmpty()) {
        steps.append({tr("%1 keep asking %2").arg(feed::listed(who), T), {}});
        if (who.size() == 1) steps.last().first = tr("%1 keeps asking %2").arg(who.first(), T);
        if (asks && last) steps.append({tr("asked %1, most recently").arg(feed::counted(asks, tr("once"), tr("%1 times"))), nowHlc - last < 1'000'000'000 ? tr("now") : tr("%1 ago").arg(wholeAgeText(nowHlc - last))});
    }
    if (t.decision != events::Outcome::none && !advice::reached(view, t.xid.coordinator)) steps.append({tr("%1 delivers the decision on recovery").arg(T), {}});
    if (const std::int64_t ms = feed::voteTimeMs(session); ms > 0 && advice::coordinator_fact(view, t) == commit::Fact::preparing)
        steps.append({tr("%1 times out and aborts").arg(T),
                      tr("in %1").arg(wholeAgeText(std::max<std::int64_t>(t.begun_hlc + ms * 1'000'000 - nowHlc, 0)))});
    if (t.payment && t.payment->due_at_ns) steps.append({tr("due"), feed::dueText(t.payment->due_at_ns, nowHlc, session.zone())});
    return steps;
}

QString statusTitle(const view::Transaction& finished) {
    const QString word = feed::statusWord(finished, 0);
    return word.left(1).toUpper() + word.mid(1);
}

Markup alsoOpen(const view::View& view, const view::Transaction& t, std::int64_t nowHlc, const QColor& ink) {
    constexpr std::size_t named_most = 2;
    const auto others = view::open_of_same_payer(view, t);
    if (others.empty()) return {};
    Markup text = tr("Also open for this customer:");
    for (std::size_t i = 0; i < std::min(others.size(), named_most); ++i) {
        text += i == 0 ? QStringLiteral(" ") : feed::listed({QString(), QString()});
        text += Markup::of(tr("%1 (%2)"), Markup::link(qs(others[i]->xid.text()), feed::referenceText(*others[i]), ink), feed::statusWord(*others[i], nowHlc));
    }
    if (others.size() > named_most)
        text.add(Markup::link(feed::filterTerm("account", t.payment->debtor.account) + QStringLiteral(" is:open"), tr("and %1 more").arg(others.size() - named_most), ink));
    return text;
}

AdviceWords wordsOf(const view::View& view, const view::Transaction& t, const commit::Advice& advice, bool faultsAllowed, const advice::OtherAttempts& others) {
    AdviceWords words;
    words.customer = feed::customerWords(view, t, others);
    // The verdict and its reason are those of the command line and the reports. The functions below add to them, or replace them.
    words.title = capitalized(advice::verdict_text(advice, advice::forced_against(view, t)));
    words.reason = sentenceOf(advice::reason_of(advice));
    const Text related = advice::related_advice(t, others);
    switch (advice.verdict) {
        case Verdict::undetermined:
            fillOpen(words, view, t, advice, faultsAllowed);
            warnOfForced(words, t, advice);
            break;
        case Verdict::safe_to_commit:
        case Verdict::safe_to_roll_back: fillSafe(words, view, t, advice, faultsAllowed); break;
        case Verdict::safe_once_fenced: fillFence(words, view, t, advice, faultsAllowed); break;
        case Verdict::settled: fillSettled(words, view, t, advice, related.empty()); break;
    }
    offerClosing(words, view, t);
    addExternal(words, view, t, advice);
    if (const Text intent = advice::intent_text(view, t); !intent.empty()) words.reason.add(feed::localized(intent));
    if (const Text holders = advice::holders_text(view, t); !holders.empty()) words.reason.add(feed::localized(holders));
    if (!related.empty()) words.reason.add(others.unknown ? Markup(feed::localized(related)) : Markup::of(QStringLiteral("<b>%1</b>"), feed::localized(related)));
    if (t.label == events::FraudLabel::fraud) words.reason.add(tr("It is marked as fraud."));
    nameMainStep(words, view, t, advice);
    return words;
}

AdviceWords wordsOfRequest(const view::View& view, const view::Transaction& request, const advice::OtherAttempts& others) {
    AdviceWords words;
    words.glyph = feed::statusGlyph(request);
    words.title = words.verdict = statusTitle(request);
    words.reason = feed::localized(advice::payment_advice(view, request, others));
    words.customer = feed::customerWords(view, request, others);
    return words;
}

}  // namespace indoubt::console::desk
