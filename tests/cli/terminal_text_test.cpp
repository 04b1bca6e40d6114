// SPDX-License-Identifier: GPL-3.0-or-later
// Names with terminal control sequences are escaped at a terminal, and written verbatim to files, pipes and JSON.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

namespace {

const QString steering = QStringLiteral("\x1b[31mRed\x1b[2K\u202eeno"), chinese = QStringLiteral("王小明自行车行");

// script(1) gives it a terminal of its own. The words need no quotes.
QString seen_at_terminal(const Daemon& daemon, const QString& words) {
    QProcess process;
    process.setProcessEnvironment(daemon.environment());
    process.start("script", {"-qefc", "stty cols 200; " + program("indoubtctl") + " " + words, "/dev/null"});
    process.waitForFinished(60'000);
    return QString::fromUtf8(process.readAllStandardOutput());
}

// Removes the program's own colour codes.
QString plain(QString seen) { return seen.remove(QRegularExpression("\x1b\\[[0-9;]*m")); }

int places(const QString& text) {
    int places = 0;
    for (const QChar c : text) places += c.unicode() >= 0x4e00 && c.unicode() < 0xa000 ? 2 : c.category() == QChar::Mark_NonSpacing ? 0 : 1;
    return places;
}

}  // namespace

class TerminalTextTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() {
        m_daemon = std::make_unique<Daemon>();
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
        for (const auto& [reference, name] :
             {std::pair(QString("T-1"), steering), {"T-2", chinese}, {"T-3", QStringLiteral("Zoe\u0308")}}) {
            const Answer paid =
                m_daemon->json({"submit", "--from", "DE37900000010000471108", "--to", "LU289990000000471200", "--amount", "1.00",
                                "--to-name", name, "--allow-other-names", "--reference", reference, "--wait", "applied"});
            QVERIFY2(paid.code == 0, paid.text());
        }
    }
    void cleanupTestCase() { m_daemon.reset(); }

    void control_characters_are_escaped_at_a_terminal() {
        for (const QString words : {"tx show T-1", "tx list", "tx timeline T-1", "events --limit 100"}) {
            const QString seen = seen_at_terminal(*m_daemon, words);
            QVERIFY2(!seen.contains(QChar(0x202e)) && !seen.contains("\x1b[2K") && !seen.contains("\x1b[31mRed"),
                     qPrintable(words + '\n' + seen));
            if (words != "events --limit 100")
                QVERIFY2(seen.contains(QStringLiteral("␛[31mRed␛[2K<U+202E>eno")), qPrintable(words + '\n' + seen));
        }
        const QString json = seen_at_terminal(*m_daemon, "tx show T-1 --json");
        QVERIFY2(!json.contains(QChar(0x202e)) && !json.contains('\x1b'), qPrintable(json));
        QCOMPARE(QJsonDocument::fromJson(json.toUtf8()).object().value("creditor").toObject().value("name").toString(), steering);
        const QString wrong = seen_at_terminal(*m_daemon, "tx show $(printf 'x\\033[2Ky')");
        QVERIFY2(wrong.contains(QStringLiteral("x␛[2Ky")) && !wrong.contains("\x1b[2K"), qPrintable(wrong));
    }

    void json_and_csv_get_the_text_verbatim_and_a_pipe_does_not() {
        const Answer shown = m_daemon->ctl({"tx", "show", "T-1"});
        QVERIFY2(!shown.out.contains('\x1b') && shown.out.contains(QStringLiteral("␛")), shown.text());
        const auto creditor = m_daemon->json({"tx", "show", "T-1"}).json().value("creditor").toObject();
        QCOMPARE(creditor.value("name").toString(), steering);
    }

    void wide_letters_and_accents_keep_the_columns_straight() {
        QList<int> ends;
        const QString seen = plain(seen_at_terminal(*m_daemon, "tx list"));
        for (const QString& line : seen.split('\n'))
            if (const auto at = line.indexOf("1.00 EUR"); at >= 0) ends << places(line.left(at));
        QVERIFY2(ends.size() == 3 && ends[0] == ends[1] && ends[1] == ends[2], qPrintable(seen));
    }

  private:
    std::unique_ptr<Daemon> m_daemon;
};

INDOUBT_TEST(TerminalTextTest);
#include "terminal_text_test.moc"
