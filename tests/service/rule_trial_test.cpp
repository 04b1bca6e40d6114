// SPDX-License-Identifier: GPL-3.0-or-later
// A trial on the rows of the history reports what the live rule would have reported, in bounded memory.
#include "service/alerts/rule_trial.h"

#include <algorithm>
#include <map>
#include <random>

#include "alerts/rules/payments.h"
#include "base/process_memory.h"
#include "service/endless_logs.h"
#include "service/recorded_host.h"
#include "support/test_main.h"
#include "support/typed_note.h"

using namespace indoubt;

namespace {

constexpr std::int64_t one_second = 1'000'000'000;

rules::Rule rule_of(const std::string& when, const std::string& filter = {}) {
    return rules::valid({"tried", filter, when, 30, {}}).value();
}

base::Result<operators::RuleTrial> tried(operators::Host& host, const rules::Rule& rule, std::int64_t from_ns = 0) {
    return operators::try_rule(
        host, rule, {.from_ns = from_ns}, [](double) {}, std::atomic<bool>(false));
}

events::Event as_abort(events::Event event) {
    auto record = std::make_shared<events::Record>(*event.record());
    record->outcome = events::Outcome::abort;
    event.payload = events::RecordPtr(std::move(record));
    return event;
}

// Six bursts of payments, with pauses in which alerts resolve. Some are slow, aborted, or claimed before or after their end.
std::vector<events::Event> write_bursts(tests::RecordedHost& host) {
    std::mt19937 random(7);
    const auto below = [&](std::int64_t limit) { return static_cast<std::int64_t>(random()) % limit; };
    std::multimap<std::int64_t, events::Event> planned;  // by milliseconds
    std::uint64_t number = 0;
    for (std::int64_t burst = 0; burst < 6; ++burst)
        for (int i = 0; i < 60; ++i) {
            const std::int64_t begun = burst * 300'000 + below(40'000);
            const std::int64_t decided = begun + 10 + (burst % 2 == 1 && below(4) == 0 ? below(50'000) : below(100));
            const auto records = tests::committed(++number, below(2) == 0 ? "RENT" : "WAGES");
            const base::Xid xid = records.front().xid;
            const bool aborts = burst % 3 == 0 && below(2) == 0;
            for (std::size_t r = 0; r < records.size(); ++r)
                planned.emplace(r < 3 ? begun : decided, r >= 3 && aborts ? as_abort(records[r]) : records[r]);
            const auto claim = std::make_shared<events::OperatorNote>(tests::typed({"ana", "", "", "claim", "", 0}));
            if (below(3) == 0) planned.emplace(begun + 1 + below(20'000), tests::note_record(xid.coordinator, xid, claim));
        }
    for (const auto& record : tests::in_doubt(++number, "RENT")) planned.emplace(1'900'000, record);
    std::vector<events::Event> written;
    std::int64_t now_ms = 0;
    for (const auto& [at_ms, event] : planned) {
        host.pass((at_ms - std::exchange(now_ms, at_ms)) * 1'000'000);
        written.push_back(host.write(event));
    }
    host.pass(100 * one_second);
    return written;
}

QString alert_line(std::int64_t from_ns, std::int64_t until_ns, const Text& worst) {
    return QString("%1..%2 %3").arg(from_ns / one_second).arg(until_ns / one_second).arg(QString::fromStdString(worst.english()));
}

// The live evaluation: one view of all events, whose changes reach the gauge once a second.
std::pair<QStringList, std::uint64_t> live_alerts(const rules::Rule& rule, const std::vector<events::Event>& records, std::int64_t from_ns,
                                                  std::int64_t until_ns) {
    view::View view;
    rules::PaymentEnds ends;
    rules::Gauge gauge(rule, from_ns);
    QStringList alerts;
    const auto take = [&](const rules::Gauge::Turn& turn) {
        if (!turn.firing) alerts << alert_line(turn.since_ns, turn.at_ns, turn.worst);
    };
    auto next = records.begin();
    for (std::int64_t now = records.front().hlc / one_second * one_second; now <= until_ns; now += one_second) {
        for (; next != records.end() && next->hlc < now; ++next) view.fold(*next);
        for (const base::Xid& xid : view.take_changed()) rules::tell(gauge, ends.look(*view.find(xid)), *view.find(xid));
        ends.advance(now);
        gauge.advance(now - one_second, take);
    }
    if (gauge.firing_since_ns() != 0) alerts << alert_line(gauge.firing_since_ns(), 0, gauge.worst());
    return {alerts, gauge.counted()};
}

struct LongPast {
    explicit LongPast(std::uint64_t payments) : host(payments) {
        host.pass(host.now_ns() - host.FakeHost::now_ns());  // the hub's clock
        history.emplace(host);
    }
    tests::EndlessLogs host;
    std::optional<tests::FollowedHistory> history;
};

}  // namespace

class RuleTrialTest : public QObject {
    Q_OBJECT
  private slots:
    void it_reports_what_the_live_rule_reported() {
        tests::RecordedHost host;
        const auto records = write_bursts(host);
        const tests::FollowedHistory history(host);
        const std::pair<const char*, const char*> cases[] = {{"count>20", ""},
                                                             {"count>10", "ref:RENT"},
                                                             {"count>35", "claimed:none"},
                                                             {"count>1", "claimed:ana"},
                                                             {"refused>20%", ""},
                                                             {"took>2s", ""},
                                                             {"amount>15EUR", "state:committed"},
                                                             {"age>10s", ""},
                                                             {"age>10s", "state:in-doubt"},
                                                             {"age>10s", "ref:RENT claimed:none"}};
        for (const auto& [when, filter] : cases)
            for (const std::int64_t from_ns : {std::int64_t{0}, records.front().hlc + 335 * one_second}) {
                const rules::Rule rule = rule_of(when, filter);
                const auto trial = tried(host, rule, from_ns);
                QVERIFY2(trial.ok(), trial ? "" : trial.error().message.c_str());
                QVERIFY2(trial->complete_until.exact() && trial->missing.empty(), trial->missing.c_str());
                QStringList alerts{when, filter};
                for (const auto& alert : trial->alerts) alerts << alert_line(alert.from_ns, alert.until_ns, alert.text);
                const auto [live, counted] = live_alerts(rule, records, trial->from_ns, trial->until_ns);
                QVERIFY2(!live.isEmpty(), when);
                QCOMPARE(alerts, (QStringList{when, filter} + live));
                QCOMPARE(trial->payments, counted);
            }
    }
    void a_state_that_is_not_stored_is_rejected() {
        tests::RecordedHost host;
        const tests::FollowedHistory history(host);
        for (const char* term : {"is:blocked", "state:blocked", "is:waiting"}) {
            const auto trial = tried(host, rule_of("age>1m", std::string("party:mara not ") + term));
            QVERIFY(!trial.ok() && trial.error().code == base::ErrorCode::invalid_argument);
            QVERIFY2(trial.error().message.find(term) != std::string::npos, trial.error().message.c_str());
        }
        QVERIFY(tried(host, rule_of("age>1m", "state:in-doubt,blocked")).ok());
        QVERIFY(tried(host, rule_of("count>1", "not is:blocked")).ok());
        QVERIFY(tried(host, rule_of("count>1", "is:faulted")).ok());
    }
    void memory_does_not_grow_and_it_ends_when_the_caller_has_gone() {
        constexpr std::uint64_t payments = 24'000;
        LongPast past(payments);
        const rules::Rule rule = rule_of("count>1000");
        std::atomic<bool> gone = false;
        std::vector<std::size_t> memory;
        const auto measure = [&](double) { memory.push_back(base::memory_use().used()); };
        const auto trial = operators::try_rule(past.host, rule, {}, measure, gone);
        QVERIFY(trial.ok() && memory.size() > 50);
        QCOMPARE(trial->payments, payments);
        QCOMPARE(trial->count, std::uint64_t{1});
#ifndef INDOUBT_ADDRESS_SANITIZER  // AddressSanitizer does not reuse freed memory at once.
        QVERIFY(std::ranges::max(memory) < memory.front() + 30'000'000);
#endif

        int reports = 0;
        const auto leave = [&](double) { gone = ++reports > 0; };
        const auto left = operators::try_rule(past.host, rule, {}, leave, gone);
        QVERIFY(!left && left.error().code == base::ErrorCode::aborted);
        QCOMPARE(reports, 1);
    }
};

INDOUBT_TEST(RuleTrialTest);
#include "rule_trial_test.moc"
