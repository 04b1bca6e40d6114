// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/file_columns.h"

#include <QFileDialog>
#include <QHeaderView>
#include <QTreeView>

namespace indoubt::console::widgets {

void widenColumns(QFileDialog& dialog) {
    constexpr int widths[] = {320, 100, 140, 190};  // name, size, type, changed
    const auto* files = dialog.findChild<QTreeView*>(QStringLiteral("treeView"));
    if (!files) return;  // a native dialog
    for (int column = 0; column < 4; ++column) files->header()->resizeSection(column, widths[column]);
    dialog.resize(940, 560);
}

}  // namespace indoubt::console::widgets
