// SPDX-License-Identifier: GPL-3.0-or-later
// Typing in the filter field: error marks and completion. With INDOUBT_SHOTS=<directory>, a screenshot of the completion is written there.
#include <QApplication>
#include <QCompleter>
#include <QDir>
#include <QLineEdit>
#include <QSignalSpy>
#include <QtTest>

#include "console/ui/theme/theme_gallery.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/completion_popup.h"
#include "ui/widgets/filter_field.h"

using namespace indoubt::console;
using namespace indoubt::console::widgets;

namespace {

// kind:append,node:B ... with one unknown field and seven values for kind.
class SmallLanguage : public FilterLanguage {
  public:
    FilterVerdict check(const QString& text) const override {
        FilterVerdict verdict;
        int from = 0;
        for (const QString& word : text.split(' ')) {
            const int length = static_cast<int>(word.size());
            if (word.startsWith("nod:")) {
                verdict.ok = false;
                verdict.errorFrom = from;
                verdict.errorLength = 3;
                verdict.message = "no field is called nod; node?";
            } else if (word.contains(':') && !word.endsWith(':')) {
                verdict.terms << FilterSpan{from, length};
            }
            from += length + 1;
        }
        return verdict;
    }
    CompletionList complete(const QString& text, int cursor) const override {
        const QString before = text.left(cursor);
        const int at = static_cast<int>(before.lastIndexOf("kind:"));
        if (at < 0 || before.mid(at).contains(' ')) return {};
        CompletionList list;
        list.replaces = {at + 5, cursor - at - 5};
        list.subject = "kind:";
        list.hint = "one or more, separated by commas";
        list.right = "matches with the rest of the filter";
        list.noun = "kinds";
        list.all = 26;
        const struct {
            const char *text, *meaning;
            qint64 count;
        } all[] = {{"append", "a record joins the log", 12'841},   {"apply", "a branch changes its ledger", 4'277},
                   {"decide", "the coordinator settles", 6'419},   {"drop", "a message is lost", 0},
                   {"durable", "a forced write returned", 12'835}, {"lock", "an account is taken", 8'552},
                   {"vote", "YES, NO or read-only", 8'561}};
        for (const auto& item : all)
            if (QString(item.text).startsWith(before.mid(at + 5))) list.items << Completion{item.text, {}, item.meaning, item.count};
        return list;
    }
};

}  // namespace

class WidgetsFilterTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void filter_marks_the_character_it_cannot_read();
    void each_letter_starts_a_search_at_once();
    void a_term_that_is_being_typed_is_no_mistake_until_its_completion_closes();
    void filter_completes_with_tab_and_keeps_focus();
};

void WidgetsFilterTest::filter_marks_the_character_it_cannot_read() {
    const SmallLanguage language;
    FilterField field;
    field.setLanguage(&language);
    field.resize(500, 28);
    field.show();
    QSignalSpy invalid(&field, &FilterField::filterInvalid), valid(&field, &FilterField::filterChanged);
    field.setText("node:B nod:C");
    QTRY_COMPARE(invalid.count(), 1);
    QCOMPARE(invalid.first().at(1).toInt(), 7);
    QVERIFY(field.accessibleDescription().contains("node?"));
    QCOMPARE(field.verdict().terms.size(), 1);
    QCOMPARE(valid.count(), 0);
    field.setText("node:B");
    QTRY_COMPARE(valid.count(), 1);
    QVERIFY(field.text() == "node:B");
}

// The next letter cancels the running search, so the search need not wait for a pause in typing.
void WidgetsFilterTest::each_letter_starts_a_search_at_once() {
    const SmallLanguage language;
    FilterField field;
    field.setLanguage(&language);
    QSignalSpy valid(&field, &FilterField::filterChanged);
    bool late = false;
    field.setText("node:B");
    QTimer::singleShot(100, &field, [&] { late = valid.isEmpty(); });  // timers come in their order, however busy the machine is
    QTRY_COMPARE(valid.count(), 1);
    QVERIFY(!late);
}

void WidgetsFilterTest::a_term_that_is_being_typed_is_no_mistake_until_its_completion_closes() {
    struct Values : FilterLanguage {
        FilterVerdict check(const QString& text) const override {
            FilterVerdict verdict;
            verdict.ok = !text.endsWith(u':');
            if (!verdict.ok)
                verdict.errorFrom = static_cast<int>(text.size()), verdict.errorLength = 1, verdict.message = "a value is missing";
            return verdict;
        }
        CompletionList complete(const QString& text, int) const override {
            CompletionList list;
            list.replaces = {static_cast<int>(text.size()), 0};
            if (text.endsWith(u':')) list.items.push_back({"send", {}, "a message leaves", -1});
            return list;
        }
    } const language;
    QWidget window;
    window.resize(900, 420);
    auto* field = new FilterField(&window);
    field->setLanguage(&language);
    field->setGeometry(12, 8, 620, 28);
    window.show();
    window.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window));
    field->setFocus();
    QSignalSpy invalid(field, &FilterField::filterInvalid);
    QTest::keyClicks(field, "kind:");
    QTRY_VERIFY(field->completionOpen());
    const auto* settle = field->findChild<QTimer*>(QString(), Qt::FindDirectChildrenOnly);
    QVERIFY(settle);
    QTRY_VERIFY(!settle->isActive());  // The field reports a mistake when this timer fires.
    QCOMPARE(invalid.count(), 0);
    QTest::keyClick(field, Qt::Key_Escape);
    QTRY_COMPARE(invalid.count(), 1);
}

void WidgetsFilterTest::filter_completes_with_tab_and_keeps_focus() {
    const SmallLanguage language;
    QWidget window;
    theme::pinTokens(&window, theme::Tokens::light());
    window.resize(900, 420);
    auto* field = new FilterField(&window);
    field->setLanguage(&language);
    field->setGeometry(12, 8, 620, 28);
    field->setKeyHintText("Ctrl F");
    auto* next = new QLineEdit(&window);
    next->setGeometry(660, 8, 100, 28);
    window.show();
    window.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window));
    field->setFocus();
    QTest::keyClicks(field, "node:B since:15m kind:");
    QVERIFY(field->completionOpen());
    QCOMPARE(qobject_cast<CompletionPopup*>(field->findChild<QCompleter*>()->popup())->footText(), QString("7 of 26 kinds"));
    if (const QString folder = qEnvironmentVariable("INDOUBT_SHOTS"); !folder.isEmpty())
        gallery::shot(*field->findChild<QCompleter*>()->popup(), 1).save(QDir(folder).filePath("completion.png"));
    // While it is open, the popup receives the keys. Up stays on the first row.
    for (const Qt::Key key : {Qt::Key_Up, Qt::Key_Down, Qt::Key_Down, Qt::Key_Tab}) QTest::keyClick(QApplication::activePopupWidget(), key);
    QCOMPARE(field->text(), QString("node:B since:15m kind:decide"));
    QVERIFY(field->hasFocus());
    QTest::keyClick(field, Qt::Key_Z, Qt::ControlModifier);
    QCOMPARE(field->text(), QString("node:B since:15m kind:"));
    QTest::keyClick(field, Qt::Key_Escape);
    QVERIFY(!field->completionOpen());
    QTest::keyClick(field, Qt::Key_Tab);
    QVERIFY(next->hasFocus());
}

INDOUBT_TEST(WidgetsFilterTest);
#include "widgets_filter_test.moc"
