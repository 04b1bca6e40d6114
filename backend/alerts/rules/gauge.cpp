// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/gauge.h"

#include <algorithm>

#include "alerts/rules/built_in.h"
#include "base/check.h"
#include "base/duration_text.h"
#include "base/text.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::rules {

namespace {

constexpr std::int64_t ns_of_second = 1'000'000'000;

std::string count_text(std::uint64_t count) { return base::decimal_text(static_cast<std::int64_t>(count), 0, true); }

view::FilterContext as_of(std::int64_t hlc) {
    view::FilterContext context;
    context.now_hlc = hlc;
    return context;
}

// Never rounds a partial share to "0 %" or "100 %".
std::string share_text(std::uint64_t part, std::uint64_t all) {
    if (all == 0 || part == 0) return "0";
    const std::uint64_t percent = (part * 200 + all) / (2 * all);
    return std::to_string(std::clamp<std::uint64_t>(percent, 1, part == all ? 100 : 99));
}

std::string more_than_text(const Limit& limit) { return limit.text().substr(word(limit.measure).size() + 1); }

}  // namespace

void Gauge::Sums::add(const Sums& other, int sign) {
    const auto signed_one = static_cast<std::uint64_t>(sign);  // unsigned wraparound is safe: only values that were added are subtracted
    payments += signed_one * other.payments;
    hits += signed_one * other.hits;
    away += signed_one * other.away;
    money += sign * other.money;
}

Gauge::Gauge(const Rule& rule, std::int64_t from_ns)
    : m_rule(rule), m_limit(read_limit(rule.when).value()), m_from(from_ns / ns_of_second), m_judged(m_from - 1) {
    auto filter = view::Filter::parse(rule.filter);
    INDOUBT_CHECK(filter.ok(), "the alert rule was not validated");
    m_filter = std::move(filter).value();
}

void Gauge::close(const base::Xid& xid) {
    const auto known = m_begun.find(xid);
    if (known == m_begun.end()) return;
    m_open.erase({known->second.begun_ns, xid});
    m_begun.erase(known);
}

void Gauge::open(const view::Transaction& payment) {
    if (m_limit.measure != Measure::age) return;
    close(payment.xid);
    if (!m_filter.matches(payment, as_of(payment.last_hlc))) return;
    m_open.emplace(payment.begun_hlc, payment.xid);
    m_begun.emplace(payment.xid, Begun{payment.begun_hlc, 0});
}

void Gauge::over_again(const view::Transaction& payment) {
    const auto known = m_begun.find(payment.xid);
    if (known == m_begun.end()) return;
    known->second.ended = payment.ended_hlc / ns_of_second;
    m_closing.emplace(known->second.ended, payment.xid);
}

Gauge::Sums& Gauge::second(std::int64_t second) {
    auto place = m_seconds.end();
    while (place != m_seconds.begin() && std::prev(place)->second >= second) --place;
    if (place == m_seconds.end() || place->second != second) place = m_seconds.insert(place, {second, {}});
    return place->sums;
}

void Gauge::over(const view::Transaction& payment) {
    const std::int64_t ended = payment.ended_hlc / ns_of_second;
    if (m_limit.measure == Measure::age) {
        // it was never reported as open
        if (!m_begun.contains(payment.xid) && payment.begun_hlc >= (m_judged + 1) * ns_of_second) open(payment);
        over_again(payment);
    }
    const bool matches = m_filter.matches(payment, as_of(payment.ended_hlc));
    if (view::is_pending(payment) && (!matches || m_limit.measure == Measure::refused || m_limit.measure == Measure::took))
        return void(m_pending.insert(payment.xid));
    if (payment.duplicates_another() || !matches) return;
    if (ended >= m_from) ++m_counted;
    if (ended <= m_judged - m_rule.within_s) return;
    const bool paid = view::is_paid(payment);
    Sums one;
    one.payments = 1;
    switch (m_limit.measure) {
        case Measure::refused:
            if (!paid && view::may_have_paid(payment)) return;
            one.hits = paid ? 0 : 1;
            break;
        case Measure::took:  // only commits count, because an abort after a timeout says nothing about latency
            if (!paid) return;
            one.hits = payment.age_ns(payment.ended_hlc) > m_limit.more_than ? 1 : 0;
            break;
        case Measure::amount:
            if (!payment.payment || payment.payment->amount.currency != m_limit.currency) return;
            one.money = payment.payment->amount.minor;
            break;
        case Measure::age:
            return;
        case Measure::count:
            break;
    }
    second(ended).add(one, 1);
    if (ended <= m_judged) m_span.add(one, 1);  // reported late by a slow disk, so it counts from now on
}

void Gauge::over_if_resolved(const view::Transaction& payment) {
    if (view::is_final(payment) && m_pending.erase(payment.xid) > 0) over(payment);
}

void Gauge::turned_away(std::int64_t at_ns, std::uint64_t payments) {
    if (m_limit.measure == Measure::refused && m_filter.empty()) refuse(at_ns, payments);
}

void Gauge::turned_away(const view::Transaction& payment) {
    if (asks_who_was_turned_away() && m_filter.matches(payment, as_of(payment.ended_hlc))) refuse(payment.ended_hlc, 1);
}

void Gauge::refuse(std::int64_t at_ns, std::uint64_t payments) {
    const std::int64_t at = at_ns / ns_of_second;
    if (at >= m_from) m_counted += payments;
    if (at <= m_judged - m_rule.within_s) return;
    const Sums all{payments, payments, payments, {}};
    second(at).add(all, 1);
    if (at <= m_judged) m_span.add(all, 1);
}

