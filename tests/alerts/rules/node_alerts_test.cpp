// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/node_alerts.h"

#include "alerts/rules/book.h"
#include "support/test_main.h"
#include "view/fold/causes/reachability.h"

using namespace indoubt;

class NodeAlertsTest : public QObject {
    Q_OBJECT

    struct Node {
        const base::NodeId id = base::NodeId::of("B");
        view::View view;
        rules::NodeAlerts alerts;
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
        QString run(int seconds) {
            QString changes;
            for (int i = 0; i < seconds; ++i)
                for (const auto& alert : alerts.update(view, now += std::chrono::seconds(1)))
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

INDOUBT_TEST(NodeAlertsTest);
#include "node_alerts_test.moc"
