// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/security/address.h"
#include "base/encoding.h"
#include "base/percent.h"
#include "base/strings.h"

#include <cctype>

namespace indoubt::security {
namespace {

constexpr std::string_view scheme = "unix:";

bool has_directory(const std::string& socket) {
    std::error_code code;
    const auto directory = std::filesystem::path(socket).parent_path();
    return directory.empty() || std::filesystem::is_directory(directory, code);
}

}  // namespace

std::string socket_address(const std::filesystem::path& socket) { return std::string(scheme) + socket.string(); }

std::optional<std::string> socket_of(std::string_view address) {
    if (!address.starts_with(scheme)) return std::nullopt;
    return std::string(address.substr(scheme.size()));
}

std::string uri_of(std::string_view address) {
    const auto socket = socket_of(address);
    if (!socket) return std::string(address);
    constexpr std::string_view plain = "/-._~";
    std::string uri(scheme);
    // "//" would begin the name of a host.
    for (const char c : std::string_view(*socket).substr(socket->starts_with("//") ? socket->find_first_not_of('/') - 1 : 0)) {
        const auto byte = static_cast<unsigned char>(c);
        if (byte < 0x80 && (std::isalnum(byte) != 0 || plain.find(c) != std::string_view::npos))
            uri += c;
        else
            uri += '%' + base::upper(base::hex_number(byte, 2));
    }
    return uri;
}

std::string address_given(const std::string& address) {
    if (address.starts_with('/')) return address_given(socket_address(address));  // no host name or URI begins with a slash
    const auto socket = socket_of(address);
    if (!socket || has_directory(*socket)) return address;
    const std::string plain = base::percent_decoded(*socket);
    return has_directory(plain) ? socket_address(plain) : address;
}

bool same_address(const std::string& one, const std::string& other) {
    if (one == other) return true;
    const auto a = socket_of(one), b = socket_of(other);
    std::error_code code;
    return a && b && std::filesystem::equivalent(*a, *b, code) && !code;
}

}  // namespace indoubt::security
