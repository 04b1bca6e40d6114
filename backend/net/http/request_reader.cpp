// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/http/request_reader.h"

#include <absl/strings/ascii.h>
#include <absl/strings/match.h>

#include <algorithm>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "net/security/token.h"

namespace indoubt::http {

namespace beast = boost::beast::http;

struct RequestReader::Parser : beast::request_parser<beast::string_body> {};

namespace {

constexpr std::size_t line_bytes_max = 8 << 10;
constexpr std::string_view line_end = "\r\n", head_end = "\r\n\r\n";

template <class Test>
bool has_line(std::string_view head, const Test& test) {
    for (std::size_t end = 0; (end = head.find(line_end)) != std::string_view::npos; head.remove_prefix(end + line_end.size()))
        if (test(head.substr(0, end))) return true;
    return false;
}

bool is_number(std::string_view text) { return std::ranges::all_of(text, absl::ascii_isdigit); }

// Beast takes a length beyond 64 bits for a syntax error.
bool announces_huge_body(std::string_view line) {
    constexpr std::string_view name = "Content-Length:";
    constexpr std::size_t digits_max = 19;
    if (!absl::StartsWithIgnoreCase({line.data(), line.size()}, {name.data(), name.size()})) return false;
    const auto length = absl::StripAsciiWhitespace({line.data() + name.size(), line.size() - name.size()});
    return length.size() > digits_max && is_number({length.data(), length.size()});
}

// RFC 9112, section 6.3: a proxy might see the end of such a request at another place. Beast refuses the other such cases.
bool is_ambiguous_length(const Headers::value_type& header) {
    if (absl::EqualsIgnoreCase(header.first, "Transfer-Encoding")) return !absl::EqualsIgnoreCase(header.second, "chunked");
    return absl::EqualsIgnoreCase(header.first, "Content-Length") && !is_number(header.second);
}

bool is_host(const Headers::value_type& header) { return absl::EqualsIgnoreCase(header.first, "Host"); }

// RFC 9112, section 3.2. The host of an absolute target replaces the header, and only the path is kept.
bool take_target(std::string_view target, bool needs_host, Request& request) {
    const auto hosts = std::ranges::count_if(request.headers, is_host);
    if (hosts > 1 || (hosts == 0 && needs_host)) return false;
    target = target.substr(0, target.find('?'));
    for (const std::string_view scheme : {"http://", "https://"}) {
        if (!absl::StartsWithIgnoreCase({target.data(), target.size()}, {scheme.data(), scheme.size()})) continue;
        const std::size_t path = std::min(target.find('/', scheme.size()), target.size());
        if (path == scheme.size()) return false;
        std::erase_if(request.headers, is_host);
        request.headers.emplace_back("Host", target.substr(scheme.size(), path - scheme.size()));
        target = path < target.size() ? target.substr(path) : "/";
    }
    request.path = target;
    return request.header("Host").find_first_of(" \t/?#@\\") == std::string::npos;
}

Refusal head_too_large() { return {431, msg("the headers of a request can have at most %1 bytes", head_bytes_max)}; }
Refusal ambiguous_length() { return {400, msg("the headers are ambiguous; send either one Content-Length or Transfer-Encoding: chunked")}; }
Refusal malformed(const boost::system::error_code& error) { return {400, msg("the request is not valid HTTP/1.1: %1", error.message())}; }

}  // namespace

std::string Request::header(std::string_view name) const {
    const auto is_named = [&](const auto& one) { return absl::EqualsIgnoreCase(one.first, {name.data(), name.size()}); };
    const auto found = std::ranges::find_if(headers, is_named);
    return found == headers.end() ? std::string() : found->second;
}

RequestReader::RequestReader(std::size_t body_limit) : m_body_limit(body_limit) {}
RequestReader::~RequestReader() = default;

void RequestReader::begin() {
    m_parser = std::make_unique<Parser>();
    m_parser->header_limit(2 * head_bytes_max);
    m_parser->body_limit(m_body_limit);
    m_request = {};
    m_wishes = {};
    m_awaits_continue = false;
    m_encoded_bytes = 0;
}

std::optional<Refusal> RequestReader::consume(std::string& input) {
    if (!m_parser->is_header_done())
        if (auto refusal = consume_head(input); refusal || !m_parser->is_header_done()) return refusal;
    return consume_body(input);
}

std::optional<Refusal> RequestReader::consume_head(std::string& input) {
    const std::size_t end = std::string_view(input).substr(0, head_bytes_max).find(head_end);
    if (end == std::string_view::npos) return input.size() >= head_bytes_max ? std::optional(head_too_large()) : std::nullopt;
    const std::string_view head(input.data(), end + head_end.size());
    if (has_line(head, [](std::string_view line) { return line.size() + line_end.size() > line_bytes_max; }))
        return Refusal{431, msg("one header of a request can have at most %1 bytes", line_bytes_max)};

    boost::system::error_code error;
    const std::size_t used = m_parser->put(boost::asio::buffer(head.data(), head.size()), error);
    const auto& message = m_parser->get();
    m_wishes.only_head = message.method() == beast::verb::head;
    if (error == beast::error::body_limit || (error && has_line(head, announces_huge_body))) return body_too_large();
    if (error == beast::error::bad_content_length || error == beast::error::bad_transfer_encoding) return ambiguous_length();
    if (error) return malformed(error);
    input.erase(0, used);

    m_request.method = std::string(message.method_string());
    for (const auto& field : message) m_request.headers.emplace_back(field.name_string(), field.value());
    if (std::ranges::any_of(m_request.headers, is_ambiguous_length)) return ambiguous_length();
    const bool is_version_1_0 = message.version() == 10;
    if (!take_target({message.target().data(), message.target().size()}, !is_version_1_0, m_request))
        return Refusal{400, msg("the request must have one valid Host header")};
    if (const std::string encoding = m_request.header("Content-Encoding"); !encoding.empty() && encoding != "identity")
        return Refusal{415, msg("a request cannot be compressed")};
    m_wishes.keep_alive = m_parser->keep_alive() && !(is_version_1_0 && m_parser->chunked());  // RFC 9112, section 6.1
    m_wishes.has_token = security::bearer_token(m_request.header("Authorization")).has_value();
    m_awaits_continue = !is_version_1_0 && absl::EqualsIgnoreCase(m_request.header("Expect"), "100-continue");
    return std::nullopt;
}

std::optional<Refusal> RequestReader::consume_body(std::string& input) {
    boost::system::error_code error;
    std::size_t used = 0;
    while (!m_parser->is_done() && used < input.size() && !error) used += m_parser->put(boost::asio::buffer(input) + used, error);
    input.erase(0, used);
    m_encoded_bytes += used;
    if (error == beast::error::body_limit || m_encoded_bytes > 2 * m_body_limit) return body_too_large();
    if (error && error != beast::error::need_more) return malformed(error);
    if (!m_parser->is_done() && input.size() >= head_bytes_max) return head_too_large();  // that of a chunk, or the trailer
    return std::nullopt;
}

Refusal RequestReader::body_too_large() const { return {413, msg("the body of a request can have at most %1 bytes", m_body_limit)}; }
bool RequestReader::is_complete() const { return m_parser->is_done(); }
bool RequestReader::take_continue() { return std::exchange(m_awaits_continue, false); }
std::size_t RequestReader::body_bytes() const { return m_parser->get().body().capacity(); }

Request RequestReader::take() {
    m_request.body = std::move(m_parser->get().body());
    return std::move(m_request);
}

}  // namespace indoubt::http
