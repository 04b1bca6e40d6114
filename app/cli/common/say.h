// SPDX-License-Identifier: GPL-3.0-or-later
// What the program says to people. A terminal obeys some characters, and names and references may hold any: there, whatever fills a gap
// is shown as it was typed (base/shown_text.h). Into a file or a pipe every byte goes as it is, for scripts.
#pragma once
#include <fmt/format.h>

#include <cstdio>
#include <string>
#include <string_view>
#include <type_traits>

#include "base/text.h"
#include "events/display_text.h"

template <>
struct fmt::formatter<indoubt::Text> : fmt::formatter<std::string_view> {
    auto format(const indoubt::Text& text, fmt::format_context& out) const {
        return formatter<std::string_view>::format(indoubt::events::display_text(text), out);
    }
};

namespace indoubt::cli {

// A text that may begin with a word in a colour of ours. Only a terminal gets the colour, and not where NO_COLOR is set.
struct Coloured {
    template <class Plain>
    requires std::is_convertible_v<Plain, std::string_view> Coloured(const Plain& plain) : rest(std::string_view(plain)) {}
    Coloured(const Text& text) : rest(events::display_text(text)) {}
    Coloured(std::string word_, const char* colour_) : word(std::move(word_)), colour(colour_) {}
    friend Coloured operator+(Coloured text, std::string_view more) { return text.rest += more, text; }

    std::string word;
    const char* colour = "";  // as in "1;31"
    std::string rest;
};

// Several lines of our own making: their breaks stay.
struct Lines {
    std::string text;
};

bool is_terminal(std::FILE* stream);  // stdout or stderr
std::string text_for(std::FILE* stream, std::string_view typed);
std::string text_for(std::FILE* stream, const Coloured& text);
std::string text_for(std::FILE* stream, const Lines& lines);

template <class Gap>
concept TextGap = std::is_convertible_v<const Gap&, std::string_view> || std::is_same_v<Gap, Coloured> || std::is_same_v<Gap, Lines>;

template <class Gap>
using Filled = std::conditional_t<TextGap<Gap>, std::string, Gap>;  // for fmt to check the sentence

template <class... Gaps>
void write(std::FILE* stream, fmt::format_string<const Filled<Gaps>&...> sentence, const Gaps&... gaps) {
    [[maybe_unused]] const auto filled = [stream]<class Gap>(const Gap& gap) -> Filled<Gap> {
        if constexpr (std::is_same_v<Gap, Text>)
            return text_for(stream, Coloured(gap));
        else if constexpr (std::is_convertible_v<const Gap&, std::string_view>)
            return text_for(stream, std::string_view(gap));
        else if constexpr (TextGap<Gap>)
            return text_for(stream, gap);
        else
            return gap;
    };
    fmt::print(stream, sentence, static_cast<const Filled<Gaps>&>(filled(gaps))...);
}

// say("{}  {}\n", reference, money): the answer, on stdout.
template <class... Gaps>
void say(fmt::format_string<const Filled<Gaps>&...> sentence, const Gaps&... gaps) {
    write(stdout, sentence, gaps...);
}

// A document of JSON and a line break. A terminal gets such characters as \u202e, which is the same document.
void say_json(std::string_view dumped);

// On stderr: what is no answer.
template <class... Gaps>
void tell(fmt::format_string<const Filled<Gaps>&...> sentence, const Gaps&... gaps) {
    write(stderr, sentence, gaps...);
}

}  // namespace indoubt::cli
