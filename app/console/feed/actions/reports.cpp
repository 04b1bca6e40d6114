// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/reports.h"

#include <QCoreApplication>

#include "feed/text/customer_words.h"
#include "feed/text/localized.h"
#include "feed/text/reasons.h"
#include "feed/text/wording.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::feed {

// A report leaves the program, so it has full account numbers only if the user's access to them was audited. This also applies in the
// sandbox, where the console itself shows them without an audit record.
report::Reader readerOf(const Context& context) {
    const Session& session = *context.session;
    const bool recorded = session.unmasked() && session.environment() != theme::Environment::Sandbox;
    return {context.feed->nowHlc(), clockOf(session.zone()), session.actor(), recorded, true};
}

void sayReport(report::Report& report) {
    const auto plain = [](const QString& text) { return widgets::withoutIsolates(text).toStdString(); };
    report::translate(
        report, [&](const Text& text) { return plain(localized(text)); }, [&](const std::string& text) { return plain(reasonText(text)); });
    report.language = QCoreApplication::translate("Reports", "en", "the language of a page, as HTML names it").toStdString();
}

std::optional<report::Report> reportNow(const Context& context, const base::Xid& xid) {
    const Feed& feed = *context.feed;
    if (const auto& story = context.selection->story(); story && story->payment->xid == xid && story->payment->stored) {
        report::Report made = report::of_request(*story, feed.view(), readerOf(context));
        sayReport(made);
        return made;
    }
    const auto payment = feed.view().find(xid);
    if (!payment) return std::nullopt;
    report::KnownPayment known;
    known.view = feed.view();
    known.broken = report::broken_in(known.view);
    const view::EventRows& rows = feed.rows();
    for (const view::RowId id : rows.node_rows())
        if (feed.isLive() || rows.position_of(id) < feed.shownEvents()) known.marks.push_back(rows.event(id));
    std::sort(known.marks.begin(), known.marks.end(),
              [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    const auto events = feed.eventsOf(xid);
    known.orders = report::orders_in(events);
    known.events = events;
    known.attempts = othersOf(*context.selection, xid);
    report::Report made = report::of_payment(known, *payment, readerOf(context));
    sayReport(made);
    if (const QString notKnown = feed.notKnownThen(); !notKnown.isEmpty())
        made.summary.insert(made.summary.begin(), base::verbatim(widgets::withoutIsolates(notKnown).toStdString()));
    return made;
}

QString ticketText(const Context& context, const base::Xid& xid) {
    const auto report = reportNow(context, xid);
    return report ? exact(report::plain_text(*report)) : QString();
}

}  // namespace indoubt::console::feed
