// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/typed_search.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <utility>

#include "events/likeness.h"
#include "view/filter/filter_node.h"

namespace indoubt::view {
namespace {

bool is_among(std::string_view spellings, std::string_view word) { return std::ranges::count(split_at(spellings, '|'), lower(word)) > 0; }

std::string quoted_text(std::string_view text) {
    std::string quoted = "\"";
    for (const char c : text) {
        if (c == '"' || c == '\\') quoted += '\\';
        quoted += c;
    }
    return quoted + '"';
}

constexpr int days_in_week = 7;

// The value for at:, or nothing if the word is not a day.
std::string days_meant(const std::string& word, events::Day today) {
    if (is_among("today|今天", word)) return events::date_text(today);
    if (is_among("yesterday|昨天", word)) return events::date_text(today - 1);
    static constexpr std::array<std::string_view, days_in_week> since_1970{
        "thursday|周四|星期四", "friday|周五|星期五",  "saturday|周六|星期六", "sunday|周日|星期日|星期天",
        "monday|周一|星期一",   "tuesday|周二|星期二", "wednesday|周三|星期三"};
    std::string days;
    for (events::Day day = std::max<events::Day>(today - days_in_week, 0); day <= today; ++day)
        if (is_among(since_1970.at(static_cast<std::size_t>(day % days_in_week)), word))
            days += (days.empty() ? "" : ",") + events::date_text(day);
    if (const auto date = read_time(word); date && !date->of_day) return quoted_text(word);
    return days;
}

// The first and the last day of a calendar week or month. A week begins on Monday.
std::optional<std::pair<events::Day, events::Day>> period_meant(const std::string& word, events::Day today) {
    const auto first_of_month = [](events::Day day) {
        const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(day))};
        return day + 1 - static_cast<events::Day>(static_cast<unsigned>(date.day()));
    };
    const events::Day monday = today - (today + 3) % days_in_week, first = first_of_month(today);
    if (is_among("this week|本周|这周", word)) return std::pair(monday, today);
    if (is_among("last week|上周|上星期", word)) return std::pair(monday - days_in_week, monday - 1);
    if (is_among("this month|本月|这个月", word)) return std::pair(first, today);
    if (is_among("last month|上月|上个月", word)) return std::pair(first_of_month(first - 1), first - 1);
    return std::nullopt;
}

// The value for type:, or nothing. Customers do not distinguish a refund from a return.
std::string_view types_meant(const std::string& word) {
    static constexpr auto types =
        std::to_array<std::pair<std::string_view, std::string_view>>({{"refund|refunds|return|returns|退款|退回", "refund,return"},
                                                                      {"transfer|transfers|转账", "transfer"},
                                                                      {"deposit|deposits|存款", "deposit"},
                                                                      {"withdrawal|withdrawals|取款", "withdraw,cash"},
                                                                      {"top-up|topup|充值", "top-up"},
                                                                      {"card|刷卡", "card-*"},
                                                                      {"authorisation|authorization|预授权", "card-authorise"},
                                                                      {"capture|请款", "card-capture"},
                                                                      {"correction|更正", "correct"}});
    const auto* found = std::ranges::find_if(types, [&](const auto& one) { return is_among(one.first, word); });
    return found == types.end() ? std::string_view() : found->second;
}

// A tenth more or less, in any currency.
std::string rough_range(const FilterDecimal& amount) {
    std::int64_t unit = 1;
    for (int i = 0; i < amount.scale; ++i) unit *= 10;
    const std::int64_t tenth = amount.digits / 10 + (amount.digits % 10 == 0 ? 0 : 1);
    return "amount:" + std::to_string((amount.digits - tenth) / unit) + ".." + std::to_string((amount.digits + tenth + unit - 1) / unit);
}

TypedWord read_typed_word(const std::string& word, bool follows_number, events::Day today) {
    using Meaning = TypedWord::Meaning;
    constexpr std::size_t amount_bytes_max = 16, account_digits_min = 4;
    const std::string quoted = quoted_text(word);
    if (follows_number && is_among("eur|euro|euros|€|usd|$|gbp|£|cny|rmb|元|欧元", word)) return {Meaning::currency, word, quoted, {}};
    WrittenAmount amount;
    if (Text error; word.size() <= amount_bytes_max && read_written_amount(word, amount, error)) {
        std::string terms = rough_range(amount.decimal);
        if (may_be_thousands(amount.decimal)) terms += " or " + rough_range({amount.decimal.digits, 0});
        if (word.size() >= account_digits_min && std::ranges::all_of(word, is_digit)) terms += " or account:*" + word + " or ref:*" + word;
        return {Meaning::amount, word, quoted, '(' + terms + ')'};
    }
    // The day that a customer gives for a scheduled payment may be that of its order or of its execution.
    const auto on_days = [&](const std::string& days, const std::string& near_days) {
        return TypedWord{Meaning::days, word, '(' + quoted + " or at:" + days + ')', "(at:" + near_days + " or state:scheduled)"};
    };
    if (const std::string days = days_meant(word, today); !days.empty()) return on_days(days, days);
    if (const auto period = period_meant(word, today)) {
        const auto date = [](events::Day day) { return events::date_text(std::max<events::Day>(day, 0)); };
        const std::string first = date(period->first), last = date(period->second);
        // A range ends where its last value begins. "Last week" may also mean the past seven days, so near matches extend to today.
        TypedWord read = on_days(first + ".." + date(period->second + 1), first + ".." + date(today + 1));
        read.first_day = first;
        read.last_day = last;
        return read;
    }
    if (std::ranges::any_of(word, is_digit)) return {Meaning::reference, word, quoted, quoted};  // One wrong digit makes it another one.
    if (const std::string_view types = types_meant(word); !types.empty()) {
        const std::string either = quoted + " or type:" + std::string(types);
        return {Meaning::type, word, '(' + either + ')', '(' + either + " or near:" + quoted + ')'};
    }
    return {Meaning::name, word, quoted, '(' + quoted + " or near:" + quoted + ')'};
}

