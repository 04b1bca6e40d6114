// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/help/completion.h"

#include <algorithm>

#include "cli/common/render.h"

namespace indoubt::cli {

namespace {

// Quotes one shell word. To embed a quote, bash and zsh close the quoting, and fish uses a backslash.
std::string shell_word(const std::string& text, bool fish = false) {
    std::string out = "'";
    for (const char c : text) {
        if (c == '\'')
            out += fish ? "\\'" : "'\\''";
        else if (c == '\\' && fish)
            out += "\\\\";
        else if (c == '\n')
            out += ' ';
        else
            out += c;
    }
    return out + "'";
}

// In zsh a colon separates a name from its description, so colons in the name are escaped. Brackets, as in "[--json]", need no escaping
// here.
std::string described(const std::string& name, const std::string& text) {
    std::string left;
    for (const char c : name) left += c == ':' ? std::string("\\:") : std::string(1, c);
    return shell_word(left + ":" + text);
}

// Global options are accepted after every command.
std::vector<HelpOption> options_at(const std::vector<HelpText>& helps, const HelpText& at) {
    std::vector<HelpOption> options = at.options;
    if (&at == &helps.front()) return options;
    for (const HelpOption& common : helps.front().options)
        if (std::none_of(options.begin(), options.end(), [&](const HelpOption& own) { return own.names.back() == common.names.back(); }))
            options.push_back(common);
    return options;
}

std::string name_of(const std::string& program) { return "_" + program; }

// The `case "$at $before"` branches for options that take a value. `offer` builds the line for an option with choices, and `files` is the
// line for any other.
template <class Offer>
std::string value_cases(const std::vector<HelpText>& helps, const Offer& offer, const std::string& files) {
    std::string out;
    std::vector<std::string> any;
    for (const HelpText& at : helps)
        for (const HelpOption& option : options_at(helps, at)) {
            if (option.value.empty()) continue;
            for (const std::string& name : option.names) {
                const std::string pattern = shell_word(at.path + " " + name);
                if (option.choices.empty())
                    any.push_back(pattern);
                else
                    out += "        " + pattern + ") " + offer(option.choices) + " ;;\n";
            }
        }
    if (!any.empty()) out += "        " + join(any, "|") + ") " + files + " ;;\n";
    return out;
}

std::string paths_of(const std::vector<HelpText>& helps, const std::string& between, bool fish) {
    std::vector<std::string> paths;
    for (std::size_t i = 1; i < helps.size(); ++i) paths.push_back(shell_word(helps[i].path, fish));
    return paths.empty() ? "''" : join(paths, between);
}

std::string bash(const std::string& program, const std::vector<HelpText>& helps) {
    std::string out = name_of(program) +
                      "() {\n"
                      "    local at=\"\" i words=\"\" current=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]}\n"
                      "    COMPREPLY=()\n"
                      "    for ((i = 1; i < COMP_CWORD; i++)); do\n"
                      "        case \"$at ${COMP_WORDS[i]}\" in\n"
                      "            " +
                      paths_of(helps, "|", false) +
                      ") at=\"$at ${COMP_WORDS[i]}\" ;;\n"
                      "        esac\n"
                      "    done\n"
                      "    case \"$at $before\" in\n";
    out += value_cases(
        helps,
        [](const auto& choices) { return "COMPREPLY=($(compgen -W " + shell_word(join(choices, " ")) + " -- \"$current\")); return"; },
        "return");
    out += "    esac\n    case \"$at/${current:0:1}\" in\n";
    for (const HelpText& at : helps) {
        std::vector<std::string> options, commands;
        for (const HelpOption& option : options_at(helps, at)) options.push_back(option.names.back());
        for (const HelpOption& command : at.commands) commands.push_back(command.names.back());
        out += "        " + shell_word(at.path + "/-") + ") words=" + shell_word(join(options, " ")) + " ;;\n";
        if (!commands.empty()) out += "        " + shell_word(at.path + "/") + "*) words=" + shell_word(join(commands, " ")) + " ;;\n";
    }
    return out + "    esac\n    COMPREPLY=($(compgen -W \"$words\" -- \"$current\"))\n}\ncomplete -o default -F " + name_of(program) + " " +
           program + "\n";
}

std::string zsh(const std::string& program, const std::vector<HelpText>& helps) {
    std::string out = "#compdef " + program + "\n" + name_of(program) +
                      "() {\n"
                      "    local at='' before=${words[CURRENT-1]}\n"
                      "    local -a below flags\n"
                      "    integer i\n"
                      "    for ((i = 2; i < CURRENT; i++)); do\n"
                      "        case \"$at ${words[i]}\" in\n"
                      "            " +
                      paths_of(helps, "|", false) +
                      ") at=\"$at ${words[i]}\" ;;\n"
                      "        esac\n"
                      "    done\n"
                      "    case \"$at $before\" in\n";
    out += value_cases(
        helps, [](const auto& choices) { return "compadd -- " + join(choices, " ") + "; return"; }, "_files; return");
    out += "    esac\n    case \"$at\" in\n";
    for (const HelpText& at : helps) {
        std::vector<std::string> options, commands;
        for (const HelpOption& option : options_at(helps, at)) options.push_back(described(option.names.back(), option.text));
        for (const HelpOption& command : at.commands) commands.push_back(described(command.names.back(), command.text));
        out += "        " + shell_word(at.path) + ")\n            below=(" + join(commands, " ") + ")\n            flags=(" +
               join(options, " ") + ") ;;\n";
    }
    return out +
           "    esac\n"
           "    if [[ ${words[CURRENT]} == -* ]]; then _describe option flags\n"
           "    elif (( $#below )); then _describe command below\n"
           "    else _files\n    fi\n}\n" +
           name_of(program) + " \"$@\"\n";
}

std::string fish(const std::string& program, const std::vector<HelpText>& helps) {
    const std::string here = "__" + program + "_at";
    std::string out = "function " + here +
                      "\n"
                      "    set -l at ''\n"
                      "    for word in (commandline -opc)[2..-1]\n"
                      "        if contains -- \"$at $word\" " +
                      paths_of(helps, " ", true) +
                      "\n"
                      "            set at \"$at $word\"\n"
                      "        end\n"
                      "    end\n"
                      "    test \"$at\" = \"$argv[1]\"\n"
                      "end\n";
    for (const HelpText& at : helps) {
        const std::string begin = "complete -c " + program + " -n " + shell_word(here + " " + shell_word(at.path, true), true);
        for (const HelpOption& command : at.commands)
            out += begin + " -f -a " + command.names.back() + " -d " + shell_word(command.text, true) + "\n";
        for (const HelpOption& option : options_at(helps, at)) {
            out += begin;
            for (const std::string& name : option.names) out += name.starts_with("--") ? " -l " + name.substr(2) : " -s " + name.substr(1);
            if (!option.choices.empty())
                out += " -x -a " + shell_word(join(option.choices, " "), true);
            else if (!option.value.empty())
                out += " -r";
            out += " -d " + shell_word(option.text, true) + "\n";
        }
    }
    return out;
}

}  // namespace

std::string completion(const std::string& shell, const std::string& program, const std::vector<HelpText>& helps) {
    if (shell == "bash") return bash(program, helps);
    return shell == "zsh" ? zsh(program, helps) : fish(program, helps);
}

}  // namespace indoubt::cli
