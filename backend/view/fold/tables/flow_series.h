// SPDX-License-Identifier: GPL-3.0-or-later
// Throughput and latency per second, for the flow charts.
#pragma once
#include <vector>

#include "view/fold/rows.h"
#include "view/fold/tables/cow.h"
#include "view/fold/xa.h"

namespace indoubt::view {

class FlowSeries {
  public:
    void count_event(std::int64_t hlc);
    void count_begin(std::int64_t hlc);
    void uncount_begin() { --m_begun; }  // The BEGIN record was lost in a crash.
    // An XA transaction is counted when it ends, because its decision has no effect until the database servers apply it.
    void count_decision(Outcome outcome, TransactionKind kind, std::int64_t hlc);
    void count_rejected(std::uint64_t payments, std::int64_t hlc);
    void count_end(const Transaction& tx);
    void count_doubt(std::int64_t since_hlc, std::int64_t until_hlc);
    // Closes the seconds before `second`. The oldest payment in doubt has been so from `since` on; 0 if there is none.
    void roll_over(std::int64_t second, std::int64_t since);
    void restore(const events::Event& summary);  // See flow_summary.h. It must precede all later events.

    std::vector<FlowBucket> buckets(std::int64_t from_second) const;
    std::int64_t complete_since() const { return m_since; }
    std::int64_t last_commit_hlc() const { return m_last_commit_hlc; }
    std::uint64_t begun() const { return m_begun; }

  private:
    FlowBucket* bucket(std::int64_t hlc);  // Null if the time is too old to have one.

    CowDeque<FlowBucket, 64> m_buckets;
    std::int64_t m_since = 0, m_last_commit_hlc = 0;
    std::uint64_t m_begun = 0;
};

}  // namespace indoubt::view
