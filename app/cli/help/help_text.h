// SPDX-License-Identifier: GPL-3.0-or-later
// A program's parsed help. Manual pages and completions are generated from it, so they always agree with the program.
#pragma once
#include <string>
#include <vector>

namespace indoubt::cli {

struct HelpOption {
    std::vector<std::string> names;  // "-h", "--help"; for a positional argument: "payment"
    std::string value;               // "FILE", "TEXT:{light,dark}=light"; empty: takes none
    std::string text;
    std::vector<std::string> choices;  // what the value may be, where the help lists it
};

struct HelpText {
    std::string path;   // " tx list": the words after the program's name, each preceded by a space
    std::string about;  // the first paragraph
    std::string usage;  // "indoubtctl tx list [OPTIONS]"
    std::vector<HelpOption> words, options;
    std::vector<HelpOption> commands;
    std::string rest;  // example, environment and exit codes, verbatim
};

// As CLI11 and Qt print it.
HelpText read_help(const std::string& help);

}  // namespace indoubt::cli
