// SPDX-License-Identifier: GPL-3.0-or-later
// Drives the console through its menus and dialogs.
#pragma once
#include <QMenuBar>

#include "console/support/story_support.h"
#include "support/waiting.h"

namespace indoubt::tests {

// Gives the test a home directory of its own, without settings or saved connections.
class EmptyHome {
  public:
    EmptyHome() {
        qputenv("XDG_CONFIG_HOME", m_directory.filePath("config").toUtf8());
        for (const char* name : {"HOME", "XDG_DATA_HOME"}) qputenv(name, m_directory.path().toUtf8());
    }
    QString file(const QString& name) const { return m_directory.filePath(name); }

  private:
    QTemporaryDir m_directory;
};

// Opens a menu with the keyboard, and chooses the entry that contains the text with the arrow keys.
inline bool chooseFromMenu(ConsoleUnderTest& console, Qt::Key letter, const QStringList& texts) {
    // Without a window manager, a menu that has closed can stay the active window.
    const auto activate = [&] { return console.window().activateWindow(), QApplication::activeWindow() == &console.window(); };
    if (!QTest::qWaitFor(activate, tests::wait_limit_ms)) return false;
    console.keys(letter, Qt::AltModifier);
    for (const QString& text : texts) {
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        const auto reached = [&] {
            return menu->activeAction() && menu->activeAction()->text().remove('&').contains(text) && menu->activeAction()->isEnabled();
        };
        for (qsizetype tries = 0; menu && !reached() && tries < menu->actions().size(); ++tries) QTest::keyClick(menu, Qt::Key_Down);
        if (!menu || !reached()) {
            qWarning("no menu entry '%s'", qPrintable(text));
            while (auto* open = QApplication::activePopupWidget()) open->close();
            return false;
        }
        QTest::keyClick(menu, Qt::Key_Return);
    }
    QTest::qWait(0);
    return true;
}

inline bool appears(ConsoleUnderTest& console, const QString& name) {
    return QTest::qWaitFor([&] { return console.find<QWidget>(name) != nullptr; }, wait_limit_ms);
}

// Presses the action button of the dialog in front.
inline bool confirm(ConsoleUnderTest& console, const QString& dialog) {
    if (!appears(console, dialog)) return false;
    auto* button = console.find<QWidget>(dialog)->findChild<QAbstractButton*>("dialog.act", Qt::FindDirectChildrenOnly);
    if (!QTest::qWaitFor([button] { return button->isEnabled(); }, wait_limit_ms)) return false;
    QTest::mouseClick(button, Qt::LeftButton);
    return true;
}

// Waits until the job of a dialog has ended.
inline QString resultOf(ConsoleUnderTest& console) {
    return appears(console, "job.result") ? console.text("job.result") : QString("no result");
}

inline bool opens(ConsoleUnderTest& console, const QString& cluster) {
    const auto isOpen = [&] {
        return console.window().live() && console.context().session->cluster() == cluster && !console.feed().newest().nodes().empty();
    };
    const bool open = QTest::qWaitFor(isOpen, 60'000);
    if (!open)
        qWarning("%s is not open: %s %s", qPrintable(cluster), qPrintable(console.text("startPage.words")),
                 qPrintable(console.text("job.result")));
    return open;
}

}  // namespace indoubt::tests
