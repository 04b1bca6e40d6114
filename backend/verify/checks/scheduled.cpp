// SPDX-License-Identifier: GPL-3.0-or-later
// 20. A scheduled payment does not begin before its execution date, is recorded as paid only if it was, and is never forgotten.
// Insufficient funds end it only after that date; until then it may keep waiting. A queued request ends at its first rejection, and is then
// neither stored again nor paid. A payment that the risk rules stop does not begin unless it is released.
#include <algorithm>
#include <map>

#include "base/text.h"
#include "events/likeness.h"
#include "events/series.h"
#include "verify/checks/checkers.h"
#include "verify/checks/standing.h"

namespace indoubt::checks {

namespace {

using events::Day;
using events::ParkedEnd;

// The driver reports the current day to its node as long as the node has scheduled payments.
std::optional<Day> reported_day(const Event& event) {
    if (event.kind != EventKind::note || event.topic() != events::NoteTopic::day_began || event.note()->count == 0) return std::nullopt;
    return static_cast<Day>(event.note()->count);
}

struct Waiting {
    Index scheduled = never, over = never;
    Day due = 0;
    NodeId node;
    Xid begun = {};  // the XID of its latest attempt
    bool stopped = false, waits_for_funds = true, instalment = false;
};

Waiting waiting_of(const events::Record& stored, Index at, NodeId node) {
    Waiting one{at, never, events::day_of(stored.parking->due).value_or(0), node};
    const bool held = stored.parking->reason == events::ParkingReason::review;
    if (held) one.due += events::review_days + 1;
    one.stopped = held || stored.parking->reason == events::ParkingReason::risk;
    if (const auto& payment = stored.payment) {
        one.waits_for_funds = !payment->queued && !(stored.order && payment->execution_date.empty());
        one.instalment = events::is_instalment(*payment);
    }
    return one;
}

bool commit_may_be_missing(const Story& story) { return !story.told && !story.decided(Outcome::abort); }

bool committed(const Trace& trace, const Xid& xid) {
    const Story* story = trace.story(xid);
    if (!story || !story->heuristics.empty())
        return true;  // it precedes the trace; or it was forced, which counts as paid, and its damage is reported
    return committed_at(*story) != never || commit_announced(trace, *story) || commit_may_be_missing(*story);
}

bool aborted_for(const Trace& trace, const Story& attempt, events::Refusal refusal) {
    return std::any_of(attempt.events.begin(), attempt.events.end(), [&](Index i) {
        const events::Note* note = trace[i].kind == EventKind::answer ? trace[i].note() : nullptr;
        return note && note->refusal == refusal;
    });
}

// A payment that quorum 3PC blocks permanently keeps its locks, so a queued request for the same account is retried until it expires.
bool waits_behind_tie(const Trace& trace, const Story& attempt) {
    if (!attempt.payment || !attempt.payment->queued || !aborted_for(trace, attempt, events::Refusal::lock_timeout)) return false;
    const auto same_account = [](const events::Leg& a, const events::Leg& b) { return a.node == b.node && a.account == b.account; };
    return std::ranges::any_of(trace.stories(), [&](const Story& other) {
        return other.payment && tied(trace, other) &&
               std::ranges::find_first_of(other.payment->legs, attempt.payment->legs, same_account) != other.payment->legs.end();
    });
}

void check_rejections_are_final(const Trace& trace, Finding& finding) {
    std::map<std::string, const events::Record*> rejected;  // by key
    for (Index i = 0; i < trace.size(); ++i) {
        const events::Record* record = trace[i].kind == EventKind::append ? trace[i].record() : nullptr;
        if (!record || !record->parking || record->parking->reason != events::ParkingReason::queued) continue;
        if (trace.durable_at(i) == never || trace.gone().contains(i)) continue;
        const auto earlier = rejected.find(record->idempotency_key);
        if (earlier != rejected.end() && earlier->second->low_water != record->low_water)
            finding.broken(i, msg("the queued request %1 is stored again after its rejection", record->idempotency_key));
        if (record->kind == RecordKind::scheduled_over && record->parking->end != ParkedEnd::started)
            rejected.emplace(record->idempotency_key, record);
    }
    for (Index i = 0; !rejected.empty() && i < trace.size(); ++i) {
        const events::Note* note = trace[i].kind == EventKind::submit ? trace[i].note() : nullptr;
        if (!note || !note->payment || !rejected.contains(note->payment->idempotency_key)) continue;
        finding.exercised();
        if (const Story* story = trace.story(trace[i].xid); story && committed_at(*story) != never)
            finding.broken(i, msg("the queued request %1 is both rejected and paid", note->payment->idempotency_key));
    }
}

}  // namespace

void check_scheduled(const Trace& trace, const CheckContext& context, Finding& finding) {
    check_rejections_are_final(trace, finding);
    std::map<std::string, std::map<std::uint64_t, Waiting>> all;  // by key, then by the number of its scheduling
    std::map<NodeId, Day> today;
    Day last_day = 0;
    for (Index i = 0; i < trace.size(); ++i) {
        const Event& event = trace[i];
        // each incarnation reports the day again if it has scheduled payments
        if (event.kind == EventKind::restart) today.erase(event.node);
        if (const auto day = reported_day(event)) last_day = today[event.node] = *day;
        const events::Record* record = event.kind == EventKind::append ? event.record() : nullptr;
        const bool continues = record && record->kind == RecordKind::scheduled_over && record->payment;
        const events::RecordPtr next = continues ? events::split_series_step(*record).next : nullptr;
        if (const auto* stored = next ? next.get() : record; stored && stored->kind == RecordKind::scheduled && stored->parking) {
            Waiting& one = all[stored->idempotency_key][stored->low_water];
            if (one.scheduled == never) one = waiting_of(*stored, i, event.node);  // every replica logs it
        }
        if (record && record->kind == RecordKind::scheduled_over && record->parking) {
            Waiting& one = all[record->idempotency_key][record->low_water];
            if (one.over == never) one.over = i;
            if (record->refusal == events::Refusal::insufficient_funds && one.scheduled != never && one.waits_for_funds && last_day != 0) {
                finding.exercised();
                if (last_day <= one.due)
                    finding.broken(i, msg("%1 fails for insufficient funds before the end of its execution date", record->idempotency_key));
            }
            if (record->parking->end != ParkedEnd::started) continue;
            finding.exercised();
            if (!committed(trace, record->parking->xid))
                finding.broken(i, msg("%1 is recorded as executed by %2, which was never committed", record->idempotency_key,
                                      record->parking->xid.short_text()));
        }
        // The loss makes it unknown whether this node's scheduled payments were cancelled.
        if (record && record->kind == RecordKind::lost && !record->spans.empty())
            for (auto& [key, waitings] : all)
                for (auto& [number, one] : waitings)
                    if (one.node == event.node && one.over == never && trace[one.scheduled].record()->proof_lsn == 0) one.over = i;
        if (event.kind != EventKind::submit || !event.note() || !event.note()->payment) continue;
        const auto known = all.find(event.note()->payment->idempotency_key);
        if (known == all.end()) continue;
        Waiting& one = known->second.rbegin()->second;
        one.begun = event.xid;
        if (one.over != never || !trace.before(one.scheduled, i) || !today.contains(event.node)) continue;
        finding.exercised();
        if (one.stopped)
            finding.broken(i, msg("%1 starts although it has not been released", known->first));
        else if (today[event.node] < one.due)
            finding.broken(i, msg("%1 starts on %2, before its execution date %3", known->first, events::date_text(today[event.node]),
                                  events::date_text(one.due)));
    }
    if (!context.healed_hlc) return;
    for (const auto& [key, waitings] : all)
        for (const auto& [number, one] : waitings) {
            if (one.over != never || one.scheduled == never || trace.durable_at(one.scheduled) == never || one.due > last_day) continue;
            if (trace.gone().contains(one.scheduled)) continue;  // the disk lost a synced record
            const Story* begun = trace.story(one.begun);
            if (begun && tied(trace, *begun)) continue;  // it began, and its protocol leaves it blocked
            if (begun && waits_behind_tie(trace, *begun)) continue;
            if (begun && (one.due == last_day || one.instalment) && aborted_for(trace, *begun, events::Refusal::insufficient_funds))
                continue;
            finding.exercised();
            if (number == waitings.rbegin()->first)
                finding.broken(one.scheduled,
                               msg("%1 is still scheduled at %2 although its execution date has been reached", key, one.node.name()));
        }
}

}  // namespace indoubt::checks
