// SPDX-License-Identifier: GPL-3.0-or-later
// A certificate authority that issues P-256 certificates for both TLS servers and TLS clients.
#pragma once
#include <string>

#include "net/security/certificates.h"

namespace indoubt::security {

struct Authority {
    std::string certificate_file;  // may also contain the certificates of other authorities
    std::string key_file;

    // Writes both files.
    base::Result<> create(const std::string& common_name, std::int64_t valid_from_ns, std::int64_t expires_ns) const;
    // Atomically replaces `identity_file` with a new key and its certificate. The names must be DNS names or IP addresses.
    base::Result<> issue(const std::string& common_name, const Certificate& wanted, const std::string& identity_file) const;
};

}  // namespace indoubt::security
