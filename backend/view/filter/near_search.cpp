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

struct WidenedWord {
    enum class Meaning : std::uint8_t { amount, day, reference, name } meaning;
    std::string term;
};

WidenedWord widened_word(const std::string& word, events::Day today) {
    using Meaning = WidenedWord::Meaning;
    constexpr std::size_t amount_bytes_max = 16, account_digits_min = 4;
    const std::string quoted = SearchQuery::as_filter(word);
    WrittenAmount amount;
    if (Text error; word.size() <= amount_bytes_max && read_written_amount(word, amount, error)) {
        std::string terms = rough_range(amount.decimal);
        if (may_be_thousands(amount.decimal)) terms += " or " + rough_range({amount.decimal.digits, 0});
        if (word.size() >= account_digits_min && std::ranges::all_of(word, is_digit)) terms += " or account:*" + word + " or ref:*" + word;
        return {Meaning::amount, '(' + terms + ')'};
    }
    // The day that a customer gives for a scheduled payment may be that of its order or of its execution.
    if (const std::string days = days_meant(word, today); !days.empty()) return {Meaning::day, "(at:" + days + " or state:scheduled)"};
    if (std::ranges::any_of(word, is_digit)) return {Meaning::reference, quoted};  // One wrong digit makes it another payment's.
    return {Meaning::name, '(' + quoted + " or near:" + quoted + ')'};
}

std::vector<std::string> widened_filters(std::string others, const std::vector<std::string>& words, events::Day today, bool wider) {
    std::string every_name, any_name;
    bool has_amount = false, has_day = false;
    for (const std::string& word : words) {
        const auto [meaning, term] = widened_word(word, today);
        wider = wider || meaning != WidenedWord::Meaning::reference;
        has_amount = has_amount || meaning == WidenedWord::Meaning::amount;
        has_day = has_day || meaning == WidenedWord::Meaning::day;
        if (meaning == WidenedWord::Meaning::name) {
            every_name += (every_name.empty() ? "" : " ") + term;
            any_name += (any_name.empty() ? "" : " or ") + term;
        } else {
            others += term + ' ';
        }
    }
    if (!wider || words.empty()) return {};
    std::vector<std::string> filters{others + every_name};
    if (has_amount && any_name != every_name) filters.push_back(others + '(' + any_name + ')');
    if (has_amount && has_day && !any_name.empty()) filters.push_back(others);  // A person recognises a name that no rule does.
    std::erase_if(filters, [](const std::string& filter) { return !Filter::parse(filter, Scope::payments); });
    return filters;
}

}  // namespace

std::vector<std::string> near_filters(std::string_view search, std::int64_t now_ns, Zone zone) {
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
    return widened_filters(filter, words, events::day_of(utc_text(shown_ns(now_ns, zone)).substr(0, 10)).value_or(0), punctuated);
}

bool has_near_term(std::string_view filter) {
    const std::string text = plain_filter(filter).text;
    return std::ranges::any_of(tokenize_filter(text, fields_of(Scope::payments)),
                               [](const FilterToken& token) { return token.field && token.field->field == FilterField::near; });
}

}  // namespace indoubt::view
