// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/say.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>

#include "base/plain_text.h"
#include "base/shown_text.h"
#include "base/utf8.h"

namespace indoubt::cli {

bool is_terminal(std::FILE* stream) {
    static const bool out = isatty(STDOUT_FILENO) == 1, error = isatty(STDERR_FILENO) == 1;
    return stream == stdout ? out : error;
}

std::string text_for(std::FILE*, std::string_view typed) { return base::shown(typed); }

std::string text_for(std::FILE* stream, const Coloured& text) {
    static const bool colours = std::getenv("NO_COLOR") == nullptr;
    const std::string word = text_for(stream, std::string_view(text.word)), rest = text_for(stream, std::string_view(text.rest));
    return word.empty() || !colours || !is_terminal(stream) ? word + rest : fmt::format("\033[{}m{}\033[0m{}", text.colour, word, rest);
}

std::string text_for(std::FILE* stream, const Lines& lines) {
    std::string out;
    for (std::size_t from = 0; from <= lines.text.size();) {
        const std::size_t end = std::min(lines.text.find('\n', from), lines.text.size());
        const std::string_view line = std::string_view(lines.text).substr(from, end - from);
        const bool has_return = end < lines.text.size() && line.ends_with('\r');
        out += text_for(stream, line.substr(0, line.size() - (has_return ? 1 : 0)));
        if (end < lines.text.size()) out += has_return ? "\r\n" : "\n";
        from = end + 1;
    }
    return out;
}

std::string text_for(std::FILE* stream, const Document& document) {
    return is_terminal(stream) ? text_for(stream, Lines{document.text}) : document.text;
}

void say_json(std::string_view dumped) {
    if (!is_terminal(stdout) || !base::valid_utf8(dumped)) return fmt::print("{}\n", dumped);
    std::string out;
    for (std::size_t at = 0; at < dumped.size();) {
        const std::size_t from = at;
        const char32_t c = base::next_character(dumped, at);
        const std::string_view one = dumped.substr(from, at - from);
        if (c > 0x7e && base::steers_screen(one))
            out += fmt::format("\\u{:04x}", static_cast<unsigned>(c));
        else
            out += one;
    }
    fmt::print("{}\n", out);
}

}  // namespace indoubt::cli
