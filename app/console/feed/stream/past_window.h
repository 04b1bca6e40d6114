// SPDX-License-Identifier: GPL-3.0-or-later
// A stretch of the past that the cluster was asked for: one more window, beside the one that the live events fill. One at a time; who goes
// on past its end gets the next. Everything slow happens on a thread of its own, and the latest order wins.
#pragma once
#include <QString>
#include <atomic>
#include <functional>
#include <memory>
#include <optional>

#include "client/api/operator_client.h"
#include "feed/session/serial_queue.h"
#include "view/store/history.h"

namespace indoubt::console::feed {

// Where to stand in a stretch that is not here yet: behind `event`, or where that is absent, at `hlc`; then so many events on or back.
struct PastAim {
    std::int64_t hlc = 0;
    events::EventRef event = {};
    std::int64_t by = 0;
    bool end = false;  // rather at the stretch's end: whoever reads a list wants all of it
};

struct PastShown {
    quint64 number = 0;                // of the order
    std::optional<base::Error> error;  // the stretch did not come
    view::View view;
    view::EventRows rows;
    quint64 events = 0, firstCut = 0;  // the cut, and the earliest one here
    bool anew = false;                 // another stretch: its places are others
    bool first = false, last = false;  // nothing older, nothing newer is on disk
    std::int64_t fromHlc = 0, untilHlc = 0;
    QString missing;  // in words: what of it could not be read
};

class PastWindow {
  public:
    // `show` runs on this window's thread.
    explicit PastWindow(std::function<void(PastShown&&)> show);
    ~PastWindow();
    // GUI thread; none of these waits. Payments fetched before (wantTrace) are known in every stretch.
    void load(std::shared_ptr<client::OperatorClient> client, quint64 number, const PastAim& aim);
    void seek(quint64 number, quint64 events);
    void tell(const base::Xid& xid, std::vector<events::Event> events);  // any thread
    void forget();                                                       // the stretch and what was ordered; the memory is free soon after

  private:
    void tellHere(const base::Xid& xid, const std::vector<events::Event>& events);
    void show(quint64 number, std::size_t cut, bool anew);
    const std::function<void(PastShown&&)> m_show;
    std::atomic<quint64> m_latest = 0;
    // The thread's own.
    std::optional<view::History> m_history;
    client::PointInTime m_about;          // without its events
    view::RowId m_behind = view::no_row;  // what was last shown ends with it,
    quint64 m_shown = 0;                  // and answered this order
    std::vector<std::pair<base::Xid, std::vector<events::Event>>> m_delivered;
    SerialQueue m_thread{"past"};
};

}  // namespace indoubt::console::feed
