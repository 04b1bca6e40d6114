// SPDX-License-Identifier: GPL-3.0-or-later
// A payment that is over, and of which only people have something left to do: to look at it again, or to tell its customer. It stays known
// until they have. Nobody has to, so there is a bound: of more than so many the one that began first is let go.
#pragma once
#include "view/fold/transaction.h"

namespace indoubt::view {

inline constexpr std::size_t awaited_most = 10'000;

inline bool waits_for_a_person(const Transaction& payment) { return !payment.open() && (payment.look_again_ns != 0 || payment.to_tell()); }

}  // namespace indoubt::view
