// SPDX-License-Identifier: GPL-3.0-or-later
// What stands where in the Timeline: causes before effects on every axis, texts that do not touch, votes, bars, bands and ages.
#include <QApplication>
#include <QRegularExpression>

#include "console/places/desk/desk_cases.h"
#include "console/support/protocol_case.h"
#include "console/places/timeline/timeline_scenes.h"
#include "feed/text/wording.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "places/timeline/folding.h"
#include "places/timeline/cost_box.h"
#include "places/timeline/party_line.h"
#include "places/timeline/scene_builder.h"
#include "places/timeline/timeline_pane.h"

using namespace indoubt;
using namespace indoubt::console;
using namespace indoubt::console::timeline;

namespace {

// The whole payment in a canvas of this width, or so many times as large.
Projection fitted(const Axis& axis, const Geometry& g, int width, double zoom = 1) {
    Projection p;
    p.axis = &axis;
    p.window.scale = axis.scaleToFit(g.fitWidth()) * zoom;
    p.origin = g.head + g.left;
    p.visibleFrom = g.head;
    p.visibleTo = width;
    return p;
}

}  // namespace

class TimelineSceneTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light)->setReducedMotion(true); }
    void every_axis_keeps_causes_before_effects_data();
    void every_axis_keeps_causes_before_effects();
    void texts_neither_overlap_nor_leave_the_plot_data();
    void texts_neither_overlap_nor_leave_the_plot();
    void a_committed_payment_shows_its_votes_bars_and_bands();
    void a_lost_message_ends_in_the_first_gap();
    void every_event_keeps_its_place_while_time_is_stepped();
    void what_is_open_lasts_until_the_moment_shown();
    void the_axis_ends_with_the_moment_that_is_looked_at();
    void a_message_under_way_touches_no_lane_but_its_senders();
    void a_message_nobody_received_ends_lost_beside_its_sender();
    void blocked_branches_carry_their_age();
    void a_length_is_told_whole_or_not_at_all();
    void the_longest_wait_is_named_first();
    void the_header_has_the_amount_of_each_leg();
    void what_a_takeover_cost_stands_beside_what_was_due();
};

void TimelineSceneTest::every_axis_keeps_causes_before_effects_data() { tests::trace_names(); }
void TimelineSceneTest::every_axis_keeps_causes_before_effects() {
    QFETCH(QString, name);
    tests::Surroundings s;
    s.show(tests::trace_named(name));
    PaymentTimeline payment(s.context());
    payment.setPayment(s.selection->xid());
    const Scene& scene = *payment.scene();
    QVERIFY(scene.events.size() > 15);
    for (const AxisKind kind : {AxisKind::Folded, AxisKind::Order, AxisKind::Clock}) {
        const Axis axis(kind, scene.events, scene.stretches, payment.model()->end_hlc);
        const double scale = axis.scaleToFit(1100);
        QVERIFY(scale > 0);
        for (std::size_t i = 0; i < scene.events.size(); ++i) {
            const double x = axis.of(static_cast<int>(i)).x(scale);
            QVERIFY(x >= -0.001 && x <= axis.length(scale) + 0.001);
            for (const int cause : scene.events[i].causes) QVERIFY(axis.of(cause).x(scale) <= x + 0.001);
        }
        if (kind != AxisKind::Order) continue;
        // A message takes a column at least: no upright arrow.
        for (const SceneMessage& m : scene.messages)
            if (m.arrive >= 0 && !m.lost) QVERIFY(axis.of(m.arrive).u > axis.of(m.send).u + 0.2);
    }
}

