// SPDX-License-Identifier: GPL-3.0-or-later
// All payments of a stretch of time, as they stand now. Every number and chart of a report is counted from them, so that they agree and a
// longer stretch never has fewer.
#pragma once
#include "base/text.h"
#include "client/report/words.h"

namespace indoubt::report {

struct Paid {
    std::vector<view::TransactionPtr> begun;   // that began in it, newest first
    std::vector<view::TransactionPtr> before;  // that were open when it began
    std::int64_t since_hlc = 0;                // all that began from here on are there: its begin, or later if there were too many
    bool complete = true;                      // false: `begun` may lack payments
    std::vector<Text> missing;                 // a sentence each: what could not be read
};

// `open_before`: payments that were open when it began, and others to look up.
base::Result<Paid> paid_in(client::OperatorClient& client, Span span, const std::vector<view::TransactionPtr>& open_before,
                           const Reader& reader);

// Those that began in it and took longer than a payment may.
base::Result<std::vector<view::TransactionPtr>> late_between(client::OperatorClient& client, Span span);

std::int64_t committed_hlc(const view::Transaction& payment);  // when that was decided; 0: it was not, or not yet

// When payments were decided, and what they took, as the view has it of payments that it sees (view::View::flow).
std::vector<view::FlowBucket> flow_of(const Paid& paid);

}  // namespace indoubt::report
