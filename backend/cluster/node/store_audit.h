// SPDX-License-Identifier: GPL-3.0-or-later
// Looks up every commit of the log since the pruning point in the store. It works page by page, so other calls can run in between.
//
// Pruning removes the oldest ids first, and only those that are at least a day old. A missing commit is therefore a *gap* if the store has
// an older one, or if it is recent and the store is another incarnation than at the last audit. Any other moves the pruning point.
#pragma once
#include <map>
#include <set>

#include "cluster/node/store_claim.h"
#include "cluster/node/store_comparison.h"

namespace indoubt::cluster {

// The store has this id if a repair has stored the booking out of order, so that it outlives newer ones.
std::string repair_mark_of(const std::string& booking_id);

// An operator has accepted the loss of this one booking.
std::string waiver_of(const std::string& booking_id);

class StoreAudit {
  public:
    struct Scope {
        adapter::BranchIds ids;
        std::function<base::Result<std::vector<events::Event>>(std::uint64_t from_lsn, std::size_t most)> read_log;
        LookUp look_up;
        LogPoint pruned;
        std::uint64_t last_lsn = 0;
        std::int64_t now_ns = 0;
        bool replaced = false;  // The store is another incarnation than at the last audit.
    };
    struct Findings {
        std::vector<LoggedBooking> gaps = {};  // oldest first
        LogPoint pruned = {};
        std::int64_t accepted_hlc = 0;  // An operator has accepted the gaps up to this time.
        std::uint64_t audited = 0, waived = 0;
    };

    explicit StoreAudit(Scope scope) : m_scope(std::move(scope)) { begin(); }
    void step();  // It blocks.
    bool is_done() const { return !m_result || m_next_lsn > m_scope.last_lsn; }
    const base::Result<Findings>& result() const { return m_result; }

  private:
    struct Prepared : LogPoint {
        events::PaymentPtr payment;
    };
    struct Booked {
        LoggedBooking booking;
        Prepared prepared;
        std::string id;
    };
    void begin();
    base::Result<> audit_page();
    std::vector<Booked> bookings_in(const std::vector<events::Event>& page);
    base::Result<std::set<std::string>> present_among(const StoreIds& ids) const;
    base::Result<> note_present(const Booked& one);
    void note_missing(const Booked& one, const std::set<std::string>& marks);
    base::Result<> confirm_gaps();

    Scope m_scope;
    base::Result<Findings> m_result = Findings();
    std::uint64_t m_next_lsn = 1;
    int m_restarts = 0;
    std::map<std::string, std::vector<std::size_t>> m_gaps_by_account;  // until the account has a later commit
    std::map<base::Xid, Prepared> m_open;                               // the branches whose outcome has not been read
    std::optional<Booked> m_oldest;  // the first commit that the store has, and that pruning would remove in its turn
};

}  // namespace indoubt::cluster
