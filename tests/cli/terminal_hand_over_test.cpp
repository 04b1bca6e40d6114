// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Claims from the command line: claiming, releasing with a remark, taking over, and filtering by claim.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class TerminalHandOverTest : public QObject {
    Q_OBJECT

    static QStringList listed(const Daemon& daemon, const QString& filter, const QString& who) {
        QStringList found;
        const auto rows = daemon.json({"tx", "list", "--filter", filter, "--as", who}).json().value("transactions").toArray();
        for (const auto& row : rows) found << row.toObject().value("refs").toObject().value("reference").toString();
        found.sort();
        return found;
    }

  private slots:
    void a_payment_is_handed_over_with_a_remark() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        for (const char* reference : {"INV-1", "INV-2", "INV-3"})
            QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", reference}).code, 0);
        QCOMPARE(daemon.ctl({"tx", "claim", "INV-1", "--as", "mia"}).code, 0);
        QCOMPARE(daemon.ctl({"tx", "claim", "INV-2", "--as", "ben"}).code, 0);
        QCOMPARE(listed(daemon, "claimed:me", "mia"), QStringList{"INV-1"});
        QCOMPARE(listed(daemon, "claimed:me", "ben"), QStringList{"INV-2"});
        QCOMPARE(listed(daemon, "claimed:me,none", "mia"), (QStringList{"INV-1", "INV-3"}));
        QCOMPARE(listed(daemon, "claimed:ben", "mia"), QStringList{"INV-2"});
        qputenv("INDOUBT_ACTOR", "zoe");
        const Answer named = daemon.ctl({"tx", "claim", "INV-3"});
        qunsetenv("INDOUBT_ACTOR");
        QVERIFY2(named.code == 0, named.text());
        QCOMPARE(listed(daemon, "claimed:me", "zoe"), QStringList{"INV-3"});
        QCOMPARE(daemon.ctl({"tx", "release", "INV-3", "--actor", "zoe"}).code, 0);

        const Answer refused = daemon.ctl({"tx", "release", "INV-1", "--as", "ben"});
        QVERIFY2(refused.code == 1 && refused.err.contains("only mia, who claimed it"), refused.text());
        const Answer released = daemon.ctl({"tx", "release", "INV-1", "--as", "mia", "--reason", "my shift ends"});
        QVERIFY2(released.code == 0, released.text());
        QCOMPARE(listed(daemon, "claimed:none", "ben"), (QStringList{"INV-1", "INV-3"}));
        const Answer shown = daemon.ctl({"tx", "show", "INV-1"});
        QVERIFY2(shown.out.contains("release claim") && shown.out.contains("my shift ends"), shown.text());

        Answer claimed;  // run once, although the wait evaluates its condition repeatedly
        const auto claim = [&](const QStringList& words) { return claimed.code == 0 || (claimed = daemon.ctl(words)).code == 0; };
        const QStringList take_over{"tx", "claim", "INV-2", "--as", "mia", "--reason", "Ben is at lunch"};
        QTRY_VERIFY_WITH_TIMEOUT(claim(take_over), 10'000);
        QVERIFY2(claimed.out.contains("taken over from ben"), claimed.text());
        const Answer taken = daemon.ctl({"tx", "show", "INV-2"});
        QVERIFY2(taken.out.contains("taken over from ben"), taken.text());
        QJsonArray audit;  // without her claims that were rejected as too early
        for (const auto& order : daemon.json({"audit", "--filter", "by:mia"}).json().value("orders").toArray())
            if (!order.toObject().value("action").toString().startsWith("refused: ")) audit << order;
        QCOMPARE(audit.size(), 3);
        QCOMPARE(audit.at(1).toObject().value("reason").toString(), QString("my shift ends"));

        const Answer free = daemon.json({"tx", "claim", "INV-3", "--as", "ben"});
        QVERIFY2(free.code == 0 && !free.json().contains("taken_over_from"), free.text());
        claimed = {};
        QTRY_VERIFY_WITH_TIMEOUT(claim({"--json", "tx", "claim", "INV-3", "--as", "mia"}), 10'000);
        QCOMPARE(claimed.json().value("taken_over_from").toString(), QString("ben"));
    }

    // Her customer may be waiting for a call, so the payment must appear in a colleague's list.
    void a_colleague_finds_payments_that_finished_before_their_shift() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", "drop", "COMMIT", "from", "T", "to", "B", "always"}).code, 0);
        for (const char* reference : {"INV-1", "INV-2", "INV-3"}) {
            (void)daemon.ctl({"submit", "--demo", "--wait", "none", "--reference", reference});
            const auto known = [&] { return daemon.ctl({"tx", "claim", reference, "--as", "mia"}).code == 0; };
            QTRY_VERIFY_WITH_TIMEOUT(known(), 10'000);
        }
        for (const char* reference : {"INV-1", "INV-2"})
            QCOMPARE(daemon.ctl({"tx", "release", reference, "--as", "mia", "--reason", "Ben calls her"}).code, 0);
        QCOMPARE(listed(daemon, "is:look-again", "ben"), QStringList());
        QCOMPARE(daemon.ctl({"fault", "clear"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(listed(daemon, "is:open", "ben"), QStringList(), 20'000);
        QCOMPARE(listed(daemon, "claimed:none is:look-again", "ben"), (QStringList{"INV-1", "INV-2"}));

        const Answer reported = daemon.ctl({"tx", "note", "INV-1", "--customer-informed", "--as", "ben"});
        QVERIFY2(reported.code == 0, reported.text());
        QCOMPARE(listed(daemon, "is:look-again", "ben"), QStringList{"INV-2"});
        const Answer taken = daemon.ctl({"tx", "claim", "--filter", "claimed:none is:look-again", "--yes", "--as", "ben"});
        QVERIFY2(taken.code == 0, taken.text());
        QCOMPARE(listed(daemon, "claimed:me is:look-again", "ben"), QStringList{"INV-2"});
        QCOMPARE(daemon.ctl({"tx", "release", "INV-2", "--as", "ben", "--reason", "she knows"}).code, 0);
        QCOMPARE(listed(daemon, "is:look-again", "ben"), QStringList());

        // A pending call to the customer can also be handed over, with a reminder time.
        QCOMPARE(listed(daemon, "is:to-tell", "mia"), QStringList{"INV-3"});
        const Answer later = daemon.ctl({"tx", "release", "INV-3", "--as", "mia", "--reason", "Ben calls her", "--due", "tomorrow 9:00"});
        QVERIFY2(later.code == 0, later.text());
        QVERIFY(!daemon.json({"tx", "show", "INV-3"}).json().value("look_again_at").isNull());
    }
};

INDOUBT_TEST(TerminalHandOverTest);
#include "terminal_hand_over_test.moc"
