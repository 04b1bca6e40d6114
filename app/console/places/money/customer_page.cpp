// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/customer_page.h"

#include <QHBoxLayout>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "client/books/loans.h"
#include "feed/actions/customer_links.h"
#include "feed/text/days.h"
#include "feed/text/localized.h"
#include "feed/text/series_words.h"
#include "feed/text/wording.h"
#include "places/money/account_bar.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "view/fold/accounts/external.h"
#include "view/fold/causes/reachability.h"
#include "view/queries/party_nodes.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::money {

CustomerPage::CustomerPage(const feed::Context& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_recent(new feed::PaymentPages(context, this, view::Scope::payments)),
      m_waiting(new feed::PaymentPages(context, this, view::Scope::payments)),
      m_loanPoller(feed::Poller::pauseMostMs, [this] { readLoans(); }),
      m_nothing(new widgets::EmptyState(this)),
      m_body(new widgets::Surface(this)),
      m_name(new widgets::ElidedLabel({}, theme::TextRole::Title, widgets::Ink::Text, m_body)),
      m_balance(new widgets::ElidedLabel({}, theme::TextRole::Parties, widgets::Ink::Text, m_body)),
      m_controls(new AccountBar(context, m_body)) {
    m_nothing->setText(tr("No customer is selected."),
                       tr("Click a name above a payment, right-click a payment in a list, or double-click an account."));
    for (QWidget* part : m_controls->findChildren<QWidget*>())  // The Accounts page has the same bar.
        part->setObjectName(QStringLiteral("customer.") + part->objectName());
    m_name->setObjectName(QStringLiteral("customerName"));
    m_balance->setObjectName(QStringLiteral("customerBalance"));
    const widgets::Column reference{"reference", tr("reference"), 100}, party{"with", tr("counterparty"), -1},
        amount{"amount", tr("amount"), 116, Qt::AlignRight}, state{"state", tr("state"), 130};
    m_payments = makeList("customerPayments", tr("Recent payments"), {{"time", tr("time"), 104}, reference, party, amount, state});
    m_orders =
        makeList("customerOrders", tr("Waiting payments and standing orders"), {{"due", tr("due"), 104}, reference, party, amount, state});
    m_holds =
        makeList("customerHolds", tr("Holds"), {{"reference", tr("reference"), -1}, amount, {"age", tr("duration"), 90, Qt::AlignRight}});
    m_loans = makeList("customerLoans", tr("Loans"),
                       {{"loan", tr("loan"), -1}, {"owed", tr("outstanding"), 116, Qt::AlignRight}, {"state", tr("state"), 90}});
    auto* head = new QHBoxLayout;
    head->setContentsMargins(14, 10, 0, 10);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(6);
    texts->addWidget(m_name);
    texts->addWidget(m_balance);
    head->addLayout(texts, 3);
    head->addWidget(m_controls, 2);
    auto* lines = theme::tight<QVBoxLayout>(m_body);
    lines->addLayout(head);
    for (const auto& [wide, narrow] : {std::pair(&m_payments, &m_holds), std::pair(&m_orders, &m_loans)}) {
        auto* row = new QHBoxLayout;
        narrow->pane->setFixedWidth(340);
        row->addWidget(wide->pane, 1);
        row->addWidget(new widgets::Rule(Qt::Vertical, false, m_body));
        row->addWidget(narrow->pane);
        lines->addWidget(new widgets::Rule(Qt::Horizontal, false, m_body));
        lines->addLayout(row, wide == &m_payments ? 2 : 1);
    }
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_nothing);
    outer->addWidget(m_body);
    m_body->hide();
    // The selected node also changes without the account.
    const auto select = [this] { m_selected = {m_context.selection->node(), m_context.selection->account().toStdString()}; };
    connect(context.selection, &feed::Selection::accountChanged, this, select);
    select();
    for (const auto& listed : {std::pair(m_recent, m_payments), std::pair(m_waiting, m_orders)}) {
        listed.first->setCounting(false);
        listed.first->refreshSlowly();
        connect(listed.first, &feed::PaymentPages::changed, this, [this, listed] { showPayments(*listed.first, listed.second); });
        feed::offerCustomersInMenu(listed.second.table, context,
                                   [listed](int row) { return listed.first->find(listed.second.model->line(row)->xid); });
    }
}

