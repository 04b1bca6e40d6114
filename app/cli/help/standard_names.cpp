// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/help/standard_names.h"

#include <algorithm>
#include <cstddef>
#include <sstream>
#include <string_view>

namespace indoubt::cli {

namespace {

struct RenamedWord {
    std::string_view command;   // the standard name of the command that the alias follows
    std::string_view alias;     // the name in earlier releases
    std::string_view standard;  // an option, or a full command with as many words as the one it replaces
};

constexpr RenamedWord renamed_words[] = {
    {"", "parked", "scheduled"},
    {"", "person", "user"},
    {"", "ready", "commit-probability"},
    {"", "rule", "alert-rule"},
    {"account open", "--ceiling", "--max-balance"},
    {"account open", "--day-limit", "--daily-limit"},
    {"account open", "--floor", "--min-balance"},
    {"account set", "--alone", "--serial-debits"},
    {"account set", "--ceiling", "--max-balance"},
    {"account set", "--day-limit", "--daily-limit"},
    {"account set", "--floor", "--min-balance"},
    {"alert-rule", "test", "channel test"},
    {"alert-rule", "ways", "channel set"},
    {"alert-rule add", "--ring", "--notify"},
    {"channel set", "--on", "--enable"},
    {"events", "--from", "--since"},
    {"explore", "--out", "--output"},
    {"import", "--check", "--dry-run"},
    {"import", "--patience", "--timeout"},
    {"import", "--report", "--output"},
    {"loan open", "--check", "--dry-run"},
    {"risk try", "--from", "--since"},
    {"scheduled", "withdraw", "scheduled cancel"},
    {"simulate", "--trace", "--output"},
    {"submit", "--first", "--demo"},
    {"submit", "--on", "--execution-date"},
    {"subscription add", "--from", "--since"},
    {"tx approve", "--asked-at", "--requested-at"},
    {"tx decline", "--asked-at", "--requested-at"},
    {"tx note", "--told", "--customer-informed"},
    {"user", "second", "user approval-threshold"},
    {"user", "token", "user rotate-token"},
    {"user add", "--may", "--permissions"},
    {"user set", "--may", "--permissions"},
};

const RenamedWord* find_renamed(std::string_view command, std::string_view alias) {
    for (const RenamedWord& renamed : renamed_words)
        if (renamed.command == command && renamed.alias == alias) return &renamed;
    return nullptr;
}

// The options of a parent command are also accepted after its subcommands.
bool option_takes_value(const CLI::App* command, const std::string& name) {
    for (; command != nullptr; command = command->get_parent())
        if (const CLI::Option* option = command->get_option_no_throw(name)) return option->get_items_expected_min() > 0;
    return false;
}

const CLI::App* subcommand_named(const CLI::App& command, const std::string& name) {
    const auto found = command.get_subcommands([&name](const CLI::App* one) { return one->get_name() == name; });
    return found.empty() ? nullptr : found.front();
}

}  // namespace

std::vector<std::string> with_standard_names(const CLI::App& program, std::vector<std::string> words) {
    const CLI::App* command = &program;
    std::string path;                    // the command so far, such as "user add"
    std::vector<std::size_t> positions;  // of its words in the command line
    for (std::size_t i = 1; i < words.size() && words[i] != "--"; ++i) {
        if (words[i].starts_with("--")) {
            const std::size_t length = std::min(words[i].find('='), words[i].size());
            if (const RenamedWord* renamed = find_renamed(path, words[i].substr(0, length))) words[i].replace(0, length, renamed->standard);
            if (words[i].find('=') == std::string::npos && option_takes_value(command, words[i])) ++i;
            continue;
        }
        if (const RenamedWord* renamed = find_renamed(path, words[i]))
            path = renamed->standard;
        else if (subcommand_named(*command, words[i]) != nullptr)
            path += (path.empty() ? "" : " ") + words[i];
        else
            continue;
        positions.push_back(i);
        // An alias can move a subcommand to another parent, so every word of the command is written again.
        std::istringstream names(path);
        command = &program;
        for (const std::size_t position : positions) {
            names >> words[position];
            command = command->get_subcommand(words[position]);
        }
    }
    return words;
}

}  // namespace indoubt::cli
