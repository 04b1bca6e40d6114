// SPDX-License-Identifier: GPL-3.0-or-later
// Which payment the Desk selects, which it leaves alone, and that all of its parts speak of that one.
#include <QLabel>
#include <QPushButton>
#include <QtTest>
#include <random>

#include "console/places/desk/desk_cases.h"
#include "console/places/timeline/timeline_scenes.h"
#include "console/support/barriers.h"
#include "places/desk/desk_place.h"
#include "places/desk/queue_model.h"
#include "feed/filter/cause_filter.h"
#include "feed/text/cause_words.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "view/script.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::tests {

using namespace console;

class DeskChoiceTest : public QObject {
    Q_OBJECT

    static void show(Surroundings& all, DeskCase& made) { all.show(Trace{made.takeEvents(), made.xid(), 0}); }
    // The same, and whatever was selected stays so.
    static void hear(Surroundings& all, DeskCase& made) { all.show(Trace{made.takeEvents(), {}, 0}); }

    struct Desk {
        explicit Desk(Surroundings& all) : place(all.context()) {
            place.resize(1368, 828);
            place.show();
            place.activate();
            table = place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"));
            model = qobject_cast<desk::QueueModel*>(table->model());
        }
        void openQueue(desk::Queue queue) { QTest::mouseClick(place.findChild<widgets::CountRow*>(QStringLiteral("queue.%1").arg(int(queue))), Qt::LeftButton); }
        void clickRow(int row) { QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(model->index(row, 2)).center()); }
        QString advises() const { return place.findChild<QWidget*>(QStringLiteral("advicePane"))->accessibleDescription(); }
        QString label(const char* name) const { return place.findChild<QLabel*>(QLatin1String(name))->text(); }
        desk::DeskPlace place;
        widgets::DataTable* table;
        desk::QueueModel* model;
    };

    // What stands at every place of the Desk, against what is selected; empty: they agree.
    static QString disagreement(const Surroundings& all, const Desk& desk) {
        const auto t = all.feed->view().find(all.selection->xid());
        const auto current = desk.model->xidAt(desk.table->currentIndex().row());
        if (!current.empty() && current != all.selection->xid()) return QStringLiteral("the queue's row is of another payment");
        const auto* head = desk.place.findChild<widgets::ElidedLabel*>(QStringLiteral("caseReference"));
        if (head->isVisible() != (t != nullptr)) return QStringLiteral("a head without a payment, or a payment without a head");
        if (!t) return {};
        const QString reference = feed::referenceText(*t);
        if (head->text() != reference) return QStringLiteral("the head says %1, selected is %2").arg(head->text(), reference);
        if (desk.advises() != reference) return QStringLiteral("the advice is on %1, selected is %2").arg(desk.advises(), reference);
        const auto* evidence = desk.place.findChild<widgets::DataTable*>(QStringLiteral("evidenceTable"))->model();
        for (std::size_t i = 0; i < t->branches.size(); ++i) {
            const int row = t->branches[i].node.name().front() - 'A' + 1;
            const QString record = evidence->index(row, 3).data().toString();
            if (t->branches[i].phase == view::BranchPhase::prepared && !record.endsWith(feed::countText(t->branches[i].prepared_lsn))) return QStringLiteral("the evidence of %1 is of another payment: %2").arg(reference, record);
        }
        return {};
    }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    // Selection is one thing: a look at the Desk chooses only where nobody has.
    void going_to_the_desk_keeps_a_settled_payment_that_somebody_selected() {
        auto made = std::make_unique<DeskCase>();
        made->pay("INV-2040");
        const base::Xid settled = made->xid();
        made->fault("T", "crash before force COMMIT at T");
        made->pay("INV-2041");
        made->passMs(3000);
        Surroundings all;
        show(all, *made);
        QVERIFY(!all.feed->view().find(settled)->open() && all.feed->view().find(made->xid())->open());
        all.selection->selectPayment(settled);
        desk::DeskPlace place(all.context());
        place.show();
        place.activate();
        QCOMPARE(all.selection->xid(), settled);
        QCOMPARE(place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"))->model()->rowCount(), 1);  // what needs somebody is listed all the same
        all.selection->clear();
        place.activate();
        QCOMPARE(all.selection->xid(), made->xid());
    }

    void the_row_of_a_cause_opens_a_payment_of_its_own() {
        auto made = std::make_unique<DeskCase>();
        damageAt(*made, "A", "INV-2040");
        const base::Xid atA = made->xid();
        damageAt(*made, "B", "INV-2041");
        const base::Xid atB = made->xid();
        Surroundings all;
        show(all, *made);
        desk::DeskPlace place(all.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        const auto causes = all.feed->view().causes(all.feed->nowHlc());
        QCOMPARE(causes.size(), std::size_t(2));
        for (const auto& cause : causes) {
            auto* card = place.findChild<QWidget*>(QStringLiteral("deskCause.") + feed::keyOf(cause));
            QVERIFY(card);
            QTest::keyClick(card, Qt::Key_Space);
            QCOMPARE(all.selection->xid(), cause.node == base::NodeId::of("A") ? atA : atB);
            QCOMPARE(feed::filterOf(all.context(), feed::keyOf(cause)), QStringLiteral("cause:") + feed::qs(cause.place()));
        }
    }

    // The first of them is forgotten, and what is left began later: it said "Nothing waits for this cause any more".
    void forced_outcomes_stay_listed_when_the_first_of_them_is_forgotten() {
        Script s;
        for (const std::uint64_t number : {1, 2}) s.all_yes(s.xid(number), s.payment("INV-" + std::to_string(number)));
        s.crash(s.T);
        for (const std::uint64_t number : {1, 2}) {
            s.wait_ns(3'000'000'000);
            s.force(s.xid(number), s.payment("INV-" + std::to_string(number)), s.A, events::Outcome::commit);
        }
        Surroundings all;
        all.show(Trace{std::exchange(s.log, {}), {}, 0});
        Desk desk(all);
        const auto forced = [&] {
            for (const auto& cause : all.feed->view().causes(all.feed->nowHlc()))
                if (cause.kind == view::Cause::Kind::heuristic) return cause;
            return view::Cause();
        };
        QCOMPARE(forced().payments.size(), std::size_t(2));
        const QString opened = feed::keyOf(forced());
        all.context().navigator->openCause(opened);
        QCOMPARE(desk.model->rowCount(), 2);
        s.forget(s.xid(1), s.A);
        all.show(Trace{std::exchange(s.log, {}), {}, 0});
        QCOMPARE(forced().payments, std::vector{s.xid(2)});
        const auto listed = [&] {  // beside the first, which keeps its row while it is selected
            for (int row = 0; row < desk.model->rowCount(); ++row)
                if (desk.model->xidAt(row) == s.xid(2)) return true;
            return false;
        };
        QTRY_VERIFY(listed());
        // Its row is still the one that was chosen.
        QCOMPARE(feed::keyOf(forced()), opened);
        QVERIFY(desk.place.findChild<widgets::CountRow*>(QStringLiteral("deskCause.") + opened)->isChecked());
    }

    // Else it would go to whatever comes first in the window, with a ring around it.
    void the_focus_goes_to_the_list_when_the_row_of_a_cause_goes() {
        auto made = undetermined();
        Surroundings all;
        show(all, *made);
        Desk desk(all);
        desk.place.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&desk.place));
        auto* row = desk.place.findChild<QWidget*>(QStringLiteral("deskCause.") + feed::keyOf(all.feed->causes().front()));
        QVERIFY(row);
        row->setFocus(Qt::TabFocusReason);
        QVERIFY(row->hasFocus());
        made->restart("T");
        made->passMs(3000);
        QTRY_COMPARE((hear(all, *made), desk.place.focusWidget()), desk.table);
    }

    void the_list_moves_up_and_the_search_stays_when_a_cause_goes() {
        auto made = undetermined();
        Surroundings all;
        show(all, *made);
        Desk desk(all);
        auto* pane = desk.place.findChild<QWidget*>(QStringLiteral("queuesPane"));
        const auto cards = [&] { return pane->findChildren<QWidget*>(QRegularExpression(QStringLiteral("^deskCause\\."))).size(); };
        const auto top = [&] { return desk.table->y(); };
        auto* search = pane->findChild<widgets::FilterField*>(QStringLiteral("deskFilter"));
        QTRY_COMPARE(cards(), 1);
        QTest::qWait(0);
        const int before = top();
        const QPoint searchAt = search->mapTo(pane, QPoint());
        made->restart("T");
        made->passMs(3000);
        desk.table->setAttribute(Qt::WA_UnderMouse);
        QCursor::setPos(QCursor::pos() + QPoint(1, 0));
        hear(all, *made);
        QCoreApplication::processEvents();
        QCOMPARE(top(), before);  // The list does not move under the pointer.
        desk.table->setAttribute(Qt::WA_UnderMouse, false);
        hear(all, *made);
        QTRY_COMPARE(cards(), 0);
        QTRY_VERIFY(top() < before);
        QCOMPARE(search->mapTo(pane, QPoint()), searchAt);
        // What is found stands right below it.
        desk.place.setFilter(QStringLiteral("ref:INV"));
        QTest::qWait(0);
        QVERIFY(!pane->findChild<widgets::CountRow*>(QStringLiteral("queue.0"))->isVisible());
        QVERIFY(desk.table->mapTo(pane, QPoint()).y() < searchAt.y() + 100);
        QTRY_COMPARE(desk.model->rowCount(), 1);
        // Nothing of it is on hold any more: it is known by its amount.
        const auto head = [&] { return desk.model->headerData(desk::QueueModel::OnHold, Qt::Horizontal, Qt::DisplayRole).toString(); };
        QCOMPARE(all.feed->view().find(made->xid())->held_minor(), std::int64_t(0));
        QCOMPARE(desk.model->index(0, desk::QueueModel::OnHold).data().toString(), QStringLiteral("120.00 EUR"));
        QCOMPARE(head(), QStringLiteral("amount"));
        desk.place.setFilter({});
        QCOMPARE(head(), QStringLiteral("amount"));
        QTRY_VERIFY(pane->findChild<widgets::CountRow*>(QStringLiteral("queue.0"))->isVisible());
        QCOMPARE(search->mapTo(pane, QPoint()), searchAt);
    }

    // "You may pay again" of a settled payment beside a queue that has moved on to a stuck one of the same customer: whom is it about?
    void a_settled_payment_keeps_its_row_until_another_is_chosen() {
        auto made = undetermined();
        Surroundings all;
        show(all, *made);
        Desk desk(all);
        const base::Xid first = made->xid();
        QCOMPARE(desk.model->xidAt(desk.table->currentIndex().row()), first);
        made->restart("T");
        made->passMs(3000);
        made->fault("T", "crash before force COMMIT at T");
        made->pay("INV-2043");
        made->passMs(3000);
        hear(all, *made);
        emit all.feed->secondPassed();
        QVERIFY(!all.feed->view().find(first)->open());
        QCOMPARE(desk.model->rowCount(), 2);
        QCOMPARE(desk.model->belonging(), 1);
        QCOMPARE(desk.model->xidAt(desk.table->currentIndex().row()), first);
        QCOMPARE(disagreement(all, desk), QString());
        // The switch counts one. The other row shows that it is no part of that.
        const auto held = [&](const base::Xid& xid) { return desk.model->index(desk.model->rowOf(xid), desk::QueueModel::OnHold); };
        QCOMPARE(desk.model->count(desk::Whose::All), 1);
        QCOMPARE(held(first).data().toString(), QStringLiteral("120.00 EUR"));
        QCOMPARE(held(first).data(widgets::ToneRole).toInt(), int(widgets::Tone::Muted));
        QCOMPARE(held(made->xid()).data().toString(), QStringLiteral("120.00 EUR"));
        // And who has paid again already does not hear that they may.
        QVERIFY2(desk.label("customerWords").contains(QStringLiteral("please do not pay again")), qPrintable(desk.label("customerWords")));
        QVERIFY2(desk.label("alsoOpen").contains(QStringLiteral("INV-2043")), qPrintable(desk.label("alsoOpen")));
        emit desk.place.findChild<QLabel*>(QStringLiteral("alsoOpen"))->linkActivated(feed::qs(made->xid().text()));
        QCOMPARE(all.selection->xid(), made->xid());
        const QSignalBlocker without_ticks(all.feed.get());  // The row must leave at once, not with the next periodic refresh.
        QVERIFY(drain(*all.executor));
        QCOMPARE(desk.model->rowCount(), 1);
        QCOMPARE(disagreement(all, desk), QString());
    }

    void a_click_on_a_queue_chooses_its_first_row_or_clears_the_rest() {
        auto made = std::make_unique<DeskCase>();
        damageAt(*made, "A", "INV-2040");
        const base::Xid damaged = made->xid();
        made->fault("T", "crash before force COMMIT at T");
        made->pay("INV-2041");
        made->passMs(3000);
        const base::Xid stuck = made->xid();
        Surroundings all;
        show(all, *made);
        Desk desk(all);
        desk.openQueue(desk::Queue::Damage);
        QCOMPARE(all.selection->xid(), damaged);
        QCOMPARE(disagreement(all, desk), QString());
        desk.openQueue(desk::Queue::Waiting);
        QVERIFY(all.selection->xid().empty());
        QCOMPARE(disagreement(all, desk), QString());
        emit all.feed->secondPassed();  // nobody opens another queue under the hand
        QCOMPARE(desk.model->queue(), desk::Queue::Waiting);
        QVERIFY(all.selection->xid().empty());
        desk.openQueue(desk::Queue::Stuck);
        QCOMPARE(all.selection->xid(), stuck);
    }

    void a_click_on_a_row_chooses_it_again_after_a_payment_from_elsewhere() {
        auto made = std::make_unique<DeskCase>();
        made->pay("INV-2040");
        const base::Xid elsewhere = made->xid();
        made->fault("T", "crash before force COMMIT at T");
        made->pay("INV-2041");
        made->passMs(3000);
        Surroundings all;
        show(all, *made);
        Desk desk(all);
        desk.clickRow(0);
        all.selection->selectPayment(elsewhere);
        QCOMPARE(disagreement(all, desk), QString());
        desk.clickRow(0);
        QCOMPARE(all.selection->xid(), made->xid());
        QCOMPARE(disagreement(all, desk), QString());
    }

    // Whatever people and the cluster do, in any order.
    void queue_head_evidence_and_advice_are_of_one_payment_at_every_moment() {
        for (unsigned seed = 1; seed <= 3; ++seed) {
            std::mt19937 random(seed);
            const auto any = [&](std::size_t below) { return static_cast<int>(random() % below); };
            auto made = std::make_unique<DeskCase>();
            Surroundings all;
            std::vector<base::Xid> known;
            const auto pay = [&] {
                made->pay("INV-" + std::to_string(2040 + known.size()));
                known.push_back(made->xid());
            };
            damageAt(*made, "A", "INV-2039");
            known.push_back(made->xid());
            show(all, *made);
            Desk desk(all);
            QString wrong;
            connect(all.selection.get(), &feed::Selection::changed, this, [&] { wrong += disagreement(all, desk); });
            bool down = false;
            for (int step = 0; step < 30; ++step) {
                const int what = any(8);
                if (what == 0 && !down) {
                    made->fault("T", any(2) ? "crash before force COMMIT at T" : "crash after force COMMIT at T");
                    pay();
                    made->passMs(3000);
                    down = true;
                } else if (what == 1 && down) {
                    made->restart("T");
                    made->passMs(3000);
                    down = false;
                } else if (what == 2 && !down) pay();
                else if (what == 3) all.selection->selectPayment(known[static_cast<std::size_t>(any(known.size()))]);
                else if (what == 4) desk.openQueue(static_cast<desk::Queue>(any(6)));
                else if (what == 5 && desk.model->rowCount() > 0) desk.clickRow(any(static_cast<std::size_t>(desk.model->rowCount())));
                else if (what == 6) any(2) ? desk.table->setFocus() : desk.table->clearFocus();
                else emit all.feed->secondPassed();
                if (auto events = made->takeEvents(); !events.empty()) all.show(Trace{std::move(events), {}, 0});
                wrong += disagreement(all, desk);
                QVERIFY2(wrong.isEmpty(), qPrintable(QStringLiteral("seed %1, step %2 (%3): %4").arg(seed).arg(step).arg(what).arg(wrong)));
            }
            disconnect(all.selection.get(), nullptr, this, nullptr);
        }
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskChoiceTest;
INDOUBT_TEST(DeskChoiceTest);
#include "desk_choice_test.moc"
