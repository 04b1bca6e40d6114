// SPDX-License-Identifier: GPL-3.0-or-later
// What the operator service must know in order to run as one of a cluster's gateways.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "base/result.h"
#include "base/text.h"
#include "net/security/tls.h"

namespace indoubt::operators {

struct GatewayRole {
    security::TlsFiles tls = {};
    std::string owner_token_hash = {};
    bool primary = false;
    std::string primary_address = {};  // where a standby forwards to; empty if no primary is known
    std::string gateway_name = {};     // the DNS name in the certificate of every gateway
    std::uint64_t term = 0;            // a primary restarts its service in a new term, because another one may have acted in between
    Text no_primary_cause = {};
};

// Where the gateways share their settings files. Its calls block for a bounded time.
struct SettingsStore {
    using Files = std::map<std::string, std::string>;
    std::function<base::Result<>(const std::string& name, const std::string& content)> put = {};  // succeeds only for the primary
    // Includes every put that was acknowledged before the call. No file is read before `version_file`.
    std::function<base::Result<Files>()> get = {};
    // Tells the other hosts the version of this gateway's files, and returns the latest that any host has reported. It does not block.
    std::function<std::uint64_t(std::uint64_t own)> exchange_version = [](std::uint64_t own) { return own; };
    bool accepts_outdated = false;  // If the store lacks the latest version, this gateway's files replace it.

    static constexpr const char* version_file = "settings-version";
};

}  // namespace indoubt::operators
