// SPDX-License-Identifier: GPL-3.0-or-later
// How the parts behave under the hand. With INDOUBT_SHOTS=<directory> pictures of popups and dialogs are written there.
#include <QAccessible>
#include <fcntl.h>
#include <sys/stat.h>

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QClipboard>
#include <QDir>
#include <QFocusFrame>
#include <QHelpEvent>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QSignalSpy>
#include <QStandardItemModel>
#include <QToolTip>
#include <QVBoxLayout>

#include "console/ui/theme/theme_gallery.h"
#include "support/test_main.h"
#include "ui/theme/fonts.h"
#include "ui/theme/theme.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/command_palette.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/image_export.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/rail.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/time_bar.h"

using namespace indoubt::console;
using namespace indoubt::console::widgets;

namespace {

class Actions : public PaletteProvider {
  public:
    QString heading() const override { return "Actions"; }
    QList<PaletteItem> search(const QString&) override {
        return {{"crash-t", "Crash T", "coordinator, sandbox only", "", theme::Glyph::Crash, true, ""},
                {"heal", "Heal all links", "", "Ctrl+Shift+H", theme::Glyph::Partition, true, ""},
                {"watch", "Go to Watch", "", "Ctrl+1", theme::Glyph::Watch, true, ""},
                {"abort", "Abort INV-2042", "", "", theme::Glyph::Aborted, false, "already decided"}};
    }
    void choose(const QString& id) override { chosen << id; }
    QStringList chosen;
};

class Provider : public PaletteProvider {
  public:
    QString heading() const override { return "Payments"; }
    bool ranked() const override { return true; }
    QList<PaletteItem> search(const QString& query) override {
        if (query.isEmpty() || !QString("INV-2042").contains(query, Qt::CaseInsensitive)) return {};
        return {{"7f3a", "INV-2042", "120.00 EUR  Mara Lindholm → Velo Atelier", "", theme::Glyph::Blocked, true, ""}};
    }
    void choose(const QString& id) override { chosen << id; }
    QStringList chosen;
};

void write(const QImage& image, const QString& name) {
    const QString folder = qEnvironmentVariable("INDOUBT_SHOTS");
    if (!folder.isEmpty()) image.save(QDir(folder).filePath(name + QStringLiteral(".png")));
}

}  // namespace

class WidgetsPartsTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { m_theme = theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void theme_switches_while_the_window_is_open();
    void ring_follows_the_keyboard_and_outlives_a_window();
    void a_text_without_room_is_whole_in_the_tool_tip();
    void palette_finds_by_words_and_returns_focus();
    void no_key_completes_a_dangerous_act_by_accident();
    void dangerous_act_needs_every_answer();
    void segments_move_by_arrows_and_skip_absent_ones();
    void time_bar_asks_and_never_moves_itself();
    void band_opens_the_palette_with_the_first_letter();
    void rail_hides_the_lab_and_names_its_badge();
    void exports_are_written_whole_or_not_at_all();
    void a_notice_is_never_cut_short();
    void a_notice_of_a_window_that_is_being_built_finds_its_place();

  private:
    theme::Theme* m_theme = nullptr;
};

void WidgetsPartsTest::theme_switches_while_the_window_is_open() {
    QWidget window;
    auto* layout = new QVBoxLayout(&window);
    auto* words = new TextLabel("muted", theme::TextRole::Body, Ink::Muted);
    auto* button = primaryButton("Ask T now");
    layout->addWidget(words);
    layout->addWidget(button);
    auto* field = new QLineEdit;
    layout->addWidget(field);
    window.show();
    QVERIFY(QTest::qWaitForWindowExposed(&window));
    QSignalSpy changed(m_theme, &theme::Theme::changed);
    m_theme->setChoice(theme::ThemeChoice::Dark);
    QCOMPARE(changed.count(), 1);
    QTRY_COMPARE(field->palette().color(QPalette::Text), theme::Tokens::darkTokens().text);  // Qt hands palettes on with the next events
    QCOMPARE(words->palette().color(QPalette::WindowText), theme::Tokens::darkTokens().muted);
    const QImage dark = gallery::shot(*button, 1);
    QCOMPARE(QColor::fromRgb(dark.pixel(4, 14)), theme::Tokens::darkTokens().accent);
    m_theme->setChoice(theme::ThemeChoice::Light);
    QCOMPARE(words->palette().color(QPalette::WindowText), theme::Tokens::light().muted);
    const QImage light = gallery::shot(*button, 1);
    QCOMPARE(QColor::fromRgb(light.pixel(4, 14)), theme::Tokens::light().accent);
}

