// SPDX-License-Identifier: GPL-3.0-or-later
// FLOW: throughput, latency, oldest in doubt over the last minute, quarter of an hour, hour or day. Counted on a worker once a
// second; draws only what is visible.
#pragma once
#include <QWidget>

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
    void setBegun(const feed::PaymentsBegun* begun) { m_begun = begun; }  // which knows what was paid before this console was told

  private:
    // Since when the view that is shown has every payment, and whether there were any before.
    struct Known {
        std::int64_t second = 0;
        bool more = false;
    };
    Known knownSince() const;
    void show(const FlowSeries& counted, const Known& since);
    const FlowWindow& window() const;
    feed::Context m_context;
    widgets::PaneHead* m_head;
    widgets::SegmentedControl* m_range;
    plots::TimeSeriesPlot *m_throughput, *m_latency, *m_oldest;
    int m_commit, m_abort, m_p50, m_p99, m_abortP50, m_age;
    const feed::PaymentsBegun* m_begun = nullptr;
    bool m_counting = false;
};

}  // namespace indoubt::console::watch
