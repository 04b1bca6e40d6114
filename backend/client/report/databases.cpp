// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/databases.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/duration_text.h"
#include "events/listed_branch.h"
#include "view/advice/foreign.h"

namespace indoubt::report {  // translated: people read each word of a report

namespace {

constexpr std::size_t transactions_most = 10'000, transactions_shown = 100;

std::string servers_of(const view::Transaction& t) {
    std::vector<std::string> names;
    for (const auto& branch : t.branches) names.push_back(branch.node.name());
    return joined(names, ", ");
}

void add_each(std::vector<Fact>& facts, const char* name, const std::vector<std::string>& sentences) {
    for (const std::string& sentence : sentences) {
        facts.push_back({name, sentence});
        name = "";
    }
}

std::vector<Fact> facts_at_servers(const KnownPayment& known, const view::Transaction& t, const Reader& reader) {
    const auto advice = advice::foreign_advice(known.view, t);
    std::vector<Fact> facts{{"made by", advice::made_by(t)},
                            {"state", state_text(t)},
                            {"prepared at", servers_of(t), Of::as_is},
                            {"since", time_text(t.begun_hlc, reader.zone), Of::as_is},
                            {t.open() ? "for so long" : "took", base::duration_text(t.age_ns(reader.now_hlc))},
                            {"how it is to end", advice.title}};
    add_each(facts, "why so", advice.reason);
    add_each(facts, "would settle it", advice.settles);
    facts.push_back({"worked on by", t.claimed_by, Of::as_is});
    facts.push_back({"look at it again", time_text(t.look_again_ns, reader.zone), Of::as_is});
    facts.push_back({"its name in this program", t.xid.text(), Of::as_is});
    if (const auto* shape = known.view.shape()) facts.push_back({"environment", shape->environment, Of::as_is});
    return facts;
}

// The ids that an administrator finds in the servers' own logs, also when it is over.
Table branches_table(const KnownPayment& known) {
    Table table{"Branches", {{"Server", Of::as_is}, {"Database", Of::as_is}, {"Its id there", Of::as_is}}, {}};
    for (const auto& event : known.events) {
        const auto* record = event.kind == events::EventKind::append ? event.record() : nullptr;
        if (!record || record->kind != events::RecordKind::prepared) continue;
        for (const auto& branch : events::listed_branches(record->bytes))
            table.rows.push_back({event.node.name(), branch.database, branch.id});
    }
    return table;
}

// This program never decides. It writes down what a manager's log, a server or a person has said.
std::string decision_step(const view::Transaction& t) {
    if (t.decision == events::Outcome::commit) return t.reason.empty() ? "wrote down COMMIT" : "wrote down COMMIT: " + t.reason;
    return t.reason.empty() ? "wrote down ROLLBACK" : "wrote down ROLLBACK: " + t.reason;
}

Table servers_table(const KnownPayment& known, const view::Transaction& t, const Reader& reader) {
    Table table{"At the servers", {{"Server", Of::as_is}, {"What"}, {"Says"}}, {}};
    for (const auto& there : known.server_evidence) {
        const auto* branch = t.branch(there.node);
        if (!branch || !branch->in_doubt()) continue;  // what it had said is over
        std::string server = there.node.name();
        for (const auto& one : there.branches)
            for (const auto& fact : advice::facts_of(one, t.decision, reader.now_hlc - there.hlc))
                table.rows.push_back({std::exchange(server, ""), fact.name, fact.text});
    }
    return table;
}

std::vector<Step> steps_at_servers(const KnownPayment& known, const view::Transaction& t, const Reader& reader) {
    std::vector<Step> steps;
    for (const auto& branch : t.branches) {
        if (branch.prepared_hlc != 0) steps.push_back({branch.prepared_hlc, branch.node, "has it prepared", branch.prepared_lsn});
        if (branch.decided_hlc == 0) continue;
        const bool commits = branch.phase == view::BranchPhase::committed || branch.heuristic == events::Heuristic::commit;
        steps.push_back({branch.decided_hlc, branch.node, commits ? "has committed it" : "has rolled it back", branch.decided_lsn});
    }
    if (t.decided_hlc != 0) steps.push_back({t.decided_hlc, t.decided_at, decision_step(t), t.decision_lsn});
    const auto nodes = steps_of_nodes(known.marks, {t.begun_hlc, t.open() || t.ended_hlc == 0 ? reader.now_hlc : t.ended_hlc});
    steps.insert(steps.end(), nodes.begin(), nodes.end());
    return steps;
}

Table transactions_table(const std::vector<view::TransactionPtr>& found, Span span, const Reader& reader) {
    Table table{"Transactions",
                {{"Its manager's name for it", Of::as_is}, {"Made by"}, {"At", Of::as_is}, {"Since", Of::as_is}, {"Now"}, {"After"}},
                {}};
    for (const auto& one : found) {
        if (table.rows.size() == transactions_shown) break;
        const view::Transaction& t = *one;
        table.rows.push_back({t.payment ? events::best_reference(*t.payment) : t.xid.short_text(), advice::made_by(t), servers_of(t),
                              time_beside(t.begun_hlc, span.until_hlc, reader.zone), state_text(t),
                              base::duration_text(t.age_ns(reader.now_hlc))});
    }
    if (found.size() > table.rows.size()) table.remarks.push_back("And " + count_text(found.size() - table.rows.size()) + " more.");
    return table;
}

std::string stuck_text(std::size_t open) {
    return open == 0   ? "Nothing is stuck now."
           : open == 1 ? "1 transaction is stuck now."
                       : count_text(open) + " transactions are stuck now.";
}

std::string settled_text(std::size_t settled) {
    return settled == 1 ? "1 was settled in this time." : count_text(settled) + " were settled in this time.";
}

}  // namespace

Report of_transaction(const KnownPayment& known, const view::Transaction& t, const Reader& reader) {
    Reader whoever = reader;
    whoever.unmasked = true;  // there are no accounts
    Report report;
    report.title = "Transaction";
    report.subject = t.payment ? events::best_reference(*t.payment) : t.xid.short_text();
    report.summary = known.missing;
    report.facts = facts_at_servers(known, t, reader);
    report.tables = {branches_table(known), servers_table(known, t, reader),
                     steps_table(steps_at_servers(known, t, reader), known.view, t.begun_hlc, reader),
                     orders_table(known.orders, t.begun_hlc, reader, false)};
    add_reader(report, known.view.shape() ? known.view.shape()->name : "", whoever);
    return report;
}

base::Result<Report> of_databases(client::OperatorClient& client, const char* title, const AtOnce& known, Span span, const Reader& reader) {
    const auto listed = client.list({}, transactions_most);
    if (!listed) return listed.error();
    std::vector<view::TransactionPtr> found;
    std::size_t open = 0;
    for (const auto& one : listed->transactions) {
        if (one->begun_hlc > span.until_hlc || (!one->open() && one->ended_hlc < span.from_hlc)) continue;
        found.push_back(one);
        open += one->open();
    }
    std::stable_sort(found.begin(), found.end(), [](const auto& a, const auto& b) {
        return std::tuple(!a->open(), a->begun_hlc) < std::tuple(!b->open(), b->begun_hlc);
    });
    Reader whoever = reader;
    whoever.unmasked = true;
    Report report;
    report.title = title;
    report.subject = span_text(span, reader.zone);
    const auto info = client.info();
    if (!info) return info.error();
    for (const auto& node : info->nodes)
        if (node.state != "up")
            report.summary.push_back("The server " + node.node.name() + " cannot be checked, so more transactions may be stuck there.");
    if (open > 0 || report.summary.empty()) report.summary.insert(report.summary.begin(), stuck_text(open));
    if (found.size() > open) report.summary.push_back(settled_text(found.size() - open));
    if (listed->transactions.size() == transactions_most)
        report.summary.push_back("Only the newest " + count_text(transactions_most) + " transactions are counted.");
    if (!listed->missing.empty()) report.summary.push_back(listed->missing);
    report.facts = {{"from", time_text(span.from_hlc, reader.zone), Of::as_is},
                    {"until", time_text(span.until_hlc, reader.zone), Of::as_is}};
    report.tables = {transactions_table(found, span, reader),
                     steps_table(steps_of_nodes(known.history.marks, span), known.nodes, span.until_hlc, reader),
                     orders_table(known.orders, span.until_hlc, reader, true, true)};
    add_reader(report, known.nodes.shape() ? known.nodes.shape()->name : "", whoever);
    return report;
}

}  // namespace indoubt::report
