// SPDX-License-Identifier: GPL-3.0-or-later
// The decision store of etcd-2pc (engine/commit/etcd/store.h) on a real etcd.
#pragma once
#include <functional>
#include <memory>

#include "engine/ports/ports.h"
#include "net/etcd/coordination.h"

namespace indoubt::etcd {

// Takes the envelopes that the coordinator `self` addresses to the store. send() never blocks. `deliver` receives the answers on a thread
// of the adapter, and is not called once the adapter has been destroyed. `coordination` must outlive the adapter.
std::unique_ptr<ports::Network> open_decision_store(Coordination& coordination, base::NodeId self,
                                                    std::function<void(events::Envelope)> deliver);

}  // namespace indoubt::etcd
