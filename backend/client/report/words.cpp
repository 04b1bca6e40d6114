// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/words.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <tuple>
#include <utility>

#include "base/wide_sum.h"
#include "view/audit/bulk_actions.h"
#include "view/audit/order_result.h"
#include "view/filter/order_filter.h"
#include "view/fold/damage.h"
#include "view/fold/forced_outcomes.h"

namespace indoubt::report {

std::string time_beside(std::int64_t utc_ns, std::int64_t known_ns, view::Zone zone) {
    constexpr std::size_t day = 10, offset = 23;  // letters before each
    std::string text = time_text(utc_ns, zone);
    const std::string known = time_text(known_ns, zone);
    if (text.empty() || known.empty()) return text;
    if (text.substr(offset) == known.substr(offset)) text.resize(offset);
    return text.substr(0, day) == known.substr(0, day) ? text.substr(day + 1) : text;
}

std::string span_text(Span span, view::Zone zone) {
    constexpr std::size_t day = 10, seconds = 19;  // letters
    const std::string from = time_text(span.from_hlc, zone), until = time_text(span.until_hlc, zone);
    const bool one_day = from.substr(0, day) == until.substr(0, day);
    return from.substr(0, seconds) + " - " + until.substr(one_day ? day + 1 : 0, one_day ? seconds - day - 1 : seconds) + until.substr(23);
}

std::string count_text(std::uint64_t count) { return base::decimal_text(static_cast<std::int64_t>(count), 0, true); }

std::string joined(const std::vector<std::string>& parts, const std::string& between) {
    std::string out;
    for (const std::string& part : parts)
        if (!part.empty()) out += (out.empty() ? "" : between) + part;
    return out;
}

std::string amounts_text(const events::Sums& sums) {
    std::vector<std::string> parts;
    for (const auto& [currency, minor] : sums) parts.push_back(base::total_text({minor, currency}));
    return joined(parts, " + ");
}

std::string account_text(std::string_view account, const Reader& reader) {
    return reader.unmasked ? std::string(account) : events::mask_account(account);
}

std::string party_text(const events::Party& party, const Reader& reader) {
    return joined({party.name, party.account.empty() ? "" : account_text(party.account, reader), party.bic}, ", ");
}

std::string party_name(const events::Party& party, const Reader& reader) {
    return party.name.empty() ? account_text(party.account, reader) : party.name;
}

Text state_text(const view::Transaction& t) {
    const Text state = t.contradictory()                         ? msg("ended both ways")
                       : t.state == view::PaymentState::in_doubt ? msg("in doubt")
                                                                 : base::term(view::word(t.state));
    const Text harm = view::compensated(t) ? msg("damage compensated")
                      : t.damage           ? msg("damage of %1", amounts_text(t.damages()))
                                           : view::forced_text(t);
    return harm.empty() ? state : msg("%1, %2", state, harm);
}

void add_reader(Report& report, const view::View& view, const Reader& reader, bool has_accounts) {
    report.facts.push_back({msg("cluster"), view.shape() ? events::stored_name(view.shape()->name) : Text()});
    report.facts.push_back({msg("as of"), time_text(reader.now_hlc, reader.zone)});
    report.facts.push_back({msg("made for"), reader.name});
    if (has_accounts && !reader.unmasked) report.summary.push_back(msg("Account numbers are shortened."));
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
        sentences.push_back(one.as_of_ns > 0 ? msg("What %1 alone knows since %2 is missing here: it was not reached.", one.node.name(),
                                                   time_text(one.as_of_ns, zone))
                                             : msg("What %1 alone knows is missing here: it was not reached.", one.node.name()));
    }
    return sentences;
}

Text name_in(const view::View& view, base::NodeId node) {
    const auto* row = view.node(node);
    return row && !row->title.empty() && row->title != node.name() ? msg("%1 (%2)", node.name(), events::stored_name(row->title))
                                                                   : verbatim(node.name());
}

