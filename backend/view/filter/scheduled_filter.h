// SPDX-License-Identifier: GPL-3.0-or-later
// A filter on scheduled payments. `state:` has values of its own, and all other fields refer to the payment that will be made. It is a
// value, and may be used on any thread.
#pragma once
#include <string_view>

#include "base/result.h"
#include "view/filter/filter.h"
#include "view/fold/view.h"

namespace indoubt::view {

class ScheduledFilter {
  public:
    static base::Result<ScheduledFilter> parse(std::string_view text);
    bool matches(const ScheduledRow& row, const FilterContext& context) const;

  private:
    Filter m_filter;
};

}  // namespace indoubt::view
