// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/statement_dialogs.h"

#include <QDateTime>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

#include "base/output_file.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "payments/camt/statement_writer.h"
#include "places/money/account_field.h"
#include "places/money/period_field.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/export_dialog.h"

namespace indoubt::console::money {

using feed::qs;

namespace {

QString entryText(const statements::Entry& entry) {
    QStringList parts{qs(statements::shown_reference(entry)), qs(statements::shown_party(entry))};
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

}  // namespace

StatementDialog::StatementDialog(const feed::Context& context, client::Connection cluster, QWidget* parent)
    : JobDialog(context, "statement", tr("Export a statement"), Scope::OpenCluster, parent),
      m_cluster(std::move(cluster)),
      m_account(addRow("account", tr("Account"), new AccountField(context))),
      m_period(addRow("period", tr("Period"), new PeriodField)) {
    setActButton(tr("Save as..."), false);
    connect(this, &DialogFrame::acted, this, &StatementDialog::chooseFile);
}

void StatementDialog::chooseFile() {
    const QString account = feed::exact(m_account->choice().account);
    if (account.isEmpty()) return showResult(tr("Enter an account."), true, m_account);
    auto* dialog = new widgets::ExportDialog(
        tr("Export a statement"), account + u'-' + m_period->fileName(),
        {{QStringLiteral("camt.053.001.08"), QStringLiteral("xml")}, {QStringLiteral("CSV"), QStringLiteral("csv")}}, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &widgets::ExportDialog::chosen, this, &StatementDialog::write);
    dialog->open();
}

void StatementDialog::write(const QString& path) {
    const auto work = [cluster = m_cluster, choice = m_account->choice(), period = m_period->period(),
                       path](feed::Job& job) -> base::Result<statements::LedgerStatement> {
        auto statement =
            job.withClient(cluster, [&](client::OperatorClient& client) { return books::statement_of(client, choice, period); });
        if (!statement) return statement;
        constexpr int version = 8;
        const auto content = path.endsWith(QLatin1String(".csv"), Qt::CaseInsensitive)
                                 ? camt::statement_csv(*statement, widgets::csvStyle())
                                 : camt::statement_xml(*statement, version, QDateTime::currentMSecsSinceEpoch() * 1'000'000);
        if (!content) return content.error();
        if (const auto written = base::write_output(path.toStdString(), *content, {.interactive = true}); !written)
            return base::invalid_argument(msg("cannot write %1: %2", path.toStdString(), written.error().message));
        return statement;
    };
    start(tr("Reading the postings..."), work, [this, path](const statements::LedgerStatement& statement) {
        QString text =
            tr("Saved %1. Entries: %2. Opening balance: %3. Closing balance: %4.")
                .arg(path, feed::countText(statement.entries.size()), feed::amountText(statement.opening_minor, statement.currency),
                     feed::amountText(statement.closing_minor, statement.currency));
        if (statement.last_day >= statement.today) text += u' ' + tr("The day has not ended, so the statement is provisional.");
        showResult(text);
        setSafeButton(tr("Close"));
    });
}

ReconcileDialog::ReconcileDialog(const feed::Context& context, client::Connection cluster, const QStringList& files, QWidget* parent)
    : JobDialog(context, "reconcile", tr("Reconcile a statement"), Scope::OpenCluster, parent),
      m_cluster(std::move(cluster)),
      m_files(files),
      m_file(addPath("file", tr("Statement"), Path::File)),
      m_account(addRow("account", tr("Account"), new AccountField(context))),
      m_bankAccount(addLine("bankAccount", tr("Number at the bank"), tr("only if the statement uses another number"))),
      m_rows(new widgets::CellsModel({{"kind", tr("difference"), 140},
                                      {"day", tr("day"), 96},
                                      {"entry", tr("entry"), -1},
                                      {"statement", tr("in the statement"), 130, Qt::AlignRight},
                                      {"ledger", tr("in the ledger"), 130, Qt::AlignRight}},
                                     this)),
      m_table(addRow("table", tr("Differences"), new widgets::DataTable("reconcile.table", tr("Differences"), m_rows, this))) {
    setMinimumWidth(940);
    m_table->setFixedHeight(theme::grid::tableHead + 8 * theme::grid::row + 1);
    m_file->setText(files.join(QStringLiteral(", ")));
    m_file->setPlaceholderText(tr("a camt.053 file"));
    connect(m_file, &QLineEdit::textChanged, this, [this] { m_files.clear(); });
    for (auto* field : std::initializer_list<QLineEdit*>{m_file, m_account, m_bankAccount})
        connect(field, &QLineEdit::textChanged, this, &ReconcileDialog::discardPreview);
    connect(this, &DialogFrame::acted, this, &ReconcileDialog::act);
    discardPreview();
    if (!files.isEmpty()) proposeAccount();
}

books::ReconcileRequest ReconcileDialog::request() const {
    books::ReconcileRequest wanted{{}, m_account->choice(), typed(m_bankAccount), context().session->actor(), m_stage == Stage::Input};
    for (const QString& file : m_files) wanted.files.push_back(file.toStdString());
    if (wanted.files.empty()) wanted.files.push_back(typedPath(m_file));
    return wanted;
}

// A statement usually names the account as the ledger does.
void ReconcileDialog::proposeAccount() {
    start(
        tr("Reading the statement..."), [files = request().files](feed::Job&) { return books::accounts_in(files); },
        [this](const std::vector<std::string>& numbers) {
            if (numbers.size() != 1)
                return showResult(tr("The statement has %1 accounts. Enter the one to reconcile.").arg(numbers.size()), true);
            m_account->setText(feed::exact(numbers.front()));
            act();
        });
}

void ReconcileDialog::discardPreview() {
    m_stage = Stage::Input;
    setRowVisible(m_table, false);
    showResult({});
    setBlockedWhy({});
    setActButton(tr("Compare"), false);
}

void ReconcileDialog::act() {
    if (m_stage == Stage::Recorded) {
        context().navigator->run(QStringLiteral("desk.differences"));
        return accept();
    }
    const books::ReconcileRequest wanted = request();
    if (wanted.files.front().empty()) return showResult(tr("Enter the file of the statement."), true, m_file);
    if (wanted.ledger.account.empty()) return proposeAccount();
    const auto reconcile = [wanted](client::OperatorClient& client) { return books::reconcile(client, wanted); };
    const auto show = [this, recorded = !wanted.dry_run](const books::Reconciled& run) { showRun(run, recorded); };
    if (!wanted.dry_run) return call(tr("Recording the result..."), reconcile, show);
    start(
        tr("Comparing the statement with the ledger..."),
        [cluster = m_cluster, reconcile](feed::Job& job) { return job.withClient(cluster, reconcile); }, show);
}

void ReconcileDialog::showRun(const books::Reconciled& run, bool recorded) {
    const statements::Statement& statement = run.bank.statement;
    const auto amount = [&](std::int64_t minor) { return feed::amountText(minor, statement.currency); };
    QList<widgets::CellRow> rows;
    for (const statements::DifferenceRow& row : run.open.rows) {
        const statements::Difference& one = row.difference;
        const bool stated = one.kind != statements::DifferenceKind::only_in_ledger,
                   posted = one.kind != statements::DifferenceKind::only_in_statement;
        rows << widgets::CellRow{
            {{feed::localized(base::term(statements::kind_name(one.kind)))},
             {qs(one.entry.day)},
             {entryText(one.entry)},
             {stated ? amount(one.statement_minor) : QString()},
             {posted ? amount(one.ledger_minor) : QString()}},
            one.kind == statements::DifferenceKind::other_account ? widgets::RowTint::Blocked : widgets::RowTint::None};
    }
    for (const statements::ProbableMatch& match : run.probable) {
        const statements::Entry& entry = statement.entries[match.statement];
        if (match.other_account) continue;  // It is listed as a difference.
        rows << widgets::CellRow{{{tr("probable match"), widgets::Tone::Muted},
                                  {qs(entry.day)},
                                  {entryText(entry)},
                                  {amount(entry.minor)},
                                  {amount(entry.minor)}}};
    }
    m_rows->setRows(rows);
    setRowVisible(m_table, !rows.isEmpty());
    QStringList text{tr("%1 of %2 entries match. Closing balance: %3 in the statement, %4 in the ledger.")
                         .arg(feed::countText(run.matched), feed::countText(statement.entries.size()), amount(statement.closing_minor),
                              amount(run.ledger.closing_minor))};
    if (run.bank.unbooked > 0) text << tr("Entries that are not booked yet: %1.").arg(feed::countText(run.bank.unbooked));
    if (run.inverted) text << tr("The account mirrors that of the statement, so the signs are reversed.");
    text << (recorded ? tr("Differences: %1 new, %2 closed, %3 open.")
                            .arg(feed::countText(run.recorded.opened), feed::countText(run.recorded.closed),
                                 feed::countText(run.open.rows.size()))
                      : tr("Differences: %1. Nothing is recorded yet.").arg(feed::countText(run.open.rows.size())));
    if (!run.recorded.gap_after.empty()) text << tr("A statement may be missing after %1.").arg(qs(run.recorded.gap_after));
    if (!run.open.incomplete.empty()) text << feed::localized(run.open.incomplete);
    const auto other =
        std::ranges::find(run.open.rows, statements::DifferenceKind::other_account, [](const auto& row) { return row.difference.kind; });
    if (other != run.open.rows.end()) text << feed::localized(statements::other_account_text(other->difference));
    showResult(text.join(u' '), !run.open.rows.empty());
    m_stage = recorded ? Stage::Recorded : Stage::Previewed;
    setSafeButton(tr("Close"));
    setActButton(recorded ? tr("Show the differences on the Desk") : tr("Record the result"), !recorded);
    setBlockedWhy(recorded ? QString() : feed::whyNoOrder(context(), &view::Person::act));
    actButton()->setVisible(!recorded || !run.open.rows.empty());
}

}  // namespace indoubt::console::money
