// SPDX-License-Identifier: GPL-3.0-or-later
// The clients of tests/hosts/benchmark.py. Each line of input gives a number of seconds, and is answered with the result of such a run.
//   bench_load CLIENTS ACCOUNTS DECISION_FILE                       starts three PostgreSQL servers
//   bench_load CLIENTS ACCOUNTS ADDRESS TOKEN_FILE CLUSTER_FILE     uses a running cluster; the last argument may be empty
#include <QCoreApplication>
#include <algorithm>
#include <iostream>

#include "bench/postgres_servers.h"
#include "bench/postgres_transfers.h"
#include "cli/lab/closed_loop.h"

using namespace indoubt;

namespace {

void print_result(double per_second, std::int64_t p50_us, std::int64_t p99_us) {
    std::cout << per_second << ' ' << p50_us << ' ' << p99_us << '\n' << std::flush;
}

std::string load_postgres(int clients, int accounts, const std::string& decision_file) {
    const QString programs = tests::PostgresServers::programs();
    if (programs.isEmpty()) return "PostgreSQL is not installed";
    const tests::PostgresServers servers(programs, 3);
    if (!servers.problem().isEmpty()) return servers.problem().toStdString();
    if (std::string problem = tests::open_postgres_accounts(servers.loopback(), accounts); !problem.empty()) return problem;
    for (double seconds = 0; std::cin >> seconds;) {
        const tests::TransferLoad result = tests::run_postgres_transfers(servers.loopback(), decision_file, accounts, clients, 1, seconds);
        if (!result.problem.empty()) return result.problem;
        print_result(result.per_second, result.applied_p50_us, result.applied_p99_us);
    }
    return {};
}

std::string load_cluster(int clients, int accounts, const client::Connection& connection) {
    auto connected = client::connect({connection});
    if (!connected) return connected.error().message.english();
    const std::vector<base::NodeId> banks{base::NodeId::of("A"), base::NodeId::of("B"), base::NodeId::of("C")};
    cli::ClosedLoop loop(**connected, banks, static_cast<std::uint32_t>(accounts), clients, 1, "hosts");
    for (double seconds = 0; std::cin >> seconds;) {
        static_cast<void>(loop.run(1));  // PostgreSQL gets the same warm-up.
        cli::LoadResult result = loop.run(seconds);
        std::vector<std::int64_t>& latencies = result.applied_us;
        if (result.failed > 0 || latencies.empty()) return "payments have failed: " + result.problem;
        std::ranges::sort(latencies);
        print_result(static_cast<double>(result.committed_in_time) / result.seconds, latencies[latencies.size() / 2],
                     latencies[latencies.size() * 99 / 100]);
    }
    return {};
}

}  // namespace

int main(int argc, char** argv) {
    const QCoreApplication application(argc, argv);
    std::string problem = "expected three or five arguments";
    if (argc == 4) problem = load_postgres(std::stoi(argv[1]), std::stoi(argv[2]), argv[3]);
    if (argc == 6) problem = load_cluster(std::stoi(argv[1]), std::stoi(argv[2]), {argv[3], argv[4], argv[5]});
    std::cerr << problem << '\n';
    return problem.empty() ? 0 : 1;
}
