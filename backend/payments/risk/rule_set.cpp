// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/risk/rule_set.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <utility>

#include "base/plain_text.h"
#include "base/utf8.h"
#include "view/fold/text_match.h"

namespace indoubt::risk {
namespace {

std::string_view take_line(std::string_view& text) {
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    text.remove_prefix(line.size());
    text.remove_prefix(text.starts_with("\r\n") ? 2 : text.empty() ? 0 : 1);
    return line;
}

std::string without_comment(std::string_view line) {
    const std::string plain = base::plain_text(line);
    return base::plain_text(std::string_view(plain).substr(0, plain.find('#')));
}

std::string take_word(std::string& line) {
    std::string word = line.substr(0, line.find(' '));
    line.erase(0, line.find_first_not_of(' ', word.size()));
    return word;
}

base::Result<std::int64_t> read_points(const std::string& word) {
    std::int64_t points = -1;
    const char* end = word.data() + word.size();
    if (std::from_chars(word.data(), end, points).ptr != end || points < 0 || points > points_max)
        return base::invalid_argument(msg("expected a number of points from 0 to %1, but found \"%2\"", points_max, word));
    return points;
}

class RuleReader {
  public:
    base::Result<> read(std::string line) {
        std::string keyword = view::lower(take_word(line));
        if (keyword == "review" || keyword == "reject") return read_threshold(keyword, line);
        const bool shadow = keyword == "shadow";
        if (shadow) keyword = view::lower(take_word(line));
        if (keyword.empty()) {
            m_all_shadow = m_all_shadow || shadow;
            return base::Ok{};
        }
        if (keyword != "rule" && keyword != "block")
            return base::invalid_argument(msg("unexpected \"%1\"; a line begins with rule, block, review, reject or shadow",
                                              base::beginning(keyword, rule_name_bytes_max)));
        const std::string name = take_word(line);
        if (name.empty() || name.size() > rule_name_bytes_max || name.find_first_of(":<>=,;\"()*") != std::string::npos)
            return base::invalid_argument(
                msg("expected a name of at most %1 bytes, such as large-amount, but found \"%2\"", rule_name_bytes_max, name));
        const auto known = std::ranges::find_if(m_set.rules, [&](const Rule& rule) { return rule.hit.rule == name; });
        const auto index = static_cast<std::size_t>(known - m_set.rules.begin());
        if (known == m_set.rules.end())
            m_set.rules.push_back({{name, points_max, shadow}});
        else if (keyword != "block" || !m_lists.contains(name) || known->hit.shadow != shadow)
            return base::invalid_argument(msg("the name \"%1\" is already used", name));
        if (m_set.rules.size() > rules_max)
            return base::invalid_argument(msg("a file can have at most %1 rules and block lists", rules_max));
        return keyword == "block" ? read_accounts(m_set.rules[index], m_lists[name], line) : read_rule(m_set.rules.back(), std::move(line));
    }

    RuleSet finish() {
        for (Rule& rule : m_set.rules) {
            rule.hit.shadow = rule.hit.shadow || m_all_shadow;
            if (const auto list = m_lists.find(rule.hit.rule); list != m_lists.end())
                rule.condition = uses_account(std::move(list->second));
        }
        return std::move(m_set);
    }

  private:
    base::Result<> read_threshold(const std::string& keyword, const std::string& number) {
        if (!m_thresholds.insert(keyword).second) return base::invalid_argument(msg("the threshold \"%1\" is already set", keyword));
        const auto points = read_points(number);
        if (!points) return points.error();
        (keyword == "review" ? m_set.thresholds.review : m_set.thresholds.reject) = *points;
        return base::Ok{};
    }

    static base::Result<> read_rule(Rule& rule, std::string line) {
        const auto points = read_points(take_word(line));
        if (!points) return points.error();
        if (line.empty()) return base::invalid_argument(msg("the filter is missing; write rule NAME POINTS FILTER"));
        auto condition = parse_condition(line);
        if (!condition) return condition.error();
        rule.hit.points = *points;
        rule.outline = outline_of(line);
        rule.filter = std::move(line);
        rule.condition = std::move(condition).value();
        return base::Ok{};
    }

    static base::Result<> read_accounts(Rule& rule, Names& accounts, std::string_view line) {
        if (line.ends_with(',')) line.remove_suffix(1);
        if (line.empty()) return base::invalid_argument(msg("the name or the accounts are missing; write block NAME ACCOUNT, ACCOUNT"));
        for (const std::string_view account : view::split_at(line, ',')) {
            const std::size_t known = accounts.size();
            if (auto added = add_account(accounts, base::plain_text(account)); !added) return added;
            if (accounts.size() > known) rule.outline.accounts.push_back(base::plain_text(account));
        }
        rule.accounts = rule.outline.accounts.size();
        return base::Ok{};
    }

