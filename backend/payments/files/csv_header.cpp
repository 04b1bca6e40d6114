// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_header.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/account_number.h"
#include "base/plain_text.h"
#include "payments/files/csv_kinds.h"
#include "payments/files/currency_words.h"
#include "payments/files/letters.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

using base::Result;

constexpr std::size_t rows_above_most = 50;
constexpr std::size_t columns_most = 500;
constexpr int least_rank_beside_own = 2, rank_of_purpose = 2;
constexpr std::ptrdiff_t account_digits_least = 8;  // shorter ones are accounts of bookkeepers

Text meant_by(CsvColumn column) {
    switch (column) {
        case debtor_account:
            return msg("the debtor's account");
        case creditor_account:
            return msg("the creditor's account");
        case amount:
            return msg("the amount");
        case currency:
            return msg("the currency");
        case execution_date:
            return msg("the execution date");
        default:
            return msg("the same field");
    }
}

bool is_read_as_one(CsvColumn column) { return column == reference || column == creditor_name || column == debtor_name; }

std::string quoted_name(const std::string& name) { return "\"" + fitted(name, 60) + "\""; }

base::Error direct_debit_list(std::size_t line, const Text& evidence) {
    return error_at(line, msg("%1 indicates a list of direct debits; only credit transfers can be imported", evidence));
}

bool is_chinese(std::string_view text) {
    for (std::size_t at = 0; at < text.size();)
        if (const char32_t c = base::next_character(text, at); c >= 0x4e00 && c <= 0x9fff) return true;
    return false;
}

// The names of one row, and what the columns are by them.
class HeaderRow {
  public:
    explicit HeaderRow(const CsvRow& row) : m_line(row.line) {
        for (const std::string& field : row.fields) {
            m_written.push_back(tidy(field));
            m_names.push_back(column_named(field));
        }
        m_own = is_there(creditor_account, true) && is_there(debtor_account, true);
        // In other people's lists "Reference" and "Details" both say what is paid.
        for (ColumnName& name : m_names)
            if (!m_own && name.column == reference && name.own) name.own = false, name.rank = rank_of_purpose;
    }

    bool is_whole() const { return is_there(creditor_account, false) && is_there(amount, false); }
    std::size_t known() const {
        std::array<bool, csv_columns> seen{};
        for (const ColumnName& name : m_names)
            if (name.column != no_column) seen[name.column] = true;
        return static_cast<std::size_t>(std::count(seen.begin(), seen.end(), true));
    }

    // `below`: a row of the table, or nothing.
    Result<CsvHeader> read(const std::optional<CsvRow>& below) {
        CsvHeader header;
        header.line = m_line;
        header.written = m_written;
        for (std::size_t i = 0; i < m_names.size(); ++i) {
            ColumnName& name = m_names[i];
            header.chinese = header.chinese || is_chinese(m_written[i]);
            if (is_direct_debit_column(m_written[i])) return direct_debit_list(m_line, msg("the column %1", quoted_name(m_written[i])));
            if (name.of_bookings && !m_own)
                return error_at(
                    m_line,
                    msg("the column %1 indicates an account statement, not a list of payments; delete the column to import these rows",
                        quoted_name(m_written[i])));
            const bool is_date = name.or_date && below && i < below->fields.size() && !collapse(below->fields[i]).empty() &&
                                 currency_named(below->fields[i], true).empty();
            if (is_date) name.column = execution_date;
        }
        for (int column = 0; column < csv_columns; ++column)
            if (auto chosen = choose(static_cast<CsvColumn>(column), header); !chosen) return chosen.error();
        if (below)
            if (auto alone = check_account(*below, header); !alone) return alone.error();
        if (below && !header.has(currency))
            if (auto found = find_currency(*below, header); !found) return found.error();
        if (names_only_payers(header))
            return error_at(m_line, msg("the column %1 names the debtor but no column names the creditor, as in a list of direct debits; "
                                        "if %2 is the creditor's account, rename it to creditor_account",
                                        quoted_name(header.name_of(debtor_name)), quoted_name(header.name_of(creditor_account))));
        for (std::size_t i = 0; i < m_names.size(); ++i) {
            if (is_used(header, i) || m_written[i].empty()) continue;
            if (is_type_column(m_written[i])) header.types.push_back(i);
            if (is_time_column(m_written[i]) && header.has(execution_date)) header.time = i;
            header.unused.push_back(i);
        }
        return header;
    }

  private:
    bool is_there(CsvColumn column, bool own) const {
        return std::any_of(m_names.begin(), m_names.end(),
                           [&](const ColumnName& name) { return name.column == column && (!own || name.own); });
    }

