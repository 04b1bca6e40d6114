// SPDX-License-Identifier: GPL-3.0-or-later
// tx compensate: what would make good a branch that was forced against the decision, and the order to book it.
#include <algorithm>
#include <memory>

#include "cli/common/compensation.h"
#include "cli/common/context.h"
#include "cli/common/find_payment.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "view/fold/damage.h"

namespace indoubt::cli {

namespace {

struct CompensateOptions {
    std::string reference, branch, reason, ticket, key;
};

// What `tx compensate` would book, before anybody orders it.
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
                   view::compensated(tx) ? "the damage is compensated already"
                   : tx.damage           ? "nothing is left to compensate there"
                                         : "no branch was forced against the decision; no money is wrong");
    print_owed_table(owed);
    say("Nothing is booked yet. To book it: indoubtctl tx compensate {} --reason TEXT [--ticket CASE]\n{}\n", tx.xid.text(),
        overdraft_hint);
}

// Every damaged branch, or the one named, books what was decided: an order each.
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
            view::compensated(tx)     ? "the damage of this payment is compensated already"
            : !options.branch.empty() ? "branch " + options.branch + " did nothing against the decision; there is nothing to compensate"
            : tx.damage ? "the damaged branch is forgotten; there is nothing to compensate, its last order says how it was made good"
                        : "no branch of this payment is known to have been forced against its decision; there is nothing to compensate"));
    Json done = Json::array();
    bool booked = false;
    for (const auto node : branches) {
        const std::string key = (options.key.empty() ? Context::new_key() : options.key) + "-" + node.name();
        const client::OrderRequest request{*xid, client::Action::compensate, node, context.actor, options.reason, options.ticket, key};
        auto reply = client.order(request);
        if (!reply && branches.size() == 1) return context.fail(reply.error());
        // What one cannot do does not keep the others from it.
        const std::string text = reply ? reply->text : "not done at " + node.name() + ": " + reply.error().message;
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
        tx->add_subcommand("compensate", "damage: show which accounts are wrong by how much; with --reason, book there what was decided");
    command->add_option("payment", options->reference, "its XID (whole or as listed), key or whole reference")
        ->required()
        ->type_name("XID");
    command->add_option("--branch", options->branch, "only at this participant")->type_name("NODE");
    command->add_option("--reason", options->reason, "why; it is recorded with your name. Without it nothing is booked")->type_name("TEXT");
    command->add_option("--ticket", options->ticket, "the case it belongs to");
    command->add_option("--key", options->key, "idempotency key of the order (default: a new one)");
    command->callback([&context, options] { context.connected(options->reason.empty() ? preview : compensate, *options); });
}

}  // namespace indoubt::cli
