// SPDX-License-Identifier: GPL-3.0-or-later
// Lookups of payments that the hub may no longer have, in the logs and in the read model. On a worker.
#pragma once
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "base/text.h"
#include "service/history/payment_history.h"
#include "service/host/host.h"
#include "view/filter/filter.h"
#include "view/fold/view.h"
#include "view/fold/written_time.h"

namespace indoubt::operators {

struct PastTransaction {
    view::TransactionPtr transaction;  // null: no log that can be reached knows it
    bool complete = true;              // all of them could be asked
    std::vector<NodeId> missing;       // else: whose could not
};
PastTransaction past_transaction(Host& host, const Xid& xid, bool wait = true);
// The whole payment, even if the hub has only its latest events, such as a note. The logs are read only if the read model cannot tell.
PastTransaction find_payment(Host& host, const Xid& xid);
// An account's opening is in the log's first records. Without this event, a fold of later ones would pass over what was booked on it.
events::Event assumed_opening(const view::AccountRow& row);

// A view with the postings and payments of one page of Host::past_account().
view::View fold_account(const view::AccountRow& row, const Host::Past& past);
Text names_of(const std::vector<NodeId>& nodes);  // "A, B and C"
// Why a search is not complete: each node that is not up by its name.
Text whose_log_is_missing(const Host& host);
// "No such payment" would be a claim about logs that were not asked.
base::Error not_all_asked(const Host& host);
base::Error unknown_payment(const Xid& xid);
std::string utc_second(std::int64_t hlc);  // "2026-11-20 08:15:30 UTC"

// The client writes times as instants, so the zone is only a default.
inline view::FilterContext filter_context(const view::View* view, std::int64_t now_hlc) { return {view, now_hlc, view::local_zone, {}}; }

using GivenUp = read_model::Cancelled;  // the caller no longer waits for the answer

// Visits the matches in the whole history, newest first, until `visit` returns false. An error means that matches may have been missed.
// Unless `banks` is empty, only matches that move money at one of them count as missed. `visit` may add to that set.
Result<> search_history(Host& host, const view::Filter& filter, const GivenUp& given_up, const read_model::VisitPayment& visit,
                        const std::set<NodeId>& banks = {});

}  // namespace indoubt::operators
