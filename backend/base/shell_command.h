// SPDX-License-Identifier: GPL-3.0-or-later
// Builds every command that is printed for a user to paste into a shell. Pure functions; any thread.
#pragma once
#include <concepts>
#include <initializer_list>
#include <string>
#include <string_view>

namespace indoubt::base {

// The pattern is a literal, so other text can enter only through its gaps: ShellCommand("indoubtctl scheduled show {}", key). The shell
// reads each gap as exactly the given text. A gap may also take another ShellCommand, such as an optional part.
class ShellCommand {
  public:
    struct Pattern {
        consteval Pattern(const char* literal) : text(literal) {}
        std::string_view text;
    };

    ShellCommand() = default;
    template <class... Words>
    explicit ShellCommand(Pattern pattern, const Words&... words) {
        append(pattern.text, {gap_of(words)...});
    }
    template <class... Words>
    ShellCommand& add(Pattern pattern, const Words&... words) {
        append(pattern.text, {gap_of(words)...});
        return *this;
    }
    std::string text() const { return m_operands.empty() ? m_text : m_text + " --" + m_operands; }

  private:
    struct Gap {
        std::string word;
        const ShellCommand* part = nullptr;
    };
    static Gap gap_of(const ShellCommand& part) { return {{}, &part}; }
    static Gap gap_of(std::integral auto number) { return {std::to_string(number)}; }
    template <class Word>
    requires std::constructible_from<std::string, const Word&>
    static Gap gap_of(const Word& word) { return {std::string(word)}; }
    void append(std::string_view pattern, std::initializer_list<Gap> gaps);

    std::string m_text;
    std::string m_operands;  // From the first one that begins with a hyphen, they go behind "--", or it would be taken for an option.
};

template <class... Words>
std::string command_text(ShellCommand::Pattern pattern, const Words&... words) {
    return ShellCommand(pattern, words...).text();
}

}  // namespace indoubt::base
