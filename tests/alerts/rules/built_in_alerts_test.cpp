// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/built_in_alerts.h"

#include "alerts/rules/book.h"
#include "alerts/rules/flapping.h"
#include "cluster/node/disk_gauge.h"
#include "support/test_main.h"
#include "view/fold/causes/cause_order.h"
#include "view/fold/causes/reachability.h"
#include "view/fold/view.h"

using namespace indoubt;

class BuiltInAlertsTest : public QObject {
    Q_OBJECT

    struct Node {
        const base::NodeId id = base::NodeId::of("B");
        view::View view;
        rules::BuiltInAlerts alerts;
        base::Clock::Time now;
        std::int64_t hlc = 1'700'000'000'000'000'000;
        base::Incarnation incarnation = 0;

        Node() { fold(events::EventKind::restart); }
        void fold(events::EventKind kind) {
            events::Event event;
            event.kind = kind;
            event.node = id;
            event.incarnation = kind == events::EventKind::restart ? ++incarnation : incarnation;
            event.seq = kind == events::EventKind::restart ? 1 : 2;
            event.hlc = event.at_ns = ++hlc;
            view.fold(event);
        }
        rules::Findings others = {};
        rules::Findings findings() const {
            auto all = rules::findings_of_causes(view, hlc);
            all.insert(all.end(), others.begin(), others.end());
            return all;
        }
        QString run(int seconds) {
            QString changes;
            for (int i = 0; i < seconds; ++i)
                for (const auto& [kind, alert] : alerts.update(findings(), view, now += std::chrono::seconds(1), hlc))
                    changes += QString::fromStdString((alert.firing ? "+" : "-") + alert.rule);
            return changes;
        }
    };

  private slots:
    void only_an_outage_that_lasts_fires() {
        Node node;
        node.fold(events::EventKind::crash);
        QCOMPARE(node.run(5), "");
        node.fold(events::EventKind::restart);
        QCOMPARE(node.run(60), "");
        node.fold(events::EventKind::crash);
        QCOMPARE(node.run(5), "");
        QCOMPARE(node.run(1), "+node-down.B");
        node.fold(events::EventKind::restart);
        QCOMPARE(node.run(1), "");
        node.fold(events::EventKind::crash);
        QCOMPARE(node.run(60), "");
        node.fold(events::EventKind::restart);
        QCOMPARE(node.run(60), "-node-down.B");
    }

    void an_unreachable_node_is_neither_down_nor_up() {
        for (const bool was_down : {false, true}) {
            Node node;
            if (was_down) node.fold(events::EventKind::crash);
            QCOMPARE(node.run(60), was_down ? "+node-down.B" : "");
            node.view.fold(view::unreachable_event(node.id, "h2", node.hlc + 1, node.hlc + 1));
            QCOMPARE(node.run(60), "+node-unreachable.B");
        }
    }

    void a_resumed_alert_waits_for_the_state_of_its_node() {
        Node node;
        node.view = {};
        node.alerts.resume("node-down.B", 1);
        node.alerts.resume("Slow payments", 1);
        QCOMPARE(node.run(60), "");
        node.fold(events::EventKind::restart);
        QCOMPARE(node.run(60), "-node-down.B");
    }

    void an_alert_becomes_critical_once_when_it_stops_payments() {
        Node node;
        node.others = {{"no-answer", "B", "it is slow"}};
        QCOMPARE(node.run(60), "+no-answer.B");
        QCOMPARE(node.alerts.severity_of("no-answer.B"), rules::Severity::warning);
        node.others.front().blocks = true;
        QCOMPARE(node.run(60), "+no-answer.B");
        QCOMPARE(node.alerts.severity_of("no-answer.B"), rules::Severity::critical);
        node.others.clear();
        QCOMPARE(node.run(60), "-no-answer.B");
    }

