// SPDX-License-Identifier: GPL-3.0-or-later
// A filtered list: the row with the filter field, the table with its columns, the export button and the empty state.
#pragma once
#include <functional>

#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/pane_head.h"

class QHBoxLayout;
class QVBoxLayout;

namespace indoubt::console::widgets {

class ListPage : public Surface {
  public:
    // The three names are object names. The user's choice of columns is saved under that of the table.
    struct Description {
        const char* table;
        QString title;
        const char* filter;
        QString filterTitle, filterHint;
        const FilterLanguage* language = nullptr;  // must outlive the page; without one, any text is valid
        const char* empty = "";
    };

    // The model describes its columns. If it has these members, it also receives the filter, and holds back new rows while the user points
    // at the table.
    template <class Model>
    ListPage(const Description& description, Model* model, QWidget* parent)
        : ListPage(description, new DataTable(description.table, description.title, model, nullptr), parent) {
        if constexpr (requires { &Model::setFilter, &Model::setHeld, &Model::waiting; }) {
            connect(m_field, &FilterField::filterChanged, model, &Model::setFilter);
            connect(m_table, &DataTable::holdChanged, model, &Model::setHeld);
            connect(model, &Model::waiting, m_table, &DataTable::setWaiting);
        }
    }
    ListPage(const Description& description, DataTable* table, QWidget* parent);

    FilterField* field() const { return m_field; }
    DataTable* table() const { return m_table; }
    EmptyState* emptyState() const { return m_empty; }      // hidden at first
    QHBoxLayout* filterRow() const { return m_filterRow; }  // for controls to the right of the field

    QPushButton* addExport(const char* name, const QString& tooltip, const std::function<void()>& save);
    void moveFieldTo(PaneHead* head);  // This hides the filter row.
    void addAbove(QWidget* widget);    // between the filter row and the table
    void addBelow(QWidget* widget);

  private:
    FilterField* m_field;
    DataTable* m_table;
    EmptyState* m_empty;
    QVBoxLayout* m_layout;
    QHBoxLayout* m_filterRow = nullptr;
};

}  // namespace indoubt::console::widgets
