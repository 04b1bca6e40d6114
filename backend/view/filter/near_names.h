// SPDX-License-Identifier: GPL-3.0-or-later
// Compares a name as it was heard with the words of a party's name, for the filter field `near`. Pure; any thread.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::view {

// The words of a name in normalised spelling. Each is a part of base::spelled(name), so the text index finds it.
std::vector<std::string> name_words(std::string_view name);

class NearName {
  public:
    explicit NearName(std::string_view heard);
    // Punctuation and some spellings of the same sound do not count. One letter may also be wrong, missing, added or swapped with its
    // neighbour, unless the heard name is very short. A long name may have up to three such errors.
    bool matches_word(std::string_view word) const;
    bool matches_name(std::string_view name) const;
    // The fewest letters that are wrong, missing, added or swapped in a word of the name. It stops counting at `errors_max`.
    std::size_t errors_in(std::string_view name) const;
    static constexpr std::size_t errors_max = 5;

  private:
    std::u32string m_letters, m_sound;
    bool m_allows_error;
};

}  // namespace indoubt::view
