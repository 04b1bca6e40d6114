// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// Checks every view at common window sizes, in both languages, with finished, stuck and waiting payments. No text is clipped or overlaps
// other text, and the key columns of a list (state, reference, age, amount) are never elided.
#include <QHeaderView>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollArea>
#include <QScrollBar>
#include <QTableView>

#include "console/support/painted_text.h"
#include "console/support/story_support.h"
#include "feed/text/wording.h"
#include "places/watch/payments_model.h"
#include "shell/startup/start_page.h"
#include "shell/startup/zoom.h"
#include "shell/tour/first_run.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/rail.h"
#include "ui/widgets/roles.h"
#include "ui/widgets/segmented_control.h"

using namespace indoubt;
using console::shell::Language;
using console::widgets::DataTable;

namespace {

struct RoomSize {
    const char* name;
    QSize points;
};
// Window sizes in points: pixels divided by the system's scale factor.
constexpr RoomSize roomSizes[] = {
    {"1440 x 900", {1440, 900}},         {"1280 x 720", {1280, 720}},
    {"1280 x 720 at 1.25", {1024, 560}}, {"1440 x 900 at 2 as it opens", {1035, 612}},  // what fitZoom() leaves, without frame and title
    {"half of 1440 x 900", {720, 860}},  {"1440 x 900 at 2", {720, 430}},
    {"half of 1280 x 720", {640, 680}}};

// Whether eliding the cell could change its meaning: a state, a time, an age, an amount or a reference of usual length.
bool mustBeWhole(const QModelIndex& index) {
    using console::widgets::Tone;
    constexpr qsizetype usual = 16;  // characters; a name or a longer reference is shown in full in its tooltip
    static const QRegularExpression time(QStringLiteral("^\\D{0,8}\\d{1,2}:\\d{2}"));
    const auto is = [&](int role) { return index.data(role).isValid(); };
    const auto tone = static_cast<Tone>(index.data(console::widgets::ToneRole).toInt());
    const QString text = index.data().toString();
    if (is(console::widgets::StateRole) || is(console::widgets::AmountRole) || (index.data(Qt::TextAlignmentRole).toInt() & Qt::AlignRight))
        return true;
    if (tone == Tone::Reference || is(console::widgets::GlyphRole))
        return text.size() <= usual && (tone != Tone::Reference || !text.contains(u' '));
    return tone == Tone::Mono || tone == Tone::MonoMuted || (time.match(text).hasMatch() && text.size() < 2 * usual);
}

// The texts that are elided although they must be complete or have enough space.
QStringList shortenedTexts(QWidget& window) {
    const auto isShortened = [](const QString& text) { return text.endsWith(u'…') || text.endsWith(QLatin1String("...")); };
    QStringList found;
    for (const auto& one : tests::paintedTexts(window)) {
        const QPoint at = one.ink.center().toPoint();
        const QWidget* by = isShortened(one.text) && one.seen.contains(at) ? window.childAt(at) : nullptr;
        const auto* head = qobject_cast<const console::widgets::PaneHead*>(by);
        // A remark may end with an ellipsis itself.
        if (head && !head->remark().endsWith(one.text) && head->sizeHint().width() <= head->width())
            found << QStringLiteral("'%1' beside '%2' has room").arg(head->remark(), head->title());
        if (by && by->objectName() == QLatin1String("clusterMap")) found << QStringLiteral("in the cluster's map, '%1'").arg(one.text);
        if (by && qobject_cast<const QHeaderView*>(by->parentWidget())) found << QStringLiteral("a head of a table, '%1'").arg(one.text);
        const auto* table = by ? qobject_cast<const DataTable*>(by->parentWidget()) : nullptr;
        if (!table || by != table->viewport()) continue;
        const auto index = table->indexAt(by->mapFrom(&window, at));
        if (!index.isValid() || isShortened(index.data().toString()) || !mustBeWhole(index)) continue;
        found << QStringLiteral("'%1' in %2, column '%3', has %4 px")
                     .arg(index.data().toString(), table->objectName(),
                          table->model()->headerData(index.column(), Qt::Horizontal).toString())
                     .arg(table->columnWidth(index.column()));
    }
    found.removeDuplicates();
    return found;
}

// Enough payments for the queue to scroll, with references, due times and amounts of realistic length. They cannot be resolved.
std::optional<base::Xid> manyStuck(tests::ConsoleUnderTest& console) {
    constexpr unsigned payments = 26;
    constexpr std::int64_t minute = 60'000'000'000;
    constexpr std::int64_t dues[] = {0, -10 * minute, 25 * minute, std::int64_t{11} * 24 * 60 * minute};
    if (!console.client().add_fault("drop COMMIT from T always", "Ana Ruiz").ok()) return std::nullopt;
    std::optional<base::Xid> last;
    for (unsigned i = 0; i < payments; ++i) {
        const std::string number = std::to_string(10 + i);
        auto payment = tests::story_payment(i % 3 == 0   ? "INV-20" + number
                                            : i % 3 == 1 ? "REFUND-1993-" + number + "G"
                                                         : "INVOICE-2041-A" + number,
                                            7'654);
        if (const std::int64_t due = dues[i % std::size(dues)]) payment.due_at_ns = console.feed().liveHlc() + due;
        const auto reply = console.client().submit(payment, std::nullopt, client::Wait::none);
        if (!reply.ok()) return std::nullopt;
        last = reply->xid;
    }
    const auto stuck = [&] { return console.feed().newest().counters(console.feed().liveHlc()).stuck == payments; };
    if (!QTest::qWaitFor(stuck, tests::wait_limit_ms)) return std::nullopt;
    for (const auto& [node, action] : {std::pair{"T", client::NodeAction::crash}, std::pair{"C", client::NodeAction::pause}})
        if (!console.client().node(base::NodeId::of(node), action, "Ana Ruiz").ok()) return std::nullopt;
    return last;
}

}  // namespace

class ShellRoomTest : public QObject {
    Q_OBJECT

