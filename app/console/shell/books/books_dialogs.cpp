// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/books/books_dialogs.h"

#include <QDateEdit>
#include <QFormLayout>
#include <QPushButton>

#include "base/output_file.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/books/period_field.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/export_dialog.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {
namespace {

// A spreadsheet follows the settings of the desktop, whatever the language of the console.
books::DecimalMark desktopDecimalMark() {
    return QLocale::system().decimalPoint() == u',' ? books::DecimalMark::comma : books::DecimalMark::point;
}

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

TrialBalanceDialog::TrialBalanceDialog(const feed::Context& context, client::Connection cluster, QWidget* parent)
    : JobDialog(context, "trialBalance", tr("Trial balance"), Scope::OpenCluster, parent),
      m_cluster(std::move(cluster)),
      m_day(addRow("day", tr("At the end of"), pastDayField())),
      m_rows(new widgets::CellsModel({{"node", tr("bank"), 60},
                                      {"account", tr("account"), 210, Qt::AlignLeft, widgets::Tone::MonoMuted},
                                      {"holder", tr("holder"), -1},
                                      {"debit", tr("debit balance"), 160, Qt::AlignRight},
                                      {"credit", tr("credit balance"), 160, Qt::AlignRight}},
                                     this)),
      m_save(widgets::secondaryButton(tr("Save as CSV..."), this)) {
    setMinimumWidth(860);
    m_day->setMaximumWidth(160);
    auto* table = new widgets::DataTable("trialBalance.table", tr("Trial balance"), m_rows, this);
    table->setFixedHeight(theme::grid::tableHead + 12 * theme::grid::row + 1);
    form()->addRow(table);
    setSafeButton(tr("Close"));
    setActButton(tr("Show"), false);
    addButton(m_save);
    connect(this, &DialogFrame::acted, this, &TrialBalanceDialog::read);
    connect(m_day, &QDateEdit::dateChanged, this, &TrialBalanceDialog::clear);
    connect(m_save, &QPushButton::clicked, this, [this] {
        connect(askForCsvFile(tr("Trial balance"), QStringLiteral("trial-balance-") + m_day->text(), this), &widgets::ExportDialog::chosen,
                this, &TrialBalanceDialog::save);
    });
    read();
}

void TrialBalanceDialog::clear() {
    m_rows->setRows({});
    m_save->setEnabled(false);
    showResult({});
}

void TrialBalanceDialog::read() {
    clear();
    const auto work = [cluster = m_cluster, day = m_day->date().toString(Qt::ISODate).toStdString()](feed::Job& job) {
        return job.withClient(cluster, [&](client::OperatorClient& client) { return books::trial_balance(client, day); });
    };
    start(tr("Reading the postings..."), work, [this](const books::TrialBalance& trial) { showBalance(trial); });
}

void TrialBalanceDialog::showBalance(const books::TrialBalance& trial) {
    const auto amount = [](base::WideSum minor, base::Currency currency) {
        return widgets::Cell{feed::qs(base::wide_sum_text(minor, currency))};
    };
    QList<widgets::CellRow> rows;
    for (const auto& [account, minor] : trial.lines) {
        rows << widgets::CellRow{{{feed::qs(account.node.name())},
                                  {feed::accountText(account.account, *context().session)},
                                  {feed::qs(account.holder)},
                                  {},
                                  {}}};
        rows.last().cells[minor < 0 ? 3 : 4] = amount(std::abs(minor), account.currency);
    }
    for (const auto& [currency, total] : trial.totals)
        rows << widgets::CellRow{{{}, {}, {tr("Opening balances")}, amount(total.opening, currency), {}}};
    for (const auto& [currency, total] : trial.totals)
        rows << widgets::CellRow{{{}, {}, {tr("Total")}, amount(total.debit + total.opening, currency), amount(total.credit, currency)},
                                 widgets::RowTint::Sum};
    m_rows->setRows(rows);
    m_csv = books::trial_balance_csv(trial, desktopDecimalMark());
    m_save->setEnabled(true);
    showResult(booksRemarks(trial), !trial.balances());
}

void TrialBalanceDialog::save(const QString& path) {
    const auto written = writeBooks(path, m_csv);
    showResult(written ? tr("Saved %1.").arg(path) : feed::errorText(written.error()), !written);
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
    const auto work = [cluster = m_cluster, period = m_period->period(), mark = desktopDecimalMark(),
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

}  // namespace indoubt::console::shell
