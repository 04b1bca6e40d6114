// SPDX-License-Identifier: GPL-3.0-or-later
// Checks one member of etcd without changing anything.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "base/result.h"
#include "net/security/tls.h"

namespace indoubt::etcd {

struct MemberStatus {
    std::string version = {};
    std::int64_t db_bytes = 0;
};

// Blocks for a few seconds at most. It is an error if the member is unreachable, has no leader or reports an alarm.
base::Result<MemberStatus> check_member(const std::string& endpoint, const std::optional<security::TlsTarget>& tls);

}  // namespace indoubt::etcd
