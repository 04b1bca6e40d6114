// SPDX-License-Identifier: GPL-3.0-or-later
// A host's end of one gateway's stream.
#pragma once

#include "cluster/distributed/host/hosted_nodes.h"
#include "cluster/distributed/host/terms.h"
#include "cluster/distributed/host/write_history.h"
#include "net/transport/host_stream.h"

namespace indoubt::cluster {

struct SessionContext {
    std::string gateway;  // the host that the caller's certificate names
    HostedNodes& nodes;
    Terms& terms;
    const WriteHistory& writes;
    std::function<HostStatus()> status;
};

// Returns when the stream has ended. An error is the reason to give to the gateway.
base::Result<> serve_gateway(const SessionContext& context, transport::HostStream& stream);

}  // namespace indoubt::cluster
