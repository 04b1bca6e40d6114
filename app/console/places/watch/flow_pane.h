// SPDX-License-Identifier: GPL-3.0-or-later
// One wide chart of the payments' outcomes, their latency or the oldest in doubt, over the last minute, quarter of an hour, hour or day.
// The time before this console connected comes from the read model, and the rest from its own view.
#pragma once
#include <QWidget>
#include <memory>

#include "client/api/operator_client.h"
#include "feed/stream/place.h"
#include "places/watch/flow_series.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::plots {
class TimeSeriesPlot;
}
namespace indoubt::console::watch {

class FlowPane : public QWidget {
    Q_OBJECT
  public:
    explicit FlowPane(const feed::Context& context, QWidget* parent = nullptr);
    void refresh();

  private:
    // Since when the view that is shown has every payment, and whether there were any before.
    struct Known {
        std::int64_t second = 0;
        bool more = false;
    };
    Known knownSince() const;
    void readPast();
    void show(const FlowSeries& counted, const Known& since);
    const FlowWindow& window() const;
    feed::Context m_context;
    widgets::PaneHead* m_head;
    widgets::SegmentedControl* m_range;
    plots::TimeSeriesPlot *m_throughput, *m_latency, *m_oldest;
    int m_commit, m_abort, m_p50, m_p99, m_abortP50, m_age;
    int m_rejected;
    std::shared_ptr<const summary::Flow> m_past;  // null: not read
    std::int64_t m_liveSince = 0;                 // the first second that this console has seen as it happened
    std::pair<std::int64_t, std::int64_t> m_pastAsked;  // the range of the last query, in seconds
    bool m_asking = false;
    bool m_counting = false;
};

}  // namespace indoubt::console::watch
