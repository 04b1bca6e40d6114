// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/option_files.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <set>
#include <sstream>
#include <string_view>
#include <vector>

#include "base/bounded_read.h"
#include "base/strings.h"
#include "base/text.h"

namespace indoubt::databases {

namespace {

std::string without_blanks(std::string_view line) { return std::string(base::trimmed(line, " \t\r")); }

// A value is either quoted, or ends at a comment.
std::string option_value(std::string_view written) {
    const std::string value = without_blanks(written);
    if (value.starts_with('"') || value.starts_with('\'')) return value.substr(1, value.find(value.front(), 1) - 1);
    return without_blanks(value.substr(0, value.find('#')));
}

std::vector<std::string> standard_option_files() {
    std::vector<std::string> found{"/etc/my.cnf", "/etc/mysql/my.cnf"};
    const char* server_home = std::getenv("MARIADB_HOME");
    if (!server_home) server_home = std::getenv("MYSQL_HOME");
    if (server_home) found.push_back(std::string(server_home) + "/my.cnf");
    if (const char* const home = std::getenv("HOME")) found.push_back(std::string(home) + "/.my.cnf");
    return found;
}

struct OptionFileReader {
    std::set<std::string> groups;
    ClientOptions options = {};
    int files_left = 1'000;  // also ends a cycle of !include

    base::Result<> read_file(const std::string& file) {
        constexpr std::size_t bytes_max = std::size_t{1} << 20;
        if (--files_left < 0) return base::invalid_argument(msg("%1: the option files include each other", file));
        const auto content = base::read_file(file, bytes_max);
        if (!content) return content.error().code == base::ErrorCode::invalid_argument ? base::Result<>(content.error()) : base::Ok{};
        constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";
        std::istringstream input(content->substr(content->starts_with(byte_order_mark) ? byte_order_mark.size() : 0));
        bool applies = false;
        for (std::string written; std::getline(input, written);) {
            const std::string line = without_blanks(written);
            base::Result<> done = base::Ok{};
            if (line.starts_with('!'))
                done = include(line);
            else if (line.starts_with('['))
                applies = groups.contains(base::lower(without_blanks(line.substr(1, line.find(']') - 1))));
            else if (applies && !line.empty() && line.front() != '#' && line.front() != ';')
                done = read_option(file, line);
            if (!done) return done;
        }
        return base::Ok{};
    }

    base::Result<> include(const std::string& line) {
        const std::size_t blank = std::min(line.find_first_of(" \t"), line.size());
        const std::string directive = line.substr(0, blank), path = without_blanks(line.substr(blank));
        if (directive == "!include") return read_file(path);
        if (directive != "!includedir") return base::Ok{};
        std::set<std::string> included;
        std::error_code error;
        for (const auto& entry : std::filesystem::directory_iterator(path, error))
            if (entry.path().extension() == ".cnf") included.insert(entry.path().string());
        for (const std::string& file : included)
            if (const auto done = read_file(file); !done) return done.error();
        return base::Ok{};
    }

    base::Result<> read_option(const std::string& file, const std::string& line) {
        const std::size_t equals = line.find('=');
        std::string option = option_value(line.substr(0, equals));
        if (option.starts_with("loose-") || option.starts_with("loose_")) option.erase(0, std::string_view("loose-").size());
        const auto is_tls = options.tls.set(option, equals == std::string::npos ? std::string() : option_value(line.substr(equals + 1)));
        if (!is_tls) return base::invalid_argument(base::verbatim(file + ": ") + is_tls.error().message);
        if (option == "host" && equals != std::string::npos) options.host = option_value(line.substr(equals + 1));
        // default-auth only saves a round trip, and would replace the plugin that starts TLS (mariadb_tls.cpp).
        if (!*is_tls && option != "default-auth" && option != "default_auth") options.others += line + '\n';
        return base::Ok{};
    }
};

}  // namespace

base::Result<ClientOptions> read_option_files(const std::string& file, const std::string& group) {
    OptionFileReader reader{{"client", "client-server", "client-mariadb", base::lower(group)}};
    for (const std::string& path : file.empty() ? standard_option_files() : std::vector{file})
        if (const auto done = reader.read_file(path); !done) return done.error();
    return std::move(reader.options);
}

}  // namespace indoubt::databases