CustomerPage::List CustomerPage::makeList(const char* name, const QString& title, const QList<widgets::Column>& columns) {
    auto* model = new ListModel(columns, this);
    auto* table = new widgets::DataTable(name, title, model, m_body);
    table->setStretchMinimum(80);
    connect(table, &widgets::DataTable::rowActivated, this, [this, model](const QModelIndex& index) {
        if (const Line* line = model->line(index.row()); line && !line->xid.empty())
            m_context.navigator->openPayment(QStringLiteral("desk"), base::Xid(line->xid));
    });
    return {model, table, new widgets::Pane(title, table, m_body)};
}

void CustomerPage::List::show(std::vector<Line> lines, const QString& caveat) const {
    pane->head()->setRight(caveat.isEmpty() && lines.empty() ? CustomerPage::tr("none") : caveat);
    model->setLines(std::move(lines));
}

QList<QWidget*> CustomerPage::regions() const { return {m_payments.table, m_holds.table, m_orders.table, m_loans.table}; }

void CustomerPage::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    for (feed::PaymentPages* query : {m_recent, m_waiting}) query->setActive(false);
}

void CustomerPage::refresh() {
    m_nothing->setVisible(m_selected.name.empty());
    m_body->setVisible(!m_selected.name.empty());
    if (m_selected.name.empty()) return;
    if (std::exchange(m_account, m_selected) != m_selected) {
        // The filter also matches longer numbers with the same end, so showPayments() checks each row.
        const QString own = feed::filterTerm("account", '*' + m_selected.name);
        m_recent->ask(own + QStringLiteral(" -state:waiting"));
        m_waiting->ask(own + QStringLiteral(" state:waiting"), {view::SortField::due, false});
    }
    for (feed::PaymentPages* query : {m_recent, m_waiting}) query->setActive(true);
    m_loanPoller.poll();
    showBalance();
    showHolds();
    showLoans();
}

void CustomerPage::showBalance() {
    const view::View& view = m_context.feed->view();
    const auto row = view.account(m_account.node, m_account.name);
    QStringList names{row ? feed::qs(row->holder) : QString(), feed::accountText(m_account.name, *m_context.session),
                      feed::nodeTitle(view, m_account.node)};
    names.removeAll(QString());
    m_name->setText(names.join(QStringLiteral("  ·  ")));
    m_controls->show(row);
    if (!row || row->unopened || view::is_unreachable(view, m_account.node))
        return m_balance->setText(view::is_external(view, m_account.node) ? tr("The balance is kept outside Indoubt.")
                                                                          : tr("The balance is unknown."));
    const auto amount = [&](std::int64_t minor) { return feed::amountText(minor, row->currency); };
    const QString balance = tr("Balance %1, on hold %2").arg(amount(row->posted_minor), amount(row->held_minor));
    m_balance->setText(events::has_floor(row->kind) ? tr("%1, available %2").arg(balance, amount(row->available_minor())) : balance);
}

void CustomerPage::showHolds() {
    const view::View& view = m_context.feed->view();
    std::vector<Line> lines;
    for (const base::Xid& xid : view.open_transactions()) {
        const view::TransactionPtr holder = view.find(xid);
        const view::Branch* branch = holder->branch(m_account.node);
        if (!branch || !branch->locked || !holder->payment) continue;
        for (const events::Leg& leg : holder->payment->legs) {
            if (!isOwn(leg) || !events::takes(leg.kind)) continue;
            Line& line = lines.emplace_back();
            line.xid = xid;
            line.cells = {{feed::referenceText(*holder), widgets::Tone::Reference},
                          amountCell(leg.amount.minor, leg.amount.currency),
                          {feed::ageText(holder->age_ns(m_context.feed->nowHlc())), widgets::Tone::Muted}};
        }
    }
    m_holds.show(std::move(lines), view::is_unreachable(view, m_account.node) ? tr("may be incomplete") : m_context.feed->notKnownThen());
}

