// SPDX-License-Identifier: GPL-3.0-or-later
// Splits a filter into words, operators and values.
#include <algorithm>

#include "view/filter/filter_node.h"

namespace indoubt::view {

namespace {

// Letters of every script: a field name in another language then gets an error that lists the fields.
bool name_character(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || is_digit(c) || c == '.' || c == '-' || c == '_' ||
           static_cast<unsigned char>(c) >= 0x80;
}

std::size_t skip_blanks(std::string_view text, std::size_t at) {
    while (at < text.size() && is_blank(text[at])) ++at;
    return at;
}

std::size_t skip_quoted(std::string_view text, std::size_t at, bool& closed) {
    for (++at; at < text.size(); ++at) {
        if (text[at] == '\\' && at + 1 < text.size())
            ++at;
        else if (text[at] == '"')
            return closed = true, at + 1;
    }
    closed = false;
    return at;
}

// Values run to the next blank or parenthesis outside quotes.
std::size_t skip_values(std::string_view text, std::size_t at, bool& closed) {
    while (at < text.size() && !is_blank(text[at]) && text[at] != ')' && text[at] != '(') {
        if (text[at] == '"') {
            at = skip_quoted(text, at, closed);
            if (!closed) return at;
        } else {
            ++at;
        }
    }
    return at;
}

struct FilterOperator {
    std::string_view text;
    Compare compare;
    bool negated = false;

