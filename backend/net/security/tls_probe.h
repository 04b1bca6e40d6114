// SPDX-License-Identifier: GPL-3.0-or-later
// Finds out why a TLS connection fails. gRPC reports most certificate problems only as a closed socket.
// These functions block for a name lookup and at most the timeout. Any thread.
#pragma once
#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

#include "base/text.h"
#include "net/security/tls.h"

namespace indoubt::security {

struct TlsProbe {
    Text problem = {};            // empty if the connection works
    std::int64_t expires_ns = 0;  // of the server's certificate; 0 if it presented none
};

// Checks the local files, and then performs a handshake with HOST:PORT. Without an identity file, only the server is verified.
TlsProbe probe_tls(const std::string& address, const TlsTarget& target, std::chrono::milliseconds timeout,
                   const std::function<bool()>& cancelled = {});

inline Text diagnose(const std::string& address, const TlsTarget& target) {
    return probe_tls(address, target, std::chrono::seconds(3)).problem;
}

}  // namespace indoubt::security