std::vector<Step> steps_of_nodes(const std::vector<events::Event>& marks, Span span) {
    std::vector<Step> steps;
    std::vector<base::NodeId> away;                // a node's first start is no return
    std::map<std::uint64_t, base::NodeId> faults;  // where each began: any node may tell of its end
    for (const events::Event& mark : marks) {
        const events::Note* note = mark.note();
        const Text more = note ? note->text : Text();
        base::NodeId where = mark.node;
        Text text;
        switch (mark.kind) {
            case events::EventKind::crash:
                away.push_back(mark.node);
                text = more.empty() ? msg("went down") : msg("went down: %1", more);
                break;
            case events::EventKind::restart:
                if (std::erase(away, mark.node) > 0) text = msg("is back");
                break;
            case events::EventKind::suspend:
                text = msg("was suspended");
                break;
            case events::EventKind::resume:
                text = msg("goes on");
                break;
            case events::EventKind::fault_on:
                if (note) faults[note->count] = mark.node;
                text = more.empty() ? msg("fault begins") : msg("fault begins: %1", more);
                break;
            case events::EventKind::fault_off:
                if (const auto begun = note ? faults.find(note->count) : faults.end(); begun != faults.end()) where = begun->second;
                text = more.empty() ? msg("fault ends") : msg("fault ends: %1", more);
                break;
            default:
                break;
        }
        if (!text.empty() && mark.hlc >= span.from_hlc && mark.hlc <= span.until_hlc) steps.push_back({mark.hlc, where, text});
    }
    return steps;
}

void add_steps_of_nodes(std::vector<Step>& steps, const std::vector<events::Event>& marks, const view::Transaction& t,
                        const Reader& reader) {
    const auto nodes = steps_of_nodes(marks, {t.begun_hlc, t.open() || t.ended_hlc == 0 ? reader.now_hlc : t.ended_hlc});
    steps.insert(steps.end(), nodes.begin(), nodes.end());
}

Table steps_table(std::vector<Step> steps, const view::View& view, std::int64_t known_ns, const Reader& reader) {
    std::stable_sort(steps.begin(), steps.end(), [](const Step& a, const Step& b) { return a.hlc < b.hlc; });
    const bool recorded = std::any_of(steps.begin(), steps.end(), [](const Step& step) { return step.record != 0; });
    Table table{msg("What happened"), {{msg("Time"), Of::as_is}, {msg("Where")}, {msg("What")}}, {}};
    if (recorded) table.columns.push_back({msg("Record"), Of::number});
    for (const Step& step : steps) {
        table.rows.push_back({verbatim(time_beside(step.hlc, known_ns, reader.zone)), name_in(view, step.node), step.text});
        if (recorded) table.rows.back().push_back(verbatim(step.record == 0 ? "" : std::to_string(step.record)));
    }
    return table;
}

