// SPDX-License-Identifier: GPL-3.0-or-later
// Tab completion, tested in the real shells.
#include <QRegularExpression>
#include <QTemporaryDir>

#include "packaging/tool.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class CompletionTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory;

    QString script(const QString& shell) const {
        const QString file = m_directory.filePath("indoubtctl." + shell);
        const ToolResult made = run_tool(program("indoubtctl"), {"completion", shell});
        return made.code == 0 && write_text(file, made.out) ? file : QString();
    }

    static void add_rows() {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QStringList>("offered");
        QTest::addColumn<QString>("not_offered");
        QTest::newRow("commands") << "indoubtctl " << QStringList{"submit", "tx", "explore"} << "list";
        QTest::newRow("a command begun") << "indoubtctl su" << QStringList{"submit"} << "tx";
        QTest::newRow("commands below") << "indoubtctl tx " << QStringList{"list", "timeline", "compensate"} << "submit";
        QTest::newRow("options") << "indoubtctl tx list --" << QStringList{"--filter", "--limit", "--json"} << "--rollback";
        QTest::newRow("behind an option") << "indoubtctl --json node " << QStringList{"restart", "crash"} << "submit";
    }
    static void compare(const ToolResult& answer) {
        QFETCH(QStringList, offered);
        QFETCH(QString, not_offered);
        static const QRegularExpression ends("[\\s:]");
        QStringList words;
        for (const QString& line : answer.out.split('\n', Qt::SkipEmptyParts)) words << line.section(ends, 0, 0);
        for (const QString& word : offered) QVERIFY2(words.contains(word), answer.text());
        QVERIFY2(!words.contains(not_offered), answer.text());
    }
    // The words as the shell has them: the last is the one under the cursor.
    static QStringList words_of(const QString& typed) { return typed.split(' '); }
    static QString quoted(const QStringList& words) { return "'" + words.join("' '") + "'"; }

  private slots:
    void bash_data() { add_rows(); }
    void bash() {
        QFETCH(QString, typed);
        const QStringList words = words_of(typed);
        compare(run_tool(
            "bash", {"-c", QStringLiteral("source '%1'; COMP_WORDS=(%2); COMP_CWORD=%3; _indoubtctl; printf '%s\\n' \"${COMPREPLY[@]}\"")
                               .arg(script("bash"), quoted(words))
                               .arg(words.size() - 1)}));
    }

    void zsh_data() { add_rows(); }
    void zsh() {
        if (!has_tool("zsh")) QSKIP("zsh is not installed");
        QFETCH(QString, typed);
        const QStringList words = words_of(typed);
        // zsh completes nothing outside its line editor, so the candidates that the function passes to it are printed instead.
        compare(run_tool(
            "zsh",
            {"-f", "-c",
             QStringLiteral(
                 "_describe() { local w=${words[CURRENT]}; for one in ${(P)2}; do [[ $one == $w* ]] && print -r -- $one; done; return 0 }\n"
                 "words=(%2); CURRENT=%3; source '%1'")
                 .arg(script("zsh"), quoted(words))
                 .arg(words.size())}));
    }

    void fish_data() { add_rows(); }
    void fish() {
        if (!has_tool("fish")) QSKIP("fish is not installed");
        QFETCH(QString, typed);
        compare(run_tool("fish", {"--no-config", "-c", QStringLiteral("source '%1'; complete -C '%2'").arg(script("fish"), typed)}));
    }

    void the_values_that_an_option_lists_are_offered() {
        const QString daemon = run_tool(program("indoubtd"), {"--help"}).out;
        const ToolResult made = run_tool(program("indoubtctl"), {"completion", "bash", "--program", "indoubtd"}, {}, daemon);
        QVERIFY(write_text(m_directory.filePath("indoubtd.bash"), made.out));
        const ToolResult answer = run_tool(
            "bash",
            {"-c", QStringLiteral("source '%1'; COMP_WORDS=(indoubtd --log-level ''); COMP_CWORD=2; _indoubtd; echo \"${COMPREPLY[@]}\"")
                       .arg(m_directory.filePath("indoubtd.bash"))});
        QCOMPARE(answer.out.trimmed(), QStringLiteral("trace debug info warn error off"));
    }
};

INDOUBT_TEST(CompletionTest);
#include "completion_test.moc"
