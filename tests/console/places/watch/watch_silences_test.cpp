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
        QTRY_VERIFY_WITH_TIMEOUT(console.row("alertsTable", "node-down.B").contains("Critical"), patience_ms);

        auto* bar = console.find<console::widgets::AlertBar>("alertBar");
        QTRY_VERIFY_WITH_TIMEOUT(!bar->isCalm(), patience_ms);
        emit bar->acknowledged();
        QTRY_COMPARE_WITH_TIMEOUT(calls.list()->acknowledgements.size(), std::size_t{1}, patience_ms);
        QVERIFY(calls.acknowledge("node-down.B", {"Ben Roth"}).ok());
        QTRY_VERIFY_WITH_TIMEOUT(bar->isCalm() && bar->text().contains("Ben Roth"), patience_ms);

        QVERIFY(console.press("alerts.silence"));
        QTRY_VERIFY_WITH_TIMEOUT(console.find<QDialog>("alertDialog"), patience_ms);
        QTest::keyClicks(console.find<QDialog>("alertDialog")->findChild<QLineEdit*>(), "<b>disk</b>");
        QVERIFY(console.press("dialog.act"));
        QTRY_VERIFY_WITH_TIMEOUT(console.row("silencesTable", "node-down.B").contains("<b>disk</b>"), patience_ms);
        const rules::Silence silence = calls.list()->silences.at(0);
        QCOMPARE(silence.until_ns - silence.since_ns, std::int64_t{3'600'000'000'000});

        QVERIFY(console.press("alerts.endSilence"));
        QTRY_VERIFY_WITH_TIMEOUT(console.find<QDialog>("alertDialog"), patience_ms);
        QVERIFY(console.press("dialog.act"));
        QTRY_VERIFY_WITH_TIMEOUT(calls.list()->silences.empty(), patience_ms);
    }
};

INDOUBT_TEST(WatchSilencesTest);
#include "watch_silences_test.moc"
