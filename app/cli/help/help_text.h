// SPDX-License-Identifier: GPL-3.0-or-later
// A program's help, taken apart. Manual pages and completions are made from it, so neither can say what the program does not.
#pragma once
#include <string>
#include <vector>

namespace indoubt::cli {

struct HelpOption {
    std::vector<std::string> names;  // "-h", "--help"; of a word without a name: "payment"
    std::string value;               // "FILE", "TEXT:{light,dark}=light"; empty: takes none
    std::string text;
    std::vector<std::string> choices;  // what the value may be, where the help lists it
};

struct HelpText {
    std::string path;   // " tx list": the words behind the program's name, each with a space before it
    std::string about;  // the first paragraph
    std::string usage;  // "indoubtctl tx list [OPTIONS]"
    std::vector<HelpOption> words, options;
    std::vector<HelpOption> commands;
    std::string rest;  // example, environment, exit codes: as they stand
};

// As CLI11 and Qt print it.
HelpText read_help(const std::string& help);

}  // namespace indoubt::cli
