// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// A payment file with every kind of row, and the scheduled payments. In both themes, both languages and every size, no text is truncated
// and no list scrolls horizontally. INDOUBT_SHOTS saves the screenshots.
#include <QScrollBar>

#include "console/places/imports/pay_files.h"
#include "shell/startup/language.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"

using namespace indoubt;
using console::shell::Language;

class PayPicturesTest : public QObject {
    Q_OBJECT

    static QStringList look(tests::ConsoleUnderTest& console, const QString& name, bool kept = false) {
        QStringList wrong;
        auto& window = console.window();
        for (const bool dark : {false, true}) {
            console::theme::Theme::installed()->setChoice(dark ? console::theme::ThemeChoice::Dark : console::theme::ThemeChoice::Light);
            for (const QSize size : {QSize(1440, 900), QSize(1280, 720), QSize(1024, 640)}) {
                window.resize(size);
                QTest::qWait(200);
                const QString shot = QStringLiteral("%1-%2-%3x%4")
                                         .arg(name, dark ? QStringLiteral("dark") : QStringLiteral("light"))
                                         .arg(size.width())
                                         .arg(size.height());
                for (const auto& cut : tests::cutTexts(window)) wrong << shot + QStringLiteral(": ") + cut;
                for (auto* table : window.places()->currentPlace()->findChildren<QTableView*>())
                    if (table->isVisible() &&
                        !QTest::qWaitFor([&] { return !table->horizontalScrollBar()->isVisible(); }, tests::wait_limit_ms))
                        wrong << shot + QStringLiteral(": %1 scrolls sideways").arg(table->objectName());
                if (kept && size.width() == 1440) tests::keepPicture(window.grab().toImage(), shot);
            }
        }
        console::theme::Theme::installed()->setChoice(console::theme::ThemeChoice::Light);
        window.resize(1440, 900);
        return wrong;
    }
    static bool untilReady(tests::ConsoleUnderTest& console) {
        return QTest::qWaitFor([&] { return console.find<QAbstractButton>(QStringLiteral("file.pay")) != nullptr; }, tests::wait_limit_ms);
    }

  private slots:
    void cleanup() { console::shell::speak(Language::English); }

    void no_text_is_truncated_in_any_theme_language_or_size() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const auto row = [](int number, const char* to = tests::velo, const QString& day = {}) {
            return QStringList{QStringLiteral("W-%1").arg(number, 3, 10, QLatin1Char('0')), QLatin1String(to),
                               QString::number(12 + number % 17) + QStringLiteral(".50"), day};
        };
        QList<QStringList> before, now;
        for (int i = 1; i <= 6; ++i) before << row(i);
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(files.csv(QStringLiteral("december.csv"), before))}));
        QVERIFY(untilReady(console) && console.press(QStringLiteral("file.pay")));
        QTRY_VERIFY(console.find<QAbstractButton>(QStringLiteral("file.report")));
        now = before.mid(0, 4);
        now << row(5) << row(6);
        now[4][0] = QStringLiteral("X-005");
        const QString day = QDate::currentDate().addDays(14).toString(Qt::ISODate);
        for (int i = 7; i <= 22; ++i) now << row(i);
        for (int i = 23; i <= 25; ++i) now << row(i, tests::velo, day);
        now << row(26, "LU280019400644750000") << row(27, "LU299990000000471200");
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(files.csv(QStringLiteral("wages-december-corrected.csv"), now))}));
        QVERIFY(untilReady(console));
        QCOMPARE(tests::kindsOf(console).size(), 5);
        auto* table = console.find<QTableView>(QStringLiteral("fileTable"));
        table->setCurrentIndex(table->model()->index(1, 1));
        QTRY_VERIFY(table->rowHeight(2) > table->rowHeight(0));  // The details about wrong check digits take two lines.
        QStringList wrong = look(console, QStringLiteral("file"), true);
        console.window().speak(Language::Chinese);
        wrong << look(console, QStringLiteral("file-chinese"));
        console.window().speak(Language::English);
        QVERIFY(console.press(QStringLiteral("file.pay")));
        QTRY_VERIFY(console.find<QAbstractButton>(QStringLiteral("file.report")));
        wrong << look(console, QStringLiteral("file-paid"));
        console.context().navigator->run(QStringLiteral("money.parked"));
        QTRY_VERIFY(console.rows(QStringLiteral("parkedTable")).size() == 4);
        wrong << look(console, QStringLiteral("parked"), true);
        QVERIFY2(wrong.isEmpty(), qPrintable(u'\n' + wrong.join(u'\n')));
    }
};

INDOUBT_TEST(PayPicturesTest);
#include "pay_pictures_test.moc"