void TimelineSceneTest::texts_neither_overlap_nor_leave_the_plot_data() { tests::trace_names(); }
void TimelineSceneTest::texts_neither_overlap_nor_leave_the_plot() {
    QFETCH(QString, name);
    tests::Surroundings s;
    s.show(tests::trace_named(name));
    PaymentTimeline payment(s.context());
    payment.setPayment(s.selection->xid());
    const Scene& scene = *payment.scene();
    int texts = 0;
    for (const QSize size : {QSize(1368, 363), QSize(1208, 300), QSize(640, 249)})
        for (const AxisKind kind : {AxisKind::Folded, AxisKind::Order, AxisKind::Clock})
            for (const double zoom : {1.0, 2.7}) {
                const Geometry g = Geometry::fitting(size, static_cast<int>(scene.lanes.size()), size.width() < 800);
                const Axis axis(kind, scene.events, scene.stretches, payment.model()->end_hlc, g.foldPx(scene.stretches.size()));
                const Projection p = fitted(axis, g, size.width(), zoom);
                const Layout layout = layOut(scene, p, g, payment.model()->end_hlc);
                texts += static_cast<int>(layout.texts.size());
                for (std::size_t i = 0; i < layout.texts.size(); ++i) {
                    QVERIFY2(g.plot().contains(layout.texts[i].box), qPrintable(layout.texts[i].text));
                    for (const QLineF& mark : layout.foldMarks)
                        QVERIFY2(!QRectF(mark.p1(), mark.p2()).adjusted(-8, 0, 8, 0).intersects(layout.texts[i].box), qPrintable(layout.texts[i].text));
                    for (std::size_t j = i + 1; j < layout.texts.size(); ++j)
                        QVERIFY2(!layout.texts[i].box.intersects(layout.texts[j].box),
                                 qPrintable(layout.texts[i].text + QStringLiteral(" over ") + layout.texts[j].text));
                }
            }
    QVERIFY(texts > 60);
    QVERIFY(scene.stretches.size() <= maxFolds);
}

void TimelineSceneTest::a_committed_payment_shows_its_votes_bars_and_bands() {
    tests::Surroundings s;
    s.show(tests::committed_trace());
    PaymentTimeline payment(s.context());
    payment.setPayment(s.selection->xid());
    const Scene& scene = *payment.scene();
    QCOMPARE(scene.lanes.size(), std::size_t{4});
    QCOMPARE(scene.lanes[0].id, QStringLiteral("T"));
    QCOMPARE(scene.lanes[0].word, QStringLiteral("COMMIT"));
    QCOMPARE(scene.lanes[1].name, QStringLiteral("Hafenbank"));
    QCOMPARE(scene.lanes[1].amount, QStringLiteral("120.00"));
    for (std::size_t lane = 1; lane < 4; ++lane) QCOMPARE(scene.lanes[lane].vote, theme::VoteMark::Yes);
    const auto spans = [&](SceneSpan::Kind kind) {
        return std::count_if(scene.spans.begin(), scene.spans.end(), [&](const SceneSpan& span) { return span.kind == kind; });
    };
    QCOMPARE(spans(SceneSpan::Kind::Sync), 7);  // 2N + 1 forced writes
    QCOMPARE(spans(SceneSpan::Kind::InDoubt), 3);
    QCOMPARE(spans(SceneSpan::Kind::Lock), 3);
    QCOMPARE(scene.messages.size(), std::size_t{12});  // 4N
    for (const SceneMessage& m : scene.messages) QVERIFY(m.arrive > m.send && !m.lost && !m.repeat);
}

void TimelineSceneTest::a_lost_message_ends_in_the_first_gap() {
    tests::Surroundings s;
    s.show(tests::lost_commit_trace());
    TimelinePane pane(s.context());
    pane.resize(1368, 828);
    pane.show();
    const Scene& scene = pane.panel()->canvas()->scene();
    const auto lost = std::find_if(scene.messages.begin(), scene.messages.end(),
                                   [](const SceneMessage& m) { return m.lost && m.kind == theme::MessageKind::Commit; });
    QVERIFY(lost != scene.messages.end());
    const Geometry g = Geometry::fitting(QSize(1368, 363), 4, false);
    const QPointF end = theme::lostEnd({100, g.laneY(lost->from)}, {160, g.laneY(lost->to)}, g.laneY(lost->from + 1));
    QVERIFY(end.y() > g.laneY(0) && end.y() < g.laneY(0) + g.pitch / 2);
    QVERIFY(std::any_of(scene.messages.begin(), scene.messages.end(),
                        [](const SceneMessage& m) { return m.repeat && m.text.contains(QStringLiteral("#2")); }));
    QVERIFY(std::any_of(scene.spans.begin(), scene.spans.end(),
                        [](const SceneSpan& span) { return span.kind == SceneSpan::Kind::Down && span.lane == 0 && span.to >= 0; }));
    QVERIFY(!scene.stretches.empty());
}

