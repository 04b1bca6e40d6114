// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/payment_entry.h"

#include <QTimer>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/frame/action_notice.h"
#include "shell/frame/place_stack.h"
#include "view/fold/causes/why.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::console::shell {

PaymentEntry::PaymentEntry(const feed::Context& context, ActionNotice* notice, const PlaceStack* places, NewPaymentDialog::Accounts last,
                           QObject* parent)
    : QObject(parent), m_context(context), m_notice(notice), m_places(places), m_last(std::move(last)) {}

NewPaymentDialog* PaymentEntry::open(const events::ProtocolChoice& usual) {
    auto* dialog = new NewPaymentDialog(m_context, usual, m_notice->window(), m_last);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &NewPaymentDialog::submitted, this, &PaymentEntry::reportOutcome);
    connect(dialog, &QDialog::accepted, this, [this, dialog] { m_last = dialog->accounts(); });
    connect(dialog, &NewPaymentDialog::fileWanted, this, &PaymentEntry::fileWanted);
    connect(dialog, &NewPaymentDialog::scheduled, this, [this](const QString& reference, const QString& day) {
        m_notice->offer(tr("%1 is scheduled for %2.").arg(reference, day), theme::Glyph::Clock, tr("Show"),
                        [this] { m_context.navigator->run(QStringLiteral("money.parked")); });
    });
    connect(dialog, &NewPaymentDialog::heldForReview, this, [this](const QString& reference) {
        m_notice->offer(tr("%1 is held for review.").arg(reference), theme::Glyph::Pause, tr("Show"),
                        [this] { m_context.navigator->run(QStringLiteral("desk.review")); });
    });
    dialog->open();
    return dialog;
}

void PaymentEntry::reportOutcome(const base::Xid& xid) {
    auto* waiting = new QObject(this);
    const auto show = [this, xid] { m_context.navigator->openPayment(QStringLiteral("desk"), xid); };
    const auto report = [this, show](const QString& text, theme::Glyph glyph) { m_notice->offer(text, glyph, tr("Show"), show); };
    const auto check = [this, xid, waiting, show, report] {
        const auto t = m_context.feed->newest().find(xid);
        // A commit decision is not reported as final, because the coordinator may crash before it delivers it. Nor is a participant's
        // inquiry, because another node may be about to answer it.
        const bool stuck = t && t->state == view::PaymentState::blocked && t->stuck(m_context.feed->liveHlc());
        if (!t || (t->open() && view::may_have_paid(*t) && !stuck)) return;
        disconnect(m_context.feed, nullptr, waiting, nullptr);
        waiting->deleteLater();
        const QString reference = feed::referenceText(*t), why = feed::localized(view::why_aborted(*t));
        if (!view::may_have_paid(*t))
            report(why.isEmpty() ? tr("%1 failed.").arg(reference) : tr("%1 failed: %2.").arg(reference, why), theme::Glyph::Aborted);
        else if (!view::ended_paid(*t))
            m_notice->offer(tr("%1 is stuck.").arg(reference), theme::Glyph::Blocked, tr("Resolve"), show);
        else if (m_places->current() != QLatin1String("timeline"))  // the timeline shows it already
            report(tr("%1 was paid.").arg(reference), theme::Glyph::Check);
    };
    constexpr int timeout_ms = 10'000;
    QTimer::singleShot(timeout_ms, waiting, [this, xid, waiting, report] {
        waiting->deleteLater();
        const auto t = m_context.feed->newest().find(xid);
        if (t && t->open() && view::is_paid(*t))
            report(tr("The decision for %1 is COMMIT. Some branches have not acknowledged it yet.").arg(feed::referenceText(*t)),
                   theme::Glyph::Committing);
    });
    connect(m_context.feed, &feed::Feed::advanced, waiting, check);
    connect(m_context.feed, &feed::Feed::secondPassed, waiting, check);
    check();
}

}  // namespace indoubt::console::shell
