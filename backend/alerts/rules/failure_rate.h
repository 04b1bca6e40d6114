// SPDX-License-Identifier: GPL-3.0-or-later
// Notices that many payments fail for reasons of the cluster, such as timeouts. A lack of funds or an operator's rollback is no failure.
// One thread at a time.
#pragma once
#include <algorithm>
#include <map>

#include "alerts/rules/findings.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::rules {

class FailureRate {
  public:
    using Nodes = std::vector<base::NodeId>;

    void add(const view::Transaction& finished) {
        const bool failed =
            view::ended_unpaid(finished) && view::is_failure(finished.refusal) && finished.refusal != events::Refusal::operator_order;
        if (!failed) return void(++m_seconds[finished.ended_hlc / ns_per_s].others);
        Nodes nodes{finished.xid.coordinator};
        for (const view::Branch& branch : finished.branches) nodes.push_back(branch.node);
        add_failures(nodes, finished.begun_hlc, finished.ended_hlc, 1);
    }
    void add_rejected(base::NodeId coordinator, std::int64_t hlc, std::uint64_t payments) {
        add_failures({coordinator}, hlc, hlc, payments);
    }

    // Another alert explains the failures of the payments that involve all these nodes and have begun so far.
    void explained(const Nodes& nodes, std::int64_t now_hlc) {
        m_explained_hlc[nodes] = now_hlc;
        for (auto& [time, second] : m_seconds) std::erase_if(second.failed, [&](const auto& one) { return involves(one.first, nodes); });
    }

    Findings findings(std::int64_t now_hlc) {
        m_seconds.erase(m_seconds.begin(), m_seconds.lower_bound(now_hlc / ns_per_s - window_s));
        std::uint64_t failed = 0, others = 0;
        std::int64_t first_s = 0;
        for (const auto& [time, second] : m_seconds) {
            if (failed == 0) first_s = time;
            others += second.others;
            for (const auto& [nodes, payments] : second.failed) failed += payments;
        }
        if (failed < failures_min || failed * 5 < failed + others) return {};
        const Text text = msg("%1 of %2 payments failed within %3 s", failed, failed + others, window_s);
        return {{checks::failing_commits, whole_cluster, text, first_s * ns_per_s, {}, true, "is:refused"}};
    }

  private:
    static constexpr std::int64_t ns_per_s = 1'000'000'000, window_s = 15;
    static constexpr std::uint64_t failures_min = 10;
    struct Second {
        std::uint64_t others = 0;
        std::map<Nodes, std::uint64_t> failed;
    };

    static bool involves(const Nodes& payment, const Nodes& nodes) {
        return std::ranges::all_of(nodes, [&](base::NodeId node) { return std::ranges::count(payment, node) > 0; });
    }
    void add_failures(const Nodes& nodes, std::int64_t begun_hlc, std::int64_t ended_hlc, std::uint64_t payments) {
        // A payment may time out long after the repair.
        const auto explains = [&](const auto& one) { return begun_hlc < one.second && involves(nodes, one.first); };
        if (std::ranges::none_of(m_explained_hlc, explains)) m_seconds[ended_hlc / ns_per_s].failed[nodes] += payments;
    }

    std::map<std::int64_t, Second> m_seconds;
    std::map<Nodes, std::int64_t> m_explained_hlc;
};

}  // namespace indoubt::rules
