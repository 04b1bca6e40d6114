// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/read_model/filter_sql.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <set>
#include <string_view>
#include <utility>

#include "base/limits.h"
#include "base/strings.h"
#include "base/wide_sum.h"
#include "storage/read_model/grams.h"
#include "storage/read_model/schema.h"
#include "view/filter/filter_node.h"
#include "view/filter/near_names.h"
#include "view/fold/view.h"
#include "view/queries/payment_status.h"

namespace indoubt::read_model {
namespace {

using view::FilterField;
using view::FilterIs;
using view::FilterNode;
using view::FilterValue;

// SQLite limits the nesting and the depth of an expression. Larger parts of a filter are left to Filter::matches.
constexpr int sql_nesting_max = 8;
constexpr std::size_t sql_operands_max = 64;

constexpr std::int64_t sql_lowest = std::numeric_limits<std::int64_t>::min(), sql_highest = std::numeric_limits<std::int64_t>::max();

// Constants are folded, so that the planner sees the conditions that it can use for an index.
std::string sql_and(const std::string& a, const std::string& b) {
    if (a == "0" || b == "1") return a;
    return b == "0" || a == "1" ? b : a + " AND " + b;
}
std::string sql_any(std::vector<std::string> parts) {
    if (std::ranges::find(parts, "1") != parts.end()) return "1";
    std::erase(parts, "0");
    if (parts.size() < 2) return parts.empty() ? "0" : parts.front();
    std::string sql = '(' + parts.front();
    for (std::size_t i = 1; i < parts.size(); ++i) sql += " OR " + parts[i];
    return sql + ')';
}
std::string sql_not(const std::string& a) {
    if (a == "0" || a == "1") return a == "0" ? "1" : "0";
    return "NOT (" + a + ')';
}
std::string sql_between(const std::string& column, std::int64_t low, std::int64_t high) {
    return low > high ? "0" : column + " BETWEEN " + std::to_string(low) + " AND " + std::to_string(high);
}
std::string sql_flags(std::int64_t mask) { return mask == 0 ? "0" : "flags & " + std::to_string(mask); }

SqlCondition exactly(const std::string& sql, FewIds few = {}) { return {sql, sql, sql == "0" ? FewIds(std::in_place) : std::move(few)}; }

SqlCondition all_of(const std::vector<SqlCondition>& parts) {
    SqlCondition all = exactly("1");
    for (const SqlCondition& part : parts) {
        all.may = sql_and(all.may, part.may);
        all.must = sql_and(all.must, part.must);
        if (all.few && part.few)
            std::erase_if(*all.few, [&](std::int64_t id) { return !std::ranges::binary_search(*part.few, id); });
        else if (part.few)
            all.few = part.few;
    }
    return all;
}

FewIds united_ids(const FewIds& a, const FewIds& b) {
    FewIds both;
    if (a && b) std::ranges::set_union(*a, *b, std::back_inserter(both.emplace()));
    return both && both->size() <= few_max ? std::move(both) : FewIds();
}

SqlCondition any_of(const std::vector<SqlCondition>& parts) {
    std::vector<std::string> may, must;
    FewIds few(std::in_place);
    for (const SqlCondition& part : parts) {
        may.push_back(part.may);
        must.push_back(part.must);
        few = united_ids(few, part.few);
    }
    return {sql_any(std::move(may)), sql_any(std::move(must)), std::move(few)};
}

// The same rows, but only as candidates.
SqlCondition possibly(SqlCondition rows) {
    rows.must = "0";
    return rows;
}

// The flags without which a payment has the same answer to `is:` as its route.
std::int64_t flags_for(FilterIs fact) {
    switch (fact) {
        case FilterIs::waiting:
        case FilterIs::undelivered:
        case FilterIs::unheard:
            return flag::locks;
        case FilterIs::heuristic:
        case FilterIs::damaged:
        case FilterIs::compensated:
        case FilterIs::kept_commit:
        case FilterIs::kept_rollback:
        case FilterIs::uncompared:
        case FilterIs::uncorrected:
        case FilterIs::to_approve:
        case FilterIs::refused:
            return flag::forced;
        case FilterIs::stuck:
        case FilterIs::overdue:
            return flag::open;
        case FilterIs::to_tell:
            return flag::to_tell;
        case FilterIs::look_again:
            return flag::reminder;
        case FilterIs::reminder:
        case FilterIs::reminder_due:
            return flag::reminder | flag::to_tell;
        case FilterIs::mine:
            return flag::acted_on;
        case FilterIs::blocked:
        case FilterIs::open:
        case FilterIs::finished:
        case FilterIs::faulted:
        case FilterIs::clearing:
        case FilterIs::drill:
        case FilterIs::watched:
            break;
    }
    return 0;
}

// The least amount in minor units that is at least `decimal`, or above it if `strictly`. A filter's decimals are never negative.
base::WideSum least_minor(const view::FilterDecimal& decimal, base::Currency currency, bool strictly) {
    base::WideSum scaled = decimal.digits, divisor = 1;
    for (int i = 0; i < currency.minor_digits(); ++i) scaled *= 10;
    for (int i = 0; i < decimal.scale; ++i) divisor *= 10;
    return scaled / divisor + (strictly || scaled % divisor != 0 ? 1 : 0);
}

std::string sql_amount(const FilterValue& value, view::Compare compare, base::Currency currency) {
    if (currency.is_instrument() || (!value.currency.empty() && value.currency != currency)) return "0";
    const base::WideSum low = value.low_decimal ? least_minor(*value.low_decimal, currency, compare == view::Compare::more) : sql_lowest;
    const base::WideSum high =
        value.high_decimal ? least_minor(*value.high_decimal, currency, compare != view::Compare::less) - 1 : sql_highest;
    return low > sql_highest ? "0" : sql_between("amount", base::saturated(low), base::saturated(high));
}

// The term's ranges, each moved by `offset`.
std::string sql_within(const FilterNode& term, const std::string& column, std::int64_t offset = 0) {
    const auto moved = [offset](std::int64_t end) { return base::saturated(base::WideSum{end} + offset); };
    std::vector<std::string> ranges;
    for (const FilterValue& value : term.values)
        ranges.push_back(sql_between(column, value.low ? moved(*value.low) : sql_lowest, value.high ? moved(*value.high) : sql_highest));
    return sql_any(std::move(ranges));
}

class FilterCompiler {
  public:
    FilterCompiler(const view::FilterContext& context, storage::Connection& connection, const std::vector<Route>& routes,
                   std::deque<Candidates>& candidates)
        : m_context(context), m_connection(connection), m_routes(routes), m_candidates(candidates), m_grams(connection) {}

