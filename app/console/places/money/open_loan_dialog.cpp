// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/open_loan_dialog.h"

#include <QCoreApplication>

#include "events/loan.h"
#include "events/series.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/account_field.h"

namespace indoubt::console::money {

struct LoanSchedule {
    Q_DECLARE_TR_FUNCTIONS(LoanSchedule)
};

widgets::CellsModel* makeScheduleModel(QObject* parent) {
    return new widgets::CellsModel({{"number", LoanSchedule::tr("#"), 40, Qt::AlignRight},
                                    {"date", LoanSchedule::tr("date"), -1},
                                    {"instalment", LoanSchedule::tr("instalment"), 100, Qt::AlignRight},
                                    {"interest", LoanSchedule::tr("interest"), 90, Qt::AlignRight},
                                    {"principal", LoanSchedule::tr("principal"), 100, Qt::AlignRight},
                                    {"remaining", LoanSchedule::tr("remaining"), 112, Qt::AlignRight},
                                    {"state", LoanSchedule::tr("state"), 78}},
                                   parent);
}

QList<widgets::CellRow> scheduleRows(const view::Loan& loan, std::optional<std::uint32_t> paid) {
    QList<widgets::CellRow> rows;
    std::uint32_t number = 0;
    for (const events::Instalment& one : events::loan_schedule(loan.series().loan, loan.series().count)) {
        QList<widgets::Cell> cells{{QString::number(++number)}, {feed::qs(events::date_in_series(loan.series(), number))}};
        for (const std::int64_t minor : {one.amount_minor(), one.interest_minor, one.principal_minor, one.remaining_minor})
            cells.push_back({feed::amountText(minor, loan.currency())});
        cells.push_back({paid ? feed::localized(base::term(books::instalment_state(loan, number, *paid))) : LoanSchedule::tr("unknown")});
        rows.push_back({cells});
    }
    return rows;
}

OpenLoanDialog::OpenLoanDialog(const feed::Context& context, QWidget* parent)
    : PreviewedDialog(context, "openLoan", tr("Open a loan"), Scope::OpenCluster, parent) {
    auto* name = addLine("name", tr("Loan name"), tr("a new one, such as CAR-7"));
    auto* account = addAccount("account", tr("Account"));
    auto* amount = addLine("amount", tr("Amount"), tr("in the currency of the account"));
    auto* rate = addLine("rate", tr("Annual rate in %"));
    auto* months = addLine("months", tr("Months"), tr("one instalment each month"));
    auto* date = addLine("date", tr("Payout date"), tr("YYYY-MM-DD; empty for today"));
    m_order = [=] {
        return books::LoanOrder{typed(name), account->choice().account, typed(amount), {}, typed(rate),
                                typed(date), months->text().toUInt()};
    };
    addPreview(makeScheduleModel(this), 5);
    setMinimumWidth(720);
}

void OpenLoanDialog::preview() {
    const books::LoanOrder order = m_order();
    if (order.name.empty() || order.account.empty()) return showResult(tr("A loan needs a name and an account."), true);
    const auto plan = [order, actor = context().session->actor()](client::OperatorClient& c) { return books::plan_loan(c, order, actor); };
    call(tr("Checking..."), plan, [this](const events::PaymentPtr& payout) {
        m_payout = payout;
        const view::Loan loan{payout};
        std::int64_t interest = 0;
        for (const events::Instalment& one : events::loan_schedule(loan.series().loan, loan.series().count)) interest += one.interest_minor;
        showRows(scheduleRows(loan, 0), tr("Pay out %1").arg(feed::amountText(payout->amount.minor, loan.currency())));
        const QString borrower = feed::qs(loan.borrower().name) + u' ' + feed::accountText(loan.borrower().account, *context().session);
        showResult(tr("Payout to %1 on %2. Scheduled interest: %3.")
                       .arg(borrower.trimmed(), feed::qs(payout->execution_date), feed::amountText(interest, loan.currency())));
    });
}

void OpenLoanDialog::carryOut() {
    const auto open = [payout = m_payout](client::OperatorClient& client) { return books::open_loan(client, *payout); };
    call(tr("Opening..."), open, [this](const client::SubmitReply& reply) {
        const QString name = feed::qs(m_payout->refs.reference);
        context().navigator->say(
            (reply.duplicate ? tr("The loan %1 already exists. Nothing was paid again.") : tr("The loan %1 was accepted.")).arg(name));
        accept();
        emit opened(name);
    });
}

}  // namespace indoubt::console::money