// Whether the two words name one time: "3 March", "last week".
bool form_one_time(const std::string& first, const std::string& second, events::Day today) {
    const std::string both = first + ' ' + second;
    return (is_digit(first.back()) && is_month(second) && read_time(both)) || period_meant(both, today);
}

}  // namespace

TypedSearch::TypedSearch(std::string_view typed, std::int64_t now_ns, Zone zone)
    : text(without_blanks(plain_filter(typed).text)), valid(Filter::parse(text, Scope::payments).ok()) {
    using Kind = FilterToken::Kind;
    const events::Day today = events::day_of(utc_text(shown_ns(now_ns, zone)).substr(0, 10)).value_or(0);
    std::vector<std::string> bare;
    bool conjunction = true;
    for (const FilterToken& token : tokenize_filter(text, fields_of(Scope::payments))) {
        std::string word = text.substr(token.from, token.to - token.from);
        if (token.kind == Kind::term || token.kind == Kind::quoted) {
            other_terms += word + ' ';
            free_text = false;
            if (valid && !token.negated && (token.kind == Kind::quoted || (token.field && token.field->field == FilterField::ref)))
                for (const FilterPiece& piece : filter_pieces(text, token)) references.push_back(piece.text);
        } else if (token.kind == Kind::bare) {
            word.erase(word.find_last_not_of(",;.?") + 1);
            punctuated = punctuated || word.size() < token.to - token.from;
            if (!bare.empty() && form_one_time(bare.back(), word, today))
                bare.back() += ' ' + word;
            else if (!word.empty())
                bare.push_back(std::move(word));
        } else if (token.kind != Kind::word_and) {
            conjunction = false;
            free_text = free_text && token.kind != Kind::minus && token.kind != Kind::word_not && token.kind != Kind::star;
        }
    }
    if (!conjunction) {
        bare.clear();
        references.clear();
    }
    for (const std::string& word : bare) {
        rough = rough || is_among("about|around", word);
        if (is_among("about|around|on|last", word)) continue;
        words.push_back(read_typed_word(word, !words.empty() && is_digit(words.back().text.back()), today));
        if (words.back().meaning != TypedWord::Meaning::currency) references.push_back(word);
    }
    free_text = free_text || !valid;
    if (free_text && !text.empty() && std::ranges::count(references, text) == 0) references.push_back(text);
    std::erase_if(references, [](const std::string& one) { return one.empty() || one.front() == '*' || one.back() == '*'; });
}

std::string TypedSearch::filter(const std::vector<std::string>& accounts) const {
    if (!valid) return SearchQuery::as_filter(text);
    std::string others;
    if (free_text && text.find(' ') != std::string::npos) others += " or " + quoted_text(text);  // "1 250.00" is one amount.
    const auto interpreted = [](const TypedWord& word) {
        return word.meaning == TypedWord::Meaning::days || word.meaning == TypedWord::Meaning::type;
    };
    if (!rough && !words.empty() && (punctuated || std::ranges::any_of(words, interpreted))) {
        std::string all = other_terms;
        for (const TypedWord& word : words) all += word.term + ' ';
        if (Filter::parse(all, Scope::payments)) others += " or (" + all + ')';
    }
    // As free text, an account number would also match references, amounts and the ends of other accounts.
    for (const std::string& account : accounts)
        others += " or (account:" + quoted_text(account + '*') + " account:" + quoted_text('*' + account) + ')';
    const std::string any = '(' + text + ')' + others;
    return !others.empty() && Filter::parse(any, Scope::payments) ? any : text;
}

// The filter language has no whole match, so this asks for a reference that begins with the text and one that ends with it.
std::string TypedSearch::whole_reference_filter(const std::string& matches) const {
    std::string any;
    for (const std::string& one : references)
        any += (any.empty() ? "(ref:" : " or (ref:") + quoted_text(one + '*') + " ref:" + quoted_text('*' + one) + ')';
    return any.empty() ? any : '(' + matches + ") (" + any + ')';
}

}  // namespace indoubt::view