    const Result<>& status() const { return m_status; }

    SqlCondition compile(const FilterNode& node, int nesting) {
        if (node.op == FilterNode::Op::everything) return exactly("1");
        if (nesting > sql_nesting_max) return {};
        if (node.op == FilterNode::Op::term) return ++m_terms <= sql_operands_max ? term(node) : SqlCondition{};
        std::vector<SqlCondition> parts;
        for (const view::FilterNodePtr& child : node.children) parts.push_back(compile(*child, nesting + 1));
        if (node.op == FilterNode::Op::none_of) return {sql_not(parts.front().must), sql_not(parts.front().may)};
        return node.op == FilterNode::Op::all_of ? all_of(parts) : any_of(parts);
    }

  private:
    SqlCondition term(const FilterNode& node) {
        const bool short_list = node.values.size() <= sql_operands_max;
        switch (node.field) {
            case FilterField::state:
            case FilterField::payer_node:
            case FilterField::payee_node:
            case FilterField::refusal:
            case FilterField::verdict:
            case FilterField::label:
            case FilterField::vote:
            case FilterField::branch_vote:
            case FilterField::currency:
            case FilterField::protocol:
            case FilterField::type:
            case FilterField::kind:
            case FilterField::message:
            case FilterField::record:
                return by_route(node, exactly("0"));
            case FilterField::node:
                return by_route(node, flagged(flag::request));
            case FilterField::result:
                return by_route(node, flagged(flag::forced | flag::open | flag::request));
            case FilterField::status:
                return statuses(node);
            case FilterField::rule:
            case FilterField::score:
                return by_route(node, flagged(flag::rule_hit));
            case FilterField::held:
                return by_route(node, flagged(flag::locks));
            case FilterField::reason:
                return by_route(node, flagged(flag::refusal));
            case FilterField::batch:
                return by_route(node, flagged(flag::acted_on));
            case FilterField::by:
                return by_route(node, flagged(flag::acted_on | flag::request));
            case FilterField::claimed:
                return by_route(node, flagged(flag::claimed));
            case FilterField::manager:
                return by_route(node, flagged(flag::no_legs));
            case FilterField::waiting:
                return by_route(node, m_context.view ? listed(m_context.view->open_transactions()) : exactly("0"));
            case FilterField::is:
                return facts(node);
            case FilterField::ref:
            case FilterField::e2e:
            case FilterField::uetr:
            case FilterField::file:
            case FilterField::party:
            case FilterField::bic:
            case FilterField::follows:
            case FilterField::meta:
            case FilterField::account:
                return texts(node);
            case FilterField::words:
                return words(node.values.front());
            case FilterField::near:
                return short_list ? each_value(node, &FilterCompiler::near) : SqlCondition{};
            case FilterField::xid:
                return short_list ? each_value(node, &FilterCompiler::xid) : SqlCondition{};
            case FilterField::cause:
                return short_list ? each_value(node, &FilterCompiler::cause) : SqlCondition{};
            case FilterField::amount:
                return short_list ? amounts(node) : SqlCondition{};
            case FilterField::age:
                return short_list ? any_of({took(node), possibly(flagged(flag::open))}) : SqlCondition{};
            case FilterField::took:
                return short_list ? took(node) : SqlCondition{};
            case FilterField::due:
                return short_list ? due(node) : SqlCondition{};
            case FilterField::at:
            case FilterField::since:
                return times(node, "begun");
            case FilterField::ended:
                return all_of({times(node, "ended"), exactly("ended != 0 AND " + sql_not(sql_flags(flag::open)))});
        }
        return {};
    }

