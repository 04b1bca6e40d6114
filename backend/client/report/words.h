// SPDX-License-Identifier: GPL-3.0-or-later
// Formats times, amounts and parties for reports. Each time includes its date and UTC offset, because a report is read later and in other
// time zones.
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

// The user who requests a report.
struct Reader {
    std::int64_t now_hlc = 0;  // the cluster's current time
    view::Zone zone = nullptr;
    std::string name = {};
    bool unmasked = false;  // may see full account numbers, and this access has been logged
    // The console describes a payment by its status. Programs read the reports of `indoubtctl`, which keep the words of the protocol.
    bool statuses = false;
};

using summary::Span;
using summary::Step;
using view::time_text;
// Omits the date and the offset where they equal those of `known_ns`, a time that the report has already shown.
std::string time_beside(std::int64_t utc_ns, std::int64_t known_ns, view::Zone zone);
std::string span_text(Span span, view::Zone zone);   // "2026-11-20 09:02:10 - 09:15:30 +01:00"
std::string count_text(std::uint64_t count);         // "5,569"
std::string amounts_text(const events::Sums& sums);  // "119.40 EUR + 100 JPY"
std::string account_text(std::string_view account, const Reader& reader);
std::string party_text(const events::Party& party, const Reader& reader);     // "Mara Lindholm, DE37 .. 1108, HAFBDEH0XXX"
std::string party_name(const events::Party& party, const Reader& reader);     // "Mara Lindholm"
Text state_text(const view::Transaction& transaction, const Reader& reader);  // see summary::state_text()
// Adds the cluster, the creation time and the user to the report.
// Call it last, because it also masks the numbers that reasons, references and notes quote.
void add_reader(Report& report, const view::View& view, const Reader& reader, bool has_accounts = true,
                const events::Payment* payment = nullptr);
// only the first sentence is labelled with `name`
void add_sentences(std::vector<Fact>& facts, Text name, const std::vector<Text>& sentences);
Report report_of(const Text& title, Span span, const Reader& reader);  // with its subject, begin and end
Text name_in(const view::View& view, base::NodeId node);               // "B (Banque du Lac)"
// A sentence for each node that did not answer.
std::vector<Text> not_reached(const client::Coverages& coverage, view::Zone zone);

// Appends the node changes and faults that happened while the transaction was open.
void add_steps_of_nodes(std::vector<Step>& steps, const std::vector<events::Event>& marks, const view::Transaction& t,
                        const Reader& reader);
// In chronological order. Here and below, `known_ns` is as for time_beside().
Table steps_table(std::vector<Step> steps, const view::View& view, std::int64_t known_ns, const Reader& reader);
Table steps_table(const summary::RangeSummary& range, const view::View& view, std::int64_t known_ns, const Reader& reader);

// Oldest first. `with_payment` adds the subject of each action. `databases` means that the subjects are XA transactions, not payments.
Table orders_table(const summary::Actions& actions, std::int64_t known_ns, const Reader& reader, bool with_payment, bool databases = false);
Table orders_table(const client::OrderList& found, std::int64_t known_ns, const Reader& reader);  // of one payment

}  // namespace indoubt::report
