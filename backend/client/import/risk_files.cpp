// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/risk_files.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <utility>

#include "base/account_number.h"
#include "base/bounded_read.h"
#include "base/charset.h"
#include "base/plain_text.h"
#include "base/utf8.h"
#include "payments/files/plain_table.h"
#include "payments/risk/rule_set.h"
#include "view/fold/text_match.h"
#include "view/fold/written_time.h"

namespace indoubt::workload {
namespace {

base::Error in_risk_file(const std::string& path, const base::Error& error) {
    return base::invalid_argument(msg("%1: %2", path, error.message));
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
    void add(std::int64_t number, std::size_t line, const std::string& written) {
        Counts& counts = m_counts.at(number < 100'000'000 ? 0 : 1);
        const bool date = is_compact_date(number), serial = number >= 36'526 && number < 58'441;  // a spreadsheet's days of 2000 to 2059
        ++counts.numbers;
        counts.dates += date ? 1 : 0;
        counts.serials += serial ? 1 : 0;
        if ((date || serial) && counts.example.empty()) {
            counts.example = written;
            counts.line = line;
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

    base::Result<std::vector<risk::Observation>> read(TableFile& file) {
        using enum TableColumn::Need;
        constexpr CellRole text = CellRole::text, account = CellRole::account;
        const TableFormat format{{{"time", CellRole::time},
                                  {"payer", account},
                                  {"payee", account},
                                  {"amount", CellRole::number},
                                  {"fraud", text, column},
                                  {"currency", text, none},
                                  {"type", text, none},
                                  {"counted", text, none}},
                                 risk::history_payments_max,
                                 labelled_bytes_max,
                                 {},
                                 true};
        std::vector<risk::Observation> payments;
        auto done = read_plain_table(file, format, [&](TableRow& row) {
            m_row = &row;
            return read_payment(payments.emplace_back());
        });
        if (done) done = m_numeric_times.check();
        if (!done) return done.error();
        return payments;
    }

  private:
    std::string cell(std::string_view column) const { return std::string(base::unguarded(m_row->text(column))); }

    base::Error invalid(std::string_view column, const Text& expected) const {
        return base::invalid_argument(msg("%1: expected %2, but found \"%3\"", column, expected, base::beginning(cell(column), 40)));
    }

    std::optional<std::int64_t> read_time() {
        constexpr std::int64_t seconds_max = 7'000'000'000, second_ns = 1'000'000'000;
        const std::string text = cell("time");
        std::int64_t seconds = -1;
        if (const char* end = text.data() + text.size(); std::from_chars(text.data(), end, seconds).ptr == end) {
            if (seconds < 0 || seconds > seconds_max) return std::nullopt;
            m_numeric_times.add(seconds, m_row->line(), text);
            return seconds * second_ns;
        }
        const auto written = view::read_time(text);
        if (!written || written->of_day || written->of_year || written->covers.from < 0 || written->covers.from > seconds_max * second_ns)
            return std::nullopt;
        return written->offset_s ? written->at_offset(*written->offset_s).covers.from
                                 : view::first_shown(written->covers.from, view::local_zone);
    }

    // An empty cell gives no value.
    base::Result<std::optional<bool>> read_flag(std::string_view column) const {
        const std::string text = view::lower(cell(column));
        if (text.empty()) return std::optional<bool>();
        if (text == "1" || text == "1.0" || text == "yes" || text == "true" || text == "fraud") return std::optional(true);
        if (text == "0" || text == "0.0" || text == "no" || text == "false" || text == "good") return std::optional(false);
        return invalid(column, msg("1, 0 or an empty cell"));
    }

    base::Result<> read_payment(risk::Observation& payment) {
        const auto at_ns = read_time();
        if (!at_ns) return invalid("time", msg("a time such as 2026-11-20T09:15:30Z, or seconds since 1970"));
        for (const auto& [column, account] : {std::pair("payer", &payment.payer), std::pair("payee", &payment.payee)}) {
            const base::AccountName name = base::read_account(cell(column));
            const std::string number = base::account_number(name.number);
            if (number.empty() || base::shortened(number)) return invalid(column, msg("a complete account number"));
            account->id = account->number_at_bank = risk::name_hash(events::account_name(number, base::is_iban(number) ? "" : name.bank));
            account->number = risk::name_hash(number);
        }
        const auto code = base::Currency::parse_any(m_row->has_column("currency") ? cell("currency") : "EUR");
        if (!code) return invalid("currency", msg("a currency code such as EUR"));
        const auto amount = m_row->amount("amount", *code);
        if (!amount) return amount.error();
        if (amount->minor < 0) return invalid("amount", msg("an amount that is not negative"));
        payment.amount = *amount;
        const auto is_fraud = read_flag("fraud"), is_counted = read_flag("counted");
        if (!is_fraud) return is_fraud.error();
        if (!is_counted) return is_counted.error();
        payment.key = m_row->line();
        payment.type = risk::name_hash(cell("type").empty() ? "transfer" : cell("type"));
        payment.committed_ns = payment.at_ns = *at_ns;
        if (is_fraud->has_value()) payment.label = **is_fraud ? events::FraudLabel::fraud : events::FraudLabel::good;
        payment.labelled_ns = *at_ns + m_label_delay_ns;
        payment.counted = is_counted->value_or(true);
        return base::Ok{};
    }

    const std::int64_t m_label_delay_ns;
    TableRow* m_row = nullptr;
    NumericTimes m_numeric_times;
};

}  // namespace

base::Result<std::string> read_rule_file(const std::string& path) {
    auto bytes = base::read_file(path, 2 * risk::file_bytes_max);  // UTF-16 takes twice the space.
    if (!bytes) return bytes;
    const auto text = base::decode_unicode(*bytes);
    if (!text) return in_risk_file(path, text.error());
    if (const auto rules = risk::read_rules(*text); !rules) return in_risk_file(path, rules.error());
    return *text;
}

base::Result<std::vector<risk::Observation>> read_labelled_csv(TableFile& file, std::int64_t label_delay_ns) {
    auto payments = LabelledRows(std::min(label_delay_ns, risk::history_ns)).read(file);
    if (!payments) return in_risk_file(file.path, payments.error());
    return payments;
}

}  // namespace indoubt::workload
