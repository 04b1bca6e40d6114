// SPDX-License-Identifier: GPL-3.0-or-later
// Sums of money in JSON. A sum that does not fit in 64 bits is null, so that no script reads a wrong number.
#pragma once
#include <cstdint>

#include "base/wide_sum.h"
#include "cli/common/context.h"

namespace indoubt::cli {

inline Json wide_sum_json(base::WideSum sum) {
    const auto minor = base::narrowed(sum);
    return minor ? Json(*minor) : Json();
}

inline Json total_json(std::int64_t total) { return base::is_saturated(total) ? Json() : Json(total); }

}  // namespace indoubt::cli
