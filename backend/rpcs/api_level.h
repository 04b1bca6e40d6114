// SPDX-License-Identifier: GPL-3.0-or-later
// The level of the API that the daemon reports in ClusterInfo. Indoubt's own clients work only with a daemon of their own level.
#pragma once
#include <cstdint>

namespace indoubt::rpcs {

// Raise it once in a release whose clients need something that the previous daemon lacks or ignores, or the other way round.
// Raise host_protocol_version with it, so that no gateway forwards a call to one of another level.
inline constexpr std::uint32_t api_level = 1;

}  // namespace indoubt::rpcs
