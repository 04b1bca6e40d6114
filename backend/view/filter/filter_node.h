// SPDX-License-Identifier: GPL-3.0-or-later
// Inside of the filter language: its fields, its tokens and the parsed tree. Include it only to evaluate a filter.
#pragma once
#include <algorithm>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/account_number.h"
#include "base/text.h"
#include "view/filter/filter.h"
#include "view/filter/search.h"
#include "view/fold/text_match.h"
#include "view/queries/waited.h"
#include "view/fold/written_time.h"

namespace indoubt::view {

enum class FilterField : std::uint8_t {
    state, age, took, node, kind, message, record, vote, amount, currency, held, due, ref, e2e, uetr, file, account, party, bic, reason, is, waiting, by, claimed, at, since, ended, cause, xid,
    protocol, manager, type, follows,
    branch_vote,  // B.vote
    payer_node, payee_node, refusal, rule, verdict, score, label, meta, result, batch,
    status,       // state: in a filter on payments
    words,        // "free text"
    near,         // only in a filter on payments, so that bulk actions and rules cannot use it
};

// What a value may be.
enum class FilterType : std::uint8_t { text, choice, node, duration, amount, currency, number, time };

struct FilterChoice { std::string_view text, description; };

struct FilterFieldInfo {
    FilterField field;
    std::string_view name;
    FilterType type;
    std::string_view usual;        // as completion writes it: "age>"
    std::string_view description;
    std::span<const FilterChoice> own_choices = {};  // for a list's own field; they replace filter_choices()
    bool abbreviated = false;                        // a value selects every choice that it begins
};
const std::vector<FilterFieldInfo>& filter_fields();
// In any case, or by another word that means exactly the same: status, iban. Also of a branch: "B.vote". Null: there is none.
const FilterFieldInfo* find_filter_field(std::string_view name);
// What a word that is no field may have been meant for; empty: nobody knows.
std::string near_filter_field(std::string_view name);

const std::vector<FilterChoice>& filter_choices(FilterField field);  // empty unless type is choice
inline std::span<const FilterChoice> field_choices(const FilterFieldInfo& field) {
    return field.own_choices.empty() ? std::span(filter_choices(field.field)) : field.own_choices;
}

enum class FilterIs : std::uint8_t { stuck, blocked, heuristic, damaged, compensated, kept_commit, kept_rollback, waiting, open, finished, overdue, undelivered, unheard, uncompared, uncorrected, to_approve, to_tell, look_again, reminder, reminder_due, refused, faulted, clearing, drill, watched, mine };

enum class Compare : std::uint8_t { has, less, most, more, least };
std::string_view word(Compare compare);

// A decimal without a currency's idea of minor units: digits x 10^-scale.
struct FilterDecimal {
    std::int64_t digits = 0;
    int scale = 0;
};

struct FilterValue {
    std::string text;                      // as written, without quotes
    Needle needle{""};                     // text fields
    std::string account;                   // account_key of it, of an account
    base::AccountName name;                // of an account; the number is in the spelling of account_key, if it has one
    std::shared_ptr<const SearchWord> search;  // free text; null elsewhere
    bool from_start = false, to_end = false;  // INV-*: from the start; *2042: to the end; both: the whole text
    std::uint64_t bits = 0;                // choice: 1 << index
    NodeId node;
    // Ranges, both ends inclusive; a missing end is open. Durations in ns, times of the clock in ns since 1970 or midnight.
    std::optional<std::int64_t> low, high;
    std::optional<FilterDecimal> low_decimal, high_decimal;
    Currency currency;
    bool quoted = false;                   // text had quotes: a person is meant by the whole name
    bool of_day = false;                   // low and high are of a day
    bool of_year = false;                  // they are of 2000, and mean the latest such day
    bool utc = false;                      // they are UTC: a zone was named; else of whoever reads
    bool clock = false;                    // since:09:15, from that time on; else since:15m, how long ago
    std::shared_ptr<const EndedCause> ended;  // cause: it is over; null: it lasts, or nothing says so
};

struct FilterNode {
    enum class Op : std::uint8_t { everything, all_of, any_of, none_of, term } op = Op::everything;
    std::vector<FilterNodePtr> children;
    FilterField field = FilterField::words;
    Compare compare = Compare::has;
    NodeId branch;
    std::vector<FilterValue> values;
    const FilterFieldInfo* info = nullptr;  // null for free text
    bool exact = false;                     // a text field after "="
};

// The fields of a list that does not hold payments. They take precedence over the usual ones, and an error message offers only them.
using OwnFields = std::span<const FilterFieldInfo>;
enum class OtherFields : std::uint8_t { accepted, rejected, offered };  // offered: `own` only replaces some of them
// For payments, the choices of state: are their statuses, then the states of their last attempts, and then these.
enum class RequestState : std::uint8_t { waiting, started, in_review, refused, withdrawn, was_rejected };
OwnFields fields_of(Scope scope);
base::Result<Filter> parse_filter(std::string_view text, OwnFields own, OtherFields others = OtherFields::accepted, Scope scope = Scope::attempts);

// Whether the filter holds, where `term(node)` says it of each term.
template <class Term>
bool tree_holds(const FilterNode& node, const Term& term) {
    using Op = FilterNode::Op;
    const auto holds = [&term](const FilterNodePtr& child) { return tree_holds(*child, term); };
    switch (node.op) {
        case Op::everything: return true;
        case Op::all_of: return std::all_of(node.children.begin(), node.children.end(), holds);
        case Op::any_of: return std::any_of(node.children.begin(), node.children.end(), holds);
        case Op::none_of: return !holds(node.children.front());
        case Op::term: return term(node);
    }
    return false;
}

// Whether a term of the type choice names that one, by its place in filter_choices().
inline bool names_choice(const FilterNode& term, std::size_t choice) {
    return std::any_of(term.values.begin(), term.values.end(), [choice](const FilterValue& value) { return (value.bits >> choice & 1) != 0; });
}
template <class Enum>
    requires std::is_enum_v<Enum>
bool names_choice(const FilterNode& term, Enum choice) {
    return names_choice(term, static_cast<std::size_t>(choice));
}

constexpr bool is_blank(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; }
constexpr std::size_t digits_at_start(std::string_view text) { return std::min(text.find_first_not_of("0123456789"), text.size()); }
constexpr std::size_t digits_at_end(std::string_view text) { return text.size() - (text.find_last_not_of("0123456789") + 1); }
std::string_view without_blanks(std::string_view text);  // around it

// The text with one sign for each thing: what other keyboards and programs write for a blank, a colon, a comma, a parenthesis, a quotation
// mark or "at least" is replaced outside quotations. Everything else in the language reads this, and tells places in what was written.
struct FilterText {
    std::string text;
    std::vector<std::size_t> written_at;                // of each byte, and of the end
    std::size_t written(std::size_t at) const { return written_at[at < written_at.size() ? at : written_at.size() - 1]; }
    std::size_t place(std::size_t written) const;       // where that stands in `text`
};
FilterText plain_filter(std::string_view written);

struct FilterToken {
    enum class Kind : std::uint8_t { term, quoted, bare, minus, open, close, word_and, word_or, word_not, star } kind = Kind::bare;
    std::size_t from = 0, to = 0;
    std::size_t op_at = 0, value_at = 0;   // term: where the operator and the values begin
    std::string_view name;
    const FilterFieldInfo* field = nullptr;  // term: null when no field has that name
    Compare compare = Compare::has;
    bool negated = false;                  // state!=blocked
    bool exact = false;                    // ref=INV-1
    bool closed = true;                    // quotes
};
std::vector<FilterToken> tokenize_filter(std::string_view plain, OwnFields own = {});

struct FilterPiece { std::size_t from = 0, to = 0; std::string text; bool closed = true; bool quoted = false; };
// Values of a term, split at commas that part values (not those within 1,250.00 or "21 Nov, 09:15"), quotes taken off.
std::vector<FilterPiece> filter_pieces(std::string_view plain, const FilterToken& term);
// Whether a comma between these values could stand within one number.
bool may_be_one_number(const FilterFieldInfo& field, std::string_view before, std::string_view after);
// 1,250 is two amounts or one: whoever writes it finds all three. Nothing when it can be read in one way only.
std::optional<FilterPiece> filter_pieces_as_one(const FilterToken& term, const std::vector<FilterPiece>& pieces);

// How far a value goes on behind a blank: 1000 EUR, 1 min 35 s, 1 250.00, 100 .. 200. `from` is where it begins, `at` where it ended so far.
bool filter_value_goes_on(std::string_view plain, std::size_t from, std::size_t at, std::size_t next, const FilterFieldInfo& field);

// 1250, 1,250.00, 1.250,00, 1'250 or 1 250: digits with whatever parts them.
std::optional<FilterDecimal> read_filter_number(std::string_view text);
std::string decimal_text(const FilterDecimal& decimal);
// 1.250 is one and a quarter in this program, and a thousand in half of Europe.
bool may_be_thousands(const FilterDecimal& decimal);
// "1 min 35 s", "1h30m", "30 seconds", in ns.
std::optional<std::int64_t> read_filter_duration(std::string_view text);
// A code in any case, a sign or a word. Empty: it is none; `why` where it can be several.
Currency read_filter_currency(std::string_view text, Text* why = nullptr);
// An amount with its currency, wherever that stands: 1250 EUR, EUR 1.250,00, 1'250.00. False: `error` says what is wrong with it.
struct WrittenAmount {
    FilterDecimal decimal;
    Currency currency;
};
bool read_written_amount(std::string_view text, WrittenAmount& amount, Text& error);
// Both ends of 100..200, 100 - 200, 1s~30s; the second is missing where it is no range.
std::pair<std::string_view, std::optional<std::string_view>> filter_range(std::string_view text);

// False: `error` says what is wrong with this value.
bool read_filter_value(const FilterFieldInfo& field, Compare compare, const FilterPiece& piece, FilterValue& value, Text& error);

// Makes a text value without a star match only the whole text.
void make_exact(const FilterFieldInfo& field, FilterValue& value);
bool filter_text_matches(const FilterValue& value, std::string_view text);
bool filter_amount_matches(const FilterNode& term, std::int64_t minor, Currency currency);
// A term that asks about a payment; `tx` may be any.
bool term_matches(const FilterNode& term, const Transaction& tx, const FilterContext& context);
// An instant or time of day against `at_ns`.
bool time_matches(const FilterNode& term, std::int64_t at_ns, const FilterContext& context);
// When something happened that such a term of any kind matches: a payment began, or ended. The ranges may overlap.
std::vector<Stretch> times_of(const FilterNode& term, const FilterContext& context);
// At most so long ago, or not before a time of the clock.
bool since_matches(const FilterNode& term, std::int64_t at_ns, const FilterContext& context);

}  // namespace indoubt::view
