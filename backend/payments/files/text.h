// SPDX-License-Identifier: GPL-3.0-or-later
// Small text rules that both readers share.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/account_number.h"
#include "base/result.h"
#include "base/text.h"

namespace indoubt::workload {

// "line 3: ..."
Text at_line(std::size_t line, const Text& what);
base::Error error_at(std::size_t line, const Text& what);
// Why a field cannot be taken: it has a control character or too many characters. Empty if it can.
Text field_fault(std::string_view text, std::size_t characters_max);

// Characters, not bytes.
std::size_t utf8_length(std::string_view text);

// At most so many bytes, cut at a character and never inside one; what is not UTF-8 (a file's name may be anything) is cut off too.
std::string fitted(std::string_view text, std::size_t bytes_max);

// Trimmed, inner white space collapsed to one space, as xs:token.
std::string collapse(std::string_view text);
using base::bank_code;
using base::looks_like_bic;
using base::looks_like_iban;
// An account as earlier versions took it from a file: upper case without spaces where it begins like an IBAN, else as it was written.
// The keys of payments rest on it, and a file that was paid must never get others.
std::string compact_account(std::string_view text);
// The name with its case and punctuation, if it is not an IBAN and differs from `number`, its base::account_number(); otherwise empty.
std::string exact_account(std::string_view text, const std::string& number);
// The number without its bank, in the spelling by which two accounts of a file are compared.
std::string bare_number(std::string_view text);

// "2010-11-25", with or without a zone or a time behind it -> "2010-11-25"; nothing if it is no day of the calendar.
std::optional<std::string> parse_date(std::string_view text);
// A payment is due on the day of whoever pays it: both in the time zone of the process (TZ).
std::int64_t end_of_day_ns(std::string_view date);  // the last second of a date that parse_date returned
std::string date_of_ns(std::int64_t utc_ns);        // "2026-11-20"
std::string date_time_of_ns(std::int64_t utc_ns);   // "2026-11-20T09:30:47Z"

// Sums amounts of several currencies as plain decimals, exactly, to compare with a declared control sum.
class DecimalSum {
  public:
    void add(std::int64_t minor, int minor_digits);
    bool equals(std::string_view decimal) const;  // "6655.86", "6655.860"
    std::string text() const;                     // at least two decimals
    static bool is_decimal(std::string_view text);

  private:
    __extension__ typedef __int128 Wide;
    static std::optional<Wide> parse(std::string_view decimal);
    Wide m_scaled = 0;  // in units of 1e-5: no currency has more than four minor digits
};

}  // namespace indoubt::workload
