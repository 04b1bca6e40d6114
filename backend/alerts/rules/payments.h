// SPDX-License-Identifier: GPL-3.0-or-later
// Tells each payment that is over once, out of a view that tells again whatever has changed: somebody may write a note on one that ended
// long ago, and a payment that was aborted is open again when a branch votes late or a crash takes a lazy record. One thread at a time.
#pragma once
#include <cstdint>
#include <deque>
#include <unordered_set>
#include <utility>

#include "alerts/rules/gauge.h"
#include "view/fold/transaction.h"

namespace indoubt::rules {

class PaymentEnds {
  public:
    // What a payment that has changed is: `open`; `over`, for the first time; over `again`, and counted before; or `known`.
    enum class News : std::uint8_t { open, over, again, known };
    News look(const view::Transaction& payment);
    // Whether look() has said, or would say, that it is over before now.
    bool knows(const view::Transaction& payment) const;
    // Everything that ended before has been looked at.
    void advance(std::int64_t watermark_ns);

  private:
    static constexpr std::int64_t remembered_ns = 120'000'000'000;  // how late the end of a payment never seen open may arrive
    std::unordered_set<base::Xid, base::IdHash> m_open, m_over;
    std::unordered_set<base::Xid, base::IdHash> m_reopened;  // of m_open: they were over
    std::deque<std::pair<std::int64_t, base::Xid>> m_ended;  // those of m_over
    std::int64_t m_forgotten_ns = 0;                         // every earlier end has been reported
    std::int64_t m_first_ns = 0;                             // whatever began since was looked at soon
};

// So a gauge hears of a payment that has changed.
void tell(Gauge& gauge, PaymentEnds::News news, const view::Transaction& payment);

}  // namespace indoubt::rules
