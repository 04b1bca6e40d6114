// SPDX-License-Identifier: GPL-3.0-or-later
// The token for one daemon, or for all gateways of a cluster. Thread-safe. Internal to client.
#pragma once
#include <grpcpp/client_context.h>

#include <filesystem>
#include <mutex>
#include <string>
#include <utility>

#include "client/api/operator_client.h"

namespace indoubt::client {

class Credentials {
  public:
    explicit Credentials(Connection connection, std::filesystem::path cluster_directory = {})
        : m_connection(std::move(connection)), m_cluster_directory(std::move(cluster_directory)) {}

    // Adds the token to a call, and returns it. The file is read when the token is first needed, and again after forget_token(), because
    // a cluster writes a new one at each start. Without TLS, the token is sent only to this user's processes on this machine.
    // `checked`: the call uses a connection on which an earlier one has passed that check, which is slow for TCP.
    Result<std::string> sign(grpc::ClientContext& context, bool checked = false);
    void forget_token();
    // Whether the file now holds a token other than the one that was rejected.
    bool has_other_token(const std::string& refused);

  private:
    bool has_gateways() const { return !m_connection.cluster_file.empty(); }
    const std::string& name() const { return m_connection.target.empty() ? m_connection.cluster_file : m_connection.target; }
    Result<std::string> token_file() const;
    Result<std::string> token();  // requires m_mutex

    const Connection m_connection;
    const std::filesystem::path m_cluster_directory;
    std::mutex m_mutex;
    std::string m_token;
};

}  // namespace indoubt::client
