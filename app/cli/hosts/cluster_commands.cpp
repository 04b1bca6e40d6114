// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/hosts/cluster_commands.h"

#include "accounts/factory/factory.h"
#include "base/shell_command.h"
#include "cli/common/render.h"
#include "client/maintenance/move.h"
#include "net/hosts/etcd_config.h"
#include "net/hosts/file_names.h"
#include "net/hosts/setup.h"
#include "net/security/certificates.h"
#include "view/fold/written_time.h"

namespace indoubt::cli {
namespace {

struct ClusterInitOptions {
    hosts::Setup setup;
    std::string directory, from;
    std::vector<std::string> hosts, accounts, banks;
};

Json host_folders_json(const hosts::ClusterFile& cluster) {
    Json list = Json::array();
    for (const auto& host : cluster.hosts)
        list.push_back({{"name", host.name},
                        {"address", host.address},
                        {"port", host.port},
                        {"gateway", host.gateway},
                        {"etcd", hosts::runs_etcd(cluster, host)},
                        {"nodes", names_of(host.nodes)},
                        {"directory", (cluster.directory / host.name).string()}});
    return list;
}

void print_new_cluster(const hosts::ClusterFile& cluster, const std::filesystem::path& directory) {
    say("Created the cluster {} ({}, {}) in {}.\n\n", cluster.name, cluster.environment, cluster.protocol, directory.string());
    Table table({{"HOST"}, {"ADDRESS"}, {"PORTS"}, {"NODES"}, {"GATEWAY"}, {"ETCD"}});
    for (const auto& host : cluster.hosts)
        table.row({host.name, host.address, fmt::format("{}-{}", host.port, host.port + host.port_count() - 1),
                   join(names_of(host.nodes), ", "), host.gateway ? "yes" : "no", hosts::runs_etcd(cluster, host) ? "yes" : "no"});
    table.print();
    const auto& first = cluster.hosts.front();
    say("\nCopy each host's folder to that host, and start it there. For example, on {}:\n", first.name);
    if (hosts::runs_etcd(cluster, first)) say("  {} &\n", base::command_text("etcd --config-file {}/etcd.yaml", first.name));
    say("  {}\nThen check the cluster from here:\n", base::command_text("indoubtd --cluster {}/cluster.json", first.name));
    say("  {}\n", base::command_text("indoubtctl --cluster {} cluster check", directory / hosts::file_names::cluster));
    say("Keep ca.key and owner.token secret. The hosts do not need them.\n");
}

void init_cluster(Context& context, const ClusterInitOptions& options) {
    hosts::Setup setup = options.setup;
    setup.directory = options.directory;
    for (const std::string& text : options.hosts) {
        const auto host = hosts::parse_host(text);
        if (!context.take(host)) return;
        setup.hosts.push_back(*host);
    }
    const auto accounts = factory::parse_options(options.accounts);
    if (!context.take(accounts)) return;
    const auto banks = hosts::parse_banks(options.banks);
    if (!context.take(banks)) return;
    setup.banks = *banks;
    // Both default protocols work with external accounts.
    const auto usable =
        factory::check_cluster(*accounts, setup.participants.value_or(hosts::participants_for(*banks)), setup.protocol.value_or("2pc-pa"));
    if (!context.take(usable)) return;
    setup.accounts = factory::with_verified_tls(*accounts);
    const bool moves = !options.from.empty();
    const auto cluster = moves ? maintenance::move_to_hosts(options.from, setup, now_ns()) : hosts::create_cluster(setup, now_ns());
    if (!context.take(cluster)) return;
    if (moves && !context.json) say("Moved the data of {} into the hosts' folders. That directory no longer starts.\n", options.from);
    if (moves && !cluster->accounts.empty())
        context.message("Start each host once with --attach-accounts, because some banks have external accounts.");
    if (cluster->time_zone.empty())
        context.message(
            "This machine's time zone has no name, so each host will use its own. To prevent that, create the cluster with --time-zone.");
    if (!context.json) return print_new_cluster(*cluster, setup.directory);
    context.print({{"cluster_file", (cluster->directory / hosts::file_names::cluster).string()},
                   {"token_file", (cluster->directory / hosts::file_names::owner_token).string()},
                   {"identity", cluster->identity_text()},
                   {"protocol", cluster->protocol},
                   {"hosts", host_folders_json(*cluster)}});
}

void renew_cluster(Context& context, const std::string& directory, int days) {
    const auto cluster = hosts::ClusterFile::read(directory);
    if (!context.take(cluster)) return;
    const auto expires_ns = hosts::renew_certificates(*cluster, days, now_ns());
    if (!context.take(expires_ns)) return;
    if (context.json) return context.print({{"expires_at", view::utc_text(*expires_ns)}, {"hosts", host_folders_json(*cluster)}});
    say("Renewed {}, valid until {}.\n", counted(cluster->hosts.size(), "certificate"), security::validity_text(*expires_ns));
    say("Copy host.pem from each host's folder to that host.\n"
        "indoubtd and etcd load it without a restart.\n");
}

void add_validity_option(CLI::App& command, int& days) {
    command.add_option("--days", days, "how many days the hosts' certificates are valid")->capture_default_str();
}

void add_etcd_options(CLI::App& command, hosts::Setup& setup) {
    auto& external = setup.external_etcd;
    auto* own = command.add_flag("--etcd", setup.etcd, "configure etcd on the first three hosts, or on the first if there are fewer");
    auto* endpoint = command.add_option("--etcd-endpoint", external.endpoints, "use an existing etcd; repeat it for each member");
    endpoint->type_name("HOST:PORT")->allow_extra_args(false)->delimiter(',')->excludes(own);
    auto* ca =
        command.add_option("--etcd-ca", external.ca_file, "the CA certificate of the existing etcd; required unless it is on loopback");
    auto* certificate = command.add_option("--etcd-cert", external.certificate_file, "a client certificate for the existing etcd");
    auto* key = command.add_option("--etcd-key", external.key_file, "the private key of that certificate");
    ca->type_name("FILE")->needs(endpoint);
    certificate->type_name("FILE")->needs(key);
    key->type_name("FILE")->needs(certificate);
}

void add_cluster_init(CLI::App& group, Context& context) {
    auto options = std::make_shared<ClusterInitOptions>();
    hosts::Setup& setup = options->setup;
    auto* command = group.add_subcommand("init", "Create the cluster file, a certificate authority and a folder for each host");
    command->add_option("directory", options->directory, "a new or empty directory")->required();
    command->add_option("--host", options->hosts, "a host and its first port (default: 7400); repeat it for each host")
        ->type_name("NAME=ADDRESS[:PORT]")
        ->allow_extra_args(false)
        ->delimiter(',')
        ->required();
    add_etcd_options(*command, setup);
    command->add_option("--gateways", setup.gateways, "how many of the first hosts serve clients (default: 2 with etcd, otherwise 1)");
    command->add_option("--participants", setup.participants, "the number of participants, 1 to 16 (default: 3, or up to the last --bank)");
    command->add_option("--bank", options->banks, "a participant's BIC and name; repeat it for each")
        ->type_name("NODE=BIC:NAME")
        ->allow_extra_args(false);
    command->add_option("--time-zone", setup.time_zone, "the time zone of business dates (default: this machine's)")->type_name("NAME");
    auto* demo = command->add_flag_callback(
        "--demo-accounts", [&setup] { setup.demo_accounts = true; }, "open the demo accounts (default: except in production)");
    demo->excludes(command->add_flag_callback(
        "--no-demo-accounts", [&setup] { setup.demo_accounts = false; }, "do not open the demo accounts"));
    command
        ->add_option("--accounts", options->accounts, "keep a participant's accounts in your own service or database; repeat it for each")
        ->type_name("NODE=URI")
        ->allow_extra_args(false);
    command->add_option("--protocol", setup.protocol, "the default commit protocol (default: etcd-2pc with etcd, otherwise 2pc-pa)");
    command->add_option("--environment", setup.environment, "sandbox, drill, test or production")->capture_default_str();
    command->add_option("--name", setup.name, "the cluster name (default: the name of the directory)");
    command->add_option("--prepare-timeout-ms", setup.prepare_timeout_ms, "how long a coordinator waits for votes")->capture_default_str();
    command->add_option("--identity", setup.identity, "the identity of the cluster whose backup you will restore (default: a new one)")
        ->type_name("HEX");
    auto* from =
        command->add_option("--from", options->from, "move the stopped cluster in this data directory to the hosts")->type_name("DIR");
    for (const char* kept :
         {"--participants", "--bank", "--time-zone", "--demo-accounts", "--no-demo-accounts", "--accounts", "--environment", "--identity"})
        from->excludes(kept);
    add_validity_option(*command, setup.certificate_days);
    command->callback([&context, options] { init_cluster(context, *options); });
}

void add_cluster_renew(CLI::App& group, Context& context) {
    auto directory = std::make_shared<std::string>();
    auto days = std::make_shared<int>(hosts::default_certificate_days);
    auto* command = group.add_subcommand("renew", "Issue new keys and certificates for all hosts; the cluster can keep running");
    command->add_option("directory", *directory, "the directory that `cluster init` created")->required();
    add_validity_option(*command, *days);
    command->callback([&context, directory, days] { renew_cluster(context, *directory, *days); });
}

}  // namespace

void add_cluster_commands(CLI::App& app, Context& context) {
    auto* group = add_group(app, "cluster", "Change or share a cluster, or set up, check or try one on several hosts");
    add_cluster_init(*group, context);
    add_cluster_apply(*group, context);
    add_cluster_check(*group, context);
    add_cluster_renew(*group, context);
    add_cluster_share(*group, context);
    add_cluster_demo(*group, context);
}

}  // namespace indoubt::cli
