// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/books/loans_dialog.h"

#include <QFormLayout>
#include <QPushButton>

#include "client/api/closing_calls.h"
#include "client/books/loans.h"
#include "events/loan.h"
#include "events/series.h"
#include "feed/actions/cancel_scheduled.h"
#include "feed/actions/customer_links.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

LoansDialog::LoansDialog(const feed::Context& context, client::Connection cluster, QWidget* parent)
    : JobDialog(context, "loans", tr("Loans"), Scope::OpenCluster, parent),
      m_cluster(std::move(cluster)),
      m_loanRows(new widgets::CellsModel({{"name", tr("loan"), 130, Qt::AlignLeft, widgets::Tone::Reference},
                                          {"borrower", tr("borrower"), -1},
                                          {"principal", tr("principal"), 130, Qt::AlignRight},
                                          {"rate", tr("interest rate"), 90, Qt::AlignRight},
                                          {"outstanding", tr("outstanding"), 130, Qt::AlignRight},
                                          {"arrears", tr("arrears"), 120, Qt::AlignRight},
                                          {"state", tr("state"), 100}},
                                         this)),
      m_scheduleRows(new widgets::CellsModel({{"number", tr("#"), 44, Qt::AlignRight},
                                              {"date", tr("date"), -1},
                                              {"instalment", tr("instalment"), 130, Qt::AlignRight},
                                              {"interest", tr("interest"), 130, Qt::AlignRight},
                                              {"principal", tr("principal"), 130, Qt::AlignRight},
                                              {"remaining", tr("remaining"), 130, Qt::AlignRight},
                                              {"state", tr("state"), 100}},
                                             this)),
      m_loanTable(new widgets::DataTable("loans.list", tr("Loans"), m_loanRows, this)) {
    setMinimumWidth(920);
    auto* schedule = new widgets::DataTable("loans.schedule", tr("Schedule of the selected loan"), m_scheduleRows, this);
    for (const auto& [table, rows] : {std::pair{m_loanTable, 5}, {schedule, 9}}) {
        table->setFixedHeight(theme::grid::tableHead + rows * theme::grid::row + 1);
        form()->addRow(table);
    }
    feed::offerPartiesInMenu(m_loanTable, context,
                             [this](int row) { return feed::Parties{m_loans.at(static_cast<std::size_t>(row)).borrower()}; });
    setSafeButton(tr("Close"));
    connect(m_loanTable->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &LoansDialog::readSchedule);
    auto* cancel = widgets::secondaryButton(tr("Cancel loan..."), this);
    cancel->setObjectName(QStringLiteral("loans.cancel"));
    connect(cancel, &QPushButton::clicked, this, &LoansDialog::cancelLoan);
    addButton(cancel);
    setActButton(tr("Pay off..."), false);
    connect(this, &DialogFrame::acted, this, &LoansDialog::quotePayoff);
    readLoans();
}

void LoansDialog::quotePayoff() {
    const int row = m_loanTable->currentIndex().row();
    if (row < 0) return showResult(tr("Select a loan."), true);
    if (const QString why = feed::whyNotNow(context(), &view::Person::submit); !why.isEmpty()) return showResult(why, true);
    const std::string name = m_loans.at(static_cast<std::size_t>(m_loanRows->given(row))).name();
    call(
        tr("Calculating the interest..."), [name](client::OperatorClient& client) { return client::quote_payoff(client, {name}); },
        [this, name](const rpcs::Payoff& quote) {
            quote.total_minor() == 0 ? showResult(tr("This loan is already repaid.")) : confirmPayoff(name, quote);
        });
}

void LoansDialog::cancelLoan() {
    const int row = m_loanTable->currentIndex().row();
    if (row < 0) return showResult(tr("Select a loan."), true);
    if (const QString why = feed::whyNotNow(context(), &view::Person::submit); !why.isEmpty()) return showResult(why, true);
    const view::Loan& loan = m_loans.at(static_cast<std::size_t>(m_loanRows->given(row)));
    if (loan.state != view::LoanState::active && loan.state != view::LoanState::overdue)
        return showResult(tr("Only an active or overdue loan can be cancelled here."), true);
    feed::askToCancelLoan(context(), loan.name(), this, [this] { readLoans(); });
}

