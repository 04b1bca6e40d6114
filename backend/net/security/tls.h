// SPDX-License-Identifier: GPL-3.0-or-later
// The files and the server name that a TLS connection uses.
#pragma once
#include <string>

namespace indoubt::security {

struct TlsFiles {
    std::string ca_file = {};  // one or more trusted CA certificates, in PEM
    // The private key and its certificate share one PEM file, so that a rename replaces both. Empty for clients that use a token.
    std::string identity_file = {};
    friend bool operator==(const TlsFiles&, const TlsFiles&) = default;
};

struct TlsTarget {
    TlsFiles files = {};
    std::string server_name = {};  // required in the server's certificate; if empty, the host part of the address
    friend bool operator==(const TlsTarget&, const TlsTarget&) = default;
};

}  // namespace indoubt::security
