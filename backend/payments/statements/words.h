// SPDX-License-Identifier: GPL-3.0-or-later
// A reference or a name, without the case, accents, punctuation and line breaks that banks change.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::statements {

// `doubtful`: both sides have a value, but they cannot be compared. `unknown`: one side has none. `similar`: a bank could write the
// value this way, but it could also be another value.
enum class Agreement : std::uint8_t { different, doubtful, unknown, similar, same };
constexpr bool supports(Agreement agreement) { return agreement >= Agreement::similar; }

class Words {
  public:
    Words() = default;
    explicit Words(std::string_view text);

    bool empty() const { return m_letters.empty(); }
    const std::string& letters() const { return m_letters; }  // all letters and digits
    bool has_number() const;
    // Whether it identifies a document: INV-7, "Invoice 1042" and 70270017 do, but "Rent 2027", "Flat 12" and 4471 do not.
    bool has_code() const;
    // The runs of letters and of digits, as views into letters().
    std::vector<std::string_view> parts() const;

    // Searches whole words. INV-11 is the same in "order INV 11, thanks", similar in "INV-1 1 pallet" and CN-INV-11, and different in
    // INV-11/2 and INV-11-A. The result is unknown if the phrase is absent.
    Agreement find(const Words& phrase) const;
    // Whether this is what remains of `whole` in a field that is too short for it.
    bool is_cut_from(const Words& whole) const;
    // Whether both have the same numbers, and differ only in shortened words: "Inv. 1042" and "Invoice 1042".
    bool abbreviates(const Words& other) const;
    // Whether a word that precedes a number in `reference` occurs here only before other numbers.
    bool renumbers(const Words& reference) const;

  private:
    void append(std::string_view text);
    Agreement compare_gaps(std::size_t at, const Words& phrase) const;

    std::string m_letters;
    std::string m_gaps;  // what separates each byte of m_letters from the one before it, followed by a final word gap
    std::size_t m_written_bytes = 0;
};

constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }

// `vocabulary` has a space on both sides of each word.
bool is_listed(std::string_view word, std::string_view vocabulary);

}  // namespace indoubt::statements