// Step by step, as "Show again, slowly" goes: an arrow reaches its recipient with the event that receives it, and not before.
void TimelineSceneTest::a_message_under_way_touches_no_lane_but_its_senders() {
    tests::Surroundings s;
    const tests::Trace trace = tests::committed_trace();
    s.show(trace);
    int travelling = 0, received = 0;
    for (quint64 shown = 1; shown <= trace.events.size(); ++shown) {
        s.feed->scrubTo(shown);
        QTRY_COMPARE(s.feed->shownEvents(), shown);
        PaymentTimeline payment(s.context());
        payment.setPayment(s.selection->xid());
        const Scene& scene = *payment.scene();
        if (scene.events.empty()) continue;
        const Geometry g = Geometry::fitting(QSize(1208, 300), static_cast<int>(scene.lanes.size()), false);
        const Axis axis = axisOf(scene, AxisKind::Folded, payment.model()->end_hlc, g.foldPx(scene.stretches.size()));
        const Projection p = fitted(axis, g, 1208);
        for (const PlacedMessage& placed : layOut(scene, p, g, payment.model()->end_hlc).messages) {
            const SceneMessage& message = scene.messages[static_cast<std::size_t>(placed.index)];
            const bool there = message.arrive >= 0;
            QCOMPARE(placed.underWay, !there);
            ++(there ? received : travelling);
            if (there) {
                QCOMPARE(placed.to.y(), g.laneY(message.to));
                continue;
            }
            for (int lane = 0; lane < g.lanes; ++lane) QVERIFY(lane == message.from || std::abs(placed.to.y() - g.laneY(lane)) >= 10);
            QVERIFY(std::abs(placed.to.y() - placed.from.y()) < std::abs(g.laneY(message.to) - placed.from.y()));
        }
    }
    QVERIFY(travelling > 12 && received > 12);
}

// Whoever steps through a payment sees events come, not the axis move: each stands where it stands in the whole.
void TimelineSceneTest::every_event_keeps_its_place_while_time_is_stepped() {
    tests::Surroundings s;
    const tests::Trace trace = tests::committed_trace();
    s.show(trace);
    PaymentTimeline now(s.context());
    now.setPayment(s.selection->xid());
    const std::size_t all = now.scene()->events.size();
    std::size_t partial = 0;
    s.feed->scrubTo(0);
    QTRY_COMPARE(s.feed->shownEvents(), quint64{0});
    for (quint64 shown = 1; shown < trace.events.size(); ++shown) {
        s.feed->stepEvents(1);
        QTRY_COMPARE(s.feed->shownEvents(), shown);
        PaymentTimeline then(s.context());
        then.setPayment(s.selection->xid());
        const std::size_t here = then.scene()->events.size();
        QCOMPARE(then.notYet(), here == 0);
        if (here == 0 || here == all) continue;
        ++partial;
        for (const AxisKind kind : {AxisKind::Folded, AxisKind::Order, AxisKind::Clock}) {
            const Axis whole = axisOf(*now.scene(), kind, 0, 92), part = axisOf(*then.scene(), kind, 0, 92);
            for (int i = 0; i < static_cast<int>(here); ++i) QCOMPARE(part.of(i).x(100), whole.of(i).x(100));
            QCOMPARE(part.length(100), whole.length(100));
        }
        // What is open ends before what comes next.
        QVERIFY(axisOf(*then.scene(), AxisKind::Folded, 0, 92).of(-1).x(100) <= axisOf(*now.scene(), AxisKind::Folded, 0, 92).of(static_cast<int>(here)).x(100));
    }
    QVERIFY(partial > 20);
}

