// SPDX-License-Identifier: GPL-3.0-or-later
// A figure as an SVG element inside an HTML page. The page's style sheet defines a colour variable for each ink, such as `--commit`.
#pragma once
#include <string>
#include <string_view>

#include "lessons/figure/figure.h"

namespace indoubt::lessons {

// For the content of an element or a quoted attribute.
std::string escaped(std::string_view text);

std::string svg_element(const Figure& figure);

}  // namespace indoubt::lessons
