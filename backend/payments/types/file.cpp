// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/types/file.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "base/limits.h"
#include "base/nearest.h"
#include "base/shown_text.h"
#include "base/spelling.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "base/written_amount.h"
#include "payments/types/bank_books.h"

namespace indoubt::types {

namespace {

using events::LegKind;
using Of = Place::Of;
using Is = Share::Is;

constexpr int part_digits = 4;  // decimals of a percentage
constexpr std::size_t name_bytes_max = 35;
constexpr std::array<std::pair<std::string_view, Of>, 4> people{
    {{"payer", Of::payer}, {"payee", Of::payee}, {"payer.bank", Of::payer_bank}, {"payee.bank", Of::payee_bank}}};
constexpr std::array<std::pair<std::string_view, Is>, 3> shares{{{"amount", Is::amount}, {"left", Is::left}, {"rest", Is::rest}}};

// Characters that editors, web pages and Chinese keyboards substitute for the file's punctuation.
constexpr std::array<std::pair<std::string_view, char>, 11> other_signs{{{"\ufeff", ' '},
                                                                         {"\u00a0", ' '},
                                                                         {"\u2009", ' '},
                                                                         {"\u202f", ' '},
                                                                         {"\u3000", ' '},
                                                                         {"\u2028", '\n'},
                                                                         {"\uff1b", ';'},
                                                                         {"\uff1a", ':'},
                                                                         {"\uff05", '%'},
                                                                         {"\uff0c", ','},
                                                                         {"\uff03", '#'}}};

std::string plain_signs(std::string_view text) {
    std::string plain;
    plain.reserve(text.size());
    while (!text.empty()) {
        const auto* other =
            std::find_if(other_signs.begin(), other_signs.end(), [&](const auto& one) { return text.starts_with(one.first); });
        if (other != other_signs.end()) {
            plain += other->second;
            text.remove_prefix(other->first.size());
            continue;
        }
        if (text.starts_with("\r\n")) text.remove_prefix(1);
        plain += text.front() == '\r' ? '\n' : text.front() == '\t' ? ' ' : text.front();
        text.remove_prefix(1);
    }
    return plain;
}

std::vector<std::string> split(std::string_view text, std::string_view signs) { return base::owned(base::words_in(text, signs)); }

// Only the command line loads a file of types, so these errors are not translated.
base::Error bad_types(const std::string& why) { return base::invalid_argument(base::verbatim(why)); }

std::string in_quotes(std::string_view text) { return "\"" + std::string(text) + "\""; }

bool is_name(std::string_view text) {  // in any script
    const auto letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || (c & 0x80) != 0; };
    return !text.empty() && text.size() <= name_bytes_max && text.front() != '-' && std::ranges::all_of(text, letter) &&
           !base::steers_screen(text);
}

base::Result<LegKind> read_kind(const std::string& word) {
    std::vector<std::string> known;
    for (int number = 1; number <= events::leg_kinds; ++number) {
        const auto kind = static_cast<LegKind>(number);
        if (events::word(kind) == base::spelled(word)) return kind;
        known.emplace_back(events::word(kind));
    }
    const std::string near = base::nearest(base::spelled(word), known);
    return bad_types(in_quotes(word) + " is not a kind of leg" + (near.empty() ? "" : " (did you mean " + near + "?)") +
                     "; use debit, credit, fee, check, own-out or own-in");
}

base::Result<Place> read_place(const std::string& word) {
    const std::size_t slash = word.find('/');
    const std::string whose = word.substr(0, slash), spelled = base::spelled(whose);
    const auto* person = std::find_if(people.begin(), people.end(), [&](const auto& one) { return one.first == spelled; });
    const bool at_bank = person != people.end() && (person->second == Of::payer_bank || person->second == Of::payee_bank);
    if (slash == word.npos) {
        if (person != people.end() && !at_bank) return Place{person->second, {}, {}};
        return bad_types(in_quotes(word) + " is not an account; use payer, payee or a bank's account such as payer.bank/fees or C/fees");
    }
    const std::string own = word.substr(slash + 1);
    if (own.empty() || own.find('/') != own.npos || own.size() > name_bytes_max)
        return bad_types(in_quotes(word) + " is not a bank's account (example: payer.bank/fees)");
    if (is_for_settlement(own))
        return bad_types(in_quotes(word) + " is reserved for settlement; use another account, such as payer.bank/fees");
    if (at_bank) return Place{person->second, {}, own};
    if (person != people.end())
        return bad_types(in_quotes(word) + " is invalid because only a bank has named accounts; use " + whose + ".bank/" + own);
    const auto node = base::NodeId::parse(whose);
    if (!node) return bad_types(in_quotes(word) + ": " + node.error().message.english());
    return Place{Of::named, *node, own};
}

// Accepts "0.2" and "0,2". A share cannot exceed 100 %, so a comma is never a thousands separator.
base::Result<Share> read_part(const std::string& number, const std::string& written) {
    std::int64_t value = 0;
    int decimals = -1;
    for (const char c : number) {
        if ((c == '.' || c == ',') && decimals < 0) {
            decimals = 0;
            continue;
        }
        if (c < '0' || c > '9' || value > whole_part || decimals == part_digits)
            return bad_types(in_quotes(written) + " is not a valid percentage (example: 0.2%, with at most 4 decimals)");
        value = value * 10 + (c - '0');
        if (decimals >= 0) ++decimals;
    }
    for (int i = std::max(decimals, 0); i < part_digits; ++i) value *= 10;
    if (number.empty() || value <= 0 || value > whole_part) return bad_types(in_quotes(written) + " is not a percentage between 0 and 100");
    return Share{Is::part, value, {}};
}

base::Result<Share> read_share(const std::string& written) {
    const std::string spelled = base::spelled(written);
    for (const auto& [word, is] : shares)
        if (word == spelled) return Share{is, 0, {}};
    if (written.ends_with('%')) return read_part(written.substr(0, written.size() - 1), written);
    const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
    const auto from = std::find_if(written.begin(), written.end(), is_letter);
    const auto to = std::find_if_not(from, written.end(), is_letter);
    if (to - from == 3 && (from == written.begin() || to == written.end()) && written.size() > 3) {
        const auto currency = base::Currency::parse(base::upper(std::string(from, to)));
        if (!currency) return currency.error();
        const auto amount =
            base::typed_amount(from == written.begin() ? std::string(to, written.end()) : std::string(written.begin(), from), *currency);
        if (!amount) return amount.error();
        if (amount->minor <= 0) return bad_types(in_quotes(written) + " must be greater than zero");
        return Share{Is::fixed, amount->minor, *currency};
    }
    return bad_types(in_quotes(written) +
                     " is not an amount; use amount, left, rest, a percentage such as 0.2% or a fixed amount such as 0.25EUR");
}

base::Result<LegRule> read_leg(const std::string& text) {
    const auto words = split(text, " ");
    if (words.size() < 3) {
        const std::string leg = words.empty() ? std::string("a leg") : in_quotes(text.substr(text.find_first_not_of(' ')));
        return bad_types(leg + " is incomplete: a leg consists of a kind, an account and an amount, such as \"debit payer amount\"");
    }
    auto kind = read_kind(words[0]);
    if (!kind) return kind.error();
    auto place = read_place(words[1]);
    if (!place) return place.error();
    std::string rest;  // "0.25 EUR" is one amount
    for (std::size_t i = 2; i < words.size(); ++i) rest += words[i];
    auto share = read_share(rest);
    if (!share) return share.error();
    return LegRule{*kind, std::move(place).value(), *share};
}

// Whether the legs sum to zero whatever the amount is.
base::Result<> balances(const Type& type) {
    using Part = std::pair<Is, std::uint32_t>;  // with the currency of a fixed sum
    std::map<Part, std::int64_t> sums;
    int rests = 0;
    bool takes = false, gives = false, checks = false;
    for (const LegRule& leg : type.legs) {
        if (leg.share.is == Is::left && type.begins())
            return bad_types("\"left\" is only valid in a follow-up type, which begins with \"after\"");
        takes = takes || leg.kind == LegKind::debit;
        gives = gives || events::gives(leg.kind);
        checks = checks || leg.kind == LegKind::check;
        if (leg.kind == LegKind::check) continue;
        if (leg.share.is == Is::rest) ++rests;
        const std::int64_t weight = leg.share.is == Is::part || leg.share.is == Is::fixed ? leg.share.value : 1;
        sums[{leg.share.is, leg.share.currency.packed()}] += events::takes(leg.kind) ? -weight : weight;
    }
    if (!takes) return bad_types(checks && !gives ? "a type needs a debit and a credit" : "a type needs a debit");
    if (!gives) return bad_types("a type needs a credit or a fee");
    if (rests > 1) return bad_types("only one leg can use \"rest\"");
    const bool zero = std::ranges::all_of(sums, [](const auto& one) { return one.second == 0; });
    if (rests == 0 && !zero) return bad_types("the legs do not sum to zero; use \"rest\" as the amount of one leg");
    return base::Ok{};
}

// Parses a line such as "card-capture after card-authorise: debit ...", without its comment.
base::Result<Type> read_type(const std::string& line) {
    Type type;
    const std::size_t name_from = line.find_first_not_of(' '), name_to = std::min(line.find_first_of(" :", name_from), line.size());
    const std::string name = line.substr(name_from, name_to - name_from);
    type.name = type_name(name);
    if (!is_name(type.name) || type.name == any_type || type.name == "after")
        return bad_types(in_quotes(name) + " is not a valid type name; use letters, digits and hyphens, at most 35 bytes");
    if (is_settlement_type(type.name)) return bad_types(in_quotes(name) + " is reserved for interbank settlement; choose another name");
    std::string legs = line.substr(name_to);
    const auto first = split(legs, " :");
    if (!first.empty() && base::spelled(first.front()) == "after") {
        const std::size_t colon = legs.find(':');
        if (colon == legs.npos) return bad_types("expected a colon at the end of the \"after\" list");
        const auto before = split(std::string_view(legs).substr(0, colon), " ,");
        for (std::size_t i = 1; i < before.size(); ++i) type.after.push_back(type_name(before[i]));
        if (type.after.empty()) return bad_types("\"after\" needs a type, as in \"after card-authorise:\"");
        legs.erase(0, colon + 1);
    } else if (const std::size_t colon = legs.find_first_not_of(' '); colon != legs.npos && legs[colon] == ':') {
        legs.erase(0, colon + 1);
    }
    for (const std::string& text : split(legs, ";")) {
        if (text.find_first_not_of(' ') == text.npos) continue;  // after the last leg
        auto leg = read_leg(text);
        if (!leg) return leg.error();
        type.legs.push_back(std::move(leg).value());
    }
    if (type.legs.size() > static_cast<std::size_t>(base::limits::legs_max))
        return bad_types("a payment has at most " + std::to_string(base::limits::legs_max) + " legs");
    if (auto sum = balances(type); !sum) return sum.error();
    return type;
}

std::string text_of(const Place& place) {
    if (place.of == Of::named) return place.node.name() + "/" + place.own;
    const auto* person = std::find_if(people.begin(), people.end(), [&](const auto& one) { return one.second == place.of; });
    return std::string(person->first) + (place.own.empty() ? "" : "/" + place.own);
}

std::string text_of(const Share& share) {
    if (share.is == Is::fixed) return base::decimal_text(share.value, share.currency.minor_digits()) + share.currency.code();
    if (share.is != Is::part)
        return std::string(std::find_if(shares.begin(), shares.end(), [&](const auto& one) { return one.second == share.is; })->first);
    std::string number = base::decimal_text(share.value, part_digits);
    number.erase(number.find_last_not_of('0') + 1);
    if (number.ends_with('.')) number.pop_back();
    return number + "%";
}

}  // namespace

