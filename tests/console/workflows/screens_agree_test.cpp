// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// With two nodes down or a link cut, Watch, the Desk and a selection describe and count the same payments in the same way.
#include <QComboBox>
#include <QDateTime>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QSettings>
#include <QtTest>
#include <set>

#include "console/feed/feed_support.h"
#include "console/places/timeline/timeline_scenes.h"
#include "feed/text/cause_words.h"
#include "places/desk/case_facts.h"
#include "places/desk/desk_place.h"
#include "places/desk/many_pane.h"
#include "places/watch/causes_pane.h"
#include "places/watch/watch_place.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"
#include "view/script.h"

namespace indoubt::tests {

using namespace console;

class ScreensAgreeTest : public QObject {
    Q_OBJECT

    static constexpr std::int64_t second = 1'000'000'000;

    static Script begun() {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
        s.start();
        return s;
    }

    // One COMMIT has reached all participants but C, and two other payments have no known outcome. Then C and T go down.
    static Script twoAreDown() {
        Script s = begun();
        const auto decided = s.payment("INV-1");
        s.all_yes(s.xid(1), decided);
        s.decide_commit(s.xid(1));
        for (const auto node : {s.A, s.B}) s.take_commit(s.xid(1), decided, node, s.send_decision(s.xid(1), node, MessageKind::commit));
        for (const std::uint64_t open : {2, 3}) s.all_yes(s.xid(open), s.payment("INV-" + std::to_string(open)));
        s.crash(s.C);
        s.crash(s.T);
        s.wait_ns(3 * second);
        for (const std::uint64_t open : {2, 3}) s.ask(s.xid(open), s.A);
        return s;
    }

    // T has decided one payment, and does not receive B's votes on three others.
    static Script linkIsCut() {
        Script s = begun();
        events::Note rule;
        rule.text = "cut T and B";
        rule.count = 7;
        s.note(EventKind::fault_on, s.T, {}, rule);
        s.all_yes(s.xid(1), s.payment("INV-1"));
        s.decide_commit(s.xid(1));
        for (const std::uint64_t open : {2, 3, 4}) {
            const auto pay = s.payment("INV-" + std::to_string(open));
            s.begin(s.xid(open), pay);
            s.prepare_all(s.xid(open), pay);
            for (const auto node : {s.A, s.C}) s.vote_yes(s.xid(open), pay, node);
            s.vote_yes(s.xid(open), pay, s.B, false);
        }
        s.wait_ns(5 * second);
        s.ask(s.xid(2), s.A);
        return s;
    }

    template <class Shown>
    struct Open {
        explicit Open(Surroundings& all) : place(all.context()) {
            place.resize(1368, 828);
            place.show();
            place.activate();
        }
        Shown place;
    };
    using Desk = Open<desk::DeskPlace>;

    static view::Cause firstCause(Surroundings& all) { return all.feed->view().causes(all.feed->nowHlc()).front(); }

    // "Outcome unknown: 2", as the pane of a selection groups them.
    static QMap<QString, int> groups(const QWidget& desk) {
        QMap<QString, int> found;
        const auto* verdicts = desk.findChild<widgets::DataTable*>(QStringLiteral("manyVerdicts"))->model();
        for (int row = 0; row < verdicts->rowCount(); ++row)
            // otherwise the row continues a reason
            if (const QString verdict = verdicts->index(row, 0).data().toString(); !verdict.isEmpty())
                found[verdict] += verdicts->index(row, 1).data().toInt();
        return found;
    }

    static QString wordsOn(const widgets::CauseCard* card) {
        QString words;
        for (const auto* label : card->findChildren<QLabel*>())
            if (label->isVisible()) words += label->text() + u'\n';
        return words;
    }

  private slots:
    void initTestCase() {
        theme::Theme::install(*qApp, theme::ThemeChoice::Light);
        widgets::handRestMs() = 600'000;
    }
    void init() { QSettings().clear(); }

    void watch_counts_what_the_desk_groups() {
        Surroundings all;
        all.show(Trace{twoAreDown().log, {}, 0});
        const QString key = feed::keyOf(firstCause(all));
        Open<watch::WatchPlace> watch(all);
        const auto* card = watch.place.findChild<widgets::CauseCard*>(QStringLiteral("cause.") + key);
        QVERIFY(card);
        Desk desk(all);
        all.context().navigator->openCause(key);
        QTRY_COMPARE(groups(desk.place),
                     (QMap<QString, int>{{QStringLiteral("Outcome unknown"), 2}, {QStringLiteral("Awaiting a response"), 1}}));
        const QString words = wordsOn(card);
        QVERIFY2(words.contains(QStringLiteral("2 with an unknown outcome")), qPrintable(words));
        QVERIFY2(words.contains(QStringLiteral("1 awaiting a response")), qPrintable(words));
        QVERIFY2(!words.contains(QStringLiteral("safe")), qPrintable(words));
        const QString advice = desk.place.findChild<widgets::TextLabel*>(QStringLiteral("manyAdvice"))->text();
        QVERIFY2(advice.endsWith(QStringLiteral("bring C, T back up.")), qPrintable(advice));
    }