bool Gauge::passes() const {
    const std::uint64_t payments = m_span.payments, hits = m_span.hits;
    switch (m_limit.measure) {
        case Measure::refused:
            return payments >= payments_least && hits * 10'000 > payments * static_cast<std::uint64_t>(m_limit.more_than);
        case Measure::took:
            return payments >= payments_least && hits * 100 > payments;
        case Measure::age:
            return !m_open.empty() && (m_judged + 1) * ns_of_second - m_open.begin()->first > m_limit.more_than;
        case Measure::amount:
            return m_span.money > m_limit.more_than;
        case Measure::count:
            return payments > static_cast<std::uint64_t>(m_limit.more_than);
    }
    return false;
}

std::uint64_t Gauge::excess() const {
    switch (m_limit.measure) {
        case Measure::refused:
        case Measure::took:
            return m_span.payments == 0 ? 0 : m_span.hits * 1'000'000 / m_span.payments;
        case Measure::age:
            return m_open.empty()
                       ? 0
                       : static_cast<std::uint64_t>(std::max<std::int64_t>(0, (m_judged + 1) * ns_of_second - m_open.begin()->first));
        case Measure::amount:
            return static_cast<std::uint64_t>(base::saturated(m_span.money));
        case Measure::count:
            return m_span.payments;
    }
    return 0;
}

Text Gauge::reading() const {
    const Text span = base::exact_duration_text(m_rule.within_s * ns_of_second);
    const std::string payments = count_text(m_span.payments), share = share_text(m_span.hits, m_span.payments);
    const bool none = m_span.payments == 0;
    switch (m_limit.measure) {
        case Measure::refused:
            if (none) return msg("no payments finished within %1", span);
            return m_span.away == 0 ? msg("%1 % of %2 payments were aborted within %3", share, payments, span)
                                    : msg("%1 % of %2 payments were aborted or rejected within %3 (%4 rejected on submission)", share,
                                          payments, span, count_text(m_span.away));
        case Measure::took:
            if (none) return msg("no payments committed within %1", span);
            return msg("%1 % of %2 payments took longer than %3 within %4", share, payments, more_than_text(m_limit), span);
        case Measure::age: {
            if (m_open.empty()) return msg("no open payments");
            const Text age = base::duration_text((m_judged + 1 - m_open.begin()->first / ns_of_second) * ns_of_second);
            return msg("the oldest open payment started %1 ago", age);
        }
        case Measure::amount:
            return msg("%1 in %2 payments within %3", base::wide_sum_text(m_span.money, m_limit.currency), payments, span);
        case Measure::count:
            return msg("%1 payments finished within %2", payments, span);
    }
    return {};
}

// This text is logged and is shown for as long as the alert fires, so it contains no age, which would be wrong a second later.
Text Gauge::firing_reason() const {
    return m_limit.measure == Measure::age ? msg("a payment has been open for more than %1", more_than_text(m_limit)) : reading();
}

void Gauge::judge(std::int64_t now, bool has_ended, const Tell& tell) {
    const std::int64_t at_ns = (now + 1) * ns_of_second;
    if (passes()) {
        m_well_since = 0;
        m_recovery_seen = false;
        if (const std::uint64_t bad = excess(); m_since_ns == 0 || bad > m_worst) {
            m_worst = bad;
            m_worst_text = reading();
        }
        if (m_since_ns != 0) return;
        m_since_ns = at_ns;
        return tell({true, m_since_ns, at_ns, firing_reason(), {}});
    }
    if (m_since_ns == 0) return;
    if (m_well_since == 0) m_well_since = now;
    // While no payment ends, the share changes only because older ones leave the span.
    if (has_ended && m_span.payments >= payments_least) m_recovery_seen = true;
    if (now - m_well_since < quiet_s) return;
    const bool is_share = m_limit.measure == Measure::refused || m_limit.measure == Measure::took;
    const bool stopped = is_share && !m_recovery_seen;
    const Turn turn{false,        m_since_ns, at_ns, stopped ? msg("%1; %2", traffic_stopped_text(), reading()) : reading(),
                    m_worst_text, stopped};
    m_since_ns = m_well_since = 0;
    m_worst = 0;
    m_worst_text.clear();
    tell(turn);
}

void Gauge::advance(std::int64_t watermark_ns, const Tell& tell) {
    const std::int64_t last = watermark_ns / ns_of_second - 1;  // the last complete second
    while (m_judged < last) {
        const std::int64_t now = ++m_judged;
        while (!m_seconds.empty() && m_seconds.front().second <= now - m_rule.within_s) {
            m_span.add(m_seconds.front().sums, -1);
            m_seconds.pop_front();
        }
        const auto place = std::lower_bound(m_seconds.begin(), m_seconds.end(), now,
                                            [](const Second& one, std::int64_t wanted) { return one.second < wanted; });
        const bool has_ended = place != m_seconds.end() && place->second == now;
        if (has_ended) m_span.add(place->sums, 1);
        for (; !m_closing.empty() && m_closing.begin()->first <= now; m_closing.erase(m_closing.begin())) {
            const auto& [ended, xid] = *m_closing.begin();
            if (const auto known = m_begun.find(xid); known != m_begun.end() && known->second.ended == ended)
                close(xid);  // otherwise it has been reopened
        }
        judge(now, has_ended, tell);
    }
}

}  // namespace indoubt::rules
