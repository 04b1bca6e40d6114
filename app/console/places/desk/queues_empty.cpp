// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/filter/filter_hint.h"
#include "feed/text/wording.h"
#include "places/desk/queues_pane.h"
#include "places/desk/reminders_pane.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::desk {

// An empty list says why, and what would fill it.
void QueuesPane::showEmpty() {
    const bool empty = m_model->rowCount() == 0;
    m_empty->setVisible(empty);
    if (!empty) return;
    const QString filter = m_filter->text().trimmed();
    if (const QString notKnown = m_context.feed->notKnownThen(); !notKnown.isEmpty() && m_context.session->databases() && filter.isEmpty())
        m_empty->setText(notKnown);
    else if (m_context.feed->partly() && filter.isEmpty())
        m_empty->setText(m_context.feed->notKnown());
    else if (!m_context.feed->actable() && filter.isEmpty())
        m_empty->setText(tr("Nothing stood in this queue."));
    else if (!filter.isEmpty() && !m_model->settled())
        m_empty->setText(tr("None found yet. %1").arg(m_model->older().words()));
    else if (!filter.isEmpty())
        m_empty->setText(tr("0 match. %1").arg(QStringList{m_hint->of(filter), m_model->older().words()}.join(u' ').trimmed()));
    else if (m_model->ofCause() && m_model->count(Whose::All) == 0)
        m_empty->setText(tr("Nothing waits for this cause any more."));
    else if (m_model->whose() == Whose::Mine && m_toTell->isVisibleTo(this))
        m_empty->setText(tr("None of yours is open. Those that have ended stand below."));
    else if (m_model->whose() == Whose::Mine)
        m_empty->setText(tr("You have claimed no payment that is still open."));
    else if (m_model->count(Whose::All) > 0)
        m_empty->setText(tr("Somebody works on each of these payments."));
    else
        switch (m_model->queue()) {
            case Queue::Stuck: {
                // An open case of another queue is no empty desk.
                const int damage = m_model->count(Queue::Damage), forced = m_model->count(Queue::Heuristic);
                QString words = tr("No payment is in doubt for longer than 2 s.");
                if (damage)
                    words += u' ' +
                             feed::counted(static_cast<std::uint64_t>(damage), tr("1 stands under damage."), tr("%1 stand under damage."));
                if (forced)
                    words += u' ' + feed::counted(static_cast<std::uint64_t>(forced), tr("1 stands under heuristic."),
                                                  tr("%1 stand under heuristic."));
                m_empty->setText(words);
                break;
            }
            case Queue::Undelivered:
                m_empty->setText(tr("Every decision has been delivered."));
                break;
            case Queue::Waiting:
                m_empty->setText(tr("No payment waits behind a lock."));
                break;
            case Queue::Heuristic:
                m_empty->setText(tr("No forced outcome is left to compare."));
                break;
            case Queue::Damage:
                m_empty->setText(tr("No forced outcome contradicts a decision."));
                break;
            case Queue::PastDue:
                m_empty->setText(tr("No open payment is past its due time."));
                break;
            case Queue::Reminders:
                m_empty->setText(tr("No payment is to be looked at again by now."));
                break;
            case Queue::ToApprove:
                m_empty->setText(tr("Nobody asks for a second person."));
                break;
            case Queue::Watched:
                m_empty->setText(tr("You watch no payment. \"Tell me\" in the advice of a payment puts it here."));
                break;
        }
}

}  // namespace indoubt::console::desk
