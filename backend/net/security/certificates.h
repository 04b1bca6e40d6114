// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and verifies X.509 certificates. Times are UTC. Any thread.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "net/security/tls.h"

namespace indoubt::security {

struct Certificate {
    std::vector<std::string> names = {};  // subject alternative names
    std::int64_t valid_from_ns = 0;
    std::int64_t expires_ns = 0;
};

// The DNS names and the validity of the first certificate, which is not verified. Empty if there is none.
Certificate parse_certificate(std::string_view pem);

// Checks that the identity file has a key and a matching certificate that the CA issued and that is valid at `now_ns`.
// Without an identity file, it only checks that the CA file can be read, and returns an empty certificate.
base::Result<Certificate> verify_files(const TlsFiles& files, std::int64_t now_ns);

// The system clock, against which TLS validates certificates.
std::int64_t system_time_ns();
std::string validity_text(std::int64_t utc_ns);  // "2027-01-31 08:15:30 UTC"

}  // namespace indoubt::security
