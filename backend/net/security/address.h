// SPDX-License-Identifier: GPL-3.0-or-later
// Where a service listens, as people read and write it: "unix:PATH" with the path as it is on disk, whatever characters it holds, or
// "HOST:PORT". gRPC takes a URI instead, in which '#', '?' and '%' mean something else: only uri_of makes one.
#pragma once
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace indoubt::security {

std::string socket_address(const std::filesystem::path& socket);  // "unix:PATH"

// The path of a unix address; none: "HOST:PORT", or anything else.
std::optional<std::string> socket_of(std::string_view address);

// What gRPC understands of it, in any language.
std::string uri_of(std::string_view address);

// An address from outside. A path alone is that of a socket. A URI is taken too ("unix:/my%20data/run/operator.sock"), where the path as
// it stands leads to no directory.
std::string address_given(const std::string& address);

// Whether the texts are equal or name the same socket.
bool same_address(const std::string& one, const std::string& other);

}  // namespace indoubt::security
