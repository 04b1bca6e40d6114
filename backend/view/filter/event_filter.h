// SPDX-License-Identifier: GPL-3.0-or-later
// The filter language over a stream of events: terms about a payment need what came before, so events are kept while a filter is set.
#pragma once
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "view/filter/filter.h"
#include "view/store/history.h"

namespace indoubt::view {

class EventFilter {
  public:
    static base::Result<EventFilter> parse(const std::string& text, std::string actor);
    void set_present(std::int64_t hlc) { m_present_hlc = hlc; }  // since: counts back from then, unless an event is newer
    // Those of the batch that match, in their order.
    std::vector<events::Event> select(std::vector<events::Event>&& batch);

  private:
    static constexpr std::size_t kEventsMost = 1'000'000;  // then it starts to remember afresh
    Filter m_filter;
    std::string m_actor;
    std::int64_t m_present_hlc = 0;
    std::unique_ptr<History> m_history;
    std::map<std::pair<Xid, NodeId>, events::EventRef> m_vote_records;  // the PREPARED and REFUSED records that were selected
};

}  // namespace indoubt::view
