// SPDX-License-Identifier: GPL-3.0-or-later
// The zoom at the console's first start: the default if it fits on the screen, otherwise reduced as far as needed.
#include <QScreen>
#include <QSettings>
#include <QtTest>

#include "shell/startup/zoom.h"
#include "support/test_main.h"

using namespace indoubt::console::shell;

class ShellZoomTest : public QObject {
    Q_OBJECT
  private slots:
    void init() { QSettings().clear(); }
    void cleanup() {
        changeZoom(0);
        QSettings().clear();
    }

    void a_whole_view_fits_on_a_small_screen_data() {
        QTest::addColumn<QSize>("room");
        QTest::addColumn<int>("percent");
        QTest::newRow("1440 x 900") << QSize(1440, 900) << 100;
        QTest::newRow("1280 x 720") << QSize(1280, 720) << 100;
        QTest::newRow("1280 x 720 at 1.25") << QSize(1024, 576) << 96;
        QTest::newRow("1440 x 900 at 2") << QSize(720, 450) << 69;
        QTest::newRow("a screen on its side") << QSize(900, 1440) << 86;
        QTest::newRow("so small that words would be lost") << QSize(320, 200) << 50;
    }
    void a_whole_view_fits_on_a_small_screen() {
        QFETCH(QSize, room);
        QFETCH(int, percent);
        QCOMPARE(fittingPercent(room), percent);
    }

    void the_first_window_is_drawn_so_that_it_fits_and_a_choice_is_kept() {
        const auto room = [] { return QGuiApplication::primaryScreen()->availableSize(); };  // in points; a smaller zoom gives more of them
        const QSize before = room();
        QVERIFY2(before.width() < 1040, "the screen of this test has room for everything");
        fitZoom();
        QCOMPARE(zoomPercent(), fittingPercent(before));
        QVERIFY2(room().width() >= 1040 && room().height() >= 600, qPrintable(QString::number(room().width())));
        QVERIFY(!QSettings().contains(QStringLiteral("view/zoom")));  // not saved, so another screen gets its own zoom

        changeZoom(0);
        QCOMPARE(zoomPercent(), 100);
        fitZoom();
        QCOMPARE(zoomPercent(), 100);
    }
};

INDOUBT_TEST(ShellZoomTest);
#include "shell_zoom_test.moc"
