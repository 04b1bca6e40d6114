// SPDX-License-Identifier: GPL-3.0-or-later
// Service addresses as users write them: "HOST:PORT", or "unix:PATH" with the literal path, which may contain any character. gRPC needs a
// URI, in which '#', '?' and '%' are special. Only uri_of() produces one.
#pragma once
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace indoubt::security {

std::string socket_address(const std::filesystem::path& socket);  // "unix:PATH"

// The path of a unix address. Returns nothing for any other address.
std::optional<std::string> socket_of(std::string_view address);

// The address as a URI that gRPC accepts in any programming language.
std::string uri_of(std::string_view address);

// Normalises an address that a user has given. A bare path means a socket. A URI ("unix:/my%20data/run/operator.sock") is also accepted if
// the directory of the literal path does not exist.
std::string address_given(const std::string& address);

// Whether the texts are equal or name the same socket.
bool same_address(const std::string& one, const std::string& other);

}  // namespace indoubt::security
