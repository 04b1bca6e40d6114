// SPDX-License-Identifier: GPL-3.0-or-later
// Helpers for console tests that write payment files, drop them on a window, and read the resulting page.
#pragma once
#include <QDropEvent>
#include <QFile>
#include <QMimeData>
#include <QTemporaryDir>
#include <QUrl>
#include <QWindow>

#include "console/support/story_support.h"
#include "places/imports/file_rows.h"
#include "ui/widgets/data_table.h"

namespace indoubt::tests {

inline constexpr const char* maras_account = "DE37900000010000471108";
inline constexpr const char* velo = "LU289990000000471200";

class PaymentFiles {
  public:
    QString write(const QString& name, const QByteArray& text) {
        const QString path = m_directory.filePath(name);
        QFile file(path);
        const bool written = file.open(QIODevice::WriteOnly) && file.write(text) == text.size();
        return written ? path : QString();
    }
    // Rows "id, creditor's account, amount", paid by Mara in EUR.
    QString csv(const QString& name, const QList<QStringList>& rows, const char* more = "") {
        QByteArray text =
            "end_to_end_id,reference,debtor_name,debtor_account,creditor_name,creditor_account,amount,currency,execution_date\n";
        for (const auto& row : rows)
            text += QStringLiteral("%1,Bill %1,Mara Lindholm,%2,%3,%4,%5,EUR,%6\n")
                        .arg(row.value(0), QLatin1String(maras_account),
                             row.value(1) == QLatin1String(velo) ? QStringLiteral("Velo Atelier") : QStringLiteral("Atelier Rive"),
                             row.value(1), row.value(2), row.value(3))
                        .toUtf8();
        return write(name, text + more);
    }
    QString path() const { return m_directory.path(); }

  private:
    QTemporaryDir m_directory;
};

// Returns true if the window accepted the drop.
inline bool dropOn(QWidget& window, const QList<QUrl>& urls, QPoint at = {200, 300}) {
    QMimeData mime;
    mime.setUrls(urls);
    QDragEnterEvent enter(at, Qt::CopyAction | Qt::MoveAction, &mime, Qt::LeftButton, Qt::NoModifier);
    enter.ignore();
    QCoreApplication::sendEvent(window.windowHandle(), &enter);
    if (!enter.isAccepted()) {
        QDragLeaveEvent leave;
        QCoreApplication::sendEvent(window.windowHandle(), &leave);
        return false;
    }
    QDropEvent drop(at, Qt::CopyAction | Qt::MoveAction, &mime, Qt::LeftButton, Qt::NoModifier);
    QCoreApplication::sendEvent(window.windowHandle(), &drop);
    return drop.isAccepted() && drop.dropAction() == Qt::CopyAction;
}

// The group headings, each with its count: "To be paid now 2".
inline QStringList kindsOf(ConsoleUnderTest& console) {
    QStringList kinds;
    auto* table = console.find<console::widgets::DataTable>(QStringLiteral("fileTable"));
    if (!table) return {QStringLiteral("no rows are in front")};
    for (int row = 0; row < table->model()->rowCount(); ++row)
        if (const auto head = table->model()->index(row, 0); head.data(console::widgets::GroupRole).isValid())
            kinds << head.data().toString().section(u':', 0, 0) + u' ' +
                         head.data(console::widgets::TailRole).toString().section(QStringLiteral("  "), 0, 0);
    return kinds;
}

// A cell of the row with that reference.
inline QString cellOf(ConsoleUnderTest& console, const QString& reference, int column) {
    auto* table = console.find<console::widgets::DataTable>(QStringLiteral("fileTable"));
    if (!table) return {};
    for (int row = 0; row < table->model()->rowCount(); ++row)
        if (table->model()->index(row, console::imports::FileRows::Reference).data().toString() == reference)
            return table->model()->index(row, column).data().toString();
    return {};
}

}  // namespace indoubt::tests