base::Result<Book> read_types(std::string_view text, const Book& known) {
    if (text.size() > file_bytes_max)
        return bad_types("a types file is limited to 64 KiB; this one has " + std::to_string(text.size()) + " bytes");
    if (!base::valid_utf8(text)) return bad_types("the file is not valid UTF-8; save it as UTF-8");
    Book book;
    std::vector<std::size_t> lines;
    const auto at = [](std::size_t line, const std::string& why) { return bad_types("line " + std::to_string(line) + ": " + why); };
    std::size_t number = 0;
    const std::string plain = plain_signs(text);
    for (const std::string_view whole : base::split_at(plain, '\n')) {
        ++number;
        const std::string line(whole.substr(0, whole.find('#')));
        if (line.find_first_not_of(' ') == line.npos) continue;
        auto type = read_type(line);
        if (!type) return at(number, type.error().message.english());
        if (book.find(type->name)) return at(number, "the type " + in_quotes(type->name) + " is already defined");
        if (book.types.size() == types_max) return at(number, "there are more than " + std::to_string(types_max) + " types");
        book.types.push_back(std::move(type).value());
        lines.push_back(number);
    }
    if (book.types.empty()) return bad_types("the file defines no types; see `indoubtctl type list` for the syntax");
    for (std::size_t i = 0; i < book.types.size(); ++i)
        for (const std::string& before : book.types[i].after) {
            if (before == any_type || book.find(before) || known.find(before)) continue;
            std::vector<std::string> names;
            for (const Book* one : {&std::as_const(book), &known})
                for (const Type& type : one->types) names.push_back(type.name);
            const std::string near = base::nearest(before, names);
            return at(lines[i],
                      "unknown type " + in_quotes(before) + " in \"after\"" + (near.empty() ? "" : "; did you mean " + near + "?"));
        }
    return book;
}

std::string written(const Type& type) {
    std::string line = type.name;
    if (!type.after.empty()) {
        line += " after";
        for (const std::string& before : type.after) line += " " + before;
        line += ":";
    }
    for (const LegRule& leg : type.legs)
        line += (&leg == type.legs.data() ? " " : "; ") + std::string(events::word(leg.kind)) + " " + text_of(leg.place) + " " +
                text_of(leg.share);
    return line;
}

}  // namespace indoubt::types
