// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster as Watch's map shows it: who is up, down, suspended or cut off, since when, and with what figures.
#include <QRegularExpression>
#include <QHelpEvent>
#include <QToolTip>

#include "console/places/timeline/timeline_scenes.h"
#include "console/support/painted_text.h"
#include "feed/text/cause_words.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "view/script.h"
#include "places/watch/cluster_map.h"
#include "places/watch/cluster_pane.h"

using namespace indoubt;
using namespace indoubt::console;

class WatchClusterTest : public QObject {
    Q_OBJECT
    static constexpr std::int64_t second = 1'000'000'000;
    // Three payments begun within the last five seconds, one of them in doubt at A, B and C.
    static tests::Script traffic() {
        tests::Script script;
        script.now = script.epoch + 50 * second;
        for (std::uint64_t i = 1; i <= 2; ++i) {
            const auto payment = script.payment("INV-" + std::to_string(i));
            script.commit(script.xid(i), payment);
        }
        script.all_yes(script.xid(3), script.payment("INV-3"));
        return script;
    }
    // What is shown as of `script.now`.
    static void showAt(tests::Surroundings& s, tests::Script& script) {
        script.sync(script.C);  // an event at that moment
        s.show({script.log, {}, script.now});
        s.feed->scrubTo(s.feed->totalEvents());
        QTRY_VERIFY(s.feed->isPast());
        QTRY_COMPARE(s.feed->shownEvents(), s.feed->totalEvents());
    }
    static QStringList map(tests::Surroundings& s) {
        watch::ClusterPane pane(s.context());
        pane.resize(328, 300);
        pane.show();
        pane.refresh();
        return pane.map()->asText().split(QStringLiteral("; "));
    }
    static QString details(tests::Surroundings& s, base::NodeId node) {
        watch::ClusterPane pane(s.context());
        pane.resize(400, 280);
        pane.show();
        pane.refresh();
        QHelpEvent help(QEvent::ToolTip, pane.map()->nodeRect(node).center(), {});
        QCoreApplication::sendEvent(pane.map(), &help);
        return QToolTip::text();
    }

