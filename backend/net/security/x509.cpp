// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/security/x509.h"

#include <algorithm>
#include <ctime>
#include <limits>

#include "base/bounded_read.h"

namespace indoubt::security::x509 {
namespace {

constexpr std::size_t pem_bytes_max = 1 << 20;

Buffer reader(std::string_view pem) { return Buffer(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()))); }

// By default, OpenSSL would prompt on the terminal.
int no_password(char*, int, int, void*) { return -1; }

std::int64_t nanoseconds(const ASN1_TIME* time) {
    std::tm fields{};
    if (ASN1_TIME_to_tm(time, &fields) != 1) return 0;
    return std::clamp<std::int64_t>(::timegm(&fields), 0, std::numeric_limits<std::int64_t>::max() / second_ns) * second_ns;
}

}  // namespace

std::vector<Handle> parse_certificates(std::string_view pem) {
    std::vector<Handle> found;
    if (const Buffer input = reader(pem))
        while (Handle next{PEM_read_bio_X509(input.get(), nullptr, no_password, nullptr)}) found.push_back(std::move(next));
    ERR_clear_error();
    return found;
}

base::Result<std::vector<Handle>> read_certificates(const std::string& file) {
    const auto pem = base::read_file(file, pem_bytes_max);
    if (!pem) return base::Error{pem.error().code, msg("a certificate is missing: %1", pem.error().message)};
    auto found = parse_certificates(*pem);
    if (found.empty()) return base::invalid_argument(msg("%1 contains no certificate in PEM format", file));
    return found;
}

base::Result<Key> read_key(const std::string& file) {
    const auto pem = base::read_file(file, pem_bytes_max);
    if (!pem) return pem.error();
    Key key(PEM_read_bio_PrivateKey(reader(*pem).get(), nullptr, no_password, nullptr));
    ERR_clear_error();
    if (!key) return base::invalid_argument(msg("%1 contains no unencrypted private key in PEM format", file));
    return key;
}

Certificate describe(const X509* certificate) {
    Certificate described{{}, nanoseconds(X509_get0_notBefore(certificate)), nanoseconds(X509_get0_notAfter(certificate))};
    const Owned<GENERAL_NAMES, GENERAL_NAMES_free> names(
        static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
    for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i)
        if (const GENERAL_NAME* name = sk_GENERAL_NAME_value(names.get(), i); name->type == GEN_DNS)
            described.names.emplace_back(name->d.dNSName->data, name->d.dNSName->data + name->d.dNSName->length);
    return described;
}

Text verification_problem(long code, const Certificate& certificate, const std::string& source, const std::string& ca_file) {
    switch (code) {
        case X509_V_ERR_CERT_HAS_EXPIRED:
            return msg("the certificate at %1 expired on %2; replace it with `indoubtctl cluster renew`", source,
                       validity_text(certificate.expires_ns));
        case X509_V_ERR_CERT_NOT_YET_VALID:
            return msg("the certificate at %1 is not valid before %2; check the clocks", source, validity_text(certificate.valid_from_ns));
        case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
        case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
        case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
        case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
        case X509_V_ERR_CERT_SIGNATURE_FAILURE:
            return msg("the certificate at %1 was not issued by the CA in %2; it may belong to another cluster", source, ca_file);
        default:
            return msg("the certificate at %1 is not valid: %2", source, X509_verify_cert_error_string(code));
    }
}

std::string take_error() {
    const char* reason = ERR_reason_error_string(ERR_peek_last_error());
    ERR_clear_error();
    return reason ? reason : "";
}

}  // namespace indoubt::security::x509
