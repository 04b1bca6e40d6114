// SPDX-License-Identifier: GPL-3.0-or-later
// The language of all lists for payments that wait for their day: `state:` takes the words that such a payment has (waiting, started,
// refused, withdrawn, expired), everything else asks of it as of the payment that it will be. A value; any thread.
#pragma once
#include <string>
#include <vector>

#include "base/result.h"
#include "view/filter/filter.h"
#include "view/fold/view.h"

namespace indoubt::view {

class ScheduledFilter {
  public:
    static base::Result<ScheduledFilter> parse(std::string text);
    bool matches(const ScheduledRow& row, const FilterContext& context) const;

  private:
    std::vector<events::ParkedEnd> m_states;  // none: all
    bool m_held = false;
    Filter m_rest;
};

}  // namespace indoubt::view
