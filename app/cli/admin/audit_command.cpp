// SPDX-License-Identifier: GPL-3.0-or-later
// audit: who did what, when and why.
#include <algorithm>
#include <functional>
#include <limits>
#include <utility>

#include "cli/admin/audit_rows.h"
#include "cli/common/completeness.h"
#include "cli/common/json.h"
#include "cli/common/json_fields.h"
#include "cli/common/render.h"
#include "cli/common/server_names.h"
#include "cli/common/table_options.h"
#include "client/api/order_pages.h"
#include "view/audit/bulk_actions.h"
#include "view/audit/order_result.h"
#include "view/export/fields.h"
#include "view/filter/order_filter.h"
#include "view/fold/written_time.h"

namespace indoubt::cli {

namespace {

constexpr std::size_t audit_default = 200;

struct AuditOptions {
    std::string filter;
    std::size_t limit = 0;  // 0: not specified
    bool csv = false;
    bool each = false;
};

Json order_json(const view::GivenOrder& order) {
    Json json{{"at", order.hlc},
              {"actor", order.actor},
              {"action", order.action},
              {"xid", nullable(order.xid)},
              {"payment", order.payment},
              {"account", order.account},
              {"reason", order.reason},
              {"ticket", order.ticket},
              {"node", full_name(order.node)},
              {"lsn", order.lsn},
              {"outcome", order.outcome},
              {"look_again_at", order.look_again_ns > 0 ? Json(order.look_again_ns) : Json()},
              {"result", order.result}};
    add_fields(json, order, false, {"hlc", "look_again_ns"});
    return json;
}

void export_csv(Context& context, client::OperatorClient& client, const client::OrderQuestion& question) {
    bool has_header = false;  // A rejected filter prints nothing.
    const auto print_header = [&] {
        if (std::exchange(has_header, true)) return;
        print_csv(context,
                  {"time", "person", "action", "payment", "xid", "account", "reason", "ticket", "node", "record", "outcome", "result"},
                  true);
    };
    auto found = client::each_order(client, question, [&](const view::GivenOrder& order) {
        print_header();
        print_csv(context, {base::csv_time(view::utc_text(order.hlc)), order.actor, order.action.english(), order.payment,
                            order.xid.empty() ? "" : order.xid.text(), order.account, order.reason.english(), order.ticket,
                            full_name(order.node), base::csv_count(order.lsn), order.outcome.english(), order.result.english()});
    });
    if (!context.take(found)) return;
    print_header();
    context.note_gap(missing_coverage(found->coverage));
    context.note_gap(view::incomplete_text(found->complete_until, view::local_zone).english());
    if (found->more) context.message("The export stopped at --limit; more operator actions may match.");
}

void export_json(Context& context, client::OperatorClient& client, const client::OrderQuestion& question) {
    Json document{{"orders", Json::array()}};
    context.print_long(document, "orders", [&](const std::function<void(const Json&)>& take) {
        auto found = client::each_order(client, question, [&](const view::GivenOrder& order) { take(order_json(order)); });
        if (!context.take(found)) return false;
        context.message(missing_coverage(found->coverage));
        warn_if_incomplete(context, found->complete_until);
        document["more"] = found->more;
        document["missing"] = view::cause_text(found->complete_until).english();
        document["complete_until"] = to_json(found->complete_until);
        document["coverage"] = to_json(found->coverage);
        return true;
    });
}

std::string reason_text(const view::GivenOrder& order) {
    std::string reason = events::display_text(order.reason);
    if (order.look_again_ns > 0) reason += (reason.empty() ? "reminder " : "; reminder ") + local_time(order.look_again_ns);
    return reason;
}

// The subject of the action: a payment, by reference and XID, or an account.
std::string order_subject(const view::GivenOrder& order) {
    if (order.xid.empty()) return order.payment.empty() ? order.account : order.payment;
    return order.payment.empty() ? order.xid.short_text() : order.payment + " " + order.xid.short_text();
}

void list_audit(Context& context, client::OperatorClient& client, const AuditOptions& options) {
    client::OrderQuestion question;
    question.filter = view::filter_naming(options.filter, context.actor);
    question.limit = options.limit == 0 && !options.csv ? audit_default : options.limit;
    if (context.json) return export_json(context, client, question);
    if (options.csv) return export_csv(context, client, question);
    auto found = client.orders(question);
    if (!context.take(found)) return;
    context.message(missing_coverage(found->coverage));
    warn_if_incomplete(context, found->complete_until);
    if (found->orders.empty())
        return say("{}\n", !found->complete_until.exact() ? "No operator action was found so far."
                           : options.filter.empty()       ? "No operator actions yet."
                                                          : "No operator action matches.");
    auto bulk_actions = options.each ? base::Result<std::vector<view::BulkAction>>(std::vector<view::BulkAction>(found->orders.size()))
                                     : enough_rows([&](const auto& older) { return client.orders(older); }, question, *found);
    if (!context.take(bulk_actions)) return;
    if (options.each)
        for (std::size_t i = 0; i < bulk_actions->size(); ++i) (*bulk_actions)[i].orders = {static_cast<std::uint32_t>(i)};
    const bool more = found->more || bulk_actions->size() > question.limit;
    if (bulk_actions->size() > question.limit) bulk_actions->resize(question.limit);
    const bool many =
        std::any_of(bulk_actions->begin(), bulk_actions->end(), [](const view::BulkAction& press) { return press.payments > 0; });
    Table table({{"TIME"},
                 {"USER", Align::left, 20},
                 {"ACTION", Align::left, 40},
                 {"PAYMENT", Align::left, 60},
                 {"REASON", Align::left, 40},
                 {"TICKET", Align::left, 16},
                 {"NODE"},
                 {"OUTCOME", Align::left, 40}});
    for (const auto& press : *bulk_actions) {
        const view::GivenOrder& order = found->orders[press.orders.front()];
        const bool alone = press.payments == 0;
        table.row({local_time(order.hlc), order.actor, order.action, alone ? order_subject(order) : view::subject_of(press),
                   reason_text(order), order.ticket, alone ? view::node_of(order).name() : std::string(),
                   alone ? events::display_text(view::shown_result(order)) : view::result_of(press)});
    }
    table.print();
    if (many) say("{}\n", "Each bulk action is shown as one line; use --each for one line per payment.");
    if (more) say("Showing the newest {}; --limit shows more.\n", count_text(bulk_actions->size()));
}

}  // namespace

void add_audit_command(CLI::App& app, Context& context) {
    auto* command = app.add_subcommand(
        "audit", "show the audit log, newest first: operator actions, notes, claims, faults, node actions and manual payments");
    auto options = std::make_shared<AuditOptions>();
    command->add_option("--filter", options->filter, "a filter such as 'by:ana at:09:00..09:15', is:refused or a reference")
        ->type_name("EXPR");
    command->add_option("--limit", options->limit, "the maximum number of rows (default: 200; with --csv, all)")
        ->check(CLI::Range(std::int64_t{1}, std::numeric_limits<std::int64_t>::max()).description(""));
    command->add_flag("--each", options->each, "show bulk actions as one line per payment");
    command->add_flag("--csv", options->csv, "print CSV, with full ids and times in UTC");
    add_spreadsheet_options(*command, context, &options->csv);
    command->callback([&context, options] { context.connected(list_audit, *options); });
}

}  // namespace indoubt::cli
