// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/help/help_text.h"

#include <algorithm>

#include "base/strings.h"

namespace indoubt::cli {

namespace {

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
    option.names = base::owned(base::split_terminated(head.substr(0, space), ','));
    if (space == std::string::npos) return option;
    option.value = head.substr(space + 1);
    for (const char* remark : {"REQUIRED", "Needs:", "Excludes:", "..."})
        if (const auto at = option.value.find(remark); at != std::string::npos) option.value.erase(at);
    option.value = base::trimmed_end(option.value, " ");
    const auto open = option.value.find('{'), close = option.value.find('}');
    if (open < close && close != std::string::npos)
        option.choices = base::owned(base::split_terminated(option.value.substr(open + 1, close - open - 1), ','));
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
        const std::string head = line.substr(2, apart ? column - 2 : std::string::npos);
        list.push_back(read_head(std::string(base::trimmed_end(head, " "))));
        if (apart) list.back().text = line.substr(column);
    }
    return list;
}

}  // namespace

HelpText read_help(const std::string& help) {
    HelpText read;
    const std::vector<std::string> lines = base::owned(base::split_terminated(help, '\n'));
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
    read.rest = base::trimmed_end(read.rest, "\n");
    return read;
}

}  // namespace indoubt::cli
