// SPDX-License-Identifier: GPL-3.0-or-later
// The text of cells.
#pragma once
#include <pugixml.hpp>
#include <string>

namespace indoubt::workbook {

// Appends the character data of an element, and decodes escapes such as _x000D_.
void append_text(std::string& out, pugi::xml_node element);
// Appends a shared or inline string: its runs of rich text, without phonetic hints.
void append_string(std::string& out, pugi::xml_node item);

}  // namespace indoubt::workbook
