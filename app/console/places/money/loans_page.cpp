// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/loans_page.h"

#include <QSplitter>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "client/api/closing_calls.h"
#include "client/books/loans.h"
#include "feed/actions/cancel_payment.h"
#include "feed/actions/customer_links.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/money_commands.h"
#include "places/money/open_loan_dialog.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"

namespace indoubt::console::money {

LoansPage::LoansPage(const feed::Context& context, QWidget* parent)
    : Page(parent),
      m_context(context),
      m_poller(2000, [this] { readLoans(); }),
      m_caveat(tr("Reading the loans...")),
      m_loanRows(new widgets::CellsModel({{"name", tr("loan"), 96, Qt::AlignLeft, widgets::Tone::Reference},
                                          {"borrower", tr("borrower"), -1},
                                          {"principal", tr("principal"), 116, Qt::AlignRight},
                                          {"rate", tr("interest rate"), 90, Qt::AlignRight},
                                          {"outstanding", tr("outstanding"), 116, Qt::AlignRight},
                                          {"arrears", tr("arrears"), 100, Qt::AlignRight},
                                          {"state", tr("state"), 84}},
                                         this)),
      m_scheduleRows(makeScheduleModel(this)),
      m_head(new widgets::PaneHead(tr("Loans"), this)),
      m_list(new widgets::ListPage({"loans.list", tr("Loans"), "loans.filter", tr("Filter loans"), tr("loan or borrower")}, m_loanRows,
                                   this)) {
    setObjectName(QStringLiteral("loans"));
    auto *loans = m_list->table(),
         *schedule = new widgets::DataTable("loans.schedule", tr("Schedule of the selected loan"), m_scheduleRows, this);
    loans->setGivingWay({loans->columnOf("rate"), loans->columnOf("principal"), loans->columnOf("arrears")});
    schedule->setStretchMinimum(92);
    schedule->setGivingWay({schedule->columnOf("principal"), schedule->columnOf("interest")});
    m_schedule = new widgets::Pane(tr("Schedule", "of a loan"), schedule, this);
    auto* both = widgets::splitter(Qt::Horizontal, "moneyLoans", {m_list, m_schedule}, {560, 630}, this);
    both->setStretchFactor(0, 1);
    both->setChildrenCollapsible(false);
    auto* column = theme::tight<QVBoxLayout>(this);
    column->addWidget(m_head);
    column->addWidget(both, 1);
    addActions();
    connect(loans, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) { choose(m_loanRows->keyAt(index.row())); });
    connect(m_list->field(), &widgets::FilterField::filterChanged, this, &LoansPage::showLoans);
    feed::offerPartiesInMenu(loans, context, [this](int row) {
        choose(m_loanRows->keyAt(row));
        return chosen() ? feed::Parties{chosen()->borrower()} : feed::Parties();
    });
    showLoans();
}

void LoansPage::addActions() {
    const auto open = [this] {
        auto* dialog = new OpenLoanDialog(m_context, window());
        connect(dialog, &OpenLoanDialog::opened, this, &LoansPage::showLoan);
        dialog->open();
    };
    m_context.commands->add(this, {QStringLiteral("loans.open"), tr("Open a loan..."), {}, {}, theme::Glyph::None, open, [this] {
                                       return feed::insideSentence(whyNotChange());
                                   }});
    m_first = m_list->emptyState()->setAction(tr("Open a loan..."));
    m_payOff = widgets::headButton("loans.payOff", tr("Pay off..."), m_head);
    m_cancel = widgets::headButton("loans.cancel", tr("Cancel loan..."), m_head);
    addCommandButton(m_context, "loans.open", tr("Open a loan..."), m_head);
    connect(m_first, &QPushButton::clicked, this, open);
    connect(m_payOff, &QPushButton::clicked, this, &LoansPage::quotePayoff);
    connect(m_cancel, &QPushButton::clicked, this,
            [this] { feed::askToCancelLoan(m_context, m_chosen.toStdString(), this, [this] { m_poller.replace(); }); });
}

