// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/payment_history.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "base/limits.h"
#include "client/report/payment.h"
#include "events/notes.h"
#include "feed/actions/reports.h"
#include "feed/text/reasons.h"
#include "places/desk/words.h"
#include "view/advice/story_steps.h"
#include "view/fold/causes/why.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::desk {
namespace {

using Entries = std::vector<HistoryEntry>;

// What several nodes did or logged in a row is one entry.
void addOrJoin(Entries& entries, HistoryEntry entry) {
    constexpr std::int64_t together_ns = 5'000'000'000;
    HistoryEntry* last = entries.empty() ? nullptr : &entries.back();
    const bool same = last && !last->at.empty() && entry.at.size() == 1 && entry.hlc - last->hlc <= together_ns &&
                      std::tie(last->what, last->detail, last->who) == std::tie(entry.what, entry.detail, entry.who) &&
                      std::ranges::count(last->at, entry.at.front()) == 0;
    if (!same) return entries.push_back(std::move(entry));
    last->at.push_back(entry.at.front());
    std::ranges::sort(last->at, {}, [](base::NodeId node) { return node.name(); });
}

// The story also has the actions of the shown attempt. Those that its events contain are taken from there, with their tickets.
void addStory(Entries& entries, view::PaymentStory story, const base::Xid& shown, const std::vector<events::Event>& events) {
    using Kind = advice::StoryStep::Kind;
    std::erase_if(story.actions, [&](const view::GivenOrder& action) {
        return std::ranges::any_of(events, [&](const events::Event& event) {
            return event.kind == events::EventKind::append && event.node == action.node && event.lsn == action.lsn;
        });
    });
    for (const advice::StoryStep& step : advice::steps_of(story)) {
        if (step.kind == Kind::attempt && story.rows.size() == 1) continue;
        const bool opens = !step.row.empty() && step.row != shown && step.kind != Kind::action;
        const auto glyph = opens ? theme::Glyph::ChevronRight : step.kind == Kind::action ? theme::Glyph::Person : theme::Glyph::None;
        entries.push_back({.hlc = step.hlc,
                           .glyph = glyph,
                           .what = feed::localized(step.what),
                           .detail = feed::localized(step.detail),
                           .opens = opens ? step.row : base::Xid()});
    }
}

// The steps of the payment's report. A forced payment gets no last entry, because operator actions have changed its status since it ended.
void addSummary(Entries& entries, const feed::Context& context, const view::Transaction& payment,
                const std::vector<events::Event>& events) {
    std::vector<report::Step> steps = report::protocol_steps(payment, events, feed::readerOf(context));
    std::ranges::stable_sort(steps, {}, &report::Step::hlc);
    Entries joined;
    for (const report::Step& step : steps)
        addOrJoin(
            joined,
            {.hlc = step.hlc, .what = feed::localized(step.text), .at = std::vector<base::NodeId>(step.node.empty() ? 0 : 1, step.node)});
    entries.insert(entries.end(), joined.begin(), joined.end());
    const std::int64_t now = context.feed->nowHlc();
    if (payment.heuristic != events::Heuristic::none || (payment.open() ? !payment.stuck(now) : payment.ended_hlc == 0)) return;
    const Text why = payment.open() ? view::why(payment, report::broken_in(context.feed->view())) : view::why_aborted(payment);
    const std::int64_t stuckAt = std::min(now, payment.begun_hlc + std::int64_t{base::limits::stuck_after_ms} * 1'000'000);
    entries.push_back({payment.open() ? stuckAt : payment.ended_hlc, feed::statusGlyph(payment, now), feed::statusWord(payment, now),
                       feed::localized(why)});
}

HistoryEntry actionEntry(const events::Event& event, const events::OperatorNote& order, const feed::Session& session) {
    const bool refused = event.kind == events::EventKind::refuse;
    QString detail = (refused ? sentenceOf(event.note()->text) + u' ' : QString()) + feed::reasonText(order.facts, order.reason);
    if (!order.ticket.empty()) detail += QStringLiteral(" (%1)").arg(feed::qs(order.ticket));
    if (order.look_again_ns > 0)
        detail += QStringLiteral(" · ") +
                  tr("Reminder: %1.").arg(feed::momentText(order.look_again_ns, event.hlc, session.zone(), feed::Precision::Minutes));
    const bool atNode = refused || order.facts.kind <= events::NoteKind::action;  // It does not matter which node logged a note.
    return {event.hlc,
            theme::Glyph::Person,
            refused ? tr("rejected") : feed::localized(order.action),
            detail,
            feed::actorText(order.facts, order.actor),
            std::vector<base::NodeId>(atNode ? 1 : 0, event.node)};
}

}  // namespace

