// SPDX-License-Identifier: GPL-3.0-or-later
// simulated_daemon DIRECTORY SEED START_NS: the real operator service over a simulated cluster, for tests/model. Run it with TZ=UTC.
//
// It listens at DIRECTORY/operator.sock with the token in DIRECTORY/token. It reads the commands "start", "kill" and "advance NS" from
// its standard input, one per line, and answers each with the virtual time in nanoseconds.
#include <iostream>
#include <optional>
#include <span>
#include <string>

#include "model/simulated/simulated_host.h"
#include "net/security/address.h"
#include "net/security/token.h"
#include "net/transport/channel.h"
#include "service/grpc/service.h"

using namespace indoubt;

namespace {

struct RunningService {
    RunningService(tests::SimulatedCluster& cluster, const std::filesystem::path& directory, const std::string& token)
        : host(cluster, security::socket_address(directory / "operator.sock"), directory) {
        grpc::ServerBuilder builder;
        int port = 0;
        transport::listen_on(builder, host.facts().address, &port).value();
        server = operators::OperatorServer::start(host, builder, host.facts().address, token).value();
    }

    tests::SimulatedHost host;
    std::unique_ptr<operators::OperatorServer> server;
};

}  // namespace

int main(int argc, char** argv) {
    const std::span arguments(argv, static_cast<std::size_t>(argc));
    if (arguments.size() != 4) {
        std::cerr << "usage: simulated_daemon DIRECTORY SEED START_NS\n";
        return 2;
    }
    const std::filesystem::path directory = arguments[1];
    const std::string token = security::make_token().value();
    security::write_token_file(directory / "token", token).value();
    tests::SimulatedCluster cluster(directory, std::stoull(arguments[2]), std::stoll(arguments[3]));
    std::optional<RunningService> service;
    for (std::string command; std::cin >> command;) {
        if (command == "start") {
            service.emplace(cluster, directory, token);
        } else if (command == "kill") {
            service.reset();
        } else if (std::int64_t duration_ns = 0; command == "advance" && std::cin >> duration_ns) {
            if (service)
                service->host.advance(duration_ns);
            else
                cluster.advance(duration_ns);
        } else {
            std::cerr << "unknown command: " << command << '\n';
            return 2;
        }
        std::cout << cluster.now_ns() << '\n' << std::flush;
    }
    return 0;
}
