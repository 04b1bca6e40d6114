// SPDX-License-Identifier: GPL-3.0-or-later
// A past time range loaded from the cluster, as a second window beside the live one. Only one is loaded at a time, and moving past its end
// loads the next. Slow work runs on a dedicated thread, and the latest request wins.
#pragma once
#include <atomic>
#include <functional>
#include <memory>
#include <optional>

#include "client/api/replies.h"
#include "feed/session/serial_queue.h"
#include "feed/stream/feed.h"
#include "view/store/history.h"

namespace indoubt::console::feed {

// The position to show once a time range is loaded: after `event`, or at `hlc` if that is absent, and then a number of events forward or
// back.
struct PastAim {
    std::int64_t hlc = 0;
    events::EventRef event = {};
    std::int64_t by = 0;
    bool end = false;  // prefer the end of the range, so that a list shows all of it
};

struct PastShown {
    quint64 number = 0;                // of the request
    std::optional<base::Error> error;  // the time range could not be loaded
    view::View view;
    Feed::Stretch stretch;
    quint64 events = 0;  // the cut
    bool anew = false;   // a different time range, so earlier positions are invalid
};

class PastWindow {
  public:
    // `show` runs on this window's thread.
    explicit PastWindow(std::function<void(PastShown&&)> show);
    ~PastWindow();
    // GUI thread; none of these blocks. Payments fetched earlier (wantTrace) are available in every time range.
    void load(std::shared_ptr<client::OperatorClient> client, quint64 number, const PastAim& aim);
    void seek(quint64 number, quint64 events);
    void tell(const base::Xid& xid, std::vector<events::Event> events);  // any thread
    void forget();  // drops the time range and pending requests; memory is freed soon after

  private:
    void tellHere(const base::Xid& xid, const std::vector<events::Event>& events);
    void show(quint64 number, std::size_t cut, bool anew);
    const std::function<void(PastShown&&)> m_show;
    std::atomic<quint64> m_latest = 0;
    // Used only on this window's thread.
    std::optional<view::History> m_history;
    client::PointInTime m_about;          // without its events
    view::RowId m_behind = view::no_row;  // the last row of the view last shown
    quint64 m_shown = 0;                  // the request that this view answered
    std::vector<std::pair<base::Xid, std::vector<events::Event>>> m_delivered;
    SerialQueue m_thread{"past"};
};

}  // namespace indoubt::console::feed
