// SPDX-License-Identifier: GPL-3.0-or-later
// The figures of the daily report, in plain values. The message DaySummary in summary.proto describes each member.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "view/summary/range_summary.h"

namespace indoubt::summary {

struct Volume {
    Sum sum = {};
    std::uint64_t count = 0;
};
using Volumes = std::vector<Volume>;  // ordered by currency
void add(Volumes& volumes, const Volume& added);
void add(Volumes& volumes, const Volumes& added);
Volume volume_of(const view::Transaction& payment);
Volume volume_in(const Volumes& volumes, base::Currency currency);
Figure figure_of(const Volumes& volumes);

struct Group {
    std::string type;
    base::NodeId payer_node = {}, payee_node = {};
    events::Outcome outcome = events::Outcome::none;
    events::Refusal refusal = events::Refusal::none;
    Volumes volumes = {};
    bool dismissed = false;  // as in Total

    bool clearing() const;  // these payments fund, close or settle clearing windows
};
void add(std::vector<Group>& groups, const Group& added);

// Payments, each counted once however many attempts it had. Those that close or settle clearing windows are left out.
struct StatusVolumes {
    view::PaymentStatus status = view::PaymentStatus::none;
    Volumes volumes = {};
};
void add(std::vector<StatusVolumes>& totals, const StatusVolumes& added);

struct Latency {
    std::uint64_t count = 0;
    std::int64_t p50_us = 0, p99_us = 0, longest_us = 0;
    std::uint64_t slow = 0;
};

struct Hour {
    Volumes committed;
    Latency latency;
};

struct Stuck {
    std::string state;
    Volumes volumes;
};

enum class RiskResult : std::uint8_t {
    accepted,
    rejected,
    in_review,
    released,
    rejected_in_review,
    expired,
    cancelled,
    marked_fraud,
    shadow_review,
    shadow_reject,
    not_evaluated,
};

struct RiskTotal {
    std::string rule;
    RiskResult result = RiskResult::accepted;
    Volumes volumes = {};
    bool shadow = false;
};
void add(std::vector<RiskTotal>& totals, const RiskTotal& added);
// Counts a payment that has an assessment, once for all rules and once for each rule that matched.
void add_assessed(std::vector<RiskTotal>& totals, const view::Transaction& payment, RiskResult result);
// Counts a payment that has started. Of a released one only the label counts, because its review supplies the rest.
void add_started(std::vector<RiskTotal>& totals, const view::Transaction& payment);
std::uint64_t count_selected(const std::vector<RiskTotal>& totals, const RiskSelection& selection);

struct AssessedPayment {
    std::int64_t hlc = 0;
    base::Xid xid = {};
    std::string reference = {};
    events::Party debtor = {}, creditor = {};
    base::Amount amount = {};
    events::Assessment assessment = {};
};

struct DaySummary {
    std::vector<Group> groups;
    std::vector<Hour> hours;
    Latency latency;
    std::vector<Stuck> stuck;
    Sums on_hold;
    std::int64_t oldest_stuck_hlc = 0;
    Volumes damaged;
    std::vector<RiskTotal> risk;
    std::int64_t review_median_ns = 0, review_longest_ns = 0;
    std::vector<AssessedPayment> listed;
    std::vector<StatusVolumes> payments;
};

}  // namespace indoubt::summary
