// SPDX-License-Identifier: GPL-3.0-or-later
// How the daemon handles a closed terminal and a file size limit.
#include <sys/resource.h>
#include <csignal>

#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::Answer;

class LimitsTest : public QObject {
    Q_OBJECT

  private slots:
    void a_terminal_that_is_closed_does_not_end_the_daemon() {
        tests::Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(::kill(static_cast<pid_t>(daemon.process_id()), SIGHUP), 0);
        QCOMPARE(daemon.wait_for_exit(500), -1);
        const Answer paid = daemon.ctl({"submit", "--demo"});
        QVERIFY2(paid.code == 0, paid.text());
        daemon.stop();
        QCOMPARE(daemon.wait_for_exit(), 0);
    }

    // By default, the kernel kills a process that exceeds the limit.
    void a_file_size_limit_is_named_and_ends_no_process() {
        tests::Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const pid_t pid = static_cast<pid_t>(daemon.process_id());
        struct rlimit limit {};
        QCOMPARE(::prlimit(pid, RLIMIT_FSIZE, nullptr, &limit), 0);
        limit.rlim_cur = 4096;  // below what the logs have already
        QCOMPARE(::prlimit(pid, RLIMIT_FSIZE, &limit, nullptr), 0);
        daemon.ctl({"submit", "--demo"});
        QString problem;
        const auto reported = [&] {
            const Answer nodes = daemon.json({"node", "list"});
            problem = nodes.text();
            return nodes.code == 0 && nodes.out.contains("ulimit -f");
        };
        QTRY_VERIFY2_WITH_TIMEOUT(reported(), qPrintable(problem), 20'000);
        QCOMPARE(daemon.wait_for_exit(0), -1);
        limit.rlim_cur = limit.rlim_max;
        QCOMPARE(::prlimit(pid, RLIMIT_FSIZE, &limit, nullptr), 0);
        for (const char* node : {"T", "A", "B", "C"}) daemon.ctl({"node", "restart", node});
        const Answer paid = daemon.ctl({"submit", "--demo", "--reference", "INV-2"});
        QVERIFY2(paid.code == 0, paid.text());
    }
};

INDOUBT_TEST(LimitsTest);
#include "limits_test.moc"