void CustomerPage::showPayments(const feed::PaymentPages& query, const List& list) {
    const std::int64_t now = m_context.feed->nowHlc();
    std::vector<Line> lines;
    for (int i = 0; query.answered() && i < query.size(); ++i) {
        const view::TransactionPtr row = query.at(i);
        if (!row || !row->payment) continue;
        const events::Payment& payment = *row->payment;
        const auto leg = std::ranges::find_if(payment.legs, [this](const events::Leg& one) { return isOwn(one); });
        const bool named = m_account.name == payment.debtor.account || m_account.name == payment.creditor.account;
        // A capture names its payer, but takes the money from the bank's own account.
        if (leg == payment.legs.end() && !(m_account.name == payment.debtor.account && view::payer_node(payment) == m_account.node))
            continue;
        const bool pays =
            leg == payment.legs.end() || !leg->moves_money() ? m_account.name == payment.debtor.account : events::takes(leg->kind);
        const bool isOtherSide = leg != payment.legs.end() && leg->amount.currency != payment.amount.currency;
        const base::Amount amount = named && !isOtherSide ? payment.amount : leg->amount;
        const events::Party& other = pays != (isOtherSide && leg->amount.currency.is_instrument()) ? payment.creditor : payment.debtor;
        Line& line = lines.emplace_back();
        line.xid = row->xid;
        line.key = feed::exact(row->xid.text());
        line.cells = {
            {&query == m_waiting && row->stored ? feed::dayShort(row->stored->due)
                                                : feed::datedText(row->begun_hlc, now, m_context.session->zone(), feed::Precision::Minutes),
             widgets::Tone::Muted},
            {feed::referenceText(*row), widgets::Tone::Reference},
            {.text = other.name.empty() ? feed::accountText(other.account, *m_context.session) : feed::qs(other.name),
             .tail = payment.recurrence                       ? feed::seriesText(*payment.recurrence)
                     : events::other_amounts(payment).empty() ? QString()
                                                              : feed::qs(events::amounts_text(payment))},
            amountCell(pays ? -amount.minor : amount.minor, amount.currency, true),
            {feed::statusWord(*row, now), widgets::Tone::Text, feed::statusGlyph(*row, now)}};
        if (!view::is_paid(view::status_of(*row, now))) line.cells[3].tone = widgets::Tone::Muted;
    }
    list.show(std::move(lines), !query.notice().isEmpty() ? query.notice()
                                : !query.answered()       ? tr("loading...")
                                : query.hasMore()         ? tr("search the Desk for more")
                                                          : QString());
}

void CustomerPage::readLoans() {
    if (!m_context.executor->hasClient()) return;
    m_context.executor->run(
        this, {}, [](client::OperatorClient& client) { return books::read_loans(client); },
        m_loanPoller.call([this](const base::Result<books::LoanBook>& book) {
            m_allLoans = book ? std::optional(book->loans) : std::nullopt;
            m_loansComplete = book && book->complete_until.exact() && std::ranges::all_of(book->coverage, &client::Coverage::reached);
            showLoans();
        }));
}

void CustomerPage::showLoans() {
    if (!m_allLoans || m_context.feed->isPast()) return m_loans.show({}, tr("unknown"));
    std::vector<Line> lines;
    for (const view::Loan& loan : *m_allLoans)
        if (std::ranges::any_of(loan.payment->legs, [this](const events::Leg& leg) { return isOwn(leg); }))
            lines.emplace_back().cells = {
                {feed::qs(loan.name()), widgets::Tone::Reference},
                loan.state == view::LoanState::unknown ? Cell{tr("unknown")} : amountCell(loan.outstanding_minor, loan.currency()),
                {feed::localized(base::term(view::word(loan.state)))}};
    m_loans.show(std::move(lines), m_loansComplete ? QString() : tr("may be incomplete"));
}

}  // namespace indoubt::console::money
