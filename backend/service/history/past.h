// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that only the logs still know: their records, folded by the same view as everything else. On a worker. Internal to operator.
#pragma once
#include <chrono>
#include <functional>
#include <string>
#include <vector>

#include "base/text.h"
#include "service/host/host.h"
#include "view/filter/filter.h"
#include "view/fold/written_time.h"

namespace indoubt::operators {

struct PastTransaction {
    view::TransactionPtr transaction;  // null: no log that can be reached knows it
    bool complete = true;              // all of them could be asked
    std::vector<NodeId> missing;       // else: whose could not
};
PastTransaction past_transaction(Host& host, const Xid& xid, bool wait = true);
Text names_of(const std::vector<NodeId>& nodes);  // "A, B and C"
// Why a search is not complete: each node that is not up by its name.
Text whose_log_is_missing(const Host& host);
// "No such payment" would be a claim about logs that were not asked.
base::Error not_all_asked(const Host& host);
base::Error unknown_payment(const Xid& xid);
std::string utc_second(std::int64_t hlc);  // "2026-11-20 08:15:30 UTC"

// The client writes times as instants, so the zone is only a default.
inline view::FilterContext filter_context(const view::View* view, std::int64_t now_hlc) { return {view, now_hlc, view::local_zone, {}}; }

// How long somebody waits who searches. `given_up`: he has gone, and the rest need not be looked for.
using GivenUp = std::function<bool()>;
struct Patience {
    std::chrono::steady_clock::time_point until;
    GivenUp given_up = {};
    bool hurried = false;              // somebody types: what is not ready is not waited for
    bool over() const { return std::chrono::steady_clock::now() >= until || (given_up && given_up()); }
};

// At most `limit` payments that match, newest first, of those that neither the view has nor `told`, a copy of it from which others were told
// before. Where it ends for want of patience, whoever asked may ask on.
struct PastMatches {
    std::vector<view::TransactionPtr> found;
    bool complete = true;              // every log could be asked
    bool unread = false;               // one could not, or not be read to its end: indexed_hlc does not say what is missing
    std::vector<Xid> left;             // the logs go on below these, one for each manager that has begun payments; none: that was all
    std::int64_t looked_back_hlc = 0;  // the logs were searched back to this time; 0: not yet
    std::int64_t indexed_hlc = 0;      // payments that began later cannot be found yet; 0: all can

    void keep(std::size_t count);  // the others are for the next page
};
// `before`: what the page before has `left`, or past_places(); none: from the newest.
PastMatches past_matches(Host& host, const view::View& delivered, const view::Filter& filter, std::size_t limit, const std::vector<Xid>& before,
                         const Patience& patience);

// Everything with a lower number than this payment has; empty: everything.
std::vector<Xid> past_places(const events::ClusterShape& shape, const Xid& below = {});

// Payments of which a text is `text`, in whatever spelling; if there is none, one that begins with it, or holds it. At most `most`, newest first.
struct PastNamed {
    std::vector<Xid> xids;
    bool complete = true;
};
PastNamed past_named(Host& host, const std::string& text, std::size_t most, const GivenUp& given_up = {});

// Payments whose XID begins and ends so, both in small letters, and that are not among `known`. At most `most`.
struct XidEnds {
    std::string head, tail;
};
PastNamed past_with_ends(Host& host, const XidEnds& ends, const std::vector<Xid>& known, std::size_t most, const GivenUp& given_up = {});

}  // namespace indoubt::operators
