// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/past.h"

#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>

#include "events/xid_reference.h"
#include "view/filter/archive_query.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t folded_at_once = 32;
constexpr auto naming_most = std::chrono::seconds(3);

view::TransactionPtr fold(const Host::Past& past, const Xid& xid) {
    view::View alone;
    for (const auto& event : past.events) alone.fold(event);
    return alone.find(xid);
}

// Whether a text of the payment is `key`, or begins with it, or holds it.
bool named(const events::Payment& payment, const events::SearchTerms& asked) {
    bool found = false;
    events::each_searched_text(payment, [&](const std::string& text) {
        const std::string key = events::search_key(text);
        found = found || (asked.to_end ? key == asked.text : asked.from_start ? key.starts_with(asked.text) : key.find(asked.text) != std::string::npos);
    });
    return found;
}

// Folds candidates some at a time, until `take(xid, past, transaction)` says false; null: nothing can be read of it. `may_wait`: once, for
// indexes that are behind.
template <class Take>
bool each_folded(Host& host, std::span<const Xid> xids, bool& may_wait, const Take& take) {
    for (std::size_t at = 0; at < xids.size(); at += folded_at_once) {
        const auto some = xids.subspan(at, std::min(folded_at_once, xids.size() - at));
        auto pasts = host.past_payments(some);
        const bool behind = std::any_of(pasts.begin(), pasts.end(), [](const Host::Past& past) { return !past.complete; });
        if (behind && std::exchange(may_wait, false)) {
            host.past_payment(some.front(), true);
            pasts = host.past_payments(some);
        }
        for (std::size_t i = 0; i < some.size(); ++i)
            if (!take(some[i], pasts[i], fold(pasts[i], some[i]))) return false;
    }
    return true;
}

constexpr std::size_t asked_first = 32, asked_most = 4096;  // payments of one question to the index
constexpr std::int64_t not_looked_yet = std::numeric_limits<std::int64_t>::max();

Xid just_above(Xid xid) {
    ++xid.counter;
    return xid;
}

// Above all payments that this manager can begin.
Xid top_of(NodeId manager) { return {manager, (1u << 24) - 1, base::xid_counter_max, std::numeric_limits<std::uint32_t>::max()}; }

// What one manager has begun. Numbers say nothing of time where several have: each is followed by itself, and the newest of all is taken.
struct Begun {
    NodeId manager;
    Xid below;                              // the index goes on here...
    bool more = true;                       // ...if it does
    std::vector<Xid> candidates = {};       // newest first
    std::size_t looked_at = 0;              // of them
    std::vector<view::TransactionPtr> matches = {};
    std::size_t taken = 0;                  // of them
    std::int64_t back_to = not_looked_yet;  // when the last one that was looked at began

    bool has_match() const { return taken < matches.size(); }
    bool over() const { return !has_match() && looked_at == candidates.size() && !more; }
    // Nothing that is still to come of it is newer.
    std::int64_t edge() const { return has_match() ? matches[taken]->begun_hlc : back_to; }
    Xid left() const { return has_match() ? just_above(matches[taken]->xid) : looked_at < candidates.size() ? just_above(candidates[looked_at]) : below; }
};

class PastSearch {
  public:
    PastSearch(Host& host, const view::View& told, const view::Filter& filter, const view::FilterContext& context, const events::SearchTerms& terms,
           const std::vector<Xid>& before, const Patience& patience, PastMatches& into)
        : m_host(host), m_delivered(told), m_filter(filter), m_context(context), m_terms(terms), m_patience(patience), m_into(into), m_may_wait(!patience.hurried) {
        for (const Xid& xid : before) m_all.push_back({xid.coordinator, xid});
        // The highest is asked first: its answer tells of those below what it can.
        std::sort(m_all.begin(), m_all.end(), [](const Begun& a, const Begun& b) { return b.manager < a.manager; });
    }

