// SPDX-License-Identifier: GPL-3.0-or-later
// Payments as CSV, as banks, spreadsheets and people write them. Each part of the job has its file: the encoding (base/charset.h),
// rows and quotes (csv_rows.h), where the table begins and what its columns are (csv_header.h, csv_names.h), dates and amounts
// (csv_dates.h, csv_amounts.h), and what only all rows together tell (csv_settle.h). Here a row becomes a payment.
//
// Without a message_id column the message id is the digest of the content: the same text is the same file, whatever it is called. Where
// rows have no ids of their own, it is the digest of what they say, so that the list stays the same message when a program saves it anew.
#include <algorithm>
#include <cstdio>
#include <iterator>
#include <optional>
#include <set>

#include "base/charset.h"
#include "base/encoding.h"
#include "base/limits.h"
#include "base/plain_text.h"
#include "base/utf8.h"
#include "payments/files/column_map.h"
#include "payments/files/csv_ignored.h"
#include "payments/files/csv_kinds.h"
#include "payments/files/csv_layout.h"
#include "payments/files/csv_marks.h"
#include "payments/files/csv_settle.h"
#include "payments/files/currency_words.h"
#include "payments/files/execution_time.h"
#include "payments/files/letters.h"
#include "payments/files/payment_cells.h"
#include "payments/files/payment_file.h"
#include "payments/files/row_widths.h"
#include "payments/files/text.h"
#include "payments/files/xlsx.h"