    SqlCondition each_value(const FilterNode& node, SqlCondition (FilterCompiler::*one)(const FilterValue&)) {
        std::vector<SqlCondition> parts;
        for (const FilterValue& value : node.values) parts.push_back((this->*one)(value));
        return any_of(parts);
    }

    void fail(const base::Error& error) {
        if (m_status) m_status = error;
    }

    FewIds probe(const std::string& index, const std::string& condition) {
        std::vector<std::int64_t> ids;
        auto rows =
            prepare_sql(m_connection, "SELECT id FROM payment INDEXED BY " + index + " WHERE " + condition + " AND " + not_excluded);
        const Result<> read = !rows ? rows.error() : for_each_row(m_connection, *rows, [&] {
            ids.push_back(rows->number(0));
            return Result<bool>(ids.size() <= few_max);
        });
        if (!read) fail(read.error());
        std::ranges::sort(ids);
        return ids.size() <= few_max ? FewIds(std::move(ids)) : FewIds();
    }

    // The rows that have one of the flags and satisfy `condition`.
    SqlCondition flagged(std::int64_t mask, const std::string& condition = "1") {
        const std::string sql = sql_and(sql_flags(mask), condition);
        if (sql == "0") return exactly(sql);
        return exactly(sql, probe("payment_flags", "flags != 0 AND flags >= " + std::to_string(mask & -mask) + " AND " + sql));
    }

    template <class Xids>
    SqlCondition listed(const Xids& xids) {
        std::vector<std::int64_t> ids;
        auto row = prepare_sql(m_connection, "SELECT id FROM payment WHERE xid = ?");
        if (!row) fail(row.error());
        for (const Xid& one : xids) {
            if (!m_status) break;
            const std::string key = xid_key(one);
            row->bind(1, key);
            m_status = for_each_row(m_connection, *row, [&] {
                ids.push_back(row->number(0));
                return Result<bool>(false);
            });
        }
        std::ranges::sort(ids);
        return exactly(ids.empty() ? "0" : "+id IN " + sql_list(ids), ids);
    }

    // The rows whose route satisfies `holds`.
    template <class Holds>
    SqlCondition routes(const Holds& holds) {
        std::vector<std::int64_t> ids;
        std::int64_t marks = 0;
        bool all_marked = true;
        for (const Route& route : m_routes) {
            if (!holds(*route.facts)) continue;
            ids.push_back(route.id);
            // Every payment of the route has these flags too.
            const std::int64_t shared = columns_of(*route.facts).flags & (flag::open | flag::refusal | flag::faulted | flag::own_status);
            marks |= (shared & flag::open) != 0 ? flag::open : (shared & flag::own_status) != 0 ? flag::own_status : shared;
            all_marked = all_marked && shared != 0;
        }
        if (ids.empty() || ids.size() == m_routes.size()) return exactly(ids.empty() ? "0" : "1");
        const std::string sql = "route IN " + sql_list(ids);
        return exactly(sql, all_marked ? flagged(marks, sql).few : FewIds());
    }