void WidgetsPartsTest::ring_follows_the_keyboard_and_outlives_a_window() {
    for (int round = 0; round < 2; ++round) {
        QWidget window;
        auto* layout = new QVBoxLayout(&window);
        auto *first = secondaryButton("one"), *second = secondaryButton("two");
        layout->addWidget(first);
        layout->addWidget(second);
        window.show();
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        first->setFocus(Qt::OtherFocusReason);
        QTest::keyClick(first, Qt::Key_Tab);
        QVERIFY(second->hasFocus());
        auto* ring = window.findChild<QFocusFrame*>();
        QVERIFY(ring != nullptr && ring->widget() == second);
        QCOMPARE(ring->geometry(), second->geometry().adjusted(-3, -3, 3, 3));
        QTest::mouseClick(first, Qt::LeftButton);
        QVERIFY(ring->widget() == nullptr);
        QTest::keyClick(first, Qt::Key_Tab);
        QVERIFY(ring->widget() == second);
    }
}

void WidgetsPartsTest::a_text_without_room_is_whole_in_the_tool_tip() {
    QStandardItemModel names(1, 2);
    names.setItem(0, 0, new QStandardItem("Kyoto Ceramics Europe"));
    names.item(0, 0)->setData("A, Hafenbank", Qt::ToolTipRole);
    names.setItem(0, 1, new QStandardItem("short"));
    QCOMPARE(RowDelegate::helpText(names.index(0, 0), 90), QString("Kyoto Ceramics Europe\nA, Hafenbank"));
    QCOMPARE(RowDelegate::helpText(names.index(0, 0), 400), QString("A, Hafenbank"));
    QCOMPARE(RowDelegate::helpText(names.index(0, 1), 90), QString());
    DataTable table;
    table.resize(300, 100);
    table.setModel(&names);
    table.setColumns({90, -1});
    table.show();
    const QPoint at = table.visualRect(names.index(0, 0)).center();
    QHelpEvent help(QEvent::ToolTip, at, table.viewport()->mapToGlobal(at));
    QApplication::sendEvent(table.viewport(), &help);
    QTRY_COMPARE(QToolTip::text(), QString("Kyoto Ceramics Europe\nA, Hafenbank"));
    QToolTip::hideText();
}

void WidgetsPartsTest::palette_finds_by_words_and_returns_focus() {
    QVERIFY(matchScore("cr", "Crash T") > matchScore("cr", "Describe"));
    QVERIFY(matchScore("t", "Crash T") > matchScore("t", "Crash Two"));
    QVERIFY(matchScore("t cra", "Crash T") > 0);
    QCOMPARE(matchScore("mara", "Export payments as a table"), -1);
    QCOMPARE(matchScore("ct", "Crash T"), -1);
    QWidget window;
    theme::pinTokens(&window, theme::Tokens::light());
    window.resize(900, 420);
    auto* before = new QLineEdit(&window);
    Actions actions;
    Provider payments;
    CommandPalette palette(&window);
    palette.addProvider(&payments);
    palette.addProvider(&actions);
    window.show();
    window.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window));
    before->setFocus();
    palette.open();
    QCOMPARE(palette.rows(), 4);
    auto* query = palette.findChild<QLineEdit*>("palette.query");
    QVERIFY(query->hasFocus());
    QTest::keyClicks(query, "2042");
    QCOMPARE(palette.rows(), 2);  // the payment, and the action that names it
    write(gallery::shot(window, 1), "palette");
    QTest::keyClick(query, Qt::Key_Return);
    QCOMPARE(payments.chosen, QStringList{"7f3a"});
    QVERIFY(!palette.isVisible());
    QVERIFY(before->hasFocus());
    palette.open("cr t");
    QTest::keyClick(query, Qt::Key_Return);
    QCOMPARE(actions.chosen, QStringList{"crash-t"});
    palette.open("abort");
    QTest::keyClick(query, Qt::Key_Return);
    QCOMPARE(actions.chosen.size(), 1);  // disabled: nothing happens, the reason stands beside it
    QTest::keyClick(query, Qt::Key_Escape);
    QVERIFY(!palette.isVisible());
}

