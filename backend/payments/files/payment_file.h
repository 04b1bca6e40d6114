// SPDX-License-Identifier: GPL-3.0-or-later
// What a file of payments says, before anybody decides which participants carry it: the common result of both readers.
// A file is taken whole or refused whole: a reader returns no part of a file it found fault with, so no money moves on a bad one.
// Pure functions over bytes; any thread.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/text.h"
#include "events/payment.h"
#include "payments/files/encoding_choices.h"
#include "payments/files/ignored_parts.h"
#include "payments/files/misreadings.h"

namespace indoubt::workload {

using base::Result;

// What the file says that a number is. An IBAN names an account alone, any other number together with its bank.
// An alias (pain.001 Prxy) is a phone number, mail address or token that stands for an existing account.
enum class NumberKind : std::uint8_t { unsaid, iban, other, alias };

struct PaymentOrder {
    events::References refs;
    events::Party debtor, creditor;  // accounts in their one spelling (base/account_number.h); bic: or a clearing system's code and number
    NumberKind debtor_number = NumberKind::unsaid, creditor_number = NumberKind::unsaid;
    events::Currency debtor_currency, creditor_currency;  // of the accounts, where the file says it
    std::string debtor_written, creditor_written;  // as compact_account() gives the number, if that is another spelling
    events::Amount amount;       // positive
    std::string execution_date;  // YYYY-MM-DD, or empty: today
    std::string execution_time;  // as written with the date, or empty (execution_time.h)
    std::string charge_bearer;   // DEBT, CRED, SHAR, SLEV, or empty
    std::uint32_t position = 0;  // in the file, from 1; skipped subtotals leave gaps
    std::uint32_t batch = 0;     // index into PaymentFile::batches
    std::size_t line = 0;        // on which it begins
    Text where;                  // "line 14" or "line 60, PmtInf[1]/CdtTrfTxInf[2]"
    Text remark;                 // what whoever sent it should know, though it can be paid
    Text withheld = {};          // why it is not to be paid, by the file itself: "Status is \"storniert\""; empty: it is
    std::string end_to_end_written, instruction_written;  // to the letter, if `refs` has them another way: "A  7" and "A 7"
    events::SourceRow source_row = {};
    std::string debtor_exact = {}, creditor_exact = {};  // exact_account(), for a participant with external accounts
    // The latest date in CsvHeader::due. It cannot become the execution date, because that would change the keys of imported files.
    std::string unused_due_date = {};
    std::vector<base::Doubt> doubts = {};
    std::shared_ptr<const events::References> written_refs = nullptr;  // before their accents were composed; null if they are in ASCII
};

struct Batch {  // one PmtInf; a CSV file is one batch
    std::string id;
    std::uint32_t payments = 0;
    std::string control_sum;  // as declared, or empty
    std::string id_written = {};  // to the letter, if `id` is another text
};

enum class Format : std::uint8_t { pain001, csv };

// The beginning of a table, from which the user maps its columns.
struct TableSample {
    struct Row {
        std::size_t line = 0;
        std::vector<std::string> cells;
    };
    std::vector<Row> rows;                   // without empty rows
    std::optional<std::size_t> header_line;  // 0: there is no header; nothing: unknown
    std::vector<std::string> fields;         // what each column was read as, if the header could be read
};

struct PaymentFile {
    Format format = Format::csv;
    std::string name;        // file name without its directory
    std::string version;     // "pain.001.001.09"; empty for CSV
    std::string message_id;  // CSV: "csv-" and the digest of the content
    std::string message_id_written = {};  // to the letter, if `message_id` is another text
    std::string initiator, created;
    std::string control_sum;  // as declared, or empty
    std::vector<Batch> batches;
    std::vector<PaymentOrder> orders;
    std::vector<Text> remarks;  // what the reader decided or left out, for whoever pays to see: "not used: the column \"Department\""
    TableSample sample = {};
    std::string sheet = {};                // of a workbook: the sheet that was read
    std::vector<std::string> sheets = {};  // and the names of all its sheets
    std::vector<IgnoredPart> ignored = {};
    std::string layout = {};  // a digest of the column names, and of the titles that name a unit
    std::shared_ptr<const PaymentFile> unmapped = nullptr;  // the same file without the user's mapping, if it then has other payments
    std::vector<Misreading> misreadings = {};
    bool references_are_remarks = false;
};

struct MappedColumn {
    std::size_t position = 0;  // from 1; 0: the column is found by its name
    std::string name;
    std::string field;  // "amount", or "ignore"
    friend bool operator==(const MappedColumn&, const MappedColumn&) = default;
};

// What whoever imports a file says of it, where the file leaves it open.
struct Readings {
    enum class Dates : std::uint8_t { unsaid, day_first, month_first, year_first };  // 03/04/2026, 26-12-28
    enum class Decimal : std::uint8_t { unsaid, point, comma };                      // 1.234
    std::string from;  // the account that pays, where the file names none
    Dates dates = Dates::unsaid;
    Decimal decimal = Decimal::unsaid;
    std::string today = {};  // YYYY-MM-DD, of whoever imports: tells which two digits of a date are its year
    std::vector<MappedColumn> columns = {};       // these override what the names in the header mean
    std::optional<std::size_t> header_line = {};  // 0: there is no header
    bool minor_units = false;                     // 1250 means 12.50 EUR
    events::Currency currency = {};               // of all rows
    std::string sheet = {};                       // of a workbook, by name
    LayoutAnswers answers = {};

    bool maps_columns() const { return !columns.empty() || header_line.has_value(); }
};

std::string_view word(Readings::Dates order);  // "day-first"; empty: unsaid

// What the file leaves open and no other row of it decides: who pays, or which of two readings is meant.
struct Question {
    enum class About : std::uint8_t { payer, dates, decimal, sheet, encoding } about = About::payer;
    std::string column, written;  // "Datum", "03/04/2026"
    std::string first, second;    // as it reads with either answer: "2026-04-03", "2026-03-04"; with a point and with a comma
    Readings::Dates first_dates = Readings::Dates::unsaid, second_dates = Readings::Dates::unsaid;  // the answers, about dates
    std::vector<std::string> sheets = {};  // the answers, about the sheet
    std::vector<EncodingChoice> encodings = {};
};

// Why a file was refused, for its status report: an ISO 20022 reason code and what was known of the file by then.
struct FileRefusal {
    std::string code = "FF01";  // FF01 format, AM18 number of transactions, AM10 control sum, AM12 amount, DT01 date
    std::string message_id, version;
    std::optional<Question> question = {};  // with an answer to it in the readings the file can be read
    bool needs_mapping = false;             // the columns are unknown, or the mapping does not fit them
    bool ambiguous_columns = false;         // with needs_mapping: the error names the columns to choose from
    TableSample sample = {};
    std::string sheet = {};  // as in PaymentFile
    std::vector<std::string> sheets = {};
    std::string layout = {};  // as far as the header and the titles above it show it
};

// `refusal` is filled when the result is an error. `name` only serves messages and references.
Result<PaymentFile> read_pain001(std::string_view bytes, const std::string& name, FileRefusal* refusal = nullptr);
Result<PaymentFile> read_csv(std::string_view bytes, const std::string& name, FileRefusal* refusal = nullptr, const Readings& readings = {});

// Reads a file from disk and chooses the reader by its first byte: '<' is XML, anything else CSV. Unless `readings` say it, today is what
// the clock says.
Result<PaymentFile> read_payment_file(const std::string& path, FileRefusal* refusal = nullptr, const Readings& readings = {});

}  // namespace indoubt::workload
