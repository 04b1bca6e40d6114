// SPDX-License-Identifier: GPL-3.0-or-later
#include "daemon/option_file.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "base/bounded_read.h"
#include "base/charset.h"
#include "base/nearest.h"

namespace indoubt {
namespace {

base::Error line_error(const std::string& problem) { return base::invalid_argument(base::verbatim(problem)); }

std::string unquoted(std::string value) {
    const bool quoted = value.size() >= 2 && (value.front() == '"' || value.front() == '\'') && value.back() == value.front();
    return quoted ? value.substr(1, value.size() - 2) : value;
}

base::Result<const CLI::Option*> option_named(const std::string& name, const CLI::App& app) {
    // A stored decision of this kind would be repeated at every start.
    if (std::set<std::string>{"accept-loss", "reason", "attach-accounts", "take-over", "config", "help", "version"}.contains(name))
        return line_error("--" + name + " can be given only on the command line");
    if (const CLI::Option* option = app.get_option_no_throw("--" + name)) return option;
    std::vector<std::string> known;
    for (const CLI::Option* option : app.get_options()) known.push_back(option->get_single_name());
    const std::string near = base::nearest(name, known);
    // The line is not repeated, because it may be a database address with a password.
    return line_error("unknown option; " + (near.empty() ? "`indoubtd --help` lists the options" : "did you mean " + near + "?"));
}

// Returns an empty argument for an option that is switched off, or that the command line overrides.
base::Result<std::string> argument_of(const std::string& line, const std::filesystem::path& folder, const CLI::App& app,
                                      std::set<std::string>& seen) {
    const std::size_t equals = line.find('=');
    std::string name = CLI::detail::trim_copy(line.substr(0, equals));
    name.erase(0, name.find_first_not_of('-'));
    std::ranges::replace(name, '_', '-');
    const auto option = option_named(name, app);
    if (!option) return option.error();
    if (!seen.insert(name).second && (*option)->get_expected_max() <= 1) return line_error(name + " is given twice");
    std::string value = equals == std::string::npos ? "" : unquoted(CLI::detail::trim_copy(line.substr(equals + 1)));
    const bool flag = (*option)->get_expected_max() == 0;
    if (flag && !value.empty() && value != "true" && value != "false") return line_error(name + " must be true or false");
    if (!flag && value.empty()) return line_error(name + " needs a value, as in `" + name + " = VALUE`");
    // These two options name a participant, and the command line overrides only the line for the same one.
    const auto participant = [](const std::string& text) { return CLI::detail::to_lower(text.substr(0, text.find('='))); };
    const auto overrides = [&](const std::string& given) {
        return (name != "bank" && name != "accounts") || participant(given) == participant(value);
    };
    if (std::ranges::any_of((*option)->results(), overrides) || (flag && value == "false")) return std::string();
    if ((name == "data" || name == "cluster" || name == "metrics-tls") && value.starts_with('~'))
        return line_error("~ is not expanded; give the full path");
    if (name == "data" || name == "cluster" || name == "metrics-tls") value = (folder / value).string();
    return "--" + name + (flag ? "" : "=" + value);
}

}  // namespace

base::Result<std::vector<std::string>> read_option_file(const std::string& path, const CLI::App& app) {
    constexpr std::size_t bytes_max = 1 << 20;
    const auto bytes = base::read_file(path, bytes_max);
    if (!bytes) return bytes.error();
    auto content = base::decode_unicode(*bytes);
    if (!content) return line_error(path + ", " + content.error().message.english());
    if (content->find('\n') == std::string::npos) std::ranges::replace(*content, '\r', '\n');
    std::vector<std::string> arguments;
    std::set<std::string> seen;
    std::istringstream lines(*content);
    int number = 0;
    for (std::string line; std::getline(lines, line);) {
        ++number;
        if (CLI::detail::trim(line).empty() || line.front() == '#') continue;
        const auto argument = argument_of(line, std::filesystem::path(path).parent_path(), app, seen);
        if (!argument) return line_error(path + ", line " + std::to_string(number) + ": " + argument.error().message.english());
        if (!argument->empty()) arguments.push_back(*argument);
    }
    return arguments;
}

}  // namespace indoubt
