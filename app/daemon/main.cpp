// SPDX-License-Identifier: GPL-3.0-or-later
// indoubtd: the local cluster without a window. Prints one ready line, runs until SIGTERM or SIGINT, also when its terminal is closed.
// Exit codes: 0 stopped in order, 2 bad input or a cluster that cannot start (the reason is on stderr).
#include <pthread.h>
#include <pwd.h>
#include <signal.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cstdlib>
#include <iostream>
#include <spdlog/sinks/base_sink.h>
#include <spdlog/spdlog.h>

#include "accounts/factory/factory.h"
#include "arguments/decimal_integers.h"
#include "base/diagnostics.h"
#include "base/shown_text.h"
#include "base/text.h"
#include "base/version.h"
#include "client/api/sharing.h"
#include "cluster/cluster.h"
#include "daemon/findings.h"
#include "daemon/huge_pages.h"
#include "daemon/option_file.h"
#include "daemon/ready_line.h"
#include "daemon/run_host.h"
#include "daemon/xa_start.h"
#include "net/http/connect.h"
#include "net/transport/unary_call.h"

namespace {

class DiagnosticSink final : public spdlog::sinks::base_sink<std::mutex> {
    void sink_it_(const spdlog::details::log_msg& message) override {
        spdlog::memory_buf_t line;
        formatter_->format(message, line);
        indoubt::base::write_diagnostic({line.data(), line.size()});
    }
    void flush_() override {}
};

std::string default_directory() {
    if (const char* data = std::getenv("XDG_DATA_HOME"); data && *data == '/') return std::string(data) + "/indoubt/daemon";
    if (const char* home = std::getenv("HOME"); home && *home == '/') return std::string(home) + "/.local/share/indoubt/daemon";
    return "indoubt-data";
}

// Whose decision it is to go on without lost records.
std::string user_name() {
    const passwd* entry = ::getpwuid(::geteuid());
    return entry && entry->pw_name && *entry->pw_name ? entry->pw_name : "uid " + std::to_string(::geteuid());
}

// Blocked in every thread from the start, so that only the main thread takes them, when it waits.
sigset_t block_stop_signals() {
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGTERM);
    sigaddset(&signals, SIGINT);
    sigaddset(&signals, indoubt::restart_signal);
    pthread_sigmask(SIG_BLOCK, &signals, nullptr);
    ::signal(SIGPIPE, SIG_IGN);
    ::signal(SIGHUP, SIG_IGN);   // the terminal was closed: others may pay here
    ::signal(SIGXFSZ, SIG_IGN);  // a file must not grow any more: the write says so, and its node
    return signals;
}

}  // namespace

