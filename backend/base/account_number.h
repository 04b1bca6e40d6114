// SPDX-License-Identifier: GPL-3.0-or-later
// Normalises account numbers and bank codes as they appear in user input, files and spreadsheets.
//
// An IBAN (ISO 13616) begins with its country code, has the length registered for that country, and has two check digits that make it 1
// modulo 97. It identifies an account by itself. Any other number does so only together with its bank, so a participant's ledger names that
// account NUMBER@BANK. Pure functions; any thread.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"

namespace indoubt::base {

// Removes separators and a leading "IBAN" from an IBAN. Any other number keeps its spelling. In both cases, spreadsheet quoting (an
// apostrophe, ="...") is removed and Unicode spaces become plain spaces.
std::string account_number(std::string_view written);

// Whether the number must be intended as an IBAN: it starts with an IBAN country and has roughly the right length. Its exact length and
// check digits may still be wrong. UUIDs, other hexadecimal identifiers and names in words never match, whatever their prefix.
bool looks_like_iban(std::string_view number);
bool is_iban(std::string_view number);
// Also considers `bank`, if it is known. A number at a bank in a country without IBANs is never an IBAN.
bool means_iban(std::string_view number, std::string_view bank);
bool begins_like_iban(std::string_view number);  // for any country and any length
// Whether a spreadsheet has converted the number to scientific notation (6.22202E+18), losing digits.
bool shortened(std::string_view number);
// Why the account number is invalid, worded as the end of a sentence. Empty if it may be valid.
Text number_fault(std::string_view number);

int iban_length(std::string_view country);  // 0: the country does not use IBANs
std::string make_iban(const std::string& country, const std::string& rest);
// Generates an IBAN for a sandbox. The bank's country must use IBANs. The result has that country's length, and its account part starts
// with the bank's letters if the country's format has letters there.
std::string made_up_iban(const std::string& bic, std::uint64_t number);

// Converts a BIC to upper case and removes the "XXX" suffix, which names the same bank. National clearing numbers are unchanged.
std::string bank_code(std::string_view bank);
bool looks_like_bic(std::string_view text);   // 4 letters, 2 letters, 2, optionally 3 more
bool looks_like_bank(std::string_view text);  // a BIC, or a clearing system code and member number, such as USABA021000021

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