    bool is_exact() const { return compare == Compare::has && !text.starts_with(':'); }
};
// Longer operators come first. Equivalents from other query languages are accepted too.
constexpr FilterOperator filter_operators[] = {
    {":>=", Compare::least}, {":<=", Compare::most},     {":!=", Compare::has, true}, {":>", Compare::more},
    {":<", Compare::less},   {"!=", Compare::has, true}, {"<>", Compare::has, true},  {">=", Compare::least},
    {"=>", Compare::least},  {"<=", Compare::most},      {"=<", Compare::most},       {"==", Compare::has},
    {":", Compare::has},     {"=", Compare::has},        {"<", Compare::less},        {">", Compare::more}};

// A word that is not a field may end in "==", as generated keys do.
const FilterOperator* operator_at(std::string_view text, std::size_t at, bool known) {
    for (const FilterOperator& one : filter_operators) {
        if (!text.substr(at).starts_with(one.text)) continue;
        const std::size_t value = at + one.text.size();
        return known || one.text.front() != '=' || (value < text.size() && !is_blank(text[value])) ? &one : nullptr;
    }
    return nullptr;
}

struct TermHead {
    const FilterFieldInfo* field = nullptr;
    std::size_t name_to = 0, op_at = 0;
    const FilterOperator* op = nullptr;  // null if this is not a term with a field
};

TermHead head_at(std::string_view text, std::size_t at, OwnFields own) {
    TermHead head;
    head.name_to = at;
    while (head.name_to < text.size() && name_character(text[head.name_to])) ++head.name_to;
    if (head.name_to == at) return head;
    const std::string_view name = text.substr(at, head.name_to - at);
    const FilterFieldInfo* usual = find_filter_field(name);
    auto found = std::ranges::find_if(own, [&](const FilterFieldInfo& field) { return same_but_for_case(field.name, name); });
    if (found == own.end() && usual) found = std::ranges::find(own, usual->name, &FilterFieldInfo::name);  // by an alias, such as status
    head.field = found != own.end() ? &*found : usual;
    head.op_at = head.field ? skip_blanks(text, head.name_to) : head.name_to;
    head.op = operator_at(text, head.op_at, head.field != nullptr);
    return head;
}

// Whether the text after a space is a value, and not another term or a word that joins terms.
bool begins_value(std::string_view text, std::size_t at, OwnFields own) {
    if (at == text.size() || text[at] == '(' || text[at] == ')' || text[at] == ',') return false;
    if (text[at] == '-' && !(at + 1 < text.size() && is_digit(text[at + 1]))) return false;
    if (const TermHead head = head_at(text, at, own); head.op && head.field) return false;
    std::size_t to = at;
    while (to < text.size() && !is_blank(text[to]) && text[to] != ')') ++to;
    const std::string word = lower(text.substr(at, to - at));
    return word != "and" && word != "or" && word != "not";
}

std::size_t skip_term(std::string_view text, FilterToken& token, OwnFields own) {
    std::size_t from = skip_blanks(text, token.value_at);
    if (from == text.size() || begins_value(text, from, own)) token.value_at = from;
    std::size_t at = skip_values(text, token.value_at, token.closed);
    while (token.field && token.closed && at > token.value_at) {
        const std::size_t next = skip_blanks(text, at);
        if (next == at || next == text.size()) break;
        const bool listed = (text[at - 1] == ',' && begins_value(text, next, own)) || (text[next] == ',' && next + 1 < text.size());
        if (!listed && !filter_value_goes_on(text, token.value_at, at, next, *token.field)) break;
        at = skip_values(text, next, token.closed);
    }
    return at;
}

FilterToken::Kind kind_of(const std::string& word) {
    using Token = FilterToken::Kind;
    if (word == "and" || word == "&&" || word == "&") return Token::word_and;
    if (word == "or" || word == "||" || word == "|") return Token::word_or;
    if (word == "not" || word == "!") return Token::word_not;
    return word == "*" ? Token::star : Token::bare;
}

}  // namespace

std::vector<FilterToken> tokenize_filter(std::string_view text, OwnFields own) {
    using Kind = FilterToken::Kind;
    std::vector<FilterToken> tokens;
    for (std::size_t at = 0; at < text.size();) {
        if (is_blank(text[at])) {
            ++at;
            continue;
        }
        FilterToken token;
        token.from = at;
        const bool fresh = at == 0 || is_blank(text[at - 1]) || text[at - 1] == '(' || text[at - 1] == '-' || text[at - 1] == '!';
        const bool followed = at + 1 < text.size() && !is_blank(text[at + 1]) && text[at + 1] != ')';
        if (text[at] == '(' || text[at] == ')') {
            token.kind = text[at] == '(' ? Kind::open : Kind::close;
            ++at;
        } else if ((text[at] == '-' || text[at] == '!') && fresh && followed) {
            token.kind = Kind::minus;
            ++at;
        } else if (text[at] == '"') {
            token.kind = Kind::quoted;
            token.value_at = at;
            at = skip_quoted(text, at, token.closed);
        } else if (const TermHead head = head_at(text, at, own); head.op) {
            token.kind = Kind::term;
            token.name = text.substr(at, head.name_to - at);
            token.field = head.field;
            token.op_at = head.op_at;
            token.value_at = head.op_at + head.op->text.size();
            token.compare = head.op->compare;
            token.negated = head.op->negated;
            token.exact = head.op->is_exact();
            at = skip_term(text, token, own);
        } else {
            while (at < text.size() && !is_blank(text[at]) && text[at] != '(' && text[at] != ')' && text[at] != '"') ++at;
            token.kind = kind_of(lower(text.substr(token.from, at - token.from)));
        }
        token.to = at;
        tokens.push_back(token);
    }
    return tokens;
}

namespace {

// Whether the comma must be part of one number and cannot separate two values.
bool is_one(const FilterToken& term, std::string_view before, std::string_view after) {
    if (!may_be_one_number(*term.field, before, after)) return false;
    if (term.compare != Compare::has) return true;  // a comparison takes only one value
    const std::size_t behind = digits_at_start(after);
    const bool decimals = behind + 1 < after.size() && after[behind] == '.' && is_digit(after[behind + 1]);
    if (behind == 3) return after.front() == '0' || (decimals && before.find('.') == before.npos) || before.find(',') != before.npos;
    return after.front() == '0' || before == "0" || before.find('.') != before.npos;
}

// "21 Nov, 09:15": the comma is a part of the time.
bool ends_in_date(std::string_view text) {
    if (text.ends_with("\u65e5")) return true;
    const std::string_view last = text.substr(text.rfind(' ') + 1);
    const std::string_view rest = text.substr(0, text.size() - last.size() - (last.size() < text.size()));
    return !rest.empty() &&
           (is_month(last) || (last.size() == 4 && digits_at_start(last) == 4 && is_month(rest.substr(rest.rfind(' ') + 1))));
}

bool parts(const FilterToken& term, std::string_view before, std::string_view after) {
    if (!term.field) return true;
    if (term.field->type == FilterType::time || term.field->field == FilterField::since)
        return !(after.starts_with(" ") && ends_in_date(before.substr(before.rfind("..") == before.npos ? 0 : before.rfind("..") + 2)));
    return !is_one(term, before, after);
}

}  // namespace

bool may_be_one_number(const FilterFieldInfo& field, std::string_view before, std::string_view after) {
    const std::size_t ahead = digits_at_end(before), behind = digits_at_start(after);
    if (ahead == 0) return false;
    if (field.type == FilterType::amount && (behind == 1 || behind == 2)) return true;  // decimals
    return (field.type == FilterType::amount || field.type == FilterType::number) && behind == 3 && ahead <= 3;
}

std::vector<FilterPiece> filter_pieces(std::string_view text, const FilterToken& term) {
    std::vector<FilterPiece> pieces;
    FilterPiece piece;
    const std::size_t to = term.to;
    std::size_t kept = 0;  // of the value: up to here blanks at its end were quoted
    bool quoted = false;
    const auto begin = [&](std::size_t at) {
        piece = {};
        kept = 0;
        piece.from = std::min(skip_blanks(text, at), to);
    };
    const auto end = [&](std::size_t at) {
        while (piece.text.size() > kept && is_blank(piece.text.back())) piece.text.pop_back();
        piece.to = at;
        while (piece.to > piece.from && is_blank(text[piece.to - 1])) --piece.to;
        piece.closed = !quoted;
        pieces.push_back(piece);
    };
    begin(term.value_at);
    for (std::size_t at = piece.from; at < to; ++at) {
        if (text[at] == ',' && !quoted && parts(term, piece.text, text.substr(at + 1, to - at - 1))) {
            end(at);
            begin(at + 1);
            at = piece.from - 1;
        } else if (text[at] == '"') {
            quoted = !quoted;
            piece.quoted = true;
            kept = piece.text.size();
        } else if (text[at] == '\\' && quoted && at + 1 < to) {
            piece.text += text[++at];
        } else {
            piece.text += text[at];
        }
    }
    end(to);
    return pieces;
}

std::optional<FilterPiece> filter_pieces_as_one(const FilterToken& term, const std::vector<FilterPiece>& pieces) {
    if (!term.field || term.compare != Compare::has || pieces.size() < 2) return std::nullopt;
    FilterPiece one{pieces.front().from, pieces.back().to, pieces.front().text, true};
    for (std::size_t i = 1; i < pieces.size(); ++i) {
        const std::string& after = pieces[i].text;
        const bool thousands = digits_at_start(after) == 3, last = pieces.size() == 2;
        const bool quoted = pieces[i].to - pieces[i].from != after.size();
        if (quoted || pieces[i].from != pieces[i - 1].to + 1 || !may_be_one_number(*term.field, one.text, after) || (!thousands && !last) ||
            after.find("..") != after.npos)
            return std::nullopt;
        one.text += "," + after;
    }
    return one;
}

static std::string with_value_replaced(std::string_view written, FilterField field, std::string_view value,
                                       const std::string& replacement) {
    const FilterText plain = plain_filter(written);
    const std::string_view text = plain.text;
    std::string out;
    std::size_t reported = 0;
    for (const FilterToken& token : tokenize_filter(text)) {
        if (!token.field || token.field->field != field || !token.closed) continue;
        for (const FilterPiece& piece : filter_pieces(text, token)) {
            if (lower(piece.text) != value) continue;
            out += std::string(text.substr(reported, piece.from - reported)) + replacement;
            reported = piece.to;
        }
    }
    return reported == 0 ? std::string(written) : out + std::string(text.substr(reported));
}

std::string filter_naming(std::string_view written, std::string_view actor) {
    if (actor.empty() || actor.find('"') != actor.npos || !Filter::parse(written, Scope::actions))
        return std::string(written);  // an error is at its place
    return with_value_replaced(written, FilterField::claimed, "me", '"' + std::string(actor) + '"');
}

std::string migrated_filter(std::string_view stored) {
    const std::string text = plain_filter(stored).text;
    std::string contains;
    std::size_t copied = 0;
    for (const FilterToken& token : tokenize_filter(text)) {
        if (!token.exact || !token.field || token.field->type != FilterType::text) continue;
        contains += text.substr(copied, token.op_at - copied) + (token.negated ? ":!=" : ":");
        copied = token.value_at;
    }
    return with_value_replaced(copied == 0 ? std::string(stored) : contains + text.substr(copied), FilterField::is, "rejected", "refused");
}

std::string filter_of_names(std::string_view lines) {
    std::string references, xids;
    for (const std::string_view line : split_at(lines, '\n')) {
        const std::string_view name = without_blanks(line);
        if (name.empty()) continue;
        const bool is_xid = Xid::parse(name).ok() || (name.contains("..") && !name.starts_with('.') && !name.ends_with('.') &&
                                                      name.find_first_not_of("0123456789abcdef.") == std::string_view::npos);
        std::string& list = is_xid ? xids : references;
        list += list.empty() ? "\"" : ",\"";
        for (const char c : name) (list += c == '"' || c == '\\' ? "\\" : "") += c;
        list += '"';
    }
    return base::join({references.empty() ? "" : "ref=" + references, xids.empty() ? "" : "xid:" + xids}, " or ");
}

}  // namespace indoubt::view
