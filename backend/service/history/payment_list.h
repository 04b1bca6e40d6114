// SPDX-License-Identifier: GPL-3.0-or-later
// A filtered and sorted list of all payments, at one state of the history. Pages, totals and exports are read from it. On a worker.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <unordered_set>

#include "service/history/payment_history.h"

namespace indoubt::operators {

struct ListQuery {
    view::Filter filter;
    view::PaymentOrder order = {};
    std::string actor = {};                                    // for is:mine and claimed:me
    std::unordered_set<base::Xid, base::IdHash> watched = {};  // for is:watched
    std::optional<view::PaymentKey> after = {};                // the last row of the previous page
    base::Xid below = {};                                      // without `after`, the list starts after this payment
    view::Scope scope = view::Scope::attempts;
};

class PaymentList {
  public:
    static base::Result<PaymentList> open(Host& host, ListQuery query, const read_model::Cancelled& cancelled);

    std::int64_t now_hlc() const { return m_reading.now_hlc(); }
    const view::CompleteUntil& complete_until() const { return m_reading.complete_until(); }

    base::Result<> scan(std::uint64_t limit, const read_model::VisitPayment& visit);
    // Passes rows to `add` until there are `limit` or it returns false, which means that the row has filled the page. The result is the
    // token of the next page, or empty after the last row.
    base::Result<std::string> page(std::uint64_t limit, const read_model::VisitPayment& add);
    base::Result<std::uint64_t> total();  // ignores `after` and `below`

  private:
    PaymentList(HistoryReading reading, ListQuery query);
    view::FilterContext context() const;

    HistoryReading m_reading;
    ListQuery m_query;
};

}  // namespace indoubt::operators
