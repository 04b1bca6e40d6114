// SPDX-License-Identifier: GPL-3.0-or-later
// No code searches the text of an error or of an event's note. It reads Error::reason (base/reason_code.h) or Note::topic instead.
#include <QRegularExpression>

#include "architecture/source_tree.h"
#include "support/paths.h"
#include "support/test_main.h"

using namespace indoubt::tests::architecture;

class MessageTextTest : public QObject {
    Q_OBJECT

    static QStringList searches(const QVector<SourceFile>& tree) {
        // The messages of database servers are not ours, and some of their errors have no code.
        static const QRegularExpression checked("^(app|backend)/(?!xa/databases/)");
        static const QRegularExpression search(
            "((\\.|->)message|error_message\\(\\)|\\bnote(\\(\\))?(\\.|->)text)\\)*"
            "(\\.(starts_?[wW]ith|ends_?[wW]ith|r?find|contains|indexOf)\\([^']| [=!]= \")");
        QStringList found;
        for (const SourceFile& file : tree) {
            if (!file.path.contains(checked)) continue;
            for (qsizetype line = 0; line < file.lines.size(); ++line)
                if (file.lines[line].contains(search)) found << QString("%1:%2").arg(file.path).arg(line + 1);
        }
        return found;
    }

  private slots:
    void no_code_branches_on_the_text_of_a_message() {
        const QStringList found = searches(read_tree(indoubt::tests::in_source({})));
        QVERIFY2(found.isEmpty(), qPrintable('\n' + found.join('\n')));
    }

    void a_branch_on_text_is_caught() {
        for (const char* line : {"if (error.message.find(\"newer\") != npos)", "qs(reply.error().message).contains(word)",
                                 "status.error_message().starts_with(prefix)", "event.note()->text == \"applied\""})
            QVERIFY2(searches({{"app/cli/x.cpp", {line}}}).size() == 1, line);
        for (const char* line : {"say(error.message);", "if (error.message.empty())", "m_links.find(envelope.message->to)"})
            QVERIFY2(searches({{"app/cli/x.cpp", {line}}}).isEmpty(), line);
    }
};

INDOUBT_TEST(MessageTextTest);
#include "message_text_test.moc"
