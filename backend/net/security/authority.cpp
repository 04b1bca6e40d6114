// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/security/authority.h"

#include <algorithm>

#include "base/strings.h"
#include "net/security/files.h"
#include "net/security/host_port.h"
#include "net/security/x509.h"

namespace indoubt::security {
namespace {

using Extensions = std::vector<std::pair<int, std::string>>;

struct KeyPair {
    std::string key_pem, certificate_pem;
};

bool set_subject(X509* certificate, const std::string& common_name, const Certificate& validity, EVP_PKEY* key) {
    const x509::Owned<BIGNUM, BN_free> serial(BN_new());
    const auto* name = reinterpret_cast<const unsigned char*>(common_name.c_str());
    return serial && BN_rand(serial.get(), 127, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY) == 1 &&
           BN_to_ASN1_INTEGER(serial.get(), X509_get_serialNumber(certificate)) && X509_set_version(certificate, X509_VERSION_3) == 1 &&
           X509_NAME_add_entry_by_NID(X509_get_subject_name(certificate), NID_commonName, MBSTRING_UTF8, name, -1, -1, 0) == 1 &&
           ASN1_TIME_set(X509_getm_notBefore(certificate), validity.valid_from_ns / x509::second_ns) &&
           ASN1_TIME_set(X509_getm_notAfter(certificate), validity.expires_ns / x509::second_ns) && X509_set_pubkey(certificate, key) == 1;
}

bool sign(X509* certificate, const Extensions& extensions, X509* issuer, EVP_PKEY* issuer_key) {
    X509V3_CTX context{};
    X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
    for (const auto& [id, value] : extensions) {
        const x509::Owned<X509_EXTENSION, X509_EXTENSION_free> extension(X509V3_EXT_nconf_nid(nullptr, &context, id, value.c_str()));
        if (!extension || X509_add_ext(certificate, extension.get(), -1) != 1) return false;
    }
    return X509_set_issuer_name(certificate, X509_get_subject_name(issuer)) == 1 && X509_sign(certificate, issuer_key, EVP_sha256()) > 0;
}

std::string buffer_text(const x509::Buffer& buffer) {
    char* data = nullptr;
    const long size = BIO_get_mem_data(buffer.get(), &data);
    return {data, static_cast<std::size_t>(size)};
}

// Without an issuer, the certificate is self-signed.
base::Result<KeyPair> generate(const std::string& common_name, const Certificate& validity, const Extensions& extensions,
                               X509* issuer = nullptr, EVP_PKEY* issuer_key = nullptr) {
    const x509::Key key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
    const x509::Handle certificate(X509_new());
    const x509::Buffer key_pem(BIO_new(BIO_s_mem())), certificate_pem(BIO_new(BIO_s_mem()));
    const bool made = key && certificate && set_subject(certificate.get(), common_name, validity, key.get()) &&
                      sign(certificate.get(), extensions, issuer ? issuer : certificate.get(), issuer ? issuer_key : key.get()) &&
                      PEM_write_bio_PrivateKey(key_pem.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) == 1 &&
                      PEM_write_bio_X509(certificate_pem.get(), certificate.get()) == 1;
    if (!made)
        return base::Error{base::ErrorCode::internal, msg("cannot create a certificate for %1: %2", common_name, x509::take_error())};
    return KeyPair{buffer_text(key_pem), buffer_text(certificate_pem)};
}

}  // namespace

base::Result<> Authority::create(const std::string& common_name, std::int64_t valid_from_ns, std::int64_t expires_ns) const {
    const Extensions extensions{{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"},
                                {NID_key_usage, "critical,keyCertSign,cRLSign"},
                                {NID_subject_key_identifier, "hash"}};
    const auto pair = generate(common_name, {{}, valid_from_ns, expires_ns}, extensions);
    if (!pair) return pair.error();
    if (auto written = write_private_file(key_file, pair->key_pem); !written) return written;
    return write_private_file(certificate_file, pair->certificate_pem);
}

base::Result<> Authority::issue(const std::string& common_name, const Certificate& wanted, const std::string& identity_file) const {
    const auto key = x509::read_key(key_file);
    if (!key) return key.error();
    const auto roots = x509::read_certificates(certificate_file);
    if (!roots) return roots.error();
    const auto issuer = std::find_if(roots->begin(), roots->end(),
                                     [&](const auto& root) { return EVP_PKEY_eq(X509_get0_pubkey(root.get()), key->get()) == 1; });
    if (issuer == roots->end())
        return base::invalid_argument(msg("the private key in %1 does not match the certificate in %2", key_file, certificate_file));
    if (const auto limit = x509::describe(issuer->get()).expires_ns; wanted.expires_ns > limit)
        return base::invalid_argument(msg("a certificate cannot outlast its CA, which is valid until %1", validity_text(limit)));

    const std::string names =
        base::join(wanted.names, ",", [](const std::string& name) { return (is_ip_address(name) ? "IP:" : "DNS:") + name; });
    const Extensions extensions{{NID_basic_constraints, "critical,CA:FALSE"}, {NID_key_usage, "critical,digitalSignature"},
                                {NID_ext_key_usage, "serverAuth,clientAuth"}, {NID_subject_key_identifier, "hash"},
                                {NID_authority_key_identifier, "keyid"},      {NID_subject_alt_name, names}};
    const auto pair = generate(common_name, wanted, extensions, issuer->get(), key->get());
    if (!pair) return pair.error();
    return write_private_file(identity_file, pair->key_pem + pair->certificate_pem);
}

}  // namespace indoubt::security
