// SPDX-License-Identifier: GPL-3.0-or-later
// What the filter field needs while a person types: chips and completion.
#include <algorithm>

#include "base/text.h"
#include "view/fold/causes/cause_text.h"
#include "view/filter/filter_node.h"
#include "view/fold/view.h"

namespace indoubt::view {

namespace {

constexpr std::size_t candidates_max = 60;

void suggest(FilterCompletion& completion, const std::string& typed, std::string text, Text description = {}) {
    if (completion.candidates.size() >= candidates_max) return;
    if (!lower(text).starts_with(typed)) return;
    completion.candidates.push_back({std::move(text), std::move(description)});
}

std::string quoted(const std::string& text) { return text.find(' ') == std::string::npos ? text : "\"" + text + "\""; }

void suggest_values(FilterCompletion& completion, const FilterFieldInfo& field, const std::string& typed, const View* view) {
    for (const FilterChoice& choice : field_choices(field)) suggest(completion, typed, std::string(choice.text), base::term(choice.description));
    if (field.field == FilterField::claimed) {
        suggest(completion, typed, "me", msg("claimed by you"));
        suggest(completion, typed, "none", msg("not claimed"));
    }
    if (field.field == FilterField::cause && view)
        for (const Cause& cause : view->causes(view->last_hlc()))
            if (cause.kind != Cause::Kind::rule) suggest(completion, typed, cause.place(), text(*view, cause));  // it has a filter of its own
    switch (field.type) {
        case FilterType::node:
            if (view)
                for (const NodeRow& row : view->nodes()) suggest(completion, typed, row.node.name(), base::verbatim(row.title));
            break;
        case FilterType::duration:
            for (const char* text : {"1s", "5s", "30s", "1m", "15m", "1h"}) suggest(completion, typed, text);
            if (field.field == FilterField::since) suggest(completion, typed, "09:15", msg("from this time; also 2026-11-20T09:15"));
            break;
        case FilterType::number:
            for (const char* text : {"0", "1", "10"}) suggest(completion, typed, text);
            break;
        case FilterType::amount: suggest(completion, typed, "100..200EUR", msg("an inclusive range")); break;
        case FilterType::time: suggest(completion, typed, "09:00..09:15", msg("a time range")); break;
        default: break;
    }
    if ((field.type != FilterType::text && field.type != FilterType::currency) || !view) return;
    // Texts that occur, newest first.
    std::vector<std::string> seen;
    const Needle begun(typed);
    for (std::size_t i = view->size(), looked = 0; i-- > 0 && looked < 2000 && seen.size() < 12; ++looked) {
        const Transaction& tx = view->at(i);
        const auto offer = [&](const std::string& text) {
            if (!text.empty() && begun.begins(text) && std::find(seen.begin(), seen.end(), text) == seen.end() && seen.size() < 12) seen.push_back(text);
        };
        if (field.field == FilterField::reason) offer(tx.reason.english());
        if (field.field == FilterField::by && tx.order) offer(tx.order->actor);
        if (field.field == FilterField::claimed) offer(tx.claimed_by);
        if (field.field == FilterField::protocol) offer(tx.protocol.name);
        if (field.field == FilterField::manager) offer(tx.xid.coordinator.name());
        if (!tx.payment) continue;
        const auto& payment = *tx.payment;
        if (field.field == FilterField::ref) offer(payment.refs.reference);
        if (field.field == FilterField::type) offer(payment.type);
        if (field.field == FilterField::follows) offer(payment.follows);
        if (field.field == FilterField::meta)
            for (const auto& entry : payment.metadata) offer(entry.text());
        if (field.field == FilterField::e2e) offer(payment.refs.end_to_end_id);
        if (field.field == FilterField::uetr) offer(payment.refs.uetr);
        if (field.field == FilterField::file) offer(payment.refs.file);
        if (field.field == FilterField::party) offer(payment.debtor.name), offer(payment.creditor.name);
        if (field.field == FilterField::currency && !payment.amount.currency.is_instrument()) offer(payment.amount.currency.code());
        if (field.field == FilterField::bic) offer(payment.debtor.bic), offer(payment.creditor.bic);
    }
    for (const std::string& text : seen) completion.candidates.push_back({quoted(text), {}});
}

// cause:rule.NAME is no term, for a rule has a filter of its own: that takes the place of the whole term.
void suggest_rules(FilterCompletion& completion, const FilterToken& token, const View& view) {
    completion.from = token.from;
    completion.to = token.to;
    for (const Cause& cause : view.causes(view.last_hlc())) {
        if (cause.kind != Cause::Kind::rule) continue;
        const auto filter = Filter::parse(cause.filter);
        const bool joined = filter && !filter->empty() && filter->root()->op == FilterNode::Op::any_of;
        suggest(completion, {}, cause.filter.empty() ? "*" : joined ? "(" + cause.filter + ")" : cause.filter, text(view, cause));
    }
}

}  // namespace

std::vector<FilterChip> filter_chips(std::string_view text) {
    using Token = FilterToken::Kind;
    std::vector<FilterChip> chips;
    int depth = 0;
    bool open = false, joined = false;
    const FilterText plain = plain_filter(text);
    const auto close = [&](std::size_t to) {
        chips.back().to = plain.written(to);
        chips.back().text = std::string(text.substr(chips.back().from, chips.back().to - chips.back().from));
    };
    for (const FilterToken& token : tokenize_filter(plain.text)) {
        if (token.kind == Token::word_and && depth == 0) continue;
        // A term that `or` joins to the one before it belongs to the same chip.
        if (token.kind == Token::word_or && depth == 0 && !chips.empty()) {
            joined = true;
            close(token.to);
            continue;
        }
        if (!open && depth == 0 && !joined) chips.push_back({plain.written(token.from), 0, {}});
        if (chips.empty()) chips.push_back({plain.written(token.from), 0, {}});
        if (token.kind == Token::open) ++depth;
        if (token.kind == Token::close) depth = std::max(depth - 1, 0);
        open = depth > 0 || token.kind == Token::minus || token.kind == Token::word_not;
        if (!open) joined = false;
        close(token.to);
    }
    return chips;
}

namespace {

FilterCompletion complete_plain(std::string_view text, std::size_t cursor, const View* view, Scope scope) {
    FilterCompletion completion;
    completion.from = completion.to = cursor;
    std::string typed;
    for (const FilterToken& token : tokenize_filter(text, fields_of(scope))) {
        if (cursor < token.from || cursor > token.to) continue;
        if (token.kind == FilterToken::Kind::term && cursor >= token.value_at) {
            const auto* field = token.field;
            if (!field) {  // what it may have been meant to be: all there are, in its place
                completion.from = token.from;
                completion.to = token.value_at;
                completion.title = msg("unknown field %1:", token.name);
                completion.hint = msg("available fields");
                for (const auto& one : filter_fields()) suggest(completion, {}, std::string(one.usual), base::term(one.description));
                return completion;
            }
            completion.field = field->field == FilterField::branch_vote ? std::string(token.name) : std::string(field->name);
            completion.title = base::verbatim(completion.field + ":");
            completion.hint = field->type == FilterType::choice || field->type == FilterType::node ? msg("one or more, separated by commas") : base::term(field->description);
            for (const FilterPiece& piece : filter_pieces(text, token)) {
                if (cursor < piece.from || cursor > piece.to) continue;
                completion.from = piece.from;
                completion.to = piece.to;
                typed = lower(text.substr(piece.from, cursor - piece.from));
                if (!typed.empty() && typed.front() == '"') typed.erase(0, 1);
            }
            if (field->field == FilterField::cause && view && typed.starts_with(word(Cause::Kind::rule))) suggest_rules(completion, token, *view);
            else suggest_values(completion, *field, typed, view);
            // Of "no" and "none" the one that is there already: whoever takes the first keeps what was typed.
            std::stable_partition(completion.candidates.begin(), completion.candidates.end(), [&](const FilterCandidate& one) { return lower(one.text) == typed; });
            return completion;
        }
        if (token.kind == FilterToken::Kind::term || token.kind == FilterToken::Kind::bare || token.kind == FilterToken::Kind::word_and || token.kind == FilterToken::Kind::word_or ||
            token.kind == FilterToken::Kind::word_not) {
            completion.from = token.from;
            completion.to = token.kind == FilterToken::Kind::term ? token.value_at : token.to;
            typed = lower(text.substr(token.from, cursor - token.from));
        }
        if (token.kind == FilterToken::Kind::quoted && cursor < token.to) return completion;
    }
    completion.title = msg("fields and operators");
    for (const auto& field : filter_fields()) suggest(completion, typed, std::string(field.usual), base::term(field.description));
    if (view)
        for (const NodeRow& row : view->nodes())
            if (!row.coordinator) suggest(completion, typed, row.node.name() + ".vote:", msg("the vote of %1", row.title.empty() ? row.node.name() : row.title));
    if (!typed.empty())
        for (const char* one : {"and", "or", "not"}) suggest(completion, typed, one, msg("logical operator"));
    return completion;
}

}  // namespace

FilterCompletion complete_filter(std::string_view text, std::size_t cursor, const View* view, Scope scope) {
    const FilterText plain = plain_filter(text);
    FilterCompletion completion = complete_plain(plain.text, plain.place(std::min(cursor, text.size())), view, scope);
    completion.from = plain.written(completion.from);
    completion.to = plain.written(completion.to);
    return completion;
}

}  // namespace indoubt::view
