// SPDX-License-Identifier: GPL-3.0-or-later
// Starting another program.
#include "base/spawn.h"

#include <sys/wait.h>

#include <QTemporaryDir>
#include <csignal>
#include <fstream>
#include <iterator>

#include "base/child_process.h"
#include "support/test_main.h"

using namespace indoubt;

class SpawnTest : public QObject {
    Q_OBJECT
  private slots:
    void the_program_gets_its_arguments_directory_and_output_file() {
        const QTemporaryDir directory;
        const auto folder = std::filesystem::canonical(directory.path().toStdString());
        for (const int signal : {0, SIGTERM}) {
            const auto child = base::spawn({"sh", "-c", "pwd -P; echo \"$0\" >&2; cat; exit 3", "a b;$c"},
                                           {.output = folder / "log", .directory = folder, .parent_death_signal = signal});
            int status = 0;
            QVERIFY(child.ok() && ::waitpid(*child, &status, 0) == *child);
            QCOMPARE(WEXITSTATUS(status), 3);
        }
        std::ifstream log(folder / "log");
        const std::string once = folder.string() + "\na b;$c\n";
        QCOMPARE(std::string(std::istreambuf_iterator<char>(log), {}), once + once);
    }

    void a_child_process_reports_its_end_and_ends_with_its_owner() {
        pid_t sleeper = 0;
        {
            base::ChildProcess child;
            for (const std::string program : {"true", "false"}) {
                QVERIFY(child.start({program}, {.parent_death_signal = SIGTERM}).ok() && child.wait(std::chrono::seconds(30)));
                QCOMPARE(child.succeeded(), program == "true");
            }
            QVERIFY(child.start({"sleep", "600"}, {.parent_death_signal = SIGTERM}).ok() && child.running());
            sleeper = child.pid();
        }
        QCOMPARE(::kill(sleeper, 0), -1);
    }

    void a_missing_program_is_named() {
        const auto child = base::spawn({"/nowhere/program"});
        QVERIFY(!child.ok() && child.error().message.english().starts_with("cannot start /nowhere/program"));
    }
};

INDOUBT_TEST(SpawnTest);
#include "spawn_test.moc"
