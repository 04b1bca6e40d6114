// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=900 serial
// Incident and shift reports with 5,000 stuck payments. Time, memory and size are only printed. The test checks that all payments are
// counted and only a few are listed.
#include <sys/resource.h>

#include <QLocale>

#include "cli/stuck_payments.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class ManyReportsBenchTest : public QObject {
    Q_OBJECT
    static QByteArray grouped(qlonglong count) { return QLocale(QLocale::English).toString(count).toUtf8(); }

  private slots:
    void five_thousand_are_summarised_in_a_short_text() {
        StuckPayments stuck;
        const QString trouble = stuck.make();
        QVERIFY2(trouble.isEmpty(), qPrintable(trouble));
        QCOMPARE(stuck.daemon.ctl({"node", "crash", "T"}).code, 0);
        for (const QStringList& of : {QStringList{"incident", "--since", "00:00"}, QStringList{"shift"}}) {
            const QString file = stuck.daemon.file(of.front() + ".html");
            QElapsedTimer clock;
            clock.start();
            const Answer written = stuck.daemon.ctl(QStringList{"report"} + of + QStringList{"--output", file}, 300'000);
            const double seconds = static_cast<double>(clock.elapsed()) / 1000;
            QVERIFY2(written.code == 0, written.text().left(2000));
            rusage used{};
            getrusage(RUSAGE_CHILDREN, &used);  // reports the largest child process
            QFile html(file);
            QVERIFY(html.open(QIODevice::ReadOnly));
            const QByteArray text = html.readAll();
            qInfo("report %s: %.1f s, at most %ld MB, %lld KB of HTML", qPrintable(of.front()), seconds, used.ru_maxrss / 1024,
                  static_cast<long long>(text.size() / 1024));
            QVERIFY2(text.contains(grouped(stuck.all) + " payments totalling "), text.left(3000));
            QVERIFY2(text.contains(grouped(stuck.all - 25) + " more are not shown"), text.left(3000));
        }
    }
};

INDOUBT_TEST(ManyReportsBenchTest);
#include "many_reports_bench_test.moc"
