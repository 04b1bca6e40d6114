// SPDX-License-Identifier: GPL-3.0-or-later
// OpenSSL objects and PEM files. Internal to security.
#pragma once
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <memory>

#include "net/security/certificates.h"

namespace indoubt::security::x509 {

template <auto release>
struct Releaser {
    void operator()(auto* object) const { release(object); }
};
template <class Object, auto release>
using Owned = std::unique_ptr<Object, Releaser<release>>;

using Handle = Owned<X509, X509_free>;
using Key = Owned<EVP_PKEY, EVP_PKEY_free>;
using Buffer = Owned<BIO, BIO_free>;

inline constexpr std::int64_t second_ns = 1'000'000'000;

std::vector<Handle> parse_certificates(std::string_view pem);
base::Result<std::vector<Handle>> read_certificates(const std::string& file);  // at least one
base::Result<Key> read_key(const std::string& file);
Certificate describe(const X509* certificate);

// Explains an X509_V_ERR code. `source` is the file or the address that presented the certificate.
Text verification_problem(long code, const Certificate& certificate, const std::string& source, const std::string& ca_file);

// Returns the reason for this thread's latest OpenSSL error, and clears its error queue.
std::string take_error();

}  // namespace indoubt::security::x509
