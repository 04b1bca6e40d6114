// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and writes the safeguards (events/safeguard.h) that several nodes keep. The writes block, so make them on a worker.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "service/host/host.h"

namespace indoubt::operators {

bool keeps_safeguards(const Host& host);
bool has_restored_file(const Host& host);  // True also if that cannot be found out.
std::optional<events::Safeguard> newest_safeguard(const Host& host, events::Safeguard::Kind kind, const std::string& name = {});

// Returns once `wanted` of the nodes, or all that are up, have them on disk. It fails only if none confirms them within two seconds.
Result<> write_safeguards(Host& host, const std::vector<NodeId>& nodes, const std::vector<events::Safeguard>& safeguards,
                          std::size_t wanted);
// The same for all nodes that keep safeguards of this kind, of which two are wanted.
Result<> write_everywhere(Host& host, const events::Safeguard& safeguard);
// Gives the newest versions to the nodes that were down when they were written, or that have lost them.
void spread_safeguards(Host& host);

// Call this before a change to an account or a cancellation is acknowledged. The error says that the change is in force.
Result<> await_second_copy(Host& host, NodeId node);

}  // namespace indoubt::operators
