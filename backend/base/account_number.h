// SPDX-License-Identifier: GPL-3.0-or-later
// Account numbers and banks, as people, files and spreadsheets write them: one spelling for each.
//
// An IBAN (ISO 13616) begins with its country, has the length that the country has registered, and two check digits that make it 1
// modulo 97. It names an account wherever it is written. Any other number names one only together with its bank, so the books of a
// participant call that account NUMBER@BANK.
// Pure functions over text; any thread.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"

namespace indoubt::base {

// Groups, hyphens and other signs between the characters of an IBAN go, and "IBAN" in front of it; any other number stays as it was
// written. What spreadsheets put around text (an apostrophe, ="...") goes from both, and spaces that only look like one are spaces.
std::string account_number(std::string_view written);

// It can only be meant as an IBAN: of a country that has them, and about as long. Its length and check digits may be wrong all the same.
// A UUID, another hexadecimal identifier or a name in words is no IBAN, however it begins.
bool looks_like_iban(std::string_view number);
bool is_iban(std::string_view number);
// `bank`: where it is known. A number at a bank whose country has no IBANs is none, whatever it looks like.
bool means_iban(std::string_view number, std::string_view bank);
bool begins_like_iban(std::string_view number);  // of whatever country, and of whatever length
bool shortened(std::string_view number);         // 6.22202E+18: a spreadsheet took it for an amount, and the rest of its digits is gone
// Why nobody can have this account number, as the end of a sentence; empty: it may be right.
Text number_fault(std::string_view number);

int iban_length(std::string_view country);  // 0: the country has none
std::string make_iban(const std::string& country, const std::string& rest);
// For sandboxes: as long as those of the bank's country, which must have IBANs, and with the bank's letters in front where they have some.
std::string made_up_iban(const std::string& bic, std::uint64_t number);

// A BIC of 8 characters and the same with XXX are one bank: upper case, "XXX" removed. Numbers of national clearing systems stay.
std::string bank_code(std::string_view bank);
bool looks_like_bic(std::string_view text);   // 4 letters, 2 letters, 2, optionally 3 more
bool looks_like_bank(std::string_view text);  // or the code of a clearing system and a number there, such as USABA021000021

// The parts of a name in a participant's books. Without a bank: `bank` is empty.
struct AccountName {
    std::string number, bank;
    friend bool operator==(const AccountName&, const AccountName&) = default;
};
AccountName parts_of(std::string_view name);

// Reads an account as a person writes it: NUMBER or NUMBER@BANK, with a BIC of 8 or 11 characters in either case. An IBAN and the bank
// get their standard spelling. Any other number keeps its case and punctuation, and a mail address stays whole.
AccountName read_account(std::string_view written);
// Everything that the text can mean, the most literal reading first. For example, ravi@axisbank can be a whole name or an account at the
// bank AXISBANK, and a built-in ledger stores ab12cd as AB12CD. An IBAN comes without a bank.
std::vector<AccountName> readings_of(std::string_view written);

}  // namespace indoubt::base
