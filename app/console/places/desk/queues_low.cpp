// SPDX-License-Identifier: GPL-3.0-or-later
// The queues in a low window: the one that is listed, and a line for all others, which opens a list of them. Else they would leave no room
// for payments.
#include <QButtonGroup>
#include <QLayout>
#include <QMenu>
#include <algorithm>

#include "feed/text/wording.h"
#include "places/desk/queues_pane.h"
#include "ui/theme/glyphs.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::desk {

// What needs a person most comes first.
static constexpr Queue usual[] = {Queue::Damage,  Queue::Heuristic, Queue::Stuck,  Queue::Undelivered,
                                  Queue::Waiting, Queue::PastDue,   Queue::Watched};

// Where nobody pays, nothing waits behind a lock of this program, and nothing is due. What was ended both ways is seldom there, and then
// stands with the others.
bool QueuesPane::shows(Queue queue) const {
    if (m_model->count(queue) > 0 || m_model->queue() == queue) return true;
    const bool always = queue == Queue::Stuck || queue == Queue::Undelivered || queue == Queue::Watched;
    return queue != Queue::ToApprove && queue != Queue::Reminders && (always || !m_context.session->databases());
}

int QueuesPane::usualQueues() const {
    return static_cast<int>(std::count_if(std::begin(usual), std::end(usual), [this](Queue queue) { return shows(queue); }));
}

void QueuesPane::addOtherQueues() {
    m_otherQueues = new widgets::CountRow(theme::Glyph::None, {}, m_lists);
    m_otherQueues->setObjectName(QStringLiteral("deskOtherQueues"));
    m_otherQueues->setCheckable(false);
    m_otherQueues->setDivider(true);
    m_otherQueues->hide();
    m_lists->layout()->addWidget(m_otherQueues);
    connect(m_otherQueues, &QAbstractButton::clicked, this, &QueuesPane::listQueues);
}

// Nothing is due there and nothing on hold, and names that a manager gives often differ only at their end.
void QueuesPane::fitForDatabases() {
    if (!m_context.session->databases() || m_table->isColumnHidden(QueueModel::Due)) return;
    for (const int column : {QueueModel::Due, QueueModel::OnHold}) m_table->setColumnHidden(column, true);
    auto* names = new widgets::RowDelegate(m_table);
    names->setElideMode(Qt::ElideMiddle);
    m_table->setItemDelegateForColumn(QueueModel::Reference, names);
}

void QueuesPane::showQueues(bool low) {
    fitForDatabases();
    const auto isUsual = [](Queue one) { return std::find(std::begin(usual), std::end(usual), one) != std::end(usual); };
    const Queue listed = isUsual(m_model->queue()) ? m_model->queue() : Queue::Stuck;
    const bool all = !m_context.feed->partly();
    theme::Glyph glyph = all ? theme::Glyph::Check : theme::Glyph::None;
    std::uint64_t filled = 0;
    for (const Queue queue : usual) {
        m_rows[int(queue)]->setVisible(low ? queue == listed : shows(queue));
        if (queue == listed || m_model->count(queue) == 0) continue;
        if (filled++ == 0) glyph = m_glyphs[int(queue)];
    }
    m_otherQueues->setVisible(low);
    m_otherQueues->setGlyph(glyph);
    m_otherQueues->setText(filled > 0 ? feed::counted(filled, tr("1 other queue has payments..."), tr("%1 other queues have payments..."))
                           : all      ? tr("The other queues are empty...")
                                      : tr("Other queues..."));
    m_otherQueues->setValue(filled > 0 || all ? QString() : QStringLiteral("?"));  // its words count queues, not payments
}

void QueuesPane::listQueues() {
    auto* menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("queuesMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(tr("Queues: choose one to list its payments"));
    for (const Queue queue : usual) {
        if (!shows(queue)) continue;
        auto* row = m_rows[int(queue)];
        const theme::Glyph glyph = m_glyphs[int(queue)];
        const auto known = static_cast<std::uint64_t>(m_model->count(queue));
        const QString count = known > 0 || !m_context.feed->partly() ? feed::countText(known) : QStringLiteral("?");
        const QString text = tr("%1: %2", "a queue, and how many are in it").arg(row->text(), count);
        auto* entry = menu->addAction(theme::glyphIcon(glyph), widgets::buttonText(text));
        entry->setObjectName(QStringLiteral("queuesMenu.%1").arg(int(queue)));
        connect(entry, &QAction::triggered, row, &QAbstractButton::click);
    }
    menu->setActiveAction(menu->actions().constFirst());
    menu->popup(m_otherQueues->mapToGlobal(QPoint(0, m_otherQueues->height())));
}

}  // namespace indoubt::console::desk
