// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl cluster share`: serves a cluster that runs in one process over TLS.
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/hosts/cluster_commands.h"
#include "client/api/sharing.h"

namespace indoubt::cli {
namespace {

struct ShareOptions {
    std::string address, reason;
    bool off = false;
};

void share_cluster(Context& context, client::OperatorClient& client, const ShareOptions& options) {
    const bool changes = options.off || !options.address.empty();
    const auto sharing =
        changes ? client::set_sharing(client, {options.address, context.actor, options.reason}) : client::get_sharing(client);
    if (!context.take(sharing)) return;
    const std::string problem = sharing->problem.english();
    if (!problem.empty()) context.fail_expectation();
    if (context.json) return context.print({{"address", nullable(sharing->address)}, {"problem", nullable(problem)}});
    if (!problem.empty()) return say("The cluster cannot be shared at the moment: {}\n", problem);
    if (sharing->address.empty()) return say("The cluster is not shared.\n");
    say("The cluster is shared over TLS at {}.\n", sharing->address);
}

}  // namespace

void add_cluster_share(CLI::App& group, Context& context) {
    auto options = std::make_shared<ShareOptions>();
    auto* command = group.add_subcommand("share", "serve a cluster that runs in one process over TLS, or show whether it is served");
    auto* address =
        command
            ->add_option("address", options->address, "this machine's name or IP address, as colleagues reach it; the default port is 7400")
            ->type_name("HOST:PORT");
    command->add_flag("--off", options->off, "stop sharing, and disconnect the colleagues")->excludes(address);
    command->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT");
    command->callback([&context, options] { context.connected(share_cluster, *options); });
}

}  // namespace indoubt::cli