    void run(std::size_t limit) {
        for (bool moved = false; m_into.found.size() < limit;) {
            const auto next = std::max_element(m_all.begin(), m_all.end(), [](const Begun& a, const Begun& b) {
                return a.over() != b.over() ? a.over() : a.edge() < b.edge();
            });
            if (next == m_all.end() || next->over()) break;
            if (next->has_match()) {
                m_into.found.push_back(next->matches[next->taken++]);
            } else if (moved && m_patience.over()) {
                // The others may have newer ones. But whoever asks on shall not be told nothing for ever.
                const auto known = std::find_if(m_all.begin(), m_all.end(), [](const Begun& one) { return one.has_match(); });
                if (m_into.found.empty() && known != m_all.end()) m_into.found.push_back(known->matches[known->taken++]);
                break;
            } else if (next->looked_at < next->candidates.size()) {
                look_at(*next);
                moved = true;
            } else {
                ask(*next);
                moved = moved || next->candidates.empty();
            }
        }
        m_into.looked_back_hlc = std::numeric_limits<std::int64_t>::min();
        for (const Begun& one : m_all) {
            if (one.over()) continue;
            m_into.left.push_back(one.left());
            m_into.looked_back_hlc = std::max(m_into.looked_back_hlc, one.edge());
        }
        if (m_into.left.empty() || m_into.looked_back_hlc == not_looked_yet) m_into.looked_back_hlc = 0;
    }

  private:
    // An answer holds all that any manager has begun between where it was asked and where it ends.
    void ask(Begun& asked) {
        const Xid from = asked.below;
        const auto next = m_host.search_past(m_terms, from, m_most, [this] { return m_patience.over(); });
        m_most = std::min(m_most * 4, asked_most);
        m_into.complete = m_into.complete && next.complete;
        m_into.unread = m_into.unread || next.unread;
        if (next.indexed_hlc != 0) m_into.indexed_hlc = m_into.indexed_hlc == 0 ? next.indexed_hlc : std::min(m_into.indexed_hlc, next.indexed_hlc);
        for (Begun& one : m_all) {
            const bool untouched = one.back_to == not_looked_yet && one.candidates.empty() && one.manager < asked.manager;
            const bool reached = next.more_below.empty() || next.more_below.coordinator <= one.manager;
            if ((&one != &asked && !untouched) || !reached) continue;
            one.candidates.clear();
            one.looked_at = 0;
            for (const Xid& xid : next.xids)
                if (xid.coordinator == one.manager && xid < one.below && !in_view(xid)) one.candidates.push_back(xid);
            one.more = next.more_below.coordinator == one.manager;
            if (one.more) one.below = std::min(one.below, next.more_below);
        }
    }

    bool in_view(const Xid& xid) const {
        const auto has = [&xid](const view::View& view) { return view.index_of(xid) != view::View::npos; };
        return has(m_delivered) || m_host.hub().with_view(has);
    }

    void look_at(Begun& one) {
        one.matches.clear();
        one.taken = 0;
        const std::size_t some = std::min(one.candidates.size() - one.looked_at, folded_at_once);
        each_folded(m_host, std::span(one.candidates).subspan(one.looked_at, some), m_may_wait,
                    [&](const Xid&, const Host::Past& past, view::TransactionPtr transaction) {
                        m_into.complete = m_into.complete && past.complete;
                        m_into.unread = m_into.unread || !past.missing.empty();
                        ++one.looked_at;
                        if (transaction && transaction->begun_hlc != 0) one.back_to = transaction->begun_hlc;
                        if (transaction && m_filter.matches(*transaction, m_context)) one.matches.push_back(std::move(transaction));
                        return !m_patience.over();
                    });
    }

    Host& m_host;
    const view::View& m_delivered;
    const view::Filter& m_filter;
    const view::FilterContext& m_context;
    const events::SearchTerms& m_terms;
    const Patience& m_patience;
    PastMatches& m_into;
    bool m_may_wait;
    std::size_t m_most = asked_first;
    std::vector<Begun> m_all;
};

}  // namespace

Text names_of(const std::vector<NodeId>& nodes) {
    std::vector<Text> names;
    for (const NodeId node : nodes) names.push_back(base::verbatim(node.name()));
    return base::join_and(names);
}

base::Error unknown_payment(const Xid& xid) { return base::not_found(msg("no payment %1 is known here", xid.short_text())); }

std::string utc_second(std::int64_t hlc) { return view::utc_text(hlc).substr(0, 19).replace(10, 1, " ") + " UTC"; }

Text whose_log_is_missing(const Host& host) {
    std::vector<NodeId> away;
    for (const auto& node : host.nodes())
        if (node.state != view::word(view::NodeState::up)) away.push_back(node.node);
    if (away.empty()) return msg("not every node's log could be asked: the indexes of one are not ready");
    if (away.size() == 1) return msg("not every node's log could be asked: %1 is not up", names_of(away));
    return msg("not every node's log could be asked: %1 are not up", names_of(away));
}

base::Error not_all_asked(const Host& host) {
    return base::unavailable(msg("it is not in memory, and %1; try again in a few seconds", whose_log_is_missing(host)));
}

