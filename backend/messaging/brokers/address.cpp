// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/brokers/address.h"

#include <algorithm>
#include <charconv>
#include <set>

#include "base/bounded_read.h"
#include "base/percent.h"
#include "base/strings.h"
#include "base/utf8.h"

namespace indoubt::brokers {
namespace {

constexpr std::size_t address_bytes_max = 4096;
constexpr std::size_t name_bytes_max = 249;  // Kafka's limit. AMQP allows 255 bytes.
constexpr std::size_t password_bytes_max = 1024;
constexpr std::size_t pem_bytes_max = 4 << 20;
constexpr auto absent = std::string_view::npos;

struct Scheme {
    std::string_view name;
    Kind kind;
    bool tls;
    int port;
    std::string_view parameters;
};
constexpr Scheme schemes[] = {{"KAFKA", Kind::kafka, false, 9092, "sasl, cleartext"},
                              {"KAFKAS", Kind::kafka, true, 9093, "sasl"},
                              {"AMQP", Kind::amqp, false, 5672, "exchange, queue, cleartext"},
                              {"AMQPS", Kind::amqp, true, 5671, "exchange, queue"},
                              {"REDIS", Kind::redis, false, 6379, "db, replicas, durable, cleartext"}};

// Returns the text before the first separator, and leaves the text after it in `rest`.
std::string_view take_until(std::string_view& rest, std::string_view separator) {
    const std::string_view head = rest.substr(0, rest.find(separator));
    rest.remove_prefix(std::min(rest.size(), head.size() + separator.size()));
    return head;
}

bool parse_number(std::string_view text, int& number, int radix = 10) {
    const auto [end, error] = std::from_chars(text.begin(), text.end(), number, radix);
    return error == std::errc{} && end == text.end() && !text.starts_with('-');
}

bool has_control_characters(std::string_view text) {
    return std::ranges::any_of(text, [](unsigned char c) { return c < ' ' || c == 0x7f; });
}

base::Result<> decode_name(std::string_view text, std::string& name) {
    bool malformed = false;
    name = base::percent_decoded(text, &malformed);
    const bool has_nul = text.find("%00") != std::string_view::npos;
    if (malformed && !has_nul)
        return base::invalid_argument(msg("a percent sign in a broker address must be followed by two hexadecimal digits"));
    if (name.size() > name_bytes_max || !base::valid_utf8(name) || has_nul || has_control_characters(name))
        return base::invalid_argument(
            msg("a name in a broker address must be at most %1 bytes of UTF-8 without control characters", name_bytes_max));
    return base::Ok{};
}

base::Result<> parse_parameters(std::string_view query, const Scheme& scheme, Address& address) {
    std::set<std::string_view> seen;
    while (!query.empty()) {
        std::string_view parameter = take_until(query, "&");
        const std::string_view name = take_until(parameter, "=");
        std::string value;
        if (auto decoded = decode_name(parameter, value); !decoded) return decoded;
        if (!seen.insert(name).second) return base::invalid_argument(msg("the broker address repeats the parameter '%1'", name));
        if (address.kind == Kind::amqp && (name == "exchange" || name == "queue")) {
            (name == "queue" ? address.queue : address.exchange) = value;
        } else if (address.kind == Kind::redis && name == "db") {
            if (!parse_number(value, address.database)) return base::invalid_argument(msg("'%1' is not a Redis database number", value));
        } else if (address.kind == Kind::redis && name == "replicas") {
            if (!parse_number(value, address.replicas)) return base::invalid_argument(msg("'%1' is not a number of replicas", value));
        } else if ((address.kind == Kind::redis && name == "durable") || (!address.tls && name == "cleartext")) {
            if (value != "yes" && value != "no") return base::invalid_argument(msg("the parameter '%1' must be yes or no", name));
            name == "durable" ? address.may_lose_events = value == "no" : address.allows_cleartext = value == "yes";
        } else if (address.kind == Kind::kafka && name == "sasl") {
            address.sasl = base::upper(value);
            if (address.sasl != "PLAIN" && address.sasl != "SCRAM-SHA-256" && address.sasl != "SCRAM-SHA-512")
                return base::invalid_argument(msg("unknown SASL mechanism '%1'; use plain, scram-sha-256 or scram-sha-512", value));
            if (address.user.empty()) return base::invalid_argument(msg("the broker address needs a user name, as in USER@HOST"));
        } else {
            return base::invalid_argument(msg("unknown parameter '%1' in the broker address; supported: %2", name, scheme.parameters));
        }
    }
    return base::Ok{};
}

base::Result<> parse_hosts(std::string_view hosts, const Scheme& scheme, Address& address) {
    if (hosts.empty()) return base::invalid_argument(msg("the broker address has no host"));
    while (!hosts.empty()) {
        const auto host = security::HostPort::parse(take_until(hosts, ","), scheme.port);
        if (!host) return host.error();
        address.hosts.push_back(*host);
    }
    if (address.hosts.size() > 1 && address.kind == Kind::redis)
        return base::invalid_argument(msg("a Redis address can name only one host"));
    return base::Ok{};
}

base::Result<> parse_path(std::string_view path, Address& address) {
    if (auto decoded = decode_name(path, address.path); !decoded) return decoded;
    if (address.kind == Kind::amqp && path.empty()) address.path = "/";
    if (address.kind == Kind::kafka &&
        (path.empty() || base::upper(address.path).find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-") != absent))
        return base::invalid_argument(msg("expected kafka://HOST/TOPIC, with a topic of letters, digits, '.', '_' and '-'"));
    // Other Redis clients read a number in this place as the database.
    if (address.kind == Kind::redis && path.find_first_not_of("0123456789") == absent)
        return base::invalid_argument(msg("expected redis://HOST/STREAM; to select a database, add ?db=NUMBER"));
    return base::Ok{};
}

base::Result<std::string> read_password(const std::string& path) {
    auto password = base::read_file(path, password_bytes_max);
    if (!password) return password;
    if (password->starts_with("\xEF\xBB\xBF")) password->erase(0, 3);
    const auto line_end = password->find_first_of("\r\n");
    if (line_end != absent && password->find_first_not_of(" \t\r\n", line_end) == absent) password->erase(line_end);
    if (password->empty() || has_control_characters(*password))
        return base::invalid_argument(msg("%1 must contain only the password, as one line of UTF-8", path));
    return password;
}

}  // namespace

std::string Address::hosts_text() const {
    return base::join(hosts, ",", [](const auto& host) { return host.text(); });
}

base::Result<Address> parse_address(std::string_view text) {
    if (text.size() > address_bytes_max) return base::invalid_argument(msg("a broker address has at most %1 bytes", address_bytes_max));
    text = base::trimmed(text);
    Address address;
    if (text == "-") return address;

    const std::string scheme_name = base::upper(take_until(text, "://"));
    if (scheme_name == "REDISS")
        return base::invalid_argument(msg("TLS is not supported for Redis; use redis:// with a local TLS proxy, such as stunnel"));
    const auto* scheme = std::ranges::find(schemes, scheme_name, &Scheme::name);
    if (scheme == std::end(schemes))
        return base::invalid_argument(msg("a broker address starts with kafka://, kafkas://, amqp://, amqps:// or redis://"));
    address.kind = scheme->kind;
    address.tls = scheme->tls;

    // A pasted password can contain any separator, so this check comes before the errors that quote a part of the address.
    if (const auto at = text.rfind('@'); at != absent) {
        if (text.find_first_of(":/?") < at)
            return base::invalid_argument(
                msg("a broker address must not contain a password; use --password-file, and write '@' in a name as %1", "%40"));
        if (auto decoded = decode_name(text.substr(0, at), address.user); !decoded) return decoded.error();
        text.remove_prefix(at + 1);
    }
    std::string_view location = take_until(text, "?");
    if (auto parsed = parse_hosts(take_until(location, "/"), *scheme, address); !parsed) return parsed.error();
    if (auto parsed = parse_path(location, address); !parsed) return parsed.error();
    if (auto parsed = parse_parameters(text, *scheme, address); !parsed) return parsed.error();
    return address;
}

base::Result<> check_certificate_files(const CredentialFiles& files, bool uses_tls) {
    for (const std::string& path : {files.ca, files.certificate, files.key}) {
        if (path.empty()) continue;
        if (!uses_tls) return base::invalid_argument(msg("certificate files apply only to amqps://, kafkas:// and https:// addresses"));
        if (const auto content = base::read_file(path, pem_bytes_max); !content) return content.error();
    }
    if (files.certificate.empty() != files.key.empty())
        return base::invalid_argument(msg("--cert-file and --key-file must be given together"));
    return base::Ok{};
}

base::Result<Credentials> load_credentials(const Address& address, const CredentialFiles& files) {
    if (const auto usable = check_certificate_files(files, address.tls); !usable) return usable.error();
    if (files.password.empty()) {
        if (!address.user.empty()) return base::invalid_argument(msg("the user %1 needs a password; use --password-file", address.user));
        return Credentials{{}, files};
    }
    if (address.user.empty() && address.kind != Kind::redis)
        return base::invalid_argument(msg("--password-file needs a user name in the broker address, as in USER@HOST"));
    const bool stays_here = std::ranges::all_of(address.hosts, security::is_loopback, &security::HostPort::host);
    if (!address.tls && !stays_here && !address.allows_cleartext)
        return base::invalid_argument(
            msg("the password would cross the network unencrypted; use TLS, or add cleartext=yes to the address"));
    const auto password = read_password(files.password);
    if (!password) return password.error();
    return Credentials{*password, files};
}

}  // namespace indoubt::brokers
