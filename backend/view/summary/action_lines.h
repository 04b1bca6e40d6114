// SPDX-License-Identifier: GPL-3.0-or-later
// Condenses the records of operator actions into the lines of "Who did what". An action is logged at each branch of its payment, and a bulk
// action for each of its payments, but either is one line. Pure; any thread.
#pragma once
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "view/summary/range_summary.h"
#include "view/summary/tally.h"

namespace indoubt::summary {

class ActionLines {
  public:
    void add(const view::GivenOrder& order);  // newest first
    // `submitters`: a line for each, in place of submissions that were not added. The caller sets `records`.
    Actions result(const std::vector<Submitter>& submitters = {}) const;

  private:
    struct Group {
        view::GivenOrder first;
        std::uint64_t payments = 0;
        // The records of one payment are close in time, so a group without the key of a bulk action forgets its payments again.
        std::set<base::Xid> seen = {}, seen_before = {};
        std::int64_t seen_since_hlc = 0;
        std::uint64_t rejected = 0;  // of a rejected bulk action, whose records are rate-limited
        std::map<Text, std::uint64_t> results = {};
        std::map<base::Xid, view::GivenOrder> named = {};  // the first record of each of the first few payments
    };
    using Key = std::tuple<std::string, std::string, std::string, std::string, std::string>;

    std::deque<Group> m_groups;  // the newest ones
    std::map<Key, Group*> m_current;
    bool m_more = false;
};

}  // namespace indoubt::summary