// A moment within a long wait of its own, found through another payment's event: the bars reach up to it, and nothing tells how long it will last.
void TimelineSceneTest::what_is_open_lasts_until_the_moment_shown() {
    tests::Trace trace = tests::lost_commit_trace();
    std::vector<events::Event> own;
    std::copy_if(trace.events.begin(), trace.events.end(), std::back_inserter(own), [&](const events::Event& e) { return e.xid == trace.xid; });
    std::size_t before = 0;
    for (std::size_t i = 1; i + 1 < own.size(); ++i)
        if (own[i + 1].hlc - own[i].hlc > own[before + 1].hlc - own[before].hlc) before = i;
    events::Event other = own.front();
    other.node = base::NodeId::of("Z");
    other.xid.coordinator = other.node;
    other.hlc = own[before].hlc + (own[before + 1].hlc - own[before].hlc) / 2;
    other.causes.clear();
    const auto at = std::upper_bound(trace.events.begin(), trace.events.end(), other, [](const events::Event& a, const events::Event& b) { return a.hlc < b.hlc; });
    const auto shown = static_cast<quint64>(at - trace.events.begin()) + 1;
    trace.events.insert(at, other);
    tests::Surroundings s;
    s.show(trace);
    s.feed->scrubTo(shown - 1);
    QTRY_COMPARE(s.feed->shownEvents(), shown - 1);
    s.feed->stepEvents(1);
    QTRY_COMPARE(s.feed->shownEvents(), shown);
    PaymentTimeline then(s.context());
    then.setPayment(trace.xid);
    const Scene& scene = *then.scene();
    QVERIFY(scene.open && !scene.room.empty());
    QCOMPARE(then.model()->end_hlc, other.hlc);
    const Axis axis = axisOf(scene, AxisKind::Folded, other.hlc, 92);
    const int last = static_cast<int>(scene.events.size()) - 1;
    Axis whole(AxisKind::Folded, scene.room, scene.stretches, 0, 92);
    QVERIFY(axis.of(-1).x(1) > axis.of(last).x(1));
    const auto fold = std::find_if(axis.folds().begin(), axis.folds().end(), [&](const Fold& one) { return one.fromNs < other.hlc && other.hlc < one.toNs; });
    QVERIFY(fold != axis.folds().end());
    QVERIFY(axis.of(-1).x(1) < whole.at(fold->toNs).x(1));
    QVERIFY(!fold->ahead);
    QCOMPARE(fold->text, feed::ageText(other.hlc - fold->fromNs));
}

