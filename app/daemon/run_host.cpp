// SPDX-License-Identifier: GPL-3.0-or-later
#include "daemon/run_host.h"

#include <unistd.h>

#include <iostream>
#include <nlohmann/json.hpp>

#include "base/shown_text.h"
#include "cluster/distributed/host_process.h"
#include "daemon/ready_line.h"

namespace indoubt {
namespace {

std::string host_ready_line(const cluster::HostOptions& options, const cluster::HostProcess& host, bool json) {
    const hosts::ClusterFile& file = options.file;
    const hosts::HostEntry& entry = host.entry();
    const std::string metrics = metrics_page(host.metrics_address(), !options.local.metrics_tls.empty());
    if (!json)
        return base::shown("ready: host " + entry.name + " of " + file.name + " (" + file.environment + ", " + file.protocol + ")" +
                           (entry.gateway ? ", gateway at " + entry.gateway_address() : "") +
                           (metrics.empty() ? "" : ", metrics at " + metrics));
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
    return line.dump();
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
    base::Result<> result = base::Ok{};
    const auto failed = [&result](const base::Error& error) {
        result = error;
        ::kill(::getpid(), SIGTERM);
    };
    const cluster::HostOptions options{*file, std::move(local), arguments.take_over, stop_is_pending, failed};
    auto host = cluster::HostProcess::start(options);
    if (!host) return host.error();
    std::cout << host_ready_line(options, **host, json) << '\n' << std::flush;
    int signal = 0;
    ::sigwait(&signals, &signal);
    host->reset();
    options.local.log_line(cluster::Remark::progress, "stopped");
    return result;
}

}  // namespace indoubt
