// SPDX-License-Identifier: GPL-3.0-or-later
// What a filter asks of payments that are over and that only a log still knows: how to look for candidates. A candidate still has
// to be folded and matched.
#pragma once
#include "events/search_terms.h"
#include "view/filter/filter.h"

namespace indoubt::view {

struct ArchiveQuery {
    bool finished = true;       // false: only payments that are still open can match
    events::SearchTerms terms;  // every match fits them
    std::string xid;            // every match has this one, as it was written; empty: the filter names none
};
// `context`: now, and the zone of whoever asks.
ArchiveQuery archive_query(const Filter& filter, const FilterContext& context);

}  // namespace indoubt::view
