// SPDX-License-Identifier: GPL-3.0-or-later
// The Events tab of the Log: every event of every node, filtered, with detail and bytes in step. Follows the tail only while it is already
// at the end; letters `e` `E` go to the next and previous trouble, `,` `.` to the neighbours of the same payment.
#pragma once
#include <memory>

#include "feed/filter/filter_hint.h"
#include "places/log/log_actions.h"
#include "places/log/log_filter_bar.h"
#include "ui/widgets/seldom.h"

namespace indoubt::console::log {

class EventInspector;

class LogPane : public feed::Place {
    Q_OBJECT
  public:
    explicit LogPane(const feed::Context& context, QWidget* parent = nullptr);
    QString id() const override { return QStringLiteral("log"); }
    QString title() const override { return tr("Log"); }
    void activate() override;
    void deactivate() override;
    bool focusFilter() override;
    void setFilter(const QString& filter) override { m_filterBar->setFilter(filter); }
    // Keeps the filter under a name, as a chip beside the field; an empty filter under a name takes it away.
    void keepFilter(const QString& name, const QString& filter) { m_filterBar->keepFilter(name, filter); }
    QList<QWidget*> regions() const override;

    QString filterText() const { return m_query->text(); }
    LogMode mode() const { return m_table->mode(); }
    void setMode(LogMode mode) { m_table->setMode(mode); }
    LogModel* model() const { return m_model; }
    widgets::DataTable* table() const { return m_table; }
    EventInspector* inspector() const { return m_inspector; }
    bool counting() const { return m_filter->running(); }
    // Adds a term to the filter: "node:B".
    void applyAsFilter(const QString& term, bool negated = false) { m_filterBar->addTerm(term, negated); }
    bool nextOfPayment(int direction) { return m_table->nextOfPayment(direction); }
    feed::CsvTable asTable() const { return m_actions->asTable(); }  // all events that match, over the whole history
    void copyListed() { m_actions->copyListed(); }  // the first 10,000 of the list, as a table

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void build();
    void buildHead();
    void addRangeButtons();
    QWidget* buildList();
    QWidget* buildDetail();
    void showCounts();
    void showEventOf(view::RowId id);
    void showDetail();

    LogFilter* m_filter;
    feed::FilterHint* m_hint;
    OlderEvents* m_past;
    LogModel* m_model;
    LogTable* m_table = nullptr;
    LogFilterBar* m_filterBar = nullptr;
    widgets::SegmentedControl* m_modes = nullptr;
    widgets::PaneHead *m_head = nullptr, *m_detailHead = nullptr;
    widgets::EmptyState* m_empty = nullptr;
    QSplitter* m_rows = nullptr;  // the list, above the detail of an event
    EventInspector* m_inspector = nullptr;
    // Each of these uses only those above it, and all are destroyed before the widgets.
    std::unique_ptr<LogHistory> m_history;
    std::unique_ptr<LogSorter> m_sorter;
    std::unique_ptr<LogQuery> m_query;
    std::unique_ptr<LogActions> m_actions;
    widgets::Seldom m_countsNow{150, [this] { showCounts(); }};  // the words are laid out anew each time
};

}  // namespace indoubt::console::log
