// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/smtp_server.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cstdint>

#include "base/text.h"
#include "base/utf8.h"

namespace indoubt::rules {
namespace {

constexpr std::size_t smtp_url_bytes_max = 2000;

bool is_host_and_port(std::string_view text) {
    if (const auto colon = text.rfind(':'); colon != text.npos && !text.ends_with(']')) {
        std::uint16_t port = 0;
        const char* end = text.data() + text.size();
        if (std::from_chars(text.data() + colon + 1, end, port).ptr != end || port == 0) return false;
        text = text.substr(0, colon);
    }
    if (text.starts_with('['))
        return text.size() > 2 && text.ends_with(']') && text.find_first_not_of("0123456789abcdefABCDEF:.", 1) == text.size() - 1;
    return !text.empty() && std::ranges::all_of(text, [](unsigned char c) { return std::isalnum(c) || c == '-' || c == '_' || c == '.'; });
}

}  // namespace

base::Result<SmtpServer> read_smtp_url(std::string_view url) {
    if (url.size() > smtp_url_bytes_max || !base::valid_utf8(url) || std::ranges::any_of(url, [](unsigned char c) { return c < ' '; }))
        return base::invalid_argument(msg("smtp: the URL must be one line of text of at most %1 bytes", smtp_url_bytes_max));
    SmtpServer server;
    server.scheme = url.starts_with("smtps://") ? "smtps://" : "smtp://";
    if (!url.starts_with(server.scheme))
        return base::invalid_argument(msg("smtp: the URL must start with smtp:// or smtps://; example: smtp://mail.example.org:587"));
    url.remove_prefix(server.scheme.size());
    if (const auto at = url.rfind('@'); at != url.npos) {
        const auto colon = std::min(url.find(':'), at);
        if (colon == 0 || colon + 1 >= at) return base::invalid_argument(msg("smtp: write the login as USER:PASSWORD@ before the host"));
        server.user = url.substr(0, colon);
        server.password = url.substr(colon + 1, at - colon - 1);
        url.remove_prefix(at + 1);
    }
    if (url.ends_with('/')) url.remove_suffix(1);
    if (!is_host_and_port(url))
        return base::invalid_argument(msg("smtp: the URL must end with a host and an optional port from 1 to 65535"));
    server.address = url;
    return server;
}

std::string masked_smtp_url(std::string_view url) {
    const auto server = read_smtp_url(url);
    if (!server) return {};
    return server->scheme + (server->user.empty() ? "" : "***@") + server->address;
}

}  // namespace indoubt::rules
