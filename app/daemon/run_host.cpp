// SPDX-License-Identifier: GPL-3.0-or-later
#include "daemon/run_host.h"

#include <unistd.h>

#include <iostream>
#include <nlohmann/json.hpp>

#include "base/shown_text.h"
#include "cluster/distributed/host_process.h"
#include "daemon/ready_line.h"
#include "net/http/connect.h"
#include "net/transport/unary_call.h"

namespace indoubt {
namespace {

std::string host_ready_line(const cluster::HostOptions& options, const cluster::HostProcess& host, const std::string& http, bool json) {
    const hosts::ClusterFile& file = options.file;
    const hosts::HostEntry& entry = host.entry();
    const std::string metrics = metrics_page(host.metrics_address(), !options.local.metrics_tls.empty());
    if (!json)
        return base::shown("ready: host " + entry.name + " of " + file.name + " (" + file.environment + ", " + file.protocol + ")" +
                           (entry.gateway ? ", gateway at " + entry.gateway_address() : "") +
                           (metrics.empty() ? "" : ", metrics at " + metrics) + (http.empty() ? "" : ", HTTP at " + http));
    nlohmann::ordered_json line{{"ready", true},
                                {"name", file.name},
                                {"environment", file.environment},
                                {"host", entry.name},
                                {"data", options.local.data_directory.string()},
                                {"protocol", file.protocol},
                                {"nodes", nlohmann::ordered_json::array()},
                                {"pid", ::getpid()}};
    for (const base::NodeId node : entry.nodes) line["nodes"].push_back(node.name());
    if (entry.gateway) line["address"] = entry.gateway_address();
    if (!metrics.empty()) line["metrics"] = metrics;
    if (!http.empty()) line["http"] = http;
    return line.dump();
}

// Null without --http.
base::Result<std::unique_ptr<http::Server>> serve_http(const HostArguments& arguments, const http::Handlers& handlers,
                                                       const hosts::HostEntry& entry) {
    if (arguments.http.empty()) return std::unique_ptr<http::Server>();
    if (!entry.gateway) return base::invalid_argument(msg("--http needs a gateway, and host %1 has none", entry.name));
    return http::Server::start(arguments.http, arguments.http_tls, handlers);
}

bool stop_is_pending() {
    sigset_t pending;
    return ::sigpending(&pending) == 0 && (::sigismember(&pending, SIGTERM) == 1 || ::sigismember(&pending, SIGINT) == 1);
}

}  // namespace

base::Result<> run_host(const HostArguments& arguments, cluster::ClusterOptions local, bool json, const sigset_t& signals) {
    const auto file = hosts::ClusterFile::read(arguments.cluster_file);
    if (!file) return file.error();
    if (local.data_directory.empty()) local.data_directory = file->directory / "data";
    const http::ConnectApi connect = http::make_connect_api();
    local.entry = connect.entry;
    base::Result<> result = base::Ok{};
    const auto failed = [&result](const base::Error& error) {
        result = error;
        ::kill(::getpid(), SIGTERM);
    };
    cluster::HostOptions options{*file, std::move(local), arguments.take_over, stop_is_pending, failed};
    auto host = cluster::HostProcess::start(options);
    if (!host) return host.error();
    const auto api = serve_http(arguments, connect.handlers, (*host)->entry());
    if (!api) return api.error();
    std::cout << host_ready_line(options, **host, *api ? (*api)->url() : "", json) << '\n' << std::flush;
    int signal = 0;
    // The program on disk may be newer, so the restart stays within this process.
    while (::sigwait(&signals, &signal) == 0 && signal == restart_signal) {
        const auto next = hosts::ClusterFile::read(arguments.cluster_file);
        if (!next || next->generation() <= options.file.generation()) continue;
        const auto held_calls = connect.entry->hold();
        if (!(*host)->metrics_address().empty()) options.local.metrics = (*host)->metrics_address();
        host->reset();
        options.file = *next;
        options.restarted = true;
        options.take_over = options.local.attach_accounts = false;
        options.local.accept_loss.clear();
        host = cluster::HostProcess::start(options);
        if (!host) return host.error();
    }
    host->reset();
    options.local.log_line(cluster::Remark::progress, "stopped");
    return result;
}

}  // namespace indoubt
