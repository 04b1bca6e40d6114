// SPDX-License-Identifier: GPL-3.0-or-later
// The addresses at which a client reaches its cluster: one daemon, or several gateways over TLS. Thread-safe. Internal to client.
//
// A client stays with one gateway while that connection works, so that its events and its queries come from the same mirrors. Clients
// spread their load by starting at a random gateway. Keepalive closes the connection to a frozen one.
#pragma once
#include <grpcpp/channel.h>

#include <atomic>
#include <chrono>
#include <mutex>

#include "client/api/operator_client.h"
#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/security/tls.h"

namespace indoubt::client {

using Stub = v1::OperatorService::Stub;

struct Endpoint {
    std::string address;
    std::shared_ptr<grpc::Channel> channel;
    std::unique_ptr<Stub> stub;
};

class Endpoints {
  public:
    // With a cluster file, the target may list several gateways, separated by commas. They are tried in that order.
    explicit Endpoints(const Connection& connection);

    const Result<>& valid() const { return m_valid; }
    const std::filesystem::path& cluster_directory() const { return m_directory; }
    // Returns the current gateway, or the next one that accepts a connection. It can block for several seconds, and its error names the
    // cause for each gateway. A retry passes `skip` to start further along the list. A single daemon is returned at once.
    Result<Endpoint*> choose(std::size_t skip, const std::function<bool()>& cancelled);

  private:
    Result<> add_gateways(const Connection& connection);
    void add(const std::string& address);
    std::optional<std::size_t> first_connected(std::size_t first, const std::function<bool()>& cancelled);
    Result<std::size_t> diagnose(const std::function<bool()>& cancelled);

    Result<> m_valid = base::Ok{};
    std::filesystem::path m_directory;
    std::optional<security::TlsTarget> m_tls;
    std::vector<Endpoint> m_all;
    std::atomic<std::size_t> m_current = 0;
    std::mutex m_mutex;  // guards the last failure, which is reused for a moment because finding it is slow
    base::Error m_failure;
    std::chrono::steady_clock::time_point m_failure_expires;
};

}  // namespace indoubt::client
