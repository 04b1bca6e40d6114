// SPDX-License-Identifier: GPL-3.0-or-later
// The time at which a view is evaluated. Events arrive late, so ages measured by a clock would be too long: finished payments would look
// stuck, and responsive nodes silent. Ages are therefore measured against the watermark, the time up to which the view has received every
// event. The hub knows the watermark of its own view (service/hub/hub.h). A reader of its events uses this class: it polls the hub's clock
// alongside the stream, and so distinguishes silence from delay without relying on synchronised clocks.
//
// `at`, `asked_at` and `came_at` are nanoseconds of a local monotonic clock. All other times are HLC, the cluster's time.
#pragma once
#include <cstdint>

namespace indoubt::view {

class WatermarkClock {
  public:
    struct Clock {
        std::int64_t now_hlc = 0;        // the hub's current time
        std::int64_t watermark_hlc = 0;  // all earlier events are in the stream
        std::int64_t newest_hlc = 0;     // of its newest event; 0: there is none
    };
    // Between two replies, time advances by at most this much, because later events are unknown.
    static constexpr std::int64_t runs_on_ns = 1'000'000'000;

    void heard(std::int64_t newest_hlc, std::int64_t at);  // everything up to this event is in the view now
    // `pause_ns`: how much longer than usual the reader waits before its next request.
    void answered(const Clock& clock, std::int64_t asked_at, std::int64_t came_at, std::int64_t pause_ns = 0);

    bool known() const { return m_answered; }  // the hub has replied at least once
    std::int64_t hlc(std::int64_t at) const;   // the time at which to evaluate the view
    std::int64_t now(std::int64_t at) const;   // the hub's current time
    std::int64_t late_ns(std::int64_t at) const { return now(at) - hlc(at); }

  private:
    void reach(std::int64_t hlc, std::int64_t at);
    void compare(std::int64_t at);
    bool m_answered = false;
    bool m_waits = false;                              // events are in transit
    Clock m_clock;                                     // the last reply
    std::int64_t m_ahead = 0;                          // how far the cluster's clock is ahead of the local one
    std::int64_t m_pause_ns = 0;                       // of the last reply
    std::int64_t m_heard = 0;                          // the newest event
    std::int64_t m_watermark = 0, m_watermark_at = 0;  // the view is complete up to this time, and since when that is known
};

}  // namespace indoubt::view