    // For a term that has the same value for a payment as for its route, except in the `special` rows.
    SqlCondition by_route(const FilterNode& node, const SqlCondition& special) {
        SqlCondition usual = routes([&](const view::Transaction& route) { return view::term_matches(node, route, m_context); });
        usual.must = sql_and(usual.must, sql_not(special.may));
        return any_of({usual, possibly(special)});
    }

    // The route of an open payment does not have its status.
    SqlCondition statuses(const FilterNode& node) {
        const SqlCondition finished =
            routes([&](const view::Transaction& route) { return !route.open() && view::term_matches(node, route, m_context); });
        return any_of({finished, possibly(flagged(flag::open))});
    }

    SqlCondition due(const FilterNode& node) {
        SqlCondition attempts = flagged(flag::due, sql_within(node, "due", m_context.now_hlc));
        attempts.must = sql_and(attempts.must, sql_not(sql_flags(flag::request)));
        return any_of({attempts, possibly(flagged(flag::request))});
    }

    SqlCondition facts(const FilterNode& node) {
        std::int64_t mask = 0;
        for (std::size_t i = 0; i < view::filter_choices(FilterField::is).size(); ++i)
            if (view::names_choice(node, i)) mask |= flags_for(static_cast<FilterIs>(i));
        const bool watched = view::names_choice(node, FilterIs::watched) && m_context.watched != nullptr;
        return by_route(node, any_of({flagged(mask), watched ? listed(*m_context.watched) : exactly("0")}));
    }

    // The rows that any of the FTS5 queries finds. An empty query stands for all rows.
    SqlCondition indexed(const std::set<std::string>& queries) {
        if (queries.empty()) return exactly("0");
        if (queries.contains("")) return {};
        auto few = m_candidates.emplace_back(m_connection, base::join(queries, " OR ")).start();
        if (!few) fail(few.error());
        return {"candidate(" + std::to_string(m_candidates.size() - 1) + ", id)", "0", few ? std::move(*few) : FewIds()};
    }

    SqlCondition texts(const FilterNode& node) {
        std::set<std::string> queries;
        const bool is_reference = node.field == FilterField::ref || node.field == FilterField::e2e || node.field == FilterField::uetr;
        for (const FilterValue& value : node.values)
            if (is_reference && value.from_start && value.to_end)
                queries.insert(GramQueries::whole_reference(value.needle.text()));
            else if (node.field != FilterField::account)
                queries.insert(m_grams.text(value.needle.text()));
            else  // A stored name may lack its bank. For a name without a key, the empty query admits every payment.
                queries.insert(m_grams.account(value.name.bank.empty() ? value.account : view::account_key(value.name.number)));
        return indexed(queries);
    }

    SqlCondition near(const FilterValue& value) {
        const view::NearName heard(value.text);
        std::set<std::string> queries;
        auto rows = prepare_sql(m_connection, "SELECT word FROM name");
        const Result<> read = !rows ? rows.error() : for_each_row(m_connection, *rows, [&] {
            if (heard.matches_word(rows->bytes(0))) queries.insert(m_grams.text(rows->bytes(0)));
            return Result<bool>(true);
        });
        if (!read) fail(read.error());
        return indexed(queries);
    }

    SqlCondition words(const FilterValue& value) {
        std::set<std::string> queries{m_grams.text(value.needle.text())};
        const view::SearchWord* word = value.search.get();
        if (word) {
            if (!word->account().empty()) queries.insert(m_grams.account(word->account()));
            for (const auto& minor : word->minor_amounts())
                if (minor) queries.insert(amount_token(*minor));
        }
        const SqlCondition shared = routes([&](const view::Transaction& route) {
            return value.needle.within(view::state_word(route)) ||
                   (word && route.payment && word->fits_currency(route.payment->amount.currency));
        });
        return any_of({shared, word && word->may_be_xid() ? xid(value) : exactly("0"), indexed(queries)});
    }

