// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_settle.h"

#include <algorithm>
#include <optional>
#include <set>

#include "base/account_number.h"
#include "payments/files/conventions.h"
#include "payments/files/currency_words.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

using base::Currency;
using base::Ok;
using base::Result;
using Decimal = Readings::Decimal;

Result<events::Amount> amount_in_units(const std::string& decimal, Currency iso, bool minor_units) {
    if (!minor_units) return base::parse_amount(decimal, iso);
    if (decimal.find('.') != decimal.npos)
        return base::invalid_argument(msg("%1 has decimals, but amounts in minor units must be whole numbers", decimal));
    const auto digits = static_cast<std::size_t>(iso.minor_digits());
    std::string shifted = std::string(digits, '0') + decimal;
    return base::parse_amount(shifted.insert(shifted.size() - digits, "."), iso);
}

std::string amount_text(const std::string& decimal, Currency currency, bool minor_units) {
    const auto parsed = amount_in_units(decimal, currency, minor_units);
    return parsed ? base::text(*parsed) : decimal + " " + currency.code();
}

struct Tally {
    std::int64_t sum = 0;
    bool has_sum = true;  // they are in one currency
    std::size_t payments = 0;
    std::set<std::string> payees;

    void add(const PaymentOrder& order, Currency iso) {
        has_sum = has_sum && order.amount.currency == iso && base::add_minor(sum, order.amount.minor);
        ++payments;
        payees.insert(order.creditor.account);
    }
    bool agrees(const Claim& claim, Currency iso, bool minor_units) const {
        const auto any = [&claim](const auto& is) { return is(claim.number.point) || is(claim.number.comma); };
        const auto is_sum = [&](const std::string& decimal) {
            const auto parsed =
                decimal.empty() ? Result<events::Amount>(base::invalid_argument({})) : amount_in_units(decimal, iso, minor_units);
            return parsed && parsed->minor == sum;
        };
        if (!claim.surely) return payments > 1 && has_sum && any(is_sum);
        if (any([this](const std::string& decimal) { return decimal == std::to_string(payments); })) return true;
        if (claim.about == FooterWords::payees)
            return any([this](const std::string& decimal) { return decimal == std::to_string(payees.size()); });
        return claim.about == FooterWords::total && (!has_sum || any(is_sum));
    }
};

// The payments above a line. The file's totals may or may not include the rows that are marked as cancelled.
struct Above {
    Tally listed, paid, with_subtotals;  // A sum over the whole column includes the subtotals.

    void add(const PaymentOrder& order, RowKind kind, Currency iso) {
        with_subtotals.add(order, iso);
        if (kind != RowKind::payment) return;
        listed.add(order, iso);
        if (order.withheld.empty()) paid.add(order, iso);
    }
    bool agrees(const Claim& claim, Currency iso, bool minor_units) const {
        return listed.agrees(claim, iso, minor_units) || paid.agrees(claim, iso, minor_units) ||
               with_subtotals.agrees(claim, iso, minor_units);
    }
};

class Settling {
  public:
    Settling(const CsvHeader& header, CsvRowsRead& rows, const Readings& readings, PaymentFile& file, FileRefusal& refusal)
        : m_header(header), m_rows(rows), m_readings(readings), m_file(file), m_refusal(refusal) {}

    Result<> run() {
        if (auto paid_by = settle_payer(); !paid_by) return paid_by;
        settle_dollars();
        count_votes();
        for (std::size_t i = 0; i < m_file.orders.size(); ++i)
            if (auto settled = settle_row(m_rows.cells[i], m_file.orders[i]); !settled) return settled;
        m_rows.kinds = classify_rows(m_file.orders, m_rows.signs);
        return check_claims();
    }

  private:
    base::Error fail(std::size_t line, CsvColumn column, const Text& what, const char* code) {
        m_refusal.code = code;
        return error_at(line, msg("%1: %2", m_header.name_of(column), what));
    }

    // The payer comes from the rows, or else from the titles, or else from the import options.
    Result<> settle_payer() {
        const SaidAbove& title = m_header.debtor_account;
        const std::string& said = title.text.empty() ? m_readings.from : title.text;
        const base::AccountName from = base::parts_of(base::account_number(said));
        const std::string hashed = from.bank.empty() ? hashed_account(from.number) : from.number;
        bool used = false;
        for (std::size_t i = 0; i < m_file.orders.size(); ++i) {
            events::Party& debtor = m_file.orders[i].debtor;
            m_rows.cells[i].hashed_debtor = debtor.account.empty() ? hashed : hashed_account(debtor.account);
            if (!debtor.account.empty()) continue;
            if (from.number.empty()) return ask_who_pays(m_rows.cells[i].line);
            debtor.account = from.number;
            if (hashed != from.number) m_file.orders[i].debtor_written = hashed;
            if (from.bank.empty()) m_file.orders[i].debtor_exact = exact_account(said, from.number);
            if (debtor.bic.empty()) debtor.bic = from.bank;
            used = true;
        }
        if (used && !title.text.empty()) m_file.remarks.push_back(msg("debtor account %1 taken from line %2", from.number, title.line));
        const std::string given = bare_number(m_readings.from);
        const std::string& first = m_file.orders.front().debtor.account;
        if (!given.empty() && given != bare_number(first) && (!used || !title.text.empty()))
            return error_at(used ? title.line : m_rows.cells.front().line,
                            msg("the file specifies the debtor account %1, not %2; omit --from or correct the file", first, given));
        return Ok{};
    }