    // More payments get stuck while the window is drawn. The badge, the alert and the card must still show the same count.
    void parts_that_are_drawn_one_after_the_other_count_the_same() {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000 - 6 * second;
        s.start();
        events::Note rule;
        rule.text = "cut T and B";
        rule.count = 7;
        s.note(EventKind::fault_on, s.T, {}, rule);
        for (std::uint64_t open = 1; open <= 300; ++open) {
            const auto pay = s.payment("INV-" + std::to_string(open));
            s.begin(s.xid(open), pay);
            s.prepare_all(s.xid(open), pay);
            for (const auto node : {s.A, s.C}) s.vote_yes(s.xid(open), pay, node);
            s.wait_ns(20'000'000);
        }
        Surroundings all;
        all.show(Trace{s.log, {}, 0});
        Open<watch::WatchPlace> watch(all);
        const auto badge = feed::heldUp(all.feed->causes());
        QTest::qSleep(300);
        QCOMPARE(feed::heldUp(all.feed->newestCauses()), badge);
        QCOMPARE(all.feed->view().counters(all.feed->nowHlc()).stuck, all.feed->newest().counters(all.feed->liveHlc()).stuck);
        QTRY_VERIFY(feed::heldUp(all.feed->causes()) > badge);  // they count again in the next turn of the event loop
    }

    void a_cause_names_those_that_are_undetermined() {
        Surroundings all;
        all.show(Trace{twoAreDown().log, {}, 0});
        Open<watch::WatchPlace> watch(all);
        const auto* card = watch.place.findChild<widgets::CauseCard*>(QStringLiteral("cause.") + feed::keyOf(firstCause(all)));
        QVERIFY(card);
        const QString words = wordsOn(card);
        QVERIFY2(words.contains(QStringLiteral("2 payments stay stuck")), qPrintable(words));
        QVERIFY2(!words.contains(QStringLiteral("No forced outcome is needed")), qPrintable(words));
    }

    // The rows keep their positions under the pointer, but they must stop saying that C is down.
    void causes_update_while_their_rows_are_held_in_place() {
        Script s = begun();
        s.crash(s.T);
        s.crash(s.C);
        s.wait_ns(3 * second);
        Surroundings all;
        all.show(Trace{s.log, {}, 0});
        Desk desk(all);
        auto* box = desk.place.findChild<QWidget*>(QStringLiteral("deskCauses"));
        const auto saysDown = [&] {
            for (const auto* row : box->findChildren<widgets::CountRow*>())
                if (row->isVisible() && row->text().startsWith(QStringLiteral("C down"))) return true;
            return false;
        };
        QVERIFY(saysDown());
        box->setAttribute(Qt::WA_UnderMouse);
        const auto had = static_cast<std::ptrdiff_t>(s.log.size());
        s.restart(s.T);
        s.restart(s.C);
        all.show(Trace{{s.log.begin() + had, s.log.end()}, {}, 0});
        emit all.feed->secondPassed();
        QVERIFY(!saysDown());
    }

