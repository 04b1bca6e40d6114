// SPDX-License-Identifier: GPL-3.0-or-later
// Forced outcomes: their consequences, and how long they remained unresolved, according to the payments' own records.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "view/summary/past_cause.h"
#include "view/summary/runs.h"

namespace indoubt::summary {

bool was_forced(const view::Transaction& payment);  // regardless of the consequence
void add_forced(Forced& forced, const view::Transaction& payment);

class ForcedCauses {
  public:
    // True if a forced outcome of the payment was unresolved during the range.
    bool add(const view::Transaction& payment, std::vector<events::Event> records, Span span, std::int64_t now_hlc);
    std::vector<CauseTotal> causes(const view::View& nodes) const;  // `nodes` provides the names

  private:
    struct Standing {
        view::Cause cause;
        Figure counted = {};
        std::set<base::NodeId> nodes = {};
        void merge(const Standing& later) {
            counted.add(later.counted);
            nodes.insert(later.nodes.begin(), later.nodes.end());
        }
    };
    std::map<std::string, Runs<Standing>> m_places;
};

}  // namespace indoubt::summary
