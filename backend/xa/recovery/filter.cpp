// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/filter.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "base/limits.h"
#include "view/filter/filter_node.h"

namespace indoubt::recovery {

namespace {

using view::FilterField;
using view::FilterNode;
using view::FilterType;
using view::FilterValue;

constexpr std::int64_t filter_ns_per_ms = 1'000'000;

// The first four are in the order of Judgement::Sure.
constexpr view::FilterChoice advice_choices[] = {{"certain", {}},     {"likely", {}}, {"unknown", {}},
                                                 {"leave-alone", {}}, {"commit", {}}, {"rollback", {}}};
constexpr std::size_t advises_commit = 4, advises_rollback = 5;

// `database`, `owner` and `advice` have no counterpart among the fields of payments, so they are told apart by their names.
constexpr std::array xa_filter_fields{
    view::FilterFieldInfo{FilterField::manager, "manager", FilterType::text, {}, {}},
    view::FilterFieldInfo{FilterField::node, "server", FilterType::text, {}, {}},
    view::FilterFieldInfo{FilterField::words, "database", FilterType::text, {}, {}},
    view::FilterFieldInfo{FilterField::words, "owner", FilterType::text, {}, {}},
    view::FilterFieldInfo{FilterField::words, "advice", FilterType::choice, {}, {}, advice_choices},
    view::FilterFieldInfo{FilterField::age, "age", FilterType::duration, {}, {}},
    view::FilterFieldInfo{FilterField::since, "since", FilterType::duration, {}, {}},
    view::FilterFieldInfo{FilterField::at, "at", FilterType::time, {}, {}},
    view::FilterFieldInfo{FilterField::xid, "id", FilterType::text, {}, {}},
    view::FilterFieldInfo{FilterField::ref, "ref", FilterType::text, {}, {}},
    view::FilterFieldInfo{FilterField::node, "node", FilterType::text, {}, {}},
};

bool is_own_field(const FilterNode& term, std::string_view name) { return term.info != nullptr && term.info->name == name; }

bool names_advice(const FilterNode& term, const databases::Judgement& advice) {
    if (names_choice(term, advice.sure)) return true;
    return advice.resolution && names_choice(term, advice.resolution == databases::Resolution::commit ? advises_commit : advises_rollback);
}

// Narayana's log lines name a transaction by its own uid or by that of a branch.
bool is_manager_name(const Transaction& transaction, const std::string& typed) {
    return std::ranges::any_of(transaction.branches, [&](const Branch& branch) { return databases::is_named(branch.listed.maker, typed); });
}

bool is_manager_value(const FilterValue& value, const databases::Maker& maker) {
    const auto fits = [&](std::string_view text) { return view::filter_text_matches(value, text); };
    return fits(word(maker.manager)) || fits(maker.instance) || fits(name(maker.manager)) ||
           fits(std::string(name(maker.manager)) + ", " + maker.instance);
}

// Without a '*' the whole name is meant, so that pg-1 does not select pg-10.
bool is_server_value(const FilterValue& value, const std::string& server) {
    return value.text.find('*') == std::string::npos ? value.text == server : view::filter_text_matches(value, server);
}

bool names_xa_condition(const FilterNode& term, const Transaction& transaction, std::int64_t age_ms) {
    using view::FilterIs;
    const bool open = transaction.open(), mixed = !transaction.against().empty();
    return (open && names_choice(term, FilterIs::open)) || (!open && names_choice(term, FilterIs::finished)) ||
           (open && age_ms > base::limits::stuck_after_ms && names_choice(term, FilterIs::stuck)) ||
           (mixed && names_choice(term, FilterIs::damaged)) ||
           (mixed && !transaction.repaired && names_choice(term, FilterIs::uncorrected));
}

bool has_filter_value(const FilterNode& term, const FilterValue& value, const Transaction& transaction,
                      const view::FilterContext& context) {
    const auto fits = [&](std::string_view text) { return view::filter_text_matches(value, text); };
    const auto any_branch = [&](const auto& holds) { return std::ranges::any_of(transaction.branches, holds); };
    const auto in_database = [&](const Branch& branch) { return fits(branch.listed.database); };
    const auto of_owner = [&](const Branch& branch) { return fits(branch.listed.owner); };
    const auto is_reference = [&] { return fits(transaction.maker.global) || is_manager_name(transaction, value.text); };
    // Stored filters may use `file`, `bic` and `party` for the database, the owner and the manager.
    if (is_own_field(term, "database") || term.field == FilterField::file) return any_branch(in_database);
    if (is_own_field(term, "owner") || term.field == FilterField::bic) return any_branch(of_owner);
    if (is_own_field(term, "advice")) return names_advice(term, transaction.advice);
    const std::int64_t since_ns = transaction.since_ms * filter_ns_per_ms, age_ns = std::max<std::int64_t>(context.now_hlc - since_ns, 0);
    switch (term.field) {
        case FilterField::manager:
        case FilterField::party:
            return is_manager_value(value, transaction.maker);
        case FilterField::node:
            return value.text == word(transaction.maker.manager) ||
                   any_branch([&](const Branch& branch) { return is_server_value(value, branch.server); });
        case FilterField::age:
            return age_ns >= value.low.value_or(age_ns) && age_ns <= value.high.value_or(age_ns);
        case FilterField::since:
            return view::since_matches(term, since_ns, context);
        case FilterField::at:
            return view::time_matches(term, since_ns, context);
        case FilterField::xid:
            return value.needle.begins(transaction.id);
        case FilterField::ref:
            return is_reference();
        case FilterField::state:
            return transaction.open() && names_choice(term, view::PaymentState::in_doubt);
        case FilterField::is:
            return names_xa_condition(term, transaction, age_ns / filter_ns_per_ms);
        case FilterField::vote:
            return names_choice(term, view::Vote::yes);
        case FilterField::branch_vote:
            return names_choice(term, view::Vote::yes) &&
                   any_branch([&](const Branch& branch) { return branch.server == term.branch.name(); });
        case FilterField::claimed:
            return value.needle.equals("none") ? transaction.claimed_by.empty() : fits(transaction.claimed_by);
        case FilterField::by:
            return transaction.decision && fits(transaction.decision->by.actor);
        case FilterField::words:
            return is_reference() || is_manager_value(value, transaction.maker) || any_branch(in_database) || any_branch(of_owner) ||
                   value.needle.equals(transaction.id) || (transaction.open() && value.needle.equals("in-doubt"));
        default:  // only payments have it
            return false;
    }
}

}  // namespace

base::Result<std::vector<const Transaction*>> matching(const std::vector<Transaction>& transactions, const std::string& filter,
                                                       std::int64_t now_ms) {
    const auto parsed = view::parse_filter(filter, xa_filter_fields);
    if (!parsed) return parsed.error();
    view::FilterContext context;
    context.now_hlc = now_ms * filter_ns_per_ms;
    context.zone = view::local_zone;
    std::vector<const Transaction*> found;
    for (const Transaction& transaction : transactions) {
        const auto holds = [&](const FilterNode& term) {
            return std::ranges::any_of(term.values,
                                       [&](const FilterValue& value) { return has_filter_value(term, value, transaction, context); });
        };
        if (parsed->empty() || view::tree_holds(*parsed->root(), holds)) found.push_back(&transaction);
    }
    return found;
}

std::vector<const Transaction*> named(const std::vector<Transaction>& transactions, const std::string& typed) {
    std::vector<const Transaction*> found;
    for (const Transaction& transaction : transactions) {
        const auto is_listed = [&](const Branch& branch) { return branch.listed.listed == typed; };
        if ((!typed.empty() && transaction.id.starts_with(typed)) || transaction.maker.global == typed ||
            std::ranges::any_of(transaction.branches, is_listed) || is_manager_name(transaction, typed))
            found.push_back(&transaction);
    }
    return found;
}

}  // namespace indoubt::recovery
