// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/risk_files.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <utility>

#include "base/account_number.h"
#include "base/bounded_read.h"
#include "base/plain_text.h"
#include "base/utf8.h"
#include "base/written_amount.h"
#include "payments/files/charset.h"
#include "payments/files/csv_rows.h"
#include "payments/risk/rule_set.h"
#include "view/fold/text_match.h"
#include "view/fold/written_time.h"

namespace indoubt::workload {
namespace {

base::Error in_risk_file(const std::string& path, const base::Error& error) {
    return base::invalid_argument(msg("%1: %2", path, error.message));
}

base::Result<std::string> risk_file_text(const std::string& path, std::size_t bytes_max) {
    auto bytes = base::read_file(path, bytes_max);
    if (!bytes || bytes->empty()) return bytes;
    auto text = decode_guessed(*bytes);
    if (!text) return in_risk_file(path, text.error());
    return std::move(text->utf8);
}

// Whether a number is a date without separators, such as 20260504, 04052026, 260504 or 2026050409.
bool is_compact_date(std::int64_t number) {
    const auto valid = [](std::int64_t year, std::int64_t month, std::int64_t day) {
        return year >= 1990 && year < 2060 &&
               (std::chrono::year(static_cast<int>(year)) / static_cast<int>(month) / static_cast<int>(day)).ok();
    };
    if (number >= 1'000'000'000 && number % 100 < 24) return valid(number / 1'000'000, number / 10'000 % 100, number / 100 % 100);
    if (number < 100'000 || number >= 100'000'000) return false;
    const std::int64_t front = number / 10'000, back = number % 10'000;
    return valid(front < 100 ? 2000 + front : front, back / 100, back % 100) || valid(back, front % 100, front / 100) ||
           valid(back, front / 100, front % 100);
}

// Simulators count seconds from 0, so a single number can resemble a date by chance. Only the whole column tells.
class NumericTimes {
  public:
    void add(std::int64_t number, const CsvRow& row, const std::string& written) {
        Counts& counts = m_counts.at(number < 100'000'000 ? 0 : 1);
        const bool date = is_compact_date(number), serial = number >= 36'526 && number < 58'441;  // a spreadsheet's days of 2000 to 2059
        ++counts.numbers;
        counts.dates += date ? 1 : 0;
        counts.serials += serial ? 1 : 0;
        if ((date || serial) && counts.example.empty()) {
            counts.example = written;
            counts.line = row.line;
        }
    }

    base::Result<> check() const {
        for (const Counts& counts : m_counts)
            if (counts.numbers > 0 && (2 * counts.dates >= counts.numbers || counts.serials == counts.numbers))
                return base::invalid_argument(msg("line %1: %2", counts.line,
                                                  msg("time: %1 looks like a date, not like seconds since 1970; write dates as 2026-11-20 "
                                                      "or 2026-11-20T09:15:30Z",
                                                      counts.example)));
        return base::Ok{};
    }

  private:
    struct Counts {
        std::size_t numbers = 0, dates = 0, serials = 0, line = 0;
        std::string example;
    };
    std::array<Counts, 2> m_counts{};  // Short numbers are counted apart, so that one date among real timestamps is found.
};

class LabelledRows {
  public:
    explicit LabelledRows(std::int64_t label_delay_ns) : m_label_delay_ns(label_delay_ns) {}

    base::Result<std::vector<risk::Observation>> read(std::string_view text) {
        std::vector<risk::Observation> payments;
        // Titles above the header are skipped.
        const std::string top = view::lower(text.substr(0, 4096));
        const std::size_t named = top.find(names.at(payer)), header = named == std::string::npos ? 0 : top.find_last_of("\r\n", named) + 1;
        const auto skipped = static_cast<std::size_t>(std::ranges::count(text.substr(0, header), '\n'));
        text.remove_prefix(header);
        const std::size_t separator = text.find_first_of(",;\t|");
        for (CsvRows rows(text, separator == std::string_view::npos ? ',' : text[separator], skipped + 1); !rows.done();) {
            auto row = rows.next();
            if (!row) return row.error();
            if (is_empty(*row)) continue;
            if (payments.size() == risk::history_payments_max)
                return base::invalid_argument(msg("a backtest takes at most %1 payments", risk::history_payments_max));
            m_row = std::move(row).value();
            if (const auto done = m_width == 0 ? read_header() : read_payment(payments.emplace_back()); !done)
                return base::invalid_argument(msg("line %1: %2", m_row.line, done.error().message));
        }
        if (payments.empty()) return base::invalid_argument(msg("the file contains no payments"));
        if (const auto plausible = m_numeric_times.check(); !plausible) return plausible.error();
        return payments;
    }

  private:
    enum Column : std::uint8_t { time, payer, payee, amount, fraud, currency, type, counted };  // The last three are optional.
    static constexpr std::array<std::string_view, 8> names{"time", "payer", "payee", "amount", "fraud", "currency", "type", "counted"};

    base::Result<> read_header() {
        m_width = m_row.fields.size();
        for (std::string& field : m_row.fields) field = view::lower(base::plain_text(field));
        for (std::size_t column = 0; column < names.size(); ++column) {
            const auto found = std::ranges::count(m_row.fields, names.at(column));
            if (found > 1 || (found == 0 && column <= fraud))
                return base::invalid_argument(
                    msg("the header must have one column \"%1\"; the required columns are time, payer, payee, amount and fraud",
                        names.at(column)));
            m_places.at(column) = static_cast<std::size_t>(std::ranges::find(m_row.fields, names.at(column)) - m_row.fields.begin());
        }
        return base::Ok{};
    }

    std::string cell(Column column, std::string_view if_absent = {}) const {
        const std::size_t place = m_places.at(column);
        return std::string(place < m_width ? base::unguarded(base::plain_text(m_row.fields[place])) : if_absent);
    }

    base::Error invalid(Column column, const Text& expected) const {
        return base::invalid_argument(
            msg("%1: expected %2, but found \"%3\"", names.at(column), expected, base::beginning(cell(column), 40)));
    }

    std::optional<std::int64_t> read_time() {
        constexpr std::int64_t seconds_max = 7'000'000'000, second_ns = 1'000'000'000;
        const std::string text = cell(time);
        std::int64_t seconds = -1;
        if (const char* end = text.data() + text.size(); std::from_chars(text.data(), end, seconds).ptr == end) {
            if (seconds < 0 || seconds > seconds_max) return std::nullopt;
            m_numeric_times.add(seconds, m_row, text);
            return seconds * second_ns;
        }
        const auto written = view::read_time(text);
        if (!written || written->of_day || written->of_year || written->covers.from < 0 || written->covers.from > seconds_max * second_ns)
            return std::nullopt;
        return written->offset_s ? written->at_offset(*written->offset_s).covers.from
                                 : view::first_shown(written->covers.from, view::local_zone);
    }

    // An empty cell gives no value.
    base::Result<std::optional<bool>> read_flag(Column column) const {
        const std::string text = view::lower(cell(column));
        if (text.empty()) return std::optional<bool>();
        if (text == "1" || text == "1.0" || text == "yes" || text == "true" || text == "fraud") return std::optional(true);
        if (text == "0" || text == "0.0" || text == "no" || text == "false" || text == "good") return std::optional(false);
        return invalid(column, msg("1, 0 or an empty cell"));
    }

    base::Result<> read_amount(base::Amount& into) const {
        const auto code = base::Currency::parse_any(cell(currency, "EUR"));
        if (!code) return invalid(currency, msg("a currency code such as EUR"));
        auto read = base::parse_amount(cell(amount), *code);
        if (!read || (code->minor_digits() != 3 && cell(amount).ends_with("0")))
            read = base::typed_amount(cell(amount), *code);  // 1.250 is ambiguous.
        if (!read) return base::invalid_argument(msg("%1: %2", names.at(amount), read.error().message));
        into = *read;
        return base::Ok{};
    }

    base::Result<> read_payment(risk::Observation& payment) {
        const auto& fields = m_row.fields;
        if (fields.size() < m_width || std::any_of(fields.begin() + static_cast<std::ptrdiff_t>(m_width), fields.end(),
                                                   [](const auto& field) { return !field.empty(); }))
            return base::invalid_argument(msg("the row has %1 columns, but the header has %2", fields.size(), m_width));
        const auto at_ns = read_time();
        if (!at_ns) return invalid(time, msg("a time such as 2026-11-20T09:15:30Z, or seconds since 1970"));
        for (const auto& [column, account] : {std::pair(payer, &payment.payer), std::pair(payee, &payment.payee)}) {
            const base::AccountName name = base::read_account(cell(column));
            const std::string number = base::account_number(name.number);
            if (number.empty() || base::shortened(number)) return invalid(column, msg("a complete account number"));
            account->id = account->number_at_bank = risk::name_hash(events::account_name(number, base::is_iban(number) ? "" : name.bank));
            account->number = risk::name_hash(number);
        }
        if (auto read = read_amount(payment.amount); !read) return read;
        const auto is_fraud = read_flag(fraud), is_counted = read_flag(counted);
        if (!is_fraud) return is_fraud.error();
        if (!is_counted) return is_counted.error();
        payment.key = m_row.line;
        payment.type = risk::name_hash(cell(type).empty() ? "transfer" : cell(type));
        payment.committed_ns = payment.at_ns = *at_ns;
        if (is_fraud->has_value()) payment.label = **is_fraud ? events::FraudLabel::fraud : events::FraudLabel::good;
        payment.labelled_ns = *at_ns + m_label_delay_ns;
        payment.counted = is_counted->value_or(true);
        return base::Ok{};
    }

    const std::int64_t m_label_delay_ns;
    std::array<std::size_t, names.size()> m_places{};
    std::size_t m_width = 0;  // 0 until the header has been read
    CsvRow m_row;
    NumericTimes m_numeric_times;
};

}  // namespace

base::Result<std::string> read_rule_file(const std::string& path) {
    auto text = risk_file_text(path, 2 * risk::file_bytes_max);  // UTF-16 takes twice the space.
    if (!text) return text;
    if (const auto rules = risk::read_rules(*text); !rules) return in_risk_file(path, rules.error());
    return text;
}

base::Result<std::vector<risk::Observation>> read_labelled_csv(const std::string& path, std::int64_t label_delay_ns) {
    const auto text = risk_file_text(path, labelled_bytes_max);
    if (!text) return text.error();
    auto payments = LabelledRows(std::min(label_delay_ns, risk::history_ns)).read(*text);
    if (!payments) return in_risk_file(path, payments.error());
    return payments;
}

}  // namespace indoubt::workload
