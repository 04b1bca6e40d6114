// SPDX-License-Identifier: GPL-3.0-or-later
// The addresses at which a client reaches its cluster: one daemon, a failover list of daemons, or over TLS a shared cluster or gateways.
// Thread-safe. Internal to client.
//
// A client stays with one gateway while that connection works, so that its events and its queries come from the same mirrors. Clients
// spread their load by starting at a random gateway. Keepalive closes the connection to a frozen one.
//
// The certificates of gateways prove their cluster. Daemons have none, so each one on a list is asked for its cluster's identity and data
// directory, and calls fail if two differ. The directory is what distinguishes a restored copy from its original.
#pragma once
#include <grpcpp/channel.h>

#include <atomic>
#include <chrono>
#include <mutex>

#include "client/api/credentials.h"
#include "client/api/operator_client.h"
#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/security/tls.h"

namespace indoubt::client {

using Stub = v1::OperatorService::Stub;

struct Endpoint {
    std::string address;
    std::shared_ptr<grpc::Channel> channel;
    std::unique_ptr<Stub> stub;
    std::shared_ptr<Credentials> credentials;
};

class Endpoints {
  public:
    // With a cluster file, the target may list several gateways, separated by commas. They are tried in that order.
    explicit Endpoints(const std::vector<Connection>& connections);

    const std::string& name() const { return m_name; }
    bool are_gateways() const { return m_gateways; }
    bool fail_over() const { return m_gateways || m_tls || m_all.size() > 1; }
    // Returns the current gateway, or the next one that accepts a connection. It can block for several seconds, and its error names the
    // cause for each gateway. A retry passes `skip` to start further along the list. A single daemon is returned at once, and of a list the
    // first that answers.
    Result<Endpoint*> choose(std::size_t skip, const std::function<bool()>& cancelled);

  private:
    Result<> add_gateways(const Connection& connection);
    void add(const std::string& address, std::shared_ptr<Credentials> credentials);
    Result<Endpoint*> choose_daemon(bool after_failure, const std::function<bool()>& cancelled);
    std::optional<std::size_t> first_connected(std::size_t first, const std::function<bool()>& cancelled);
    Result<std::size_t> diagnose(const std::function<bool()>& cancelled);

    const bool m_gateways;
    std::string m_name;
    Result<> m_valid = base::Ok{};
    std::optional<security::TlsTarget> m_tls;
    std::vector<Endpoint> m_all;
    std::atomic<std::size_t> m_current = 0;
    std::mutex m_mutex;                        // guards the members below
    std::optional<v1::ClusterInfo> m_cluster;  // of the first daemon that answered
    bool m_checked = false;                    // the current daemon belongs to it, and no other cluster has answered
    base::Error m_failure;                     // reused for a moment, because finding it is slow
    std::chrono::steady_clock::time_point m_failure_expires;
};

}  // namespace indoubt::client
