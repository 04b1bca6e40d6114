// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/request_alerts.h"

#include <algorithm>
#include <random>
#include <tuple>

#include "support/test_main.h"
#include "view/filter/filter.h"

using namespace indoubt;

class RequestAlertsTest : public QObject {
    Q_OBJECT

    using Refusal = events::Refusal;
    static constexpr std::int64_t second = 1'000'000'000;

    struct Service {
        rules::RequestWindow window;
        rules::RequestAlerts alerts;
        std::int64_t now = 1'700'000'000 * second;
        std::uint32_t threshold = 20;
        rules::Findings found;

        rules::RequestWindow::Reading read() const { return window.read(now, threshold, {}); }
        // Gives these answers in each of the next seconds, and returns the rules that have a finding afterwards.
        std::string run(int seconds, int succeeded, int failed = 0, Refusal why = Refusal::account_frozen) {
            for (int i = 0; i < seconds; ++i) {
                now += second;
                for (int n = 0; n < succeeded; ++n) window.add_success(now);
                for (int n = 0; n < failed; ++n) window.add_failure({{.refusal = why}}, now);
                found = alerts.update(read());
            }
            std::string names;
            for (const rules::Finding& one : found) names += (names.empty() ? "" : " ") + std::string(one.rule);
            return names;
        }
        bool traffic_stopped(std::string_view rule = "failing-commits") const {
            const auto ending = alerts.ending_of(*rules::built_in_name(rule).rule, read());
            return ending && ending->traffic_stopped;
        }
    };

