// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plots/plot_table.h"

#include <QDialog>
#include <QStandardItemModel>
#include <QVBoxLayout>

#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::plots {

void openTable(QWidget* parent, const QString& title, const QStringList& heads, const QList<TableRow>& rows) {
    auto* dialog = new QDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(widgets::titleText(title));
    auto* model = new QStandardItemModel(static_cast<int>(rows.size()), static_cast<int>(heads.size()), dialog);
    model->setHorizontalHeaderLabels(heads);
    for (int r = 0; r < rows.size(); ++r) {
        model->setItem(r, 0, new QStandardItem(rows[r].time));
        for (int c = 0; c < rows[r].values.size(); ++c) model->setItem(r, c + 1, new QStandardItem(rows[r].values[c]));
    }
    auto* table = new widgets::DataTable(dialog);
    table->setModel(model);
    table->setAccessibleName(title);
    theme::tight<QVBoxLayout>(dialog)->addWidget(table);
    dialog->resize(420, 480);
    dialog->open();
}

}  // namespace indoubt::console::plots
