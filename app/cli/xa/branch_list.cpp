// SPDX-License-Identifier: GPL-3.0-or-later
// branches list: the prepared transactions on all attached servers, and the finished ones that still need a person.
#include <algorithm>
#include <vector>

#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/xa/branches.h"
#include "cli/xa/daemon_link.h"
#include "cli/xa/inspection.h"
#include "cli/xa/xa_json.h"
#include "cli/xa/xa_text.h"
#include "xa/recovery/filter.h"

namespace indoubt::cli {

namespace {

Json mixed_outcomes_json(Context& context, const recovery::Snapshot& snapshot) {
    Json all = Json::array();
    const auto first = std::ranges::find_if(snapshot.transactions, is_mixed);
    if (first == snapshot.transactions.end()) return all;
    const DaemonLink daemon(context, first->environment);
    for (const auto& transaction : snapshot.transactions)
        if (is_mixed(transaction))
            all.push_back({{"id", transaction.id},
                           {"xid", daemon.xid(transaction).text()},
                           {"name", transaction.maker.global},
                           {"decision", word(transaction.decision->resolution)},
                           {"ended_otherwise_at", transaction.against()}});
    return all;
}

void say_prepared(const std::vector<const recovery::Transaction*>& transactions, std::int64_t now_ms) {
    Table table({{"ID"}, {"MANAGER", Align::left, 44}, {"AGE", Align::right}, {"PREPARED AT", Align::left, 0}, {"ADVICE"}});
    bool namesakes = false;
    for (const auto* transaction : transactions) {
        namesakes = namesakes || !transaction->namesakes.empty();
        table.row({transaction->id, origin_text(transaction->maker), age_text(*transaction, now_ms),
                   prepared_at_text(*transaction) + (transaction->namesakes.empty() ? "" : " *"),
                   recovery::advice_text(transaction->advice)});
    }
    table.print();
    if (namesakes) say("\n* A transaction at another server has the same name, and may be part of the same work.\n");
    say("\nFor details: indoubtctl branches show ID\n");
}

}  // namespace

void list_branches(Context& context, const BranchOptions& options) {
    const auto inspection = inspect(context, options);
    if (!inspection) return;
    const recovery::Snapshot& snapshot = *inspection->snapshot;
    const auto matches = recovery::matching(snapshot.transactions, options.filter, snapshot.at_ms);
    if (!context.take(matches)) return;
    std::vector<const recovery::Transaction*> prepared, unconfirmed;
    for (const auto* transaction : *matches)
        if (transaction->open()) (is_prepared(*transaction) ? prepared : unconfirmed).push_back(transaction);
    if (!inspection->unchecked.empty()) context.fail_expectation();
    if (context.json) {
        const auto json_of = [&](const auto* transaction) { return transaction_json(*transaction, *inspection->recovery); };
        return context.print({{"transactions", list_of(prepared, json_of)},
                              {"ended_both_ways", mixed_outcomes_json(context, snapshot)},
                              {"databases", list_of(snapshot.servers, server_json)},
                              {"unchecked", inspection->unchecked},
                              {"unconfirmed", list_of(unconfirmed, json_of)}});
    }
    const bool any = std::ranges::any_of(snapshot.transactions, [](const auto& transaction) { return is_prepared(transaction); });
    if (!prepared.empty())
        say_prepared(prepared, snapshot.at_ms);
    else if (inspection->unchecked.empty() && any)
        say("No prepared transaction matches {}.\n", options.filter);
    else if (inspection->unchecked.empty())
        say("No prepared transactions at {}.\n", counted(snapshot.servers.size(), "server"));
    say_unchecked(inspection->unchecked);
    for (const auto* transaction : *matches) say_unconfirmed(*transaction);
    for (const auto& transaction : snapshot.transactions)
        if (is_mixed(transaction)) say_mixed_outcome(transaction);
}

}  // namespace indoubt::cli
