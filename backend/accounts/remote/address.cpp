// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/remote/address.h"

#include <algorithm>

#include "base/percent.h"
#include "base/shown_text.h"
#include "net/security/certificates.h"
#include "net/security/key_pair.h"

namespace indoubt::remote {
namespace {

constexpr std::string_view scheme = "grpc://";

// Removes and returns the text before the first separator.
std::string_view take_until(std::string_view& text, char separator) {
    const std::string_view head = text.substr(0, text.find(separator));
    text.remove_prefix(std::min(text.size(), head.size() + 1));
    return head;
}

base::Result<transport::ServiceTls> parse_parameters(std::string_view query) {
    transport::ServiceTls tls;
    while (!query.empty()) {
        std::string_view value = take_until(query, '&');
        const std::string_view name = take_until(value, '=');
        std::string* file = name == "ca" ? &tls.ca_file : name == "cert" ? &tls.certificate_file : name == "key" ? &tls.key_file : nullptr;
        if (!file) return base::invalid_argument(msg("a grpc:// address takes only the parameters ca, cert and key"));
        if (!file->empty()) return base::invalid_argument(msg("the address has the parameter %1 twice", name));
        *file = base::percent_decoded(value);
        // The address is stored, and the next start may have another working directory.
        if (!file->starts_with('/')) return base::invalid_argument(msg("the parameter %1 must be the absolute path of a PEM file", name));
    }
    if (tls.key_file.empty()) tls.key_file = tls.certificate_file;
    if (tls.certificate_file.empty() && !tls.key_file.empty())
        return base::invalid_argument(msg("the parameter key requires the parameter cert"));
    return tls;
}

}  // namespace

// No error repeats the address, which might contain a password.
base::Result<Address> Address::parse(std::string_view text) {
    const auto malformed = base::invalid_argument(
        msg("the address of an accounts service must be grpc://HOST:PORT, with an IP address or a DNS name and a port from 1 to 65535"));
    if (!text.starts_with(scheme) || base::steers_screen(text)) return malformed;
    text.remove_prefix(scheme.size());
    std::string_view authority = take_until(text, '?');
    if (authority.find('@') != std::string_view::npos)
        return base::invalid_argument(msg("a grpc:// address must not contain a user or a password; use a client certificate instead"));
    if (authority.ends_with('/')) authority.remove_suffix(1);
    const auto server = security::HostPort::parse(authority);
    if (!server || server->port == 0) return malformed;
    if (text.empty() && security::is_loopback(server->host)) return Address{*server};
    const auto tls = parse_parameters(text);
    if (!tls) return tls.error();
    return Address{*server, *tls};
}

base::Result<> Address::verify_files() const {
    if (tls && !tls->ca_file.empty())
        if (const auto read = security::verify_files({tls->ca_file}, security::system_time_ns()); !read) return read.error();
    if (tls && !tls->certificate_file.empty()) return security::verify_key_pair(tls->certificate_file, tls->key_file);
    return base::Ok{};
}

}  // namespace indoubt::remote