void WidgetsPartsTest::no_key_completes_a_dangerous_act_by_accident() {
    DialogFrame dialog(theme::Environment::Production, "Rhein", "Force ROLLBACK at Hafenbank", nullptr);
    dialog.setSafeButton("Keep waiting");
    dialog.setActButton("Force ROLLBACK");
    QSignalSpy acted(&dialog, &DialogFrame::acted), left(&dialog, &QDialog::rejected);
    dialog.show();
    dialog.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&dialog));
    QVERIFY(dialog.safeButton()->hasFocus());
    QVERIFY(dialog.windowTitle().contains("PRODUCTION Rhein"));
    dialog.actButton()->setFocus();
    for (const int key : {Qt::Key_Space, Qt::Key_Return, Qt::Key_Enter}) QTest::keyClick(dialog.actButton(), static_cast<Qt::Key>(key));
    QCOMPARE(acted.count(), 0);
    QCOMPARE(left.count(), 0);
    QTest::mouseClick(dialog.actButton(), Qt::LeftButton);
    QCOMPARE(acted.count(), 1);
    // Two keys at once do it, and say so beside the button; from the safe button too, which they never press.
    dialog.safeButton()->setFocus();
    for (const auto key : {Qt::Key_Return, Qt::Key_Enter}) QTest::keyClick(dialog.safeButton(), key, Qt::ControlModifier);
    QCOMPARE(acted.count(), 3);
    QCOMPARE(left.count(), 0);
    QVERIFY(dialog.findChild<KeyHint*>() && dialog.findChild<KeyHint*>()->isVisible());
    dialog.setBlockedWhy("T answered COMMIT at 12:11:07");
    QTest::keyClick(dialog.safeButton(), Qt::Key_Return, Qt::ControlModifier);
    QCOMPARE(acted.count(), 3);
    QCOMPARE(left.count(), 0);
}

void WidgetsPartsTest::dangerous_act_needs_every_answer() {
    DialogFrame dialog(theme::Environment::Sandbox, "Local sandbox", "Force ROLLBACK at Hafenbank", nullptr);
    theme::pinTokens(&dialog, theme::Tokens::light());
    dialog.addWords(QStringLiteral("You decide without the coordinator. This cannot be undone, only compensated."));
    dialog.addConsequence(theme::Glyph::Check, "If T decided rollback", "all agree, difference 0.00");
    dialog.addConsequence(theme::Glyph::Damage, "If T decided commit", "120.00 EUR missing; a damage case opens in your name");
    QLineEdit* ticket = dialog.addField("Ticket");
    QLineEdit* reason = dialog.addField("Reason");
    QLineEdit* typed = dialog.addTypeToContinue("Type the amount to continue", "120.00");
    dialog.setSafeButton("Keep waiting");
    dialog.setActButton("Force ROLLBACK");
    dialog.show();
    QVERIFY(QTest::qWaitForWindowExposed(&dialog));
    QVERIFY(!dialog.actButton()->isEnabled());
    ticket->setText("T-1");
    reason->setText("the bank confirmed");
    typed->setText("120");
    QVERIFY(!dialog.actButton()->isEnabled());
    write(gallery::shot(dialog, 1), "dialog");
    typed->setText("120.00");
    QVERIFY(dialog.actButton()->isEnabled());
    dialog.setBlockedWhy("T answered COMMIT at 12:11:07");
    QVERIFY(!dialog.actButton()->isEnabled());
}