    base::Error ask_who_pays(std::size_t line) {
        m_refusal.question = Question{Question::About::payer, "", "", "", ""};
        if (m_header.has(debtor_account))
            return fail(line, debtor_account, msg("is empty; fill it in, or specify the debtor account with --from"), "FF01");
        return error_at(m_header.line, msg("the file has no debtor_account column; specify the debtor account with --from"));
    }

    // What a "$" means if its row does not say.
    Currency stated_dollar() const {
        if (!m_header.dollar.empty()) return m_header.dollar;
        return uses_dollar_sign(m_readings.currency) ? m_readings.currency : Currency::of("USD");
    }

    void settle_dollars() {
        for (OpenCells& cells : m_rows.cells) {
            AmountReadings& number = cells.amount;
            if (cells.bare_dollar)
                cells.currency = !number.bare_dollar && uses_dollar_sign(number.currency) ? number.currency : stated_dollar();
            if (number.bare_dollar) number.currency = uses_dollar_sign(cells.currency) ? cells.currency : stated_dollar();
        }
    }

    // Unambiguous cells determine how the ambiguous ones are read.
    void count_votes() {
        for (const OpenCells& cells : m_rows.cells) {
            m_marks.add(cells.amount, cells.line);
            m_dates.add(cells.date);
            if (const Currency one = cells.amount.currency; !one.empty()) {
                m_several_signs = m_several_signs || (!m_sign.empty() && m_sign != one);
                m_sign = one;
            }
        }
        if (const Text conflict = m_marks.conflict(); !conflict.empty()) m_file.remarks.push_back(conflict);
        for (const ClaimBelow& below : m_rows.claims) m_marks.add(below.claim.number, below.line);
    }

    Result<> settle_row(const OpenCells& cells, PaymentOrder& order) {
        const Currency beside = cells.amount.currency;
        if (!beside.empty() && !cells.currency.empty() && beside != cells.currency)
            return fail(cells.line, amount,
                        msg("\"%1\" is in %2, but the column %3 specifies %4", cells.amount_written, beside.code(),
                            m_header.name_of(currency), cells.currency.code()),
                        "AM11");
        if (m_header.has(currency) && cells.currency.empty() && beside.empty() && m_header.currency.empty() && m_readings.currency.empty())
            return fail(cells.line, currency, msg("is empty"), "AM11");
        const Currency iso = !cells.currency.empty() ? cells.currency : !beside.empty() ? beside : common_currency();
        if (iso.empty() && m_readings.maps_columns())
            return fail(cells.line, amount, msg("no currency specified; map a column to currency, or specify it with --currency"), "AM11");
        if (iso.empty())
            return fail(cells.line, amount,
                        msg("no currency specified; add it to the header, as in \"Amount (EUR)\", or add a \"currency\" column"), "AM11");
        if (!m_readings.currency.empty() && iso != m_readings.currency)
            return fail(cells.line, amount, msg("is in %1, but the mapping specifies %2", iso.code(), m_readings.currency.code()), "AM11");
        const std::string* decimal = &cells.amount.either();
        if (cells.amount.is_open()) {
            const Decimal mark = decimal_mark(cells, iso);
            if (mark == Decimal::unsaid) return ask_for_decimal(cells, iso);
            decimal = mark == Decimal::point ? &cells.amount.point : &cells.amount.comma;
        }
        const auto parsed = amount_in_units(*decimal, iso, m_readings.minor_units);
        if (!parsed) return fail(cells.line, amount, parsed.error().message, "AM12");
        if (parsed->minor == 0) return fail(cells.line, amount, msg("the amount is zero"), "AM01");
        order.amount = *parsed;
        return settle_date(cells, order);
    }

    Decimal decimal_mark(const OpenCells& cells, Currency iso) const {
        if (m_readings.decimal != Decimal::unsaid) return m_readings.decimal;
        if (m_marks.shown() != Decimal::unsaid) return m_marks.shown();
        // Under Indoubt's own column name, an amount is read as a plain decimal if possible, such as "812.450" KWD.
        const bool plain =
            !m_marks.has_comma() && m_header.name_of(amount) == own_name(amount) && cells.amount_written == cells.amount.point;
        return plain && base::parse_amount(cells.amount.point, iso).ok() ? Decimal::point : Decimal::unsaid;
    }