    // "Debtor, IBAN, Amount": the account is that of the named debtor, so it must not be paid.
    bool names_only_payers(const CsvHeader& header) const {
        return header.has(debtor_name) && header.has(creditor_account) && !m_names[header.at[creditor_account].front()].whose &&
               !header.has(debtor_account) && !header.has(creditor_name) && !header.has(first_name) && !header.has(last_name);
    }

    // Whatever it is called: a column with "USD" in it says what the amounts are, and to guess another currency would be wrong.
    Result<> find_currency(const CsvRow& below, CsvHeader& header) const {
        std::vector<std::size_t> found;
        for (std::size_t i = 0; i < std::min(m_names.size(), below.fields.size()); ++i)
            if (const std::string cell = collapse(below.fields[i]);
                cell.size() == 3 && !is_used(header, i) && !currency_in_heading(cell, false).empty())
                found.push_back(i);
        if (found.size() > 1 && collapse(below.fields[found[0]]) != collapse(below.fields[found[1]])) return both(found, currency);
        if (!found.empty()) header.at[currency] = {found[0]};
        return base::Ok{};
    }

    // "Supplier account" may be a bookkeeper's number, with the bank's in another column.
    Result<> check_account(const CsvRow& below, const CsvHeader& header) const {
        const auto has_iban = [&below](std::size_t i) {
            return i < below.fields.size() && base::is_iban(base::account_number(below.fields[i]));
        };
        if (!header.has(creditor_account)) return base::Ok{};
        const std::size_t chosen = header.at[creditor_account].front();
        if (m_names[chosen].own || has_iban(chosen)) return base::Ok{};
        for (std::size_t i = 0; i < m_names.size(); ++i)
            if (i != chosen && m_names[i].column == creditor_account && has_iban(i)) return both({chosen, i}, creditor_account);
        return base::Ok{};
    }

    base::Error both(const std::vector<std::size_t>& places, CsvColumn column) const {
        return error_at(m_line,
                        msg("the columns %1 and %2 could both be %3; delete one, or rename the correct one to %4",
                            quoted_name(m_written[places[0]]), quoted_name(m_written[places[1]]), meant_by(column), own_name(column)));
    }

    static bool is_used(const CsvHeader& header, std::size_t i) {
        return std::any_of(header.at.begin(), header.at.end(),
                           [i](const auto& places) { return std::find(places.begin(), places.end(), i) != places.end(); });
    }

    Result<> choose(CsvColumn column, CsvHeader& header) const {
        int best = m_own && is_read_as_one(column) ? least_rank_beside_own : 0;  // "Remarks" and "Source" are nothing to a payee
        for (const ColumnName& name : m_names)
            if (name.column == column) best = std::max(best, name.rank);
        std::vector<std::size_t>& places = header.at[column];
        for (std::size_t i = 0; i < m_names.size(); ++i)
            if (m_names[i].column == column && m_names[i].rank == best) places.push_back(i);
        if (places.empty()) return base::Ok{};
        const ColumnName& name = m_names[places[0]];
        if (places.size() > 1 && !(is_read_as_one(column) && !name.own)) {
            if (m_written[places[0]] == m_written[places[1]]) return error_at(m_line, msg("duplicate column %1", m_written[places[0]]));
            return both(places, column);
        }
        if (column == end_to_end_id) header.own_ids = name.own;
        if (column == amount) {
            header.currency = name.currency;
            for (std::size_t i = 0; i < m_names.size(); ++i)
                if (!m_own && !name.paid && i != places[0] && m_names[i].rival) header.rival_amounts.push_back(i);
        }
        if (column == execution_date) header.dates = name.dates;
        if (column == debtor_branch) header.debtor_clearing = name.clearing;
        if (column == creditor_branch) header.creditor_clearing = name.clearing;
        return base::Ok{};
    }

    std::size_t m_line;
    std::vector<std::string> m_written;
    std::vector<ColumnName> m_names;
    bool m_own = false;
};

// "Debit account: DE24...", in one cell or two. Only what nobody writes there by chance is taken.
void read_title(const CsvRow& row, CsvHeader& header) {
    for (std::size_t i = 0; i < row.fields.size(); ++i) {
        const std::string cell = base::plain_text(row.fields[i]);
        const std::size_t colon = std::min(cell.find(':'), cell.size());
        std::string value = collapse(cell.substr(std::min(colon + 1, cell.size())));
        for (std::size_t k = i + 1; value.empty() && k < row.fields.size(); ++k) value = collapse(row.fields[k]);
        const ColumnName name = column_named(cell.substr(0, colon));
        const auto digits = std::count_if(value.begin(), value.end(), [](char c) { return c >= '0' && c <= '9'; });
        const bool is_account =
            name.column == debtor_account || (name.column == creditor_account && !name.whose);  // "IBAN: ..." is the sender's own
        if (is_account && digits >= account_digits_least) header.debtor_account = {value, row.line};
        if (name.column == execution_date && name.rank > 2 && digits > 3) header.execution_date = {value, row.line};
        if (const base::Currency one = name.column == currency ? currency_named(value, true) : currency_in_heading(cell, header.chinese);
            !one.empty()) {
            header.several_currencies = header.several_currencies || (!header.currency.empty() && header.currency != one);
            header.currency = one;
        }
    }
}

