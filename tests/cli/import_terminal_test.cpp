// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// An import at a terminal: a progress line that is updated in place, and Ctrl+C.
#include "cli/payroll.h"
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

// script(1) gives it a terminal of its own.
std::unique_ptr<QProcess> at_terminal(const Daemon& daemon, const QString& words) {
    auto process = std::make_unique<QProcess>();
    process->setProcessEnvironment(daemon.environment());
    process->setProcessChannelMode(QProcess::MergedChannels);
    process->start("script", {"-qefc", program("indoubtctl") + " " + words, "/dev/null"});
    process->waitForStarted();
    return process;
}

}  // namespace

class ImportTerminalTest : public QObject {
    Q_OBJECT
  private slots:
    void progress_is_updated_in_place_and_ordinary_payments_print_no_line() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const auto import = at_terminal(daemon, "import " + daemon.write("payroll.xml", payroll_of(300)) + " --open-accounts 1000000000");
        QVERIFY(import->waitForFinished(60'000));
        const QByteArray seen = import->readAll();
        QVERIFY2(import->exitCode() == 0, seen);
        QVERIFY2(seen.contains("\r\033[K0 of 300 payments") && seen.contains("300 payments, 300 committed"), seen);
        QVERIFY2(seen.count('\n') < 10, seen);
        // With redirected output, each payment has its own line and no progress is printed.
        const Answer piped = daemon.ctl({"import", daemon.file("payroll.xml")});
        QVERIFY2(piped.out.count('\n') == 301 && !piped.out.contains('\r') && piped.err.isEmpty(), piped.text().right(2000));
    }

    void ctrl_c_finishes_payments_in_flight_and_a_second_import_pays_the_rest() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const int count = 2000;
        const QString file = daemon.write("payroll.xml", payroll_of(count));
        const auto import = at_terminal(daemon, "import " + file + " --open-accounts 1000000000 --in-flight 1");
        QByteArray seen;
        QTRY_VERIFY_WITH_TIMEOUT((seen += import->readAll()).contains(" per second"), 30'000);
        import->write("\x03");
        QVERIFY(import->waitForFinished(30'000));
        seen += import->readAll();
        QVERIFY2(seen.contains("Stopping") && seen.contains("not started") && seen.contains("nothing is paid twice"), seen.right(2000));
        QCOMPARE(import->exitCode(), 130);  // it was terminated by the signal, so an enclosing shell loop also stops
        const qint64 paid = daemon.json({"tx", "list", "--filter", "state:committed", "--limit", "1"}).json().value("matched").toInteger();
        QVERIFY(paid > 0 && paid < count);
        const Answer again = daemon.json({"import", file});
        QVERIFY2(again.code == 0, again.text().left(2000));
        QCOMPARE(again.json().value("duplicates").toInteger(), paid);
        QCOMPARE(again.json().value("committed").toInteger(), count - paid);
    }
};

INDOUBT_TEST(ImportTerminalTest);
#include "import_terminal_test.moc"
