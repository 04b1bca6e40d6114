// SPDX-License-Identifier: GPL-3.0-or-later
// The logs of a host as the feed reads them. They include the logs of stopped nodes, and on a gateway they are its mirrors.
#pragma once
#include <string>
#include <vector>

#include "messaging/outbox/reader.h"
#include "service/host/host.h"

namespace indoubt::operators {

class HostLogs final : public outbox::Logs {
  public:
    explicit HostLogs(Host& host) : m_host(host) {}

    std::vector<NodeId> nodes() override;
    Result<std::uint64_t> durable_lsn(NodeId node) override;
    Result<outbox::Records> read(NodeId node, std::uint64_t from_lsn, std::size_t count) override;
    bool synchronise() override { return m_host.cut_logs().ok() || m_host.hosts().empty(); }
    outbox::Records indexed(const Xid& xid) override { return m_host.past_payment(xid, false).events; }

    // The nodes that may have durable records which the reader cannot get now.
    std::vector<std::string> unread_nodes(const outbox::Reader& reader);

  private:
    Host& m_host;
};

}  // namespace indoubt::operators
