// SPDX-License-Identifier: GPL-3.0-or-later
// The files of resources/classroom, which the build compiles into the command line.
#pragma once
#include <string_view>

namespace indoubt::lessons {

std::string_view classroom_css();
std::string_view classroom_js();

}  // namespace indoubt::lessons
