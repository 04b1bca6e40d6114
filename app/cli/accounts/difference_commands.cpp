// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl difference`: what reconciliations have found.
#include <algorithm>
#include <array>
#include <memory>

#include "base/spelling.h"
#include "cli/accounts/statement_commands.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "client/api/statement_calls.h"

namespace indoubt::cli {
namespace {

struct DifferenceOptions {
    statements::DifferenceQuery query;
    std::vector<std::string> ids;
    std::string reason, ticket;
};

const char* difference_state(events::DifferenceState state) {
    return std::array{"open", "resolved", "matched", "offset"}.at(static_cast<std::size_t>(state));
}

void list_differences(Context& context, client::OperatorClient& client, const DifferenceOptions& options) {
    const auto list = client.statement_calls().differences(options.query);
    if (!context.take(list)) return;
    warn_of_missing_differences(context, *list);
    if (context.json) return context.print({{"complete", list->incomplete.empty()}, {"differences", list_of(list->rows, difference_json)}});
    if (list->rows.empty()) return say("No {}differences.\n", options.query.closed ? "" : "open ");
    print_differences(list->rows);
}

void resolve_differences(Context& context, client::OperatorClient& client, const DifferenceOptions& options) {
    std::vector<std::string> ids = options.ids;
    for (std::string& id : ids) id = base::spelled(id);
    if (!context.take(client.statement_calls().resolve(ids, {context.actor, options.reason}, options.ticket))) return;
    if (context.json) return context.print({{"resolved", ids}});
    for (const std::string& id : ids) say("Resolved difference {}.\n", id);
}

}  // namespace

void warn_of_missing_differences(Context& context, const statements::DifferenceList& list) {
    if (!list.incomplete.empty()) context.message("the list of differences may be incomplete, because " + list.incomplete.english());
}

Json difference_json(const statements::DifferenceRow& row) {
    const events::Difference& difference = row.difference;
    const events::StatementEntry& entry = difference.entry;
    std::string kind(statements::kind_name(difference.kind));
    std::ranges::replace(kind, ' ', '-');
    return {{"id", difference.id},
            {"kind", kind},
            {"state", difference_state(row.state)},
            {"node", row.node.name()},
            {"account", row.account},
            {"day", entry.day},
            {"currency", row.currency.code()},
            {"statement_minor", difference.statement_minor},
            {"ledger_minor", difference.ledger_minor},
            {"reference", nullable(entry.reference)},
            {"end_to_end_id", nullable(entry.end_to_end_id)},
            {"uetr", nullable(entry.uetr)},
            {"counterparty", nullable(entry.party)},
            {"counterparty_account", nullable(entry.party_account)},
            {"xid", entry.xid.empty() ? Json() : Json(entry.xid.text())},
            {"statement", row.statement},
            {"opened", nullable(row.opened_hlc)},
            {"opened_by", nullable(row.opened_by)},
            {"closed", nullable(row.closed_hlc)},
            {"closed_by", nullable(row.closed_by)},
            {"reason", nullable(row.reason)}};
}

void print_differences(std::span<const statements::DifferenceRow> rows) {
    Table table({{"ID"},
                 {"ACCOUNT"},
                 {"DAY"},
                 {"KIND"},
                 {"STATEMENT", Align::right},
                 {"LEDGER", Align::right},
                 {"REFERENCE"},
                 {"COUNTERPARTY"},
                 {"XID"},
                 {"STATE", Align::left, 0}});
    for (const statements::DifferenceRow& row : rows) {
        const events::Difference& one = row.difference;
        const auto amount = [&](std::int64_t minor, events::DifferenceKind absent) {
            return one.kind == absent ? "-" : base::text({minor, row.currency}, true);
        };
        const std::string& reference = statements::shown_reference(one.entry);
        table.row({one.id, row.account, one.entry.day, std::string(statements::kind_name(one.kind)),
                   amount(one.statement_minor, events::DifferenceKind::only_in_ledger),
                   amount(one.ledger_minor, events::DifferenceKind::only_in_statement), reference, statements::shown_party(one.entry),
                   one.entry.xid.empty() ? "-" : one.entry.xid.short_text(),
                   difference_state(row.state) + (row.closed_by.empty() ? "" : " by " + row.closed_by + ": " + row.reason)});
    }
    table.print();
    for (const statements::DifferenceRow& row : rows)
        if (row.difference.kind == events::DifferenceKind::other_account && row.state == events::DifferenceState::open)
            say("{}: {}\n", row.difference.id, statements::other_account_text(row.difference));
}

void add_difference_commands(CLI::App& app, Context& context) {
    auto options = std::make_shared<DifferenceOptions>();
    auto* group = add_group(app, "difference", "list and resolve the differences between statements and accounts");
    auto* list = group->add_subcommand("list", "list the open differences, oldest first");
    auto* account = list->add_option("--account", options->query.account, "only those of this account")->type_name("NUMBER");
    list->add_option("--node", options->query.node, "the participant, if several have this account")->type_name("NODE")->needs(account);
    list->add_flag("--all", options->query.closed, "include closed differences");
    list->callback([&context, options] { context.connected(list_differences, *options); });
    auto* resolve = group->add_subcommand("resolve", "close differences with a reason; this moves no money");
    resolve->add_option("id", options->ids, "the differences")->required()->type_name("ID");
    resolve->add_option("--reason", options->reason, "the reason to record in the audit log")->required()->type_name("TEXT");
    resolve->add_option("--ticket", options->ticket, "the ticket to record in the audit log")->type_name("TICKET");
    resolve->callback([&context, options] { context.connected(resolve_differences, *options); });
}

}  // namespace indoubt::cli
