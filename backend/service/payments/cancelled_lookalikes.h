// SPDX-License-Identifier: GPL-3.0-or-later
// The cancelled payments that rows of a file could repeat. An edited file gives its rows other keys, so the keys alone cannot tell.
// Thread-safe. It reads the history when there are new cancellations, so call it on a worker.
#pragma once
#include <mutex>
#include <span>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "service/host/host.h"

namespace indoubt::operators {

class CancelledLookalikes {
  public:
    // Those with the accounts and the amount of one of the rows. They look like scheduled payments that were withdrawn.
    Result<std::vector<events::EarlierPayment>> like(Host& host, std::span<const events::Likeness> rows);

  private:
    Result<> refresh(Host& host);

    std::mutex m_mutex;
    std::uint64_t m_version = 0;
    std::unordered_set<std::string> m_keys;                                   // those that have been looked up
    std::unordered_multimap<std::string, events::EarlierPayment> m_by_money;  // by Likeness::money
};

}  // namespace indoubt::operators
