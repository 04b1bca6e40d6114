// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_footers.h"

#include "base/account_number.h"
#include "base/plain_text.h"
#include "payments/files/csv_dates.h"
#include "payments/files/currency_words.h"
#include "payments/files/letters.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

constexpr std::string_view only_digits = "0123456789", digits_and_marks = "0123456789.,' ";

FooterWords said_below(const std::string& text) {
    std::string words = text;
    for (char& c : words)
        if (only_digits.find(c) != only_digits.npos) c = ' ';
    const bool counts = words != text && (words.starts_with(' ') || text.find(':') != text.npos);  // not "Zahlung 2"
    const FooterWords found = footer_words(words, counts);
    return found == FooterWords::none ? footer_words(without_months(folded(words)), counts) : found;
}

// "Signature: Anna Schmidt", "Created by Anna Schmidt", "合计大写：壹万元整", "* with the bonus of December", "Subtotal workshop".
FooterWords begun_below(const std::string& text) {
    if (text.starts_with('*')) return FooterWords::note;
    if (const std::size_t colon = text.find(':'); colon != text.npos) return said_below(text.substr(0, colon));
    const std::string word = text.substr(0, text.find(' '));
    const FooterWords first = said_below(word);
    const bool is_sum = first == FooterWords::total && folded(word) != "total";  // Total Energies is a company
    return first == FooterWords::note || is_sum ? first : FooterWords::none;
}

// Chinese lists repeat their total in numerals that cannot be altered: "壹万伍仟柒佰元伍角".
bool is_amount_in_capitals(std::string_view text) {
    constexpr std::string_view numerals = "人民币零壹贰叁肆伍陆柒捌玖拾佰仟万亿元圆角分整";
    while (text.size() >= 3 && numerals.find(text.substr(0, 3)) != numerals.npos) text.remove_prefix(3);
    return text.empty();
}

// "Total: 24.00 EUR", "2 payments".
std::optional<AmountReadings> number_in(const std::string& text, FooterWords words, bool chinese) {
    const std::size_t first = text.find_first_of(only_digits);
    if (first == text.npos) return std::nullopt;
    const std::size_t colon = text.rfind(':');
    const std::string behind = text.substr(words == FooterWords::total && colon != text.npos ? colon + 1 : first);
    AmountReadings number = read_amount(
        words == FooterWords::total ? behind : text.substr(first, text.find_first_not_of(digits_and_marks, first) - first), chinese);
    return number.fault.empty() ? std::optional(std::move(number)) : std::nullopt;
}

}  // namespace

std::string without_months(std::string_view words) {
    std::string out;
    for (const std::string_view word : words_of(words))
        if (read_date("1 " + std::string(word) + " 2000").either().empty()) out.append(out.empty() ? "" : " ").append(word);
    return out;
}

std::optional<Footer> read_footer(const CsvRow& row, std::size_t amount_at, bool chinese) {
    const std::string under_amount = base::plain_text(row.fields[amount_at]);
    const bool has_label = under_amount.find(':') != under_amount.npos && begun_below(under_amount) == FooterWords::note;
    const bool has_amount = !collapse(row.fields[amount_at]).empty() && !has_label;
    Footer out;
    bool worded = false, others = false, surely = true;
    FooterWords of_next = FooterWords::total;  // "Anzahl;;2"
    for (const std::string& field : row.fields) {
        std::string text = base::plain_text(field);
        if (folded(text).empty() || (has_amount && worded && is_amount_in_capitals(text))) continue;
        if (const std::size_t at = text.find("大写"); has_amount && at != text.npos) text.resize(at);
        out.written += (out.written.empty() ? "" : " ") + tidy(field);
        if (AmountReadings number = read_amount(text, chinese); number.fault.empty()) {
            if (of_next != FooterWords::note) out.claims.push_back({of_next, std::move(number)});
            of_next = FooterWords::total;
            continue;
        }
        if (!currency_named(text, chinese).empty()) continue;
        const bool is_account = base::is_iban(base::account_number(text));
        if (is_account && !has_amount) return std::nullopt;  // a payment whose amount is missing
        if (is_account || !read_date(text).either().empty()) {
            others = true;
            continue;
        }
        FooterWords here = said_below(text);
        const bool whole = here != FooterWords::none;
        if (!whole) here = begun_below(text);
        if (here == FooterWords::none) {
            if (!worded || (has_amount && of_next != FooterWords::note)) return std::nullopt;
            of_next = FooterWords::total;  // a name after a label such as "Signature"
            continue;
        }
        if (!worded) {
            out.about = here;
            surely = whole || !has_amount;
        }
        worded = true;
        of_next = here;
        if (here == FooterWords::note || (here == FooterWords::total && has_amount)) continue;
        if (auto number = number_in(text, here, chinese)) {
            out.claims.push_back({here, std::move(*number)});
            of_next = FooterWords::total;
        }
    }
    if (!worded) {
        if (others || out.claims.size() > (has_amount ? 1 : 0)) return std::nullopt;
        if (out.claims.empty()) out.written.clear();  // units below the header, or a currency that was filled down too far
        return out;
    }
    if (has_amount && (out.about == FooterWords::note || out.claims.empty())) return std::nullopt;
    if (out.about == FooterWords::note) out.claims.clear();
    for (Claim& claim : out.claims) claim.surely = surely;
    return out;
}

bool is_footer_text(std::string_view written) {
    const std::string text = base::plain_text(written);
    return said_below(text) != FooterWords::none || begun_below(text) != FooterWords::none;
}

}  // namespace indoubt::workload
