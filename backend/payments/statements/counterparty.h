// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the account numbers and names of counterparties, as a bank and the ledger write them.
#pragma once
#include <cstdint>

#include "base/text.h"
#include "payments/statements/words.h"

namespace indoubt::statements {

class PartyAccount {
  public:
    explicit PartyAccount(std::string_view written);
    bool empty() const { return m_number.empty(); }
    bool is_iban() const { return m_iban; }
    const std::string& number() const { return m_number; }
    Agreement compare(const PartyAccount& other) const;
    // Unlike compare(), it does not accept a short number that another one may end with by chance.
    bool is_surely(const PartyAccount& other) const;
    bool hides_another(const PartyAccount& other) const;  // This number is masked, and its visible end is not that of the other.

  private:
    std::string m_number, m_visible_end;
    bool m_iban = false;
};

class PartyName {
  public:
    PartyName() = default;
    explicit PartyName(std::string_view written);
    bool empty() const { return m_parts.empty(); }
    const Words& words() const { return m_words; }
    const std::vector<std::string>& parts() const { return m_parts; }  // without titles and legal forms
    std::uint64_t key() const { return m_key; }                        // the same for any order of the parts
    bool has_unspaced_words() const;                                   // Its parts are single characters, as in Chinese.
    Agreement compare(const PartyName& other) const;                   // This is the bank's spelling, which may be cut short.

    // The keys of all names that could be in a text.
    static std::vector<std::uint64_t> keys_in(const Words& text);

  private:
    bool abbreviates(const PartyName& other) const;

    Words m_words;
    std::vector<std::string> m_parts;
    std::uint64_t m_key = 0;
};

// Compares the name of a payee with the holder of the account.
enum class NameCheck : std::uint8_t { unchecked, match, close_match, no_match };
NameCheck check_name(std::string_view name, std::string_view holder);
std::string_view word(NameCheck check);                                // for base::term()
Text other_name_text(std::string_view name, std::string_view holder);  // the evidence of the doubt

}  // namespace indoubt::statements
