// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/activity_pane.h"

#include <QScrollBar>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "feed/actions/customer_links.h"
#include "feed/text/localized.h"
#include "feed/text/reasons.h"
#include "feed/text/wording.h"
#include "places/money/account_changes.h"
#include "places/money/activity_lines.h"
#include "places/money/bookings.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::money {
namespace {

constexpr std::size_t postings_step = 1000, postings_ahead = 50;  // An account that pays wages books thousands a second.
constexpr std::size_t listed_payments_max = 900;                  // These are read again every second.

Line settingsChangeLine(const view::GivenOrder& change, const feed::Context& context) {
    Line line;
    line.key = QString::number(change.hlc) + u' ' + QString::number(change.lsn);
    QStringList words{feed::localized(change.action)};
    if (!change.reason.empty()) words << feed::localized(change.reason);
    line.cells = {{.text = feed::datedText(change.hlc, context.session->zone(), feed::Precision::Minutes),
                   .tone = widgets::Tone::Muted,
                   .number = change.hlc},
                  {.text = feed::listed(words), .tone = widgets::Tone::Muted, .tail = feed::actorText({}, change.actor)},
                  {feed::actorText({}, change.actor), widgets::Tone::Muted},
                  {},
                  {},
                  {}};
    return line;
}

}  // namespace

ActivityPane::ActivityPane(const feed::Context& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_payments(makeAccountQuery(context, this)),
      m_bookings(new Bookings(context, this)),
      m_changes(new AccountChanges(context, this)),
      m_model(new ListModel({{"booked", tr("time"), 96},
                             {"reference", tr("reference"), 96},
                             {"with", tr("counterparty"), -1},
                             {"state", tr("status"), 100},
                             {"amount", tr("amount"), 100, Qt::AlignRight},
                             {"balance", tr("balance"), 134, Qt::AlignRight}},
                            this)),
      m_head(new widgets::PaneHead(tr("Activity"), this)),
      m_table(makePaymentTable("accountHistoryTable", tr("Account activity"), m_model, context, this)) {
    m_table->sortByHead();
    m_table->setGivingWay({m_table->columnOf("with"), m_table->columnOf("booked")});
    m_table->setItemDelegateForColumn(m_table->columnOf("amount"), new widgets::AmountDelegate(m_table, false, false, true));
    m_table->setItemDelegateForColumn(m_table->columnOf("balance"), new widgets::AmountDelegate(m_table));
    auto* lines = theme::tight<QVBoxLayout>(this);
    lines->addWidget(m_head);
    lines->addWidget(m_table, 1);
    feed::offerCustomersInMenu(m_table, context, [this](int row) {
        const base::Xid& xid = m_model->line(row)->xid;
        const view::TransactionPtr listed = m_payments->find(xid);
        return listed ? listed : m_bookings->payment(xid);
    });
    connect(m_model, &QAbstractItemModel::modelReset, this, &ActivityPane::spanChanges);
    connect(m_payments, &feed::PaymentPages::changed, this, &ActivityPane::showRows);
    connect(m_bookings, &Bookings::changed, this, &ActivityPane::showRows);
    connect(m_changes, &AccountChanges::changed, this, &ActivityPane::showRows);
    connect(m_table->verticalScrollBar(), &QScrollBar::valueChanged, this, &ActivityPane::loadAhead);
    connect(m_table->verticalScrollBar(), &QScrollBar::rangeChanged, this, &ActivityPane::loadAhead);
}

QList<QWidget*> ActivityPane::regions() const { return {m_table}; }

void ActivityPane::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_payments->setActive(false);
}

void ActivityPane::refresh(const view::AccountId& account) {
    if (std::exchange(m_account, account) != account) {
        m_postingsShown = postings_step;
        m_payments->ask(feed::exact(advice::payments_filter(account)) + QStringLiteral(" -state:waiting"));
        m_table->scrollToTop();
    }
    m_payments->setActive(true);
    showRows();
}