    // HEAD or HEAD..TAIL. The digits before an XID's own are the same in all payments of a route.
    SqlCondition xid(const FilterValue& value) {
        const std::string_view wanted = value.needle.text();
        const std::size_t dots = wanted.find("..");
        const std::string_view head = wanted.substr(0, dots), tail = dots == std::string_view::npos ? "" : wanted.substr(dots + 2);
        if (head.find_first_not_of(hex_digits) != std::string_view::npos || tail.find_first_not_of(hex_digits) != std::string_view::npos)
            return exactly("0");
        std::set<std::string> queries;
        bool by_route_alone = tail.empty();
        const SqlCondition issuers = routes([&](const view::Transaction& route) {
            std::string common = route.xid.text();
            common.resize(common.size() - xid_own_digits);
            if (!common.starts_with(head.substr(0, common.size()))) return false;
            const std::string_view own = head.substr(std::min(head.size(), common.size()));
            by_route_alone = by_route_alone && own.empty();
            if (tail.size() >= xid_token_digits)
                queries.insert(xid_tail_token(tail));
            else
                queries.insert(own.size() >= xid_token_digits ? xid_head_token(own) : "");
            return true;
        });
        return by_route_alone ? issuers : all_of({issuers, indexed(queries)});
    }

    SqlCondition cause(const FilterValue& value) {
        if (!value.ended) return possibly(flagged(flag::open | flag::forced));
        const std::string meanwhile = "begun + age > " + std::to_string(value.ended->cause.since_hlc) +
                                      (value.ended->until_hlc == 0 ? "" : " AND begun < " + std::to_string(value.ended->until_hlc));
        return possibly(any_of({flagged(flag::open), flagged(flag::slow, meanwhile)}));
    }

    SqlCondition amounts(const FilterNode& node) {
        std::set<base::Currency> currencies;
        for (const Route& route : m_routes)
            if (route.facts->payment) currencies.insert(route.facts->payment->amount.currency);
        std::string cases;
        FewIds few(std::in_place);
        for (const base::Currency currency : currencies) {
            const std::string code = std::to_string(currency.packed()), in_currency = sql_and(in_any_block, "currency = " + code);
            std::vector<std::string> ranges;
            for (const FilterValue& value : node.values) {
                const std::string& range = ranges.emplace_back(sql_amount(value, node.compare, currency));
                if (few && range != "0") few = united_ids(few, probe("payment_amount", sql_and(in_currency, range)));
            }
            if (const std::string sql = sql_any(std::move(ranges)); sql != "0")
                cases.append(" WHEN ").append(code).append(" THEN ").append(sql);
        }
        return exactly(cases.empty() ? "0" : "CASE currency" + cases + " ELSE 0 END AND " + sql_not(sql_flags(flag::no_content)),
                       std::move(few));
    }

    SqlCondition took(const FilterNode& node) {
        const auto slow = [](const FilterValue& value) { return value.low.value_or(0) > base::limits::stuck_after_ms * 1'000'000; };
        const std::string ages = sql_within(node, "age");
        return std::ranges::all_of(node.values, slow) ? flagged(flag::slow, ages) : exactly(sql_and(sql_not(sql_flags(flag::open)), ages));
    }

    SqlCondition times(const FilterNode& node, const std::string& column) {
        const std::vector<view::Stretch> ranges = view::times_of(node, m_context);
        if (ranges.size() > sql_operands_max) return {};
        std::vector<std::string> parts;
        std::int64_t from = sql_highest, to = sql_lowest;
        for (const view::Stretch& range : ranges) {
            parts.push_back(sql_between(column, range.from, range.to));
            from = std::min(from, range.from);
            to = std::max(to, range.to);
        }
        // The enclosing range is what the index is searched for.
        const std::string sql = sql_and(sql_between(column, from, to), parts.size() > 1 ? sql_any(parts) : "1");
        return exactly(sql, sql == "0" ? FewIds() : probe("payment_" + column, sql));
    }

    static constexpr std::string_view hex_digits = "0123456789abcdef";
    const view::FilterContext& m_context;
    storage::Connection& m_connection;
    const std::vector<Route>& m_routes;
    std::deque<Candidates>& m_candidates;
    GramQueries m_grams;
    std::size_t m_terms = 0;
    Result<> m_status = base::Ok{};  // the first error; the conditions are then meaningless
};

}  // namespace

std::string sql_list(const std::vector<std::int64_t>& numbers) {
    return '(' + base::join(numbers, ",", [](std::int64_t number) { return std::to_string(number); }) + ')';
}

Result<SqlCondition> compile_filter(const view::Filter& filter, const view::FilterContext& context, storage::Connection& connection,
                                    const std::vector<Route>& routes, std::deque<Candidates>& candidates) {
    if (filter.empty()) return exactly("1");
    FilterCompiler compiler(context, connection, routes, candidates);
    SqlCondition condition = compiler.compile(*filter.root(), 0);
    if (!compiler.status()) return compiler.status().error();
    return condition;
}

}  // namespace indoubt::read_model
