// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/address.h"

#include <curl/curl.h>
#include <libpq-fe.h>
#include <array>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <string_view>

#include "base/bounded_read.h"
#include "base/percent.h"
#include "base/strings.h"
#include "base/text.h"

namespace indoubt::databases {

namespace {

using base::invalid_argument;

base::Error no_password() {
    return invalid_argument(
        msg("it contains a password, which would be stored in a file; remove it. The password is read from ~/.pgpass (PostgreSQL) or "
            "~/.my.cnf (MySQL, MariaDB)"));
}

// A percent-decoded part of the URI; empty if it is absent.
std::string part(CURLU* url, CURLUPart which) {
    char* text = nullptr;
    if (curl_url_get(url, which, &text, CURLU_URLDECODE) != CURLUE_OK) return {};
    std::string result = text;
    curl_free(text);
    return result;
}

// A "/" in a password makes the URI parser end the host name early, so the text up to the "@" ends up in another part.
base::Error cut_password() {
    return invalid_argument(
        msg("it has an @ after the host name, which can happen if a password contains / or #. Remove the password, and percent-encode any "
            "@ in a name"));
}

std::string_view behind_server(std::string_view uri, const char* ends) {
    const std::size_t begins = uri.find("://");
    const std::size_t end = begins == std::string_view::npos ? begins : uri.find_first_of(ends, begins + 3);
    return end == std::string_view::npos ? std::string_view() : uri.substr(end);
}

using Options = std::unique_ptr<PQconninfoOption, void (*)(PQconninfoOption*)>;

// Uses our own message, because libpq's parse error quotes a part of the address, which may contain a password.
base::Error unread(const std::string& uri) {
    const std::size_t question = uri.rfind('?');
    const std::string_view query = question == std::string::npos ? std::string_view() : std::string_view(uri).substr(question + 1);
    const Options known(PQconndefaults(), PQconninfoFree);
    for (const std::string_view pair : base::split_terminated(query, '&')) {
        if (!known || uri.find('@', question) != std::string::npos) break;
        const std::string_view name = pair.substr(0, pair.find('='));
        const PQconninfoOption* option = known.get();
        while (option->keyword && option->keyword != name) ++option;
        if (!option->keyword && name.find('%') == std::string_view::npos)
            return invalid_argument(msg("unknown PostgreSQL parameter %1", name));
    }
    return invalid_argument(
        msg("expected a URI such as postgresql://USER@HOST:5432/DATABASE, with any @, / or percent sign in a name percent-encoded"));
}

Result<> check_postgres(const std::string& uri) {
    const std::string_view behind = behind_server(uri, "/");
    if (behind.substr(0, behind.find('?')).find('@') != std::string_view::npos) return cut_password();
    const Options options(PQconninfoParse(uri.c_str(), nullptr), PQconninfoFree);
    if (!options) return unread(uri);
    for (const PQconninfoOption* option = options.get(); option->keyword; ++option) {
        const std::string_view name = option->keyword, value = option->val ? option->val : "";
        if ((name == "password" || name == "sslpassword") && !value.empty()) return no_password();
        if (name == "port" && value.find_first_not_of("0123456789,") != std::string_view::npos)
            return invalid_argument(msg("the port is not a number"));
    }
    return base::Ok{};
}

}  // namespace

std::string escaped(const std::string& text) {
    char* const safe = curl_easy_escape(nullptr, text.data(), static_cast<int>(text.size()));
    std::string result = safe ? safe : "";
    curl_free(safe);
    for (std::size_t at = 0; (at = result.find("%2F", at)) != std::string::npos;) result.replace(at, 3, "/");  // keep paths readable
    return result;
}

std::vector<std::string> split_hosts(const std::string& address) {
    const auto has = [&](const char* part) { return address.find(part) != address.npos; };
    if (!has("://")) return {address};
    if (std::ranges::any_of(std::array{"?host", "&host", "?port=", "&port="}, has)) return postgres_hosts(address);
    const std::size_t authority = address.find("://") + 3, end = std::min(address.find_first_of("/?#", authority), address.size());
    const std::size_t user_end = address.rfind('@', end), begin = user_end == address.npos ? authority : user_end + 1;
    std::vector<std::string> addresses;
    for (const std::string_view host : base::split_at(std::string_view(address).substr(begin, end - begin), ','))
        addresses.push_back(address.substr(0, begin) + std::string(host) + address.substr(end));
    return addresses;
}

std::string with_parameter(const std::string& uri, const std::string& name, const std::string& value) {
    const char* const separator = uri.ends_with('?') || uri.ends_with('&') ? "" : uri.find('?') == std::string::npos ? "?" : "&";
    return uri + separator + name + "=" + escaped(value);
}

std::vector<std::string> postgres_hosts(const std::string& uri) {
    const Options options(PQconninfoParse(uri.c_str(), nullptr), PQconninfoFree);
    std::vector<std::string> uris;
    bool has_host_list = false;
    for (const PQconninfoOption* option = options.get(); option && option->keyword; ++option) {
        const std::string name = option->keyword, list = option->val ? option->val : "";
        if ((name != "host" && name != "hostaddr" && name != "port") || list.find(',') == std::string::npos) continue;
        const auto entries = base::split_at(list, ',');
        if (uris.empty()) uris.assign(entries.size(), uri);
        if (uris.size() != entries.size()) return {uri};
        has_host_list |= name != "port";
        for (std::size_t i = 0; i < uris.size(); ++i) uris[i] = with_parameter(uris[i], name, std::string(entries[i]));
    }
    return has_host_list ? uris : std::vector{uri};
}

Result<MariadbAddress> mariadb_address(const std::string& uri) {
    if (behind_server(uri, "/?#").find('@') != std::string_view::npos) return cut_password();
    const std::unique_ptr<CURLU, void (*)(CURLU*)> url(curl_url(), curl_url_cleanup);
    constexpr unsigned flags = CURLU_NON_SUPPORT_SCHEME | CURLU_NO_AUTHORITY;
    if (!url || curl_url_set(url.get(), CURLUPART_URL, uri.c_str(), flags) != CURLUE_OK)
        return invalid_argument(msg("expected a URI such as mariadb://USER@HOST:3306/DATABASE"));
    if (!part(url.get(), CURLUPART_PASSWORD).empty()) return no_password();
    MariadbAddress address;
    address.user = part(url.get(), CURLUPART_USER);
    address.host = part(url.get(), CURLUPART_HOST);
    if (address.host.starts_with('[') && address.host.ends_with(']')) address.host = address.host.substr(1, address.host.size() - 2);
    const std::string port = part(url.get(), CURLUPART_PORT), path = part(url.get(), CURLUPART_PATH);
    if (!port.empty()) address.port = static_cast<unsigned>(std::stoul(port));
    if (path.size() > 1) address.database = path.substr(1);
    char* query = nullptr;  // split at the separators before decoding
    if (curl_url_get(url.get(), CURLUPART_QUERY, &query, 0) != CURLUE_OK) return address;
    const std::unique_ptr<char, void (*)(void*)> owner(query, curl_free);
    for (const std::string_view pair : base::split_terminated(query, '&')) {
        const std::size_t equals = std::min(pair.find('='), pair.size());
        const std::string name = base::percent_decoded(pair.substr(0, equals)),
                          value = base::percent_decoded(pair.substr(std::min(equals + 1, pair.size())));
        const auto is_tls = address.tls.set(name, value);
        if (!is_tls) return is_tls.error();
        if (*is_tls) continue;
        if (name == "socket")
            address.socket = value;
        else if (name == "defaults-file" && value.empty())
            return invalid_argument(msg("no option file is specified"));
        else if (name == "defaults-file")
            address.option_file = value;
        else if (name == "group")
            address.group = value;
        else if (name == "password")
            return no_password();
        else
            return invalid_argument(
                msg("unknown parameter %1; the supported parameters are socket, defaults-file, group, ssl-mode, ssl-ca, ssl-capath, "
                    "ssl-cert, ssl-key, ssl-cipher and ssl-crl",
                    name));
    }
    return address;
}

std::string uri_of_service(const std::string& name) { return "postgresql://?service=" + escaped(name); }

std::string uri_of_option_file(const std::string& file, const std::string& group) {
    // The server list may be read later from another working directory.
    std::error_code error;  // check() rejects an empty path
    const std::string whole = file.empty() ? std::string() : std::filesystem::absolute(file, error).lexically_normal().string();
    return "mariadb:///?defaults-file=" + escaped(whole) + (group.empty() ? "" : "&group=" + escaped(group));
}

std::vector<std::string> known_services() {
    const auto variable = [](const char* name) {
        const char* const value = std::getenv(name);
        return std::string(value ? value : "");
    };
    std::string own = variable("PGSERVICEFILE");
    if (own.empty()) own = variable("HOME") + "/.pg_service.conf";
    std::string general = variable("PGSYSCONFDIR");
    if (general.empty()) general = "/etc/postgresql-common";
    std::vector<std::string> names;
    for (const std::string& file : {own, general + "/pg_service.conf"}) {
        constexpr std::size_t service_file_bytes_max = std::size_t{1} << 20;
        const auto text = base::read_file(file, service_file_bytes_max);
        if (!text) continue;  // libpq reports the problem when a service is used
        for (const std::string_view line : base::split_at(*text, '\n'))
            if (const std::size_t end = line.find(']'); line.starts_with('[') && end != std::string::npos) {
                const std::string name(line.substr(1, end - 1));
                if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
            }
    }
    return names;
}

Result<Engine> check(const std::string& uri) {
    if (uri.starts_with("postgresql://") || uri.starts_with("postgres://")) {
        if (const auto good = check_postgres(uri); !good) return good.error();
        return Engine::postgresql;
    }
    if (uri.starts_with("mariadb://") || uri.starts_with("mysql://")) {
        if (const auto good = mariadb_address(uri); !good) return good.error();
        return Engine::mariadb;
    }
    return invalid_argument(msg("it must begin with postgresql://, mysql:// or mariadb://"));
}

}  // namespace indoubt::databases
