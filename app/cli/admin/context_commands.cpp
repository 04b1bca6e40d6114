// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl context`: saved connections, which the console shares.
#include "cli/common/context.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "client/api/contexts.h"
#include "client/api/running.h"
#include "client/api/sharing.h"
#include "net/hosts/cluster_file.h"
#include "net/security/token.h"

namespace indoubt::cli {
namespace {

struct ContextOptions {
    std::string name, data, invitation;
    bool none = false;
};

void warn_of_variables(const Context& context) {
    for (const char* variable : {client::cluster_variable, client::connect_variable})
        if (const char* value = std::getenv(variable); value && *value)
            context.message(
                fmt::format("Warning: {} is set, so commands in this shell use {} and not the current context.", variable, value));
}

void list_contexts(Context& context) {
    warn_of_variables(context);
    const auto contexts = client::read_contexts();
    if (!context.take(contexts)) return;
    if (context.json) {
        const auto row = [](const client::SavedContext& one) -> Json {
            return {{"name", one.name},
                    {"environment", nullable(one.environment)},
                    {"address", nullable(one.connection.target)},
                    {"cluster_file", nullable(one.connection.cluster_file)},
                    {"ca_file", nullable(one.connection.ca_file)},
                    {"token_file", nullable(one.connection.token_file)},
                    {"data_directory", nullable(one.data_directory)}};
        };
        return context.print({{"current", nullable(contexts->current)}, {"contexts", list_of(contexts->saved, row)}});
    }
    if (contexts->saved.empty()) return say("No contexts. `indoubtctl context add NAME` saves a connection.\n");
    Table table({{"CURRENT"}, {"NAME"}, {"ENVIRONMENT"}, {"CLUSTER", Align::left, 0}});
    for (const client::SavedContext& one : contexts->saved)
        table.row({one.name == contexts->current ? "yes" : "-", one.name, one.environment.empty() ? "-" : one.environment, one.location()});
    table.print();
}

base::Result<> save_invitation(const Context& context, const ContextOptions& options) {
    if (!context.cluster_file.empty() || !context.token_file.empty() || context.connect.size() > 1)
        return base::invalid_argument(
            "--invitation can be combined only with one --connect address, which replaces the address in the file");
    const auto accepted =
        client::accept_invitation(options.invitation, options.name, context.connect.empty() ? "" : context.connect.front());
    return accepted ? base::Result<>(base::Ok{}) : accepted.error();
}

// The cluster need not be running, so only its files are checked.
base::Result<> save_context(const Context& context, const ContextOptions& options) {
    if (!options.invitation.empty()) return save_invitation(context, options);
    const bool remote = !context.connect.empty() || !context.cluster_file.empty();
    if (remote == !options.data.empty()) return base::invalid_argument("give either --connect or --cluster, or --data");
    if (context.connect.size() > 1 && context.cluster_file.empty())
        return base::invalid_argument("a context takes only one --connect address");
    if (std::error_code error; !remote && !std::filesystem::is_directory(options.data, error))
        return base::invalid_argument("--data: " + options.data + " is not a directory");
    client::SavedContext saved{
        options.name, {fmt::format("{}", fmt::join(context.connect, ",")), context.token_file, context.cluster_file}, options.data};
    if (!context.token_file.empty())
        if (const auto token = security::read_token_file(context.token_file); !token) return token.error();
    if (!context.cluster_file.empty()) {
        const auto file = hosts::ClusterFile::read(context.cluster_file);
        if (!file) return file.error();
        saved.environment = file->environment;
    }
    return client::add_context(std::move(saved));
}

void report_context(Context& context, const base::Result<>& done, const std::string& name, const std::string& words) {
    if (!context.take(done)) return;
    if (context.json) return context.print({{"name", nullable(name)}});
    say("{}\n", words);
}

}  // namespace

void add_context_commands(CLI::App& app, Context& context) {
    auto* group = add_group(app, "context", "save connections to clusters, and choose the default; the console shares them");
    auto options = std::make_shared<ContextOptions>();
    group->add_subcommand("list", "list the saved connections")->callback([&context] { list_contexts(context); });

    auto* add = group->add_subcommand("add", "save the connection that --connect, --cluster and --token-file describe");
    add->add_option("name", options->name, "a name for the connection")->required()->type_name("NAME");
    add->add_option("--data", options->data, "instead, the data directory of a cluster on this machine")->type_name("DIR");
    add->add_option("--invitation", options->invitation, "instead, an invitation to a shared cluster, which is exchanged for your token")
        ->type_name("FILE")
        ->excludes("--data");
    add->callback([&context, options] {
        context.accepts_invitation = !options->invitation.empty();
        report_context(context, save_context(context, *options), options->name, "Saved the context " + options->name + ".");
    });

    auto* use = group->add_subcommand("use", "make a saved connection the default of indoubtctl");
    auto* name = use->add_option("name", options->name, "the name of the context")->type_name("NAME");
    use->add_flag("--none", options->none, "use the cluster that runs on this machine again")->excludes(name);
    use->callback([&context, options] {
        if (options->name.empty() && !options->none) return context.fail(base::invalid_argument("give the name of a context, or --none"));
        report_context(
            context, client::use_context(options->name), options->name,
            "The default is now " + (options->none ? "the cluster that runs on this machine" : "the context " + options->name) + ".");
        warn_of_variables(context);
    });

    auto* remove = group->add_subcommand("remove", "forget a saved connection; the cluster and its data stay");
    remove->add_option("name", options->name, "the name of the context")->required()->type_name("NAME");
    remove->callback([&context, options] {
        report_context(context, client::remove_context(options->name), options->name, "Removed the context " + options->name + ".");
    });
}

}  // namespace indoubt::cli
