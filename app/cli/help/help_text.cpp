// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/help/help_text.h"

#include <algorithm>
#include <sstream>

namespace indoubt::cli {

namespace {

std::vector<std::string> lines_of(const std::string& text) {
    std::vector<std::string> lines;
    std::istringstream in(text);
    for (std::string line; std::getline(in, line);) lines.push_back(line);
    return lines;
}

std::size_t indent_of(const std::string& line) { return std::min(line.find_first_not_of(' '), line.size()); }

// The column where descriptions begin. The first entry of a list is short, so two spaces precede its description.
std::size_t text_column(const std::string& line) {
    const auto gap = line.find("  ", indent_of(line));
    return gap == std::string::npos ? line.size() : line.find_first_not_of(' ', gap);
}

// Parses "-h, --help" or "-h,--help", then the value, then the option's other requirements.
HelpOption read_head(std::string head) {
    for (auto at = head.find(", -"); at != std::string::npos; at = head.find(", -")) head.erase(at + 1, 1);
    HelpOption option;
    const auto space = head.find(' ');
    std::istringstream names(head.substr(0, space));
    for (std::string name; std::getline(names, name, ',');) option.names.push_back(name);
    if (space == std::string::npos) return option;
    option.value = head.substr(space + 1);
    for (const char* remark : {"REQUIRED", "Needs:", "Excludes:", "..."})
        if (const auto at = option.value.find(remark); at != std::string::npos) option.value.erase(at);
    while (option.value.ends_with(' ')) option.value.pop_back();
    const auto open = option.value.find('{'), close = option.value.find('}');
    if (open < close && close != std::string::npos) {
        std::istringstream choices(option.value.substr(open + 1, close - open - 1));
        for (std::string choice; std::getline(choices, choice, ',');) option.choices.push_back(choice);
    }
    return option;
}

// Reads the list that begins at `at`, and advances `at` past it.
std::vector<HelpOption> read_list(const std::vector<std::string>& lines, std::size_t& at) {
    std::vector<HelpOption> list;
    const std::size_t column = at < lines.size() ? text_column(lines[at]) : 0;
    for (; at < lines.size() && lines[at].starts_with("  "); ++at) {
        const std::string& line = lines[at];
        if (indent_of(line) >= column) {  // continuation of the previous entry
            if (!list.empty()) list.back().text += (list.back().text.empty() ? "" : " ") + line.substr(indent_of(line));
            continue;
        }
        const bool goes_on = at + 1 < lines.size() && !lines[at + 1].empty() && indent_of(lines[at + 1]) == column;
        const bool apart = line.size() > column && line[column - 1] == ' ' && (line[column - 2] == ' ' || !goes_on);
        std::string head = line.substr(2, apart ? column - 2 : std::string::npos);
        while (head.ends_with(' ')) head.pop_back();
        list.push_back(read_head(head));
        if (apart) list.back().text = line.substr(column);
    }
    return list;
}

}  // namespace

HelpText read_help(const std::string& help) {
    HelpText read;
    const std::vector<std::string> lines = lines_of(help);
    for (std::size_t at = 0; at < lines.size();) {
        const std::string& line = lines[at++];
        if (line.starts_with("Usage: "))
            read.usage = line.substr(7);
        else if (line == "Positionals:")
            read.words = read_list(lines, at);
        else if (line == "Options:")
            read.options = read_list(lines, at);
        else if (line == "Subcommands:" || (line.starts_with("Commands ") && line.ends_with(':')))
            std::ranges::move(read_list(lines, at), std::back_inserter(read.commands));
        else if (read.options.empty() && !line.empty())
            read.about += (read.about.empty() ? "" : "\n") + line;
        else if (!read.options.empty() && !(read.rest.empty() && line.empty()))
            read.rest += line + "\n";
    }
    while (read.rest.ends_with("\n")) read.rest.pop_back();
    return read;
}

}  // namespace indoubt::cli
