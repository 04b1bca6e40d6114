// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// Traffic and faults on the cluster map of the real window.
#include "console/support/barriers.h"
#include "console/support/desktop.h"
#include "feed/actions/traffic.h"
#include "places/watch/cluster_map.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/segmented_control.h"

using namespace indoubt;

class WatchFaultsTest : public QObject {
    Q_OBJECT

    QStringList rules() {
        QStringList all;
        const auto faults = m_console->client().faults();
        for (const auto& fault : *faults) all << QString::fromStdString(fault.rule);
        return all;
    }
    bool openCustom() {
        auto* menu = m_console->press("injectFault") ? m_console->find<QMenu>("faultMenu") : nullptr;
        for (QAction* entry : menu ? menu->actions() : QList<QAction*>())
            if (entry->text() == "Custom fault...") tests::clickMenuEntry(menu, entry);
        return tests::appears(*m_console, "customFault");
    }
    QList<QAbstractButton*> tags() {
        auto all = m_console->window().findChildren<QAbstractButton*>(QRegularExpression("^fault\\.\\d+$"));
        all.removeIf([](const QWidget* tag) { return !tag->isVisible(); });
        return all;
    }

    std::unique_ptr<tests::ConsoleUnderTest> m_console;

  private slots:
    void initTestCase() {
        m_console = std::make_unique<tests::ConsoleUnderTest>(false, console::theme::ThemeChoice::Light, QSize(1280, 720));
        QVERIFY(m_console->untilLive());
        m_console->go(1);
    }
    void cleanup() {
        QVERIFY(m_console->client().clear_faults(std::nullopt, "test").ok());
        QTRY_COMPARE(m_console->faultTags(), QStringList());
    }
    void cleanupTestCase() { m_console.reset(); }

    void a_preset_is_a_tag_until_it_has_triggered() {
        QVERIFY(m_console->chooseOnMap("injectFault", "drop COMMIT from T to B"));
        QTRY_COMPARE(m_console->faultTags(), QStringList{"COMMIT dropped"});
        QCOMPARE(rules(), QStringList{"drop COMMIT from T to B"});
        QVERIFY(m_console->client().submit(tests::story_payment("LOST"), std::nullopt, client::Wait::applied).ok());
        QTRY_COMPARE(m_console->faultTags(), QStringList());
        QCOMPARE(m_console->client().faults()->front().hits, 1U);
    }

    void a_link_is_cut_in_one_direction_and_restored_by_its_tag_or_its_entry() {
        for (const bool byTag : {true, false}) {
            QVERIFY(m_console->chooseOnMap("nodeMenu.T", "cut T to C"));
            QTRY_COMPARE(m_console->faultTags(), QStringList{"T → C cut"});
            const QRect bank = m_console->find<console::watch::ClusterMap>("clusterMap")->nodeRect(base::NodeId::of("C"));
            const QPoint tag = tags().first()->geometry().center();
            QVERIFY(tag.x() > bank.left() && tag.x() < bank.right() && tag.y() < bank.top());
            QVERIFY(byTag ? m_console->press(tags().first()->objectName()) : m_console->chooseOnMap("nodeMenu.T", "cut T to C"));
            QTRY_COMPARE(m_console->faultTags(), QStringList());
            QCOMPARE(rules(), QStringList());
        }
    }

    void a_custom_rule_is_composed_or_typed_and_a_wrong_one_says_why() {
        QVERIFY(openCustom() && m_console->type("customFault.rule", "drop TEA from T to B") && m_console->press("dialog.act"));
        QTRY_VERIFY2(m_console->text("job.result").contains("TEA"), qPrintable(m_console->text("job.result")));
        QCOMPARE(rules(), QStringList());
        QVERIFY(m_console->choose("customFault.kind", "partition") && m_console->press("dialog.act"));
        QTRY_COMPARE(m_console->faultTags(), QStringList{"partition"});
        QCOMPARE(rules(), QStringList{"partition T from A,B,C"});
        QTRY_VERIFY2(m_console->map().contains("T - A cut") && !m_console->map().contains("A - B cut"), qPrintable(m_console->map()));
    }

    void a_fault_that_cannot_trigger_under_this_protocol_says_why() {
        QVERIFY(openCustom() && m_console->type("customFault.rule", "drop PRE-COMMIT from T to A") && m_console->press("dialog.act"));
        QTRY_COMPARE(m_console->faultTags(), QStringList{"cannot trigger"});
        QTRY_VERIFY2(m_console->said().contains("PRE-COMMIT"), qPrintable(m_console->said()));
    }

    void tags_never_overlap_and_those_without_room_are_counted() {
        constexpr int faults = 12;
        for (int i = 0; i < faults; ++i)
            QVERIFY(
                m_console->client()
                    .add_fault("delay " + std::to_string(i + 1) + "ms ACK from " + std::string(1, static_cast<char>('A' + i % 3)), "test")
                    .ok());
        const auto* more = m_console->window().findChild<QAbstractButton*>("moreFaults");
        QTRY_VERIFY(more->isVisible() && tags().size() + more->text().section(' ', 0, 0).toInt() == faults);
        QVERIFY(tags().size() >= 3);
        for (const QWidget* tag : tags()) {
            QVERIFY(tag->parentWidget()->rect().contains(tag->geometry()));
            for (const QWidget* other : tags()) QVERIFY(other == tag || !other->geometry().intersects(tag->geometry()));
        }
        QVERIFY(m_console->press("moreFaults"));
        auto* menu = m_console->find<QMenu>("faultMenu");
        QCOMPARE(std::ranges::count_if(menu->actions(), [](const QAction* entry) { return entry->text().startsWith("Remove the fault"); }),
                 faults);
        menu->close();
    }

    void in_the_past_nothing_can_be_armed() {
        m_console->feed().pause();
        QTRY_VERIFY(!m_console->find<QWidget>("injectFault")->isEnabled());
        QVERIFY(!m_console->chooseOnMap("nodeMenu.B", "slow disk 500ms at B"));
        m_console->feed().setLive();
        QTRY_VERIFY(m_console->find<QWidget>("injectFault")->isEnabled());
    }

    void the_traffic_control_and_the_commands_agree() {
        auto* rates = m_console->find<console::widgets::SegmentedControl>("trafficRate");
        const std::size_t before = m_console->feed().newest().size();
        QTest::mouseClick(rates, Qt::LeftButton, {}, rates->tabRect(2).center());
        QCOMPARE(m_console->context().traffic->rate(), 5);
        QTRY_VERIFY(m_console->feed().newest().size() > before + 2);
        QVERIFY(m_console->context().commands->run("traffic.faster"));
        QCOMPARE(rates->label(rates->currentIndex()), "10/s");
        QTest::mouseClick(rates, Qt::LeftButton, {}, rates->tabRect(0).center());
        QCOMPARE(m_console->context().traffic->rate(), 0);
        QCOMPARE(rates->label(rates->currentIndex()), "Off");
    }
};

INDOUBT_TEST(WatchFaultsTest);
#include "watch_faults_test.moc"
