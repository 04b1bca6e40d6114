// SPDX-License-Identifier: GPL-3.0-or-later
// Grammar of the filter language: or binds weaker than and, and weaker than not.
#include <algorithm>

#include "base/strings.h"
#include "base/text.h"
#include "view/filter/filter_node.h"

namespace indoubt::view {

namespace {

bool is_operator(std::string_view word) { return word.find_first_not_of("<>=!:") == std::string_view::npos; }

const FilterFieldInfo& status_field() { return *std::ranges::find(fields_of(Scope::payments), FilterField::status, &FilterFieldInfo::field); }

// An attempt has a status too, so its state accepts every status that is not reserved for requests: state:stuck, state:paid.
const FilterFieldInfo& field_for_values(const FilterFieldInfo& field, const std::vector<FilterPiece>& pieces) {
    if (field.field != FilterField::state) return field;
    const FilterFieldInfo& status = status_field();
    constexpr std::uint64_t of_attempts = (std::uint64_t{1} << payment_statuses) - (std::uint64_t{1} << (static_cast<int>(PaymentStatus::in_progress) - 1));
    const auto is_status = [&](const FilterPiece& piece) {
        FilterValue value;
        Text why;
        return !piece.text.empty() && read_filter_value(status, Compare::has, piece, value, why) && (value.bits & of_attempts) != 0;
    };
    return std::ranges::any_of(pieces, is_status) ? status : field;
}

constexpr int depth_max = 64;

class Parser {
  public:
    Parser(std::string_view text, OwnFields own, OtherFields others, Scope scope, FilterError& error) : m_text(text), m_own(own), m_others(others), m_scope(scope), m_tokens(tokenize_filter(text, own)), m_error(error) {}

    FilterNodePtr run() {
        if (m_tokens.empty()) return nullptr;
        auto root = alternatives(0);
        if (m_failed) return nullptr;
        if (m_next < m_tokens.size()) return fail(m_tokens[m_next], msg("unmatched ')'"));
        return root;
    }
    bool failed() const { return m_failed; }

  private:
    using Kind = FilterToken::Kind;
    bool at(Kind kind) const { return m_next < m_tokens.size() && m_tokens[m_next].kind == kind; }

    FilterNodePtr fail(std::size_t from, std::size_t to, Text message) {
        if (!m_failed) m_error = {from, std::max<std::size_t>(to - from, 1), std::move(message)};
        m_failed = true;
        return nullptr;
    }
    FilterNodePtr fail(const FilterToken& token, Text message) { return fail(token.from, token.to, std::move(message)); }

    static FilterNodePtr joined(FilterNode::Op op, std::vector<FilterNodePtr> children) {
        if (children.size() == 1) return children.front();
        auto node = std::make_shared<FilterNode>();
        node->op = op;
        for (auto& child : children) {  // (a b) c is a b c
            if (child->op == op) node->children.insert(node->children.end(), child->children.begin(), child->children.end());
            else node->children.push_back(std::move(child));
        }
        return node;
    }

    FilterNodePtr alternatives(int depth) {
        std::vector<FilterNodePtr> parts;
        do {
            parts.push_back(conjunction(depth));
            if (m_failed) return nullptr;
        } while (at(Kind::word_or) && ++m_next);
        return joined(FilterNode::Op::any_of, std::move(parts));
    }

    FilterNodePtr conjunction(int depth) {
        std::vector<FilterNodePtr> parts;
        while (true) {
            parts.push_back(negation(depth));
            if (m_failed) return nullptr;
            if (at(Kind::word_and)) {
                ++m_next;
                continue;
            }
            if (m_next == m_tokens.size() || at(Kind::close) || at(Kind::word_or)) break;
        }
        return joined(FilterNode::Op::all_of, std::move(parts));
    }

    FilterNodePtr negation(int depth) {
        if (depth > depth_max) return fail(m_tokens[std::min(m_next, m_tokens.size() - 1)], msg("too deeply nested"));
        if (at(Kind::word_not) || at(Kind::minus)) {
            ++m_next;
            auto inner = negation(depth + 1);
            return m_failed ? nullptr : negated(std::move(inner));
        }
        if (at(Kind::open)) {
            const FilterToken open = m_tokens[m_next++];
            if (at(Kind::close)) return fail(open.from, m_tokens[m_next].to, msg("empty parentheses"));
            auto inner = alternatives(depth + 1);
            if (m_failed) return nullptr;
            if (!at(Kind::close)) return fail(open, msg("unmatched '('"));
            ++m_next;
            return inner;
        }
        return term();
    }