int main(int argc, char** argv) {
    using namespace indoubt;
    indoubt::daemon::use_huge_pages();
    const sigset_t signals = block_stop_signals();

    cluster::ClusterOptions options;
    std::string data = default_directory(), protocol, trace = "sampled", log_level = "info";
    int participants = 0, faults = 0;
    std::vector<std::string> accept_loss, accounts, banks;
    std::string option_file, share;
    bool cooperative = false, json = false, demo = false, no_story = false, hidden = false;
    CLI::App app{"Run an Indoubt cluster as a daemon: a coordinator and its participants, operated through indoubtctl or the console.", "indoubtd"};
    app.set_version_flag("--version", indoubt::base::version_text());
    app.add_option("--config", option_file, "Read options from this file, one `name = value` a line; the command line overrides them")->type_name("FILE");
    const auto not_empty = [](const std::string& value) { return std::string(value.empty() ? "the value is empty" : ""); };
    const auto positive = [](const std::string& value) { return std::string(value == "0" ? "must be at least 1 ms" : ""); };
    auto* place = app.add_option("--data", data, "The data directory")->capture_default_str();
    auto* given = app.add_option("--participants", participants, "The number of participants, 1 to 16 (default: as stored in the data "
                                                                 "directory, or 3, or up to the last --bank)");
    app.add_option("--bank", banks, "A participant's BIC and name; repeat it for each participant (default: as stored in the data directory, or a demo bank)")->type_name("NODE=BIC:NAME");
    auto* spare = app.add_option("--faults", faults, "The number of failures F to tolerate, 0 to 2, with 2F+1 acceptors or replicas if "
                                                     "the protocol uses them (default: as stored in the data directory, or 0)");
    app.add_flag("--colocated", options.colocated, "Run the additional acceptors or replicas on participant nodes (default: as stored "
                                                   "in the data directory)");
    auto* chosen = app.add_option("--protocol", protocol, "The default commit protocol for payments (default: as stored in the data "
                                                          "directory, or 2pc-pa)");
    app.add_flag("--cooperative", cooperative, "Enable cooperative termination: in-doubt branches query each other");
    app.add_option("--listen", options.listen, "The address for clients: unix, unix:PATH or a loopback HOST:PORT (port 0 picks a free "
                                               "port)")->capture_default_str();
    app.add_option("--share", share, "Also serve invited colleagues over TLS at this address (default: as stored in the data directory, or off)")->type_name("HOST:PORT")->check(not_empty);
    app.add_option("--metrics", options.metrics, "Serve Prometheus metrics, protected by a user's token, and /healthz on a loopback HOST:PORT (port 0 "
                                                 "picks a free port; default: off)")->type_name("HOST:PORT");
    app.add_option("--metrics-tls", options.metrics_tls, "Serve them over HTTPS, on any address, with the private key and the certificate "
                                                         "in this PEM file")->type_name("FILE")->needs("--metrics");
    HostArguments host;
    app.add_option("--http", host.http, "Serve the API as JSON over HTTP on a loopback HOST:PORT (port 0 picks a free port; default: off)")->type_name("HOST:PORT");
    app.add_option("--http-tls", host.http_tls, "Serve it over HTTPS, on any address, with the private key and the certificate in this PEM file")
        ->type_name("FILE")->needs("--http");
    app.add_option("--trace", trace, "The trace level: off, sampled or all")->capture_default_str();
    auto* environment = app.add_option("--environment", options.environment, "The environment: sandbox, drill, test or production (default: as stored in the data directory, or sandbox)")->check(not_empty);
    bool databases = false;
    app.add_flag("--databases", databases, "Monitor the PostgreSQL, MySQL and MariaDB servers in `indoubtctl database list` that belong to "
                                           "--environment, instead of running participants");
    app.add_option("--accounts", accounts, "Keep a participant's accounts in your own service or database: grpc://, postgresql://, mariadb:// "
                                           "or mysql://; repeat it for each participant (default: as stored in the data directory)")
        ->type_name("NODE=URI")
        ->excludes("--databases");
    app.get_option("--bank")->excludes("--databases");
    app.add_flag("--attach-accounts", options.attach_accounts, "Let a restored or copied data directory use the external accounts, because "
                                                               "it replaces the original");
    app.add_option("--name", options.name, "The cluster name, shown in the console's title (default: as stored in the data directory)")->check(not_empty);
    app.add_option("--time-zone", options.time_zone, "The time zone of business dates, such as Europe/Berlin (default: as stored in the data directory, or this machine's)")->type_name("NAME")->check(not_empty);
    app.add_option("--prepare-timeout-ms", options.prepare_timeout_ms, "How long the coordinator waits for votes (default: as stored in the data directory, or 10000)")->check(positive);
    app.add_option("--lock-timeout-ms", options.lock_timeout_ms, "How long a branch waits for a lock (default: as stored in the data directory, or 1000)")->check(positive);
    app.add_option("--memory", options.memory_mb, "The approximate memory limit; older payments and events are read from disk")
        ->type_name("MB")
        ->capture_default_str();
    app.add_option("--memory-payments", options.memory_payments)->check(CLI::Range(1, 1'000'000))->group("");  // for tests
    app.add_option("--bench-accounts", options.bench_accounts, "The number of extra accounts to open at each new participant, for load "
                                                               "tests outside production");
    app.add_flag("--demo-accounts", demo, "Open the demo accounts in a new cluster (default: except in production)");
    app.add_flag("--no-demo-accounts", no_story, "Do not open the demo accounts in a new cluster");
    auto* accepted = app.add_option("--accept-loss", accept_loss, "Start these nodes although some of their log records are lost")->type_name("NODE");
    app.add_option("--reason", options.accept_note.reason, "The reason for accepting the loss, recorded in the nodes' logs")->needs(accepted);
    bool examine = false;
    app.add_flag("--examine", examine)->group("");  // for `indoubtctl doctor`
    app.add_flag("--hidden", hidden, "Do not add this cluster to the registry of running clusters");
    app.add_flag("--json", json, "Print the ready line as JSON");
    app.add_option("--log-level", log_level, "The log level")
        ->capture_default_str()
        ->check(CLI::IsMember({"trace", "debug", "info", "warn", "error", "off"}));
    auto* several = app.add_option("--cluster", host.cluster_file, "Run one host of a cluster made by `indoubtctl cluster init`; the default "
                                                                   "data directory is then `data` beside the file")->type_name("FILE");
    app.add_flag("--take-over", host.take_over, "Make this host's gateway the primary, when etcd cannot elect one")->needs(several);
    indoubt::arguments::read_integers_as_decimal(app);
    std::vector<std::string> words(argv + 1, argv + argc);
    app.failure_message([&](const CLI::App*, const CLI::Error& error) { return "indoubtd: " + factory::hide_addresses(error.what(), words) + "\nRun `indoubtd --help` for usage.\n"; });
    try {
        app.parse(argc, argv);
        if (app.count("--config") > 0) {
            const auto stored = read_option_file(option_file, app);
            if (!stored) throw CLI::ValidationError(base::shown(stored.error().message.english()));
            words.insert(words.begin(), stored->begin(), stored->end());
            app.parse(std::vector<std::string>(words.rbegin(), words.rend()));  // CLI11 takes them in reverse
        }
    } catch (const CLI::Success& success) {
        return app.exit(success);
    } catch (const CLI::ParseError& error) {
        app.exit(error);
        return 2;
    }

    auto logger = std::make_shared<spdlog::logger>("indoubtd", std::make_shared<DiagnosticSink>());
    logger->set_level(spdlog::level::from_str(log_level));
    logger->set_pattern("%Y-%m-%dT%H:%M:%S.%e%z %l %v");
    const auto refuse = [&](const Text& why) {
        std::cerr << "indoubtd: " << base::shown(why.english()) << "\n";
        return 2;
    };
    const auto own_directory = [&] { return several->count() > 0 && place->count() == 0 ? std::string() : data; };
    if (examine) {
        std::cout << backup::examination_line(examine_own_directory(own_directory(), host.cluster_file)) << std::endl;
        return 0;
    }
    // The reason stays the last line, which scripts read.
    const auto refuse_start = [&](const Text& why) {
        if (!databases) std::cerr << findings_after_refusal(own_directory(), host.cluster_file);
        return refuse(why);
    };
    auto level = cluster::parse_trace_level(trace);
    if (!level) return refuse(level.error().message);
    options.trace = *level;
    options.accept_note.actor = user_name();
    options.accept_note.facts.kind = events::NoteKind::action;  // so that the reason is never parsed
    for (const std::string& name : accept_loss) {
        auto node = base::NodeId::parse(name);
        if (!node) return refuse(base::verbatim("accept-loss: " + factory::hide_addresses(node.error().message.english(), {name})));
        options.accept_loss.push_back(*node);
    }
    const auto addresses = factory::parse_options(accounts);
    if (!addresses) return refuse(addresses.error().message);
    options.accounts = *addresses;
    const auto named = hosts::parse_banks(banks);
    if (!named) return refuse(named.error().message);
    options.banks = *named;
    if (databases) {
        if (environment->count() == 0) options.environment = "production";
        if (place->count() == 0) data = default_directory() + "-databases-" + options.environment;
    }
    options.data_directory = data;
    if (chosen->count() > 0) options.protocol = {protocol, cooperative};
    options.cooperative = cooperative;
    if (demo && no_story) return refuse(base::verbatim("--demo-accounts cannot be combined with --no-demo-accounts"));
    if (demo || no_story) options.story_accounts = demo;
    options.announce = !hidden;
    if (given->count() > 0) options.participants = participants;
    if (spare->count() > 0) options.faults = faults;
    options.log_line = [logger](cluster::Remark remark, const std::string& line) { logger->log(remark == cluster::Remark::trouble ? spdlog::level::warn : spdlog::level::info, base::shown(line)); };  // one line, whatever names it holds
    for (const base::NodeId node : options.accept_loss)
        logger->warn("--accept-loss {0} is set, so {0} continues without any records that it has lost. Use this option for one start only, and do not leave it in a service file", node.name());
    if (!databases) options.restart = [] { ::kill(::getpid(), restart_signal); };
    if (several->count() > 0) {
        for (const char* name : {"--participants", "--faults", "--colocated", "--protocol", "--cooperative", "--listen", "--share", "--environment", "--databases", "--accounts", "--name", "--prepare-timeout-ms", "--lock-timeout-ms", "--bank", "--time-zone", "--demo-accounts"})
            if (app.count(name) > 0) return refuse(base::verbatim(std::string(name) + " cannot be combined with --cluster, because the cluster file describes the cluster"));
        if (place->count() == 0) options.data_directory.clear();
        const auto ran = run_host(host, std::move(options), json, signals);
        return ran ? 0 : refuse_start(ran.error().message);
    }
    if (databases)
        if (const auto opened = open_xa_recovery(options); !opened) return refuse(opened.error().message);

    const http::ConnectApi connect = http::make_connect_api();
    options.entry = connect.entry;
    const bool metrics_tls = !options.metrics_tls.empty();
    auto started = cluster::Cluster::start(options);
    if (!started) return refuse_start(started.error().message);
    auto running = std::move(started).value();
    if (!share.empty()) {
        const auto owner = client::connect({{running->address(), running->token_file().string()}});
        const auto shared = owner ? client::set_sharing(**owner, {share, user_name()}) : owner.error();
        if (!shared) return refuse(shared.error().message);
        logger->info("shared over TLS at {}", shared->address);
    }
    base::Result<std::unique_ptr<http::Server>> api = std::unique_ptr<http::Server>();
    if (!host.http.empty()) api = http::Server::start(host.http, host.http_tls, connect.handlers);
    if (!api) return refuse(api.error().message);
    const std::string ready = daemon_ready_line(running->shape(), running->address(), running->token_file().string(), data, metrics_page(running->metrics_address(), metrics_tls), *api ? (*api)->url() : "", json);
    std::cout << (!json && ::isatty(STDOUT_FILENO) == 1 ? base::shown(ready) : ready) << std::endl;

    int signal = 0;
    while (sigwait(&signals, &signal) == 0 && signal == restart_signal) {
        if (databases) continue;
        logger->info("restarting with the changed configuration");
        const auto held_calls = connect.entry->hold();
        running->prepare_restart(options);
        running.reset();
        started = cluster::Cluster::start(options);
        if (!started) return refuse_start(started.error().message);
        running = std::move(started).value();
    }
    logger->info("stopping on {}", signal == SIGINT ? "SIGINT" : "SIGTERM");
    running->stop();
    api->reset();
    logger->info("stopped");
    return 0;
}
