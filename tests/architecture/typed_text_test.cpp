// SPDX-License-Identifier: GPL-3.0-or-later
// User input is displayed as plain text. One module in the console and one in the command line decide how
// (app/console/ui/widgets/typed_text.h, app/cli/common/say.h), and no code bypasses them.
#include <QRegularExpression>

#include "architecture/source_tree.h"
#include "support/paths.h"
#include "support/test_main.h"

using namespace indoubt::tests::architecture;

namespace {

struct TextRule {
    QString top;       // the files that the rule applies to; "app/" means the console's
    QStringList free;  // the exempt files, which implement the display
    QString refused;   // a regular expression over one line
    QString instead;
};

const QList<TextRule>& text_rules() {
    static const QString widgets = "app/console/ui/widgets/";
    static const QList<TextRule> all{
        {"app/",
         {widgets + "labels.cpp", "app/console/ui/theme/style.cpp"},
         "setTextFormat|Qt::(Rich|Auto|Markdown)Text",
         "TextLabel::setMarkup"},
        {"app/",
         {widgets + "typed_text.cpp", widgets + "paper.h", widgets + "paper.cpp", widgets + "sheets.h", widgets + "sheets.cpp",
          "app/console/ui/theme/theme.cpp",                                                       // It only sets their palette.
          "app/console/shell/help/manual_window.h", "app/console/shell/help/manual_window.cpp"},  // It shows only the built-in manual.
         "toHtmlEscaped|[sS]etHtml|insertHtml|appendHtml|QText(Browser|Edit|Document)\\b|QStaticText",
         "widgets::Markup"},
        {"app/", {}, "Markup::of\\((?!(\\w+ \\? )?(tr|QStringLiteral)\\()", "marks of our own, and the person's words in the gaps"},
        {"app/", {widgets + "typed_text.cpp"}, "clipboard\\(\\)->set(Text|MimeData)", "widgets::copyText"},
        {"app/", {widgets + "typed_text.cpp"}, "\\\\\"\\\\\"|join\\((QLatin1Char\\(|u)'\\\\t'", "widgets::csvStyle or clipboardRow"},
        {"app/", {}, "[sS]etWindowTitle\\((?!tr\\(\"[^\"]*\"\\)\\)|(widgets::)?titleText\\()", "widgets::titleText"},
        {"app/",
         {},
         "menu(\\.|->)addAction\\((?!tr\\(\"[^\"]*\"\\)[,)]|label,|(theme::glyphIcon\\([^)]*\\), )?(widgets::)?buttonText\\()",
         "widgets::buttonText"},
        {"app/cli/",
         {"app/cli/common/say.h", "app/cli/common/say.cpp", "app/cli/common/render.cpp"},
         "fmt::print\\(|std::(cout|cerr)|\\bf?printf\\(|\\bf?puts\\(",
         "say or tell"},
    };
    return all;
}

QStringList text_violations(const QVector<SourceFile>& tree) {
    QStringList wrong;
    for (const TextRule& rule : text_rules()) {
        const QRegularExpression refused(rule.refused);
        for (const SourceFile& file : tree) {
            const bool console = file.path.startsWith("app/") && !file.path.startsWith("app/cli/") && !file.path.startsWith("app/daemon/");
            if ((rule.top == "app/" ? !console : !file.path.startsWith(rule.top)) || rule.free.contains(file.path)) continue;
            for (int i = 0; i < file.lines.size(); ++i)
                if (const auto found = refused.match(file.lines[i].section("//", 0, 0)); found.hasMatch())
                    wrong << QString("%1:%2 says %3; use %4").arg(file.path, QString::number(i + 1), found.captured(0), rule.instead);
        }
    }
    return wrong;
}

}  // namespace

class TypedTextTest : public QObject {
    Q_OBJECT
  private slots:
    void no_code_bypasses_the_text_display_helpers() {
        const auto tree = read_tree(indoubt::tests::in_source({}));
        QVERIFY(tree.size() > 50);
        const QStringList wrong = text_violations(tree);
        QVERIFY2(wrong.isEmpty(), qPrintable('\n' + wrong.join('\n')));
    }

    void each_rule_can_fail_data() {
        QTest::addColumn<QString>("bad");
        QTest::addColumn<QString>("good");
        const auto row = [](const char* bad, const char* good) { QTest::newRow(bad) << bad << good; };
        row("label->setTextFormat(Qt::RichText);", "label->setMarkup(words);");
        row("view->setHtml(name);", "view->setPlainText(name);");
        row("Markup::of(name)", "Markup::of(tr(\"<b>%1</b>\"), name)");
        row("QGuiApplication::clipboard()->setText(name);", "widgets::copyText(name);");
        row("line = cells.join(u'\\t');", "line = widgets::clipboardRow(cells);");
        row("window->setWindowTitle(tr(\"Of %1\").arg(name));", "window->setWindowTitle(widgets::titleText(tr(\"Of %1\").arg(name)));");
        row("menu.addAction(tr(\"Copy %1\").arg(name), this, [] {});", "menu.addAction(tr(\"Copy row\"), this, [] {});");
    }
    void each_rule_can_fail() {
        QFETCH(QString, bad);
        QFETCH(QString, good);
        QCOMPARE(text_violations({{"app/console/places/watch/x.cpp", {bad}}}).size(), 1);
        QCOMPARE(text_violations({{"app/console/places/watch/x.cpp", {good}}}), QStringList());
    }

    void the_command_line_prints_through_one_module() {
        QCOMPARE(text_violations({{"app/cli/x.cpp", {"fmt::print(\"{}\", name);", "std::cout << name;"}}}).size(), 2);
        QCOMPARE(text_violations({{"app/cli/x.cpp", {"say(\"{}\", name);", "say_json(json.dump(2));"}}}), QStringList());
    }
};

INDOUBT_TEST(TypedTextTest);
#include "typed_text_test.moc"
