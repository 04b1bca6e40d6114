// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/markup.h"

#include <map>

#include "base/shown_text.h"

namespace indoubt::report {

std::string escaped(std::string_view typed) {
    static const std::map<char, std::string> entities{{'&', "&amp;"}, {'<', "&lt;"}, {'>', "&gt;"}, {'"', "&quot;"}, {'\'', "&#39;"}};
    std::string out;
    for (const char c : base::shown(typed)) out += entities.contains(c) ? entities.at(c) : std::string(1, c);
    return out;
}

std::string element(const std::string& name, const std::string& typed, const std::string& attributes) {
    return "<" + name + attributes + ">" + escaped(typed) + "</" + name + ">";
}

}  // namespace indoubt::report
