// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/security/certificates.h"

#include <chrono>

#include "base/time_text.h"
#include "net/security/key_pair.h"
#include "net/security/x509.h"

namespace indoubt::security {
namespace {
void free_stack(STACK_OF(X509) * stack) { sk_X509_free(stack); }

base::Result<> match_key(const X509* certificate, const std::string& certificate_file, const std::string& key_file) {
    const auto key = x509::read_key(key_file);
    if (!key) return key.error();
    if (EVP_PKEY_eq(X509_get0_pubkey(certificate), key->get()) == 1) return base::Ok{};
    return base::invalid_argument(msg("the private key in %1 does not match the certificate in %2", key_file, certificate_file));
}
}  // namespace

Certificate parse_certificate(std::string_view pem) {
    const auto found = x509::parse_certificates(pem);
    return found.empty() ? Certificate{} : x509::describe(found.front().get());
}

base::Result<> verify_key_pair(const std::string& certificate_file, const std::string& key_file) {
    const auto chain = x509::read_certificates(certificate_file);
    if (!chain) return chain.error();
    return match_key(chain->front().get(), certificate_file, key_file);
}

base::Result<Certificate> verify_files(const TlsFiles& files, std::int64_t now_ns) {
    const auto roots = x509::read_certificates(files.ca_file);
    if (!roots) return roots.error();
    if (files.identity_file.empty()) return Certificate{};
    const auto chain = x509::read_certificates(files.identity_file);
    if (!chain) return chain.error();
    X509* leaf = chain->front().get();
    if (const auto matched = match_key(leaf, files.identity_file, files.identity_file); !matched) return matched.error();

    const x509::Owned<X509_STORE, X509_STORE_free> trusted(X509_STORE_new());
    for (const auto& root : *roots) X509_STORE_add_cert(trusted.get(), root.get());
    const x509::Owned<STACK_OF(X509), free_stack> intermediates(sk_X509_new_null());
    for (const auto& certificate : *chain) sk_X509_push(intermediates.get(), certificate.get());
    const x509::Owned<X509_STORE_CTX, X509_STORE_CTX_free> context(X509_STORE_CTX_new());
    INDOUBT_CHECK(context && X509_STORE_CTX_init(context.get(), trusted.get(), leaf, intermediates.get()) == 1, "OpenSSL is out of memory");
    X509_STORE_CTX_set_time(context.get(), 0, now_ns / x509::second_ns);
    if (X509_verify_cert(context.get()) == 1) return x509::describe(leaf);
    ERR_clear_error();
    const X509* failed = X509_STORE_CTX_get_current_cert(context.get());
    return base::failed_precondition(x509::verification_problem(
        X509_STORE_CTX_get_error(context.get()), x509::describe(failed ? failed : leaf), files.identity_file, files.ca_file));
}

std::int64_t system_time_ns() { return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count(); }

std::string validity_text(std::int64_t utc_ns) { return base::utc_text(utc_ns, base::readable_second); }

}  // namespace indoubt::security
