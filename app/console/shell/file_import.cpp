// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/file_import.h"

#include <QFileDialog>
#include <QSettings>
#include <QStandardPaths>

#include "feed/text/wording.h"
#include "places/watch/watch_place.h"
#include "shell/file_drop.h"
#include "ui/widgets/file_columns.h"

namespace indoubt::console::shell {

FileImport::FileImport(imports::FileRun& file, const ClusterConnection& cluster, Workspace& workspace)
    : QObject(&workspace), m_file(file), m_workspace(workspace) {
    auto* drop = new FileDrop([&cluster] { return cluster.live() && !cluster.closing() ? QString() : tr("not connected"); }, this);
    connect(drop, &FileDrop::dropped, &file, &imports::FileRun::open);
    connect(&file, &imports::FileRun::opened, this, [&file, &workspace] {
        workspace.openPlace(QStringLiteral("watch"));
        if (file.busy())
            workspace.notice()->say(tr("%1 is being imported. The new file will open when it finishes.").arg(file.name()),
                                    theme::Glyph::Clock);
    });
    connect(&file, &imports::FileRun::finished, this, [&file, &workspace] {
        if (workspace.showsFile() && workspace.watchPlace()->isVisible()) return;
        const auto paid = in(file.totals(), imports::Standing::Paid).payments + in(file.totals(), imports::Standing::Kept).payments;
        const auto all = file.file()->orders.size();
        workspace.notice()->offer(
            tr("Import of %1 finished: %2 of %3 accepted.").arg(file.name(), feed::countText(paid), feed::countText(all)),
            theme::Glyph::Check, tr("Show"), [&workspace] { workspace.showFile(); });
    });
}

void FileImport::chooseFile() {
    const QString key = QStringLiteral("payment/folder");
    auto* dialog = new QFileDialog(m_workspace.window(), tr("Open a payment file"));
    dialog->setObjectName(QStringLiteral("paymentFileDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    widgets::widenColumns(*dialog);
    dialog->setNameFilters({tr("Payment files, pain.001, CSV and Excel (*.xml *.xlsx *.xlsm *.csv *.txt *.tsv)"), tr("All files (*)")});
    const QString folder = QSettings().value(key).toString();
    dialog->setDirectory(!folder.isEmpty() && QDir(folder).exists() ? folder
                                                                    : QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation));
    connect(dialog, &QFileDialog::filesSelected, this, [this, key](const QStringList& paths) {
        if (!paths.isEmpty()) QSettings().setValue(key, QFileInfo(paths.first()).absolutePath());
        m_file.open(paths);
    });
    dialog->open();
}

}  // namespace indoubt::console::shell
