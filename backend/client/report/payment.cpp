// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/payment.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>

#include "base/duration_text.h"
#include "base/strings.h"
#include "client/api/payment_calls.h"
#include "client/batch/other_attempts.h"
#include "client/batch/surroundings.h"
#include "client/report/databases.h"
#include "engine/commit/declared.h"
#include "events/notes.h"
#include "events/references.h"
#include "view/advice/closing.h"
#include "view/advice/customer.h"
#include "view/advice/evidence.h"
#include "view/advice/payment_advice.h"
#include "view/advice/remedy.h"
#include "view/advice/story_steps.h"
#include "view/filter/order_filter.h"
#include "view/fold/accounts/external.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/forced_outcomes.h"
#include "view/fold/xa.h"
#include "view/queries/iso_status.h"
#include "view/queries/payment_status.h"
#include "view/queries/same_payer.h"
#include "view/queries/waited.h"

namespace indoubt::report {

namespace {

using client::OperatorClient;
using view::Transaction;
using view::View;

constexpr std::size_t others_most = 20, orders_of_payment_most = 200;

// Quotes any value for the filter language.
std::string quoted(const std::string& value) {
    std::string out = "\"";
    for (const char c : value) out += (c == '"' || c == '\\' ? "\\" : "") + std::string(1, c);
    return out + '"';
}

// Adds the payer's other open payments, so that a customer who has already paid again is not advised to do so.
void add_others(OperatorClient& client, const Transaction& t, std::vector<events::Event>& events) {
    if (!t.payment || t.payment->debtor.account.empty()) return;
    const auto open = client.list("is:open account:" + quoted(t.payment->debtor.account), others_most);
    if (!open) return;
    for (const auto& other : open->transactions) {
        if (other->xid == t.xid) continue;
        if (auto own = client.timeline(other->xid)) std::move(own->begin(), own->end(), std::back_inserter(events));
    }
}

void add_state(std::vector<Fact>& facts, const Transaction& t, const Reader& reader) {
    const std::int64_t since = view::stands_since(t);
    facts.push_back({msg("state"), state_text(t, reader)});
    facts.push_back({msg("start time"), time_text(t.begun_hlc, reader.zone)});
    facts.push_back({msg("since"), since == t.begun_hlc ? "" : time_beside(since, t.begun_hlc, reader.zone)});
    facts.push_back(
        {t.open() ? msg("age") : msg("duration"), base::duration_text(t.open() ? reader.now_hlc - since : t.age_ns(reader.now_hlc))});
}

// Adds what is safe and why, and the next step that needs no heuristic decision.
void add_advice(std::vector<Fact>& facts, const View& view, const Transaction& t, const advice::OtherAttempts& others) {
    const auto against = t.damage && !t.damage_open() ? advice::ForcedAgainst{} : advice::forced_against(view, t);
    std::vector<Text> branches;
    for (const base::NodeId node : against.branches) branches.push_back(verbatim(node.name()));
    if (!branches.empty() && std::ranges::any_of(t.branches, &view::Branch::ended_externally))
        facts.push_back({msg("heuristic damage"), msg("the decision is %1, but %2", events::word(against.proved), view::forced_text(t))});
    else if (!branches.empty())
        facts.push_back({msg("heuristic damage"), msg("the decision is %1, but the opposite was forced at %2", events::word(against.proved),
                                                      base::join_and(branches))});
    facts.push_back({msg("discrepancy"), against.stake.empty() ? "" : amounts_text(against.stake)});
    const auto advised = advice::advise(view, t);
    const Text shared = advice::payment_advice(view, t, others);
    // The verdict on a finished payment would hide that something remains to be done.
    if (!shared.empty() && (!advice::case_text(view, t).empty() ||
                            (advised.verdict == commit::Verdict::settled && (!t.forced_open() || !against.branches.empty())))) {
        facts.push_back({msg("advice"), shared});
    } else {
        facts.push_back({msg("advice"), advice::verdict_text(advised, against)});
        facts.push_back({msg("rationale"), shared.empty() ? advice::reason_of(advised) : shared});
    }
    facts.push_back({msg("needed to resolve"), advice::settled_by(advised)});
    facts.push_back({msg("retried automatically"), view::booking_text(view, t)});
    for (const base::NodeId node : view::correctable(view.shape(), t)) facts.push_back({msg("repair"), view::correction_text(node)});
    facts.push_back({msg("safe next step"), advice::next_command(view, t, advised)});
}

client::OrderList all_actions(const KnownPayment& known) {
    client::OrderList all = known.orders;
    all.orders.insert(all.orders.end(), known.attempts.request_notes.begin(), known.attempts.request_notes.end());
    std::ranges::stable_sort(all.orders, std::greater(), &view::GivenOrder::hlc);
    return all;
}

// Adds what to tell the customer now, and what they were last told.
void add_customer(std::vector<Fact>& facts, const Transaction& t, const KnownPayment& known, const Reader& reader) {
    add_sentences(facts, msg("customer message"), advice::customer_words(known.view, t, known.attempts));
    const auto informed = advice::last_informed(all_actions(known).orders);
    if (!informed) return;
    add_sentences(facts, msg("customer informed"), informed->sentences);
    facts.push_back({msg("informed by"), informed->by + ", " + time_beside(informed->hlc, t.begun_hlc, reader.zone)});
}

std::string others_text(const View& view, const Transaction& t) {
    std::vector<std::string> others;
    for (const auto& other : view::open_of_same_payer(view, t))
        others.push_back(events::best_reference(*other->payment) + " " + events::amounts_text(*other->payment));
    return base::join(others, ", ");
}

void add_content(std::vector<Fact>& facts, const events::Payment& payment, const Reader& reader) {
    facts.push_back({msg("debtor"), party_text(payment.debtor, reader)});
    facts.push_back({msg("creditor"), party_text(payment.creditor, reader)});
    facts.push_back({msg("due"), time_text(payment.due_at_ns, reader.zone)});
    facts.push_back({msg("execution date"), payment.execution_date});
    for (const events::ReferenceKind& kind : events::reference_kinds) facts.push_back({base::term(kind.title), payment.refs.*kind.text});
    facts.push_back({msg("reason code"), payment.reason_code});
    facts.push_back({msg("created by"), payment.by});
    facts.push_back({msg("remark"), payment.remark});
    for (const auto& entry : payment.metadata) facts.push_back({msg("metadata"), entry.text()});
    facts.push_back({msg("trace context"), payment.traceparent});
}

std::vector<Fact> facts_of(const KnownPayment& known, const Transaction& t, const Reader& reader) {
    const View& view = known.view;
    std::vector<Fact> facts;
    add_state(facts, t, reader);
    facts.push_back({msg("abort reason"), view::why_aborted(t)});
    facts.push_back({t.open() ? msg("cause") : msg("detail"), view::why(t, known.broken)});
    facts.push_back({msg("on hold"), !t.held().empty() ? amounts_text(t.held()) : ""});
    add_advice(facts, view, t, known.attempts);
    add_customer(facts, t, known, reader);
    facts.push_back({msg("debtor's other open payments"), others_text(view, t)});
    facts.push_back({msg("claimed by"), t.claimed_by});
    facts.push_back({msg("reminder"), t.to_tell() ? msg("inform the customer") : verbatim(time_text(t.look_again_ns, reader.zone))});
    if (t.payment) add_content(facts, *t.payment, reader);
    facts.push_back({msg("status in pain.002"), view::iso_text(t)});
    facts.push_back({verbatim("XID"), t.xid.text()});
    return facts;
}

// Who acted and why. With four-eyes approval, both users are named.
Text by_whom(const auto& order) {
    const std::string& approver = order.facts.approved_by;
    const Text why = approver.empty() ? order.reason : events::requester_words(order.facts);
    const Text who = approver.empty() ? verbatim(order.actor) : msg("%1 and %2", order.actor, approver);
    return why.empty() ? who : msg("%1: %2", who, why);
}

// Adds when, by whom and why a branch was forced, from the operator action in its log. A later repair is a separate step.
void add_forced(std::vector<Step>& steps, const Transaction& t, const view::Branch& branch, const client::OrderList& known) {
    const bool commits = branch.heuristic == events::Heuristic::commit, compensated = view::compensated(t, branch);
    const auto action = events::word(commits ? events::OrderKind::force_commit : events::OrderKind::force_rollback);
    const auto order = std::find_if(known.orders.begin(), known.orders.end(),
                                    [&](const view::GivenOrder& one) { return one.node == branch.node && one.action == action; });
    const bool informed = order != known.orders.end();
    const Text by = informed ? by_whom(*order) : Text();
    const Step forced{informed ? order->hlc : branch.decided_hlc, branch.node,
                      by.empty() ? msg("forced: %1", base::term(events::word(branch.heuristic)))
                      : commits  ? msg("COMMIT forced by %1", by)
                                 : msg("ROLLBACK forced by %1", by),
                      compensated && informed ? order->lsn : branch.decided_lsn};  // the branch's newest record gives its current state
    if (informed || !compensated) steps.push_back(forced);
    if (!compensated || !branch.closed_by) return;
    steps.push_back({branch.decided_hlc, branch.node, msg("compensated by %1", by_whom(*branch.closed_by)), branch.decided_lsn});
}

Text ended_text(const view::Branch& branch) {
    if (branch.vote == events::Vote::no) return branch.reason.empty() ? msg("voted NO") : msg("voted NO: %1", branch.reason);
    return branch.phase == view::BranchPhase::committed ? msg("committed") : msg("rolled back");
}

// A short timeline, including crashes and faults. Operator actions have their own table.
std::vector<Step> steps_of(const KnownPayment& known, const Transaction& t, const Reader& reader) {
    std::vector<Step> steps = protocol_steps(t, known.marks, reader);
    steps.insert(steps.begin(), {t.begun_hlc, t.xid.coordinator, msg("started the payment")});
    for (const auto& branch : t.branches)
        if (branch.decided_hlc != 0 && branch.heuristic != events::Heuristic::none && !branch.ended_externally)
            add_forced(steps, t, branch, known.orders);
    return steps;
}

Table evidence_table(const View& view, const Transaction& t, const Reader& reader) {
    Table table{msg("Evidence"), {{msg("Node")}, {msg("Role")}, {msg("Status")}, {msg("Record"), Of::number}, {msg("Read at")}}, {}};
    for (const auto& reading : advice::readings_of(view, t))
        table.rows.push_back({name_in(view, reading.node), reading.coordinator ? msg("coordinator") : msg("branch"),
                              base::term(commit::word(reading)), verbatim(reading.lsn > 0 ? std::to_string(reading.lsn) : "-"),
                              reading.reached        ? msg("now")
                              : reading.as_of_ns > 0 ? verbatim(time_text(reading.as_of_ns, reader.zone))
                                                     : msg("never")});
    return table;
}

Table money_table(const View& view, const Transaction& t, const Reader& reader) {
    Table table{msg("Legs"), {{msg("Account"), Of::as_is}, {msg("Bank")}, {msg("Leg")}, {msg("Amount"), Of::number}, {msg("Posting")}}, {}};
    if (!t.payment) return table;
    for (const events::Leg& leg : t.payment->legs) {
        const auto* branch = t.branch(leg.node);
        Text is = msg("not posted");
        if (branch && view::posted(*branch))
            is = msg("posted");
        else if (branch && branch->in_doubt())
            is = events::takes(leg.kind) ? msg("on hold") : msg("expected");
        table.rows.push_back({verbatim(account_text(leg.account, reader)), name_in(view, leg.node), base::term(events::word(leg.kind)),
                              verbatim(base::text({leg.signed_minor(), leg.amount.currency}, true)),
                              leg.moves_money() ? is : msg("no posting")});
    }
    return table;
}

}  // namespace

std::vector<Step> protocol_steps(const Transaction& t, const std::vector<events::Event>& marks, const Reader& reader) {
    std::vector<Step> steps;
    for (const auto& branch : t.branches) {
        if (branch.prepared_hlc != 0) steps.push_back({branch.prepared_hlc, branch.node, msg("voted YES"), branch.prepared_lsn});
        if (branch.decided_hlc == 0) continue;
        if (branch.heuristic == events::Heuristic::none)
            steps.push_back({branch.decided_hlc, branch.node, ended_text(branch), branch.decided_lsn});
        else if (branch.ended_externally)
            steps.push_back({branch.decided_hlc, branch.node, view::ended_externally_text(branch.heuristic), branch.decided_lsn});
    }
    // After a takeover, the failed coordinator logs the outcome only when it returns.
    const bool taken_over = commit::declared_of(t.protocol.name).uses_store && t.refusal == events::Refusal::coordinator_restart;
    if (t.decided_hlc != 0 && !t.decided_at.empty() && !taken_over)
        steps.push_back({t.decided_hlc, t.decided_at, msg("decided %1", events::word(t.decision)), t.decision_lsn});
    add_steps_of_nodes(steps, marks, t, reader);
    return steps;
}

client::OrderList orders_in(const std::vector<events::Event>& events) {
    client::OrderList found;
    std::set<std::tuple<std::string, Text, Text, std::string>> known;  // several logs may contain the same action
    for (const auto& event : events)
        if (event.kind == events::EventKind::append)
            if (auto order = view::given_order(event);
                order && known.emplace(order->actor, order->action, order->reason, order->ticket).second)
                found.orders.push_back(std::move(*order));
    std::stable_sort(found.orders.begin(), found.orders.end(), [](const auto& a, const auto& b) { return a.hlc > b.hlc; });
    return found;
}

view::Broken broken_in(const View& view) {
    view::Broken broken{{}, view.cuts()};
    if (view.shape()) broken.managers = view.shape()->managers();
    for (const auto& node : view.nodes())
        if (node.state == view::NodeState::down || node.state == view::NodeState::suspended || node.state == view::NodeState::unreachable)
            broken.nodes.push_back(view::lost(node.node, view::word(node.state)));
    return broken;
}

Report of_payment(const KnownPayment& known, const Transaction& t, const Reader& reader) {
    if (view::is_xa(t.xid)) return of_transaction(known, t, reader);
    const std::int64_t begun = t.begun_hlc;
    Report report;
    report.title = msg("Payment");
    report.subject = t.payment ? events::best_reference(*t.payment) + ", " + events::amounts_text(*t.payment) : t.xid.short_text();
    report.summary = known.missing;
    report.facts = facts_of(known, t, reader);
    report.tables = {steps_table(steps_of(known, t, reader), known.view, begun, reader), evidence_table(known.view, t, reader),
                     money_table(known.view, t, reader), orders_table(all_actions(known), begun, reader)};
    add_reader(report, known.view, reader, true, t.payment.get());
    return report;
}

Report of_request(const view::PaymentStory& story, const View& view, const Reader& reader) {
    const Transaction& row = *story.payment;
    KnownPayment known;
    known.view = view;
    known.attempts = advice::others_in(story);
    known.orders.orders = story.actions;
    Report report;
    report.title = msg("Payment");
    report.subject = events::best_reference(*row.payment) + ", " + events::amounts_text(*row.payment);
    if (!story.complete_until.exact()) report.summary.push_back(view::incomplete_text(story.complete_until, reader.zone));
    report.facts.push_back({msg("state"), view::label(view::status_of(row, story.now_hlc))});
    report.facts.push_back({msg("submitted"), time_text(view::submitted_hlc(row), reader.zone)});
    report.facts.push_back({msg("advice"), advice::payment_advice(view, row, known.attempts)});
    add_customer(report.facts, row, known, reader);
    add_content(report.facts, *row.payment, reader);
    Table steps{msg("What happened"), {{msg("Time")}, {msg("Step")}, {msg("Details")}}, {}};
    for (const advice::StoryStep& step : advice::steps_of(story))
        steps.rows.push_back({verbatim(time_beside(step.hlc, row.begun_hlc, reader.zone)), step.what, step.detail});
    report.tables = {std::move(steps)};
    add_reader(report, view, reader, true, row.payment.get());
    return report;
}

base::Result<Report> of_payment(OperatorClient& client, const base::Xid& xid, const Reader& reader) {
    if (view::is_request(xid)) {
        const auto story = client::story_of(client, {.xid = xid});
        if (!story) return story.error();
        if (!story->payment->stored) return of_payment(client, story->payment->xid, reader);
        const auto cluster = client.info();
        if (!cluster) return cluster.error();
        return of_request(*story, batch::known_of(client, {}, *cluster), reader);
    }
    client::Coverages coverage;
    client::ClusterInfo info;
    auto events = batch::read_timeline(client, xid, info, coverage);
    if (!events) return events.error();
    View alone;
    for (const auto& event : *events) alone.fold(event);
    KnownPayment known;
    known.server_evidence = advice::evidence_at_servers(*events);
    known.events = *events;
    known.attempts = batch::other_attempts(client, xid);
    if (const auto payment = alone.find(xid)) add_others(client, *payment, *events);
    known.view = batch::known_of(client, std::move(*events), info);
    const auto payment = known.view.find(xid);
    if (!payment) return base::failed_precondition(msg("no reachable node has a record of this payment"));
    known.broken = batch::broken_around(client, coverage, {payment});
    known.missing = not_reached(coverage, reader.zone);
    if (auto span = client.history_span())
        known.marks = std::move(span->marks);
    else
        known.missing.push_back(msg("The node events for this time range could not be read."));
    client::OrderQuestion question;
    question.filter = "xid:" + xid.text();
    question.limit = orders_of_payment_most;
    if (auto orders = client.orders(question))
        known.orders = std::move(*orders);
    else
        known.orders.complete_until = {0, view::CompleteUntil::Reason::other_service, 0, orders.error().message};
    return of_payment(known, *payment, reader);
}

}  // namespace indoubt::report
