// SPDX-License-Identifier: GPL-3.0-or-later
// The client may be in a different time zone from the cluster, and a time may have been printed in a third one.
#include <QRegularExpression>

#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::Answer;

class ZonesTest : public QObject {
    Q_OBJECT

  private slots:
    void a_printed_time_finds_its_payment_from_everywhere() {
        tests::Daemon daemon;  // in UTC
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const Answer paid = daemon.json({"submit", "--demo", "--reference", "INV-1", "--wait", "applied"});
        QVERIFY2(paid.code == 0, paid.text());
        const auto found = [&](const QString& filter) {
            const Answer answer = daemon.json({"tx", "list", "--filter", filter});
            return answer.code == 0 && answer.json().value("transactions").toArray().size() == 1;
        };
        static const QRegularExpression begun("started ((?:[-0-9]+ )?([0-9:]+)[.][0-9]+ [-+][0-9:]+)");
        QStringList printed;
        for (const char* zone : {"UTC", "Asia/Tokyo", "America/New_York", "Asia/Kathmandu"}) {
            daemon.zone = zone;
            const Answer shown = daemon.ctl({"tx", "show", "INV-1"});
            const auto time = begun.match(shown.out);
            QVERIFY2(time.hasMatch(), shown.text());
            printed << time.captured(1);
            // A time without a zone is local time.
            QVERIFY2(found("at:" + time.captured(2)), qPrintable(time.captured(2) + " in " + zone));
            QVERIFY2(found("since:" + time.captured(2)), qPrintable(time.captured(2) + " in " + zone));
        }
        const qint64 at = daemon.json({"tx", "show", "INV-1"}).json().value("begun_at").toInteger();
        for (const char* zone : {"Asia/Tokyo", "America/New_York"}) {
            daemon.zone = zone;
            for (const QString& time : printed) {
                QVERIFY2(found("at:" + time), qPrintable(time + " in " + zone));
                QVERIFY2(found("at:\"" + time + "\""), qPrintable(time + " in " + zone));
            }
            QVERIFY(found("at:" + QString::number(at)));
            QVERIFY(!found("at:" + QString::number(at + 1)));
            const Answer log = daemon.json({"events", "--filter", "at:" + printed.first() + " kind:append ref:INV-1"});
            QVERIFY2(log.code == 0 && !log.json().value("events").toArray().isEmpty(), log.text());
            // The balance at a time printed in the history includes the booking made at that time.
            const Answer history = daemon.ctl({"account", "history", "DE37900000010000471108"});
            static const QRegularExpression line("^((?:[-0-9]+ )?[0-9:]+[.][0-9]+ [-+][0-9:]+)", QRegularExpression::MultilineOption);
            auto lines = line.globalMatch(history.out);
            QString last;
            while (lines.hasNext()) last = lines.next().captured(1);
            const Answer then = daemon.json({"account", "show", "DE37900000010000471108", "--at", last});
            QVERIFY2(then.code == 0, then.text());
            QCOMPARE(then.json().value("posted_minor_at").toInteger(), then.json().value("posted_minor").toInteger());
        }
    }
};

INDOUBT_TEST(ZonesTest);
#include "zones_test.moc"