    RuleSet m_set;
    std::map<std::string, Names> m_lists;
    std::set<std::string> m_thresholds;
    bool m_all_shadow = false;
};

}  // namespace

base::Result<> validate(const Thresholds& thresholds) {
    if (thresholds.review >= 1 && thresholds.review <= thresholds.reject && thresholds.reject <= points_max) return base::Ok{};
    return base::invalid_argument(msg("the thresholds must be from 1 to %1, and review (%2) must not be above reject (%3)", points_max,
                                      thresholds.review, thresholds.reject));
}

events::Assessment RuleSet::assess(const Observation& payment, const History& history) const {
    events::Assessment assessment{.at_ns = payment.at_ns};
    Subject subject(payment, history);
    std::vector<Observation> parts;
    std::vector<Subject> others;
    parts.reserve(payment.other_currencies.size());  // The subjects refer to its elements.
    others.reserve(payment.other_currencies.size());
    for (const CurrencyPart& part : payment.other_currencies) others.emplace_back(parts.emplace_back(in_currency(payment, part)), history);
    std::int64_t shadow_points = 0, hidden_points = 0;
    for (const Rule& rule : rules) {
        Truth holds = rule.condition(subject);
        for (Subject& other : others) holds = std::max(holds, rule.condition(other));
        bool hidden = subject.take_hidden();
        for (Subject& other : others) hidden = other.take_hidden() || hidden;
        if (holds == Truth::unknown) assessment.unknown.push_back(rule.hit);
        if (holds == Truth::unknown && hidden && !rule.hit.shadow) hidden_points += rule.hit.points;
        if (holds != Truth::yes) continue;
        assessment.hits.push_back(rule.hit);
        (rule.hit.shadow ? shadow_points : assessment.score) += rule.hit.points;
    }
    assessment.verdict = thresholds.verdict(assessment.score);
    assessment.shadow_verdict = thresholds.verdict(assessment.score + shadow_points);
    assessment.awaits_history = thresholds.verdict(assessment.score + hidden_points) != assessment.verdict;
    if (!assessment.awaits_history) return assessment;
    assessment.verdict = events::RiskVerdict::review;
    assessment.shadow_verdict = std::max(assessment.shadow_verdict, assessment.verdict);
    return assessment;
}

RuleSet RuleSet::block_lists() const {
    RuleSet lists = *this;
    std::erase_if(lists.rules, [](const Rule& rule) { return !rule.filter.empty(); });
    return lists;
}

RuleSet RuleSet::sum_rules() const {
    RuleSet sums = *this;
    std::erase_if(sums.rules, [](const Rule& rule) { return !rule.outline.has_sum; });
    return sums;
}

bool RuleSet::names_accounts() const {
    return std::ranges::any_of(rules, [](const Rule& rule) { return !rule.outline.accounts.empty(); });
}

base::Result<RuleSet> read_rules(std::string_view text) {
    if (text.size() > file_bytes_max)
        return base::invalid_argument(msg("the rules have %1 bytes; the limit is %2", text.size(), file_bytes_max));
    if (!base::valid_utf8(text)) return base::invalid_argument(msg("the rules are not valid UTF-8"));
    RuleReader reader;
    for (std::size_t line = 1; !text.empty(); ++line)
        if (const auto read = reader.read(without_comment(take_line(text))); !read)
            return base::invalid_argument(msg("line %1: %2", line, read.error().message));
    RuleSet rules = reader.finish();
    if (const auto valid = validate(rules.thresholds); !valid) return valid.error();
    return rules;
}

std::string with_thresholds(std::string_view text, const Thresholds& thresholds) {
    std::map<std::string, std::int64_t> missing{{"review", thresholds.review}, {"reject", thresholds.reject}};
    std::string result;
    while (!text.empty()) {
        std::string line(take_line(text)), plain = without_comment(line);
        if (const auto found = missing.extract(view::lower(take_word(plain)))) {
            const std::size_t comment = line.find('#');
            line = found.key() + " " + std::to_string(found.mapped()) + (comment == std::string::npos ? "" : "  " + line.substr(comment));
        }
        result += line + "\n";
    }
    for (const auto& [keyword, points] : missing) result.insert(0, keyword + " " + std::to_string(points) + "\n");
    return result;
}

std::string_view default_rules() {
    return R"(review 50
reject 100

rule unusual-amount   20  payer.times-median>3
rule extreme-amount   10  payer.times-median>10
rule new-payee        30  payer.times-median>3 payee.paid-before:0
rule burst             5  payer.attempts-1h>=10 payee.paid-before:0
rule dormant          20  payer.idle>60d
rule pass-through      5  payer.pass-through:90..100
rule payer-defrauded   5  payer.latest-frauds>=1
rule payee-fraud      50  payee.latest-frauds>=1
rule payee-repeated   30  payee.latest-frauds>=2
)";
}

}  // namespace indoubt::risk
