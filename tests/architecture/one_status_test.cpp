// SPDX-License-Identifier: GPL-3.0-or-later
// The console names the status of a payment in one place, feed/text/wording.cpp, and its texts do not describe payments in protocol words.
#include <QRegularExpression>
#include <QtTest>
#include <algorithm>

#include "architecture/source_tree.h"
#include "support/paths.h"
#include "support/test_main.h"

using namespace indoubt::tests::architecture;

namespace {

struct StatusRule {
    QString refused;     // a regular expression over one line
    QStringList exempt;  // beginnings of paths below app/console
};

QStringList second_statuses(const QVector<SourceFile>& tree) {
    // These show nodes, simulations and XA transactions, and the tour teaches the protocol.
    const QStringList protocol{"places/lab/", "places/lessons/", "places/xa/", "shell/tour/"};
    const QList<StatusRule> rules{
        {R"(view::label\(|view::state_word\(|summary::state_text\(|view::word\((t|tx|row|payment|transaction)(\.|->)state\))",
         {"feed/text/wording.cpp"}},
        {R"(stateGlyph\()", {"feed/text/wording.cpp", "ui/"}},
        {R"(tr\("[^"]*\b[Uu]ndetermined)", protocol},
        {R"(tr\("[^"]*\b[Pp]ayments? (is|are|was|were|stays?) (in doubt|blocked|prepared|pending|committed|aborted)\b)", protocol}};
    QStringList wrong;
    for (const StatusRule& rule : rules) {
        const QRegularExpression refused(rule.refused);
        for (const SourceFile& file : tree) {
            const auto exempts = [&](const QString& start) { return file.path.startsWith("app/console/" + start); };
            if (!file.path.startsWith("app/console/") || std::ranges::any_of(rule.exempt, exempts)) continue;
            for (int i = 0; i < file.lines.size(); ++i)
                if (const auto found = refused.match(file.lines[i].section("//", 0, 0)); found.hasMatch())
                    wrong << QString("%1:%2 says %3; use the words of feed::statusWord()")
                                 .arg(file.path, QString::number(i + 1), found.captured(0));
        }
    }
    return wrong;
}

}  // namespace

class OneStatusTest : public QObject {
    Q_OBJECT
  private slots:
    void the_console_has_no_second_word_for_a_status() {
        const QStringList wrong = second_statuses(read_tree(indoubt::tests::in_source({})));
        QVERIFY2(wrong.isEmpty(), qPrintable('\n' + wrong.join('\n')));
    }

    void each_rule_can_fail() {
        for (const char* line :
             {"localized(view::label(view::status_of(t, 0)))", "base::term(view::word(payment->state))",
              "theme::glyphWord(theme::stateGlyph(state))", R"(tr("%1 undetermined"))", R"(tr("1 payment is blocked."))"})
            QCOMPARE(second_statuses({{"app/console/places/desk/x.cpp", {line}}}).size(), 1);
        QCOMPARE(second_statuses({{"app/console/places/desk/x.cpp", {R"(tr("%1 stays in doubt.").arg(bank))"}}}), QStringList());
    }
};

INDOUBT_TEST(OneStatusTest);
#include "one_status_test.moc"
