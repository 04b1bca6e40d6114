// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/words.h"

#include <algorithm>
#include <utility>

#include "base/strings.h"
#include "base/wide_sum.h"
#include "events/masked_text.h"
#include "events/notes.h"
#include "view/audit/order_result.h"
#include "view/summary/action_lines.h"
#include "view/summary/steps.h"
#include "view/summary/summarise.h"

namespace indoubt::report {

std::string time_beside(std::int64_t utc_ns, std::int64_t known_ns, view::Zone zone) {
    constexpr std::size_t day = 10, offset = 23;  // positions in the text
    std::string text = time_text(utc_ns, zone);
    const std::string known = time_text(known_ns, zone);
    if (text.empty() || known.empty()) return text;
    if (text.substr(offset) == known.substr(offset)) text.resize(offset);
    return text.substr(0, day) == known.substr(0, day) ? text.substr(day + 1) : text;
}

std::string span_text(Span span, view::Zone zone) {
    constexpr std::size_t day = 10, seconds = 19;  // lengths in characters
    const std::string from = time_text(span.from_hlc, zone), until = time_text(span.until_hlc, zone);
    const bool one_day = from.substr(0, day) == until.substr(0, day);
    return from.substr(0, seconds) + " - " + until.substr(one_day ? day + 1 : 0, one_day ? seconds - day - 1 : seconds) + until.substr(23);
}

std::string count_text(std::uint64_t count) { return base::decimal_text(static_cast<std::int64_t>(count), 0, true); }

std::string amounts_text(const events::Sums& sums) {
    return base::join(sums, " + ", [](const auto& sum) {
        const auto& [currency, minor] = sum;
        return base::total_text({minor, currency});
    });
}

std::string account_text(std::string_view account, const Reader& reader) {
    return reader.unmasked ? std::string(account) : events::mask_account(account);
}

std::string party_text(const events::Party& party, const Reader& reader) {
    return base::join({party.name, party.account.empty() ? "" : account_text(party.account, reader), party.bic}, ", ");
}

std::string party_name(const events::Party& party, const Reader& reader) {
    return party.name.empty() ? account_text(party.account, reader) : party.name;
}

Text state_text(const view::Transaction& t, const Reader& reader) {
    const std::string damage = amounts_text(t.damages());
    return reader.statuses ? summary::status_text(t, damage, reader.now_hlc) : summary::state_text(t, damage);
}

void add_reader(Report& report, const view::View& view, const Reader& reader, bool has_accounts, const events::Payment* payment) {
    report.facts.push_back({msg("cluster"), view.shape() ? events::stored_name(view.shape()->name) : Text()});
    report.facts.push_back({msg("as of"), time_text(reader.now_hlc, reader.zone)});
    report.facts.push_back({msg("generated for"), reader.name});
    if (!has_accounts || reader.unmasked) return;
    const auto mask = [payment](Text& text) { text = events::mask_accounts_in(text, payment); };
    report.subject = events::mask_accounts_in(verbatim(report.subject), payment).english();
    std::ranges::for_each(report.summary, mask);
    std::ranges::for_each(report.facts, mask, &Fact::text);
    for (Table& table : report.tables)
        for (auto& row : table.rows) std::ranges::for_each(row, mask);
    report.summary.push_back(msg("Account numbers are masked."));
}

void add_sentences(std::vector<Fact>& facts, Text name, const std::vector<Text>& sentences) {
    for (const Text& sentence : sentences) facts.push_back({std::exchange(name, {}), sentence});
}

Report report_of(const Text& title, Span span, const Reader& reader) {
    Report report;
    report.title = title;
    report.subject = span_text(span, reader.zone);
    report.facts = {{msg("from"), time_text(span.from_hlc, reader.zone)}, {msg("until"), time_text(span.until_hlc, reader.zone)}};
    return report;
}

std::vector<Text> not_reached(const client::Coverages& coverage, view::Zone zone) {
    std::vector<Text> sentences;
    for (const auto& one : coverage) {
        if (one.reached) continue;
        sentences.push_back(one.as_of_ns > 0 ? msg("%1 was unreachable, so its records since %2 are missing.", one.node.name(),
                                                   time_text(one.as_of_ns, zone))
                                             : msg("%1 was unreachable, so its records are missing.", one.node.name()));
    }
    return sentences;
}

Text name_in(const view::View& view, base::NodeId node) {
    const auto* row = view.node(node);
    return row && !row->title.empty() && row->title != node.name() ? msg("%1 (%2)", node.name(), events::stored_name(row->title))
                                                                   : verbatim(node.name());
}

void add_steps_of_nodes(std::vector<Step>& steps, const std::vector<events::Event>& marks, const view::Transaction& t,
                        const Reader& reader) {
    const auto nodes = summary::steps_of_nodes(marks, {t.begun_hlc, t.open() || t.ended_hlc == 0 ? reader.now_hlc : t.ended_hlc});
    steps.insert(steps.end(), nodes.begin(), nodes.end());
}

Table steps_table(std::vector<Step> steps, const view::View& view, std::int64_t known_ns, const Reader& reader) {
    std::stable_sort(steps.begin(), steps.end(), [](const Step& a, const Step& b) { return a.hlc < b.hlc; });
    const bool recorded = std::any_of(steps.begin(), steps.end(), [](const Step& step) { return step.record != 0; });
    Table table{msg("Events"), {{msg("Time"), Of::as_is}, {msg("Node")}, {msg("Description")}}, {}};
    if (recorded) table.columns.push_back({msg("Record"), Of::number});
    for (const Step& step : steps) {
        table.rows.push_back({verbatim(time_beside(step.hlc, known_ns, reader.zone)), name_in(view, step.node), step.text});
        if (recorded) table.rows.back().push_back(verbatim(step.record == 0 ? "" : std::to_string(step.record)));
    }
    return table;
}

Table steps_table(const summary::RangeSummary& range, const view::View& view, std::int64_t known_ns, const Reader& reader) {
    Table table = steps_table(range.steps, view, known_ns, reader);
    if (range.step_count > range.steps.size())
        table.remarks.push_back(
            msg("Only the last %1 of %2 events are shown.", count_text(range.steps.size()), count_text(range.step_count)));
    return table;
}

namespace {

// "done", or "done: 20, without effect: 10".
Text results_text(const summary::ActionLine& line, const Reader& reader) {
    const auto label = [&reader](const Text& result) { return reader.statuses ? view::as_status(result) : result; };
    if (line.results.size() == 1) return label(line.results.front().text);
    Text text;
    for (const summary::Count& result : line.results) {
        const Text one = msg("%1: %2", label(result.text), count_text(result.count));
        text = text.empty() ? one : msg("%1, %2", text, one);
    }
    return text;
}

}  // namespace

Table orders_table(const summary::Actions& actions, std::int64_t known_ns, const Reader& reader, bool with_payment, bool databases) {
    Table table{msg("Operator actions"), {{msg("Time"), Of::as_is}, {msg("User"), Of::as_is}, {msg("Action")}}, {}};
    if (with_payment) table.columns.push_back({databases ? msg("Transaction") : msg("Payment"), Of::as_is});
    table.columns.push_back({msg("Reason"), Of::reason});
    table.columns.push_back({msg("Ticket"), Of::as_is});
    table.columns.push_back({msg("Result")});
    for (const summary::ActionLine& one : actions.lines) {
        const view::GivenOrder& order = one.order;
        const bool many = with_payment && one.payments > 1;
        auto& row = table.rows.emplace_back();
        constexpr std::string_view rule = events::phrase::rule;
        const Text actor = order.actor.starts_with(rule) ? msg("rule %1", order.actor.substr(rule.size())) : verbatim(order.actor);
        row = {verbatim(time_beside(order.hlc, known_ns, reader.zone)), actor,
               !many       ? order.action
               : databases ? msg("%1, for %2 transactions", order.action, count_text(one.payments))
                           : msg("%1, for %2 payments", order.action, count_text(one.payments))};
        if (with_payment)
            row.push_back(verbatim(many                     ? ""
                                   : !order.payment.empty() ? order.payment
                                   : order.xid.empty()      ? account_text(order.account, reader)
                                                            : order.xid.short_text()));
        row.insert(row.end(), {order.reason, verbatim(order.ticket), results_text(one, reader)});
    }
    if (actions.more) table.remarks.push_back(msg("Older actions are not shown. The audit log lists all of them."));
    if (table.rows.empty()) table.remarks.push_back(msg("There are no operator actions or notes."));
    return table;
}

Table orders_table(const client::OrderList& found, std::int64_t known_ns, const Reader& reader) {
    summary::ActionLines lines;
    for (const view::GivenOrder& order : found.orders) lines.add(order);
    summary::Actions actions = lines.result();
    actions.more = actions.more || found.more;
    Table table = orders_table(actions, known_ns, reader, false);
    if (found.complete_until.exact()) return table;
    if (table.rows.empty()) table.remarks.clear();
    table.remarks.push_back(view::incomplete_text(found.complete_until, reader.zone));
    return table;
}

}  // namespace indoubt::report
