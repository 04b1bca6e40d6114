// SPDX-License-Identifier: GPL-3.0-or-later
#include <QDialog>
#include <QLineEdit>

#include "client/api/rule_calls.h"
#include "console/support/story_support.h"
#include "support/test_main.h"
#include "ui/widgets/alert_bar.h"

using namespace indoubt;

class WatchSilencesTest : public QObject {
    Q_OBJECT
    static constexpr int patience_ms = 60'000;

  private slots:
    void acknowledgements_and_silences_are_shared_through_the_cluster() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.context().navigator->run("watch.alerts");
        client::RuleCalls& calls = console.client().rules();
        QVERIFY(console.client().node(base::NodeId::of("B"), client::NodeAction::crash, "Mara").ok());
        QTRY_VERIFY_WITH_TIMEOUT(console.row("alertsTable", "Banque du Lac is down").contains("| Critical |"), patience_ms);
        QVERIFY(console.row("alertsTable", "Banque du Lac is down").endsWith("| node-down.B"));
        QTRY_VERIFY2(console.row("rulesTable", "A node is down").contains("| since "), qPrintable(console.rows("rulesTable").join(u'\n')));
        QVERIFY(console.click("rulesTable", "A node is down"));
        QVERIFY(!console.find<QWidget>("rules.edit")->isEnabled() && !console.find<QWidget>("rules.remove")->isEnabled());

        auto* bar = console.find<console::widgets::AlertBar>("alertBar");
        QTRY_VERIFY_WITH_TIMEOUT(!bar->isCalm(), patience_ms);
        emit bar->acknowledged();
        QTRY_COMPARE_WITH_TIMEOUT(calls.list()->acknowledgements.size(), std::size_t{1}, patience_ms);
        QVERIFY(calls.acknowledge("node-down.B", {"Ben Roth"}).ok());
        QTRY_VERIFY_WITH_TIMEOUT(bar->isCalm() && bar->text().contains("Ben Roth"), patience_ms);

        QVERIFY(console.press("alerts.silence"));
        QTRY_VERIFY_WITH_TIMEOUT(console.find<QDialog>("alertDialog"), patience_ms);
        QTest::keyClicks(console.find<QDialog>("alertDialog")->findChild<QLineEdit*>(), "<b>disk</b>");
        tests::keepPicture(console.find<QDialog>("alertDialog")->grab().toImage(), "silence-dialog");
        QVERIFY(console.press("dialog.act"));
        QTRY_VERIFY_WITH_TIMEOUT(console.row("silencesTable", "A node is down: B").contains("<b>disk</b>"), patience_ms);
        for (const QSize size : {QSize(1024, 640), QSize(1280, 720)}) {
            console.window().resize(size);
            QTRY_VERIFY(console.find<QWidget>("watchPlace")->height() < size.height() &&
                        console.find<QWidget>("watchPlace")->width() < size.width());
            QTRY_COMPARE(tests::cutTexts(console.window()), QStringList());
            tests::keepPicture(console.window().grab().toImage(), QStringLiteral("alerts-%1").arg(size.width()));
        }
        const rules::Silence silence = calls.list()->silences.at(0);
        QCOMPARE(silence.until_ns - silence.since_ns, std::int64_t{3'600'000'000'000});

        QVERIFY(console.press("alerts.endSilence"));
        QTRY_VERIFY_WITH_TIMEOUT(console.find<QDialog>("alertDialog"), patience_ms);
        QVERIFY(console.press("dialog.act"));
        QTRY_VERIFY_WITH_TIMEOUT(calls.list()->silences.empty(), patience_ms);

        QSignalSpy commands(console.context().navigator, &console::feed::Navigator::commandRequested);
        QVERIFY(console.press("rules.channels"));
        QCOMPARE(commands.value(0).value(0).toString(), "watch.subscriptions");
    }
};

INDOUBT_TEST(WatchSilencesTest);
#include "watch_silences_test.moc"