    static QStringList look(tests::ConsoleUnderTest& console, const QString& where) {
        QStringList wrong;
        const auto calm = [&] {
            wrong.clear();
            for (const auto& one : tests::spoiltTexts(console.window()) + shortenedTexts(console.window()))
                wrong << where + QStringLiteral(": ") + one;
            return wrong.isEmpty();
        };
        QCoreApplication::processEvents();
        constexpr int soon = 2500;  // a widget that is still counting or running gets its final height when it is done
        (void)QTest::qWaitFor(calm, soon);
        if (qEnvironmentVariableIsSet("INDOUBT_ROOM"))
            console.window().grab().save(
                QStringLiteral("%1/%2.png").arg(qEnvironmentVariable("INDOUBT_ROOM"), QString(where).replace(u' ', u'-')));
        return wrong;
    }
    static void openPage(tests::ConsoleUnderTest& console, const char* pages, int page) {
        if (auto* control = console.find<console::widgets::SegmentedControl>(QLatin1String(pages))) control->setCurrentIndex(page);
    }

  private slots:
    void no_text_is_clipped_elided_or_overlapped() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        for (const char* reference : {"INV-2041", "REFUND-1993-31G"})
            QVERIFY(console.client().submit(tests::story_payment(reference), std::nullopt, client::Wait::applied).ok());
        const auto stuck = manyStuck(console);
        QVERIFY(stuck);
        QStringList wrong;
        for (const Language language : {Language::English, Language::Chinese}) {
            console.window().speak(language);
            for (const char* place : {"watch", "desk", "timeline", "log", "money", "lab", "admin"}) {
                console.context().navigator->openPayment(QLatin1String(place), *stuck);
                QTest::qWait(200);  // each view has queried its data once
            }
            for (const RoomSize& size : roomSizes) {
                console.window().resize(size.points);
                const QString at = QStringLiteral("%1 %2 ").arg(
                    QLatin1String(size.name), language == Language::English ? QStringLiteral("en") : QStringLiteral("zh"));
                for (const char* place : {"watch", "desk", "timeline", "log", "money", "lab", "admin"}) {
                    console.context().navigator->openPayment(QLatin1String(place), *stuck);
                    wrong << look(console, at + QLatin1String(place));
                }
                for (const int page : {1, 2}) {
                    openPage(console, "labPages", page);
                    wrong << look(console, at + QStringLiteral("lab page %1").arg(page));
                }
                openPage(console, "labPages", 0);
                console.context().navigator->run(QStringLiteral("log.audit"));
                wrong << look(console, at + QStringLiteral("audit"));
                console.context().navigator->open(QStringLiteral("money"));
                openPage(console, "moneyPages", 2);
                wrong << look(console, at + QStringLiteral("parked"));
                openPage(console, "moneyPages", 6);
                openPage(console, "moneyLocks", 1);
                wrong << look(console, at + QStringLiteral("totals"));
                openPage(console, "moneyPages", 0);
                console.context().navigator->run(QStringLiteral("watch.rules"));
                wrong << look(console, at + QStringLiteral("rules"));
                console.context().navigator->run(QStringLiteral("rule.new"));
                wrong << look(console, at + QStringLiteral("new rule"));
                QVERIFY(console.press(QStringLiteral("rule.cancel")));
                console.context().navigator->openFiltered(QStringLiteral("watch"), QStringLiteral("is:stuck"));
                wrong << look(console, at + QStringLiteral("stuck"));
                console.context().navigator->openFiltered(QStringLiteral("watch"), QString());
                console.context().navigator->run(QStringLiteral("time.pause"));
                wrong << look(console, at + QStringLiteral("paused"));
                console.context().navigator->run(QStringLiteral("time.live"));
            }
        }
        console.window().speak(Language::English);
        for (const auto& one : wrong) qWarning("%s", qPrintable(one));  // a single long message would be truncated
        QCOMPARE(wrong.size(), 0);
    }

