// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/waited.h"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "client/api/read_state.h"
#include "client/report/alerts.h"
#include "client/report/breaks.h"
#include "client/report/breaks_by_time.h"
#include "client/report/forced.h"
#include "client/report/wait_reasons.h"
#include "view/queries/waited.h"

namespace indoubt::report {

namespace {

constexpr std::int64_t second_long = 1'000'000'000;
constexpr std::int64_t around_ns = 60 * second_long;     // looked at first on each side of the stretch
constexpr std::int64_t goes_on_ns = 30 * second_long;    // what is wrong so near to the border of what is known may go on behind it
constexpr std::int64_t made_good_ns = 60 * second_long;  // after a repair; a longer wait has another cause as well
constexpr int around_most = 7;                           // each look at twice as much: two hours

class Search {
  public:
    Search(client::OperatorClient& client, const AtOnce& known, Span span, const Reader& reader, const Reading& reading)
        : m_client(client), m_known(known), m_span(span), m_reader(reader), m_reading(reading) {
        m_breaks = breaks_of(known.history.marks, known.nodes);
        m_by_time = BreaksByTime(m_breaks);
    }

    base::Result<Waited> run() {
        if (auto going = next(); !going) return going.error();
        auto begin = state_at(m_span.from_hlc);
        if (!begin) return begin.error();
        if (auto going = next(); !going) return going.error();
        auto paid = paid_in(m_client, m_span, open_in(*begin), m_reader);
        if (!paid) return paid.error();
        m_waited.paid = std::move(*paid);
        for (const Text& sentence : m_waited.paid.missing) add_missing(sentence);
        take(m_waited.paid.begun);
        take(m_waited.paid.before);
        if (auto looked = look_around(); !looked) return looked.error();
        count(*begin);
        tell_what_is_missing();
        return std::move(m_waited);
    }

  private:
    base::Result<> next() {
        if (m_reading.stop.stop_requested()) return base::unavailable(msg("nobody waits for this report any more"));
        if (m_reading.step) m_reading.step(m_done, m_looks);
        ++m_done;
        return base::Ok{};
    }

    void add_missing(const Text& sentence) {
        std::vector<Text>& missing = m_waited.missing;
        if (!sentence.empty() && std::find(missing.begin(), missing.end(), sentence) == missing.end()) missing.push_back(sentence);
    }

    base::Result<view::View> state_at(std::int64_t at) {
        constexpr std::size_t events_around = 2;  // the state comes before them
        const auto moment = m_client.moment(at, events_around);
        if (!moment) return moment.error();
        add_missing(moment->missing);
        return client::view_at(*moment, at);
    }

    // And what was forced and still stood so.
    std::vector<view::TransactionPtr> open_in(const view::View& then) const {
        std::set<base::Xid> all;
        for (const auto& xid : then.open_transactions()) all.insert(xid);
        for (const view::Cause& cause : then.causes(std::max(m_span.from_hlc, then.last_hlc())))
            all.insert(cause.payments.begin(), cause.payments.end());
        std::vector<view::TransactionPtr> payments;
        for (const auto& xid : all)
            if (auto payment = then.find(xid)) payments.push_back(std::move(payment));
        return payments;
    }

    bool explained(const view::Transaction& payment) const {
        const std::int64_t end = payment.begun_hlc + payment.age_ns(m_reader.now_hlc);
        const std::int64_t late_hlc = late_since(payment, m_reader.now_hlc);
        return !m_by_time.each(payment.begun_hlc, end, [&](std::size_t place) {
            const PastCause& one = m_breaks[place];
            return one.since_hlc >= late_hlc || (one.until_hlc != 0 && end - one.until_hlc > made_good_ns) ||
                   !waited_for(payment, one, m_reader.now_hlc);
        });
    }

    // Each breakdown of the stretch that it waited for, by its place in `causes`, where they stand first.
    std::vector<std::size_t> held_up_by(const view::Transaction& payment) const {
        const std::int64_t end = payment.begun_hlc + payment.age_ns(m_reader.now_hlc);
        std::vector<std::size_t> places;
        m_by_time.each(payment.begun_hlc, end, [&](std::size_t place) {
            const PastCause& one = m_breaks[place];
            // It ended before the repair or within a minute of it, so nothing else delayed it.
            const bool made_good = one.until_hlc == 0 || end - one.until_hlc <= made_good_ns;
            const bool meets = one.since_hlc <= m_span.until_hlc && (made_good ? end : one.until_hlc) >= m_span.from_hlc;
            if (meets && waited_for(payment, one, m_reader.now_hlc)) places.push_back(place);
            return true;
        });
        return places;
    }

    // Those that had to wait for something that left no mark in the history.
    void take(const std::vector<view::TransactionPtr>& payments) {
        for (const auto& payment : payments)
            if (view::had_to_wait(*payment, 0, std::numeric_limits<std::int64_t>::max(), m_reader.now_hlc) && !explained(*payment))
                m_kept.add(payment, m_reader.now_hlc);
    }