    FilterNodePtr term() {
        if (m_next == m_tokens.size()) return fail(m_text.size(), m_text.size(), msg("a term is missing here"));
        const FilterToken token = m_tokens[m_next++];
        auto node = std::make_shared<FilterNode>();
        node->op = FilterNode::Op::term;
        switch (token.kind) {
            case Kind::star: node->op = FilterNode::Op::everything; return node;
            case Kind::quoted:
            case Kind::bare: {
                if (!token.closed) return fail(token, msg("missing closing quote"));
                const auto pieces = token.kind == Kind::quoted ? filter_pieces(m_text, token) : std::vector<FilterPiece>{};
                FilterValue value;
                value.text = token.kind == Kind::quoted ? pieces.front().text : std::string(m_text.substr(token.from, token.to - token.from));
                if (value.text.empty()) return fail(token, msg("empty quotes"));
                if (token.kind == Kind::bare && is_operator(value.text)) return fail(token, msg("a field is missing before \"%1\", as in amount>100", value.text));
                value.needle = Needle(value.text);
                value.search = std::make_shared<const SearchWord>(value.text, false);
                node->field = FilterField::words;
                node->values.push_back(std::move(value));
                return node;
            }
            case Kind::term: return field_term(token, node);
            case Kind::close: return fail(token, msg("a term is missing before ')'"));
            default: return fail(token, msg("a term is missing before \"%1\"", m_text.substr(token.from, token.to - token.from)));
        }
    }

    // What is said of a field that does not exist.
    Text no_field(const FilterToken& token) const {
        const bool usual = m_own.empty() || m_others == OtherFields::offered;
        const std::string written(token.name), near = usual ? near_filter_field(written) : std::string();
        const std::string fields = base::join(usual ? OwnFields(filter_fields()) : m_own, ", ", &FilterFieldInfo::name);
        if (!written.empty() && is_digit(written.front()) && read_time(m_text.substr(token.from, token.to - token.from)))
            return msg("a time needs a field: %1", "at:" + std::string(m_text.substr(token.from, token.to - token.from)));
        if (near.empty()) return msg("unknown field \"%1\"; the fields are %2", written, fields);
        return msg("unknown field \"%1\"; did you mean %2? The fields are %3", written, near, fields);
    }

    FilterNodePtr field_term(const FilterToken& token, const std::shared_ptr<FilterNode>& node) {
        if (const auto dot = token.name.find('.'); dot != std::string_view::npos && (token.field ? token.field->field == FilterField::branch_vote : m_own.empty())) {
            const auto branch = NodeId::parse(token.name.substr(0, dot));
            if (!branch) return fail(token.from, token.from + dot, branch.error().message);
            if (!token.field) return fail(token.from + dot + 1, token.op_at, msg("the only field of a branch is vote, as in %1", branch->name() + ".vote:no"));
            node->branch = *branch;
        }
        const auto is_own = [&](const FilterFieldInfo& own) { return &own == token.field; };
        if (!token.field || (m_others == OtherFields::rejected && std::ranges::none_of(m_own, is_own))) return fail(token.from, token.op_at, no_field(token));
        if (!token.closed) return fail(token.value_at, token.to, msg("missing closing quote"));
        const auto pieces = filter_pieces(m_text, token);
        const FilterFieldInfo& field = m_own.empty() ? field_for_values(*token.field, pieces) : *token.field;
        node->field = field.field;
        node->info = &field;
        node->compare = token.compare;
        node->exact = token.exact && field.type == FilterType::text;
        std::vector<FilterNodePtr> terms;
        for (FilterPiece piece : pieces) {
            if (piece.text.empty() && token.to < m_text.size() && m_text[token.to] == '(')
                return fail(token.to, token.to + 1, msg("separate multiple values with commas, without parentheses"));
            if (piece.text.empty()) return fail(piece.from, piece.to, msg("a value is missing after %1", m_text.substr(token.from, token.value_at - token.from)));
            FilterNode* const term = same_but_for_case(piece.text, "rejected") ? rejected_term(*node, piece, terms) : node.get();
            if (!term) return nullptr;
            FilterValue value;
            Text why;
            if (!read_filter_value(*term->info, token.compare, piece, value, why)) return fail(piece.from, piece.to, why);
            if (term->exact) make_exact(field, value);
            term->values.push_back(std::move(value));
        }
        if (const auto one = filter_pieces_as_one(token, pieces)) {
            FilterValue value;
            Text why;
            if (read_filter_value(field, token.compare, *one, value, why)) node->values.push_back(std::move(value));
        }
        if (!node->values.empty() || terms.empty()) terms.insert(terms.begin(), node);
        const FilterNodePtr any = joined(FilterNode::Op::any_of, std::move(terms));
        return token.negated ? negated(any) : any;
    }