    // Regression test: a third of each view was outside the window, including the alert's buttons, and the alert text was elided.
    void watch_timeline_and_log_fit_on_half_a_screen() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto stuck = manyStuck(console);
        QVERIFY(stuck);
        console.context().navigator->tell(QStringLiteral("So the band has its bell."), *stuck);
        console.window().resize(720, 860);
        for (const char* place : {"watch", "timeline", "log"}) {
            console.context().navigator->openPayment(QLatin1String(place), *stuck);
            const auto* room = console.find<QScrollArea>(QStringLiteral("placesRoom"));
            QTRY_VERIFY2(room->horizontalScrollBar()->maximum() == 0, place);
        }
        console.context().navigator->open(QStringLiteral("timeline"));
        QTRY_VERIFY(console.find<DataTable>(QStringLiteral("timelineEvents"))->width() >= 340);
        const auto saysWho = [&] {
            const auto texts = tests::paintedTexts(console.window());
            return std::any_of(texts.begin(), texts.end(), [](const auto& one) {
                return one.by->objectName() == QLatin1String("band.problem") && one.text.contains(QStringLiteral(" down"));
            });
        };
        QTRY_VERIFY(saysWho());
    }

    // Regression test: the causes and the empty queues left space for only one row of the queue.
    void the_desk_lists_four_payments_on_a_small_screen() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto stuck = manyStuck(console);
        QVERIFY(stuck);
        console.context().navigator->openPayment(QStringLiteral("desk"), *stuck);
        console.window().resize(1016, 550);  // 1280 x 720 at 1.25, without the frame
        const auto* table = console.find<DataTable>(QStringLiteral("queueTable"));
        QTRY_VERIFY(table && table->model()->rowCount() > 4);
        // The due times stay in view, in their column or below the amounts.
        const auto isDue = [&](const tests::PaintedText& one) {
            return one.text.startsWith(QLatin1String("due")) && table->isAncestorOf(one.by);
        };
        for (int pass = 0; pass < 2; ++pass, QTest::qWait(20)) QVERIFY(std::ranges::any_of(tests::paintedTexts(console.window()), isDue));
        const auto seen = [&] { return table->viewport()->visibleRegion().boundingRect().height() / console::theme::grid::row; };
        QTRY_VERIFY2(seen() >= 4, qPrintable(QString::number(seen())));
        // Every other queue is two keys away.
        auto* others = console.find<QAbstractButton>(QStringLiteral("deskOtherQueues"));
        QVERIFY(others);
        others->click();
        auto* menu = console.find<QMenu>(QStringLiteral("queuesMenu"));
        QVERIFY(menu);
        menu->findChild<QAction*>(QStringLiteral("queuesMenu.2"))->trigger();
        QTRY_VERIFY(console.find<QAbstractButton>(QStringLiteral("queue.2")));
        console.window().resize(1440, 900);
        QTRY_VERIFY(console.find<QAbstractButton>(QStringLiteral("queue.0")));
    }

    // The first run has little space beside its card, but must still show the accounts of the payment.
    void the_first_run_names_its_accounts_on_a_small_screen() {
        tests::ConsoleUnderTest console(true);
        QVERIFY(console.untilLive());
        console.window().resize(1035, 612);
        DataTable* table = nullptr;
        QTRY_VERIFY((table = console.find<DataTable>(QStringLiteral("storyMoney"))) && table->model()->rowCount() >= 4);
        const auto shortened = [&] {
            QStringList found;
            for (const auto& one : tests::paintedTexts(console.window()))
                if (one.text.endsWith(u'…') && console.window().childAt(one.ink.center().toPoint()) == table->viewport()) found << one.text;
            return found;
        };
        QTRY_COMPARE(shortened(), QStringList());
    }

    // At a scale of 1.25, a 1280 x 720 screen has 1024 x 576 points, including the window frame.
    void the_first_run_hides_nothing_on_a_small_screen() {
        QStringList wrong;
        for (const Language language : {Language::English, Language::Chinese}) {
            tests::ConsoleUnderTest console(true);
            QVERIFY(console.untilLive());
            console.window().speak(language);
            console.window().resize(1016, 550);
            QVERIFY(console.untilLive());
            QTRY_VERIFY(console.find<QPushButton>(QStringLiteral("story.act")));
            QVERIFY(console.press(QStringLiteral("story.act")));
            DataTable* money = nullptr;
            QTRY_VERIFY_WITH_TIMEOUT((money = console.find<DataTable>(QStringLiteral("storyMoney"))) &&
                                         console.rows(QStringLiteral("storyMoney")).join(u' ').contains(QStringLiteral("119.40")),
                                     15000);
            const auto* page = console.find<QWidget>(QStringLiteral("storyPage"));
            // The row that is too wide may come last, so the list is checked once all its rows are laid out.
            const auto look = [&](const char* list, int rows) {
                const DataTable* shown = nullptr;
                QTRY_VERIFY2((shown = console.find<DataTable>(QLatin1String(list))) && shown->model()->rowCount() >= rows, list);
                QStringList found;
                const auto fits = [&] {
                    found.clear();
                    const auto sideways = [&](const QString& what, const QScrollBar* bar) {
                        if (bar->maximum() > 0)
                            found << QStringLiteral("%1: %2 scrolls sideways by %3").arg(QLatin1String(list), what).arg(bar->maximum());
                    };
                    for (const QWidget* one = page; one; one = one->parentWidget())
                        if (const auto* room = qobject_cast<const QScrollArea*>(one))
                            sideways(QStringLiteral("the page"), room->horizontalScrollBar());
                    for (const auto* table : page->findChildren<DataTable*>())
                        if (table->isVisible()) sideways(table->objectName(), table->horizontalScrollBar());
                    const QRect sum = money->visualRect(money->model()->index(money->model()->rowCount() - 1, 0));
                    if (sum.isEmpty() || money->viewport()->visibleRegion().intersected(sum) != QRegion(sum))
                        found << QStringLiteral("the sum of the legs is hidden");
                    return found.isEmpty();
                };
                QCoreApplication::processEvents();
                (void)QTest::qWaitFor(fits, tests::wait_limit_ms);
                wrong << found;
            };
            look("storyMoney", 4);
            console.window().speak(Language::English);
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    // Lists are laid out before the ages of their payments are known.
    void the_longest_age_is_not_elided_in_either_language() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        constexpr std::int64_t s = 1'000'000'000;
        for (const Language language : {Language::English, Language::Chinese}) {
            console.window().speak(language);
            console.context().navigator->open(QStringLiteral("watch"));
            DataTable* table = nullptr;
            QTRY_VERIFY((table = console.find<DataTable>(QStringLiteral("paymentsTable"))));
            for (const std::int64_t age : {999 * s / 1000, 59 * s, 3599 * s, 86'399 * s, 30 * 86'400 * s}) {
                const QString text = console::feed::ageText(age);
                const double needed = console::theme::tabularWidth(console::theme::font(console::theme::TextRole::Body), text) +
                                      2 * console::theme::grid::cellPad;
                QVERIFY2(table->columnWidth(console::watch::PaymentsModel::Age) >= needed,
                         qPrintable(QStringLiteral("'%1' needs %2 px").arg(text).arg(needed)));
            }
        }
        console.window().speak(Language::English);
    }

    void a_badge_of_any_size_does_not_cover_the_icon() {
        console::widgets::Rail rail;
        rail.addItem(QStringLiteral("watch"), console::theme::Glyph::Watch, QStringLiteral("Watch"));
        rail.addItem(QStringLiteral("desk"), console::theme::Glyph::Desk, QStringLiteral("Desk"));
        rail.resize(rail.sizeHint());
        const auto drawn = [&rail] {
            return rail.grab(QRect(0, console::theme::grid::railItem + 6, console::theme::grid::rail - 1, 22)).toImage();
        };
        const QImage sign = drawn().copy(26, 0, 20, 22);
        for (const qint64 count : {7, 999, 1000, 9999, 12'345, 123'456}) {
            rail.setBadge(QStringLiteral("desk"), count);
            const QImage now = drawn();
            bool whole = false;
            for (int x = 0; x + 20 < now.width() && !whole; ++x) whole = now.copy(x, 0, 20, 22) == sign;
            QVERIFY2(whole, qPrintable(QString::number(count)));
        }
    }

    void the_start_page_scrolls_when_it_is_small() {
        console::shell::StartPage page;
        page.resize(600, 150);
        page.show();
        page.showFailure(base::Error{base::ErrorCode::data_loss, std::string(600, 'x') + " is damaged"}, {}, QStringLiteral("/data"));
        QTest::qWait(50);
        const auto* room = page.findChild<QScrollArea*>(QStringLiteral("startPage.room"));
        QVERIFY(room && room->verticalScrollBar()->isVisible());
        room->verticalScrollBar()->setValue(room->verticalScrollBar()->maximum());
        const auto* retry = page.findChild<QPushButton*>(QStringLiteral("startPage.elsewhere"));
        QVERIFY(page.rect().contains(QRect(retry->mapTo(&page, QPoint(0, 0)), retry->size())));
    }

    // As in a browser: zoom in, zoom out and reset. The zoom is kept for the next start.
    void the_zoom_keys_scale_the_whole_window() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const QSize before = console.window().size();
        QCOMPARE(console::shell::zoomPercent(), 100);
        console.keys(Qt::Key_Plus, Qt::ControlModifier);
        QCOMPARE(console::shell::zoomPercent(), 110);
        QCOMPARE(QSettings().value(QStringLiteral("view/zoom")).toInt(), 110);
        QVERIFY(console.window().width() < before.width());  // the same number of pixels, with larger points
        console.keys(Qt::Key_Equal, Qt::ControlModifier);
        QCOMPARE(console::shell::zoomPercent(), 125);
        console.keys(Qt::Key_Minus, Qt::ControlModifier);
        QCOMPARE(console::shell::zoomPercent(), 110);
        console.keys(Qt::Key_0, Qt::ControlModifier);
        QCOMPARE(console::shell::zoomPercent(), 100);
        console.keys(Qt::Key_F11, Qt::NoModifier);
        QTRY_VERIFY(console.window().isFullScreen());
        console.keys(Qt::Key_F11, Qt::NoModifier);
        QTRY_VERIFY(!console.window().isFullScreen());
    }

    // Checks the detector itself: clipped and overlapping texts are found wherever they are painted.
    void clipped_and_overlapping_texts_are_detected() {
        class Canvas : public QWidget {
            void paintEvent(QPaintEvent*) override {
                QPainter p(this);
                p.drawText(10, 20, QStringLiteral("PREPARE"));
                p.drawText(30, 22, QStringLiteral("COMMIT"));
                p.drawText(width() - 20, 60, QStringLiteral("Hafenbank"));
                p.drawText(10, height() + 40, QStringLiteral("ROLLBACK"));
            }
        } canvas;
        canvas.setObjectName(QStringLiteral("canvas"));
        canvas.resize(200, 80);
        QPushButton lost(QStringLiteral("Deliver"), &canvas);
        lost.setGeometry(210, 10, 60, 24);
        canvas.show();
        const QString found = tests::spoiltTexts(canvas).join(u'\n');
        QCOMPARE(found.count(u'\n'), 3);
        for (const char* wanted : {"'COMMIT' stands over 'PREPARE' in canvas", "'Hafenbank' in canvas is cut",
                                   "'ROLLBACK' in canvas is cut", "'Deliver' in canvas is nowhere to be seen"})
            QVERIFY2(found.contains(QLatin1String(wanted)), qPrintable(found));
    }
};

INDOUBT_TEST(ShellRoomTest);
#include "shell_room_test.moc"
