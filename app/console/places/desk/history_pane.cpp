// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/history_pane.h"

#include <QScrollBar>
#include <QVBoxLayout>
#include <QtMath>
#include <algorithm>
#include <utility>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/desk/words.h"
#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/wrapping_delegate.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::desk {

namespace {
constexpr int recent_postings_max = 8;
}

HistoryPane::HistoryPane(const feed::Context& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_rows(new widgets::CellsModel(
          {{"time", tr("time"), 76}, {"sign", {}, 32}, {"what", tr("what happened"), -1}, {"who", tr("who"), 116}}, this)),
      m_postings(new widgets::CellsModel(
          {{"time", tr("time"), 124}, {"party", tr("counterparty"), -1}, {"amount", tr("amount"), 128, Qt::AlignRight}}, this)),
      m_table(new widgets::DataTable("historyTable", tr("History of this payment"), m_rows, this)),
      m_notice(widgets::wrappedLabel("storyNotice", theme::TextRole::Small, widgets::Ink::Muted, this)) {
    setObjectName(QStringLiteral("historyPane"));
    new widgets::WrappingDelegate(m_table, {m_table->columnOf("what"), m_table->columnOf("who")});
    m_table->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setFocusProxy(m_table);
    m_notice->setContentsMargins(8, 4, 8, 4);
    auto* postings = new widgets::DataTable("reviewPostings", tr("Debtor's recent payments"), m_postings, this);
    postings->setItemDelegateForColumn(postings->columnOf("amount"),
                                       new widgets::AmountDelegate(postings, /*currency=*/true, /*zeroAsDigit=*/false, /*sign=*/true));
    postings->setMaximumHeight(theme::grid::tableHead + recent_postings_max * theme::grid::row + 1);
    m_postingsPane = new widgets::Pane(postings->accessibleName(), postings, this);
    auto* lines = theme::tight<QVBoxLayout>(this);
    lines->addWidget(m_table, 1);
    lines->addWidget(m_notice);
    lines->addWidget(m_postingsPane, 1);
    const auto open = [this](const QModelIndex& index) {
        const base::Xid other = m_entries.at(static_cast<std::size_t>(index.row())).opens;
        if (!other.empty()) m_context.selection->selectPayment(other);
    };
    connect(m_table, &QTableView::clicked, this, open);
    connect(m_table, &widgets::DataTable::rowActivated, this, open);
    connect(m_table, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        const events::EventRef event = index.isValid() ? m_entries.at(static_cast<std::size_t>(index.row())).event : events::EventRef();
        if (!event.empty()) m_context.selection->selectEvent(event, m_source.payment->xid);
    });
    // The latest note or hand-over stays in view until the user scrolls away from it.
    QScrollBar* bar = m_table->verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this, [this, bar](int value) { m_showsEnd = value == bar->maximum(); });
    connect(bar, &QScrollBar::rangeChanged, this, [this, bar] {
        if (m_showsEnd) bar->setValue(bar->maximum());
    });
    connect(context.selection, &feed::Selection::eventChanged, this, &HistoryPane::followEvent);
}

void HistoryPane::showFor(const view::TransactionPtr& payment, const std::shared_ptr<const view::TimelineModel>& timeline,
                          bool everyEvent) {
    const auto& story = m_context.selection->story();
    const Source source{payment, timeline, story, everyEvent, m_context.session->zone()};
    if (!m_source.payment || m_source.payment->xid != payment->xid) m_showsEnd = true;
    if (std::exchange(m_source, source) != source) showEntries();
    m_notice->setText(story ? feed::localized(view::incomplete_text(story->complete_until, feed::clockOf(source.zone)))
                      : m_context.selection->storyUnknown() ? tr("Other attempts and related payments have not been read yet.")
                                                            : QString());
    m_notice->setVisible(!m_notice->text().isEmpty());
    const bool held = story && view::status_of(*story->payment, 0) == view::PaymentStatus::held;
    m_postings->setRows(held ? recentPostings(*story->payment->payment) : QList<widgets::CellRow>());
    m_postingsPane->setVisible(m_postings->rowCount() > 0);
}

void HistoryPane::showEntries() {
    const std::int64_t now = m_context.feed->nowHlc();
    m_entries = historyOf(m_context, *m_source.payment, m_source.timeline->events, m_source.everyEvent);
    const auto precision = m_source.everyEvent ? feed::Precision::Milliseconds : feed::Precision::Seconds;
    QList<widgets::CellRow> rows;
    QString longestTime;
    for (const HistoryEntry& entry : m_entries) {
        QString text = entry.what.left(1).toUpper() + entry.what.mid(1);
        if (!entry.who.isEmpty() && !entry.at.empty()) text = tr("%1 at %2").arg(text, feed::listed(namesOf(entry.at)));
        if (!entry.detail.isEmpty()) text += QStringLiteral(" · ") + entry.detail;
        const QString time = feed::momentText(entry.hlc, now, m_source.zone, precision);
        if (time.size() > longestTime.size()) longestTime = time;
        rows << widgets::CellRow{{{time, widgets::Tone::MonoMuted},
                                  {.glyph = entry.glyph},
                                  {text},
                                  {entry.who.isEmpty() ? feed::listed(namesOf(entry.at)) : entry.who, widgets::Tone::Muted}}};
    }
    const int timeWidth = qCeil(theme::tabularWidth(theme::font(theme::TextRole::Mono), longestTime)) + 2 * theme::grid::cellPad + 2;
    m_table->setWidths({{"time", std::max(76, timeWidth)}});
    m_rows->setRows(rows);
    if (m_showsEnd) m_table->scrollToBottom();
    followEvent();
}

// The event that is selected in the diagram, or by a step through time, is also selected here.
void HistoryPane::followEvent() {
    const events::EventRef& event = m_context.selection->event();
    const auto found = std::ranges::find(m_entries, event, &HistoryEntry::event);
    const auto row = static_cast<int>(found - m_entries.begin());
    if (event.empty() || found == m_entries.end() || row == m_table->currentIndex().row()) return;
    const QSignalBlocker quiet(m_table);
    m_table->selectRow(row);
    m_table->scrollTo(m_table->currentIndex());
}

QList<widgets::CellRow> HistoryPane::recentPostings(const events::Payment& payment) const {
    const auto debit = std::ranges::find(payment.legs, events::LegKind::debit, &events::Leg::kind);
    if (debit == payment.legs.end()) return {};
    const auto postings = m_context.feed->view().postings(debit->node, debit->name());
    QList<widgets::CellRow> rows;
    for (auto posting = postings.rbegin(); posting != postings.rend() && rows.size() < recent_postings_max; ++posting) {
        if (posting->xid.empty()) continue;
        QString party = feed::qs(posting->xid.short_text());
        if (const auto made = m_context.feed->view().find(posting->xid); made && made->payment) {
            const events::Party& other = posting->amount_minor < 0 ? made->payment->creditor : made->payment->debtor;
            party = other.name.empty() ? feed::accountText(other.account, *m_context.session) : feed::qs(other.name);
        }
        const base::Amount amount{posting->amount_minor, debit->amount.currency};
        rows << widgets::CellRow{
            {{feed::momentText(posting->hlc, m_context.feed->nowHlc(), m_context.session->zone()), widgets::Tone::MonoMuted},
             {party},
             {.text = feed::amountText(amount.minor, amount.currency), .amount = feed::amountOf(amount)}}};
    }
    return rows;
}

}  // namespace indoubt::console::desk
