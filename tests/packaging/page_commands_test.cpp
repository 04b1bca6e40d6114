// SPDX-License-Identifier: GPL-3.0-or-later
// The commands of the pages for users, read out of them and typed one after the other, from the first line to the last. A command may fail
// only where its comment says "(exit code 1)"; "(exit code 1 where ...)" leaves both open.
// ctest: timeout=900
#include <QDateTime>
#include <QRegularExpression>
#include <QTemporaryDir>

#include "packaging/tool.h"
#include "support/test_main.h"

using namespace indoubt::tests;

namespace {

QStringList shell_lines(const QString& page) {
    QStringList lines;
    static const QRegularExpression blocks("^```sh\n(.*?)^```",
                                           QRegularExpression::MultilineOption | QRegularExpression::DotMatchesEverythingOption);
    for (auto found = blocks.globalMatch(page); found.hasNext();)
        lines += found.next().captured(1).replace("\\\n", " ").split('\n', Qt::SkipEmptyParts);
    return lines;
}

// What a test may not do is asked for as far as it goes: scripts build the tree that this test runs from, and packages are for root.
QString allowed(QString line) {
    if (line.startsWith("packaging/")) return line.section(' ', 0, 0) + " --help";
    return line.replace("sudo apt install", "apt-get --simulate --quiet install");
}

// A cluster stays in the terminal where it was started, and so does the databases' drill: each gets one of its own, and the next line waits
// until it is ready.
QString typed(int number, const QString& line) {
    const QString name = QString::number(number);
    const bool drill = line.startsWith("indoubtctl database drill");
    if (!line.startsWith("indoubtd") && !drill) return allowed(line) + "\necho \"@@ " + name + " $?\"\n";
    return QString(
               "%1 > ready.%2 2>&1 &\nclusters=\"$clusters $!\"\nfor i in $(seq 900); do grep -q '%3' ready.%2 && break; sleep 0.1; "
               "done\n"
               "grep '%3' ready.%2 || cat ready.%2\ngrep -q '%3' ready.%2; echo \"@@ %2 $?\"\n")
        .arg(QString(line).section('#', 0, 0), name, drill ? "^Two private servers are up" : "^ready");
}

}  // namespace

class PageCommandsTest : public QObject {
    Q_OBJECT

  private slots:
    void every_command_works_in_its_turn_data() {
        QTest::addColumn<int>("at_least");
        QTest::newRow("README.md") << 14;
        QTest::newRow("app/cli/README.md") << 20;
        QTest::newRow("backend/upkeep/README.md") << 5;
    }

    void every_command_works_in_its_turn() {
        QFETCH(int, at_least);
        const QString page = QTest::currentDataTag();
        const QStringList lines = shell_lines(text_of(in_source(page)));
        QVERIFY2(lines.size() >= at_least, qPrintable(lines.join('\n')));

        // A checkout with this build in it, where commands may leave files.
        QTemporaryDir directory;
        const QDir checkout(directory.filePath("checkout"));
        QVERIFY(QDir().mkpath(checkout.filePath("build")) && QDir().mkpath(directory.filePath("home")));
        for (const QString& entry : QDir(in_source("")).entryList(QDir::AllEntries | QDir::NoDotAndDotDot))
            if (entry != "build") QFile::link(in_source(entry), checkout.filePath(entry));
        QFile::link(build_directory(), checkout.filePath("build/release"));

        QString script = QString(
                             "export HOME='%1' XDG_RUNTIME_DIR='%1'\nunset XDG_DATA_HOME INDOUBT_CONNECT INDOUBT_TOKEN_FILE\ncd '%2'\n"
                             "trap 'kill $clusters; wait' EXIT\nexec 2>&1\n")
                             .arg(directory.filePath("home"), checkout.path());
        // The pages speak of 09:15 as of a time that is over. In this zone it is now two in the afternoon.
        script += QString("export TZ='<page>%1'\n").arg(QDateTime::currentDateTimeUtc().time().hour() - 14);
        if (page != "README.md") script += "export PATH=\"$PWD/build/release/bin:$PATH\"\n";  // as these pages ask for
        for (int i = 0; i < lines.size(); ++i) script += typed(i, lines[i]);
        QVERIFY(write_text(directory.filePath("typed.sh"), script));
        const Told told = run_tool("bash", {directory.filePath("typed.sh")}, {}, {}, 800'000);

        static const QRegularExpression codes("^@@ (\\d+) (\\d+)$", QRegularExpression::MultilineOption);
        int done = 0;
        for (auto found = codes.globalMatch(told.out); found.hasNext(); ++done) {
            const auto match = found.next();
            const QString& line = lines[match.captured(1).toInt()];
            const QString before = told.out.left(match.capturedStart()).section("@@ ", -1);
            const QString wanted = line.contains("(exit code 1 where") ? "01" : line.contains("(exit code 1)") ? "1" : "0";
            QVERIFY2(match.captured(2).size() == 1 && wanted.contains(match.captured(2)),
                     qPrintable(line + "\nexit " + match.captured(2) + "\n" + before.right(4000)));
        }
        QVERIFY2(done == lines.size(), told.text());
    }
};

INDOUBT_TEST(PageCommandsTest);
#include "page_commands_test.moc"
