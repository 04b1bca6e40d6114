// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/export_dialog.h"

#include <QDir>
#include <QRegularExpression>
#include <QSettings>
#include <QStandardPaths>

#include "ui/widgets/file_columns.h"
#include "ui/widgets/questions.h"

namespace indoubt::console::widgets {

namespace {
QString folderKey() { return QStringLiteral("export/folder"); }
}  // namespace

ExportDialog::ExportDialog(const QString& title, const QString& name, const QList<ExportKind>& kinds, QWidget* parent) : QFileDialog(parent, title), m_kinds(kinds) {
    setObjectName(QStringLiteral("exportDialog"));
    setAcceptMode(QFileDialog::AcceptSave);
    setFileMode(QFileDialog::AnyFile);
    widenColumns(*this);
    for (const auto& kind : kinds) m_filters << QStringLiteral("%1 (*.%2)").arg(kind.label, kind.ending);
    setNameFilters(m_filters);
    setDirectory(startFolder());
    static const QRegularExpression unfit(QStringLiteral("[/\\\\:*?\"<>|\\x00-\\x1f]+"));
    QString fit = withoutIsolates(name);
    selectFile(fit.replace(unfit, QStringLiteral("-")) + u'.' + endingNow());
    // The name keeps pace with the kind; what the person typed besides stays.
    connect(this, &QFileDialog::filterSelected, this, [this] {
        const QString now = selectedFiles().value(0);
        for (const auto& kind : m_kinds)
            if (now.endsWith(u'.' + kind.ending, Qt::CaseInsensitive)) return selectFile(QFileInfo(now).fileName().chopped(kind.ending.size()) + endingNow());
    });
}

// Given a folder that does not exist, Qt would show the one that any file chooser showed last, such as the hidden data folder.
QString ExportDialog::startFolder() {
    for (const QString& folder : {QSettings().value(folderKey()).toString(), QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation)})
        if (!folder.isEmpty() && !folder.contains(QLatin1String("/.")) && QDir(folder).exists()) return folder;
    return QDir::homePath();
}

// Completed before it is asked whether a file of that name may be written over.
void ExportDialog::accept() {
    const QString typed = selectedFiles().value(0);
    if (typed.isEmpty() || QFileInfo(typed).isDir()) return QFileDialog::accept();  // goes there
    const QString path = completed(typed, endingNow(), m_kinds);
    const auto choose = [this, path] {
        QSettings().setValue(folderKey(), QFileInfo(path).absolutePath());
        QDialog::accept();
        emit chosen(path);
    };
    if (!QFileInfo::exists(path)) return choose();
    confirm(this, {"replaceFile", tr("Replace the file?"), tr("%1 already exists.").arg(QFileInfo(path).fileName()), tr("Replace"), true}, choose);
}

QString ExportDialog::endingNow() const { return m_kinds.value(std::max<qsizetype>(0, m_filters.indexOf(selectedNameFilter()))).ending; }

QString ExportDialog::completed(const QString& path, const QString& ending, const QList<ExportKind>& kinds) {
    for (const auto& kind : kinds)
        if (path.endsWith(u'.' + kind.ending, Qt::CaseInsensitive)) return path;
    return path + (path.endsWith(u'.') ? QString() : QStringLiteral(".")) + ending;
}

}  // namespace indoubt::console::widgets
