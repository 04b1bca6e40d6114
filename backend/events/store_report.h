// SPDX-License-Identifier: GPL-3.0-or-later
// How the store of a participant's external accounts compares with the participant's log, and what an operator does about it (store.proto).
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "base/visited.h"
#include "events/payment.h"

namespace indoubt::events {

inline constexpr std::size_t store_page_entries = 200;

enum class StoreState : std::uint8_t {
    unknown,    // It cannot be compared now.
    in_step,    // It has every commit of the log.
    unchecked,  // The service does not implement the comparison.
    foreign,    // Nothing shows that it belongs to this participant.
    behind,     // It has lost commits.
    ahead,      // It has commits that this copy of the log does not know.
};

// A booking that only one side has.
struct StoreEntry {
    std::string id;
    Xid xid = {};
    std::int64_t hlc = 0;          // when it was booked; 0: unknown
    PaymentPtr payment = nullptr;  // with the legs to book; it may be null if the store is ahead
    bool may_be_included = false;  // A restore may have replayed a later balance of one of its accounts.
};

template <class V>
constexpr void visit_fields(V& v, base::In<V, StoreEntry>& x) {
    v.text(1, "id", x.id);
    v.part(2, "xid", x.xid);
    v.fixed(3, "hlc", x.hlc);
    v.shared(4, "payment", x.payment);
    v.flag(5, "may_be_included", x.may_be_included);
}

struct StoreReport {
    StoreState state = StoreState::unknown;
    Text text = {};
    std::uint64_t total = 0;
    std::vector<StoreEntry> entries = {};  // one page, in the order in which they must be booked
    std::string server = {};               // the one that was reached
    std::uint64_t audited = 0;             // how many commits of the log were looked up
    std::int64_t pruned_hlc = 0;           // Commits up to this time count as pruned or accepted. 0: there are none.
};

template <class V>
constexpr void visit_fields(V& v, base::In<V, StoreReport>& x) {
    v.word(1, "state", x.state, static_cast<int>(StoreState::ahead));
    v.text(2, "text", x.text);
    v.ids(3, "text_ids", x.text);
    v.number(4, "total", x.total);
    v.list(5, "entries", x.entries, store_page_entries);
    v.text(7, "server", x.server);
    v.number(8, "audited", x.audited);
    v.fixed(9, "pruned_hlc", x.pruned_hlc);
}

// Asks for a report, after a repair if it names one.
struct StoreRequest {
    std::uint64_t request = 0;
    std::uint64_t offset = 0;                       // of the page
    std::vector<std::string> book = {}, skip = {};  // missing ids. The repair ends at the first one that neither list has.
    StoreState accept = StoreState::unknown;        // The store is used as it is, if it is in this state...
    std::uint64_t accept_total = 0;                 // ...and differs by this many entries.
    std::vector<std::string> confirmed = {};        // ids to book although a balance may include them
};

inline base::Error unconfirmed_bookings(std::ptrdiff_t count) {
    return base::failed_precondition(
        msg("later balances may already include %1 of these payments; check each one, and choose to book or skip it", count));
}

template <class V>
constexpr void visit_fields(V& v, base::In<V, StoreRequest>& x) {
    v.number(1, "offset", x.offset);
    v.texts(2, "book", x.book);
    v.texts(3, "skip", x.skip);
    v.word(4, "accept", x.accept, static_cast<int>(StoreState::ahead));
    v.number(5, "accept_total", x.accept_total);
    v.texts(6, "confirmed", x.confirmed);
}

}  // namespace indoubt::events
