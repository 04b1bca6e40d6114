// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/file_opener.h"

#include <QFileDialog>
#include <QSettings>
#include <QShortcut>
#include <QStandardPaths>
#include <map>

#include "client/api/sharing.h"
#include "feed/text/wording.h"
#include "places/imports/file_page.h"
#include "places/lab/lessons_page.h"
#include "places/money/statement_dialogs.h"
#include "shell/clusters/cluster_switcher.h"
#include "shell/file_drop.h"
#include "shell/frame/place_stack.h"
#include "storage/disk/directory_files.h"
#include "ui/widgets/file_columns.h"

namespace indoubt::console::shell {

FileOpener::FileOpener(Parts& parts, const ClusterConnection& cluster, ClusterSwitcher& clusters, Workspace& workspace)
    : QObject(&workspace), m_parts(parts), m_cluster(cluster), m_clusters(clusters), m_workspace(workspace) {
    imports::FileRun& file = parts.file;
    auto* drop = new FileDrop([&cluster] { return cluster.host()->busy() || cluster.closing() ? tr("not connected") : QString(); }, this);
    connect(drop, &FileDrop::dropped, this, &FileOpener::open);
    const auto showFile = [&parts] { parts.navigator.run(QStringLiteral("payment.file.show")); };
    connect(&file, &imports::FileRun::opened, this, [&file, &workspace, showFile] {
        showFile();
        if (file.busy())
            workspace.notice()->say(tr("%1 is being imported. The new file will open when it finishes.").arg(file.name()),
                                    theme::Glyph::Clock);
    });
    connect(&file, &imports::FileRun::finished, this, [&file, &workspace, showFile] {
        if (workspace.places()->place(QStringLiteral("money"))->findChild<imports::FilePage*>()->isVisible()) return;
        const auto paid = in(file.totals(), imports::Standing::Paid).payments + in(file.totals(), imports::Standing::Kept).payments;
        const auto all = file.file()->orders.size();
        workspace.notice()->offer(
            tr("Import of %1 finished: %2 of %3 accepted.").arg(file.name(), feed::countText(paid), feed::countText(all)),
            theme::Glyph::Check, tr("Show"), showFile);
    });
}

void FileOpener::chooseFile() {
    const QString key = QStringLiteral("payment/folder");
    auto* dialog = new QFileDialog(m_workspace.window(), tr("Open file"));
    dialog->setObjectName(QStringLiteral("paymentFileDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    widgets::widenColumns(*dialog);
    dialog->setNameFilters({tr("Payment files, statements, lessons and clusters (*.xml *.xlsx *.xlsm *.csv *.txt *.tsv *.053 *.textproto "
                               "*.json *.invitation backup)"),
                            tr("All files (*)")});
    const QString folder = QSettings().value(key).toString();
    dialog->setDirectory(!folder.isEmpty() && QDir(folder).exists() ? folder
                                                                    : QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation));
    connect(dialog, &QFileDialog::filesSelected, this, [this, key](const QStringList& paths) {
        if (!paths.isEmpty()) QSettings().setValue(key, QFileInfo(paths.first()).absolutePath());
        open(paths);
    });
    dialog->open();
}

FileOpener::Kind FileOpener::kindOf(const QString& path) {
    const QFileInfo info(path);
    if (info.isDir()) {
        const QDir folder(path);
        if (folder.exists(storage::manifest_file)) return Kind::Backup;
        if (folder.exists(QStringLiteral("cluster.json"))) return Kind::ClusterFile;
        return folder.exists(storage::configuration_file) || folder.exists(storage::cluster_lock_file) ? Kind::DataDirectory
                                                                                                       : Kind::Payments;
    }
    if (path.endsWith(QLatin1String(".textproto"))) return Kind::Lesson;
    if (info.fileName() == QLatin1String(storage::configuration_file))
        return kindOf(info.path()) == Kind::Backup ? Kind::Backup : Kind::DataDirectory;
    QFile file(path);
    if (!info.isFile() || !file.open(QIODevice::ReadOnly)) return Kind::Payments;  // The import names the cause.
    constexpr qint64 beginningBytes = 64 << 10;
    const QByteArray beginning = file.read(beginningBytes).replace('\0', QByteArrayView());  // which makes UTF-16 readable
    if (beginning.startsWith("indoubt-backup ")) return Kind::Backup;
    if (beginning.contains("\"owner_token_hash\"") || client::is_invitation(path.toStdString())) return Kind::ClusterFile;
    return beginning.contains("<BkToCstmrStmt") || beginning.contains(":BkToCstmrStmt") ? Kind::Statement : Kind::Payments;
}

void FileOpener::open(const QStringList& paths) {
    const auto sort = [paths] {
        std::map<Kind, QStringList> sorted;
        for (const QString& path : paths) sorted[kindOf(path)] << path;
        return sorted;
    };
    m_parts.executor.background(this, {}, sort, [this](const std::map<Kind, QStringList>& sorted) {
        if (sorted.empty()) return;
        const auto& [kind, files] = *sorted.begin();
        if (sorted.size() > 1 || (files.size() > 1 && kind > Kind::Statement))
            return m_parts.navigator.say(
                tr("Open these files one at a time. Only payment files, or only statements, can be opened together."), true);
        openAs(kind, files);
    });
}

void FileOpener::openAs(Kind kind, const QStringList& paths) {
    if (kind <= Kind::Statement && !m_cluster.live()) return m_parts.navigator.say(tr("Open a cluster first."), true);
    const QFileInfo first(paths.first());
    const QString folder = first.isDir() ? first.filePath() : first.path();
    switch (kind) {
        case Kind::Payments:
            return m_parts.file.open(paths);
        case Kind::Statement:
            return (new money::ReconcileDialog(m_parts.context, m_cluster.host()->connection(), paths, m_workspace.window()))->open();
        case Kind::Lesson:
            return openLessons(paths.first());
        case Kind::ClusterFile:
            return m_clusters.connectTo(first.isDir() ? QDir(folder).filePath(QStringLiteral("cluster.json")) : paths.first());
        case Kind::DataDirectory:
            return m_clusters.openDirectory(folder);
        case Kind::Backup:
            return m_clusters.restore(folder);
    }
}

// Lessons need no cluster, so they have a window of their own besides their page in the Lab.
void FileOpener::openLessons(const QString& file) {
    const QString name = QStringLiteral("lessonsWindow");
    auto* page = m_workspace.window()->findChild<lab::LessonsPage*>(name);
    if (!page) {
        page = new lab::LessonsPage(m_parts.context, m_workspace.window());
        page->setObjectName(name);
        page->setProperty("needsNoCluster", true);
        page->setWindowFlag(Qt::Window);
        page->setAttribute(Qt::WA_DeleteOnClose);
        page->setWindowTitle(tr("Lessons"));
        page->resize(1000, 620);
        connect(new QShortcut(QKeySequence::Cancel, page), &QShortcut::activated, page, &QWidget::close);
    }
    page->activate();
    page->show();
    page->activateWindow();
    page->setFocus();
    if (!file.isEmpty()) page->open(QFile::encodeName(file).toStdString());
}

}  // namespace indoubt::console::shell
