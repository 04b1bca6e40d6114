// SPDX-License-Identifier: GPL-3.0-or-later
// What is on a node's disk, over a live cluster, or why nobody can read it.
#include <QPushButton>
#include <QScopeGuard>

#include "console/support/english_left.h"
#include "console/feed/feed_support.h"
#include "places/desk/advice_pane.h"
#include "places/desk/log_reading.h"
#include "feed/text/localized.h"
#include "shell/startup/language.h"
#include "support/test_main.h"

using namespace indoubt;
using console::desk::Act;

class DeskLogReadingTest : public QObject {
    Q_OBJECT
  private slots:
    void a_decision_is_found_in_the_log_that_can_be_read_and_else_it_is_said_why_not() {
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        const auto T = base::NodeId::of("T");
        const auto paid = fed.pay("R-1");
        QVERIFY(fed.untilKnown(paid));
        const auto found = console::desk::findDecision(client, T, paid, 1);
        QVERIFY(found.ok());
        QCOMPARE(found->outcome, events::Outcome::commit);
        QVERIFY(found->lsn > 0 && found->lsn <= found->last);

        QVERIFY(client.add_fault("crash before force COMMIT at T", "test").ok());
        (void)client.submit(tests::story_payment("R-2", 1000, 10), std::nullopt, client::Wait::none);
        QTRY_VERIFY_WITH_TIMEOUT(fed.feed().newest().counters(fed.feed().liveHlc()).stuck == 1, 8000);
        const auto stuck = fed.feed().newest().open_transactions().front();
        QTRY_VERIFY(fed.feed().view().find(stuck) != nullptr);
        fed.selection().selectPayment(stuck);
        console::desk::AdvicePane pane(fed.context(), nullptr);
        pane.resize(260, 800);
        pane.show();
        // Nobody can read the log of a node that is down: it is not offered.
        QVERIFY(pane.findChild<QPushButton*>(QStringLiteral("act.%1").arg(int(Act::TellMe))));
        QVERIFY(!pane.findChild<QPushButton*>(QStringLiteral("act.%1").arg(int(Act::ReadLog))));
        const auto down = console::desk::findDecision(client, T, stuck, 1);
        QVERIFY(!down.ok());
        QVERIFY2(down.error().message.starts_with("node T"), down.error().message.c_str());

        // In another language it is said so, too: the reason is composed by the cluster.
        console::shell::speak(console::shell::Language::Chinese);
        const auto english = qScopeGuard([] { console::shell::speak(console::shell::Language::English); });
        QCOMPARE(tests::englishLeft(console::feed::localized(down.error().message)), QStringList());

        const auto none = console::desk::findDecision(client, base::NodeId::of("A"), stuck, 1);
        QVERIFY(none.ok());
        QCOMPARE(none->outcome, events::Outcome::none);
        QVERIFY(none->last > 0);
    }
};

INDOUBT_TEST(DeskLogReadingTest);
#include "desk_log_reading_test.moc"
