// SPDX-License-Identifier: GPL-3.0-or-later
// Sorts the Log by the column whose header was clicked, on a worker thread, and again as new events arrive. A sorted list does not follow.
#pragma once
#include <QElapsedTimer>
#include <algorithm>
#include <stop_token>

#include "feed/session/poller.h"
#include "places/log/log_history.h"

namespace indoubt::console::log {

// Limits repeated work to about a tenth of the time, which matters for millions of events, but never pauses for long.
class DutyCycle {
  public:
    void start() { m_since.start(); }
    void finish() { m_tookMs = m_since.elapsed(); }
    bool due() const { return !m_since.isValid() || m_since.elapsed() > m_tookMs + std::min(9 * m_tookMs, feed::Poller::pauseMostMs); }

  private:
    QElapsedTimer m_since;
    qint64 m_tookMs = 0;
};

class LogSorter : public QObject {
    Q_OBJECT
  public:
    LogSorter(const feed::Context& context, LogTable* table, OlderEvents* older, const LogFilter* scan, LogHistory& history);
    bool running() const { return m_running; }
    void reset();  // to causal order
    void matchesChanged();

  signals:
    void sorted();

  private:
    void sortIfBehind();
    void sort();
    void showInOrder(std::vector<view::RowId> ids);

    feed::Context m_context;
    LogTable* m_table;
    LogModel* m_model;
    OlderEvents* m_older;
    const LogFilter* m_scan;
    LogHistory& m_history;
    widgets::ChosenSort m_sort;
    std::stop_source m_job;
    DutyCycle m_duty;
    bool m_running = false;
    bool m_matchesChanged = false;  // since the last sort began
};

}  // namespace indoubt::console::log