// A running node reports an action and then its record. After a restart, only the record is known.
Entries actionEntries(const std::vector<events::Event>& events, const feed::Session& session, const view::ForceRequest* request) {
    const auto nameOf = [](const events::Event& event, const events::OperatorNote& order) {
        return std::tuple(event.node, order.idempotency_key, order.actor, order.action, order.reason, order.ticket);
    };
    std::set<decltype(nameOf({}, {}))> reported;
    for (const auto& event : events)
        if (event.kind == events::EventKind::order && event.note() && event.note()->order)
            reported.insert(nameOf(event, events::as_given(*event.note()->order)));
    const bool unanswered = request && request->end == view::ForceRequest::End::none;
    Entries entries;
    for (const auto& event : events) {
        const bool noted = event.note() && (event.kind == events::EventKind::order || event.kind == events::EventKind::refuse);
        const bool written = event.kind == events::EventKind::append && event.record() && event.record()->kind == events::RecordKind::order;
        const auto order = events::as_given(noted ? event.note()->order : written ? event.record()->order : nullptr);
        if (!order || (written && reported.contains(nameOf(event, *order)))) continue;
        if (order->facts.kind == events::NoteKind::cancellation) continue;  // The story has it, also for a payment without events.
        if (unanswered && order->facts.kind == events::NoteKind::expiry && order->facts.expiry.asked_hlc == request->asked_hlc) continue;
        addOrJoin(entries, actionEntry(event, *order, session));
    }
    // The steps at single banks repeat the reason of the action for all banks that precedes them.
    const HistoryEntry* whole = nullptr;
    for (HistoryEntry& entry : entries) {
        if (entry.at.empty())
            whole = &entry;
        else if (whole && whole->who == entry.who && whole->detail.startsWith(entry.detail.section(QStringLiteral(" ("), 0, 0)))
            entry.detail.clear();
    }
    if (unanswered && !request->changed.empty())
        entries.push_back({request->changed_hlc, theme::Glyph::Clock, tr("request expired"), feed::localized(request->changed),
                           feed::qs(request->asked_by)});
    return entries;
}

Entries historyOf(const feed::Context& context, const view::Transaction& payment, const std::vector<events::Event>& events,
                  bool everyEvent) {
    Entries entries;
    if (const auto& story = context.selection->story())
        addStory(entries, *story, payment.xid, events);
    else if (payment.begun_hlc != 0)
        entries.push_back({.hlc = payment.begun_hlc, .what = tr("started")});
    const Entries actions = actionEntries(events, *context.session, payment.request.get());
    entries.insert(entries.end(), actions.begin(), actions.end());
    if (everyEvent)
        for (const events::Event& event : events)
            entries.push_back({.hlc = event.hlc,
                               .what = feed::localized(events::title(event)),
                               .detail = event.lsn ? tr("record %1").arg(event.lsn) : QString(),
                               .at = {event.node},
                               .event = event.ref()});
    else if (!payment.stored)
        addSummary(entries, context, payment, events);
    std::ranges::stable_sort(entries, {}, &HistoryEntry::hlc);
    return entries;
}

}  // namespace indoubt::console::desk