void LoansPage::activate() {
    m_poller.poll();
    showActions();
}

bool LoansPage::focusFilter() {
    m_list->field()->focusAndSelect();
    return true;
}

void LoansPage::showLoan(const QString& name) {
    m_list->field()->clear();
    choose(name);
    showLoans();
    m_poller.replace();
    m_context.navigator->run(QStringLiteral("money.loans"));
}

const view::Loan* LoansPage::chosen() const {
    const auto loan = std::ranges::find(m_loans, m_chosen.toStdString(), &view::Loan::name);
    return loan == m_loans.end() || m_loanRows->rowWith(m_chosen) < 0 ? nullptr : &*loan;
}

QString LoansPage::whyNotChange() const {
    const QString why = feed::whyNoOrder(m_context, &view::Person::submit);
    return why.isEmpty() ? m_context.session->whyNot(&view::Person::accounts) : why;
}

void LoansPage::readLoans() {
    const auto take = [this](const base::Result<books::LoanBook>& book) {
        m_loans = book ? book->loans : std::vector<view::Loan>();
        m_caveat = !book              ? feed::errorText(book.error())
                   : book->complete() ? QString()
                                      : tr("The list may be incomplete, because a node is unreachable or the history is behind.");
        showLoans();
    };
    m_context.executor->run(this, {}, books::read_loans, m_poller.call(take));
}

void LoansPage::showLoans() {
    const QString filter = m_list->field()->text().trimmed();
    QList<widgets::CellRow> rows;
    for (const view::Loan& loan : m_loans) {
        const auto ifKnown = [&](std::int64_t minor) {
            return loan.state == view::LoanState::unknown ? tr("unknown") : feed::amountText(minor, loan.currency());
        };
        const events::Party& party = loan.borrower();
        const QString name = feed::qs(loan.name()),
                      borrower = party.name.empty() ? feed::accountText(party.account, *m_context.session) : feed::qs(party.name);
        if (!name.contains(filter, Qt::CaseInsensitive) && !borrower.contains(filter, Qt::CaseInsensitive)) continue;
        rows << widgets::CellRow{{{name},
                                  {borrower},
                                  {feed::amountText(loan.series().loan.principal_minor, loan.currency())},
                                  {feed::qs(books::rate_text(loan))},
                                  {ifKnown(loan.outstanding_minor)},
                                  {ifKnown(loan.arrears_minor)},
                                  {feed::localized(base::term(view::word(loan.state)))}},
                                 loan.state == view::LoanState::overdue ? widgets::RowTint::Blocked : widgets::RowTint::None,
                                 name};
    }
    m_loanRows->setRows(rows);
    m_head->setRight(rows.isEmpty() ? QString() : m_caveat);
    widgets::EmptyState* empty = m_list->emptyState();
    empty->setVisible(rows.isEmpty());
    m_first->setVisible(m_loans.empty() && m_caveat.isEmpty());
    if (!m_caveat.isEmpty())
        empty->setText(tr("The loans are unknown."), m_caveat, theme::Glyph::Undetermined);
    else if (m_loans.empty())
        empty->setText(tr("There are no loans."), tr("A loan is paid out to an account, which repays it in monthly instalments."));
    else
        empty->setText(tr("No results."));
    choose(m_chosen.isEmpty() ? m_loanRows->keyAt(0) : m_chosen);
}

void LoansPage::choose(const QString& name) {
    if (std::exchange(m_chosen, name) != name) m_paid.reset();
    const QSignalBlocker silent(m_list->table());
    if (const int row = m_loanRows->rowWith(name); row != m_list->table()->currentIndex().row())
        m_list->table()->setCurrentIndex(m_loanRows->index(row, 0));
    showSchedule();
    if (!chosen() || chosen()->state == view::LoanState::unknown) return;
    m_context.executor->run(
        this, {}, [loan = *chosen()](client::OperatorClient& client) { return books::count_paid_instalments(client, loan); },
        [this, name](const base::Result<std::uint32_t>& paid) {
            if (name != m_chosen) return;
            m_paid = paid ? std::optional(*paid) : std::nullopt;
            showSchedule();
        });
}

