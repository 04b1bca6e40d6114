// SPDX-License-Identifier: GPL-3.0-or-later
// Notices that many payments fail for reasons of the cluster, such as timeouts. A lack of funds or an operator's rollback is no failure.
// One thread at a time.
#pragma once
#include <algorithm>
#include <map>

#include "alerts/rules/findings.h"
#include "view/fold/causes/rejections.h"

namespace indoubt::rules {

class FailureRate {
  public:
    void add(const view::Transaction& finished) {
        if (finished.begun_hlc < m_explained_hlc) return;  // It may time out long after the repair.
        const bool failed = finished.state == view::PaymentState::aborted && view::is_failure(finished.refusal) &&
                            finished.refusal != events::Refusal::operator_order;
        add(finished.ended_hlc, 1, failed);
    }
    void add(std::int64_t hlc, std::uint64_t payments, bool failed) {
        Second& second = m_seconds[hlc / ns_per_s];
        second.all += payments;
        second.failed += failed ? payments : 0;
    }
    // Another alert explains the failures of the payments that have begun so far.
    void explained(std::int64_t now_hlc) {
        m_seconds.clear();
        m_explained_hlc = now_hlc;
    }

    Findings findings(std::int64_t now_hlc) {
        m_seconds.erase(m_seconds.begin(), m_seconds.lower_bound(now_hlc / ns_per_s - window_s));
        Second sum;
        for (const auto& [time, second] : m_seconds) sum = {sum.all + second.all, sum.failed + second.failed};
        if (sum.failed < failures_min || sum.failed * 5 < sum.all) return {};
        const auto first = std::ranges::find_if(m_seconds, [](const auto& one) { return one.second.failed > 0; });
        return {{checks::failing_commits,
                 whole_cluster,
                 msg("%1 of %2 payments failed within %3 s", sum.failed, sum.all, window_s),
                 first->first * ns_per_s,
                 {},
                 true,
                 "state:aborted"}};
    }

  private:
    static constexpr std::int64_t ns_per_s = 1'000'000'000, window_s = 15;
    static constexpr std::uint64_t failures_min = 10;
    struct Second {
        std::uint64_t all = 0, failed = 0;
    };
    std::map<std::int64_t, Second> m_seconds;
    std::int64_t m_explained_hlc = 0;
};

}  // namespace indoubt::rules