namespace {

constexpr std::size_t orders_shown = 100;

// Who orders something for a payment orders it at each of its branches, and often for many payments at once: that is one thing done.
struct Done {
    const view::GivenOrder* order = nullptr;  // the first
    std::size_t payments = 1;
    std::map<Text, std::size_t> results = {};  // what became of so many of them
    std::int64_t last_hlc = 0;
};

// "done", or "done: 20, without effect: 10".
Text result_of(const Done& done) {
    if (done.results.size() == 1) return done.results.begin()->first;
    Text text;
    for (const auto& [result, payments] : done.results) {
        const Text one = msg("%1: %2", result, count_text(payments));
        text = text.empty() ? one : msg("%1, %2", text, one);
    }
    return text;
}

// No row says how a payment stands now, so that tells no two things apart. An older service does not say what was one press: there a pause
// does. `found` is newest first, this oldest first.
std::vector<Done> done_in(const std::vector<view::GivenOrder>& found, bool counted) {
    constexpr std::int64_t pause_ns = 10'000'000'000;
    constexpr std::size_t named_most = 5;
    std::vector<Done> done;
    std::vector<bool> taken(found.size());
    for (const view::BulkAction& press : counted ? view::bulk_actions_in(found) : std::vector<view::BulkAction>()) {
        if (press.payments <= named_most && press.all <= press.payments) continue;
        done.push_back({&found[press.orders.back()], press.all, {press.results.begin(), press.results.end()}});
        for (const std::uint32_t place : press.orders) taken[place] = true;
    }
    using Key = std::tuple<base::Xid, std::string, std::string, std::string, std::string>;
    const auto key_of = [](const view::GivenOrder& order, const base::Xid& xid) {
        return Key{xid, order.actor, order.action.english(), order.reason.english(), order.ticket};
    };
    std::vector<const view::GivenOrder*> orders;
    std::map<Key, std::int64_t> known;
    for (std::size_t i = found.size(); i-- > 0;) {
        if (taken[i]) continue;
        const view::GivenOrder& order = found[i];
        const auto [before, is_new] = known.try_emplace(key_of(order, order.xid), order.hlc);
        if (is_new || order.xid.empty() || order.hlc - before->second > pause_ns) orders.push_back(&order);
        before->second = order.hlc;
    }
    std::vector<Done> groups;
    std::vector<std::size_t> group_of;
    std::map<Key, std::size_t> newest;
    for (const auto* order : orders) {
        const auto [group, is_new] = newest.try_emplace(key_of(*order, {}), groups.size());
        if (is_new || !counted || order->xid.empty() || order->hlc - groups[group->second].last_hlc > pause_ns) {
            group->second = groups.size();
            groups.push_back({order, 0});
        }
        Done& all = groups[group->second];
        ++all.payments;
        ++all.results[view::shown_result(*order)];
        all.last_hlc = order->hlc;
        group_of.push_back(group->second);
    }
    for (std::size_t i = 0; i < orders.size(); ++i) {
        const Done& group = groups[group_of[i]];
        if (group.payments <= named_most)
            done.push_back({orders[i], 1, {{view::shown_result(*orders[i]), 1}}});
        else if (group.order == orders[i])
            done.push_back(group);
    }
    std::stable_sort(done.begin(), done.end(), [](const Done& a, const Done& b) { return a.order->hlc < b.order->hlc; });
    return done;
}

}  // namespace

Table orders_table(const client::OrderList& found, std::int64_t known_ns, const Reader& reader, bool with_payment, bool databases) {
    Table table{msg("Who did what"), {{msg("Time"), Of::as_is}, {msg("Who"), Of::as_is}, {msg("What")}}, {}};
    if (with_payment) table.columns.push_back({databases ? msg("Transaction") : msg("Payment"), Of::as_is});
    table.columns.push_back({msg("Why"), Of::reason});
    table.columns.push_back({msg("Ticket"), Of::as_is});
    table.columns.push_back({msg("What became of it")});
    std::vector<Done> done = done_in(found.orders, with_payment);
    const bool more = found.more || done.size() > orders_shown;
    if (done.size() > orders_shown) done.erase(done.begin(), done.end() - orders_shown);
    for (const Done& one : done) {
        const view::GivenOrder& order = *one.order;
        const bool many = one.payments > 1;
        auto& row = table.rows.emplace_back();
        row = {verbatim(time_beside(order.hlc, known_ns, reader.zone)), verbatim(order.actor),
               !many       ? order.action
               : databases ? msg("%1, for %2 transactions", order.action, one.payments)
                           : msg("%1, for %2 payments", order.action, one.payments)};
        if (with_payment)
            row.push_back(verbatim(many                     ? ""
                                   : !order.payment.empty() ? order.payment
                                   : order.xid.empty()      ? account_text(order.account, reader)
                                                            : order.xid.short_text()));
        row.insert(row.end(), {order.reason, verbatim(order.ticket), result_of(one)});
    }
    if (more) table.remarks.push_back(msg("The last %1 only: the audit has all.", done.size()));
    if (found.more) table.remarks.push_back(msg("Only the newest %1 operator actions are counted.", count_text(found.orders.size())));
    if (!found.missing.empty()) table.remarks.push_back(found.missing);
    if (table.rows.empty() && table.remarks.empty()) table.remarks.push_back(msg("Nobody has ordered or noted anything."));
    return table;
}

}  // namespace indoubt::report
