// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/shell_command.h"

#include <absl/strings/ascii.h>
#include <absl/strings/escaping.h>
#include <absl/strings/str_replace.h>

#include <algorithm>

#include "base/check.h"
#include "base/shown_text.h"

namespace indoubt::base {

static std::string quoted_word(const std::string& word) {
    const auto is_plain = [](char c) {
        return absl::ascii_isalnum(static_cast<unsigned char>(c)) || std::string_view("/._-+:@,=%").contains(c);
    };
    if (!word.empty() && word.front() != '=' && std::ranges::all_of(word, is_plain)) return word;
    if (steers_screen(word)) return "$'" + absl::CEscape(word) + "'";  // A terminal would not show such characters as they are.
    return "'" + absl::StrReplaceAll(word, {{"'", "'\\''"}}) + "'";
}

void ShellCommand::append(std::string_view pattern, std::initializer_list<Gap> gaps) {
    for (const Gap& gap : gaps) {
        const std::size_t at = pattern.find("{}");
        INDOUBT_CHECK(at != std::string_view::npos, "a command has a gap for each word");
        m_text += pattern.substr(0, at);
        pattern.remove_prefix(at + 2);
        const bool is_whole_word = m_text.size() > 1 && m_text.ends_with(' ') && (pattern.empty() || pattern.starts_with(' '));
        const bool is_operand = is_whole_word && m_text[m_text.rfind(' ', m_text.size() - 2) + 1] != '-';
        if (gap.part) {
            m_text += gap.part->m_text;
            m_operands += gap.part->m_operands;
        } else if (is_operand && (gap.word.starts_with('-') || !m_operands.empty())) {
            m_text.pop_back();
            m_operands += ' ' + quoted_word(gap.word);
        } else {
            m_text += quoted_word(gap.word);
        }
    }
    m_text += pattern;
}

}  // namespace indoubt::base