void ActivityPane::showRows() {
    if (!isVisible() || m_account.name.empty()) return;
    const std::int64_t now = m_context.feed->nowHlc();
    const auto account = m_context.feed->view().account(m_account.node, m_account.name);
    const std::vector<view::TransactionPtr> payments = paymentsOf(*m_payments);
    advice::ActivitySources sources{.currency = {}, .postings = {}, .all_postings = true, .payments = payments};
    std::span<const view::GivenOrder> changes;  // newest first
    if (account) {
        m_bookings->show(*account);
        m_changes->show(*account);
        const std::span known(m_bookings->all());
        sources.currency = account->currency;
        sources.postings = known.last(std::min(known.size(), m_postingsShown));
        sources.all_postings = m_bookings->whole() && sources.postings.size() == known.size();
        sources.find = [this](const base::Xid& xid) { return m_bookings->payment(xid); };
        changes = m_changes->all();
    }
    std::vector<Line> lines;
    const auto addChangesAfter = [&](std::int64_t hlc) {
        for (; !changes.empty() && changes.front().hlc > hlc; changes = changes.subspan(1))
            if (changes.front().hlc <= now) lines.push_back(settingsChangeLine(changes.front(), m_context));
    };
    for (const advice::ActivityRow& row : advice::account_activity(m_account, sources)) {
        addChangesAfter(row.hlc);
        Line line = activityLine(row, m_context);
        // One payment may have several postings.
        line.key = QStringLiteral("%1 %2 %3").arg(feed::exact(row.xid.text())).arg(row.hlc).arg(row.balance_minor.value_or(0));
        line.cells << (!row.balance_minor || !account ? Cell()
                       : account->unopened            ? Cell{tr("unknown"), widgets::Tone::Muted}
                                                      : amountCell(*row.balance_minor, account->currency));
        lines.push_back(std::move(line));
    }
    if (account && sources.postings.size() == m_bookings->all().size()) addChangesAfter(0);
    if (account && !account->unopened) {
        const auto& postings = sources.postings;
        Line& opening = lines.emplace_back();
        opening.tint = widgets::RowTint::Sum;
        opening.cells = {
            {tr("opening"), widgets::Tone::Muted},
            {},
            {sources.all_postings ? tr("at opening") : QString(), widgets::Tone::Muted},
            {},
            {},
            amountCell(postings.empty() ? account->posted_minor : postings.front().balance_minor - postings.front().amount_minor,
                       account->currency)};
    }
    m_model->setHead(0, tr("time") + u' ' + feed::offsetText(now, m_context.session->zone()));
    showCount(account.has_value());
    setLines(std::move(lines));
    loadAhead();
}

void ActivityPane::showCount(bool hasPostings) {
    QStringList words;
    if (hasPostings) {
        const auto postings = static_cast<std::size_t>(
            std::ranges::count_if(m_bookings->all(), [](const view::Posting& posting) { return posting.amount_minor != 0; }));
        words << (m_bookings->whole() ? feed::counted(postings, tr("1 posting"), tr("%1 postings"))
                                      : tr("latest %1 postings").arg(feed::countText(postings)))
              << m_bookings->words();
    }
    words << (!m_payments->notice().isEmpty() ? m_payments->notice()
              : !m_payments->answered()       ? tr("loading...")
              : m_payments->hasMore()
                  ? tr("statuses of the latest %1 payments").arg(feed::countText(static_cast<std::uint64_t>(m_payments->size())))
                  : QString());
    words.removeAll(QString());
    m_head->setRight(feed::listed(words));
}

void ActivityPane::setLines(std::vector<Line> lines) {
    QScrollBar* bar = m_table->verticalScrollBar();
    const int position = bar->value();
    m_model->setLines(std::move(lines));
    spanChanges();  // The model is not reset if the number of lines stays the same.
    if (position == 0 || bar->value() == position) return;
    m_table->doItemsLayout();  // Otherwise the bar ends where the shorter list did.
    bar->setValue(position);
}

// A change of settings has no amount and no balance, so its text takes their room.
void ActivityPane::spanChanges() {
    m_table->clearSpans();
    for (int row = 0; row < m_model->rowCount(); ++row)
        if (const Line* line = m_model->line(row); line->xid.empty() && line->tint != widgets::RowTint::Sum)
            m_table->setSpan(row, 1, 1, m_model->columnCount() - 1);
}

void ActivityPane::loadAhead() {
    if (!isVisible() || m_account.name.empty()) return;
    const int rows = m_table->viewport()->height() / std::max(1, m_table->verticalHeader()->defaultSectionSize());
    const auto seen = static_cast<std::size_t>(m_table->verticalScrollBar()->value()) + static_cast<std::size_t>(rows);
    m_payments->show(0, static_cast<int>(std::min(seen, listed_payments_max)));
    if (!m_context.feed->view().account(m_account.node, m_account.name)) return;
    if (seen + postings_ahead > m_postingsShown && m_bookings->all().size() > m_postingsShown) {
        m_postingsShown += postings_step;
        QMetaObject::invokeMethod(this, &ActivityPane::showRows, Qt::QueuedConnection);
    }
    m_bookings->want(seen + postings_ahead);
}

}  // namespace indoubt::console::money
