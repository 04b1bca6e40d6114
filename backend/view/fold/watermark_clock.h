// SPDX-License-Identifier: GPL-3.0-or-later
// As of when a view is judged. Events come late, and then ages by any clock are too long: payments that ended long ago look stuck, and
// nodes that answered look silent. So a view is as old as the moment up to which it has received every event. The hub knows that moment
// of its own view (service/hub/hub.h). Whoever reads its events finds it with this: it asks for the hub's clock beside the stream, and so
// knows silence from delay, without trusting that two computers agree on the time.
//
// `at`, `asked_at`, `came_at`: ns of a clock of one's own that never jumps. Everything else is hlc, the cluster's time.
#pragma once
#include <cstdint>

namespace indoubt::view {

class WatermarkClock {
  public:
    struct Clock {
        std::int64_t now_hlc = 0;        // what time it is there
        std::int64_t watermark_hlc = 0;  // what was made before this is in the stream
        std::int64_t newest_hlc = 0;     // of its newest event; 0: there is none
    };
    // Between two answers time runs on by itself, no further than this: nobody knows what has happened since.
    static constexpr std::int64_t runs_on_ns = 1'000'000'000;

    void heard(std::int64_t newest_hlc, std::int64_t at);  // everything up to this event is in the view now
    void answered(const Clock& clock, std::int64_t asked_at, std::int64_t came_at);

    bool known() const { return m_answered; }  // without an answer there is nothing to go by
    std::int64_t hlc(std::int64_t at) const;   // as of when the view is judged
    std::int64_t now(std::int64_t at) const;   // what time it is there
    std::int64_t late_ns(std::int64_t at) const { return now(at) - hlc(at); }

  private:
    void reach(std::int64_t hlc, std::int64_t at);
    void compare(std::int64_t at);
    bool m_answered = false;
    bool m_waits = false;                              // events are on their way
    Clock m_clock;                                     // the last answer
    std::int64_t m_ahead = 0;                          // of the cluster's clock before ours
    std::int64_t m_heard = 0;                          // the newest event
    std::int64_t m_watermark = 0, m_watermark_at = 0;  // the view is complete up to this time, and since when that is known
};

}  // namespace indoubt::view
