// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/commitments_pane.h"

#include <QStackedWidget>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "client/books/loans.h"
#include "feed/actions/customer_links.h"
#include "feed/text/days.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/activity_lines.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"
#include "view/fold/causes/reachability.h"

namespace indoubt::console::money {
namespace {

constexpr int commitments_max = 900;

QString commitmentsCaveat(const feed::PaymentPages& query) {
    if (!query.notice().isEmpty()) return query.notice();
    if (!query.answered()) return CommitmentsPane::tr("loading...");
    return query.hasMore() ? CommitmentsPane::tr("search the Desk for more") : QString();
}

}  // namespace

CommitmentsPane::CommitmentsPane(const feed::Context& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_authorised(makeAccountQuery(context, this)),
      m_waiting(makeAccountQuery(context, this)),
      m_loanPoller(feed::Poller::pauseMostMs, [this] { readLoans(); }),
      m_head(new widgets::PaneHead({}, this)) {
    const widgets::Column reference{"reference", tr("reference"), 100}, party{"with", tr("counterparty"), -1},
        amount{"amount", tr("amount"), 134, Qt::AlignRight}, status{"state", tr("status"), 130};
    m_lists = {makeList("customerHolds", tr("Holds"), tr("No money is on hold or reserved."),
                        {reference, amount, party, {"until", tr("until"), 170}, {"age", tr("duration"), 90, Qt::AlignRight}}),
               makeList("customerOrders", tr("Scheduled"), tr("No payment is scheduled or held for review."),
                        {{"due", tr("due"), 100}, reference, party, status, amount}),
               makeList("customerLoans", tr("Loans"), tr("The account has no loans."),
                        {{"loan", tr("loan"), -1}, {"owed", tr("outstanding"), 134, Qt::AlignRight}, status})};
    m_lists[Holds].table->setGivingWay({m_lists[Holds].table->columnOf("age"), m_lists[Holds].table->columnOf("with")});
    m_lists[Scheduled].table->setGivingWay({m_lists[Scheduled].table->columnOf("with")});
    m_tabs = widgets::segments("accountCommitments", tr("Holds, scheduled payments or loans"),
                               {m_lists[Holds].title, m_lists[Scheduled].title, m_lists[Loans].title}, m_head);
    m_head->addLeft(m_tabs);
    auto* tables = new QStackedWidget(this);
    for (const List& list : m_lists) tables->addWidget(list.table);
    auto* lines = theme::tight<QVBoxLayout>(this);
    lines->addWidget(m_head);
    lines->addWidget(tables, 1);
    connect(m_tabs, &widgets::SegmentedControl::currentChanged, this, [this, tables](int tab) {
        tables->setCurrentIndex(tab);
        m_head->setRight(current().caveat);
    });
    connect(m_authorised, &feed::PaymentPages::changed, this, &CommitmentsPane::showHolds);
    connect(m_waiting, &feed::PaymentPages::changed, this, &CommitmentsPane::showScheduled);
    connect(m_lists[Loans].table, &widgets::DataTable::rowActivated, this,
            [this](const QModelIndex& index) { emit loanActivated(index.siblingAtColumn(0).data().toString()); });
    for (const auto& listed : {std::pair(m_authorised, m_lists[Holds]), std::pair(m_waiting, m_lists[Scheduled])})
        feed::offerCustomersInMenu(listed.second.table, context, [this, listed](int row) {
            const base::Xid& xid = listed.second.model->line(row)->xid;
            const view::TransactionPtr payment = listed.first->find(xid);
            return payment ? payment : m_context.feed->view().find(xid);
        });
}

CommitmentsPane::List CommitmentsPane::makeList(const char* name, const QString& title, const QString& none,
                                                const QList<widgets::Column>& columns) {
    auto* model = new ListModel(columns, this);
    widgets::DataTable* table = makePaymentTable(name, title, model, m_context, this);
    auto* empty = new widgets::EmptyState(table->viewport());
    empty->followParent(8, 48);
    return {title, none, model, table, empty};
}

const CommitmentsPane::List& CommitmentsPane::current() const { return m_lists.at(static_cast<std::size_t>(m_tabs->currentIndex())); }

void CommitmentsPane::showList(Tab tab, std::vector<Line> lines, const QString& caveat) {
    List& list = m_lists.at(tab);
    list.caveat = caveat;
    list.empty->setText(list.none);
    list.empty->setVisible(lines.empty() && caveat.isEmpty());
    m_tabs->setLabel(tab, lines.empty() ? list.title : list.title + u' ' + feed::countText(lines.size()));
    m_head->setRight(current().caveat);
    list.model->setLines(std::move(lines));
}

QList<QWidget*> CommitmentsPane::regions() const { return {m_tabs, current().table}; }

void CommitmentsPane::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    for (feed::PaymentPages* query : {m_authorised, m_waiting}) query->setActive(false);
}

void CommitmentsPane::refresh(const view::AccountId& account) {
    if (std::exchange(m_account, account) != account) {
        const QString own = feed::exact(advice::payments_filter(account));
        m_authorised->ask(own + QStringLiteral(" state:authorised"));
        m_authorised->show(0, commitments_max);
        m_waiting->ask(own + QStringLiteral(" state:waiting"), {view::SortField::due, false});
    }
    for (feed::PaymentPages* query : {m_authorised, m_waiting}) query->setActive(true);
    m_loanPoller.poll();
    showHolds();
    showLoans();
}

void CommitmentsPane::showHolds() {
    const view::View& view = m_context.feed->view();
    const std::int64_t now = m_context.feed->nowHlc();
    std::vector<view::TransactionPtr> payments = paymentsOf(*m_authorised);
    for (const base::Xid& xid : view.open_transactions()) payments.push_back(view.find(xid));
    std::vector<Line> lines;
    base::Amount reserved;
    for (const advice::AccountHold& hold : advice::account_holds(m_account, payments)) {
        if (hold.reservation) reserved = {reserved.minor + hold.amount.minor, hold.amount.currency};
        Line& line = lines.emplace_back();
        line.xid = hold.payment->xid;
        line.cells = {
            {feed::referenceText(*hold.payment), widgets::Tone::Reference},
            amountCell(hold.amount.minor, hold.amount.currency),
            {feed::qs(hold.payment->payment->creditor.name)},
            {!hold.reservation         ? tr("the payment is decided")
             : hold.expires_at_ns == 0 ? tr("captured or released")
                                       : feed::datedText(hold.expires_at_ns, m_context.session->zone(), feed::Precision::Minutes)},
            {feed::ageText(now - hold.payment->begun_hlc), widgets::Tone::Muted}};
    }
    const QString unknown = view::is_unreachable(view, m_account.node) ? tr("may be incomplete") : m_context.feed->notKnownThen();
    showList(Holds, std::move(lines), unknown.isEmpty() ? commitmentsCaveat(*m_authorised) : unknown);
    if (std::exchange(m_reserved, reserved) != reserved) emit reservedChanged();
}

void CommitmentsPane::showScheduled() {
    const std::vector<view::TransactionPtr> payments = paymentsOf(*m_waiting);
    std::vector<Line> lines;
    for (const view::TransactionPtr& payment : payments)  // One at a time, so that they stay in the order of their dates.
        for (const advice::ActivityRow& row : advice::account_activity(m_account, {{}, {}, true, {&payment, 1}})) {
            lines.push_back(activityLine(row, m_context));
            if (payment->stored) lines.back().cells[0] = {feed::dayText(payment->stored->due), widgets::Tone::Muted};
        }
    showList(Scheduled, std::move(lines), commitmentsCaveat(*m_waiting));
}

void CommitmentsPane::readLoans() {
    if (!m_context.executor->hasClient()) return;
    const auto take = [this](const base::Result<books::LoanBook>& book) {
        m_allLoans = book ? std::optional(book->loans) : std::nullopt;
        m_loansComplete = book && book->complete();
        showLoans();
    };
    m_context.executor->run(this, {}, books::read_loans, m_loanPoller.call(take));
}

void CommitmentsPane::showLoans() {
    if (!m_allLoans || m_context.feed->isPast()) return showList(Loans, {}, tr("unknown"));
    std::vector<Line> lines;
    for (const view::Loan& loan : *m_allLoans)
        if (std::ranges::any_of(loan.payment->legs, [this](const events::Leg& leg) { return view::identity_of(leg) == m_account; }))
            lines.emplace_back().cells = {
                {feed::qs(loan.name()), widgets::Tone::Reference},
                loan.state == view::LoanState::unknown ? Cell{tr("unknown")} : amountCell(loan.outstanding_minor, loan.currency()),
                {feed::localized(base::term(view::word(loan.state)))}};
    showList(Loans, std::move(lines), m_loansComplete ? QString() : tr("may be incomplete"));
}

}  // namespace indoubt::console::money