void WidgetsPartsTest::segments_move_by_arrows_and_skip_absent_ones() {
    SegmentedControl control({"Folded", "Order", "Clock"});
    control.show();
    QSignalSpy moved(&control, &SegmentedControl::currentChanged);
    control.setLabel(1, {});
    QTest::keyClick(&control, Qt::Key_Right);
    QCOMPARE(control.currentIndex(), 2);
    control.setCurrentIndex(2);
    QCOMPARE(moved.count(), 1);
    QTest::mouseClick(&control, Qt::LeftButton, {}, QPoint(10, 10));
    QCOMPARE(control.currentIndex(), 0);
    QCOMPARE(control.height(), 24);
    const QAccessibleInterface* tabs = QAccessible::queryAccessibleInterface(&control);
    QCOMPARE(tabs->role(), QAccessible::PageTabList);
    QCOMPARE(tabs->child(2)->role(), QAccessible::PageTab);
    QCOMPARE(tabs->child(2)->text(QAccessible::Name), QString("Clock"));
}

void WidgetsPartsTest::time_bar_asks_and_never_moves_itself() {
    TimeBar bar;
    bar.resize(1440, 40);
    bar.show();
    QSignalSpy paused(&bar, &TimeBar::pauseToggled), scrubbed(&bar, &TimeBar::scrubbed), live(&bar, &TimeBar::liveRequested),
        back(&bar, &TimeBar::stepBackRequested);
    const QRect before = bar.findChild<QWidget*>("timebar.forward")->geometry();
    bar.setPaused(true);
    QCOMPARE(bar.findChild<QWidget*>("timebar.forward")->geometry(), before);  // the word changed, the button under the hand did not
    auto* strip = bar.findChild<QWidget*>("timebar.strip");
    const QRect times = strip->geometry();
    bar.setPast("12:05:15.004");
    QCOMPARE(strip->geometry(), times);  // a second click there means the same time
    QVERIFY(bar.accessibleDescription().contains("read-only"));
    QTest::mouseClick(bar.findChild<QPushButton*>("timebar.pause"), Qt::LeftButton);
    QTest::mouseClick(bar.findChild<QPushButton*>("timebar.live"), Qt::LeftButton);
    QTest::mouseClick(strip, Qt::LeftButton, {}, QPoint(strip->width() / 2, 10));
    QTest::keyClick(strip, Qt::Key_Left);
    QCOMPARE(paused.count(), 1);
    QCOMPARE(live.count(), 1);
    QCOMPARE(back.count(), 1);
    QCOMPARE(scrubbed.count(), 1);
    QVERIFY(std::abs(scrubbed.first().first().toDouble() - 0.5) < 0.01);
    QVERIFY(bar.activityBars() > 100);
    bar.setLive();
    QCOMPARE(bar.accessibleDescription(), QString());
}

void WidgetsPartsTest::band_opens_the_palette_with_the_first_letter() {
    EnvironmentBand band;
    band.resize(1440, 32);
    band.show();
    QSignalSpy asked(&band, &EnvironmentBand::searchRequested);
    auto* search = band.findChild<QWidget*>("band.search");
    QTest::mouseClick(search, Qt::LeftButton);
    QTest::keyClick(search, Qt::Key_M);
    QCOMPARE(asked.count(), 2);
    QCOMPARE(asked.at(0).first().toString(), QString());
    QCOMPARE(asked.at(1).first().toString(), QString("m"));
}

void WidgetsPartsTest::rail_hides_the_lab_and_names_its_badge() {
    Rail rail;
    rail.addItem("watch", theme::Glyph::Watch, "Watch");
    rail.addItem("desk", theme::Glyph::Desk, "Desk");
    rail.addItem("lab", theme::Glyph::Lab, "Lab");
    rail.resize(72, 500);
    rail.show();
    rail.setItemVisible("lab", false);
    QCOMPARE(rail.items(), (QStringList{"watch", "desk"}));
    rail.setBadge("desk", 312);
    QVERIFY(rail.findChild<QAbstractButton*>("rail.desk")->accessibleDescription().contains("312"));
    QSignalSpy chosen(&rail, &Rail::chosen);
    QTest::mouseClick(rail.findChild<QAbstractButton*>("rail.desk"), Qt::LeftButton);
    QCOMPARE(chosen.count(), 1);
    QCOMPARE(rail.current(), QString("desk"));
}

