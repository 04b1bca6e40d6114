// SPDX-License-Identifier: GPL-3.0-or-later
// The attributes that are compared to detect a duplicate payment. The rule is in service/payments/duplicates.h. The index of paid payments
// (storage/tables/duplicate_index.h) and the service both derive them with these functions.
#pragma once
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/time_text.h"
#include "events/payment.h"

namespace indoubt::events {

using Day = std::int32_t;                          // since 1970-01-01
std::optional<Day> day_of(std::string_view date);  // parses "2026-12-18"; empty for an invalid date
Day day_of_ns(std::int64_t utc_ns);                // in the cluster's time zone (base/time_zone.h)
using base::date_text;

struct Likeness {
    // The payer, the payee and the amount. Payments that differ in this are never duplicates. Empty if the payment does not specify them.
    std::string money;
    // `money` ignores banks, case and punctuation, because the stored index does. These tell apart accounts that are not IBANs.
    struct Account {
        NodeId node;       // empty: an IBAN, or the payment has no leg for this party
        std::string name;  // as in that leg
        std::string bank;  // empty: an IBAN, or not specified
    };
    Account payer, payee;
    std::string written_banks;                  // the banks that the file gives beside these names; empty: none
    std::string end_to_end_id, instruction_id;  // "NOTPROVIDED" counts as empty
    std::string reference, message_id, key;
    std::optional<Day> date;  // the execution date, if one was given
    SourceRow source = {};
    std::string uetr = {};  // in lower case; empty unless it has the length of a UUID

    bool has_ids() const { return !end_to_end_id.empty() || !instruction_id.empty(); }
};
Likeness likeness_of(const Payment& payment);

// Whether an end-to-end id names a payment, unlike a placeholder such as "N/A" or a short number, which counts the rows of a file.
bool identifies_payment(std::string_view id);

// Whether a reference can name an invoice or a period, unlike a remark such as "moved to IT".
inline bool has_number(std::string_view reference) { return reference.find_first_of("0123456789") != std::string_view::npos; }

// What a payment shares with its correction, which has another amount or account. A key is empty if the payment lacks that part.
struct CorrectionKeys {
    std::string uetr, id;  // each with the payer
    std::string purpose;   // the payer, the payee and the reference
    std::array<const std::string*, 3> all() const { return {&uetr, &id, &purpose}; }
};
CorrectionKeys correction_keys(const Likeness& like);

struct Record;

// A payment that a row of a file may duplicate: one that was made, one that is scheduled, or a scheduled one that never started.
struct EarlierPayment {
    Xid xid;
    Likeness like;
    std::string file;  // the file that it came from
    Day paid = 0;
    bool decided = true;                           // false: the payer's bank is prepared, and the outcome is still open
    bool scheduled = false;                        // it is scheduled for the date `paid`, and has no XID yet
    std::shared_ptr<const Record> over = nullptr;  // how it ended, if it never started; `paid` is then its execution date
    bool held = false;                             // scheduled: it is held for review
};
inline constexpr Day repeat_days = 5;  // the maximum number of days between a payment and its duplicate

// Whether it is a row of a payment file, whose name every importer gives. Other payments are deduplicated by their idempotency key alone.
bool comes_from_file(const Payment& payment);

// The key of an imported row consists of "import-", 32 digits that identify the row, and its execution date or "undated". Keys of older
// importers end after the digits, and their date is only in the remark and the due time.
std::string_view row_of(std::string_view key);  // without the date; empty if it is not an importer's key
bool made_before_dates(std::string_view key);
std::string dated_key(std::string_view row, std::string_view execution_date);
// The digits do not cover the banks. A row that gives a bank beside a number that is not an IBAN has a suffix for them, which the keys of
// earlier versions lack.
std::string_view key_without_banks(std::string_view key);
// The key under which a row is paid after its own key was cancelled. key_without_banks() removes this suffix too.
std::string key_after_cancellation(const std::string& key, int number);
// The same payment as the current importer would submit it.
Payment with_date(const Payment& payment);

}  // namespace indoubt::events
