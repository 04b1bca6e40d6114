// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// The window of a person's own databases, on two real servers with transactions that nobody finishes: all of them are settled from the
// Desk.
#include "console/support/story_support.h"
#include "shell/startup/database_words.h"
#include "support/test_main.h"
#include "xa/databases/survey.h"
#include "xa/drill/stuck.h"

using namespace indoubt;

class ShellDatabasesTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;

  private slots:
    void everything_stuck_is_settled_from_the_desk() {
        qputenv("INDOUBT_DATABASES", m_directory.filePath(QStringLiteral("databases.json")).toUtf8());
        auto stuck = drill::Stuck::start();
        QVERIFY2(stuck, stuck ? "" : stuck.error().message.c_str());
        QVERIFY((*stuck)->list());
        console::shell::Options options;
        options.databases = options.environmentGiven = options.themeGiven = true;
        options.environment = QStringLiteral("drill");
        options.theme = console::theme::ThemeChoice::Light;
        tests::ConsoleUnderTest console(options);
        const auto open = [&] { return console.feed().view().open_transactions().size(); };
        QTRY_VERIFY_WITH_TIMEOUT(console.window().live() && open() == 6, 60'000);
        // Two of them are decided, as their managers' logs say.
        const auto decided = [&] {
            int count = 0;
            for (const auto& xid : console.feed().view().open_transactions())
                count += console.feed().view().find(xid)->decision != events::Outcome::none;
            return count;
        };
        QTRY_COMPARE_WITH_TIMEOUT(decided(), 2, 30'000);
        console.go(2);
        QTest::qWait(500);
        console.shoot(QStringLiteral("databases-light"));
        QVERIFY(!console.find<QWidget>(QStringLiteral("watch.pay")));

        for (const auto& xid : console.feed().view().open_transactions()) {
            console.context().selection->selectPayment(xid);
            QTest::qWait(300);
            const auto transaction = console.feed().view().find(xid);
            if (xid.coordinator == base::NodeId::of("pg-subs")) {  // it goes on by itself
                QVERIFY(!console.find<QWidget>(QStringLiteral("act.12")));
                continue;
            }
            if (transaction->decision != events::Outcome::none) {
                QVERIFY(console.press(QStringLiteral("act.4")));
            } else {
                QVERIFY(console.press(QStringLiteral("act.12")));
                QTRY_VERIFY(console.find<QWidget>(QStringLiteral("settleDialog")));
                QVERIFY(console.type(QStringLiteral("settleReason"), QStringLiteral("the shop has no order")));
                QVERIFY(console.press(QStringLiteral("settleConfirm")));
            }
            QTRY_VERIFY_WITH_TIMEOUT(!console.feed().view().find(xid)->open(), 20'000);
        }
        const auto servers = databases::survey({(*stuck)->postgres(), (*stuck)->mariadb()});
        QVERIFY(servers[0].look && servers[1].look);
        QCOMPARE(servers[0].look->branches.size(), std::size_t{1});  // of a subscription: it goes on by itself
        QVERIFY(servers[0].look->branches.front().maker.leave_alone);
        QCOMPARE(servers[1].look->branches.size(), std::size_t{0});
    }

    void the_window_speaks_of_transactions() {
        QCOMPARE(console::shell::forDatabases(QStringLiteral("2 payments wait. PAYMENTS")),
                 QStringLiteral("2 transactions wait. TRANSACTIONS"));
        QCOMPARE(console::shell::forDatabases(QStringLiteral("未选择支付")), QStringLiteral("未选择事务"));
    }
};

INDOUBT_TEST(ShellDatabasesTest);
#include "shell_databases_test.moc"