void WidgetsPartsTest::exports_are_written_whole_or_not_at_all() {
    QTemporaryDir folder;
    const auto paint = [](QPainter& p, const theme::Tokens& t) {
        p.setPen(t.text);
        p.drawText(10, 20, "120.00 EUR");
    };
    for (const char* name : {"a.svg", "a.png", "a.pdf"}) {
        const ExportResult result = exportByName(folder.filePath(name), {200, 40}, "INV-2042", paint);
        QVERIFY2(result.ok, qPrintable(result.message));
        QVERIFY(QFileInfo(folder.filePath(name)).size() > 200);
    }
    QCOMPARE(QImage(folder.filePath("a.png")).size(), QSize(400, 80));
    QVERIFY(!exportByName(folder.filePath("a.docx"), {200, 40}, "INV-2042", paint).ok);
    const ExportResult nowhere = exportByName(folder.filePath("no/such/folder/a.svg"), {200, 40}, "INV-2042", paint);
    QVERIFY(!nowhere.ok && nowhere.message.contains("a.svg"));

    const QString pipe = folder.filePath("pipe.csv");
    QCOMPARE(::mkfifo(qPrintable(pipe), 0600), 0);
    QVERIFY(exportText(pipe, "a,b").message.contains("No program is reading"));
    QFile reader;
    QVERIFY(reader.open(::open(qPrintable(pipe), O_RDONLY | O_NONBLOCK), QIODevice::ReadOnly, QFile::AutoCloseHandle));
    QVERIFY(exportText(pipe, "a,b").ok);
    QCOMPARE(reader.readAll(), QByteArray("a,b"));
}

void WidgetsPartsTest::a_notice_is_never_cut_short() {
    QWidget host;
    host.resize(1000, 600);
    host.show();
    Notice notice(&host);
    notice.say(QStringLiteral("Copied."));
    QCOMPARE(notice.height(), 36);
    const int line = QFontMetrics(theme::font(theme::TextRole::Body)).lineSpacing();
    const QString reason = QStringLiteral("Node T (Coordinator) is down; start it first: only the coordinator may abort, and only while it still collects votes; "
                                          "it may have decided already. If it stays away, each branch in doubt can be resolved on its own, with a reason.");
    for (const int width : {1000, 700}) {
        host.resize(width, 600);
        notice.say(reason);
        const int needed = QFontMetrics(theme::font(theme::TextRole::Body)).horizontalAdvance(reason) / (width - 24) + 1;
        QVERIFY(needed >= 2);
        QVERIFY2(notice.height() >= needed * line, qPrintable(QString::number(notice.height())));
        QVERIFY(host.rect().contains(notice.geometry()));
        // The last line has ink: the sentence's end is there.
        const QImage image = notice.grab().toImage();
        int ink = 0;
        for (int x = 40; x < 200; ++x)
            for (int y = image.height() - 9 - line; y < image.height() - 9; ++y) ink += qGray(image.pixel(x, y)) < 120;
        QVERIFY2(ink > 30, qPrintable(QString::number(ink)));
    }
}

void WidgetsPartsTest::a_notice_of_a_window_that_is_being_built_finds_its_place() {
    QWidget host;
    Notice notice(&host);
    notice.keep(QStringLiteral("Ben has taken over INV-2042 from you: he knows the bank"), theme::Glyph::Bell, QStringLiteral("Show it"));
    host.resize(1000, 600);
    host.show();
    QVERIFY2(notice.isVisible() && notice.width() > 300, qPrintable(QString::number(notice.width())));
    QCOMPARE(notice.geometry().bottom(), 600 - 12 - 1);
}

INDOUBT_TEST(WidgetsPartsTest);
#include "widgets_parts_test.moc"