void LoansPage::showSchedule() {
    const view::Loan* loan = chosen();
    m_schedule->setVisible(loan != nullptr);
    showActions();
    if (!loan) return;
    const QString principal = feed::amountText(loan->series().loan.principal_minor, loan->currency());
    m_schedule->head()->setRemark(tr("%1: %2 at %3 a year").arg(m_chosen, principal, feed::qs(books::rate_text(*loan))));
    m_schedule->head()->setRight(feed::localized(loan->reason));
    m_scheduleRows->setRows(scheduleRows(*loan, loan->state == view::LoanState::unknown ? std::nullopt : m_paid));
}

void LoansPage::showActions() {
    using enum view::LoanState;
    const view::Loan* loan = chosen();
    const QString off = whyNotChange(), why = off.isEmpty() && !loan ? tr("Select a loan") : off;
    feed::allow(m_first, off);
    feed::allow(m_payOff, why.isEmpty() && loan->state == repaid ? tr("This loan is already repaid.") : why);
    const bool running = loan && (loan->state == active || loan->state == overdue);
    feed::allow(m_cancel, why.isEmpty() && !running ? tr("Only an active or overdue loan can be cancelled here.") : why);
    m_head->setRemark(m_context.feed->isPast() ? tr("as they are now") : QString());
}

void LoansPage::quotePayoff() {
    const std::string name = m_chosen.toStdString();
    m_context.executor->run(
        this, {}, [name](client::OperatorClient& client) { return client::quote_payoff(client, {name}); },
        [this, name](const base::Result<rpcs::Payoff>& quote) {
            if (quote && quote->total_minor() != 0) return confirmPayoff(name, *quote);
            m_context.navigator->say(quote ? tr("This loan is already repaid.") : feed::errorText(quote.error()), !quote);
        });
}

void LoansPage::confirmPayoff(const std::string& name, const rpcs::Payoff& quote) {
    const feed::Session& session = *m_context.session;
    const auto amount = [&](std::int64_t minor) { return feed::amountText(minor, quote.currency); };
    auto* dialog = new widgets::DialogFrame(session.environment(), session.cluster(), tr("Pay off %1").arg(feed::qs(name)), window());
    dialog->setObjectName(QStringLiteral("payoff"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(
        tr("The total is debited from %1 now, and no further instalment is collected.").arg(feed::accountText(quote.account, session)));
    dialog->addConsequence(theme::Glyph::None, tr("Principal"), amount(quote.principal_minor));
    dialog->addConsequence(theme::Glyph::None, tr("Interest of due instalments"), amount(quote.due_interest_minor));
    dialog->addConsequence(theme::Glyph::None, feed::counted(quote.accrued_days, tr("Interest for 1 day"), tr("Interest for %1 days")),
                           amount(quote.accrued_interest_minor));
    dialog->setActButton(tr("Pay %1").arg(amount(quote.total_minor())));
    const rpcs::PayoffRequest request{name, quote.total_minor(), session.actor()};
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, request, name = feed::qs(name)] {
        dialog->accept();
        m_context.executor->run(
            this, tr("pay off %1").arg(name), [request](client::OperatorClient& client) { return client::pay_off_loan(client, request); },
            [this, name](const base::Result<rpcs::Payoff>& paid) {
                m_context.navigator->say(paid ? tr("%1 was paid off.").arg(name) : feed::errorText(paid.error()), !paid);
                m_poller.replace();
            });
    });
    dialog->open();
}

}  // namespace indoubt::console::money
