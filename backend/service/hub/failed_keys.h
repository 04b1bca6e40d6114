// SPDX-License-Identifier: GPL-3.0-or-later
// The first failed attempt of each of the newest idempotency keys that have one. Coordinators forget those keys. The hub adds what it
// folds, and the service adds the older ones from the payment history. Quick and thread-safe.
#pragma once
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>
#include <unordered_map>

#include "base/hash.h"
#include "view/fold/transaction.h"

namespace indoubt::operators {

class FailedKeys {
  public:
    static constexpr std::size_t remembered_min = 100'000;  // It keeps between this many keys and twice as many.

    void add(const view::Transaction& attempt);  // It ignores one that may have paid, or whose user is unknown.
    // The failed attempt with this key, if both its user and its payment differ from those of `payment`.
    std::optional<base::Xid> attempt_of_another_user(const events::Payment& payment) const;

  private:
    struct Attempt {
        base::Xid xid;
        std::int64_t begun_hlc = 0;
        std::size_t user_hash = 0;
        base::Digest128 payment_digest;
    };
    using ByKeyHash = std::unordered_map<std::size_t, Attempt>;

    mutable std::mutex m_mutex;
    ByKeyHash m_newer, m_older;  // No key is in both.
};

}  // namespace indoubt::operators
