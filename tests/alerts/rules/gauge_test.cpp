// SPDX-License-Identifier: GPL-3.0-or-later
// The gauge keeps running sums. This test compares them with a full recount of all payments, for every second of random runs.
#include <algorithm>
#include <optional>

#include "alerts/rules/gauge.h"
#include "alerts/rules/payments.h"
#include "base/prng.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/outcomes/result.h"

using namespace indoubt;
using rules::Gauge;

namespace {

constexpr std::int64_t second = 1'000'000'000, begin = 1'700'000'000 * second;

struct Life {
    view::Transaction payment;  // its final state; ended_hlc 0: it never ends
    view::Transaction at(std::int64_t now) const {
        view::Transaction then = payment;
        if (then.ended_hlc == 0 || then.ended_hlc >= now) {
            then.ended_hlc = 0;
            then.state = view::PaymentState::active;
        }
        then.last_hlc = std::min(then.last_hlc, now);
        return then;
    }
};

Life life(std::uint64_t number, std::int64_t from, std::int64_t took, bool paid, std::int64_t minor, const char* currency = "EUR") {
    Life one;
    one.payment.xid = {base::NodeId::of("T"), 1, number};
    auto payment = tests::transfer("R-" + std::to_string(number), "A", "A-1", "B", "B-1", minor);
    payment->amount.currency = base::Currency::of(currency);
    payment->debtor.name = number % 3 == 0 ? "Mara" : "Yusuf";
    one.payment.payment = payment;
    one.payment.begun_hlc = from;
    one.payment.ended_hlc = took == 0 ? 0 : from + took;
    one.payment.last_hlc = from + took;
    one.payment.state = took == 0 ? view::PaymentState::active : paid ? view::PaymentState::committed : view::PaymentState::aborted;
    return one;
}

// Failures come in waves, so that alerts fire and resolve.
std::vector<Life> lives(std::uint64_t seed, std::int64_t seconds) {
    base::Prng random(seed);
    std::vector<Life> all;
    std::uint64_t number = 0;
    for (std::int64_t at = 0; at < seconds; ++at) {
        const bool bad = at / 150 % 2 == 1;
        for (auto count = random.below(6); count > 0; --count) {
            const bool stays = random.chance(2);
            const std::int64_t took = stays ? 0 : random.between(1, bad ? 9 * second : second / 2);
            all.push_back(life(++number, begin + at * second + random.between(0, second - 1), took, !random.chance(bad ? 700 : 50),
                               random.between(1, 100'000), random.chance(100) ? "JPY" : "EUR"));
        }
    }
    std::sort(all.begin(), all.end(), [](const Life& a, const Life& b) { return a.payment.last_hlc < b.payment.last_hlc; });
    return all;
}

// Whether the rule's threshold is exceeded at the end of this second.
bool passes(const rules::Rule& rule, const std::vector<Life>& all, std::int64_t now) {
    const auto limit = rules::read_limit(rule.when).value();
    const auto filter = view::Filter::parse(rule.filter).value();
    std::int64_t count = 0, hits = 0, sum = 0;
    for (const Life& one : all) {
        const auto& payment = one.payment;
        if (limit.measure == rules::Measure::age) {
            const bool open = payment.begun_hlc < (now + 1) * second && (payment.ended_hlc == 0 || payment.ended_hlc >= (now + 1) * second);
            if (open && filter.matches(one.at((now + 1) * second), {}) && (now + 1) * second - payment.begun_hlc > limit.more_than)
                return true;
            continue;
        }
        const std::int64_t ended = payment.ended_hlc / second;
        if (payment.ended_hlc == 0 || ended > now || ended <= now - rule.within_s || !filter.matches(payment, {})) continue;
        const bool paid = payment.state == view::PaymentState::committed;
        if (limit.measure == rules::Measure::took && !paid) continue;
        if (limit.measure == rules::Measure::amount && payment.payment->amount.currency != limit.currency) continue;
        ++count;
        sum += payment.payment->amount.minor;
        hits += limit.measure == rules::Measure::refused ? !paid : payment.ended_hlc - payment.begun_hlc > limit.more_than;
    }
    switch (limit.measure) {
        case rules::Measure::refused:
            return count >= 20 && hits * 10'000 > count * limit.more_than;
        case rules::Measure::took:
            return count >= 20 && hits * 100 > count;
        case rules::Measure::amount:
            return sum > limit.more_than;
        default:
            return count > limit.more_than;
    }
}

}  // namespace

class GaugeTest : public QObject {
    Q_OBJECT
  private slots:
    void the_gauge_agrees_with_a_full_recount_data() {
        QTest::addColumn<QString>("when");
        QTest::addColumn<QString>("filter");
        QTest::addColumn<int>("within");
        QTest::addRow("refusals") << "refused>40%"
                                  << "" << 60;
        QTest::addRow("refusals of some") << "refused>40%"
                                          << "party:mara" << 120;
        QTest::addRow("latency") << "took>5s"
                                 << "" << 30;
        QTest::addRow("age") << "age>20s"
                             << "party:yusuf" << 60;
        QTest::addRow("amount") << "amount>80000 EUR"
                                << "" << 60;
        QTest::addRow("count") << "count>100"
                               << "state:aborted" << 60;
    }
    void the_gauge_agrees_with_a_full_recount() {
        QFETCH(QString, when);
        QFETCH(QString, filter);
        QFETCH(int, within);
        const auto rule = rules::valid({"any", filter.toStdString(), when.toStdString(), within, {}}).value();
        int alerts = 0;
        for (std::uint64_t seed = 1; seed <= 4; ++seed) {
            constexpr std::int64_t seconds = 700;
            const auto all = lives(seed, seconds);
            base::Prng random(seed + 100);
            Gauge gauge(rule, begin);
            rules::PaymentEnds ends;
            std::vector<Gauge::Turn> turns;
            // Changes are reported in intervals of random length, and repeatedly, as a view reports them.
            for (std::int64_t now = begin; now < begin + seconds * second;) {
                now += random.between(second / 3, second);
                for (const Life& one : all) {
                    if (one.payment.begun_hlc >= now) continue;
                    const auto then = one.at(now);
                    if (!then.open() && then.ended_hlc < now - 2 * second && !random.chance(5)) continue;
                    const auto news = ends.look(then);
                    rules::tell(gauge, news, then);
                }
                ends.advance(now);
                gauge.advance(now, [&](const Gauge::Turn& turn) { turns.push_back(turn); });
            }
            // The expected transitions, recounted for each second: an alert fires immediately and resolves after a minute below the
            // threshold.
            std::vector<std::pair<bool, std::int64_t>> wanted;
            std::int64_t well = 0;
            bool firing = false;
            for (std::int64_t now = begin / second; now < begin / second + seconds; ++now) {
                const bool bad = passes(rule, all, now);
                if (bad && !firing) wanted.emplace_back(firing = true, (now + 1) * second);
                if (bad)
                    well = 0;
                else if (firing && well == 0)
                    well = now;
                if (!firing || bad || now - well < rules::quiet_s) continue;
                wanted.emplace_back(firing = false, (now + 1) * second);
                well = 0;
            }
            std::vector<std::pair<bool, std::int64_t>> said;
            for (const auto& turn : turns) said.emplace_back(turn.firing, turn.at_ns);
            while (!wanted.empty() && (said.size() < wanted.size()) && wanted.back().second > begin + (seconds - 1) * second)
                wanted.pop_back();
            QVERIFY2(said == wanted, qPrintable(QString("seed %1: %2 turns, %3 wanted").arg(seed).arg(said.size()).arg(wanted.size())));
            alerts += static_cast<int>(said.size());
        }
        QVERIFY(alerts > 0);
    }

    // The filter of an alert finds the payments that were counted, no matter when the alert is opened.
    void its_filter_finds_what_it_counted_data() {
        QTest::addColumn<QString>("when");
        QTest::addColumn<QString>("filter");
        for (const auto& [when, filter] :
             {std::pair("refused>40%", ""), {"refused>40%", "party:mara or party:nobody"}, {"took>5s", ""}, {"count>100", ""}})
            QTest::addRow("%s %s", when, filter) << when << filter;
    }
    void its_filter_finds_what_it_counted() {
        QFETCH(QString, when);
        QFETCH(QString, filter);
        const auto rule = rules::valid({"any", filter.toStdString(), when.toStdString(), 60, {}}).value();
        const auto measure = rules::read_limit(rule.when)->measure;
        const auto all = lives(3, 700);
        Gauge gauge(rule, begin);
        for (const Life& one : all)
            if (one.payment.ended_hlc != 0) gauge.over(one.payment);
        int alerts = 0;
        gauge.advance(begin + 700 * second, [&](const Gauge::Turn& turn) {
            if (!turn.firing) return;
            ++alerts;
            const auto found = view::Filter::parse(rules::counted(rule, turn.since_ns)).value();
            std::uint64_t hits = 0, payments = 0;
            for (const Life& one : all) {
                hits += found.matches(one.payment, {}) ? 1 : 0;
                const bool within = one.payment.ended_hlc >= turn.since_ns - 60 * second && one.payment.ended_hlc < turn.since_ns;
                const bool of_it = measure != rules::Measure::took || one.payment.state == view::PaymentState::committed;
                payments += within && of_it && view::Filter::parse(rule.filter)->matches(one.payment, {}) ? 1 : 0;
            }
            const std::string share = std::to_string((hits * 200 + payments) / (2 * payments)) + " % of " + std::to_string(payments) + " ";
            const std::string said = measure == rules::Measure::count ? std::to_string(hits) + " " : share;
            QVERIFY2(turn.text.starts_with(said), (turn.text + "; found " + said).c_str());
        });
        QVERIFY(alerts > 0);
    }

    void an_alert_explains_why_it_fired() {
        const auto rule = rules::valid({"many refusals", "", "refused>20%", 300, {}}).value();
        Gauge gauge(rule, begin);
        for (std::uint64_t i = 0; i < 40; ++i) gauge.over(life(i + 1, begin, second / 2, i % 4 != 0, 100).payment);
        std::vector<Gauge::Turn> turns;
        const auto keep = [&](const Gauge::Turn& turn) { turns.push_back(turn); };
        gauge.advance(begin + second, keep);
        QCOMPARE(turns.size(), std::size_t{1});
        QCOMPARE(turns[0].text, std::string("25 % of 40 payments were aborted within 5 min"));
        QCOMPARE(gauge.firing_since_ns(), begin + second);
        for (std::uint64_t i = 40; i < 60; ++i) gauge.over(life(i + 1, begin + 2 * second, second / 2, false, 100).payment);
        gauge.advance(begin + 4 * second, keep);
        QCOMPARE(gauge.worst(), std::string("50 % of 60 payments were aborted within 5 min"));
        QCOMPARE(turns.size(), std::size_t{1});
        gauge.advance(begin + 400 * second, keep);
        QCOMPARE(turns.size(), std::size_t{2});
        QVERIFY(!turns[1].firing && turns[1].since_ns == begin + second);
        QCOMPARE(turns[1].worst, std::string("100 % of 20 payments were aborted within 5 min"));  // when the first ones were too old
        QVERIFY(gauge.worst().empty());
        QCOMPARE(turns[1].text,
                 std::string("traffic has stopped or is too low to judge, so the problem may persist; no payments finished within 5 min"));
        QVERIFY(turns[1].traffic_stopped);
    }

    void an_alert_is_resolved_if_later_payments_succeed() {
        Gauge gauge(rules::valid({"refusals", "", "refused>20%", 300, {}}).value(), begin);
        for (std::uint64_t i = 0; i < 240; ++i)
            gauge.over(life(i + 1, begin + (i < 40 ? 0 : 5 * second), second / 2, i >= 40, 100).payment);
        std::vector<Gauge::Turn> turns;
        gauge.advance(begin + 400 * second, [&](const Gauge::Turn& turn) { turns.push_back(turn); });
        QCOMPARE(turns.size(), std::size_t{2});
        QVERIFY(!turns[1].traffic_stopped);
        QCOMPARE(turns[1].text, std::string("17 % of 240 payments were aborted within 5 min"));
    }

    void a_forced_payment_counts_once_and_by_its_result() {
        view::Transaction closed = life(1, begin, 1, true, 100).payment;
        closed.decision = events::Outcome::commit;
        closed.decision_durable = true;
        closed.heuristic = events::Heuristic::rollback;
        closed.branches.emplace_back().enrolled = true;
        closed.branches[0].heuristic = events::Heuristic::rollback;
        view::Transaction pending = closed;
        closed.branches[0].phase = view::BranchPhase::forgotten;
        QVERIFY(view::is_pending(pending) && view::ended_unpaid(closed));
        using Case = std::tuple<const char*, const char*, std::uint64_t>;
        for (const auto& [when, filter, while_pending] :
             {Case("refused>20%", "", 0), Case("count>0", "result:unpaid", 0), Case("count>0", "is:heuristic", 1)}) {
            Gauge gauge(rules::valid({"forced", filter, when, 300, {}}).value(), begin);
            rules::tell(gauge, rules::PaymentEnds::News::over, pending);
            rules::tell(gauge, rules::PaymentEnds::News::known, pending);
            QCOMPARE(gauge.counted(), while_pending);
            for (int again = 0; again < 2; ++again) rules::tell(gauge, rules::PaymentEnds::News::known, closed);
            QCOMPARE(gauge.counted(), std::uint64_t{1});
        }
    }

    // A rule with a filter needs the details of each payment, so it ignores a bare count of rejections.
    void payments_rejected_on_submission_count_as_refused() {
        const auto refused = rules::valid({"refusals", "", "refused>20%", 300, {}}).value();
        const auto of_some = rules::valid({"some", "party:mara", "refused>20%", 300, {}}).value();
        const auto count = rules::valid({"count", "", "count>10", 300, {}}).value();
        for (const auto& [rule, firing] : {std::pair(refused, true), {of_some, false}, {count, false}}) {
            Gauge gauge(rule, begin);
            gauge.turned_away(begin + second / 2, 600);
            std::vector<Gauge::Turn> turns;
            gauge.advance(begin + 2 * second, [&](const Gauge::Turn& turn) { turns.push_back(turn); });
            QCOMPARE(!turns.empty(), firing);
            if (firing)
                QCOMPARE(turns[0].text,
                         std::string("100 % of 600 payments were aborted or rejected within 5 min (600 rejected on submission)"));
        }
        for (const auto& [rule, says] :
             {std::pair(refused, "no payments finished within 5 min"),
              {of_some, "100 % of 20 payments were aborted or rejected within 5 min (20 rejected on submission)"},
              {count, "0 payments finished within 5 min"}}) {
            Gauge gauge(rule, begin);
            for (std::uint64_t number = 1; number <= 60; ++number)
                gauge.turned_away(*view::rejected_payment(life(number, begin, 1, false, 100).payment.payment, {}, base::NodeId::of("T"),
                                                          "T was down", begin + second / 2));
            gauge.advance(begin + 2 * second, [](const Gauge::Turn&) {});
            QCOMPARE(gauge.reading(), std::string(says));
        }
    }

    // A branch votes late, so an aborted payment is in doubt again until that branch also receives the abort.
    void a_payment_that_ends_twice_counts_once_and_is_open_no_more_data() {
        QTest::addColumn<int>("reopened");
        QTest::newRow("soon") << 2;
        QTest::newRow("when nobody remembers its end") << 400;
    }
    void a_payment_that_ends_twice_counts_once_and_is_open_no_more() {
        QFETCH(int, reopened);
        Gauge count(rules::valid({"all", "", "count>0", 3600, {}}).value(), begin);
        Gauge age(rules::valid({"old", "", "age>5s", 60, {}}).value(), begin);
        rules::PaymentEnds ends;
        using News = rules::PaymentEnds::News;
        const auto look = [&](const view::Transaction& payment) {
            const News news = ends.look(payment);
            for (Gauge* gauge : {&count, &age}) rules::tell(*gauge, news, payment);
            return news;
        };
        const auto pass = [&](std::int64_t until) {
            ends.advance(until);
            for (Gauge* gauge : {&count, &age}) gauge->advance(until, [](const Gauge::Turn&) {});
        };
        pass(begin + second);
        auto payment = life(1, begin + 2 * second, second, false, 100).payment;
        QCOMPARE(look(payment), News::over);
        pass(begin + (2 + reopened) * second);
        const std::int64_t ended = payment.ended_hlc;
        payment.state = view::PaymentState::in_doubt;
        payment.ended_hlc = 0;
        payment.last_hlc = begin + (2 + reopened) * second;
        QCOMPARE(look(payment), News::open);
        pass(begin + (10 + reopened) * second);
        QVERIFY(age.firing_since_ns() != 0);
        payment.state = view::PaymentState::aborted;
        payment.ended_hlc = ended + (10 + reopened) * second;
        QCOMPARE(look(payment), News::again);
        QCOMPARE(look(payment), News::known);
        pass(begin + (20 + reopened) * second);
        QCOMPARE(count.reading(), std::string("1 payments finished within 1 h"));
        QCOMPARE(age.reading(), std::string("no open payments"));
    }

    // The text of an alert must still be true minutes later.
    void an_age_alert_states_the_threshold_and_not_the_current_age() {
        Gauge gauge(rules::valid({"one open", "", "age>5s", 60, {}}).value(), begin);
        auto payment = life(1, begin, 0, false, 100).payment;
        gauge.open(payment);
        std::vector<Gauge::Turn> turns;
        const auto keep = [&](const Gauge::Turn& turn) { turns.push_back(turn); };
        gauge.advance(begin + 240 * second, keep);
        QCOMPARE(turns.size(), std::size_t{1});
        QCOMPARE(turns[0].text, std::string("a payment has been open for more than 5s"));
        QCOMPARE(gauge.reading(), std::string("the oldest open payment started 4 min ago"));
        payment.ended_hlc = begin + 240 * second;
        payment.state = view::PaymentState::committed;
        gauge.over(payment);
        gauge.advance(begin + 400 * second, keep);
        QCOMPARE(turns.size(), std::size_t{2});
        QCOMPARE(turns[1].worst, std::string("the oldest open payment started 4 min ago"));
    }

    void a_rate_needs_a_minimum_number_of_payments() {
        Gauge gauge(rules::valid({"any", "", "refused>20%", 300, {}}).value(), begin);
        for (std::uint64_t i = 0; i < 19; ++i) gauge.over(life(i + 1, begin, second / 2, false, 100).payment);
        gauge.advance(begin + second, [](const Gauge::Turn&) { QFAIL("it rings for 19 payments"); });
        gauge.over(life(20, begin + second, second / 2, false, 100).payment);
        int fired = 0;
        gauge.advance(begin + 2 * second, [&](const Gauge::Turn&) { ++fired; });
        QCOMPARE(fired, 1);
    }

    // Sums of money do not overflow.
    void an_overflowing_sum_still_exceeds_the_threshold() {
        Gauge gauge(rules::valid({"any", "", "amount>1000 EUR", 60, {}}).value(), begin);
        for (std::uint64_t i = 0; i < 9; ++i) gauge.over(life(i + 1, begin, 1, true, std::int64_t{1} << 62).payment);
        gauge.advance(begin + second, [](const Gauge::Turn&) {});
        QCOMPARE(gauge.firing_since_ns(), begin + second);
        gauge.advance(begin + 200 * second, [](const Gauge::Turn&) {});
        QCOMPARE(gauge.firing_since_ns(), std::int64_t{0});
        QCOMPARE(gauge.reading(), std::string("0.00 EUR in 0 payments within 1 min"));
    }
};

INDOUBT_TEST(GaugeTest);
#include "gauge_test.moc"