    // C is down; then T goes down too and delays more payments. The pointer rests on the causes.
    void the_cause_that_delays_most_payments_is_first_even_under_a_resting_pointer() {
        Script s = begun();
        const auto decided = s.payment("INV-1");
        s.all_yes(s.xid(1), decided);
        s.decide_commit(s.xid(1));
        for (const auto node : {s.A, s.B}) s.take_commit(s.xid(1), decided, node, s.send_decision(s.xid(1), node, MessageKind::commit));
        s.crash(s.C);
        s.wait_ns(3 * second);
        Surroundings all;
        all.show(Trace{s.log, {}, 0});
        Open<watch::WatchPlace> watch(all);
        Desk desk(all);
        auto* pane = watch.place.findChild<watch::CausesPane*>();
        auto* cards = watch.place.findChild<widgets::CauseCard*>()->parentWidget();
        auto* box = desk.place.findChild<QWidget*>(QStringLiteral("deskCauses"));
        const auto first = [](const QWidget* place) {
            const QWidget* top = nullptr;
            for (const auto* card : place->findChildren<QWidget*>(QRegularExpression(QStringLiteral("^(cause|deskCause)\\.node"))))
                if (card->isVisible() && (!top || card->y() < top->y())) top = card;
            return top ? top->objectName().section(u'.', 1, 2) : QString();
        };
        for (auto* under : {cards, box}) under->setAttribute(Qt::WA_UnderMouse);
        const auto had = static_cast<std::ptrdiff_t>(s.log.size());
        for (const std::uint64_t open : {2, 3}) {
            const auto pay = s.payment("INV-" + std::to_string(open));
            s.begin(s.xid(open), pay);
            s.prepare_all(s.xid(open), pay);
            for (const auto node : {s.A, s.B}) s.vote_yes(s.xid(open), pay, node);
        }
        s.crash(s.T);
        s.wait_ns(3 * second);
        for (const std::uint64_t open : {2, 3}) s.ask(s.xid(open), s.A);
        all.show(Trace{{s.log.begin() + had, s.log.end()}, {}, 0});
        const auto look = [&] {
            emit all.feed->secondPassed();
            pane->refresh();
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            QCoreApplication::processEvents();
        };
        look();
        QCOMPARE(first(pane), QStringLiteral("node-down.C"));
        QCOMPARE(first(box), QStringLiteral("node-down.C"));
        widgets::handRestMs() = 0;
        look();
        widgets::handRestMs() = 600'000;
        QCOMPARE(first(pane), QStringLiteral("node-down.T"));
        QCOMPARE(first(box), QStringLiteral("node-down.T"));
    }

    // The link from T to B is cut while C is down, so healing the link frees no payment.
    void a_card_says_what_else_its_payments_wait_for() {
        Script s = begun();
        s.crash(s.C);
        events::Note rule;
        rule.text = "cut T and B";
        rule.count = 7;
        s.note(EventKind::fault_on, s.T, {}, rule);
        for (const std::uint64_t open : {1, 2}) {
            const auto pay = s.payment("INV-" + std::to_string(open));
            s.begin(s.xid(open), pay);
            s.prepare_all(s.xid(open), pay);
            s.vote_yes(s.xid(open), pay, s.A);
        }
        s.wait_ns(3 * second);
        s.ask(s.xid(1), s.A);
        Surroundings all;
        all.show(Trace{s.log, {}, 0});
        const auto said = [&] { return feed::wordsOf(all.feed->view(), firstCause(all), all.feed->nowHlc(), *all.session); };
        QVERIFY2(said().remark.endsWith(QStringLiteral("2 payments also need node C.")), qPrintable(said().remark));
        QVERIFY(!said().spare);
    }

    // PREPARE is sent only once, so these payments will abort. The card must not promise a retry.
    void a_healed_link_does_not_promise_a_retry_of_lost_votes() {
        Script s = linkIsCut();
        events::Note rule;
        rule.text = "cut T and B";
        rule.count = 7;
        s.note(EventKind::fault_off, s.T, {}, rule);
        Surroundings all;
        all.feed->setWallClock([now = s.now] { return now; });
        all.show(Trace{s.log, {}, 0});
        const auto words = feed::wordsOf(all.feed->view(), firstCause(all), all.feed->nowHlc(), *all.session);
        QCOMPARE(words.best, QStringLiteral("3 payments will fail when the vote timeout expires at T."));
        QCOMPARE(words.remark, QStringLiteral("1 payment is decided; delivery is retried within seconds."));
    }

    // Delivering the decision helps only one of four payments, so the link comes first, then the selection with a button for each group.
    void a_card_recommends_what_helps_most_of_its_payments() {
        Surroundings all;
        all.show(Trace{linkIsCut().log, {}, 0});
        const auto cause = firstCause(all);
        QCOMPARE(cause.payments.size(), std::size_t(4));
        const auto words = feed::wordsOf(all.feed->view(), cause, all.feed->nowHlc(), *all.session);
        QStringList steps;
        for (const auto& step : words.steps) steps << step.command;
        QCOMPARE(steps, (QStringList{QStringLiteral("fault.clear"), QString::fromLatin1(feed::settle_at_desk), QString()}));
    }

