// SPDX-License-Identifier: GPL-3.0-or-later
// What a payment is compared by, to find out whether it repeats an earlier one (service/payments/duplicates.h has the rule). The index of
// what was paid (storage/tables/duplicate_index.h) and the service read it from the same payment in the same way.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "events/payment.h"

namespace indoubt::events {

using Day = std::int32_t;                          // since 1970-01-01
std::optional<Day> day_of(std::string_view date);  // "2026-12-18"; nothing: no such date
Day day_of_ns(std::int64_t utc_ns);                // in the time zone of the process, as whoever pays counts days
std::string date_text(Day day);                    // "2026-12-18"

struct Likeness {
    // Who pays whom, and how much: payments that differ in it are never the same. Empty: the payment does not say it.
    std::string money;
    // `money` ignores banks, case and punctuation, because the stored index does. These tell apart accounts that are not IBANs.
    struct Account {
        NodeId node;       // empty: an IBAN, or the payment has no leg for this party
        std::string name;  // as in that leg
        std::string bank;  // empty: an IBAN, or not specified
    };
    Account payer, payee;
    std::string written_banks;                  // the banks that the file gives beside these names; empty: none
    std::string end_to_end_id, instruction_id;  // "NOTPROVIDED" is none
    std::string reference, message_id, key;
    std::optional<Day> date;  // the execution date; nothing: none was named
    SourceRow source = {};

    bool has_ids() const { return !end_to_end_id.empty() || !instruction_id.empty(); }
};
Likeness likeness_of(const Payment& payment);

struct Record;

// What a row of a file may repeat: a payment that was made, one that waits for its day, or one that waited and never began.
struct EarlierPayment {
    Xid xid;
    Likeness like;
    std::string file;  // that it came from
    Day paid = 0;
    bool decided = true;                           // false: its payer's bank is prepared, and it may still be paid or not
    bool scheduled = false;                        // it waits for its day, `paid`, and has no XID yet
    std::shared_ptr<const Record> over = nullptr;  // of one that never began: how its waiting ended. `paid` is the day it had waited for
    bool held = false;                             // scheduled: it is held for review
};
inline constexpr Day repeat_days = 5;  // so far apart may two payments be and still be one that was sent twice

// A row of a payment file, as its references or its key say. Any other payment has a key of its own, and that alone decides.
bool comes_from_file(const Payment& payment);

// The key of a row of a file is "import-", 32 digits that name the row, and its execution date or "undated". Importers before the date
// was part of it ended after the digits, and gave the date in the remark and the due time alone.
std::string_view row_of(std::string_view key);  // without the date; empty: no importer made it
bool made_before_dates(std::string_view key);
std::string dated_key(std::string_view row, std::string_view execution_date);
// The digits do not cover the banks. A row that gives a bank beside a number that is not an IBAN has a suffix for them, which the keys of
// earlier versions lack.
std::string_view key_without_banks(std::string_view key);
// The same payment as an importer of today sends it.
Payment with_date(const Payment& payment);

}  // namespace indoubt::events