    // What payments tell may have begun before the stretch, or gone on after it: others tell of that.
    base::Result<> look_around() {
        std::int64_t from = m_span.from_hlc, until = m_span.until_hlc, step = around_ns;
        bool before = from > m_known.history.first_hlc, after = until < m_reader.now_hlc;
        for (int i = 0; i < around_most && (before || after); ++i, step *= 2) {
            m_looks = std::max(m_looks, m_done + 1);
            if (auto going = next(); !going) return going.error();
            if (before) {
                const auto found = late_between(m_client, {from - step, from});
                if (!found) return found.error();
                take(*found);
                from -= step;
            }
            if (after) {
                const auto found = late_between(m_client, {until, until + step});
                if (!found) return found.error();
                take(*found);
                until += step;
            }
            const std::vector<PastCause> causes = m_kept.causes(m_known.nodes);
            const auto any = [&](auto&& reaches) {
                return std::any_of(causes.begin(), causes.end(),
                                   [&](const PastCause& one) { return one.meets(m_span.from_hlc, m_span.until_hlc) && reaches(one); });
            };
            before = before && from > m_known.history.first_hlc && any([&](const auto& one) { return one.since_hlc - from < goes_on_ns; });
            after = after && until < m_reader.now_hlc &&
                    any([&](const auto& one) { return one.until_hlc == 0 || until - one.until_hlc < goes_on_ns; });
        }
        return base::Ok{};
    }

    void count(const view::View& begin) {
        std::map<base::Xid, view::TransactionPtr> late, known;
        for (const auto* some : {&m_waited.paid.begun, &m_waited.paid.before})
            for (const auto& payment : *some) {
                known.emplace(payment->xid, payment);
                if (view::had_to_wait(*payment, m_span.from_hlc, m_span.until_hlc, m_reader.now_hlc)) late.emplace(payment->xid, payment);
            }
        m_kept.ask_who_was_slow([this](const base::Xid& xid) {
            auto events = m_client.timeline(xid);
            return events ? std::move(*events) : std::vector<events::Event>();
        });
        std::vector<PastCause>& causes = m_waited.causes;
        causes = m_breaks;
        std::map<base::Xid, std::size_t> kept;
        for (PastCause& one : m_kept.causes(m_known.nodes)) {
            for (const base::Xid& xid : std::exchange(one.payments, {})) kept.emplace(xid, causes.size());
            causes.push_back(std::move(one));
        }
        for (const auto& [xid, payment] : late) {
            std::vector<std::size_t> places = held_up_by(*payment);
            const auto found = kept.find(xid);
            if (found != kept.end() && causes[found->second].since_hlc <= m_span.until_hlc) places.push_back(found->second);
            for (const std::size_t place : places) causes[place].payments.push_back(xid);
            m_waited.for_several += places.size() > 1 ? 1 : 0;
        }
        std::vector<view::TransactionPtr> all;
        for (const auto& [xid, payment] : known) all.push_back(payment);
        for (PastCause& one : forced_among(m_client, all, m_known.nodes, m_reader.now_hlc))
            if (one.meets(m_span.from_hlc, m_span.until_hlc)) causes.push_back(std::move(one));
        for (PastCause& one : alerts_in(m_client, begin, m_known.orders, m_span, m_reader.now_hlc)) causes.push_back(std::move(one));
        // Waiting payments are retried a few seconds after a repair, so a time range that begins then still reports the cause.
        std::erase_if(causes, [&](const PastCause& one) { return one.payments.empty() && !one.meets(m_span.from_hlc, m_span.until_hlc); });
        std::stable_sort(causes.begin(), causes.end(), [](const auto& a, const auto& b) { return a.since_hlc < b.since_hlc; });
        for (PastCause& one : causes)
            for (const base::Xid& xid : one.payments) {
                const view::TransactionPtr& payment = known.at(xid);
                late.emplace(xid, payment);  // what was forced is listed, too
                if (payment->payment) events::add(one.money, payment->payment->amount);
            }
        for (const auto& [xid, payment] : late) m_waited.payments.push_back(payment);
        // The worst first: open damage, what else was forced, what is still open.
        const auto order = [](const view::Transaction& t) { return std::tuple(!t.damage_open(), !was_forced(t), !t.open(), t.begun_hlc); };
        std::stable_sort(m_waited.payments.begin(), m_waited.payments.end(),
                         [&](const auto& a, const auto& b) { return order(*a) < order(*b); });
    }

    void tell_what_is_missing() {
        constexpr std::int64_t behind_ns = 5 * second_long;  // the index always follows a little behind
        const client::HistorySpan& history = m_known.history;
        if (const std::int64_t known = history.indexed_hlc; known != 0 && known + behind_ns < std::min(m_span.until_hlc, history.last_hlc))
            add_missing(msg("The history is still being read: of crashes and faults after %1 some may be missing.",
                            time_text(known, m_reader.zone)));
        if (m_waited.missing.empty())  // else the same nodes are named already
            for (const Text& sentence : not_reached(history.coverage, m_reader.zone)) add_missing(sentence);
    }

    client::OperatorClient& m_client;
    const AtOnce& m_known;
    const Span m_span;
    const Reader& m_reader;
    const Reading& m_reading;
    std::size_t m_done = 0, m_looks = 3;  // the begin, the payments, and those around
    std::vector<PastCause> m_breaks;
    BreaksByTime m_by_time;
    KeptWaiting m_kept;
    Waited m_waited;
};

}  // namespace

base::Result<Waited> waited_in(client::OperatorClient& client, const AtOnce& known, Span span, const Reader& reader,
                               const Reading& reading) {
    return Search(client, known, span, reader, reading).run();
}

}  // namespace indoubt::report