    // One payment has waited for three seconds. The other has waited for one, and its inquiry is unanswered. Both wait for T.
    void the_list_of_a_cause_has_as_many_payments_as_its_card_counts() {
        Script s = begun();
        s.all_yes(s.xid(1), s.payment("INV-1"));
        s.wait_ns(2 * second);
        s.all_yes(s.xid(2), s.payment("INV-2"));
        s.crash(s.T);
        s.wait_ns(second);
        for (const std::uint64_t open : {1, 2}) s.ask(s.xid(open), s.A);
        Surroundings all;
        all.feed->setWallClock([now = s.now] { return now; });
        all.show(Trace{s.log, {}, 0});
        Desk desk(all);
        const auto cause = firstCause(all);
        QCOMPARE(cause.payments.size(), std::size_t(2));
        all.context().navigator->openCause(feed::keyOf(cause));
        QCOMPARE(desk.place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"))->model()->rowCount(), 2);
    }

    void overdue_payments_have_a_queue() {
        Script s = begun();
        for (const std::uint64_t number : {1, 2}) {
            auto payment = std::make_shared<events::Payment>(*s.payment("INV-" + std::to_string(number)));
            if (number == 2) payment->due_at_ns = s.now + second;
            s.all_yes(s.xid(number), payment);
        }
        s.crash(s.T);
        s.wait_ns(3 * second);
        s.ask(s.xid(1), s.A);
        Surroundings all;
        all.feed->setWallClock([now = s.now] { return now; });
        all.show(Trace{s.log, {}, 0});
        QCOMPARE(all.feed->view().counters(all.feed->nowHlc()).past_due, std::size_t(1));
        Desk desk(all);
        auto* queue = desk.place.findChild<widgets::CountRow*>(QStringLiteral("queue.7"));
        QVERIFY(queue);
        QVERIFY2(queue->accessibleName().endsWith(QStringLiteral(": 1")), qPrintable(queue->accessibleName()));
        QTest::mouseClick(queue, Qt::LeftButton);
        QTRY_COMPARE(desk.place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"))->model()->rowCount(), 1);
        QCOMPARE(all.selection->xid(), s.xid(2));
    }

    // An aborted payment must not show a branch that "may still refuse".
    void a_finished_payment_has_no_branch_that_may_still_refuse() {
        Script s = begun();
        const auto pay = s.payment("INV-1");
        s.begin(s.xid(1), pay);
        s.prepare_all(s.xid(1), pay);
        for (const auto node : {s.A, s.C}) s.vote_yes(s.xid(1), pay, node);
        const auto meansAtB = [&] {
            const view::View view = fold(s.log);
            const auto rows = desk::evidenceRows(view, *view.find(s.xid(1)), view.last_hlc(), feed::Session());
            const auto row =
                std::find_if(rows.begin(), rows.end(), [](const auto& one) { return one.cells[0].plate == QStringLiteral("B"); });
            return row == rows.end() ? QStringLiteral("no row") : row->cells[4].text;
        };
        QCOMPARE(meansAtB(), QStringLiteral("can still vote NO"));
        s.decide_abort(s.xid(1), pay, events::Refusal::timeout, "no vote from B within 10000 ms");
        for (const auto node : {s.A, s.C}) s.take_abort(s.xid(1), pay, node, s.send_decision(s.xid(1), node, MessageKind::abort));
        QVERIFY(!fold(s.log).find(s.xid(1))->open());
        QCOMPARE(meansAtB(), QString());
    }

    void each_payment_of_a_selection_can_be_opened_and_left_again() {
        Surroundings all;
        all.show(Trace{twoAreDown().log, {}, 0});
        Desk desk(all);
        connect(all.context().navigator, &feed::Navigator::paymentRequested, this,
                [&](const QString&, const base::Xid& xid) { all.selection->selectPayment(xid); });  // as the window does
        all.context().navigator->openCause(feed::keyOf(firstCause(all)));
        auto* many = desk.place.findChild<QWidget*>(QStringLiteral("manyPane"));
        auto* rows = desk.place.findChild<widgets::DataTable*>(QStringLiteral("manyResults"));
        QTRY_VERIFY(rows->isVisible());
        QCOMPARE(rows->model()->rowCount(), 3);
        std::set<base::Xid> opened;
        for (int row = 0; row < 3; ++row) {
            rows->setCurrentIndex(rows->model()->index(row, 0));
            QTest::keyClick(rows, Qt::Key_Return);
            QVERIFY(!many->isVisible());
            opened.insert(all.selection->xid());
            auto* back = desk.place.findChild<QPushButton*>(QStringLiteral("deskBack"));
            QTRY_VERIFY(back->isVisible());
            QTest::mouseClick(back, Qt::LeftButton);
            QTRY_VERIFY(many->isVisible());
            QCOMPARE(desk.place.findChild<widgets::TextLabel*>(QStringLiteral("manyTitle"))->text(), QStringLiteral("3 payments"));
        }
        QCOMPARE(opened.size(), std::size_t(3));
    }

    void the_money_of_a_selection_is_shown_without_what_is_older() {
        Surroundings all;
        all.show(Trace{twoAreDown().log, {}, 0});
        desk::ManyPane pane(all.context(), nullptr);
        pane.show();
        const auto* money = pane.findChild<widgets::TextLabel*>(QStringLiteral("manyMoney"));
        const Script ids = begun();
        pane.setPayments({ids.xid(2), ids.xid(3)});
        QTRY_COMPARE(QString(money->text()).replace(QChar::Nbsp, u' '), QStringLiteral("240.00 EUR"));
        pane.setPayments({ids.xid(2), ids.xid(77)});
        QTRY_COMPARE(QString(money->text()).replace(QChar::Nbsp, u' '), QStringLiteral("120.00 EUR, excluding 1 older"));
    }

    // T is collecting votes; then another operator ends all the payments.
    void a_selection_offers_no_action_on_finished_payments() {
        FedCluster fed;
        QVERIFY(fed.start(cluster::TraceLevel::sampled, true));
        auto& client = fed.cluster().client();
        QVERIFY(client.add_fault("drop YES from B to T always", "Ana").ok());
        const auto session = client.submit_session();
        for (int i = 0; i < 3; ++i)
            session->submit(story_payment("INV-" + std::to_string(i), 100, 10), client::Wait::none, [](const auto&) {});
        desk::DeskPlace place(fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        place.setFilter(QStringLiteral("ref:INV"));
        const auto* list = place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"))->model();
        QTRY_COMPARE_WITH_TIMEOUT(list->rowCount(), 3, 10'000);
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("deskAll")), Qt::LeftButton);
        QPointer<QPushButton> abort;
        QTRY_VERIFY((abort = place.findChild<QPushButton*>(QStringLiteral("manyAct.0"))) && abort->isVisible());
        QCOMPARE(abort->text(), QStringLiteral("Abort 3 at the coordinator..."));
        const auto begun = client.list("ref:INV", 10);
        QVERIFY(begun.ok());
        for (const auto& payment : begun->transactions) {
            client::OrderRequest request;
            request.xid = payment->xid;
            request.action = client::Action::abort;
            request.actor = "Ben Roth";
            request.reason = "the customer has called";
            request.idempotency_key = "abort/" + payment->xid.text();
            QVERIFY(client.order(request).ok());
        }
        const auto over = [&] {
            for (const auto& xid : fed.feed().newest().open_transactions())
                if (fed.feed().newest().find(xid)) return false;
            return true;
        };
        QTRY_VERIFY_WITH_TIMEOUT(over(), 20'000);
        if (abort && abort->isVisible()) abort->click();
        QVERIFY(!place.findChild<widgets::DialogFrame*>(QStringLiteral("manyWhy")));
        QTRY_VERIFY(!abort || !abort->isVisible());
        QCOMPARE(groups(place), (QMap<QString, int>{{QStringLiteral("Finished"), 3}}));
    }

    void an_action_is_reported_without_the_ellipsis_of_its_button() {
        FedCluster fed;
        QVERIFY(fed.start(cluster::TraceLevel::sampled, true));
        auto& client = fed.cluster().client();
        QVERIFY(client.add_fault("drop YES from B to T always", "Ana").ok());
        const auto session = client.submit_session();
        for (int i = 0; i < 2; ++i)
            session->submit(story_payment("INV-" + std::to_string(i), 100, 10), client::Wait::none, [](const auto&) {});
        desk::DeskPlace place(fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        place.setFilter(QStringLiteral("ref:INV"));
        QTRY_COMPARE_WITH_TIMEOUT(place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"))->model()->rowCount(), 2, 10'000);
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("deskAll")), Qt::LeftButton);
        QPushButton* abort = nullptr;
        QTRY_VERIFY((abort = place.findChild<QPushButton*>(QStringLiteral("manyAct.0"))) && abort->isEnabled());
        abort->click();
        auto* dialog = place.findChild<widgets::DialogFrame*>(QStringLiteral("manyWhy"));
        QVERIFY(dialog);
        QTest::keyClicks(dialog->findChild<QLineEdit*>(QStringLiteral("manyReason")), QStringLiteral("B is cut off"));
        dialog->findChild<QComboBox*>()->setCurrentIndex(1);
        dialog->actButton()->click();
        const auto* result = place.findChild<widgets::TextLabel*>(QStringLiteral("manyResult"));
        QTRY_VERIFY_WITH_TIMEOUT(result->text().endsWith(QStringLiteral("of 2 done.")), 20'000);
        QCOMPARE(result->text(), QStringLiteral("Abort at the coordinator: 2 of 2 done."));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::ScreensAgreeTest;
INDOUBT_TEST(ScreensAgreeTest);
#include "screens_agree_test.moc"
