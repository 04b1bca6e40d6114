// SPDX-License-Identifier: GPL-3.0-or-later
// Continues the Log beyond the events in memory. With a filter, older matches are read from the cluster and listed above the first row.
// Without one, the whole console moves to the previous or next time range.
#pragma once
#include "places/log/log_filter.h"
#include "places/log/log_table.h"
#include "places/log/older_events.h"

namespace indoubt::console::log {

class LogHistory : public QObject {
    Q_OBJECT
  public:
    LogHistory(const feed::Context& context, LogTable* table, OlderEvents* older, const LogFilter* scan);
    // `periodic`: the timer repeats the filter, which must not start a new search.
    void setFilter(const view::Filter& filter, const QString& text, bool periodic);
    void showOlder();
    void readAhead();            // asks for older matches when the view comes near the first row
    void readOn(int direction);  // moves to the previous (-1) or next (1) time range
    bool restorePosition();      // to the row that was at the top before readOn(); false if there is none
    QString rangeText() const;   // ", 09:02 to 09:14 of 3 d"; empty if all events are in memory

  signals:
    void rowsAdded();

  private:
    void onScrolled();

    feed::Feed& m_feed;
    const feed::Session& m_session;
    LogTable* m_table;
    LogModel* m_model;
    OlderEvents* m_older;
    const LogFilter* m_scan;
    std::int64_t m_askedAsOfHlc = 0;  // 0: now
    std::optional<events::Position> m_topEvent;
};

}  // namespace indoubt::console::log
