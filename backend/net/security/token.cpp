// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/security/token.h"

#include <openssl/crypto.h>
#include <openssl/rand.h>
#include <openssl/sha.h>

#include <algorithm>
#include <array>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "net/security/files.h"

namespace indoubt::security {
namespace {
constexpr std::size_t token_bytes = 32;
constexpr std::size_t token_digits = token_bytes * 2;

// gRPC's threads can outlive main(), and crash if OpenSSL frees its state at exit. Only the first call of OpenSSL can prevent that, so it
// stands in a file that every program links.
[[maybe_unused]] const int openssl_outlives_main = OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);

std::string hexadecimal(const unsigned char* bytes, std::size_t count) { return base::hex_of({reinterpret_cast<const char*>(bytes), count}); }

bool well_formed(std::string_view token) {
    return token.size() == token_digits &&
           std::all_of(token.begin(), token.end(), [](char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); });
}
}  // namespace

base::Result<std::string> make_token() {
    std::array<unsigned char, token_bytes> bytes{};
    if (RAND_bytes(bytes.data(), static_cast<int>(bytes.size())) != 1)
        return base::Error{base::ErrorCode::internal, msg("cannot generate a token: the system's random number generator failed")};
    return hexadecimal(bytes.data(), bytes.size());
}

std::string hash_of_token(std::string_view token) {
    std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
    SHA256(reinterpret_cast<const unsigned char*>(token.data()), token.size(), digest.data());
    return hexadecimal(digest.data(), digest.size());
}

base::Result<std::uint64_t> make_identity() {
    std::uint64_t identity = 0;
    while (identity == 0)
        if (RAND_bytes(reinterpret_cast<unsigned char*>(&identity), sizeof identity) != 1)
            return base::Error{base::ErrorCode::internal, msg("cannot generate a cluster identity: the system's random number generator "
                                                              "failed")};
    return identity;
}

base::Result<> write_token_file(const std::filesystem::path& path, std::string_view token) {
    if (!well_formed(token)) return base::invalid_argument(msg("token: not 64 hexadecimal digits"));
    return write_private_file(path, std::string(token) + "\n");
}

base::Result<std::string> read_token_file(const std::filesystem::path& path) {
    auto content = read_private_file(path, 256);
    if (!content) return content.error();
    std::string token(base::trimmed_end(*content, "\r\n"));
    if (!well_formed(token)) return base::data_loss(msg("%1 does not contain a token (64 hexadecimal digits)", path.string()));
    return token;
}

bool same_token(std::string_view given, std::string_view expected) {
    // The length of a token is no secret; its content is.
    return given.size() == expected.size() && !expected.empty() && CRYPTO_memcmp(given.data(), expected.data(), expected.size()) == 0;
}

std::optional<std::string_view> bearer_token(std::string_view authorization) {
    if (!base::same_but_for_case(authorization.substr(0, token_scheme.size()), token_scheme)) return std::nullopt;
    return authorization.substr(std::min(authorization.find_first_not_of(' ', token_scheme.size()), authorization.size()));
}

}  // namespace indoubt::security
