// SPDX-License-Identifier: GPL-3.0-or-later
#include "arguments/decimal_integers.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

namespace indoubt::arguments {
namespace {

// CLI11 exposes only the name of an option's type. tests/cli/decimal_options_test.py finds a name that is missing here.
bool takes_integers(const CLI::Option* option) {
    constexpr auto names =
        std::to_array<std::string_view>({"INT", "UINT", "B", "F", "G", "K", "N", "R", "COUNT", "LINE", "MB", "POINTS", "SECONDS", "SEED"});
    const std::string type = option->get_type_name();
    return std::ranges::find(names, type.substr(0, type.find(':'))) != names.end();
}

std::string without_leading_zeros(std::string number) {
    const std::size_t first = number.find_first_not_of(" \t+-");
    if (first == std::string::npos || number.find_first_not_of("0123456789", first) != std::string::npos) return number;
    number.erase(first, std::min(number.find_first_not_of('0', first), number.size() - 1) - first);
    return number;
}

}  // namespace

void read_integers_as_decimal(CLI::App& command) {
    for (CLI::Option* option : command.get_options(takes_integers)) option->transform(without_leading_zeros);
    for (CLI::App* subcommand : command.get_subcommands({})) read_integers_as_decimal(*subcommand);
}

}  // namespace indoubt::arguments
