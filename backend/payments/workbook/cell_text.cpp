// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/workbook/cell_text.h"

#include <charconv>
#include <optional>

#include "payments/workbook/archive.h"

namespace indoubt::workbook {

namespace {

// An escape stands for one UTF-16 code unit.
std::optional<unsigned> take_escape(std::string_view& text) {
    unsigned unit = 0;
    if (text.size() < 7 || !text.starts_with("_x") || text[6] != '_' || std::from_chars(&text[2], &text[6], unit, 16).ptr != &text[6])
        return std::nullopt;
    text.remove_prefix(7);
    return unit;
}

}  // namespace

void append_text(std::string& out, pugi::xml_node element) {
    for (pugi::xml_node data = element.first_child(); data; data = data.next_sibling()) {
        std::string_view text = data.value();
        for (std::size_t at = text.find("_x"); at != text.npos; at = text.find("_x")) {
            out += text.substr(0, at);
            text.remove_prefix(at);
            auto code = take_escape(text);
            if (!code) text.remove_prefix(1);
            if (code && (*code & 0xfc00) == 0xd800) code = 0x10000 + ((*code & 0x3ff) << 10) + (take_escape(text).value_or(0) & 0x3ff);
            out += pugi::as_utf8(std::wstring(1, static_cast<wchar_t>(code.value_or('_'))));
        }
        out += text;
    }
}

void append_string(std::string& out, pugi::xml_node item) {
    for (pugi::xml_node node = item.first_child(); node; node = node.next_sibling()) {
        const std::string_view name = local_name(node.name());
        if (name == "t") append_text(out, node);
        if (name == "r") append_text(out, child(node, "t"));
    }
}

}  // namespace indoubt::workbook
