// SPDX-License-Identifier: GPL-3.0-or-later
// TCP addresses in the form HOST:PORT, with an IPv6 address in brackets. Nothing here looks up a name.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"

namespace indoubt::security {

struct HostPort {
    std::string host;  // without brackets
    int port = 0;

    // The port may be omitted only if there is a default.
    static base::Result<HostPort> parse(std::string_view address, std::optional<int> default_port = {});
    std::string text() const;
};

bool is_ip_address(const std::string& host);
bool is_dns_name(std::string_view host);
bool is_loopback(const std::string& host);

// The IP address to bind. A DNS name means all interfaces, because a machine often resolves its own name to a loopback address.
std::string listening_interface(const std::string& host);

// gRPC does not say why it cannot bind an address, so this asks the kernel. Returns an errno value, or 0.
int bind_error(const std::string& ip_address, int port);

}  // namespace indoubt::security
