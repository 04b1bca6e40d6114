// SPDX-License-Identifier: GPL-3.0-or-later
// Lets the user say how a table is read: its sheet, header line, units and currency, and the field of each column. It loads and saves the
// same mapping files as `indoubtctl import`.
#pragma once
#include <QWidget>

#include "feed/stream/place.h"
#include "payments/files/payment_file.h"
#include "ui/widgets/fwd.h"

class QComboBox;
class QLineEdit;
class QScrollArea;

namespace indoubt::console::imports {

class FileRun;

class MappingEditor : public QWidget {
    Q_OBJECT
  public:
    MappingEditor(const feed::Context& context, FileRun& run, QWidget* parent);
    void reset();  // shows how the open file was last read

  private:
    QWidget* makeSettings();
    QLayout* makeButtons();
    void showColumns(const QStringList& fields);
    void showProblem(const QString& problem);
    QString cellText(const std::string& cell) const;
    QStringList chosenFields() const;
    std::optional<std::size_t> headerLine() const;
    std::vector<std::string> columnNames() const;
    std::optional<workload::Readings> validReadings();  // nothing: the problem is shown
    void load();
    void save();

    feed::Context m_context;
    FileRun& m_run;
    workload::TableSample m_sample;
    widgets::TextLabel *m_hint, *m_problem;
    QComboBox *m_sheet, *m_header, *m_units;
    QLineEdit* m_currency;
    QScrollArea* m_columns;
    QList<QComboBox*> m_fields;
};

}  // namespace indoubt::console::imports
