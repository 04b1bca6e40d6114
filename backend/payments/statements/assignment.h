// SPDX-License-Identifier: GPL-3.0-or-later
// Assigns items of one side to items of the other, the best evidence first. An item is compared with a bounded number of others, which
// share its rarest keys, so thousands of equal amounts do not make the work quadratic.
#pragma once
#include <functional>

#include "payments/statements/evidence.h"

namespace indoubt::statements {

using Items = std::vector<Item>;
using Keys = std::vector<std::uint64_t>;

struct Pass {
    std::function<Keys(const Item&)> keys;
    std::function<std::optional<Evidence>(const Item& stated, const Item& posted)> weigh;
    bool any_day = false;       // otherwise, the days differ by at most days_apart_max
    bool equal_counts = false;  // ignores a key unless both sides have equally many unused items with it
};

struct Assigned {
    std::size_t stated, posted;
    Evidence evidence;
};

// Marks the assigned items as used. Among equally good ones, the earliest is taken.
std::vector<Assigned> assign(Items& stated, Items& posted, const Pass& pass);

// Marks a pair as ambiguous if its entry fits a posting to another counterparty at least as well, even one that is already used.
void mark_ambiguous(Items& stated, Items& posted, const Pass& pass, std::vector<Assigned>& pairs);

}  // namespace indoubt::statements
