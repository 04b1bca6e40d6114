// SPDX-License-Identifier: GPL-3.0-or-later
// A pane that holds a short table, with buttons in its head.
#pragma once
#include <QPushButton>

#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::watch {

class TablePane : public widgets::Pane {
  public:
    TablePane(const char* name, const QString& title, const QList<widgets::Column>& columns, QWidget* parent)
        : TablePane(name, title, new widgets::CellsModel(columns, parent), parent) {}
    widgets::CellsModel* rows() const { return m_rows; }
    widgets::DataTable* table() const { return qobject_cast<widgets::DataTable*>(body()); }
    QString selected() const { return table()->currentIndex().isValid() ? m_rows->keyAt(table()->currentIndex().row()) : QString(); }
    QPushButton* addButton(const char* name, const QString& text, const std::function<void()>& action) {
        QPushButton* button = widgets::secondaryButton(text, this, true);
        button->setObjectName(QLatin1String(name));
        head()->addRight(button);
        connect(button, &QPushButton::clicked, this, action);
        return button;
    }

  private:
    TablePane(const char* name, const QString& title, widgets::CellsModel* rows, QWidget* parent)
        : Pane(title, new widgets::DataTable(name, title, rows, nullptr), parent), m_rows(rows) {
        table()->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);  // Else the window would scroll to give it more height.
    }

    widgets::CellsModel* m_rows;
};

}  // namespace indoubt::console::watch
