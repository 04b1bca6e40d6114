// SPDX-License-Identifier: GPL-3.0-or-later
// Payments whose BEGIN is in no log. Most protocols let a manager write it in its own time, and ask the branches meanwhile. If it crashes
// before that record is on disk, only their logs tell of the payment, which may even have been committed since. The search index follows
// what was begun, so these payments are found here.
#pragma once
#include <functional>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "events/event.h"
#include "events/search_terms.h"
#include "storage/tables/archive.h"

namespace indoubt::storage {

// Payments that this log names and that a manager began in one of its lives before `life`, later than the last one of that life in
// `last_begun`. At most `most`, the newest first. What a crash takes of a log is its end: so the manager's own log has no BEGIN of them.
base::Result<std::vector<base::Xid>> named_behind(Connection& connection, base::NodeId manager, base::Incarnation life,
                                                  std::span<const base::Xid> last_begun, std::size_t most);

// Those that were found, with their texts. They are few: whoever searches looks at each.
class LostBegins {
  public:
    bool has(const base::Xid& xid) const { return m_payments.contains(xid); }
    void add(const base::Xid& xid, std::span<const events::Event> records);  // that a log has of it
    FoundPayments search(const events::SearchTerms& terms, const base::Xid& before, std::size_t most) const;

  private:
    struct Payment {
        std::int64_t begun_ns = 0;
        std::string searched;  // empty: none of those records says what was to be paid
    };
    std::map<base::Xid, Payment, std::greater<>> m_payments;
};

}  // namespace indoubt::storage
