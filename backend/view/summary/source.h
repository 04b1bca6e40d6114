// SPDX-License-Identifier: GPL-3.0-or-later
// Where a summary reads the history. Each payment is either notable or ordinary. Every open, slow or forced payment is notable, and a
// source may treat any other as notable too. Ranges select payments by when they began.
#pragma once
#include <cstdint>
#include <functional>
#include <vector>

#include "view/fold/rows.h"
#include "view/summary/tally.h"

namespace indoubt::summary {

using VisitPayment = std::function<void(const view::TransactionPtr&)>;
using VisitTally = std::function<void(std::int64_t from_hlc, const Tally&)>;
using VisitEvent = std::function<void(const events::Event&)>;
// `payment` has only its reference, parties, amount and assessment. `waited_ns` is the time from the assessment to the result.
using VisitReview = std::function<void(const view::Transaction& payment, RiskResult result, std::int64_t waited_ns)>;

class Source {
  public:
    virtual ~Source() = default;

    // In any order. It may skip payments that had ended by `active_hlc` and were not forced.
    virtual base::Result<> notable(Span begun, std::int64_t active_hlc, const VisitPayment& visit) = 0;
    virtual base::Result<> ordinary(Span begun, const VisitPayment& visit) = 0;
    // The requests that have not begun, such as rejected ones.
    virtual base::Result<> requests(Span /*received*/, const VisitPayment& /*visit*/) { return base::Ok{}; }
    // The ordinary payments in consecutive parts of the range, oldest first. `from_hlc` is where the part starts.
    virtual base::Result<> tallies(Span begun, const VisitTally& visit) = 0;
    // The payments that the risk rules held or rejected, in any order.
    virtual base::Result<> reviews(Span assessed, const VisitReview& visit) = 0;

    // Newest first. Without `submissions`, it skips those that a tally counts (Submitter). The result is the number of records in the
    // range, including the skipped ones.
    virtual base::Result<std::uint64_t> actions(Span span, bool submissions, const std::function<void(view::GivenOrder)>& visit) = 0;
    virtual base::Result<> alerts(const VisitEvent& visit) = 0;                 // the records of all alerts, newest first
    virtual base::Result<> rejections(Span span, const VisitEvent& visit) = 0;  // oldest first; see view::turned_away()
    virtual std::vector<events::Event> records_of(const base::Xid& xid) = 0;
    virtual std::vector<events::Event> trace_of(const base::Xid& xid) = 0;  // with its messages, if they are still known
};

}  // namespace indoubt::summary