void LoansDialog::confirmPayoff(const std::string& name, const rpcs::Payoff& quote) {
    const feed::Session& session = *context().session;
    const auto amount = [&](std::int64_t minor) { return feed::amountText(minor, quote.currency); };
    auto* dialog = new widgets::DialogFrame(session.environment(), session.cluster(), tr("Pay off %1").arg(feed::qs(name)), this);
    dialog->setObjectName(QStringLiteral("payoff"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(
        tr("The total is debited from %1 now, and no further instalment is collected.").arg(feed::accountText(quote.account, session)));
    dialog->addConsequence(theme::Glyph::None, tr("Principal"), amount(quote.principal_minor));
    dialog->addConsequence(theme::Glyph::None, tr("Interest of due instalments"), amount(quote.due_interest_minor));
    dialog->addConsequence(theme::Glyph::None, feed::counted(quote.accrued_days, tr("Interest for 1 day"), tr("Interest for %1 days")),
                           amount(quote.accrued_interest_minor));
    dialog->setSafeButton(tr("Cancel"));
    dialog->setActButton(tr("Pay %1").arg(amount(quote.total_minor())));
    connect(dialog, &DialogFrame::acted, this, [this, dialog, request = rpcs::PayoffRequest{name, quote.total_minor(), session.actor()}] {
        dialog->accept();
        call(
            tr("Paying..."), [request](client::OperatorClient& client) { return client::pay_off_loan(client, request); },
            [this](const rpcs::Payoff&) { readLoans(); });
    });
    dialog->open();
}

void LoansDialog::readLoans() {
    start(
        tr("Reading the loans..."), [cluster = m_cluster](feed::Job& job) { return job.withClient(cluster, books::read_loans); },
        [this](const books::LoanBook& book) {
            m_loans = book.loans;
            showLoans();
            if (!book.complete_until.exact() || !std::ranges::all_of(book.coverage, &client::Coverage::reached))
                showResult(tr("The list may be incomplete, because a node is unreachable or the history is behind."), true);
            else if (m_loans.empty())
                showResult(tr("There are no loans. To pay one out, run %1.").arg(QStringLiteral("indoubtctl loan open")));
        });
}

void LoansDialog::showLoans() {
    QList<widgets::CellRow> rows;
    for (const view::Loan& loan : m_loans) {
        const auto ifKnown = [&](std::int64_t minor) {
            return loan.state == view::LoanState::unknown ? tr("unknown") : feed::amountText(minor, loan.currency());
        };
        const events::Party& borrower = loan.borrower();
        rows << widgets::CellRow{
            {{feed::qs(loan.name())},
             {borrower.name.empty() ? feed::accountText(borrower.account, *context().session) : feed::qs(borrower.name)},
             {feed::amountText(loan.series().loan.principal_minor, loan.currency())},
             {feed::qs(books::rate_text(loan))},
             {ifKnown(loan.outstanding_minor)},
             {ifKnown(loan.arrears_minor)},
             {feed::localized(base::term(view::word(loan.state)))}},
            loan.state == view::LoanState::overdue ? widgets::RowTint::Blocked : widgets::RowTint::None};
    }
    m_loanRows->setRows(rows);
    if (m_loanTable->currentIndex().isValid())
        readSchedule();
    else
        m_loanTable->setCurrentIndex(m_loanRows->index(0, 0));
    m_loanTable->setFocus();
}

void LoansDialog::readSchedule() {
    const int row = m_loanTable->currentIndex().row();
    if (row < 0) return;
    const view::Loan& loan = m_loans.at(static_cast<std::size_t>(row));
    showSchedule(loan, std::nullopt);
    if (loan.state == view::LoanState::unknown) return;
    context().executor->run(
        this, {}, [loan](client::OperatorClient& client) { return books::count_paid_instalments(client, loan); },
        [this, row, loan](const base::Result<std::uint32_t>& paid) {
            if (!paid) return showResult(feed::errorText(paid.error()), true);
            if (row == m_loanTable->currentIndex().row()) showSchedule(loan, *paid);
        });
}

void LoansDialog::showSchedule(const view::Loan& loan, std::optional<std::uint32_t> paid) {
    const auto amount = [&](std::int64_t minor) { return widgets::Cell{feed::amountText(minor, loan.currency())}; };
    QList<widgets::CellRow> rows;
    std::uint32_t number = 0;
    for (const events::Instalment& one : events::loan_schedule(loan.series().loan, loan.series().count)) {
        ++number;
        rows << widgets::CellRow{{{QString::number(number)},
                                  {feed::qs(events::date_in_series(loan.series(), number))},
                                  amount(one.amount_minor()),
                                  amount(one.interest_minor),
                                  amount(one.principal_minor),
                                  amount(one.remaining_minor),
                                  {paid ? feed::localized(base::term(books::instalment_state(loan, number, *paid))) : tr("unknown")}}};
    }
    m_scheduleRows->setRows(rows);
}

}  // namespace indoubt::console::shell
