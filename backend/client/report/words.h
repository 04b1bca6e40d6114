// SPDX-License-Identifier: GPL-3.0-or-later
// How reports write times, money and people. A report is read on other days and in other places: each time has its date and its offset.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "client/api/operator_client.h"
#include "client/report/report.h"
#include "view/fold/written_time.h"

namespace indoubt::report {

using base::verbatim;

// Of whoever asks for a report.
struct Reader {
    std::int64_t now_hlc = 0;  // what time it is in the cluster
    view::Zone zone = nullptr;
    std::string name = {};
    bool unmasked = false;  // may read account numbers in full, and has had that recorded
};

using summary::Span;
using summary::Step;
using view::time_text;
// Without the day and the offset that it shares with a time which the reader has before them.
std::string time_beside(std::int64_t utc_ns, std::int64_t known_ns, view::Zone zone);
std::string span_text(Span span, view::Zone zone);   // "2026-11-20 09:02:10 - 09:15:30 +01:00"
std::string count_text(std::uint64_t count);         // "5,569"
std::string amounts_text(const events::Sums& sums);  // "119.40 EUR + 100 JPY"
std::string joined(const std::vector<std::string>& parts, const std::string& between);
std::string account_text(std::string_view account, const Reader& reader);
std::string party_text(const events::Party& party, const Reader& reader);  // "Mara Lindholm, DE37 .. 1108, HAFBDEH0XXX"
std::string party_name(const events::Party& party, const Reader& reader);  // "Mara Lindholm"
Text state_text(const view::Transaction& transaction);                     // "in doubt", "committed, damage of 120.00 EUR"
// Of which cluster, when and for whom it was made.
void add_reader(Report& report, const view::View& view, const Reader& reader, bool has_accounts = true);
void add_sentences(std::vector<Fact>& facts, Text name, const std::vector<Text>& sentences);  // the name stands beside the first
Report report_of(const Text& title, Span span, const Reader& reader);                         // with its subject, begin and end
Text name_in(const view::View& view, base::NodeId node);                                      // "B (Banque du Lac)"
// A sentence for each node that did not answer.
std::vector<Text> not_reached(const client::Coverages& coverage, view::Zone zone);

// Appends the node changes and faults that happened while the transaction was open.
void add_steps_of_nodes(std::vector<Step>& steps, const std::vector<events::Event>& marks, const view::Transaction& t,
                        const Reader& reader);
// In their order. `known_ns`: time_beside, here and below.
Table steps_table(std::vector<Step> steps, const view::View& view, std::int64_t known_ns, const Reader& reader);
Table steps_table(const summary::RangeSummary& range, const view::View& view, std::int64_t known_ns, const Reader& reader);

// Oldest first. `with_payment`: what each was about stands beside it; `databases`: that is no payment.
Table orders_table(const summary::Actions& actions, std::int64_t known_ns, const Reader& reader, bool with_payment, bool databases = false);
Table orders_table(const client::OrderList& found, std::int64_t known_ns, const Reader& reader);  // of one payment

}  // namespace indoubt::report