    base::Error ask_for_decimal(const OpenCells& cells, Currency iso) {
        const std::string first = amount_text(cells.amount.point, iso, m_readings.minor_units),
                          second = amount_text(cells.amount.comma, iso, m_readings.minor_units);
        m_refusal.question = Question{Question::About::decimal, m_header.name_of(amount), cells.amount_written, first, second};
        return fail(cells.line, amount,
                    msg("\"%1\" is ambiguous (%2 or %3); specify --decimal point or --decimal comma", cells.amount_written, first, second),
                    "AM12");
    }

    // The date order comes from the import options, or else from the column name, or else from the order that fits all rows.
    Result<> settle_date(const OpenCells& cells, PaymentOrder& order) {
        if (cells.date_written.empty()) return Ok{};
        if (cells.date.either().empty()) return fail(cells.line, execution_date, not_a_date(cells.date_written), "DT01");
        order.execution_date = m_dates.day_of(cells.date, {m_readings.dates, m_header.dates}, m_readings.today);
        if (!order.execution_date.empty()) return Ok{};
        const Question& asked = m_refusal.question.emplace(date_question(m_header.name_of(execution_date), cells.date_written, cells.date));
        return fail(cells.line, execution_date,
                    msg("\"%1\" is ambiguous (%2 or %3); specify --dates %4 or --dates %5", asked.written, asked.first, asked.second,
                        word(asked.first_dates), word(asked.second_dates)),
                    "DT01");
    }

    // The currency of rows that specify none.
    Currency common_currency() {
        if (m_common) return *m_common;
        m_common = !m_header.currency.empty() ? m_header.currency : !m_several_signs ? m_sign : Currency();
        if (m_header.bare_dollar) m_common = stated_dollar();
        if (m_common->empty()) m_common = m_readings.currency;
        if (!m_common->empty() || m_several_signs) return *m_common;
        Text why;
        const std::string& payer = m_file.orders.front().debtor.account;
        if (const Currency home = currency_of_iban(payer);
            !home.empty() && std::all_of(m_file.orders.begin(), m_file.orders.end(),
                                         [home](const PaymentOrder& order) { return currency_of_iban(order.debtor.account) == home; })) {
            m_common = home;
            why = msg("based on the country of the debtor account");
        } else if (m_header.chinese && !base::looks_like_iban(payer)) {
            m_common = Currency::of("CNY");
            why = msg("because the column names are in Chinese");
        }
        if (!m_common->empty()) m_file.remarks.push_back(msg("the file specifies no currency; using %1, %2", m_common->code(), why));
        return *m_common;
    }

    // A total that does not match reveals a missing row or a misread number.
    Result<> check_claims() {
        const Currency iso = m_file.orders.front().amount.currency;
        Above all, since_last;
        std::size_t i = 0;
        for (const ClaimBelow& below : m_rows.claims) {
            if (i < below.orders) since_last = {};
            for (; i < below.orders; ++i) {
                all.add(m_file.orders[i], m_rows.kinds[i], iso);
                since_last.add(m_file.orders[i], m_rows.kinds[i], iso);
            }
            if (all.agrees(below.claim, iso, m_readings.minor_units) || since_last.agrees(below.claim, iso, m_readings.minor_units))
                continue;
            if (!below.claim.surely) return fail(below.line, creditor_account, msg("is empty"), "FF01");
            const Text correct = msg("correct the list or delete this line");
            if (below.claim.about == FooterWords::total)
                return fail(
                    below.line, amount,
                    msg("%1; %2",
                        msg("the total is %1, but the payments above it add up to %2",
                            amount_text(below.claim.number.either(), iso, m_readings.minor_units), base::text({all.listed.sum, iso})),
                        correct),
                    "AM10");
            m_refusal.code = "AM18";
            const std::string written = fitted(below.written, 60);
            const std::size_t count = all.listed.payments;
            return error_at(below.line, msg("%1; %2",
                                            count == 1 ? msg("\"%1\" does not match the %2 payment above it", written, count)
                                                       : msg("\"%1\" does not match the %2 payments above it", written, count),
                                            correct));
        }
        return Ok{};
    }

    const CsvHeader& m_header;
    CsvRowsRead& m_rows;
    const Readings& m_readings;
    PaymentFile& m_file;
    FileRefusal& m_refusal;
    DecimalMarks m_marks;
    DateOrders m_dates;
    Currency m_sign;  // the currency that is written beside the amounts
    bool m_several_signs = false;
    std::optional<Currency> m_common;
};

}  // namespace

std::string hashed_account(const std::string& number) {
    if (number.find('@') != std::string::npos || base::looks_like_iban(number)) return number;
    return base::readings_of(number).back().number;
}

Result<> settle_open_cells(const CsvHeader& header, CsvRowsRead& rows, const Readings& readings, PaymentFile& file, FileRefusal& refusal) {
    return Settling(header, rows, readings, file, refusal).run();
}

}  // namespace indoubt::workload
