// SPDX-License-Identifier: GPL-3.0-or-later
// The timeline after a fault: folds, collapsed retries, lane states, the legend and empty panes.
#include <QApplication>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <algorithm>
#include <cstdint>

#include "console/places/timeline/timeline_scenes.h"
#include "places/timeline/folding.h"
#include "places/timeline/layout.h"
#include "places/timeline/timeline_pane.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"

using namespace indoubt;
using namespace indoubt::console;
using namespace indoubt::console::timeline;

class TimelineAfterFaultTest : public QObject {
    Q_OBJECT

    static Scene sceneOf(const tests::Trace& trace) {
        tests::Surroundings around;
        around.show(trace);
        PaymentTimeline payment(around.context());
        payment.setPayment(trace.xid);
        return *payment.scene();
    }

    static QString states(const tests::Trace& trace) {
        QStringList words;
        const Scene scene = sceneOf(trace);
        for (const SceneLane& lane : scene.lanes) words << lane.state.word;
        return words.join(u'|');
    }

    // The trace up to and including its first event of this kind.
    static tests::Trace until(tests::Trace trace, events::EventKind kind) {
        const auto last = std::ranges::find(trace.events, kind, &events::Event::kind);
        if (last != trace.events.end()) trace.events.erase(last + 1, trace.events.end());
        return trace;
    }

    static Layout layoutOf(const Scene& scene, AxisKind kind, int scrolled = 0) {
        Geometry geometry = Geometry::fitting(QSize(850, 265), 4, false);
        geometry.scrollY = scrolled;
        const qint64 now = scene.events.back().hlcNs;
        const Axis axis = axisOf(scene, kind, now, geometry.foldPx(scene.stretches.size()));
        const Projection projection{.axis = &axis,
                                    .window = {axis.scaleToFit(geometry.fitWidth()), 0},
                                    .previousWindow = {},
                                    .origin = geometry.head + geometry.left,
                                    .visibleFrom = geometry.head,
                                    .visibleTo = 850};
        return layOut(scene, projection, geometry, now);
    }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light)->setReducedMotion(true); }

    void a_minute_of_inquiries_is_one_fold_and_one_arrow_per_bank() {
        const Scene scene = sceneOf(tests::blocked_trace(64));
        QCOMPARE(scene.stretches.size(), std::size_t{1});
        const auto inquiries = std::ranges::count(scene.messages, theme::MessageKind::Inquiry, &SceneMessage::kind);
        QVERIFY(inquiries >= 15);
        const Layout folded = layoutOf(scene, AxisKind::Folded);
        QCOMPARE(folded.messages.size(), std::size_t{9});  // PREPARE, YES and the inquiry, for three banks
        QCOMPARE(folded.foldMarks.size(), std::size_t{1});
        const QString label = QStringLiteral("asks T ×%1").arg(inquiries / 3);
        QCOMPARE(std::ranges::count(folded.texts, label, &PlacedText::text), 3);
        QCOMPARE(layoutOf(scene, AxisKind::Order).messages.size(), scene.messages.size());
    }

    void scrolling_leaves_no_label_cut_by_the_ruler() {
        const Scene scene = sceneOf(tests::blocked_trace());
        for (int scrolled = 0; scrolled < 200; scrolled += 3)
            for (const PlacedText& text : layoutOf(scene, AxisKind::Folded, scrolled).texts)
                QVERIFY2(text.box.center().y() - 4 >= Geometry().ruler, qPrintable(text.text));
    }

    void the_retry_that_arrives_is_drawn() {
        const Scene scene = sceneOf(tests::lost_commit_trace());
        QList<bool> lost;
        for (const SceneMessage& message : scene.messages)
            if (message.kind == theme::MessageKind::Commit && message.to == 2 && !message.folded) lost << message.lost;
        QCOMPARE(lost, (QList<bool>{true, false}));
    }

    void surplus_waits_are_merged_and_short_ones_stay_to_scale() {
        constexpr std::int64_t millisecond = 1'000'000;
        view::TimelineModel model;
        model.pause_ns = 20 * millisecond;
        for (const int at : {0, 15, 40, 1040, 1041, 1042, 2042, 3042, 3043, 4043, 5043}) {
            events::Event& event = model.events.emplace_back();
            event.kind = events::EventKind::note;
            event.hlc = at * millisecond;
        }
        model.end_hlc = model.events.back().hlc;
        QList<qint64> edges;
        for (const Stretch& wait : longWaits(model, findRetries(model))) edges << wait.fromNs / millisecond << wait.toNs / millisecond;
        QCOMPARE(edges, (QList<qint64>{40, 1040, 1042, 3042, 3043, 5043}));
    }

    void lane_heads_show_the_current_state() {
        QCOMPARE(states(tests::committed_trace()), QStringLiteral("committed|committed|committed|committed"));
        QCOMPARE(states(until(tests::committed_trace(), events::EventKind::decide)), QStringLiteral("up|in doubt|in doubt|in doubt"));
        QCOMPARE(states(tests::blocked_trace()), QStringLiteral("down|blocked|blocked|blocked"));
        QCOMPARE(states(until(tests::held_trace(), events::EventKind::suspend)), QStringLiteral("up|in doubt|suspended|in doubt"));
        QCOMPARE(states(tests::heuristic_trace()), QStringLiteral("committed|damage|committed|committed"));
    }

    void the_desk_offers_the_legend_in_a_small_window() {
        tests::Surroundings around;
        TimelinePanel panel(around.context(), PanelStyle::Embedded);
        panel.resize(588, 280);  // its size in a window of 1280 x 720
        panel.show();
        QCOMPARE(panel.width(), 588);
        QVERIFY(panel.findChild<QPushButton*>(QStringLiteral("timelineLegend"))->isVisible());
    }

    void the_legend_explains_the_symbols() {
        tests::Surroundings around;
        TimelinePanel panel(around.context(), PanelStyle::Large);
        panel.resize(900, 400);
        panel.show();
        panel.findChild<QPushButton*>(QStringLiteral("timelineLegend"))->click();
        auto* legend = panel.findChild<QMenu*>(QStringLiteral("timelineLegendPopup"));
        QVERIFY(legend && legend->isVisible());
        QStringList entries;
        for (const QLabel* label : legend->findChildren<QLabel*>()) entries << label->text();
        QCOMPARE(entries.size(), 17);
        QVERIFY(entries.contains(QStringLiteral("Fold: a long wait, not to scale")));
        tests::shoot(*legend, QStringLiteral("timeline-legend"));
        legend->close();
    }

    void empty_panes_are_hidden() {
        tests::Surroundings around;
        TimelinePane pane(around.context());
        pane.resize(1208, 648);
        pane.show();
        const auto* table = pane.findChild<QWidget*>(QStringLiteral("timelineEvents"));
        const auto* details = pane.findChild<QWidget*>(QStringLiteral("timelineRight"));
        QVERIFY(!table->isVisible());
        QTRY_VERIFY(pane.panel()->canvas()->height() > 500);
        around.show(tests::committed_trace());
        QTRY_VERIFY(table->isVisible());
        QVERIFY(!details->isVisible());
        pane.panel()->canvas()->stepEvent(1);
        QVERIFY(details->isVisible());
    }
};

INDOUBT_TEST(TimelineAfterFaultTest);
#include "timeline_after_fault_test.moc"
