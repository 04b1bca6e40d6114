// SPDX-License-Identifier: GPL-3.0-or-later
// If no action helps until nodes are back up, the Desk has a button for each of these nodes, not only for the first.
#include <QDateTime>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>

#include "client/fake_cluster.h"
#include "console/places/timeline/timeline_scenes.h"
#include "feed/text/cause_words.h"
#include "places/desk/advice_words.h"
#include "places/desk/desk_place.h"
#include "places/desk/many_pane.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "view/advice/evidence.h"
#include "view/script.h"

namespace indoubt::tests {

using namespace console;

class DeskBringBackTest : public QObject {
    Q_OBJECT

    static constexpr std::int64_t second = 1'000'000'000;

    // One COMMIT is decided and known to all but C. The outcome of two other payments is unknown. C is suspended, and T is down.
    static Script bothAreAway() {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
        s.start();
        const auto decided = s.payment("INV-1");
        s.all_yes(s.xid(1), decided);
        s.decide_commit(s.xid(1));
        for (const auto node : {s.A, s.B})
            s.take_commit(s.xid(1), decided, node, s.send_decision(s.xid(1), node, events::MessageKind::commit));
        for (const std::uint64_t open : {2, 3}) s.all_yes(s.xid(open), s.payment("INV-" + std::to_string(open)));
        const auto asked = s.payment("INV-4");  // C has not voted on it
        s.begin(s.xid(4), asked);
        s.prepare_all(s.xid(4), asked);
        for (const auto node : {s.A, s.B}) s.vote_yes(s.xid(4), asked, node);
        s.suspend(s.C);
        s.crash(s.T);
        s.wait_ns(3 * second);
        for (const std::uint64_t open : {2, 3}) s.ask(s.xid(open), s.A);
        return s;
    }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void init() { QSettings().clear(); }

    void a_selection_offers_every_node_that_it_waits_for() {
        Surroundings all;
        all.executor->setClient(std::make_shared<FakeCluster>());
        const Script s = bothAreAway();
        all.show(Trace{s.log, {}, 0});
        desk::DeskPlace place(all.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        auto* pane = place.findChild<desk::ManyPane*>();
        const auto find = [&](const char* node) {
            return pane->findChild<QPushButton*>(QStringLiteral("bringBack.") + QLatin1String(node));
        };
        all.context().navigator->openCause(feed::keyOf(all.feed->view().causes(all.feed->nowHlc()).front()));
        QTRY_VERIFY(find("C") && find("C")->isVisible() && find("T") && find("T")->isVisible());
        QCOMPARE(find("C")->text(), QStringLiteral("Resume C"));
        QCOMPARE(find("T")->text(), QStringLiteral("Restart T"));
        QSignalSpy asked(all.navigator.get(), &feed::Navigator::commandRequested);
        QTest::mouseClick(find("C"), Qt::LeftButton);
        QCOMPARE(asked.size(), 1);
        QCOMPARE(asked.first().first().toString(), QStringLiteral("node.resume.C"));
        // The pointer is on T's button when C resumes. The button must not move.
        pane->setAttribute(Qt::WA_UnderMouse);
        find("T")->parentWidget()->setAttribute(Qt::WA_UnderMouse);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);  // the advice above it may not be laid out yet
        const QPoint before = find("T")->mapTo(pane, QPoint());
        Script later = s;
        later.note(events::EventKind::resume, later.C, {}, {});
        all.show(Trace{{later.log.begin() + static_cast<std::ptrdiff_t>(s.log.size()), later.log.end()}, {}, 0});
        pane->refresh();
        QTRY_VERIFY(!find("C") || !find("C")->isEnabled());
        QCOMPARE(find("T")->mapTo(pane, QPoint()), before);
        all.executor->setClient(nullptr);
    }

    void one_payment_offers_every_node_that_may_know_the_decision() {
        const Script s = bothAreAway();
        const view::View view = fold(s.log);
        const auto payment = view.find(s.xid(4));
        const auto labels = [&](bool faultsAllowed) {
            QStringList all;
            for (const auto& action : desk::wordsOf(view, *payment, advice::advise(view, *payment), faultsAllowed).actions)
                if (action.act == desk::Act::Restart) all << action.label;
            return all;
        };
        QCOMPARE(labels(true), (QStringList{QStringLiteral("Restart T"), QStringLiteral("Resume C")}));
        QCOMPARE(labels(false), QStringList());  // not offered in production
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskBringBackTest;
INDOUBT_TEST(DeskBringBackTest);
#include "desk_bring_back_test.moc"
