// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the payments that only the logs of branches tell of (storage/search/lost_begins.h). There are others when a manager has lost the
// end of its log again, or when a node can be read that could not: until then they are kept. From any thread; it may wait for a disk.
#pragma once
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <vector>

#include "cluster/node/members.h"
#include "storage/search/lost_begins.h"

namespace indoubt::cluster {

class BranchSearch {
  public:
    using Clock = std::chrono::steady_clock;
    using Stop = std::function<bool()>;
    explicit BranchSearch(const Members& members) : m_members(members) {}
    // As a log answers. For indexes that are behind it waits until that time, or until `stop` says true.
    storage::FoundPayments search(const events::SearchTerms& terms, const base::Xid& before, std::size_t most, Clock::time_point until,
                                  const Stop& stop);

  private:
    struct Asked {
        base::NodeId node;
        base::Incarnation incarnation = 0;  // 0: it is not up
        std::shared_ptr<Life> life = nullptr;
    };
    static bool is_far_behind(const std::vector<Asked>& nodes);
    // With m_mutex. False: not all that is there has been read yet.
    bool look(const std::vector<Asked>& nodes, Clock::time_point until, const Stop& stop);
    bool look_for(const Asked& manager, const std::vector<Asked>& nodes, const Stop& stop);

    const Members& m_members;
    std::timed_mutex m_mutex;
    std::vector<base::Incarnation> m_lives;                  // of all nodes, when they were asked
    Clock::time_point m_again;                               // what was on its way when a manager ended is written a moment later
    std::map<base::NodeId, std::vector<base::Xid>> m_begun;  // by managers: the last payment of each life
    storage::LostBegins m_lost;
    bool m_read = false;   // all that can be
    bool m_whole = false;  // and that is all there is
};

}  // namespace indoubt::cluster
