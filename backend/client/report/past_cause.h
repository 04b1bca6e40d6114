// SPDX-License-Identifier: GPL-3.0-or-later
// Something that was wrong, with its own begin and end: they are the same whatever stretch of time a report is about.
#pragma once
#include <vector>

#include "base/text.h"
#include "view/fold/view.h"

namespace indoubt::report {

struct PastCause {
    view::Cause cause;
    Text text;
    std::int64_t since_hlc = 0, until_hlc = 0;  // until 0: it lasts
    std::vector<base::Xid> payments;            // that waited for it
    events::Sums money = {};                    // of those payments

    bool meets(std::int64_t from_hlc, std::int64_t to_hlc) const {
        return since_hlc <= to_hlc && (until_hlc == 0 || until_hlc >= from_hlc);
    }
};

}  // namespace indoubt::report
