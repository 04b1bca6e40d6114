// SPDX-License-Identifier: GPL-3.0-or-later
// An empty list of payments says why, and where those are that stood in it.
#include <QPushButton>
#include <algorithm>

#include "feed/filter/cause_filter.h"
#include "feed/filter/filter_hint.h"
#include "feed/stream/nodes_shown.h"
#include "feed/text/cause_words.h"
#include "feed/text/said.h"
#include "feed/text/wording.h"
#include "places/watch/payments_pane.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/rest_focus.h"
#include "view/fold/obstacles.h"

namespace indoubt::console::watch {

void PaymentsPane::showEmpty() {
    const bool empty = m_model->rowCount() == 0 && m_model->pending() == 0;
    m_empty->setVisible(empty);
    if (!empty) return noteListed();
    const bool listedNow = showListedNow();
    if (!listedNow) widgets::restFocus(m_listedNow);
    m_listedNow->setVisible(listedNow);
    m_empty->setGeometry(QRect(0, 4, m_table->viewport()->width(), listedNow ? 128 : 96));
    if (listedNow) return;
    const QString notKnown = m_context.feed->notKnownThen();
    const bool ofNow = m_filter.isEmpty() || m_filter == QLatin1String("is:stuck");
    const auto asked = feed::askedCause(m_context, m_filter);
    if (ofNow && !notKnown.isEmpty())
        m_empty->setText(notKnown, {}, theme::Glyph::Undetermined);
    else if (ofNow && m_context.session->databases() && !feed::silentNodes(*m_context.feed).empty())
        m_empty->setText(tr("Not known: a server cannot be checked."), {}, theme::Glyph::Undetermined);
    else if (m_context.feed->isPast() && m_filter.isEmpty())
        m_empty->setText(tr("No payment had begun."));
    else if (m_filter.isEmpty())
        m_empty->setText(tr("No payment yet."), m_context.session->faultsAllowed()
                                                    ? tr("Ctrl+N makes one, Ctrl+O pays a file; \"Generate traffic\" in Ctrl+K makes many.")
                                                    : tr("Ctrl+N makes one, Ctrl+O pays a file."));
    else if (m_filter == QLatin1String("is:stuck"))
        m_empty->setText(m_context.feed->isPast() ? tr("Nothing was stuck.") : tr("Nothing is stuck."), {}, theme::Glyph::Check);
    else if (m_context.feed->isFar() && (asked == feed::CauseAsked::NotBegun || asked == feed::CauseAsked::Over))
        m_empty->setText(tr("Nothing is known to have waited for this cause then."),
                         tr("No log tells who was down, and what payments waited for."));
    else if (asked == feed::CauseAsked::NotBegun)
        m_empty->setText(m_context.feed->isPast() ? tr("This cause had not begun.") : tr("This cause has not begun."),
                         tr("\"Clear\" shows all payments."), theme::Glyph::Check);
    else if (asked == feed::CauseAsked::Over)
        m_empty->setText(
            m_context.feed->isPast() ? tr("Nothing waited for this cause any more.") : tr("Nothing waits for this cause any more."),
            whatMayFollow(), theme::Glyph::Check);
    else if (asked == feed::CauseAsked::NeverWas)
        m_empty->setText(tr("0 match."), tr("The cluster has no node of that name."));
    else if (const QString elsewhere = asked == feed::CauseAsked::Lasts ? feed::listedElsewhere(m_context, m_filter) : QString();
             !elsewhere.isEmpty())
        m_empty->setText(tr("None waits for this cause alone."), elsewhere);
    else if (asked == feed::CauseAsked::Lasts && m_model->settled())
        m_empty->setText(m_context.feed->isPast() ? tr("Nothing waited for this cause then.") : tr("Nothing waits for this cause now."), {},
                         theme::Glyph::Check);
    else if (!m_model->settled())
        m_empty->setText(tr("None found yet."), m_model->older().words());
    else
        m_empty->setText(tr("0 match."), QStringList{m_hint->of(m_filter), m_model->older().words()}.join(u' ').trimmed());
}

// The model may still hold rows of another filter, or keep some under a hand: only those count that wait for this cause.
void PaymentsPane::noteListed() {
    constexpr int enough = 200;
    if (feed::askedCause(m_context, m_filter) != feed::CauseAsked::Lasts) return;
    const auto& view = m_context.feed->view();
    const std::string cause = m_filter.section(u':', 1).toStdString();
    std::vector<base::Xid> listed;
    for (int row = 0; row < std::min(m_model->rowCount(), enough); ++row)
        if (const auto t = view.find(m_model->xidAt(row)); t && view.waits_for(*t, cause, m_context.feed->nowHlc()))
            listed.push_back(t->xid);
    if (!listed.empty()) m_listed = std::move(listed);
}

// Something else broke, and holds up those that were listed: they are not over.
bool PaymentsPane::showListedNow() {
    if (m_listed.empty() || m_context.feed->isPast()) return false;
    const auto causes = m_context.feed->causes();
    const auto cause = std::find_if(causes.begin(), causes.end(), [this](const view::Cause& one) {
        return std::find_first_of(one.payments.begin(), one.payments.end(), m_listed.begin(), m_listed.end()) != one.payments.end();
    });
    if (cause == causes.end()) return false;
    m_empty->setText(tr("They wait for another cause now."),
                     feed::headOf(m_context.feed->view(), *cause, m_context.feed->nowHlc(), *m_context.session).title);
    m_listedNow->setProperty("filter", feed::filterOf(m_context, feed::keyOf(*cause)));
    return true;
}

// A cause that nobody waits for comes back with the next payments while its fault is set. Of an earlier moment that says nothing.
QString PaymentsPane::whatMayFollow() const {
    QStringList set;
    if (!m_context.feed->isPast())
        for (const view::FaultRow& fault : view::faults_at(m_context.feed->view(), m_filter.section(u':', 1).toStdString()))
            set << feed::said(fault.rule);
    return set.isEmpty() ? tr("\"Clear\" shows all payments.")
                         : tr("Payments may get stuck again: %1 is still set.").arg(feed::listed(set));
}

}  // namespace indoubt::console::watch