void TimelineSceneTest::the_axis_ends_with_the_moment_that_is_looked_at() {
    tests::Surroundings s;
    const tests::Trace trace = tests::lost_commit_trace();
    s.show(trace);
    const auto crash = std::find_if(trace.events.begin(), trace.events.end(), [](const events::Event& e) { return e.kind == events::EventKind::crash; });
    const std::int64_t at = crash->hlc + 1'000'000'000;  // of 41 s
    s.feed->scrubToTime(at);
    QTRY_COMPARE(s.feed->nowHlc(), at);
    PaymentTimeline then(s.context());
    then.setPayment(s.selection->xid());
    QCOMPARE(then.model()->end_hlc, at);
    for (const AxisKind kind : {AxisKind::Folded, AxisKind::Order, AxisKind::Clock}) {
        const Axis axis = axisOf(*then.scene(), kind, at, 92);
        QCOMPARE(axis.length(1), axis.of(-1).x(1));
        QCOMPARE(axis.at(at).x(1), axis.at(at + 10'000'000'000).x(1));  // nothing of what came later
    }
}

// Forced to COMMIT at A, T comes back without a decision, and the damage is compensated: no END is ever written. What was lost with a
// connection meanwhile is drawn as lost, not as on its way for ever.
void TimelineSceneTest::a_message_nobody_received_ends_lost_beside_its_sender() {
    auto made = tests::undetermined();
    made->order("A", tests::DeskCase::Order::ForceCommit);
    made->restart("T");
    auto events = made->takeEvents();
    made->passMs(3000);
    made->order("A", tests::DeskCase::Order::Compensate);
    const auto later = made->takeEvents();
    const auto unheard = [](const events::Event& e) { return e.kind == events::EventKind::receive && e.node == base::NodeId::of("B") && e.message() && e.message()->kind == events::MessageKind::abort; };
    QCOMPARE(std::erase_if(events, unheard), std::size_t{1});
    std::erase_if(events, [](const events::Event& e) { return e.kind == events::EventKind::end; });
    const auto abortToB = [&](const std::vector<events::Event>& all, std::int64_t nowHlc) {
        view::TimelineOptions options;
        options.now_hlc = nowHlc;
        const auto scene = buildScene(view::make_timeline(made->xid(), all, options), nullptr);
        const auto found = std::find_if(scene->messages.begin(), scene->messages.end(), [&](const SceneMessage& m) { return m.kind == theme::MessageKind::Abort && scene->lanes[static_cast<std::size_t>(m.to)].id == QLatin1String("B"); });
        return found == scene->messages.end() ? SceneMessage{} : *found;
    };
    const std::int64_t sent = events.back().hlc;
    QVERIFY2(abortToB(events, sent).send >= 0 && !abortToB(events, sent).lost, "just sent: it may still come");
    QVERIFY(abortToB(events, sent + 2'000'000'000).lost);
    events.insert(events.end(), later.begin(), later.end());
    QVERIFY(abortToB(events, 0).lost);
}

void TimelineSceneTest::blocked_branches_carry_their_age() {
    tests::Surroundings s;
    s.show(tests::blocked_trace());
    PaymentTimeline payment(s.context());
    payment.setPayment(s.selection->xid());
    const Scene& scene = *payment.scene();
    QVERIFY(scene.open);
    int blocked = 0;
    for (const SceneSpan& span : scene.spans) {
        if (span.kind != SceneSpan::Kind::Blocked) continue;
        ++blocked;
        QCOMPARE(span.to, -1);
        static const QRegularExpression aged(QStringLiteral("^blocked (39|4[0-9]) s$"));
        QVERIFY2(aged.match(spanWord(scene, span, payment.model()->end_hlc)).hasMatch(),
                 qPrintable(spanWord(scene, span, payment.model()->end_hlc)));
    }
    QCOMPARE(blocked, 3);
    QVERIFY(scene.lanes[0].muted);
}

// Where "blocked 1 min 4 s" has no room, "4 s" would be another length.
void TimelineSceneTest::a_length_is_told_whole_or_not_at_all() {
    tests::Surroundings s;
    s.show(tests::blocked_trace(64));
    PaymentTimeline payment(s.context());
    payment.setPayment(s.selection->xid());
    const Scene& scene = *payment.scene();
    int whole = 0, brief = 0;
    for (int width = 300; width < 1400; width += 20) {
        const Geometry g = Geometry::fitting(QSize(width, 300), static_cast<int>(scene.lanes.size()), false);
        const Axis axis(AxisKind::Folded, scene.events, scene.stretches, payment.model()->end_hlc, g.foldPx(scene.stretches.size()));
        const Projection p = fitted(axis, g, width);
        for (const PlacedText& text : layOut(scene, p, g, payment.model()->end_hlc).texts) {
            if (text.style != PlacedText::Style::BandWord) continue;
            static const QRegularExpression length(QStringLiteral("^(in doubt|(blocked )?1 min [3-6] s)$"));
            QVERIFY2(length.match(text.text).hasMatch(), qPrintable(text.text));
            ++(text.text.startsWith(QStringLiteral("blocked")) ? whole : brief);
        }
    }
    QVERIFY2(whole > 0 && brief > 0, qPrintable(QStringLiteral("%1 whole, %2 brief").arg(whole).arg(brief)));
}

void TimelineSceneTest::the_longest_wait_is_named_first() {
    tests::Surroundings s;
    s.show(tests::long_trace());
    PaymentTimeline payment(s.context());
    payment.setPayment(s.selection->xid());
    const Scene& scene = *payment.scene();
    int crowded = 0;
    for (int width = 320; width < 1400; width += 30) {
        const Geometry g = Geometry::fitting(QSize(width, 300), static_cast<int>(scene.lanes.size()), width < 800);
        const Axis axis(AxisKind::Folded, scene.events, scene.stretches, payment.model()->end_hlc, g.foldPx(scene.stretches.size()));
        const auto& folds = axis.folds();
        const auto length = [](const Fold& fold) { return fold.toNs - fold.fromNs; };
        const Layout layout = layOut(scene, fitted(axis, g, width), g, payment.model()->end_hlc);
        qint64 shortestNamed = std::numeric_limits<qint64>::max(), longest = 0;
        std::size_t named = 0;
        for (const Fold& fold : folds) {
            longest = std::max(longest, length(fold));
            const bool said = std::any_of(layout.texts.begin(), layout.texts.end(), [&](const PlacedText& text) { return text.style == PlacedText::Style::FoldWord && text.text == fold.text; });
            if (!said) continue;
            ++named;
            shortestNamed = std::min(shortestNamed, length(fold));
        }
        if (named == 0 || named == folds.size()) continue;
        ++crowded;
        QVERIFY2(std::any_of(layout.texts.begin(), layout.texts.end(), [&](const PlacedText& text) { return text.style == PlacedText::Style::FoldWord && text.text == feed::ageText(longest); }),
                 qPrintable(QStringLiteral("%1 px: %2 is not named, %3 is").arg(width).arg(feed::ageText(longest), feed::ageText(shortestNamed))));
    }
    QVERIFY(crowded > 0);
}

void TimelineSceneTest::the_header_has_the_amount_of_each_leg() {
    auto payment = std::make_shared<events::Payment>(tests::story_payment("INV-1"));
    view::Transaction tx;
    tx.payment = payment;
    const PartyLine line = partyLineOf({}, tx);
    QCOMPARE(line.payer, QStringLiteral("120.00 EUR not yet debited at A"));
    QCOMPARE(line.payee, QStringLiteral("119.40 EUR not yet credited at B"));
    QCOMPARE(line.rest, QStringLiteral("fee 0.60 EUR"));
    payment->legs.back().amount.minor += 1;  // as in an explored payment, where each branch moves money of its own
    QCOMPARE(partyLineOf({}, tx).rest, QStringLiteral("fee 0.61 EUR"));
}

// The count includes the messages of the takeover, which the formula does not.
void TimelineSceneTest::what_a_takeover_cost_stands_beside_what_was_due() {
    const auto made = tests::protocol_case(R"(protocol: "paxos-commit" faults: 1
        participants { node: "A" accounts { account: "mara" currency: "EUR" balance: "2480.00" } }
        participants { node: "B" accounts { account: "shop" currency: "EUR" balance: "310.75" } }
        steps { at_ms: 5 fault: "crash after receive YES at T" }
        steps { at_ms: 400 pay { reference: "INV-2042" currency: "EUR"
            legs { kind: "debit" node: "A" account: "mara" amount: "120.00" } legs { kind: "credit" node: "B" account: "shop" amount: "120.00" } } }
        steps { at_ms: 9000 restart: "T" })", 60'000);
    tests::Surroundings s;
    s.show({made.until, made.xid, 0});
    PaymentTimeline payment(s.context());
    payment.setPayment(made.xid);
    const Cost cost = costOf(*payment.model());
    QVERIFY(cost.known && cost.messages.extra > 0);
    CostBox box;
    box.setCost(cost);
    const QString reported = QStringLiteral("Cost: messages %1 (normally %2)").arg(cost.messages.seen + cost.messages.extra).arg(cost.messages.expected);
    QVERIFY2(box.accessibleName().startsWith(reported), qPrintable(box.accessibleName()));
}

INDOUBT_TEST(TimelineSceneTest);
#include "timeline_scene_test.moc"