    // From now on the cluster has these managers too.
    static void manageWith(tests::Script& script, const char* protocol, const std::vector<base::NodeId>& managers) {
        const auto told = std::find_if(script.log.begin(), script.log.end(), [](const auto& event) { return event.record() && event.record()->shape; });
        auto shape = std::make_shared<events::ClusterShape>(*told->record()->shape);
        shape->protocol.name = protocol;
        for (const auto node : managers) shape->members.push_back({node, "Manager " + node.name().substr(1), "", events::ClusterShape::manager});
        events::Record record;
        record.kind = events::RecordKind::shape;
        record.shape = shape;
        script.append(script.T, record);
        for (const auto node : managers) script.restart(node);
    }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light)->setReducedMotion(true); }

    void nodes_that_are_up_show_rates_locks_and_their_forced_writes() {
        auto script = traffic();
        script.now = script.epoch + 54 * second;
        tests::Surroundings s;
        showAt(s, script);
        const auto nodes = map(s);
        QCOMPARE(nodes.size(), 4);
        QCOMPARE(nodes[0], QStringLiteral("T Coordinator: 1 started/s, fsync 900 µs"));  // three within five seconds
        QCOMPARE(nodes[1], QStringLiteral("A Hafenbank: 1 lock held, fsync 900 µs"));
        QVERIFY2(details(s, script.B).contains(QStringLiteral("Incarnation 1, %1 log records, 1 in doubt").arg(script.lsn[script.B])), qPrintable(details(s, script.B)));
    }

    void a_node_that_is_down_says_since_when_and_a_suspended_one_too() {
        auto script = traffic();
        script.crash(script.T);
        const auto died = script.now;
        script.suspend(script.B);
        script.now = died + 41 * second + second / 2;
        tests::Surroundings s;
        showAt(s, script);
        const auto nodes = map(s);
        static const QRegularExpression down(QStringLiteral("^T Coordinator: down 41 s, seen .*\\d\\d:14:10\\.\\d$"));
        QVERIFY2(down.match(nodes[0]).hasMatch(), qPrintable(nodes[0]));
        QCOMPARE(nodes[2], QStringLiteral("B Banque du Lac: suspended 41 s, 1 lock held"));

        // Back in its second life, and up.
        script.restart(script.T);
        script.resume(script.B);
        tests::Surroundings later;
        showAt(later, script);
        QVERIFY2(map(later)[0].startsWith(QStringLiteral("T Coordinator: 0 started/s")), qPrintable(map(later)[0]));
        QVERIFY(details(later, script.T).contains(QStringLiteral("Incarnation 2")));
        QVERIFY(details(later, script.B).contains(QStringLiteral("Incarnation 1")));
    }

    void the_letter_of_a_crashed_node_is_not_followed_by_an_initial() {
        auto script = traffic();
        script.crash(script.B);
        tests::Surroundings s;
        showAt(s, script);
        watch::ClusterPane pane(s.context());
        pane.resize(300, 300);
        pane.show();
        pane.refresh();
        QStringList painted;
        for (const auto& one : tests::paintedTexts(pane)) painted << one.text;
        QVERIFY2(!painted.filter(QStringLiteral("B Banq")).isEmpty(), qPrintable(painted.join(u'|')));
    }

    void bank_names_are_whole_on_a_small_map() {
        const QStringList names{"Hafenbank",  "Banque du Lac", "Kestrel Pay", "Fjordbanken", "Banco Tejo",
                                "Alpenkasse", "Cassa Ligure",  "Isla Credit", "Baltic Trust"};
        for (const int banks : {3, 4, 5, 6, 7, 8, 9}) {
            QList<watch::MapNode> nodes(banks + 1);
            nodes[0].coordinator = true;
            for (int i = 0; i < banks; ++i) nodes[i + 1].name = names[i];
            watch::ClusterMap small(nullptr);
            small.resize(400, 212);
            small.setNodes(nodes);
            small.show();
            QStringList painted;
            for (const auto& one : tests::paintedTexts(small)) painted << one.text;
            for (const QString& name : names.first(banks)) QVERIFY2(painted.join(u' ').contains(name), qPrintable(painted.join(u'|')));
        }
    }

    void a_map_of_sixteen_banks_shows_their_letters_and_no_parts_of_names() {
        QList<watch::MapNode> nodes(17);
        QStringList letters;
        for (int i = 0; i < nodes.size(); ++i) {
            nodes[i].id = QChar(u'A' + i);
            nodes[i].name = i == 0 ? QString() : QStringLiteral("Fjordbanken");
            letters << nodes[i].id;
        }
        nodes[0].coordinator = true;
        watch::ClusterMap small(nullptr);
        small.resize(400, 212);
        small.setNodes(nodes);
        small.show();
        QStringList painted;
        for (const auto& one : tests::paintedTexts(small)) painted << one.text;
        QCOMPARE(painted, letters);
        QCOMPARE(tests::spoiltTexts(small), QStringList());
    }

    // One replica leads, and that is news to whoever looks: which one, and from when on another.
    void of_several_managers_the_leader_is_named() {
        tests::Script script;
        const auto T2 = base::NodeId::of("T2"), T3 = base::NodeId::of("T3");
        manageWith(script, "raft-2pc", {T2, T3});
        const auto elected = [&](base::NodeId node, std::uint64_t term) {
            events::Note note;
            note.count = term;
            script.note(events::EventKind::elect, node, {}, note);  // voted for, and not yet established
            note.outcome = events::Outcome::commit;
            script.note(events::EventKind::elect, node, {}, note);
        };
        elected(script.T, 1);
        {
            tests::Surroundings s;
            showAt(s, script);
            const auto nodes = map(s);
            QCOMPARE(nodes.size(), 6);
            QVERIFY2(nodes[0].startsWith(QStringLiteral("T Coordinator: leader, term 1")), qPrintable(nodes[0]));
            QVERIFY2(nodes[1].startsWith(QStringLiteral("T2 Replica 2: follower")), qPrintable(nodes[1]));
            QVERIFY2(nodes[3].startsWith(QStringLiteral("A Hafenbank: 0 locks held")), qPrintable(nodes[3]));
        }
        elected(T3, 2);  // T, cut off, has not heard of it
        tests::Surroundings later;
        showAt(later, script);
        QVERIFY2(map(later)[0].startsWith(QStringLiteral("T Coordinator: follower")), qPrintable(map(later)[0]));
        QVERIFY2(map(later)[2].startsWith(QStringLiteral("T3 Replica 3: leader, term 2")), qPrintable(map(later)[2]));
        script.crash(T3);
        tests::Surroundings last;
        showAt(last, script);
        QCOMPARE(last.feed->view().node(T3)->leads_term, std::uint64_t{0});  // nobody leads
    }

    // Under two-phase commit the others can do nothing for the coordinator, however many there are.
    void a_spare_manager_does_not_stand_in_where_the_protocol_has_no_use_for_it_data() {
        QTest::addColumn<QByteArray>("protocol");
        QTest::addColumn<bool>("others");
        QTest::newRow("two-phase commit") << QByteArray("2pc-pa") << false;
        QTest::newRow("Paxos Commit") << QByteArray("paxos-commit") << true;
    }
    void a_spare_manager_does_not_stand_in_where_the_protocol_has_no_use_for_it() {
        QFETCH(QByteArray, protocol);
        QFETCH(bool, others);
        const auto T2 = base::NodeId::of("T2"), T3 = base::NodeId::of("T3");
        tests::Script script;
        manageWith(script, protocol.constData(), {T2, T3});
        script.crash(script.T);
        const auto links = [&](tests::Surroundings& s) {  // red ones, in the room between the two rows
            watch::ClusterPane pane(s.context());
            pane.resize(328, 300);
            pane.show();
            pane.refresh();
            const QImage image = pane.map()->grab().toImage();
            int red = 0;
            for (int y = pane.map()->nodeRect(script.T).bottom() + 4; y < pane.map()->nodeRect(script.A).top() - 4; ++y)
                for (int x = 0; x < image.width(); ++x) {
                    const QColor seen(image.pixel(x, y));
                    red += seen.red() - seen.green() > 40 && seen.red() - seen.blue() > 40;
                }
            return red;
        };
        const auto remark = [](tests::Surroundings& s) {
            const auto causes = s.feed->view().causes(s.feed->nowHlc());
            return causes.empty() ? QString() : feed::wordsOf(s.feed->view(), causes.front(), s.feed->nowHlc(), *s.context().session).remark;
        };
        tests::Surroundings s;
        showAt(s, script);
        QCOMPARE(links(s) == 0, others);
        QCOMPARE(remark(s), QStringLiteral("No forced outcome is needed."));
        script.crash(T2);
        tests::Surroundings later;
        showAt(later, script);
        QCOMPARE(remark(later), others ? QStringLiteral("Unavailable: T, T2. A majority needs 1 of them back.") : QStringLiteral("No forced outcome is needed."));
    }

    // Its log is lost: a restart will not do, and nobody should have to click to learn that.
    void a_node_that_was_refused_says_why_beside_its_restart() {
        tests::Script script;
        events::Note why;
        why.text = "it did not start: the database /srv/A.db is missing";
        why.topic = events::NoteTopic::start_failed;
        script.note(events::EventKind::crash, script.A, {}, why);
        tests::Surroundings s;
        showAt(s, script);
        const auto causes = s.feed->view().causes(s.feed->nowHlc());
        QVERIFY(!causes.empty());
        const auto words = feed::wordsOf(s.feed->view(), causes.front(), s.feed->nowHlc(), *s.context().session);
        QCOMPARE(words.remark, QStringLiteral("Start failed: the database /srv/A.db is missing."));
        QCOMPARE(words.steps.front().command, QStringLiteral("recovery.review"));
        QCOMPARE(words.steps.back().command, QStringLiteral("node.restart.A"));
    }

    void a_link_that_is_cut_is_drawn_broken() {
        watch::ClusterMap map;
        map.resize(328, 268);
        QList<watch::MapNode> nodes;
        for (const char* id : {"T", "A", "B", "C"}) {
            watch::MapNode node;
            node.node = base::NodeId::of(id);
            node.id = node.name = QLatin1String(id);
            node.coordinator = nodes.isEmpty();
            node.state = view::NodeState::up;
            nodes << node;
        }
        const auto red = [&] {
            map.setNodes(nodes);
            const QImage image = map.grab().toImage();
            const QRect below(0, map.nodeRect(nodes[0].node).bottom() + 4, image.width(), map.nodeRect(nodes[1].node).top() - map.nodeRect(nodes[0].node).bottom() - 8);
            int count = 0;
            for (int y = below.top(); y < below.bottom(); ++y)
                for (int x = 0; x < image.width(); ++x) {
                    const QColor seen(image.pixel(x, y));
                    count += seen.red() - seen.green() > 40 && seen.red() - seen.blue() > 40;
                }
            return count;
        };
        QCOMPARE(red(), 0);
        nodes[2].cut = watch::MapNode::Cut::Both;
        const int one = red();
        QVERIFY2(one > 15, qPrintable(QString::number(one)));
        nodes[0].state = view::NodeState::down;
        QVERIFY(red() > 2 * one);  // then every link is
    }

    // Who does not hear whom: in words, and as an arrow that ends at a bar before the one that it does not reach.
    void a_link_that_is_cut_in_one_direction_shows_which_data() {
        QTest::addColumn<QString>("rule");
        QTest::addColumn<int>("node");
        QTest::addColumn<QString>("words");
        QTest::newRow("T is not heard") << QStringLiteral("cut T to B") << 2 << QStringLiteral("T → B cut");
        QTest::newRow("T does not hear") << QStringLiteral("cut B to T") << 2 << QStringLiteral("B → T cut");
        QTest::newRow("neither") << QStringLiteral("cut T and B") << 2 << QStringLiteral("T - B cut");
        QTest::newRow("between participants") << QStringLiteral("cut A to C") << 3 << QStringLiteral("A → C cut");
    }
    void a_link_that_is_cut_in_one_direction_shows_which() {
        QFETCH(QString, rule);
        QFETCH(int, node);
        QFETCH(QString, words);
        auto script = traffic();
        events::Note fault;
        fault.text = rule.toStdString();
        fault.count = 3;
        script.note(events::EventKind::fault_on, script.T, {}, fault);
        tests::Surroundings s;
        showAt(s, script);
        const auto nodes = map(s);
        for (int i = 0; i < nodes.size(); ++i) QCOMPARE(nodes[i].endsWith(QStringLiteral(", ") + words), i == node || (i == 1 && node == 3));
        script.note(events::EventKind::fault_off, script.T, {}, fault);
        tests::Surroundings later;
        showAt(later, script);
        QVERIFY2(!map(later).join(u' ').contains(QStringLiteral("cut")), qPrintable(map(later).join(u' ')));
    }

    // Of the time before a cluster was last started only the logs tell, and those not who was up.
    void before_the_last_start_nodes_have_their_names_and_nobody_claims_that_they_were_up() {
        tests::Script script(false);
        script.sync(script.A);
        script.sync(script.T);
        const std::size_t before = script.log.size();
        script.wait_ns(second);
        script.start();
        tests::Surroundings s;
        s.show({script.log, {}, 0});
        s.feed->scrubTo(before);
        QTRY_COMPARE(s.feed->shownEvents(), static_cast<quint64>(before));
        const auto nodes = map(s);
        QCOMPARE(nodes.size(), 4);
        QVERIFY2(nodes[0].startsWith(QStringLiteral("T Coordinator: unknown")), qPrintable(nodes[0]));
        QVERIFY2(nodes[1].startsWith(QStringLiteral("A Hafenbank: unknown")), qPrintable(nodes[1]));
    }
};

INDOUBT_TEST(WatchClusterTest);
#include "watch_cluster_test.moc"