namespace indoubt::workload {

namespace {

namespace limits = base::limits;
using base::DoubtKind;

constexpr std::size_t kAccountLeast = 4, kAccountMost = 42, kIdCharacters = 35, kNameCharacters = 140,
                      kReferenceCharacters = limits::reference_bytes_max / 4;
constexpr std::size_t kExactDigits = 15;           // of a number in a spreadsheet
constexpr std::string_view kNoId = "NOTPROVIDED";  // what ISO 20022 writes where there is none

std::string message_id_of(std::string_view content) {
    const base::Digest128 digest = base::digest128(content);
    return "csv-" + base::hex_number(digest.high) + base::hex_number(digest.low >> 32, 8);
}

// Only ASCII letters and digits count, so that saving a file with another encoding, separator or line ending keeps its digest.
std::uint64_t table_digest(std::string_view text) {
    std::string kept;
    std::ranges::copy_if(text, std::back_inserter(kept), [](char c) { return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z'); });
    return base::digest128(kept).high | 1u;
}

void unprotect(std::string& field) {
    if (field.starts_with("=\"")) field = std::string(base::unguarded(field));
}

bool is_filled(const std::string& field) { return !collapse(field).empty(); }

// "6,222,020" and "12345678.0": an account number that a spreadsheet shows as an amount. Points alone part groups of some account numbers.
bool is_shown_as_amount(const std::string& account) {
    if (account.find_first_not_of("0123456789,.'") != std::string::npos) return false;
    const std::size_t mark = account.find_last_of(".,");
    const bool decimals = mark != std::string::npos && account.size() - mark <= 3 &&
                          account.find_first_not_of('0', mark + 1) == std::string::npos && account.find_first_of(".,") == mark;
    return decimals || account.find_first_of(",'") != std::string::npos;
}

bool may_be_rounded(const std::string& account) {
    return account.size() > kExactDigits + 1 && account.find_first_not_of("0123456789") == account.npos &&
           account.find_first_not_of('0', kExactDigits) == account.npos;
}

// What databases and programs write where there is nothing.
bool stands_for_nothing(std::string_view text) {
    constexpr std::string_view words[] = {"-", "--", "n/a", "N/A", "NULL", "null", "\\N", "nan", "NaN", "NaT", "none", "None", "0"};
    return std::find(std::begin(words), std::end(words), text) != std::end(words);
}

// What people write under "Date paid" in a row that is still to be paid.
bool says_unpaid(std::string_view text) {
    std::string word = folded(text);
    std::erase(word, ' ');
    return lists_word(" no notyet notpaid notyetpaid notpaidyet unpaid open outstanding nein offen nochnicht unbezahlt 未付 未付款 ", word);
}

// 100, 100.0 and 100,00.
bool is_same(const AmountReadings& a, const AmountReadings& b) {
    const auto plain = [](std::string decimal) {
        if (decimal.find('.') == decimal.npos) return decimal;
        decimal.erase(decimal.find_last_not_of('0') + 1);
        if (decimal.ends_with('.')) decimal.pop_back();
        return decimal;
    };
    for (const std::string* one : {&a.point, &a.comma})
        for (const std::string* other : {&b.point, &b.comma})
            if (!one->empty() && plain(*one) == plain(*other)) return true;
    return false;
}

class CsvReader {
  public:
    CsvReader(CsvTable table, PaymentFile& file, FileRefusal& refusal, const Readings& readings)
        : m_header(std::move(table.header)), m_table(table.rows), m_file(file), m_refusal(refusal), m_ignored(m_header, readings, m_own_export),
          m_widths(m_header.written, {m_header.at[amount].front()}, m_table.separator(),
                   m_header.has(execution_date) ? std::optional(m_header.at[execution_date].front()) : std::nullopt),
          m_major_units(!readings.minor_units), m_heading_has_unit(names_other_unit(m_header.name_of(amount))) {}

    Result<> read(const Readings& readings, std::string_view text) {
        m_refusal.layout = m_ignored.layout();
        if (auto fits = check_row_limit(text); !fits) return fits;
        m_file.remarks.insert(m_file.remarks.end(), m_header.remarks.begin(), m_header.remarks.end());
        if (m_table.sheet())
            if (auto checked = m_cells.emplace(*m_table.sheet(), m_header, readings).check_header(m_file.remarks); !checked) return checked;
        while (!m_table.done()) {
            auto row = m_table.next();
            if (!row) return row.error();
            if (auto taken = take(*row); !taken) return taken;
        }
        if (m_file.orders.empty()) return error_at(m_header.line + 1, msg("the file has no payments below its header"));
        const auto shifted = m_widths.finish(m_file.remarks);
        if (!shifted) return shifted.error();
        for (PaymentOrder& order : m_file.orders)
            if (const auto found = shifted->find(order.line); found != shifted->end()) order.doubts.push_back({DoubtKind::shifted_cells, found->second});
        doubt_zero_dates();
        if (auto settled = settle_open_cells(m_header, m_rows, readings, m_file, m_refusal); !settled) return settled;
        name_message(text);
        events::SourceRow source{table_digest(text), static_cast<std::uint32_t>(m_file.orders.size()), reading_digest(readings)};
        for (PaymentOrder& order : m_file.orders) {
            order.source_row = source;
            --source.row;
        }
        tell_unused();
        report_units(readings);
        leave_out_totals();
        for (const std::size_t row : rows_equal_to_sums(m_file.orders))
            m_file.orders[row].doubts.push_back({DoubtKind::total, msg("its amount is the sum of the rows above it, so it may be a total")});
        m_file.references_are_remarks = std::ranges::all_of(m_header.at[reference], [this](std::size_t at) { return is_remark_column(m_header.written[at]); });
        m_ignored.finish(m_file);
        return check_answered_columns(readings.answers);
    }

  private:
    static base::Error too_many_payments(std::size_t line) {
        return error_at(line, msg("a file can contain at most %1 payments; split it", limits::import_payments_max));
    }

    // A payment takes far more memory than its row, so the rows are counted first.
    Result<> check_row_limit(std::string_view text) const {
        const auto lines = m_table.sheet() ? std::ssize(m_table.sheet()->rows) : std::ranges::count(text, '\n') + std::ranges::count(text, '\r');
        int payments = 0;
        for (CsvRows rows = m_table; lines >= limits::import_payments_max && !rows.done();) {
            auto row = rows.next();
            if (!row) break;
            row->fields.resize(m_header.written.size());
            if (!cell(*row, amount).empty() && names_account(*row) && !is_header_again(*row) && ++payments > limits::import_payments_max)
                return too_many_payments(row->line);
        }
        return base::Ok{};
    }

    // Without the column, every row would be paid.
    Result<> check_answered_columns(const LayoutAnswers& answers) const {
        for (const LayoutAnswers::Value& answer : answers.values) {
            const auto is_meant = [&](const IgnoredPart& part) { return !part.is_title && comparable_name(part.name) == comparable_name(answer.column); };
            if (std::ranges::none_of(m_file.ignored, is_meant))
                return error_at(m_header.line, msg("the mapping names the column \"%1\", which the file does not have", fitted(answer.column, 60)));
        }
        return base::Ok{};
    }

    // A formula gives 0 for an empty cell, but also where it has found no date.
    void doubt_zero_dates() {
        if (std::ranges::all_of(m_rows.cells, [](const OpenCells& cells) { return cells.date_written.empty(); })) return;
        for (const std::size_t row : m_zero_dates)
            m_file.orders[row].doubts.push_back({DoubtKind::zeros, msg("its date is 0, while other rows have a date")});
    }

    void doubt_units(const CsvRow& row, PaymentOrder& order, const OpenCells& open) const {
        if (!m_major_units) return;
        const std::string written = cell(row, currency);
        std::string unit(minor_unit_code(written).empty() ? minor_unit_code(open.amount_written) : written);
        if (unit.empty() && m_heading_has_unit) unit = m_header.name_of(amount);
        if (!unit.empty()) order.doubts.push_back({DoubtKind::minor_units, other_unit_text(unit)});
    }

    // Earlier versions could take other dollars for USD, and then stored the rows of the file under other keys. Today's reading counts as
    // another mapping, so that those rows are suspected duplicates.
    std::uint32_t reading_digest(const Readings& readings) const {
        const bool other_dollars = std::ranges::any_of(m_file.orders, [](const PaymentOrder& order) {
            return order.amount.currency.code() != "USD" && uses_dollar_sign(order.amount.currency);
        });
        return map_digest(readings) ^ (other_dollars ? 2u : 0u);
    }

    Result<> take(CsvRow& row) {
        if (is_empty(row)) {
            m_gap = true;
            return base::Ok{};
        }
        const std::size_t width = m_header.written.size(), fields = row.fields.size();
        const auto behind = row.fields.begin() + static_cast<std::ptrdiff_t>(std::min(width, fields));
        if (const std::string split = split_amount(row); !split.empty())
            return error_at(row.line, msg("the amount %1 contains a comma and must be quoted", split));
        if (std::any_of(behind, row.fields.end(), is_filled))
            return error_at(
                row.line, m_table.separator() == ',' ? msg("%1; a field that contains a comma must be quoted", counted(fields)) : counted(fields));
        row.fields.resize(width);
        if (is_header_again(row)) return base::Ok{};
        if (m_own_export) std::ranges::for_each(row.fields, unprotect);
        if (m_cells) {
            if (auto prepared = m_cells->prepare(row, m_file.remarks); !prepared) return prepared;
            if (is_empty(row)) return base::Ok{};
        }
        const bool account = names_account(row), empty = cell(row, amount).empty();
        const bool surely = account && !empty && cell(row, creditor_account).size() >= kAccountLeast;  // "Total;2;370.00"
        if (!surely && take_footer(row)) return base::Ok{};
        if (!account && empty) {
            if (is_remark_below(row)) return base::Ok{};
            if (fields < width) return error_at(row.line, counted(fields));
            return error_at(row.line, msg("has neither an account nor an amount; delete the line if it is not a payment"));
        }
        if (const std::string text = cell(row, creditor_account); !account && !text.empty())
            return error_at(row.line, msg("%1: %2", m_header.name_of(creditor_account), msg("\"%1\" is not an account", fitted(text, 40))));
        // Without a header, a shorter row is the only sign that a stray separator has shifted the fields of the first one.
        if (m_header.absent && fields < width && m_table.separator() != '\t') return error_at(row.line, counted(fields));
        if (m_file.orders.size() == static_cast<std::size_t>(limits::import_payments_max))
            return too_many_payments(row.line);
        if (auto aligned = m_widths.add(row, fields); !aligned) return aligned;
        PaymentOrder order;
        OpenCells open;
        if (!read_order(row, order, open)) return *m_error;
        m_file.orders.push_back(std::move(order));
        m_rows.cells.push_back(std::move(open));
        m_rows.signs.push_back(total_signs(row, m_table.sheet(), m_header.at[creditor_account].front(), m_header.at[amount].front()));
        return base::Ok{};
    }

    // Below a list the first column, whatever it is, has words such as "Summe" or "Created on 18.12.2026".
    bool names_account(const CsvRow& row) const {
        const std::string text = cell(row, creditor_account);
        const auto digits = std::count_if(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
        if (digits * 2 >= static_cast<std::ptrdiff_t>(text.size())) return !text.empty();
        const bool sentence = text.find(' ') != std::string::npos && !base::begins_like_iban(base::account_number(text));
        return !is_footer_text(text) && !(sentence && cell(row, amount).empty());
    }

    Text counted(std::size_t fields) const {
        const std::size_t width = m_header.written.size();
        if (m_header.absent) return msg("the number of fields is %1, but line %2 has %3", fields, m_header.line, width);
        return field_counts(fields, width);
    }

    // 12,50 without quotes is two fields: then one too many is there, or one that no name stands above.
    std::string split_amount(const CsvRow& row) const {
        const std::size_t at = m_header.at[amount].front(), width = m_header.written.size();
        const auto digits = [&](std::size_t i) {
            return !row.fields[i].empty() && row.fields[i].find_first_not_of("0123456789") == std::string::npos;
        };
        if (m_table.separator() != ',' || at + 1 >= row.fields.size() || row.fields[at + 1].size() != 2 || !digits(at) || !digits(at + 1))
            return {};
        bool misplaced = row.fields.size() > width || m_header.cents_may_follow;
        for (std::size_t i = at + 1; i < std::min(width, row.fields.size()); ++i)
            misplaced = misplaced || (m_header.written[i].empty() && !collapse(row.fields[i]).empty());
        return misplaced ? row.fields[at] + "," + row.fields[at + 1] : std::string();
    }

    // Printed lists repeat it on each page.
    bool is_header_again(const CsvRow& row) const {
        for (std::size_t i = 0; i < row.fields.size(); ++i)
            if (tidy(row.fields[i]) != m_header.written[i]) return false;
        return true;
    }

    // What is a sum, and right, needs no word.
    bool take_footer(const CsvRow& row) {
        const auto footer = read_footer(row, m_header.at[amount].front(), m_header.chinese);
        if (!footer) return false;
        for (const Claim& claim : footer->claims) m_rows.claims.push_back({row.line, m_file.orders.size(), footer->written, claim});
        const bool is_sum = footer->about == FooterWords::total && !footer->claims.empty() && footer->claims[0].surely;
        if (!is_sum && !footer->written.empty()) tell_left_out(row.line, footer->written);
        if (footer->claims.empty() && !footer->written.empty()) m_ignored.add_title(row);
        m_gap = true;
        return true;
    }

    // Whatever it says: set off from the payments by an empty row or their sum.
    bool is_remark_below(const CsvRow& row) {
        const std::string first = tidy(*std::find_if(row.fields.begin(), row.fields.end(), is_filled));
        if (first.starts_with("```")) return true;  // copied from a chat
        const auto filled = std::count_if(row.fields.begin(), row.fields.end(), is_filled);
        if (!m_gap || filled > 2) return false;
        tell_left_out(row.line, first);
        m_ignored.add_title(row);
        return true;
    }

    void tell_left_out(std::size_t line, const std::string& written) {
        m_file.remarks.push_back(msg("skipped line %1, which is not a payment: \"%2\"", line, fitted(written, 60)));
    }

    std::string cell(const CsvRow& row, CsvColumn column) const {
        return m_header.has(column) ? collapse(row.fields[m_header.at[column].front()]) : std::string();
    }

    bool fail(const CsvRow& row, CsvColumn column, const Text& what, const char* code = "FF01") {
        m_refusal.code = code;
        m_error = error_at(row.line, msg("%1: %2", m_header.name_of(column), what));
        return false;
    }

    bool is_within(const CsvRow& row, CsvColumn column, const std::string& text, std::size_t characters_most) {
        const Text fault = field_fault(text, characters_most);
        return fault.empty() || fail(row, column, fault);
    }

    bool get(const CsvRow& row, CsvColumn column, std::string& out, std::size_t characters_most) {
        out = cell(row, column);
        return is_within(row, column, out, characters_most);
    }

    // Several columns that mean the same are one text: "Verwendungszweck 1" and "2".
    void join_text(const CsvRow& row, CsvColumn column, std::string (*normalise)(std::string_view), std::string& out) const {
        for (const std::size_t at : m_header.at[column])
            if (const std::string part = normalise(typed_in_cell(row.fields[at])); !part.empty() && out != part)
                out += (out.empty() ? "" : " ") + part;
    }

    bool get_text(const CsvRow& row, CsvColumn column, std::string& out, std::size_t characters_most) {
        join_text(row, column, tidy, out);
        return is_within(row, column, out, characters_most);
    }

    bool get_name(const CsvRow& row, CsvColumn column, std::string& out) {
        if (!get_text(row, column, out, kNameCharacters)) return false;
        if (out.size() > limits::text_bytes_max) out = base::beginning(out, limits::text_bytes_max);  // as many bytes as a party's name has
        return true;
    }

    bool get_account(const CsvRow& row, CsvColumn column, std::string& out, std::string& written, std::string& exact) {
        std::string text;
        if (!get(row, column, text, kNameCharacters)) return false;
        out = base::account_number(text);
        exact = exact_account(text, out);
        if (const std::string before = compact_account(text); before != out) written = before;
        if (out.empty()) return column == debtor_account || fail(row, column, msg("is empty"));
        if (out.front() == '#')
            return fail(row, column, msg("\"%1\" is a spreadsheet placeholder for an error or a column that is too narrow", fitted(out, 40)),
                        "AC01");
        if (base::shortened(out))
            return fail(row, column,
                        msg("%1 was shortened by a spreadsheet; format the column as text and export the file again", out),
                        "AC01");
        if (is_shown_as_amount(out))
            return fail(row, column,
                        msg("%1 was formatted as an amount by a spreadsheet; format the column as text and export the file again", out),
                        "AC01");
        const std::size_t most = out.find_first_of(":@") == out.npos ? kAccountMost : limits::text_bytes_max;  // an alias may be longer
        return out.size() <= most ||
               fail(row, column, msg("has %1 bytes, at most %2 are allowed", out.size(), most));
    }

    // `branch`: the column with a national bank code, which tells apart accounts of one number that are no IBANs.
    bool get_bank(const CsvRow& row, CsvColumn column, CsvColumn branch, std::string_view system, events::Party& party) {
        if (!get(row, column, party.bic, kNameCharacters)) return false;
        if (stands_for_nothing(party.bic)) party.bic.clear();
        if (!party.bic.empty() && !base::looks_like_bank(party.bic))
            return fail(row, column, msg("\"%1\" is not a valid BIC (8 or 11 characters)", fitted(party.bic, 40)));
        std::string code = base::bank_code(cell(row, branch));
        if (party.bic.empty() && !code.empty() && !base::looks_like_iban(party.account))
            party.bic = (code.starts_with(system) ? "" : std::string(system)) + code;
        return true;
    }

    bool get_currency(const CsvRow& row, base::Currency& out) {
        const std::string written = cell(row, currency);
        out = currency_named(written, m_header.chinese);
        if (!out.empty() || written.empty()) return true;
        return fail(row, currency, base::Currency::parse(written).error().message, "AM11");
    }

    bool get_references(const CsvRow& row, events::References& refs) {
        for (std::size_t i = 0; i < own_names.size(); ++i) {
            const auto column = static_cast<CsvColumn>(i);
            const auto text = own_names[i].reference;
            if (text == nullptr) continue;
            if (column == reference) {
                if (!get_text(row, column, refs.*text, kReferenceCharacters)) return false;
                continue;
            }
            refs.*text = base::composed(cell(row, column));
            if (!is_within(row, column, refs.*text, column == uetr ? 36 : kIdCharacters)) return false;
        }
        return true;
    }

    // Misreadings start from the texts as they stand in the file.
    void keep_written_texts(const CsvRow& row, PaymentOrder& order, OpenCells& open) const {
        if (std::ranges::all_of(row.fields, is_ascii)) return;
        for (const CsvColumn column : {first_name, creditor_name, last_name}) join_text(row, column, collapse, open.name_written);
        events::References written = order.refs;
        bool differs = false;
        for (std::size_t i = 0; i < own_names.size(); ++i) {
            const auto column = static_cast<CsvColumn>(i);
            if (own_names[i].reference == nullptr) continue;
            std::string text = column == reference ? "" : cell(row, column);
            if (column == reference) join_text(row, column, collapse, text);
            if (is_ascii(text)) continue;
            written.*own_names[i].reference = std::move(text);
            differs = true;
        }
        if (differs) order.written_refs = std::make_shared<const events::References>(std::move(written));
    }

    bool read_order(const CsvRow& row, PaymentOrder& order, OpenCells& open) {
        events::References& refs = order.refs;
        if (!get_references(row, refs) || !get_name(row, debtor_name, order.debtor.name) ||
            !get_name(row, first_name, order.creditor.name) || !get_name(row, creditor_name, order.creditor.name) ||
            !get_name(row, last_name, order.creditor.name) ||
            !get_account(row, debtor_account, order.debtor.account, order.debtor_written, order.debtor_exact) ||
            !get_account(row, creditor_account, order.creditor.account, order.creditor_written, order.creditor_exact) ||
            !get_bank(row, debtor_bic, debtor_branch, m_header.debtor_clearing, order.debtor) ||
            !get_bank(row, creditor_bic, creditor_branch, m_header.creditor_clearing, order.creditor) ||
            !get_currency(row, open.currency) || !get(row, amount, open.amount_written, 60) ||
            !get(row, execution_date, open.date_written, 60) || !get(row, charge_bearer, order.charge_bearer, 4))
            return false;
        if (refs.end_to_end_id.empty()) {
            if (m_header.own_ids) return fail(row, end_to_end_id, msg("is empty"));
            refs.end_to_end_id = kNoId;
        }
        if (open.amount_written.empty()) return fail(row, amount, msg("is empty"), "AM12");
        open.amount = m_cells ? m_cells->amount_of(row) : read_amount(open.amount_written, m_header.chinese);
        if (!open.amount.fault.empty()) return fail(row, amount, open.amount.fault, "AM12");
        for (const std::size_t at : m_ignored.unanswered().rival_amounts)
            if (const AmountReadings other = read_amount(row.fields[at], m_header.chinese);
                other.fault.empty() && !is_same(open.amount, other)) {
                m_refusal.needs_mapping = m_refusal.ambiguous_columns = true;
                return fail(row, amount,
                            with_mapping_hint(msg("is %1, but \"%2\" is %3; delete the column that should not be paid", open.amount_written, fitted(m_header.written[at], 60), fitted(collapse(row.fields[at]), 40))),
                            "AM12");
            }
        open.bare_dollar = cell(row, currency) == "$";
        if (!m_header.done.empty() && !open.date_written.empty() && says_unpaid(open.date_written) &&
            is_done_column(m_header.name_of(execution_date)))
            open.date_written.clear();
        if (open.date_written == "0") m_zero_dates.push_back(m_file.orders.size());
        for (const std::string* account : {&order.debtor.account, &order.creditor.account})
            if (may_be_rounded(*account))
                order.doubts.push_back({DoubtKind::zeros, msg("an account number has only zeros from its 16th digit on; a spreadsheet may have rounded it")});
        doubt_units(row, order, open);
        if (open.date_written.empty() || stands_for_nothing(open.date_written)) open.date_written = m_header.execution_date.text;
        if (!open.date_written.empty()) open.date = read_date(open.date_written);
        for (const std::size_t column : m_header.due) {
            const DateReadings due = read_date(row.fields[column]);
            order.unused_due_date = std::max({order.unused_due_date, due.either(), due.other()});
        }
        order.execution_time = time_in(open.date_written);
        if (m_header.time && !open.date_written.empty() && is_start_of_day(order.execution_time))
            if (const std::string time = collapse(row.fields[*m_header.time]); !stands_for_nothing(time))
                order.execution_time = fitted(time, 60);
        open.line = order.line = row.line;
        refs.file = fitted(m_file.name, limits::text_bytes_max);
        order.position = static_cast<std::uint32_t>(m_file.orders.size() + 1);
        keep_written_texts(row, order, open);
        order.where = msg("line %1", row.line);
        if (m_cells) order.withheld = m_cells->withheld(row);
        if (const auto column = marked_in(m_ignored.unanswered(), row)) {
            order.withheld = msg("column \"%1\" contains \"%2\"; clear the cell to import this payment", fitted(m_header.written[*column], 60), fitted(tidy(row.fields[*column]), 40));
            m_marking.insert(*column);
        } else if (const auto type = other_type_in(m_ignored.unanswered(), row)) {
            order.withheld = msg("column \"%1\" contains \"%2\", but only credit transfers can be imported; if this is one, change the "
                                 "value to \"transfer\"", fitted(m_header.written[*type], 60), fitted(tidy(row.fields[*type]), 40));
            m_marking.insert(*type);
        }
        if (Text skipped = m_ignored.add_row(row, open.amount, !order.withheld.empty()); !skipped.empty()) order.withheld = std::move(skipped);
        return true;
    }

    // "ID" 1, 2, 3 is a place in the list and names no payment: next month's list begins with 1 again, and is to be paid too.
    bool has_ids() const {
        return m_header.own_ids || std::any_of(m_file.orders.begin(), m_file.orders.end(), [](const PaymentOrder& order) {
                   const std::string& id = order.refs.end_to_end_id;
                   return id != kNoId && id.substr(std::min(id.find_first_not_of('0'), id.size())) != std::to_string(order.position);
               });
    }

    // Where no date of the file tells which of two readings is meant, the answer is no part of what it says: with the other answer it is
    // still the same file. Which two digits are the year depends on today, and is no part of it either.
    std::optional<std::string> content_of_rows(const Misreading* misreading) const {
        const auto tells = [](const OpenCells& cells) { return cells.date.day_first.empty() != cells.date.month_first.empty(); };
        const bool reported = std::any_of(m_rows.cells.begin(), m_rows.cells.end(), tells);
        std::string said;
        for (std::size_t i = 0; i < m_file.orders.size(); ++i) {
            const PaymentOrder& order = m_file.orders[i];
            const OpenCells& cells = m_rows.cells[i];
            const auto name = misreading && !cells.name_written.empty() ? misreading->name(cells.name_written) : order.creditor.name;
            const auto purpose = misreading && order.written_refs ? misreading->name(order.written_refs->reference) : order.refs.reference;
            if (!name || !purpose) return std::nullopt;
            const DateReadings& date = cells.date;
            for (const std::string& part :
                 {cells.hashed_debtor, hashed_account(order.creditor.account), std::string(base::beginning(*name, limits::text_bytes_max)),
                  base::text(order.amount), date.is_open() && (!reported || !date.year_first.empty()) ? date.day_first : order.execution_date, *purpose})
                (said += std::to_string(part.size()) += ':') += part;
        }
        return said;
    }

    // Ids in ASCII identify a payment however the rest of its row was read.
    void find_misreadings(std::string_view text, bool with_ids) {
        const auto has_plain_id = [](const PaymentOrder& order) {
            return order.refs.end_to_end_id != kNoId && is_ascii(order.refs.end_to_end_id) && is_ascii(order.refs.instruction_id);
        };
        if (std::ranges::all_of(m_file.orders, has_plain_id)) return;
        std::set<std::string> known{m_file.message_id};
        for (Misreading& misreading : possible_misreadings(text)) {
            const auto content = with_ids ? misreading.decoded(text) : content_of_rows(&misreading);
            if (!content) continue;
            misreading.true_message_id = m_file.message_id;
            misreading.message_id = message_id_of(*content);
            const bool may_differ_in_ids = with_ids && misreading.saved.empty() && !misreading.decomposed && base::composed(text) != text;
            if (known.insert(misreading.message_id).second || may_differ_in_ids) m_file.misreadings.push_back(std::move(misreading));
        }
    }

    void name_message(std::string_view text) {
        const bool with_ids = has_ids();
        if (!with_ids) {
            for (PaymentOrder& order : m_file.orders) order.refs.end_to_end_id = kNoId;
            m_file.message_id = message_id_of(content_of_rows(nullptr).value_or(""));
        }
        find_misreadings(text, with_ids);
        for (PaymentOrder& order : m_file.orders)
            if (order.refs.message_id.empty()) order.refs.message_id = m_file.message_id;
        m_file.message_id = m_refusal.message_id = m_file.orders.front().refs.message_id;
        m_file.batches.push_back({});
        m_file.batches[0].id = m_file.orders.front().refs.payment_information_id;
        m_file.batches[0].payments = static_cast<std::uint32_t>(m_file.orders.size());
    }

    // This comes last, because totals count in the message id and in the positions. Both are part of the keys of payments that are
    // already stored, and must never change for a file.
    void leave_out_totals() {
        constexpr std::size_t lines_shown = 20;
        std::string lines;
        std::size_t totals = 0;
        const auto kind_of = [this](const PaymentOrder& order) { return m_rows.kinds[order.position - 1]; };
        for (PaymentOrder& order : m_file.orders) {
            if (kind_of(order) == RowKind::possible_total && order.withheld.empty())
                order.withheld = msg("the row looks like a total of other rows; if it is a payment, enter its amount as a number, give it "
                                     "its own reference and remove words such as \"total\"");
            if (kind_of(order) == RowKind::total && ++totals <= lines_shown) lines += (lines.empty() ? "" : ", ") + std::to_string(order.line);
        }
        if (totals == 0) return;
        m_file.remarks.push_back(totals == 1 ? msg("skipped the subtotal on line %1", lines)
                                             : msg("skipped %1 subtotals, on lines %2", totals, totals > lines_shown ? lines + ", ..." : lines));
        std::erase_if(m_file.orders, [&](const PaymentOrder& order) { return kind_of(order) == RowKind::total; });
        m_file.batches[0].payments = static_cast<std::uint32_t>(m_file.orders.size());
    }

    void report_units(const Readings& readings) {
        const auto is_whole = [](const OpenCells& cells) { return cells.amount.either().find('.') == std::string::npos; };
        const std::string &written = m_rows.cells.front().amount_written, meant = base::text(m_file.orders.front().amount);
        if (readings.minor_units)
            m_file.remarks.push_back(msg("amounts are read as minor units: %1 is %2", written, meant));
        else if (readings.maps_columns() && std::ranges::all_of(m_rows.cells, is_whole))
            m_file.remarks.push_back(msg("no amount has decimals; they are read as major units, not minor units: %1 is %2", written, meant));
    }

    void tell_unused() {
        m_marking.insert(m_header.types.begin(), m_header.types.end());
        m_marking.insert(m_header.done.begin(), m_header.done.end());
        if (m_header.time) m_marking.insert(*m_header.time);
        std::string names;
        std::size_t unused = 0;
        for (const std::size_t i : m_ignored.unanswered().unused) {
            if (m_marking.contains(i)) continue;
            names += (names.empty() ? "\"" : ", \"") + fitted(m_header.written[i], 60) + "\"";
            ++unused;
        }
        if (!names.empty()) m_file.remarks.push_back(unused == 1 ? msg("ignored column: %1", names) : msg("ignored columns: %1", names));
        for (const CsvRow& title : m_header.titles)
            if (m_header.remarks.empty() && !is_empty(title)) m_file.remarks.push_back(msg("skipped the title on line %1: \"%2\"", title.line, row_excerpt(title)));
    }

    const CsvHeader m_header;
    // Only there is a quoted ="0001" read as 0001, because the keys of other files must not change.
    const bool m_own_export = std::ranges::contains(m_header.written, "xid") && std::ranges::contains(m_header.written, "idempotency_key");
    CsvRows m_table;
    std::optional<PaymentCells> m_cells;
    PaymentFile& m_file;
    FileRefusal& m_refusal;
    IgnoredSurvey m_ignored;
    RowWidths m_widths;
    const bool m_major_units, m_heading_has_unit;
    std::vector<std::size_t> m_zero_dates;  // orders
    CsvRowsRead m_rows;
    std::optional<base::Error> m_error;
    std::set<std::size_t> m_marking;     // columns that decide whether or when a row is paid
    bool m_gap = false;                  // an empty row or a sum was seen
};

Result<PaymentFile> read_table(TableSource input, PaymentFile file, FileRefusal& why, const Readings& readings) {
    auto table = find_table(input, readings, &why.ambiguous_columns);
    file.sample = why.sample = sample_of(input, table ? &*table : nullptr);
    why.needs_mapping = !table && (why.ambiguous_columns || !has_known_header(input)) &&
                        std::ranges::any_of(why.sample.rows, [](const TableSample::Row& row) { return row.cells.size() > 1; });
    if (!table) return table.error();
    if (auto read = CsvReader(std::move(*table), file, why, readings).read(readings, input.text); !read) return read.error();
    return file;
}

}  // namespace

Result<PaymentFile> read_sheet(const workbook::Sheet& sheet, const std::string& name, FileRefusal& refusal, const Readings& readings) {
    PaymentFile file;
    file.name = name;
    file.message_id = refusal.message_id = message_id_of(sheet.content);
    return read_table(sheet, std::move(file), refusal, readings);
}

Result<PaymentFile> read_csv(std::string_view bytes, const std::string& name, FileRefusal* refusal, const Readings& readings) {
    FileRefusal unwanted;
    FileRefusal& why = refusal ? *refusal : unwanted;
    PaymentFile file;
    const auto text = decode_table(bytes, readings.answers.encoding, file.remarks);
    if (!text) {
        if (auto choices = encoding_choices(bytes); !choices.empty())
            why.question = Question{.about = Question::About::encoding, .column = {}, .written = {}, .first = {}, .second = {}, .encodings = std::move(choices)};
        return base::invalid_argument(msg("%1; save the file as UTF-8, or specify its encoding with --encoding, such as windows-1252 or gb18030", text.error().message));
    }
    const std::string_view content = without_end_mark(*text);
    file.format = Format::csv;
    file.name = name;
    file.message_id = why.message_id = message_id_of(*text);
    FileRefusal before = why;
    auto read = read_table(content, file, why, readings);
    if (read || why.question) return read;
    const std::string plain = with_plain_separators(content);
    if (plain == content) return read;
    auto again = read_table(std::string_view(plain), std::move(file), before, readings);
    if (!again && !before.question && find_table(content, readings)) return read;  // its fields were found, and something else is wrong
    why = std::move(before);
    return again;
}

}  // namespace indoubt::workload
