// SPDX-License-Identifier: GPL-3.0-or-later
// What was wrong in a stretch of time, and which payments waited for it. What broke has its times in the history, and everything else is
// derived from payments and orders: so a cause has the same begin and end in every report that it is in, and only payments are counted for
// the stretch alone: each beside all that held it up in that time.
#pragma once
#include "base/text.h"
#include "client/report/paid.h"
#include "client/report/past_cause.h"
#include "client/report/reading.h"

namespace indoubt::report {

struct Waited {
    std::vector<PastCause> causes;               // as they began
    std::vector<view::TransactionPtr> payments;  // as they stand now: forced ones first, then open ones
    Paid paid;                                   // and all others of that time
    std::vector<Text> missing;                   // a sentence each: what could not be read
    std::size_t for_several = 0;                 // payments that waited for more than one cause
};

// What is known before any look into the logs.
struct AtOnce {
    client::HistorySpan history;
    client::OrderList orders;  // of that time
    view::View nodes;          // who they are
};

base::Result<Waited> waited_in(client::OperatorClient& client, const AtOnce& known, Span span, const Reader& reader,
                               const Reading& reading);

}  // namespace indoubt::report
