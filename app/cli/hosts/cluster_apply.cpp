// SPDX-License-Identifier: GPL-3.0-or-later
// `cluster apply` previews a change of the configuration and writes it. The cluster adopts it at its next start, or with
// --live while payments go on.
#include <thread>

#include "accounts/factory/factory.h"
#include "cli/common/confirm.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/hosts/cluster_commands.h"
#include "client/api/call.h"
#include "client/maintenance/new_cluster.h"
#include "net/hosts/change.h"
#include "net/hosts/file_names.h"
#include "net/hosts/setup.h"
#include "rpcs/cluster_change.h"
#include "storage/disk/directory_files.h"

namespace indoubt::cli {
namespace {

struct ClusterApplyOptions {
    std::string directory;
    std::vector<std::string> banks, accounts, hosts;
    bool dry_run = false, yes = false, live = false;
};

base::Result<hosts::Change> change_of(const ClusterApplyOptions& options) {
    const auto banks = hosts::parse_banks(options.banks);
    if (!banks) return banks.error();
    const auto accounts = factory::parse_options(options.accounts);
    if (!accounts) return accounts.error();
    hosts::Change change{*banks, *accounts};
    for (const std::string& text : options.hosts) {
        const auto host = hosts::parse_host(text);
        if (!host) return host.error();
        change.hosts.push_back(*host);
    }
    return change;
}

template <class File, class Write>
void preview_and_apply(Context& context, const ClusterApplyOptions& options, const base::Result<hosts::Plan<File>>& plan,
                       const Write& write, const char* next_step) {
    if (!context.take(plan)) return;
    if (!context.take(factory::check_cluster(plan->after.accounts, plan->after.participants, plan->after.protocol))) return;
    if (!context.json) {
        say("{}\n", plan->steps.empty() ? (options.live ? "The files are up to date." : "Nothing is left to change.")
                                        : "The changes to " + plan->after.name + ":");
        for (const Text& step : plan->steps) say("  {}\n", step.english());
    }
    const char* const question = options.live ? "Restart the running cluster with this configuration" : "Apply these changes";
    const bool applies = (!plan->steps.empty() || options.live) && !options.dry_run && confirmed(context, options.yes, question);
    if (applies && !context.take(write(plan->after))) return;
    if (context.json)
        return context.print({{"changes", list_of(plan->steps, [](const Text& step) { return step.english(); })}, {"applied", applies}});
    if (applies) say("Applied. {}\n", next_step);
}

// The daemon restarts at the same address, so the command can wait for its return.
base::Result<> apply_live(Context& context, const hosts::Configuration& after, const std::filesystem::path& directory) {
    const auto client = context.client_if_any();
    const auto before = client ? (*client)->info() : client.error();
    if (!before) return before.error();
    if (std::error_code error; !std::filesystem::equivalent(before->data_directory, directory, error))
        return base::failed_precondition("the running cluster uses " + before->data_directory + "; choose the right one with --connect");
    if (auto stored = maintenance::store_change(after, directory); !stored) return stored;
    if (const auto begun = client::call(**client, rpcs::ClusterChange{{}, context.actor}); !begun)
        return base::Error{begun.error().code, msg("the change is stored, and takes effect at the next start: %1", begun.error().message)};
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
    for (; std::chrono::steady_clock::now() < deadline; std::this_thread::sleep_for(std::chrono::milliseconds(100)))
        if (const auto now = (*client)->info(); now && now->nodes.front().incarnation > before->nodes.front().incarnation)
            return base::Ok{};
    return base::unavailable("the cluster has not returned within a minute; see the daemon's log");
}

base::Result<> apply_live(Context& context, const hosts::ClusterFile& stored, const hosts::ClusterFile& after) {
    if (auto possible = hosts::check_live_change(stored, after); !possible) return possible;
    if (context.cluster_file.empty()) context.cluster_file = stored.directory / hosts::file_names::cluster;
    const auto client = context.client_if_any();
    if (const auto running = client ? (*client)->info() : client.error(); !running) return running.error();
    if (auto written = hosts::apply_change(after, hosts::default_certificate_days, now_ns()); !written) return written;
    const auto begun = client::call(**client, rpcs::ClusterChange{after.json(), context.actor});
    if (begun) return base::Ok{};
    return base::Error{begun.error().code, msg("the folders are up to date, but the hosts do not restart: %1", begun.error().message)};
}

void apply_to_cluster(Context& context, const ClusterApplyOptions& options) {
    auto change = change_of(options);
    if (!context.take(change)) return;
    std::filesystem::path directory = options.directory;
    if (directory.filename() == storage::configuration_file) directory.replace_filename(".");
    if (std::error_code error;
        std::filesystem::is_directory(directory, error) && !std::filesystem::exists(directory / hosts::file_names::cluster, error)) {
        const auto write = [&](const hosts::Configuration& after) {
            return options.live ? apply_live(context, after, directory) : maintenance::store_change(after, directory);
        };
        if (const auto present = maintenance::plan_change(directory, {}))
            change->accounts = factory::with_verified_tls(change->accounts, present->after.accounts);
        return preview_and_apply(context, options, maintenance::plan_change(directory, *change), write,
                                 options.live ? "The cluster has restarted." : "Restart the cluster.");
    }
    const auto stored = hosts::ClusterFile::read(directory);
    if (!context.take(stored)) return;
    change->accounts = factory::with_verified_tls(change->accounts, stored->accounts);
    const auto write = [&](const hosts::ClusterFile& after) {
        return options.live ? apply_live(context, *stored, after) : hosts::apply_change(after, hosts::default_certificate_days, now_ns());
    };
    preview_and_apply(
        context, options, hosts::plan_change(*stored, *change), write,
        options.live
            ? "The hosts now restart in turn; `indoubtctl cluster check` shows how far they are. Start any new host from its folder."
            : "Copy each host's folder to that host, and restart indoubtd on all of them.");
}

}  // namespace

void add_cluster_apply(CLI::App& group, Context& context) {
    auto options = std::make_shared<ClusterApplyOptions>();
    auto* command =
        group.add_subcommand("apply", "Add a bank or a host, change an address, or apply an edited cluster file, with a preview");
    command->add_option("directory", options->directory, "the directory that `cluster init` created, or the data directory of one process")
        ->required();
    command->add_option("--bank", options->banks, "a new bank, or a new BIC and name; repeat it for each")
        ->type_name("NODE=BIC:NAME")
        ->allow_extra_args(false);
    command->add_option("--accounts", options->accounts, "the external accounts of a new bank, or their new address; repeat it for each")
        ->type_name("NODE=URI")
        ->allow_extra_args(false);
    command->add_option("--host", options->hosts, "a new host, or a new address and first port (default: 7400); repeat it for each")
        ->type_name("NAME=ADDRESS[:PORT]")
        ->allow_extra_args(false);
    command->add_flag("--live", options->live,
                      "restart the running cluster while payments go on; on several hosts, only to add banks and hosts");
    command->add_flag("--dry-run", options->dry_run, "show the preview and change nothing");
    command->add_flag("--yes", options->yes, "do not ask for confirmation");
    command->callback([&context, options] { apply_to_cluster(context, *options); });
}

}  // namespace indoubt::cli
