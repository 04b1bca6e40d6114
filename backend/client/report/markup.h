// SPDX-License-Identifier: GPL-3.0-or-later
// Escapes text for HTML and SVG, so that it is never interpreted as markup.
#pragma once
#include <string>
#include <string_view>

namespace indoubt::report {

std::string escaped(std::string_view typed);
std::string element(const std::string& name, const std::string& typed, const std::string& attributes = {});

}  // namespace indoubt::report
