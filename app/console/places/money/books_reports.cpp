// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/books_reports.h"

#include <QBoxLayout>
#include <QDateEdit>
#include <QPushButton>

#include "base/output_file.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/period_field.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/export_dialog.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::money {
namespace {

QString booksRemarks(const books::TrialBalance& trial) {
    QStringList sentences;
    for (const Text& remark : trial.remarks()) sentences << feed::localized(remark);
    return sentences.join(u' ');
}

base::Result<> writeBooks(const QString& path, const std::string& csv) {
    const auto written = base::write_output(path.toStdString(), csv, {.interactive = true});
    return written ? written : base::invalid_argument(msg("cannot write %1: %2", path.toStdString(), written.error().message));
}

widgets::ExportDialog* askForCsvFile(const QString& title, const QString& name, QWidget* parent) {
    auto* dialog = new widgets::ExportDialog(title, name, {{QStringLiteral("CSV"), QStringLiteral("csv")}}, parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
    return dialog;
}

}  // namespace

TrialBalancePane::TrialBalancePane(const feed::Context& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_reader(0, [this] { read(); }),
      m_day(pastDayField()),
      m_rows(new widgets::CellsModel({{"node", tr("bank"), 60},
                                      {"account", tr("account"), 210, Qt::AlignLeft, widgets::Tone::MonoMuted},
                                      {"holder", tr("holder"), -1},
                                      {"debit", tr("debit balance"), 160, Qt::AlignRight},
                                      {"credit", tr("credit balance"), 160, Qt::AlignRight}},
                                     this)),
      m_result(widgets::wrappedLabel("trialBalance.result", theme::TextRole::Body, widgets::Ink::Text, this)),
      m_save(widgets::secondaryButton(tr("Save as CSV..."), this, true)) {
    setObjectName(QStringLiteral("trialBalance"));
    m_day->setObjectName(QStringLiteral("trialBalance.day"));
    m_day->setAccessibleName(tr("At the end of"));
    auto* again = widgets::secondaryButton(tr("Refresh"), this, true);
    auto* controls = new QWidget(this);
    auto* row = theme::padded<QHBoxLayout>(controls, {theme::grid::pad, 4, theme::grid::pad, 4}, 8);
    row->addWidget(new widgets::TextLabel(tr("At the end of"), theme::TextRole::Body, widgets::Ink::Muted, this));
    for (QWidget* one : std::initializer_list<QWidget*>{m_day, m_result, again, m_save}) row->addWidget(one, one == m_result ? 1 : 0);
    auto* table = new widgets::DataTable("trialBalance.table", tr("Trial balance"), m_rows, this);
    setFocusProxy(table);
    auto* column = theme::tight<QVBoxLayout>(this);
    column->addWidget(controls);
    column->addWidget(table, 1);
    connect(again, &QPushButton::clicked, this, [this] { m_reader.replace(); });
    connect(m_day, &QDateEdit::dateChanged, again, &QPushButton::click);
    connect(context.session, &feed::Session::preferencesChanged, this, [this] {  // The masking may have changed.
        if (isVisible()) m_reader.replace();
    });
    connect(m_save, &QPushButton::clicked, this, [this] {
        connect(askForCsvFile(tr("Save the trial balance"), QStringLiteral("trial-balance-") + m_day->text(), this),
                &widgets::ExportDialog::chosen, this, [this, csv = m_csv](const QString& path) {
                    const auto written = writeBooks(path, csv);
                    m_context.navigator->say(written ? tr("Saved %1.").arg(path) : feed::errorText(written.error()), !written);
                });
    });
}

void TrialBalancePane::read() {
    m_rows->setRows({});
    feed::allow(m_save, tr("There is no trial balance to save"));
    m_result->setText(tr("Reading the postings..."));
    const std::string day = m_day->date().toString(Qt::ISODate).toStdString();
    m_context.executor->run(
        this, {}, [day](client::OperatorClient& client) { return books::trial_balance(client, day); },
        m_reader.call([this](const base::Result<books::TrialBalance>& trial) {
            trial ? showBalance(*trial) : m_result->setText(feed::errorText(trial.error()));
        }));
}

void TrialBalancePane::showBalance(const books::TrialBalance& trial) {
    const auto amount = [](base::WideSum minor, base::Currency currency) {
        return widgets::Cell{feed::qs(base::wide_sum_text(minor, currency))};
    };
    QList<widgets::CellRow> rows;
    for (const auto& [account, minor] : trial.lines) {
        rows << widgets::CellRow{{{feed::qs(account.node.name())},
                                  {feed::accountText(account.account, *m_context.session)},
                                  {feed::qs(account.holder)},
                                  {},
                                  {}}};
        rows.last().cells[minor < 0 ? 3 : 4] = amount(std::abs(minor), account.currency);
    }
    for (const auto& [currency, total] : trial.totals)
        rows << widgets::CellRow{{{}, {}, {tr("Opening balances")}, amount(total.opening, currency), {}}};
    for (const auto& [currency, total] : trial.totals)
        rows << widgets::CellRow{{{}, {}, {tr("Total")}, amount(total.debit + total.opening, currency), amount(total.credit, currency)},
                                 trial.balances() ? widgets::RowTint::Sum : widgets::RowTint::Blocked};
    m_rows->setRows(rows);
    m_csv = books::trial_balance_csv(trial, widgets::csvStyle());
    feed::allow(m_save, {});
    m_result->setText(booksRemarks(trial));
}

JournalDialog::JournalDialog(const feed::Context& context, client::Connection cluster, QWidget* parent)
    : JobDialog(context, "journal", tr("Export the journal"), Scope::OpenCluster, parent),
      m_cluster(std::move(cluster)),
      m_period(addRow("period", tr("Period"), new PeriodField)) {
    setActButton(tr("Save as..."), false);
    connect(this, &DialogFrame::acted, this, [this] {
        connect(askForCsvFile(tr("Export the journal"), QStringLiteral("journal-") + m_period->fileName(), this),
                &widgets::ExportDialog::chosen, this, &JournalDialog::write);
    });
}

void JournalDialog::write(const QString& path) {
    const auto work = [cluster = m_cluster, period = m_period->period(), mark = widgets::csvStyle(),
                       path](feed::Job& job) -> base::Result<books::Journal> {
        auto journal = job.withClient(cluster, [&](client::OperatorClient& client) { return books::journal(client, period, mark); });
        if (!journal) return journal;
        if (const auto written = writeBooks(path, std::exchange(journal->csv, {})); !written) return written.error();
        return journal;
    };
    start(tr("Reading the postings..."), work, [this, path](const books::Journal& journal) {
        showResult(tr("Saved %1. Rows: %2.").arg(path, feed::countText(journal.rows)) + u' ' + booksRemarks(journal.closing),
                   !journal.closing.balances());
        setSafeButton(tr("Close"));
    });
}

}  // namespace indoubt::console::money
