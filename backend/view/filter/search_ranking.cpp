// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/search_ranking.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "events/references.h"
#include "view/filter/filter_node.h"
#include "view/filter/near_names.h"

namespace indoubt::view {
namespace {

// The distance of one word. A wrong letter counts as much as an amount that is off by 2%.
constexpr std::int64_t word_whole = 0, word_tail = 1, word_partial = 2, word_incidental = 3, word_similar = 100, word_missing = -1;
constexpr std::int64_t distance_per_letter = 200, distance_per_percent = 100;

template <class Holds>
bool any_own_reference(const events::Payment& payment, const Holds& holds) {
    return std::ranges::any_of(events::reference_kinds,
                               [&](const events::ReferenceKind& kind) { return kind.of_one && holds(payment.refs.*kind.text); });
}

// "2042" is the last part of INV-2042, but not of INV-12042.
bool is_last_part(const Needle& needle, std::string_view reference) {
    const std::string spelled = base::spelled(reference);
    if (!spelled.ends_with(needle.text())) return false;
    const std::size_t before = spelled.size() - needle.text().size();
    return before == 0 || !is_digit(spelled[before - 1]);
}

bool is_amount_of(const SearchWord& word, const events::Amount& amount) {
    return !amount.currency.is_instrument() && (word.currency().empty() || word.currency() == amount.currency) &&
           word.minor_amounts().at(static_cast<std::size_t>(amount.currency.minor_digits())) == amount.minor;
}

// Whether the text is the payment's amount, a party's name, or a word of one.
bool is_whole_value(const std::string& text, const events::Payment& payment) {
    const Needle needle(text);
    const auto names = [&](const events::Party& party) {
        return needle.equals(party.name) || std::ranges::count(name_words(party.name), needle.text()) > 0;
    };
    return is_amount_of(SearchWord(text), payment.amount) || names(payment.debtor) || names(payment.creditor);
}

// Whether the text is the end of a party's account, or the last part of a reference.
bool is_tail_value(const std::string& text, const events::Payment& payment) {
    const SearchWord word(text);
    const Needle needle(text);
    const auto ends = [&](const events::Party& party) {
        return !word.account().empty() && account_ends_with(party.account, word.account());
    };
    const auto last_part = [&](const std::string& reference) { return is_last_part(needle, reference); };
    return ends(payment.debtor) || ends(payment.creditor) || (std::ranges::any_of(text, is_digit) && any_own_reference(payment, last_part));
}

bool is_within_reference(const Needle& needle, const events::Payment& payment) {
    return needle.within(payment.idempotency_key) ||
           any_own_reference(payment, [&](const std::string& reference) { return needle.within(reference); });
}

// The result only orders a list, so floating point is precise enough.
std::int64_t amount_distance(const std::string& text, const events::Amount& amount) {
    const double paid = static_cast<double>(amount.minor) / std::pow(10.0, amount.currency.minor_digits());
    double off = 1;
    WrittenAmount written;
    if (Text error; read_written_amount(text, written, error) && written.decimal.digits > 0)
        for (const int scale : {written.decimal.scale, may_be_thousands(written.decimal) ? 0 : written.decimal.scale})
            off = std::min(off, std::abs(paid / (static_cast<double>(written.decimal.digits) / std::pow(10.0, scale)) - 1));
    return std::llround(off * 100 * distance_per_percent);
}

}  // namespace

SearchRanking::SearchRanking(const TypedSearch& search, std::int64_t now_ns, Zone zone)
    : m_references(search.references), m_context{nullptr, now_ns, zone, {}} {
    if (search.free_text && search.words.size() > 1) m_phrase = search.text;
    for (const TypedWord& word : search.words) {
        auto exact = Filter::parse(word.term, Scope::payments);
        auto near = Filter::parse(word.near_term.empty() ? word.term : word.near_term, Scope::payments);
        if (exact) m_words.push_back({word, *exact, near ? *near : *exact});
    }
}

std::int64_t SearchRanking::distance(const Word& word, const Transaction& payment) const {
    using Meaning = TypedWord::Meaning;
    const events::Payment& content = *payment.payment;
    const std::string& text = word.typed.text;
    const Meaning meaning = word.typed.meaning;
    if (word.exact.matches(payment, m_context)) {
        if (meaning == Meaning::currency || meaning == Meaning::days || meaning == Meaning::type || is_whole_value(text, content))
            return word_whole;
        if (is_tail_value(text, content)) return word_tail;
        const Needle needle(text);
        if (needle.within(content.debtor.name) || needle.within(content.creditor.name) || is_within_reference(needle, content))
            return word_partial;
        return word_incidental;  // It is a fee, a remark or a part of an account, for example.
    }
    if (!word.near.matches(payment, m_context)) return word_missing;
    if (meaning == Meaning::amount) return word_similar + amount_distance(text, content.amount);
    if (meaning == Meaning::days) return word_similar + distance_per_letter;
    const NearName heard(text);
    const std::size_t errors = std::min(heard.errors_in(content.debtor.name), heard.errors_in(content.creditor.name));
    return word_similar + distance_per_letter * static_cast<std::int64_t>(errors);
}

Closeness SearchRanking::closeness(const Transaction& payment) const {
    Closeness result;
    if (!payment.payment) return {.ignored = m_words.size()};
    const events::Payment& content = *payment.payment;
    bool continued = false;
    for (const std::string& text : m_references) {
        const Needle needle(text);
        if (any_own_reference(content, [&](const std::string& reference) { return needle.equals(reference); }))
            result.named = Closeness::Named::by_reference;
        else if (needle.equals(content.idempotency_key))
            result.named = std::min(result.named, Closeness::Named::by_key);
        else if (std::ranges::any_of(text, is_digit) && is_within_reference(needle, content) && !is_whole_value(text, content))
            continued = continued || !is_tail_value(text, content);
    }
    if (!m_phrase.empty() && (is_whole_value(m_phrase, content) || is_tail_value(m_phrase, content))) return result;
    result.longer_reference = continued && result.named == Closeness::Named::no;
    for (const Word& word : m_words) {
        const std::int64_t away = distance(word, payment);
        if (away == word_missing)
            ++result.ignored;
        else
            result.distance += away;
    }
    return result;
}

void SearchRanking::sort(std::vector<TransactionPtr>& payments) const {
    std::vector<std::pair<Closeness, TransactionPtr>> ranked;
    for (TransactionPtr& payment : payments) {
        const Closeness rank = closeness(*payment);
        ranked.emplace_back(rank, std::move(payment));
    }
    std::ranges::stable_sort(ranked, [](const auto& a, const auto& b) { return a.first < b.first; });
    std::ranges::transform(ranked, payments.begin(), [](auto& one) { return std::move(one.second); });
}

Differences SearchRanking::differences(std::span<const TransactionPtr> payments) const {
    Differences found;
    for (const Word& word : m_words) {
        bool missing = false, similar = false;
        for (const TransactionPtr& payment : payments) {
            const std::int64_t away = payment->payment ? distance(word, *payment) : word_missing;
            missing = missing || away == word_missing;
            similar = similar || away >= word_similar;
        }
        if (missing || similar) (missing ? found.ignored : found.approximate).push_back(word.typed.text);
    }
    return found;
}

}  // namespace indoubt::view
