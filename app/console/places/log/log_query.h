// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the Log's model equal to the events in memory that match the filter, as the filter changes and as events arrive.
#pragma once
#include "places/log/log_sorter.h"

namespace indoubt::console::log {

class LogQuery : public QObject {
    Q_OBJECT
  public:
    LogQuery(const feed::Context& context, LogTable* table, LogFilter* scan, LogHistory& history, LogSorter& sorter);
    const QString& text() const { return m_text; }
    void setText(const QString& text);
    const view::Filter& filter() const { return m_filter; }  // includes the selected payment in the mode OnePayment
    bool running() const { return m_scan->running(); }
    void refilter(bool periodic = false);  // `periodic`: the timer asks, not the user
    void catchUp();                        // with what arrived while the Log was hidden

  signals:
    void changed();
    void grown();  // emitted for every batch of events
    void invalid(const QString& message);

  private:
    QString fullText() const;
    FilterJob job(std::size_t from) const;
    void onAdvanced(const feed::FeedDelta& delta);
    void filterNew();
    void takePart(const FilterPart& part);
    void replaceMatches(const FilterPart& part);

    feed::Context m_context;
    const feed::Feed& m_feed;
    LogTable* m_table;
    LogModel* m_model;
    LogFilter* m_scan;
    LogHistory& m_history;
    LogSorter& m_sorter;
    QString m_text;
    view::Filter m_filter;
    std::size_t m_scanned = 0;                 // the number of positions that have been scanned
    view::RowId m_scannedLast = view::no_row;  // the event at the last of them; late events shift it
    bool m_late = false;                       // late events were inserted before it, and the next full scan finds them
    bool m_periodic = false, m_stale = false;
    DutyCycle m_fullScans;
};

}  // namespace indoubt::console::log
