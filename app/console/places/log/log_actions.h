// SPDX-License-Identifier: GPL-3.0-or-later
// The Log's commands and context menu: going to an event, filtering by a cell, copying and exporting.
#pragma once
#include "feed/actions/csv_file.h"
#include "places/log/log_query.h"

namespace indoubt::console::log {

class FactView;
class LogFilterBar;

class LogActions : public QObject {
    Q_OBJECT
  public:
    LogActions(const feed::Context& context, LogTable* table, const LogQuery& query, LogFilterBar* filterBar, const FactView* detail);
    void goTo(const events::EventRef& event);
    void copyEvent();
    void copyListed();
    feed::CsvTable asTable() const;

  private:
    feed::CsvTable asSortedTable() const;
    bool listsPart() const;  // further events may match
    void registerCommands();
    void openTimeline(const QModelIndex& index);
    void cellMenu(const QModelIndex& index, QPoint at);

    feed::Context m_context;
    LogTable* m_table;
    LogModel* m_model;
    const LogQuery& m_query;
    LogFilterBar* m_filterBar;
    const FactView* m_detail;
};

}  // namespace indoubt::console::log
