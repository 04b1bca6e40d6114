// SPDX-License-Identifier: GPL-3.0-or-later
// Payment files and the window: how they come in, and what is said of them when one has gone elsewhere.
#include <QFileDialog>
#include <QSettings>
#include <QStandardPaths>

#include "feed/text/wording.h"
#include "places/imports/file_run.h"
#include "places/watch/watch_place.h"
#include "shell/file_drop.h"
#include "shell/frame/place_stack.h"
#include "shell/main_window.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/file_columns.h"

namespace indoubt::console::shell {

void MainWindow::connectFiles() {
    auto* file = &m_parts->file;
    auto* drop = new FileDrop([this] { return m_live && !m_closing ? QString() : tr("no cluster"); }, this);
    connect(drop, &FileDrop::dropped, file, &imports::FileRun::open);
    connect(file, &imports::FileRun::opened, this, [this, file] {
        openPlace(QStringLiteral("watch"));
        if (file->busy())
            offer(tr("%1 is being paid; what you have opened waits until then.").arg(file->name()), theme::Glyph::Clock, {}, {});
    });
    connect(file, &imports::FileRun::finished, this, [this, file] {
        if (showsFile() && m_places->place(QStringLiteral("watch"))->isVisible()) return;
        const auto& totals = file->totals();
        const auto paid = in(totals, imports::Standing::Paid).payments + in(totals, imports::Standing::Kept).payments;
        const auto all = file->file()->orders.size();
        offer(tr("%1 is done: %2 of %3 taken.").arg(file->name(), feed::countText(paid), feed::countText(all)), theme::Glyph::Check,
              tr("Show it"), [this] { showFile(); });
    });
}

bool MainWindow::showsFile() const {
    const auto* watch = qobject_cast<watch::WatchPlace*>(m_places->place(QStringLiteral("watch")));
    return watch->page() == watch::WatchPlace::File;
}

void MainWindow::showFile() {
    openPlace(QStringLiteral("watch"));
    qobject_cast<watch::WatchPlace*>(m_places->place(QStringLiteral("watch")))->openPage(watch::WatchPlace::File);
}

void MainWindow::chooseFile() {
    const QString key = QStringLiteral("payment/folder");
    auto* dialog = new QFileDialog(this, tr("Open a payment file"));
    dialog->setObjectName(QStringLiteral("paymentFileDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    widgets::widenColumns(*dialog);
    dialog->setNameFilters({tr("Payment files, pain.001 and CSV (*.xml *.csv *.txt *.tsv)"), tr("All files (*)")});
    const QString folder = QSettings().value(key).toString();
    dialog->setDirectory(!folder.isEmpty() && QDir(folder).exists() ? folder
                                                                    : QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation));
    connect(dialog, &QFileDialog::filesSelected, this, [this, key](const QStringList& paths) {
        if (!paths.isEmpty()) QSettings().setValue(key, QFileInfo(paths.first()).absolutePath());
        m_parts->file.open(paths);
    });
    dialog->open();
}

// A file that is being paid is not left half way without a word.
void MainWindow::askToLeaveFile() {
    if (findChild<QDialog*>(QStringLiteral("leaveFileDialog"))) return;
    auto& file = m_parts->file;
    auto* dialog =
        new widgets::DialogFrame(m_parts->session.environment(), m_parts->session.cluster(), tr("Stop paying %1?").arg(file.name()), this);
    dialog->setObjectName(QStringLiteral("leaveFileDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(
        tr("%1 of %2 payments are done. What has begun ends; the rest is not begun. Open the file again to pay it: nothing is paid twice.")
            .arg(feed::countText(file.done()), feed::countText(file.toDo())));
    dialog->setSafeButton(tr("Go on paying"));
    dialog->setActButton(tr("Stop and close"), false);
    connect(&file, &imports::FileRun::finished, dialog, &QDialog::reject);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, &file] {
        disconnect(&file, nullptr, dialog, nullptr);
        dialog->setBusy(true, tr("What has begun ends."));
        connect(&file, &imports::FileRun::changed, dialog, [this, dialog, &file] {
            if (file.busy()) return;
            dialog->accept();
            close();
        });
        file.stop();
    });
    dialog->open();
}

}  // namespace indoubt::console::shell
