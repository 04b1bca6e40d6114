// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/security/webhook_signer.h"

#include <openssl/hmac.h>

#include <array>
#include <sstream>

#include "base/encoding.h"

namespace indoubt::security {
namespace {

// Empty if the secret is malformed.
std::vector<unsigned char> webhook_key(std::string_view secret) {
    constexpr std::string_view prefix = "whsec_";
    if (!secret.starts_with(prefix)) return {};
    secret.remove_prefix(prefix.size());
    const std::size_t digits = std::min(secret.find('='), secret.size());
    if (secret.find_first_not_of('=', digits) != secret.npos) return {};
    std::vector<unsigned char> encoded(secret.begin(), secret.end()), key(secret.size());
    if (EVP_DecodeBlock(key.data(), encoded.data(), static_cast<int>(encoded.size())) < 0) return {};
    key.resize(digits * 3 / 4);  // OpenSSL counts the padding too.
    return key;
}

}  // namespace

base::Result<WebhookSigner> WebhookSigner::parse(const std::string& secrets) {
    constexpr std::size_t key_bytes_min = 24, key_bytes_max = 64, keys_max = 2, text_bytes_max = 512;
    const base::Error invalid = base::invalid_argument(
        msg("a webhook needs a secret: whsec_ and 24 to 64 random bytes in base64. Two are allowed while you replace one"));
    if (secrets.size() > text_bytes_max) return invalid;
    WebhookSigner signer;
    std::istringstream words(secrets);
    for (std::string secret; words >> secret;) {
        const auto& key = signer.m_keys.emplace_back(webhook_key(secret));
        if (key.size() < key_bytes_min || key.size() > key_bytes_max) return invalid;
    }
    if (signer.m_keys.empty() || signer.m_keys.size() > keys_max) return invalid;
    return signer;
}

std::string WebhookSigner::sign(const std::string& id, const std::string& timestamp, const std::string& body) const {
    const std::string content = id + "." + timestamp + "." + body;
    const std::vector<unsigned char> bytes(content.begin(), content.end());
    std::string signatures;
    for (const auto& key : m_keys) {
        std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
        unsigned size = 0;
        const auto* done = HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), bytes.data(), bytes.size(), digest.data(), &size);
        INDOUBT_CHECK(done != nullptr, "out of memory");
        signatures += (signatures.empty() ? "v1," : " v1,") + base::base64(std::string(digest.begin(), digest.begin() + size));
    }
    return signatures;
}

}  // namespace indoubt::security