    // The term that takes the value "rejected". For payments, is:rejected is state:rejected, which is added to `terms`. In the audit log it
    // is a rejected action. No attempt is rejected, so an error points to is:refused.
    FilterNode* rejected_term(FilterNode& term, FilterPiece& piece, std::vector<FilterNodePtr>& terms) {
        const bool is_flag = term.field == FilterField::is && term.info->own_choices.empty();
        const bool is_state = term.field == FilterField::state && term.info->own_choices.empty();
        if (!is_flag && !is_state) return &term;
        if (is_flag && m_scope == Scope::actions) {
            piece.text = "refused";
            return &term;
        }
        if (m_scope != Scope::payments) {
            fail(piece.from, piece.to, msg("a rejected payment has no attempt, so only a list of payments can show it; for aborted attempts, use is:refused"));
            return nullptr;
        }
        const auto state = std::make_shared<FilterNode>(FilterNode{FilterNode::Op::term, {}, FilterField::status, term.compare, {}, {}, &status_field()});
        terms.push_back(state);
        return state.get();
    }

    static FilterNodePtr negated(FilterNodePtr inner) {
        if (inner->op == FilterNode::Op::none_of) return inner->children.front();
        auto node = std::make_shared<FilterNode>();
        node->op = FilterNode::Op::none_of;
        node->children = {std::move(inner)};
        return node;
    }

