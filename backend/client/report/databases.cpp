// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/databases.h"

#include <utility>

#include "base/duration_text.h"
#include "base/strings.h"
#include "client/report/xa_advice.h"
#include "events/listed_branch.h"

namespace indoubt::report {

namespace {

std::string servers_of(const view::View& view, const view::Transaction& t) {
    return base::join(t.branches, ", ", [&](const auto& branch) { return server_name(view, branch.node); });
}

std::vector<Fact> facts_at_servers(const KnownPayment& known, const view::Transaction& t, const Reader& reader) {
    const auto advice = xa_advice(known.view, t);
    std::vector<Fact> facts{{msg("created by"), made_by(t)},
                            {msg("state"), state_text(t, reader)},
                            {msg("prepared at"), servers_of(known.view, t)},
                            {msg("since"), time_text(t.begun_hlc, reader.zone)},
                            {t.open() ? msg("age") : msg("duration"), base::duration_text(t.age_ns(reader.now_hlc))},
                            {msg("advice"), advice.title}};
    add_sentences(facts, msg("rationale"), advice.reason);
    add_sentences(facts, msg("needed to resolve"), advice.settles);
    facts.push_back({msg("claimed by"), t.claimed_by});
    facts.push_back({msg("reminder"), time_text(t.look_again_ns, reader.zone)});
    facts.push_back({msg("id in Indoubt"), t.xid.text()});
    if (const auto* shape = known.view.shape()) facts.push_back({msg("environment"), shape->environment});
    return facts;
}

// The ids under which an administrator finds the branches in the servers' own logs, even after the transaction has finished.
Table branches_table(const KnownPayment& known) {
    Table table{msg("Branches"), {{msg("Server"), Of::as_is}, {msg("Database"), Of::as_is}, {msg("Branch id"), Of::as_is}}, {}};
    for (const auto& event : known.events) {
        const auto* record = event.kind == events::EventKind::append ? event.record() : nullptr;
        if (!record || record->kind != events::RecordKind::prepared) continue;
        for (const auto& branch : events::listed_branches(record->bytes))
            table.rows.push_back({verbatim(server_name(known.view, event.node)), verbatim(branch.database), verbatim(branch.id)});
    }
    return table;
}

// This program never decides an XA transaction. It records the decision of a transaction manager's log, a server or an operator.
Text decision_step(const view::Transaction& t) {
    if (t.decision == events::Outcome::commit) return t.reason.empty() ? msg("logged COMMIT") : msg("logged COMMIT: %1", t.reason);
    return t.reason.empty() ? msg("logged ROLLBACK") : msg("logged ROLLBACK: %1", t.reason);
}

Table servers_table(const KnownPayment& known, const view::Transaction& t, const Reader& reader) {
    Table table{msg("Server details"), {{msg("Server"), Of::as_is}, {msg("Property")}, {msg("Value")}}, {}};
    for (const auto& there : known.server_evidence) {
        const auto* branch = t.branch(there.node);
        if (!branch || !branch->in_doubt()) continue;  // the server's details are stale
        Text server = verbatim(server_name(known.view, there.node));
        for (const auto& one : there.branches)
            for (const auto& fact : advice::facts_of(one, t.decision, reader.now_hlc - there.hlc))
                table.rows.push_back({std::exchange(server, {}), fact.name, fact.text});
    }
    return table;
}

std::vector<Step> steps_at_servers(const KnownPayment& known, const view::Transaction& t, const Reader& reader) {
    std::vector<Step> steps;
    for (const auto& branch : t.branches) {
        if (branch.prepared_hlc != 0) steps.push_back({branch.prepared_hlc, branch.node, msg("prepared"), branch.prepared_lsn});
        if (branch.decided_hlc == 0) continue;
        const bool commits = branch.phase == view::BranchPhase::committed || branch.heuristic == events::Heuristic::commit;
        steps.push_back({branch.decided_hlc, branch.node, commits ? msg("committed") : msg("rolled back"), branch.decided_lsn});
    }
    if (t.decided_hlc != 0) steps.push_back({t.decided_hlc, t.decided_at, decision_step(t), t.decision_lsn});
    add_steps_of_nodes(steps, known.marks, t, reader);
    return steps;
}

Table transactions_table(const std::vector<view::Transaction>& first, std::uint64_t all, const view::View& nodes, Span span,
                         const Reader& reader) {
    Table table{msg("Transactions"),
                {{msg("Global transaction id"), Of::as_is},
                 {msg("Created by")},
                 {msg("Servers"), Of::as_is},
                 {msg("Start"), Of::as_is},
                 {msg("State")},
                 {msg("Duration")}},
                {}};
    for (const view::Transaction& t : first) {
        table.rows.push_back({verbatim(t.payment ? events::best_reference(*t.payment) : t.xid.short_text()), made_by(t),
                              verbatim(servers_of(nodes, t)), verbatim(time_beside(t.begun_hlc, span.until_hlc, reader.zone)),
                              state_text(t, reader), base::duration_text(t.age_ns(reader.now_hlc))});
    }
    if (all > table.rows.size()) table.remarks.push_back(msg("And %1 more.", count_text(all - table.rows.size())));
    return table;
}

Text stuck_text(std::size_t open) {
    return open == 0   ? msg("No transactions are stuck now.")
           : open == 1 ? msg("1 transaction is stuck now.")
                       : msg("%1 transactions are stuck now.", count_text(open));
}

Text settled_text(std::size_t settled) {
    return settled == 1 ? msg("1 was resolved in this time range.") : msg("%1 were resolved in this time range.", count_text(settled));
}

}  // namespace

Report of_transaction(const KnownPayment& known, const view::Transaction& t, const Reader& reader) {
    Report report;
    report.title = msg("Transaction");
    report.subject = t.payment ? events::best_reference(*t.payment) : t.xid.short_text();
    report.summary = known.missing;
    report.facts = facts_at_servers(known, t, reader);
    report.tables = {branches_table(known), servers_table(known, t, reader),
                     steps_table(steps_at_servers(known, t, reader), known.view, t.begun_hlc, reader),
                     orders_table(known.orders, t.begun_hlc, reader)};
    add_reader(report, known.view, reader, false);
    return report;
}

void add_databases(Report& report, const summary::RangeSummary& range, const client::ClusterInfo& info, const view::View& nodes, Span span,
                   const Reader& reader) {
    std::uint64_t open = 0, settled = 0;
    for (const summary::Total& total : range.totals) (total.outcome == events::Outcome::none ? open : settled) += total.figure.count;
    for (const auto& node : info.nodes)
        if (node.state != "up")
            report.summary.push_back(
                msg("The server %1 cannot be checked, so more transactions may be stuck there.", server_name(nodes, node.node)));
    if (open > 0 || report.summary.empty()) report.summary.insert(report.summary.begin(), stuck_text(open));
    if (settled > 0) report.summary.push_back(settled_text(settled));
    report.tables = {transactions_table(range.first, open + settled, nodes, span, reader),
                     steps_table(range, nodes, span.until_hlc, reader), orders_table(range.actions, span.until_hlc, reader, true, true)};
}

}  // namespace indoubt::report
