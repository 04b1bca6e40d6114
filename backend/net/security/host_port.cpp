// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/security/host_port.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>

namespace indoubt::security {

base::Result<HostPort> HostPort::parse(std::string_view address, std::optional<int> default_port) {
    HostPort parsed{std::string(address), default_port.value_or(-1)};
    const auto colon = address.rfind(':');
    if (colon != std::string_view::npos && !address.ends_with(']') && address.find('/') == std::string_view::npos &&
        !is_ip_address(parsed.host)) {
        parsed.host.resize(colon);
        const char* last = address.data() + address.size();
        const auto [end, error] = std::from_chars(address.data() + colon + 1, last, parsed.port);
        if (error != std::errc{} || end != last) parsed.port = -1;
    }
    if (parsed.host.starts_with('[') && parsed.host.ends_with(']')) parsed.host = parsed.host.substr(1, parsed.host.size() - 2);
    if (!is_ip_address(parsed.host) && !is_dns_name(parsed.host))
        return base::invalid_argument(msg("'%1' is not an IP address or a DNS name", parsed.host));
    if (parsed.port < 0 || parsed.port > 65535)
        return base::invalid_argument(msg("address '%1': a port from 0 to 65535 is required", address));
    return parsed;
}

std::string HostPort::text() const { return (host.find(':') == std::string::npos ? host : "[" + host + "]") + ":" + std::to_string(port); }

bool is_ip_address(const std::string& host) {
    in6_addr bytes{};
    return host.find('\0') == std::string::npos &&
           (::inet_pton(AF_INET, host.c_str(), &bytes) == 1 || ::inet_pton(AF_INET6, host.c_str(), &bytes) == 1);
}

bool is_dns_name(std::string_view host) {
    constexpr auto none = std::string_view::npos;
    constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-";
    if (host.size() > 253) return false;
    for (;;) {
        const std::string_view label = host.substr(0, host.find('.'));
        if (label.empty() || label.size() > 63 || label.find_first_not_of(allowed) != none) return false;
        if (label.starts_with('-') || label.ends_with('-')) return false;
        // A numeric last label indicates a mistyped IP address.
        if (label.size() == host.size()) return label.find_first_not_of("0123456789") != none;
        host.remove_prefix(label.size() + 1);
    }
}

bool is_loopback(const std::string& host) {
    return host == "localhost" || host == "::1" || (host.starts_with("127.") && is_ip_address(host));
}

std::string listening_interface(const std::string& host) {
    if (is_ip_address(host)) return host;
    return host == "localhost" ? "127.0.0.1" : "0.0.0.0";
}

int bind_error(const std::string& ip_address, int port) {
    addrinfo hints{}, *address = nullptr;
    hints.ai_flags = AI_NUMERICHOST;
    if (::getaddrinfo(ip_address.c_str(), std::to_string(port).c_str(), &hints, &address) != 0) return EINVAL;
    int error = 0;
    if (const int fd = ::socket(address->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0); fd >= 0) {
        const int on = 1;
        ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
        if (::bind(fd, address->ai_addr, address->ai_addrlen) != 0) error = errno;
        ::close(fd);
    }
    ::freeaddrinfo(address);
    return error;
}

}  // namespace indoubt::security
