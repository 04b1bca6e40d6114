// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/markup.h"

#include "base/shown_text.h"

namespace indoubt::report {

std::string escaped(std::string_view typed) {
    std::string out;
    for (const char c : base::shown(typed)) {
        switch (c) {
            case '&':
                out += "&amp;";
                break;
            case '<':
                out += "&lt;";
                break;
            case '>':
                out += "&gt;";
                break;
            case '"':
                out += "&quot;";
                break;
            case '\'':
                out += "&#39;";
                break;
            default:
                out += c;
        }
    }
    return out;
}

std::string element(const std::string& name, const std::string& typed, const std::string& attributes) {
    return "<" + name + attributes + ">" + escaped(typed) + "</" + name + ">";
}

}  // namespace indoubt::report
