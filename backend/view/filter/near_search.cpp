// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/near_search.h"

#include <algorithm>
#include <array>
#include <vector>

#include "events/likeness.h"
#include "view/filter/filter_node.h"

namespace indoubt::view {
namespace {

bool is_among(std::string_view spellings, std::string_view word) { return std::ranges::count(words_in(spellings), lower(word)) > 0; }

// The value for at:, or nothing if the word is not a day.
std::string days_meant(const std::string& word, events::Day today) {
    if (is_among("today 今天", word)) return events::date_text(today);
    if (is_among("yesterday 昨天", word)) return events::date_text(today - 1);
    constexpr int week = 7;
    static constexpr std::array<std::string_view, week> since_1970{
        "thursday 周四 星期四", "friday 周五 星期五",  "saturday 周六 星期六", "sunday 周日 星期日 星期天",
        "monday 周一 星期一",   "tuesday 周二 星期二", "wednesday 周三 星期三"};
    std::string days;
    for (events::Day day = std::max<events::Day>(today - week, 0); day <= today; ++day)
        if (is_among(since_1970.at(static_cast<std::size_t>(day % week)), word)) days += (days.empty() ? "" : ",") + events::date_text(day);
    if (const auto date = read_time(word); date && !date->of_day) return '"' + word + '"';
    return days;
}

// A tenth more or less, in any currency.
std::string rough_range(const FilterDecimal& amount) {
    std::int64_t unit = 1;
    for (int i = 0; i < amount.scale; ++i) unit *= 10;
    const std::int64_t tenth = amount.digits / 10 + (amount.digits % 10 == 0 ? 0 : 1);
    return "amount:" + std::to_string((amount.digits - tenth) / unit) + ".." + std::to_string((amount.digits + tenth + unit - 1) / unit);
}

std::string widened_word(const std::string& word, events::Day today) {
    constexpr std::size_t amount_bytes_max = 16, account_digits_min = 4;
    std::string quoted = SearchQuery::as_filter(word);
    WrittenAmount amount;
    if (Text error; word.size() <= amount_bytes_max && read_written_amount(word, amount, error)) {
        std::string terms = rough_range(amount.decimal);
        if (may_be_thousands(amount.decimal)) terms += " or " + rough_range({amount.decimal.digits, 0});
        if (word.size() >= account_digits_min && std::ranges::all_of(word, is_digit)) terms += " or account:*" + word + " or ref:*" + word;
        return '(' + terms + ')';
    }
    // The day that a customer gives for a scheduled payment may be that of its order or of its execution.
    if (const std::string days = days_meant(word, today); !days.empty()) return "(at:" + days + " or state:scheduled)";
    if (std::ranges::any_of(word, is_digit)) return quoted;  // A reference with one wrong digit is another payment's.
    return '(' + quoted + " or near:" + quoted + ')';
}

}  // namespace

std::string near_filter(std::string_view search, std::int64_t now_ns, Zone zone) {
    using Kind = FilterToken::Kind;
    const std::string text = plain_filter(search).text;
    std::string filter;
    std::vector<std::string> words;
    bool punctuated = false;
    for (const FilterToken& token : tokenize_filter(text, fields_of(Scope::payments))) {
        std::string word = text.substr(token.from, token.to - token.from);
        if (token.kind == Kind::term || token.kind == Kind::quoted) {
            filter += word + ' ';
        } else if (token.kind == Kind::bare) {
            word.erase(word.find_last_not_of(",;.?") + 1);
            punctuated = punctuated || word.size() < token.to - token.from;
            const bool follows_number = !words.empty() && is_digit(words.back().back());
            if (follows_number && is_month(word) && read_time(words.back() + ' ' + word))
                words.back() += ' ' + word;
            else if (!word.empty() && !is_among("about around on last", word) &&
                     !(follows_number && is_among("eur euro euros € usd $ gbp £ cny rmb 元 欧元", word)))
                words.push_back(std::move(word));
        } else if (token.kind != Kind::word_and) {
            return {};
        }
    }
    bool wider = punctuated;
    for (const std::string& word : words) {
        const std::string term = widened_word(word, events::day_of(utc_text(shown_ns(now_ns, zone)).substr(0, 10)).value_or(0));
        wider = wider || !term.starts_with('"');
        filter += term + ' ';
    }
    return wider && !words.empty() && Filter::parse(filter, Scope::payments) ? std::string(without_blanks(filter)) : std::string();
}

bool has_near_term(std::string_view filter) {
    const std::string text = plain_filter(filter).text;
    return std::ranges::any_of(tokenize_filter(text, fields_of(Scope::payments)),
                               [](const FilterToken& token) { return token.field && token.field->field == FilterField::near; });
}

}  // namespace indoubt::view
