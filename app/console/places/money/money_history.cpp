// SPDX-License-Identifier: GPL-3.0-or-later
// The bookings of the chosen account, newest first. The list goes on with what only the logs know, as far as somebody scrolls.
#include <QHeaderView>
#include <QScrollBar>

#include "feed/text/said.h"
#include "feed/text/wording.h"
#include "places/money/account_bar.h"
#include "places/money/account_changes.h"
#include "places/money/bookings.h"
#include "places/money/list_model.h"
#include "places/money/money_place.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::money {

using feed::qs;
using widgets::Tone;

namespace {

constexpr std::size_t shown_first = 1000, shown_ahead = 50, shown_step = 1000;  // an account that pays wages books thousands a second

Line changeLine(const view::GivenOrder& change, const feed::Context& context) {
    Line line;
    line.key = QString::number(change.hlc) + u' ' + QString::number(change.lsn);
    QStringList words{feed::said(change.action)};
    if (!change.reason.empty()) words << qs(change.reason);
    line.cells = {{feed::timeText(change.hlc, context.session->zone(), feed::Precision::Seconds),
                   Tone::MonoMuted,
                   theme::Glyph::None,
                   {},
                   {},
                   {},
                   change.hlc},
                  {feed::listed(words), Tone::Muted, theme::Glyph::None, {}, qs(change.actor)},
                  {qs(change.actor), Tone::Muted},
                  {},
                  {}};
    return line;
}

// A change has no amount and no balance: its words take their room.
void spanChanges(widgets::DataTable* table, const ListModel* model) {
    table->clearSpans();
    for (int row = 0; row < model->rowCount(); ++row)
        if (const Line* line = model->line(row); line->xid.empty() && line->tint != widgets::RowTint::Sum)
            table->setSpan(row, 1, 1, model->columnCount() - 1);
}

}  // namespace

void MoneyPlace::goOnBelow() {
    connect(m_historyModel, &QAbstractItemModel::modelReset, this, [this] { spanChanges(m_historyTable, m_historyModel); });
    m_bookings = new Bookings(context(), this);
    connect(m_bookings, &Bookings::changed, this, [this] {
        if (isVisible()) showHistory();
    });
    m_changes = new AccountChanges(context(), this);
    connect(m_changes, &AccountChanges::changed, this, [this] {
        if (isVisible()) showHistory();
    });
    connect(context().selection, &feed::Selection::accountChanged, this, [this] { m_bookingsShown = 0; });
    connect(m_historyTable->verticalScrollBar(), &QScrollBar::valueChanged, this, [this] { lookOn(); });
    connect(m_historyTable->verticalScrollBar(), &QScrollBar::rangeChanged, this, [this] { lookOn(); });
}

void MoneyPlace::lookOn() {
    if (!isVisible() || selection().account().isEmpty()) return;
    const int rows = m_historyTable->viewport()->height() / std::max(1, m_historyTable->verticalHeader()->defaultSectionSize());
    const auto seen = static_cast<std::size_t>(m_historyTable->verticalScrollBar()->value() + rows) + shown_ahead;
    const std::size_t shown = std::max(shown_first, m_bookingsShown);
    if (seen > shown && m_bookings->all().size() > shown) {
        m_bookingsShown = shown + shown_step;
        QMetaObject::invokeMethod(this, &MoneyPlace::showHistory, Qt::QueuedConnection);
    }
    m_bookings->want(seen);
}

void MoneyPlace::showHistory() {
    const auto& view = feed().view();
    const auto node = selection().node();
    const std::string account = selection().account().toStdString();
    const auto row = account.empty() ? std::nullopt : view.account(node, account);
    m_settings->show(row);
    nameZone();
    std::vector<Line> lines;
    m_noHistory->setVisible(true);
    if (!row) {
        m_historyHead->setRight({});
        m_noHistory->setText(tr("No account is chosen."), tr("Choose one to see every booking with its running balance."));
        m_historyModel->setLines({});
        return;
    }
    m_bookings->show(*row);
    m_changes->show(*row);
    const auto& postings = m_bookings->all();
    const std::size_t shown = std::min(postings.size(), std::max(shown_first, m_bookingsShown));
    auto change = m_changes->all().begin();  // newest first, as the list
    const auto tellChanges = [&](std::int64_t after) {
        for (; change != m_changes->all().end() && change->hlc > after; ++change)
            if (change->hlc <= feed().nowHlc()) lines.push_back(changeLine(*change, context()));
    };
    for (auto it = postings.rbegin(); it != postings.rbegin() + static_cast<std::ptrdiff_t>(shown); ++it) {
        tellChanges(it->hlc);
        const auto t = m_bookings->payment(it->xid);
        Line line;
        line.xid = it->xid;
        line.key = QString::number(it->hlc) + u' ' + qs(it->xid.text());  // a payment may be booked, and corrected
        QString other;
        if (t && t->payment) {  // a correction moves it the other way, between the same two
            const auto has = [&](events::LegKind kind) {
                return std::any_of(t->payment->legs.begin(), t->payment->legs.end(),
                                   [&](const events::Leg& leg) { return leg.node == node && leg.kind == kind && leg.name() == account; });
            };
            const bool pays = has(events::LegKind::debit) || (it->amount_minor < 0 && !has(events::LegKind::credit));
            other = qs(pays ? t->payment->creditor.name : t->payment->debtor.name);
        }
        line.cells = {{feed::timeText(it->hlc, context().session->zone(), feed::Precision::Seconds),
                       Tone::MonoMuted,
                       theme::Glyph::None,
                       {},
                       {},
                       {},
                       it->hlc},
                      {t ? feed::referenceText(*t) : qs(it->xid.short_text()), Tone::Reference},
                      {other},
                      amountCell(it->amount_minor, row->currency),
                      amountCell(it->balance_minor, row->currency)};
        lines.push_back(std::move(line));
    }
    const std::size_t first = postings.size() - shown;
    if (first == 0) tellChanges(0);
    const std::int64_t before = postings.empty() ? row->posted_minor : postings[first].balance_minor - postings[first].amount_minor;
    Line opening;
    opening.tint = widgets::RowTint::Sum;
    opening.cells = {{tr("before"), Tone::Muted},
                     {},
                     {first > 0             ? tr("these bookings")
                      : m_bookings->whole() ? tr("at opening")
                      : postings.empty()    ? tr("none seen yet")
                                            : tr("as first seen"),
                      Tone::Muted},
                     {},
                     amountCell(before, row->currency)};
    lines.push_back(std::move(opening));
    // The name first, and the number short: the list has it whole, and here many bookings are counted beside it.
    m_historyHead->setRemark(QStringLiteral("%1  %2").arg(qs(row->holder), qs(events::mask_account(account))));
    // A number that depends on how much was read says so.
    const QString count = m_bookings->whole() ? feed::counted(postings.size(), tr("1 booking"), tr("%1 bookings"))
                                              : tr("the newest %1 bookings").arg(feed::countText(postings.size()));
    const QString words = m_bookings->words();
    m_historyHead->setRight(words.isEmpty() ? count : feed::listed({count, words}));
    m_noHistory->setVisible(false);
    auto* bar = m_historyTable->verticalScrollBar();
    const int at = bar->value();
    m_historyModel->setLines(std::move(lines));
    spanChanges(m_historyTable, m_historyModel);  // as many lines as before are no reset
    if (at > 0 && bar->value() != at) {
        m_historyTable->doItemsLayout();  // or the bar ends where the shorter list did
        bar->setValue(at);
    }
    lookOn();
}

}  // namespace indoubt::console::money
