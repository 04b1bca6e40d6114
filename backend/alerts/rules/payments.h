// SPDX-License-Identifier: GPL-3.0-or-later
// Reports the end of each payment once, although the view reports every change. An operator may add a note to a payment that ended long
// ago, and an aborted payment is reopened when a branch votes late or a crash loses a lazy record. One thread at a time.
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
    // Classifies a changed payment. `open`: not finished. `over`: finished for the first time. `again`: finished after being reopened, and
    // already counted. `known`: its end was already reported.
    enum class News : std::uint8_t { open, over, again, known };
    News look(const view::Transaction& payment);
    // Whether look() treats the end of this payment as already reported.
    bool knows(const view::Transaction& payment) const;
    // All payments that ended before `watermark_ns` must have been passed to look().
    void advance(std::int64_t watermark_ns);

  private:
    static constexpr std::int64_t remembered_ns = 120'000'000'000;  // how late the end of a payment never seen open may arrive
    std::unordered_set<base::Xid, base::IdHash> m_open, m_over;
    std::unordered_set<base::Xid, base::IdHash> m_reopened;  // the members of m_open that had finished before
    std::deque<std::pair<std::int64_t, base::Xid>> m_ended;  // the members of m_over, with their end times
    std::int64_t m_forgotten_ns = 0;                         // every earlier end has been reported
    std::int64_t m_first_ns = 0;                             // payments that began after this time were observed promptly
};

// Passes a changed payment to a gauge.
void tell(Gauge& gauge, PaymentEnds::News news, const view::Transaction& payment);

}  // namespace indoubt::rules
