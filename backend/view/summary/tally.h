// SPDX-License-Identifier: GPL-3.0-or-later
// The totals of a set of payments, and their decisions and latencies by second. Its size does not depend on the number of payments.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "view/summary/day_summary.h"

namespace indoubt::summary {

inline constexpr std::int64_t ns_per_second = 1'000'000'000;

struct Bin {
    std::int64_t us = 0;  // its upper bound, with two significant digits
    std::uint64_t count = 0;
};

struct Second {
    std::int64_t second = 0;  // since 1970
    std::uint64_t committed = 0, aborted = 0;
    std::int64_t first_commit_hlc = 0, last_commit_hlc = 0;
    std::int64_t longest_us = 0;  // of the commits that ended at all participants in this second
    std::vector<Bin> latency = {};
};

// The latencies of many seconds.
struct Histogram {
    std::map<std::int64_t, std::uint64_t> bins;
    std::int64_t longest_us = 0;

    void add(const Second& second);
    void add(const Histogram& other);
    std::uint64_t count() const;
    std::int64_t percentile(std::uint64_t percent) const;  // -1: it is empty
};

// The payments that one user submitted. Rows of a file and scheduled payments do not count, because their actions are other records.
struct Submitter {
    std::string user;
    std::int64_t first_hlc = 0;
    std::string first_reference = {};
    std::uint64_t committed = 0, aborted = 0, open = 0;

    std::uint64_t payments() const { return committed + aborted + open; }
};
void add_submitter(std::vector<Submitter>& submitters, const Submitter& added);  // keeps one entry per user, ordered by name

struct Tally {
    std::vector<Total> totals;
    std::vector<Submitter> submitters;
    std::vector<Group> groups;
    std::vector<StatusVolumes> payments;                   // the only member that requests count in
    std::vector<RiskTotal> risk;                           // see add_started()
    std::vector<Second> seconds;                           // ascending
    std::int64_t first_begun_hlc = 0, last_ended_hlc = 0;  // an open payment ends at the largest time

    void add(const view::Transaction& payment);
};

Figure& figure_in(std::vector<Total>& totals, const Total& like);  // of the total with the same result and reason
std::int64_t committed_hlc(const view::Transaction& payment);      // when that was decided; 0: it was not, or not yet
std::int64_t end_of(const view::Transaction& payment);             // the largest time while it is open

}  // namespace indoubt::summary