  private slots:
    void the_window_agrees_with_a_list_of_all_answers() {
        std::mt19937 random(1);
        Service service;
        std::vector<std::pair<std::int64_t, bool>> all;  // the second, and whether it failed
        for (int step = 0; step < 3000; ++step) {
            service.now += static_cast<std::int64_t>(random() % (step % 500 == 0 ? 90'000 : 400)) * 1'000'000;
            const bool fails = all.emplace_back(service.now / second, random() % 3 == 0).second;
            const auto why = random() % 2 == 0 ? Refusal::timeout : Refusal::declined;
            if (fails) service.window.add_failure({{.refusal = why}, {7, base::Currency::of("EUR")}}, service.now);
            if (!fails) service.window.add_success(service.now);
            std::uint64_t answered = 0, failed = 0, by_reason = 0;
            for (auto one = all.rbegin(); one != all.rend() && one->first > service.now / second - 60; ++one, ++answered)
                failed += one->second ? 1 : 0;
            const rpcs::RequestHealth health = service.read().health;
            for (const auto& reason : health.reasons) by_reason += reason.requests;
            QCOMPARE(std::tuple(health.answered, health.failed, by_reason), std::tuple(answered, failed, failed));
            QCOMPARE(health.failed_amounts.empty() ? 0 : health.failed_amounts.front().minor, static_cast<std::int64_t>(7 * failed));
            QVERIFY(std::ranges::is_sorted(health.reasons, std::greater(), &rpcs::FailureReason::requests));
            QVERIFY(health.seconds.size() == 60 && (fails ? health.seconds.back().failed : health.seconds.back().succeeded) > 0);
        }
    }

    void every_reason_has_a_known_code_and_a_valid_filter() {
        using Kind = rules::RequestFailure::Kind;
        Service service;
        std::vector<rules::RequestFailure> all{{Kind::interrupted},
                                               {Kind::aborted, Refusal::timeout, {}, base::NodeId::of("B")},
                                               {Kind::error, {}, base::ErrorCode::unavailable},
                                               {Kind::error, {}, base::ErrorCode::deadline_exceeded}};
        for (int number = 0; number <= events::refusal_kinds; ++number) all.push_back({Kind::aborted, static_cast<Refusal>(number)});
        for (const int requests : {1, 30}) {
            for (const auto& why : all)
                for (int i = 0; i < requests; ++i)
                    service.window.add_failure({why, {}, second, true, {base::NodeId::of("T"), 1, 1}}, service.now);
            for (const auto& reason : service.read().health.reasons) {
                QCOMPARE(std::ranges::count(rules::request_failure_codes(), reason.code), 1);
                QVERIFY2(!reason.filter.empty() && view::Filter::parse(reason.filter, view::Scope::payments).ok(), reason.filter.c_str());
            }
        }
    }

    void the_threshold_needs_twenty_requests_and_is_inclusive() {
        QCOMPARE(Service().run(1, 0, 19), "");
        QCOMPARE(Service().run(1, 0, 20), "failing-commits");
        QCOMPARE(Service().run(1, 81, 19), "");
        QCOMPARE(Service().run(1, 80, 20, Refusal::operator_order), "failing-commits");
        Service service;
        service.threshold = 50;
        QCOMPARE(service.run(1, 51, 49), "");
        QCOMPARE(service.run(1, 0, 2), "failing-commits");
        QCOMPARE(service.found.front().text.english(), "51 of 102 requests (50 %) failed within a minute: 51 declined (account frozen)");
    }

    void a_share_that_needs_the_lack_of_funds_is_a_warning() {
        Service service;
        QCOMPARE(service.run(1, 80, 19), "");
        QCOMPARE(service.run(1, 0, 1, Refusal::insufficient_funds), "insufficient-funds");
        QCOMPARE(service.read().health.level, rpcs::RequestLevel::warning);
        QCOMPARE(service.run(1, 0, 2), "failing-commits");  // It replaces the warning.
        QVERIFY(!service.traffic_stopped("insufficient-funds"));
        QCOMPARE(service.read().health.level, rpcs::RequestLevel::critical);
    }

    void a_recovery_resolves_before_the_minute_has_passed() {
        Service service;
        QCOMPARE(service.run(60, 0, 10), "failing-commits");
        const std::int64_t first = service.found.front().since_ns;
        QCOMPARE(service.run(9, 10), "failing-commits");
        QCOMPARE(service.run(1, 10), "");
        QVERIFY(!service.traffic_stopped());
        const std::int64_t ended = service.now;
        QCOMPARE(service.run(5, 9, 1), "");  // Most requests of the last minute have still failed.
        QCOMPARE(service.run(1, 0, 10), "failing-commits");
        QVERIFY(first < ended && service.found.front().since_ns >= ended);
    }

    void only_timeouts_select_the_payments_that_timed_out() {
        for (const auto& [why, filter] : {std::pair(Refusal::timeout, "refusal:timeout"), {Refusal::account_frozen, "is:refused"}}) {
            Service service;
            service.run(3, 0, 10, why);
            QCOMPARE(service.found.at(0).filter, filter);
        }
    }

    void a_stray_failure_does_not_date_the_alert() {
        Service service;
        service.run(1, 9, 1);
        service.run(20, 10);
        const std::int64_t begin = service.now + second;
        QCOMPARE(service.run(10, 0, 10), "failing-commits");
        QCOMPARE(service.found.front().since_ns, begin);
    }

    void an_end_without_traffic_is_no_recovery() {
        for (const int last_successes : {0, 5}) {
            Service service;
            service.run(30, 5, 5);
            QCOMPARE(service.run(1, last_successes), "failing-commits");
            QCOMPARE(service.run(58, 0), "failing-commits");
            QCOMPARE(service.run(2, 0), "");
            QVERIFY(service.traffic_stopped());
        }
    }

    void a_few_requests_that_still_fail_continue_the_alert() {
        Service service;
        service.run(1, 0, 20);
        for (int i = 0; i < 20; ++i) {
            service.run(1, 0, 1);
            QCOMPARE(service.run(20, 0), "failing-commits");
        }
    }

    void a_cause_that_only_payments_reveal_may_outlast_the_traffic() {
        Service service;
        QVERIFY(!service.traffic_stopped("no-answer"));
        service.run(10, 10);
        QVERIFY(!service.traffic_stopped("no-answer"));
        service.run(5, 0);
        QVERIFY(service.traffic_stopped("no-answer"));
        QVERIFY(!service.traffic_stopped("node-down"));
    }
};

INDOUBT_TEST(RequestAlertsTest);
#include "request_alerts_test.moc"
