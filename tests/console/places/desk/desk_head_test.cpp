// SPDX-License-Identifier: GPL-3.0-or-later
// A payment's header on the Desk agrees with the panes beside it about forced outcomes and the time blocked.
#include <QDateTime>
#include <QtTest>

#include "console/places/timeline/timeline_scenes.h"
#include "places/desk/desk_place.h"
#include "places/timeline/layout.h"
#include "places/timeline/payment_head.h"
#include "places/timeline/payment_timeline.h"
#include "places/timeline/state_span.h"
#include "places/timeline/timeline_pane.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/chip.h"
#include "view/script.h"

namespace indoubt::tests {

using namespace console;

class DeskHeadTest : public QObject {
    Q_OBJECT

    static constexpr std::int64_t second = 1'000'000'000;

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    // "forced: mixed" must not appear, because mixed is not an outcome that can be forced.
    void the_header_names_the_forced_outcome() {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
        s.start();
        const auto payment = s.payment("INV-1");
        s.all_yes(s.xid(1), payment);
        s.crash(s.T);
        s.force(s.xid(1), payment, s.B, events::Outcome::commit);
        Surroundings all;
        all.show(Trace{s.log, {}, 0});
        desk::DeskPlace place(all.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        all.selection->selectPayment(s.xid(1));
        const auto* chip = place.findChild<widgets::Chip*>(QStringLiteral("caseForced"));
        QTRY_VERIFY(chip && chip->isVisible());
        QCOMPARE(chip->text(), QStringLiteral("forced: COMMIT at B"));
        QCOMPARE(chip->parentWidget()->findChild<widgets::StateChip*>()->text(), QStringLiteral("forced"));
    }

    // "Forced" counts from the force. "Stuck" counts from the start of the payment, whatever was decided since.
    void a_state_is_counted_from_when_it_began() {
        for (const bool forced : {false, true}) {
            Script s;
            const auto payment = s.payment("INV-1");
            s.all_yes(s.xid(1), payment);
            s.wait_ns(15 * second);
            if (!forced) s.decide_commit(s.xid(1));
            if (forced) s.force(s.xid(1), payment, s.B, events::Outcome::commit);
            const view::View view = fold(s.log);
            QCOMPARE(timeline::stateSpan(*view.find(s.xid(1)), s.now + 4 * second), QString(forced ? "4 s" : "19 s"));
        }
    }

    // In doubt for 15 s before T went down. The header has the age of the payment, and the lanes have the time blocked.
    void the_header_describes_the_payment_and_the_lanes_its_banks() {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
        s.start();
        s.all_yes(s.xid(1), s.payment("INV-1"));
        s.wait_ns(15 * second);
        s.crash(s.T);
        s.wait_ns(2 * second);
        for (const auto node : {s.A, s.B, s.C}) s.ask(s.xid(1), node);
        s.wait_ns(18 * second);
        s.ask(s.xid(1), s.A);
        Surroundings all;
        all.show(Trace{s.log, s.xid(1), 0});
        timeline::PaymentTimeline lanes(all.context());
        lanes.setPayment(s.xid(1));
        const timeline::Scene& scene = *lanes.scene();
        const std::int64_t now = lanes.model()->end_hlc;
        timeline::PaymentHead head(all.context(), nullptr);
        head.setPayment(all.feed->view().find(s.xid(1)));
        QCOMPARE(head.findChild<widgets::StateChip*>()->text(), QStringLiteral("stuck"));
        QCOMPARE(timeline::stateSpan(*all.feed->view().find(s.xid(1)), now), QStringLiteral("35 s"));
        int blocked = 0;
        for (const auto& span : scene.spans) {
            if (span.kind != timeline::SceneSpan::Kind::Blocked) continue;
            ++blocked;
            QCOMPARE(timeline::spanWord(scene, span, now), QStringLiteral("blocked 20 s"));
        }
        QCOMPARE(blocked, 3);
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskHeadTest;
INDOUBT_TEST(DeskHeadTest);
#include "desk_head_test.moc"
