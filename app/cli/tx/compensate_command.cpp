// SPDX-License-Identifier: GPL-3.0-or-later
// tx compensate: previews and books the compensation for a branch that was forced against the decision.
#include <algorithm>
#include <memory>

#include "base/shell_command.h"
#include "cli/common/compensation.h"
#include "cli/common/context.h"
#include "cli/common/find_payment.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "view/fold/outcomes/damage.h"

namespace indoubt::cli {

namespace {

struct CompensateOptions {
    std::string reference, branch, reason, ticket, key;
};

// Shows what `tx compensate` would book.
void preview(Context& context, client::OperatorClient& client, const CompensateOptions& options) {
    auto xid = find_payment(context, client, options.reference, For::advising);
    if (!context.take(xid)) return;
    client::Coverages coverage;
    auto found = client.show(*xid, &coverage);
    if (!context.take(found)) return;
    const view::Transaction& tx = **found;
    auto owed = owed_of(client, tx);
    if (!options.branch.empty()) std::erase_if(owed, [&](const Owed& one) { return one.leg.node.name() != options.branch; });
    if (context.json)
        return context.print(with_coverage(
            {{"xid", tx.xid.text()}, {"booked", false}, {"compensated", view::compensated(tx)}, {"owed", to_json(owed)}}, coverage));
    if (owed.empty())
        return say("{}: {}.\n", tx.xid.short_text(),
                   view::compensated(tx) ? "the heuristic damage is already compensated"
                   : tx.damage           ? "nothing is left to compensate"
                                         : "no heuristic damage; there is nothing to compensate");
    print_owed_table(owed);
    if (!print_corrections(client, tx)) return;
    say("Nothing has been posted yet. To post it: {}\n{}\n",
        base::command_text("indoubtctl tx compensate {} --reason TEXT [--ticket TICKET]", tx.xid.text()), overdraft_hint);
}

// Books the decided outcome at every damaged branch, or at the named one, with one operator action for each.
void compensate(Context& context, client::OperatorClient& client, const CompensateOptions& options) {
    auto xid = find_payment(context, client, options.reference, For::acting, options.key);
    if (!context.take(xid)) return;
    auto found = client.show(*xid);
    if (!context.take(found)) return;
    const view::Transaction& tx = **found;
    const auto before = ordered_before(client, *xid, options.key);
    std::vector<base::NodeId> branches;
    for (const auto& branch : tx.branches)
        if ((view::damage_open(tx, branch) || std::find(before.begin(), before.end(), branch.node) != before.end()) &&
            (options.branch.empty() || branch.node.name() == options.branch))
            branches.push_back(branch.node);
    if (branches.empty())
        return context.fail(base::failed_precondition(
            view::compensated(tx)     ? "the heuristic damage of this payment is already compensated"
            : !options.branch.empty() ? "branch " + options.branch + " has no heuristic damage; there is nothing to compensate"
            : tx.damage ? "the damaged branch was forgotten, so there is nothing to compensate; its last operator action records how it "
                          "was corrected"
                        : "this payment has no known heuristic damage; there is nothing to compensate"));
    Json done = Json::array();
    bool booked = false;
    for (const auto node : branches) {
        const std::string key = (options.key.empty() ? Context::new_key() : options.key) + "-" + node.name();
        const client::OrderRequest request{*xid, client::Action::compensate, node, context.actor, options.reason, options.ticket, key};
        auto reply = client.order(request);
        if (!reply && branches.size() == 1) return context.fail(reply.error());
        // A failure at one branch does not stop the others.
        const std::string text = reply ? reply->text : "failed at " + node.name() + ": " + reply.error().message;
        if (!reply) context.fail_expectation();
        booked = booked || reply.ok();
        if (context.json)
            done.push_back({{"branch", node.name()}, {"done", reply.ok()}, {"text", text}, {"idempotency_key", request.idempotency_key}});
        else
            say("{}  {}\n", xid->short_text(), text);
    }
    if (context.json) context.print({{"xid", xid->text()}, {"booked", booked}, {"orders", done}});
}

}  // namespace

void add_compensate(CLI::App* tx, Context& context) {
    auto options = std::make_shared<CompensateOptions>();
    auto* command =
        tx->add_subcommand("compensate", "show the balance errors caused by heuristic damage; with --reason, post the decided outcome");
    command->add_option("payment", options->reference, "the payment's XID (full or short), key or full reference")
        ->required()
        ->type_name("XID");
    command->add_option("--branch", options->branch, "compensate only at this participant")->type_name("NODE");
    command->add_option("--reason", options->reason, "the reason to record in the audit log; without it, nothing is posted")
        ->type_name("TEXT");
    command->add_option("--ticket", options->ticket, "a ticket number to record in the audit log");
    command->add_option("--key", options->key, "the idempotency key of the action (default: a new key)");
    command->callback([&context, options] { context.connected(options->reason.empty() ? preview : compensate, *options); });
}

}  // namespace indoubt::cli