PastTransaction past_transaction(Host& host, const Xid& xid, bool wait) {
    const auto past = host.past_payment(xid, wait);
    return {fold(past, xid), past.complete, past.missing};
}

void PastMatches::keep(std::size_t count) {
    while (found.size() > count) {
        const Xid xid = found.back()->xid;
        std::erase_if(left, [&xid](const Xid& one) { return one.coordinator == xid.coordinator; });
        left.push_back(just_above(xid));
        found.pop_back();
    }
}

std::vector<Xid> past_places(const events::ClusterShape& shape, const Xid& below) {
    std::vector<Xid> places;
    for (const NodeId manager : shape.managers())
        if (below.empty() || manager < below.coordinator) places.push_back(top_of(manager));
    if (!below.empty()) places.push_back(below);
    return places;
}

PastMatches past_matches(Host& host, const view::View& told, const view::Filter& filter, std::size_t limit, const std::vector<Xid>& before,
                         const Patience& patience) {
    PastMatches matches;
    const view::FilterContext context = filter_context(&told, host.now_ns());
    const auto query = view::archive_query(filter, context);
    if (!query.finished || limit == 0) return matches;
    if (const auto only = events::xid_named(query.xid, host.facts().shape)) {
        const auto has = [&only](const view::View& view) { return view.index_of(*only) != view::View::npos; };
        const bool asked = before.empty() || std::any_of(before.begin(), before.end(), [&only](const Xid& xid) { return only->coordinator == xid.coordinator && *only < xid; });
        if (!asked || has(told) || host.hub().with_view(has)) return matches;
        auto past = past_transaction(host, *only, !patience.hurried);
        matches.complete = past.complete;
        if (past.transaction && filter.matches(*past.transaction, context)) matches.found.push_back(std::move(past.transaction));
        return matches;
    }
    PastSearch(host, told, filter, context, query.terms, before.empty() ? past_places(host.facts().shape) : before, patience, matches).run(limit);
    return matches;
}

PastNamed past_named(Host& host, const std::string& text, std::size_t most, const GivenUp& given_up) {
    PastNamed found;
    const Patience patience{std::chrono::steady_clock::now() + naming_most, given_up};
    events::SearchTerms asked{.op = events::SearchTerms::Op::text, .text = events::search_key(text), .from_start = true, .to_end = true};
    if (asked.text.empty()) return found;
    bool may_wait = true;
    std::vector<Xid> follow_ups;  // what continues a payment bears its reference: whoever quotes that means the first
    for (;;) {
        for (Xid below;;) {
            const auto next = host.search_past(asked, below, asked_first, [&] { return patience.over(); });
            found.complete = found.complete && next.complete;
            each_folded(host, next.xids, may_wait, [&](const Xid& xid, const Host::Past& past, const view::TransactionPtr& transaction) {
                found.complete = found.complete && past.complete;
                const bool paid = transaction && transaction->payment && !transaction->duplicates_another();
                if (paid && named(*transaction->payment, asked)) (transaction->payment->follows.empty() ? found.xids : follow_ups).push_back(xid);
                return found.xids.size() < most;
            });
            below = next.more_below;
            if (below.empty() || found.xids.size() >= most) break;
            if (patience.over()) return found.complete = false, found;
        }
        if (found.xids.empty()) found.xids = std::exchange(follow_ups, {});
        if (!found.xids.empty() || !asked.from_start) return found;
        if (asked.to_end) asked.to_end = false;
        else asked.from_start = false;
    }
}

PastNamed past_with_ends(Host& host, const XidEnds& ends, const std::vector<Xid>& known, std::size_t most, const GivenUp& given_up) {
    PastNamed found;
    const Patience patience{std::chrono::steady_clock::now() + naming_most, given_up};
    const events::SearchTerms asked{.op = events::SearchTerms::Op::xid, .text = ends.head, .tail = ends.tail};
    for (Xid below; found.xids.size() < most;) {
        const auto next = host.search_past(asked, below, most + known.size(), [&] { return patience.over(); });
        found.complete = found.complete && next.complete;
        for (const Xid& xid : next.xids) {
            const std::string text = xid.text();
            const bool fits = text.starts_with(ends.head) && text.ends_with(ends.tail);
            if (fits && found.xids.size() < most && std::find(known.begin(), known.end(), xid) == known.end()) found.xids.push_back(xid);
        }
        below = next.more_below;
        if (below.empty()) break;
        if (patience.over()) return found.complete = false, found;
    }
    return found;
}

}  // namespace indoubt::operators
