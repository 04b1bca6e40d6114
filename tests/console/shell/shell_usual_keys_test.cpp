// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// The standard keys of lists, text fields and trees work as usual, even where the window also uses them as shortcuts.
#include <QAbstractSlider>
#include <QComboBox>
#include <QShortcut>
#include <QTableView>

#include "console/support/story_support.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

bool steps_or_scrolls(const QWidget* widget) {
    const auto* label = qobject_cast<const QLabel*>(widget);
    return qobject_cast<const QAbstractScrollArea*>(widget) || qobject_cast<const QAbstractSlider*>(widget) ||
           qobject_cast<const QLineEdit*>(widget) || qobject_cast<const QComboBox*>(widget) ||
           widget->objectName() == QStringLiteral("timelineCanvas") ||
           (label && (label->textInteractionFlags() & Qt::TextSelectableByKeyboard));
}

bool keeps(QWidget* widget, QKeyCombination key) {
    QKeyEvent asked(QEvent::ShortcutOverride, key.key(), key.keyboardModifiers());
    asked.ignore();
    QApplication::sendEvent(widget, &asked);
    return asked.isAccepted();
}

}  // namespace

class ShellUsualKeysTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() {
        m_console = std::make_unique<tests::ConsoleUnderTest>(false);
        QVERIFY(m_console->untilLive());
        QVERIFY(m_console->client().add_fault("drop COMMIT from T to B always", "test").ok());
        for (int i = 0; i < rows; ++i)
            QVERIFY(m_console->client().submit(tests::story_payment("KEY-" + std::to_string(i)), std::nullopt, client::Wait::decided).ok());
    }
    void cleanupTestCase() { m_console.reset(); }

    void home_and_end_go_through_the_list_at_the_desk() {
        m_console->go(2);
        auto* table = m_console->find<QTableView>(QStringLiteral("queueTable"));
        QVERIFY(table);
        QTRY_COMPARE_WITH_TIMEOUT(table->model()->rowCount(), rows, 20'000);
        m_console->keys(Qt::Key_F8, {});
        QVERIFY(m_console->feed().isPast());
        table->setFocus();
        for (const auto& [key, row] : {std::pair{Qt::Key_End, rows - 1}, {Qt::Key_Home, 0}, {Qt::Key_End, rows - 1}}) {
            QTest::keyClick(table, key);
            QCOMPARE(table->currentIndex().row(), row);
            QVERIFY(m_console->feed().isPast());
        }
        QTest::keyClick(table, Qt::Key_Home, Qt::ShiftModifier);
        QCOMPARE(table->selectionModel()->selectedRows().size(), rows);
        m_console->keys(Qt::Key_End, {});  // handled by the window
        QVERIFY(m_console->feed().isLive());
    }

    void no_window_shortcut_takes_a_key_from_the_focused_widget() {
        // Escape is exempt. It neither moves nor scrolls, and it closes notifications; an open completion or cell editor still receives it.
        std::vector<QKeyCombination> plain;
        for (const auto* shortcut : m_console->window().findChildren<QShortcut*>())
            for (const auto& keys : shortcut->keys())
                if (const auto key = keys[0]; shortcut->context() >= Qt::WindowShortcut &&
                                              shortcut->context() != Qt::WidgetWithChildrenShortcut && key.key() != Qt::Key_Escape &&
                                              !(key.keyboardModifiers() & ~Qt::ShiftModifier) &&
                                              (key.key() < Qt::Key_F1 || key.key() > Qt::Key_F35))
                    plain.push_back(key);
        QVERIFY(!plain.empty());  // "Back to live"
        QStringList taken;
        int asked = 0;
        m_console->context().selection->selectAccount(base::NodeId::of("A"), "DE37900000010000471108");  // for the account page
        for (int place = 1; place <= 7; ++place) {
            m_console->go(place);
            for (auto* widget : m_console->window().findChildren<QWidget*>()) {
                if (!widget->isVisible() || !(widget->focusPolicy() & Qt::TabFocus) || !steps_or_scrolls(widget)) continue;
                ++asked;
                for (const auto key : plain)
                    if (!keeps(widget, key))
                        taken << QStringLiteral("%1 %2: %3").arg(place).arg(widget->objectName(), QKeySequence(key).toString());
            }
        }
        QVERIFY2(taken.isEmpty(), qPrintable(taken.join(u'\n')));
        QVERIFY2(asked > 15, qPrintable(QString::number(asked)));
    }

  private:
    static constexpr int rows = 5;
    std::unique_ptr<tests::ConsoleUnderTest> m_console;
};

INDOUBT_TEST(ShellUsualKeysTest);
#include "shell_usual_keys_test.moc"