std::optional<CsvRow> next_row(CsvRows rows) {
    while (!rows.done()) {
        auto row = rows.next();
        if (!row) break;
        if (!is_empty(*row)) return *row;
    }
    return std::nullopt;
}

struct Search {
    std::vector<CsvRow> above;
    std::optional<CsvRow> first, header;  // that is not empty; the likeliest so far
    bool whole = false;
    std::size_t known = 0;
    std::optional<base::Error> broken;
    std::optional<CsvRows> rows;  // behind the header
};

Search search_with(CsvRows rows) {
    Search found;
    std::vector<CsvRow> above;
    for (std::size_t i = 0; i < rows_above_most && !rows.done() && !found.whole; ++i) {
        auto row = rows.next();
        if (!row) {
            found.broken = row.error();
            break;
        }
        if (row->fields.size() > columns_most) break;
        if (!found.first && !is_empty(*row)) found.first = *row;
        const HeaderRow names(*row);
        const std::size_t known = names.known();
        if (names.is_whole() || known > found.known) {
            found.whole = names.is_whole();
            found.known = known;
            found.header = *row;
            found.above = above;
            found.rows = rows;
        }
        above.push_back(std::move(*row));
    }
    return found;
}

// Spreadsheets understand a first line "sep=;" and take it away.
std::optional<char> said_separator(std::string_view& text) {
    std::string_view first = text.substr(0, text.find_first_of("\r\n"));
    const std::size_t size = first.size();
    if (first.starts_with('"')) first.remove_prefix(1);
    if (first.size() < 5 || (first.substr(0, 4) != "sep=" && first.substr(0, 4) != "SEP=") || first.size() > 6) return std::nullopt;
    const char separator = first[4];
    text.remove_prefix(size);
    text.remove_prefix(text.starts_with("\r\n") ? 2 : text.empty() ? 0 : 1);
    return separator;
}

base::Error nothing_found(const Search& best) {
    if (best.broken) return *best.broken;
    const Text least =
        msg("the header must include at least creditor_account and amount (or equivalents such as IBAN, Betrag, Montant, 收款账号)");
    const auto header = best.header ? HeaderRow(*best.header).read(std::nullopt) : Result<CsvHeader>(CsvHeader{});
    if (header && best.known < 2 && !header->has(creditor_account)) {
        const Text none = msg("no header line found; %1", least);
        if (!best.first) return error_at(1, none);
        return error_at(best.first->line, msg("unknown column %1; %2", quoted_name(tidy(best.first->fields[0])), none));
    }
    if (!header) return header.error();
    const CsvColumn missing = header->has(creditor_account) ? amount : creditor_account;
    std::string unknown;
    for (const std::size_t i : header->unused) unknown += (unknown.empty() ? "" : ", ") + quoted_name(header->written[i]);
    Text what = msg("the column %1 is missing: %2", own_name(missing), meant_by(missing));
    if (!unknown.empty()) what = msg("%1 (not recognised: %2)", what, unknown);
    return error_at(best.header->line, msg("%1; %2", what, least));
}

}  // namespace

std::string CsvHeader::name_of(CsvColumn column) const {
    return has(column) ? fitted(written[at[column].front()], 60) : std::string(own_name(column));
}

Result<CsvTable> find_table(std::string_view text) {
    std::size_t line = 1;
    const auto said = said_separator(text);
    if (said) ++line;
    Search best;
    for (const char separator : said ? std::vector{*said} : std::vector{',', ';', '\t', '|'}) {
        Search found = search_with(CsvRows(text, separator, line));
        const bool better = found.whole != best.whole ? found.whole : found.known > best.known;
        if (better || (!best.header && !best.broken && (found.broken || !best.first))) best = std::move(found);
        if (best.whole) break;
    }
    if (!best.whole) return nothing_found(best);
    auto header = HeaderRow(*best.header).read(next_row(*best.rows));
    if (!header) return header.error();
    const base::Currency of_amounts = std::exchange(header->currency, {});
    for (const CsvRow& row : best.above) {
        for (const std::string& field : row.fields)
            if (mentions_direct_debit(field)) return direct_debit_list(row.line, msg("the title %1", quoted_name(tidy(field))));
        read_title(row, *header);
    }
    if (!of_amounts.empty() || header->several_currencies) header->currency = of_amounts;
    return CsvTable{std::move(*header), *best.rows};
}

}  // namespace indoubt::workload
