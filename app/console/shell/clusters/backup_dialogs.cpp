// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/clusters/backup_dialogs.h"

#include <QDateTime>
#include <QDir>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QSettings>

#include "client/maintenance/logs.h"
#include "cluster/cluster.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/startup/options.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

namespace {

backup::Progress progressOf(feed::Job& job) { return std::bind_front(&feed::Job::advance, &job); }

QString contentsText(const backup::Manifest& manifest, feed::Zone zone) {
    std::uint64_t records = 0;
    for (const backup::SavedLog& log : manifest.logs) records += log.last_lsn;
    QString text = BackupDialog::tr("It has %1 records, as of %2.").arg(feed::countText(records), feed::datedText(manifest.hlc, zone));
    for (const base::NodeId node : manifest.damaged())
        text += u' ' + BackupDialog::tr("The log of %1 is incomplete, because it was damaged.").arg(feed::qs(node.name()));
    if (!manifest.journal_damage.empty()) text += u' ' + BackupDialog::tr("The journal of outages is missing, because it was damaged.");
    return text;
}

}  // namespace

BackupDialog::BackupDialog(const feed::Context& context, const client::Connection& cluster, QWidget* parent)
    : JobDialog(context, "backup", tr("Back up the cluster"), Scope::OpenCluster, parent) {
    form()->addRow(addWords(tr("Payments continue meanwhile. The directory must be new or empty. External accounts are not included.")));
    auto* directory = addPath("directory", tr("Directory"), Path::Directory);
    const QString key = QStringLiteral("backup/folder");
    directory->setText(QSettings().value(key, QDir::homePath()).toString() + QStringLiteral("/indoubt-backup-") +
                       QDateTime::currentDateTime().toString(QStringLiteral("yyyyMMdd-HHmmss")));
    setActButton(tr("Back up"), false);
    connect(this, &DialogFrame::acted, this, [=, this] {
        const std::string path = typedPath(directory);
        if (path.empty()) return showResult(tr("Enter a directory."), true, directory);
        const auto work = [=](feed::Job& job) { return maintenance::back_up({cluster}, path, progressOf(job), progressOf(job)); };
        start(tr("Copying and verifying the logs..."), work, [=, this](const maintenance::Backup& made) {
            QSettings().setValue(key, QFileInfo(feed::exact(path)).absolutePath());
            QString text = tr("The backup is in %1.").arg(feed::qs(path)) + u' ' + contentsText(made.manifest, context.session->zone());
            for (const base::NodeId node : made.without_snapshot())
                text +=
                    u' ' + tr("The log of %1 has no snapshot, so a restored node would load all of it into memory. Back up again later.")
                               .arg(feed::qs(node.name()));
            showResult(text + u'\n' + verdictText(made.verdict), !made.verdict.whole());
            actButton()->hide();
            setSafeButton(tr("Close"));
            safeButton()->setFocus();
        });
    });
}

QString verdictText(const backup::Verdict& verdict) {
    constexpr qsizetype linesMax = 12;
    QStringList lines;
    std::uint64_t records = 0;
    for (const backup::NodeVerdict& node : verdict.nodes) records += node.records;
    const auto problems = maintenance::problems_of(verdict);
    lines << (problems.empty() ? BackupDialog::tr("All logs are intact: %1 records.").arg(feed::countText(records))
                               : BackupDialog::tr("The logs are damaged:"));
    for (const std::string& problem : problems) lines << feed::qs(problem);
    for (const backup::NodeVerdict& node : verdict.nodes)
        if (!node.lost.empty()) lines << BackupDialog::tr("A loss of records was accepted at %1.").arg(feed::qs(node.node.name()));
    QStringList wrong, unknown, balanced;
    for (const backup::SumVerdict& sum : verdict.sums)
        (!sum.known() ? unknown : sum.agrees() ? balanced : wrong) << feed::qs(sum.currency.code());
    if (lines.size() > linesMax) lines = lines.first(linesMax) << BackupDialog::tr("For all problems, run indoubtctl log verify.");
    if (!wrong.isEmpty()) lines << BackupDialog::tr("The built-in ledger is NOT balanced in %1.").arg(feed::listed(wrong));
    if (!unknown.isEmpty())
        lines << BackupDialog::tr("The total in %1 cannot be checked, because records were lost.").arg(feed::listed(unknown));
    if (!balanced.isEmpty()) lines << BackupDialog::tr("The built-in ledger is balanced in %1.").arg(feed::listed(balanced));
    return lines.join(u'\n');
}

RestoreDialog::RestoreDialog(const feed::Context& context, const QString& backup, QWidget* parent)
    : JobDialog(context, "restore", tr("Restore a backup as a new cluster"), Scope::Application, parent),
      m_backup(addPath("backup", tr("Backup"), Path::Directory)),
      m_directory(addPath("directory", tr("Data directory"), Path::Directory)) {
    form()->addRow(
        addWords(tr("The original cluster is not changed. In the copy, notifications are off, subscriptions are paused, and "
                    "external accounts are not attached.")));
    m_backup->setText(backup);
    m_directory->setPlaceholderText(freeDataDirectory(QStringLiteral("restored")));
    setActButton(tr("Restore"), false);
    connect(this, &DialogFrame::acted, this, &RestoreDialog::restore);
}

void RestoreDialog::restore() {
    if (m_restored) {
        accept();
        return emit restored(*m_restored);
    }
    if (typed(m_backup).empty()) return showResult(tr("Enter the directory of the backup."), true, m_backup);
    const std::string directory = typed(m_directory).empty() ? m_directory->placeholderText().toStdString() : typedPath(m_directory);
    const auto work = [source = typedPath(m_backup), directory](feed::Job& job) -> base::Result<backup::Manifest> {
        auto manifest = backup::restore(source, directory, std::nullopt, progressOf(job));
        if (!manifest) return manifest;
        const auto name = cluster::name_as_restored(directory);
        if (!name) {
            backup::clear(directory);
            return name.error();
        }
        manifest->name = *name;
        (void)client::remember_context({*name, {}, directory});  // Opening it tries again, and reports a failure.
        return manifest;
    };
    start(tr("Restoring the logs..."), work, [this, directory](const backup::Manifest& manifest) {
        m_restored = {manifest.name, {}, directory};
        showResult(tr("The cluster %1 is in %2.").arg(feed::qs(manifest.name), feed::qs(directory)) + u' ' +
                       contentsText(manifest, context().session->zone()),
                   !manifest.damaged().empty());
        form()->parentWidget()->setEnabled(false);
        setActButton(tr("Open the new cluster"), false);
        setSafeButton(tr("Close"));
        actButton()->setFocus();
    });
}

}  // namespace indoubt::console::shell