    std::string_view m_text;
    OwnFields m_own;
    OtherFields m_others;
    Scope m_scope;
    std::vector<FilterToken> m_tokens;
    FilterError& m_error;
    std::size_t m_next = 0;
    bool m_failed = false;
};

bool plain(const std::string& value, bool of_field) {
    if (value.empty() || value.front() == '\'' || is_operator(value.substr(0, 1))) return false;
    for (char c : value)
        if (is_blank(c) || c == '"' || c == ',' || c == '(' || c == ')' || c == '\\') return false;
    if (plain_filter(value).text != value) return false;  // it would be read as another sign
    if (of_field) return true;
    const auto tokens = tokenize_filter(value);
    return tokens.size() == 1 && tokens[0].kind == FilterToken::Kind::bare;
}

std::string written(const std::string& value, bool of_field, bool always_quoted = false) {
    if (!always_quoted && plain(value, of_field)) return value;
    std::string text = "\"";
    for (char c : value) {
        if (c == '"' || c == '\\') text += '\\';
        text += c;
    }
    return text + "\"";
}

std::string text_of(const FilterNode& node, int binding) {
    using Op = FilterNode::Op;
    switch (node.op) {
        case Op::everything: return "*";
        case Op::none_of: return "not " + text_of(*node.children.front(), 3);
        case Op::all_of:
        case Op::any_of: {
            const int own_binding = node.op == Op::all_of ? 2 : 1;
            std::string text;
            for (const auto& child : node.children) text += (text.empty() ? "" : node.op == Op::all_of ? " " : " or ") + text_of(*child, own_binding);
            return own_binding < binding ? "(" + text + ")" : text;
        }
        case Op::term: break;
    }
    std::string text;
    if (node.field == FilterField::words) return written(node.values.front().text, false);
    if (node.field == FilterField::branch_vote) text = node.branch.name() + ".vote";
    else if (node.info) text = node.info->name;
    bool apart = false;  // 100 or 200, not 100,200
    for (const auto& field : filter_fields()) {
        if (field.field != node.field) continue;
        text = field.name;
        for (std::size_t i = 1; i < node.values.size(); ++i) apart = apart || may_be_one_number(field, node.values[i - 1].text, node.values[i].text);
    }
    text += node.exact ? "=" : word(node.compare);
    for (std::size_t i = 0; i < node.values.size(); ++i) text += (i ? "," : "") + written(node.values[i].text, true, apart || (node.field == FilterField::claimed && node.values[i].quoted));
    return text;
}

bool asks_for_events(const FilterNode& node) {
    if (node.op == FilterNode::Op::term)
        return node.field == FilterField::kind || node.field == FilterField::message || node.field == FilterField::record;
    return std::any_of(node.children.begin(), node.children.end(), [](const auto& child) { return asks_for_events(*child); });
}

bool without_currency(const FilterNode& node) {
    if (node.op == FilterNode::Op::term && (node.field == FilterField::amount || node.field == FilterField::held))
        return std::any_of(node.values.begin(), node.values.end(), [](const auto& value) { return value.currency.empty(); });
    return std::any_of(node.children.begin(), node.children.end(), [](const auto& child) { return without_currency(*child); });
}

bool read_filter(std::string_view text, OwnFields own, OtherFields others, Scope scope, Filter& filter, FilterError& error) {
    const FilterText plain = plain_filter(text);
    Parser parser(plain.text, own, others, scope, error);
    auto root = parser.run();
    if (parser.failed()) {
        const std::size_t from = plain.written(error.at), to = plain.written(error.at + error.length);
        error.at = from;
        error.length = std::max<std::size_t>(to - from, 1);
        return false;
    }
    filter = Filter(std::move(root));
    return true;
}

}  // namespace

bool Filter::parse(std::string_view text, Filter& filter, FilterError& error, Scope scope) { return read_filter(text, fields_of(scope), OtherFields::offered, scope, filter, error); }
base::Result<Filter> Filter::parse(std::string_view text, Scope scope) { return parse_filter(text, fields_of(scope), OtherFields::offered, scope); }

base::Result<Filter> parse_filter(std::string_view text, OwnFields own, OtherFields others, Scope scope) {
    Filter filter;
    FilterError error;
    if (read_filter(text, own, others, scope, filter, error)) return filter;
    const auto ahead = std::count_if(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(error.at), [](char c) { return (static_cast<unsigned char>(c) & 0xc0) != 0x80; });
    return base::invalid_argument(msg("filter, character %1: %2", ahead + 1, error.message));
}

bool Filter::needs_events() const { return m_root && asks_for_events(*m_root); }
std::string Filter::to_text() const { return m_root ? text_of(*m_root, 0) : std::string(); }
Text Filter::hint() const { return m_root && without_currency(*m_root) ? msg("an amount without a currency matches any currency") : Text(); }

std::vector<Filter> Filter::conjuncts() const {
    std::vector<Filter> all;
    if (!m_root) return all;
    const auto add = [&](const FilterNodePtr& node) {
        all.emplace_back();
        all.back().m_root = node;
    };
    if (m_root->op != FilterNode::Op::all_of) add(m_root);
    else
        for (const auto& child : m_root->children) add(child);
    return all;
}

Filter Filter::without(std::size_t conjunct) const {
    Filter rest;
    const auto all = conjuncts();
    for (std::size_t i = 0; i < all.size(); ++i)
        if (i != conjunct) rest = rest.with(all[i]);
    return rest;
}

Filter Filter::with(const Filter& other) const {
    if (!m_root) return other;
    if (!other.m_root) return *this;
    auto node = std::make_shared<FilterNode>();
    node->op = FilterNode::Op::all_of;
    for (const Filter* one : {this, &other})
        for (const Filter& part : one->conjuncts()) node->children.push_back(part.m_root);
    Filter both;
    both.m_root = std::move(node);
    return both;
}

FilterRemoval removes_most(const Filter& filter, const std::function<std::size_t(const Filter&)>& count) {
    FilterRemoval best;
    const auto parts = filter.conjuncts();
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const std::size_t matches = count(filter.without(i));
        if (i == 0 || matches > best.matches) best = {i, parts[i].to_text(), matches};
    }
    return best;
}

}  // namespace indoubt::view