    void every_built_in_alert_that_interrupts_payments_ranks_before_damage() {
        for (const rules::BuiltInRule& rule : rules::built_in_rules()) {
            if (rule.is_cause()) continue;
            view::Cause cause;
            cause.kind = view::Cause::Kind::rule;
            cause.rule = rule.name() + ".cluster";
            QVERIFY2((view::harm_of(view::View(), cause) < view::Harm::damage) == (rule.effect != rules::Effect::none), cause.rule.c_str());
        }
    }

    void every_kind_of_cause_has_a_rule() {
        for (int number = 0; number < static_cast<int>(view::Cause::Kind::rule); ++number) {
            view::Cause cause;
            cause.kind = static_cast<view::Cause::Kind>(number);
            cause.node = base::NodeId::of("B");
            QCOMPARE(rules::built_in_name(cause.place()).subject, "B");
        }
    }

    void failed_requests_fire_beside_the_alert_about_their_cause() {
        Node node;
        node.others = {{"node-suspended", "B", "it is suspended"}, {rules::checks::failing_commits, "cluster", "requests fail"}};
        QCOMPARE(node.run(8), "+failing-commits.cluster");
        QCOMPARE(node.run(3), "+node-suspended.B");
    }

    void three_outages_in_quick_succession_are_flapping() {
        rules::Flapping flapping;
        base::Clock::Time now;
        const auto pass = [&](int seconds, bool down) {
            const rules::Findings causes = down ? rules::Findings{{"node-down", "T", "it is down"}} : rules::Findings();
            rules::Findings found;
            for (int i = 0; i < seconds; ++i) found = flapping.update(causes, now += std::chrono::seconds(1), 1);
            return found.empty() ? std::string() : found.front().name();
        };
        for (const int up_seconds : {20, 20, 20, 20, 3, 3}) {
            QCOMPARE(pass(3, true), "");
            QCOMPARE(pass(up_seconds, false), "");
        }
        QCOMPARE(pass(3, true), "flapping.T");
        QCOMPARE(pass(10, false), "flapping.T");
        QCOMPARE(pass(10, false), "");
    }

    void the_free_space_is_extrapolated_to_the_reserve() {
        using namespace std::chrono_literals;
        constexpr std::uint64_t gigabyte = 1'000'000'000;
        cluster::DiskGauge gauge;
        view::NodeFacts node;
        cluster::DiskGauge::Time now;
        const auto measure = [&](std::chrono::minutes later, std::uint64_t free) {
            node.disk = gauge.add(now += later, free, 100 * gigabyte);
            const auto found = rules::findings_of_disks({node, node});
            return rules::disk_text(node.disk).english() + (found.empty() ? "" : "; " + found.at(0).name()) +
                   (found.size() > 1 ? " twice" : "");
        };
        QCOMPARE(measure(0min, 74 * gigabyte), "74.0 GB free");
        QCOMPARE(measure(5min, 73 * gigabyte), "73.0 GB free");
        QCOMPARE(measure(55min, 73 * gigabyte), "73.0 GB free, enough for about 3 days");
        QCOMPARE(measure(60min, 62 * gigabyte), "62.0 GB free, enough for about 10 hours; disk-space.cluster");
        QCOMPARE(measure(1min, 90 * gigabyte), "90.0 GB free");
        QCOMPARE(measure(1min, gigabyte / 4), "250.0 MB free; disk-full.cluster");
    }

    void a_silence_matches_whole_names_and_is_stored() {
        rules::Book book;
        book.silences = {{"node-down", 1, 5, "Ana", "a"}, {"node-down.B", 1, 9, "Ben", "b"}, {"Slow", 1, 9, "Ana", "c"}};
        book.acknowledgements = {{"damage.A", 3, "Ana", "d"}};
        QCOMPARE(rules::last_silence(book.silences, "node-down.A"), &book.silences.at(0));
        QCOMPARE(rules::last_silence(book.silences, "node-down.B"), &book.silences.at(1));
        for (const char* other : {"node-unreachable.B", "Slow.B", "Slow payments"}) QVERIFY(!rules::last_silence(book.silences, other));
        QVERIFY(rules::read_book(rules::written(book)).value() == book);
    }
};

INDOUBT_TEST(BuiltInAlertsTest);
#include "built_in_alerts_test.moc"
