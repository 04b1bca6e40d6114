// SPDX-License-Identifier: GPL-3.0-or-later
// A branch that is down cannot receive a decision. The Desk says which node to start, and keeps the reason for a rejection visible.
#include <QLabel>
#include <QPushButton>

#include "client/batch/summary.h"
#include "client/fake_cluster.h"
#include "console/places/desk/desk_cases.h"
#include "console/places/timeline/timeline_scenes.h"
#include "feed/text/cause_words.h"
#include "feed/text/customer_words.h"
#include "places/desk/advice_pane.h"
#include "places/desk/advice_words.h"
#include "places/desk/case_facts.h"
#include "support/test_main.h"
#include "support/typed_note.h"
#include "view/advice/evidence.h"
#include "view/advice/remedy.h"
#include "view/script.h"

namespace indoubt::tests {

using namespace console;
using desk::Act;

namespace {

class RefusesOrders : public FakeCluster {
  public:
    base::Result<client::OrderReply> order(const client::OrderRequest&) override {
        return base::unavailable("node B is down; start it first: the order goes to the node that owns the branch");
    }
};

}  // namespace

class DeskStartFirstTest : public QObject {
    Q_OBJECT
  private slots:
    void a_decision_that_only_a_dead_branch_misses_needs_that_branch_first() {
        DeskCase made;
        made.fault("B", "crash before force COMMIT at B");
        made.pay("INV-2042");
        made.passMs(3000);
        view::View view;
        for (const auto& event : made.takeEvents()) view.fold(event);
        const auto payment = view.find(made.xid());
        const auto advice = advice::advise(view, *payment);
        QCOMPARE(advice.to_tell, std::vector{base::NodeId::of("B")});
        const auto words = desk::wordsOf(view, *payment, advice, true);
        QCOMPARE(words.actions[0].act, Act::Restart);
        QCOMPARE(words.actions[0].label, QStringLiteral("Restart B"));
        QCOMPARE(words.actions[1].act, Act::Deliver);
        QVERIFY2(words.actions[1].whyNot.contains(QStringLiteral("Start B first")), qPrintable(words.actions[1].whyNot));
        const auto production = desk::wordsOf(view, *payment, advice, false);  // restarts are not offered in production
        QCOMPARE(production.actions[0].act, Act::Deliver);
        QCOMPARE(production.actions[0].whyNot, words.actions[1].whyNot);
    }

    // "Deliver" must not be the main button, because it would reach no node.
    void a_suspended_node_is_resumed_first() {
        Script s;
        const auto payment = s.payment("INV-2043");
        s.all_yes(s.xid(1), payment);
        s.decide_commit(s.xid(1));
        for (const auto node : {s.A, s.B})
            s.take_commit(s.xid(1), payment, node, s.send_decision(s.xid(1), node, events::MessageKind::commit));
        s.suspend(s.C);
        const view::View view = fold(s.log);
        const auto advice = advice::advise(view, *view.find(s.xid(1)));
        const auto words = desk::wordsOf(view, *view.find(s.xid(1)), advice, true);
        QCOMPARE(words.actions[0].label, QStringLiteral("Resume C"));
        QVERIFY2(words.actions[1].whyNot.startsWith(QStringLiteral("Resume C first")), qPrintable(words.actions[1].whyNot));
        QCOMPARE(advice::next_command(view, *view.find(s.xid(1)), advice), std::string("indoubtctl node resume C"));
    }

    // The payment was rolled back without C, which had no record of it. No later crash of any node reopens it.
    void a_finished_payment_stays_finished_when_a_node_goes_down_later() {
        DeskCase made;
        made.fault("C", "crash before receive PREPARE at C");
        made.pay("INV-2044");
        made.passMs(30'000);
        const auto first = made.xid();
        view::View view;
        const auto catchUp = [&] {
            for (const auto& event : made.takeEvents()) view.fold(event);
        };
        const auto judged = [&] { return batch::judge(view, *view.find(first), {std::nullopt, "ana"}); };
        catchUp();
        // C was up when this payment began, so no other node knows what it did before going down. This also holds within a selection.
        QCOMPARE(view.find(first)->state, view::PaymentState::aborted);
        QCOMPARE(advice::advise(view, *view.find(first)).verdict, commit::Verdict::safe_to_roll_back);
        QVERIFY(judged().left == batch::Left::out_of_reach);
        QCOMPARE(judged().start, base::NodeId::of("C"));
        made.restart("C");
        made.passMs(3000);
        catchUp();
        QCOMPARE(advice::advise(view, *view.find(first)).verdict, commit::Verdict::settled);
        made.fault("C", "crash before receive PREPARE at C");
        made.pay("INV-2045");
        made.passMs(30'000);
        catchUp();
        QCOMPARE(view.node(base::NodeId::of("C"))->state, view::NodeState::down);
        const auto words = desk::wordsOf(view, *view.find(first), advice::advise(view, *view.find(first)), true);
        QCOMPARE(words.title, QStringLiteral("Failed"));
        QVERIFY(words.actions.isEmpty());
        QVERIFY(judged().left == batch::Left::over);
        for (const auto& row : desk::evidenceRows(view, *view.find(first), view.last_hlc(), feed::Session(), false))
            QVERIFY2(!row.cells[4].text.contains(QStringLiteral("vote unknown")), qPrintable(row.cells[4].text));
    }

    // C was waiting for a lock when the payment ended. Its branch leaves no record but is finished.
    void a_branch_that_waited_for_a_lock_holds_nothing_once_the_payment_ends() {
        Script s;
        const auto payment = s.payment("INV-2046");
        const auto xid = s.xid(1);
        s.begin(xid, payment);
        s.prepare_all(xid, payment);
        s.waits(xid, s.C, payment->legs.back().account, {s.xid(9)});
        s.vote_no(xid, s.A, events::Refusal::insufficient_funds, "no cover");
        s.decide_abort(xid, payment, events::Refusal::insufficient_funds, "A voted NO");
        s.wait_ns(1'000'000'000);
        s.crash(s.C);
        const view::View view = fold(s.log);
        QCOMPARE(view.find(xid)->state, view::PaymentState::aborted);
        QCOMPARE(advice::advise(view, *view.find(xid)).verdict, commit::Verdict::settled);
    }

    // The bank's full sentence does not fit the column; the advice shows it.
    void the_evidence_gives_the_short_reason_for_a_no_vote() {
        Script s;
        const auto payment = s.payment("INV-2048");
        const auto xid = s.xid(1);
        s.begin(xid, payment);
        s.prepare_all(xid, payment);
        s.vote_no(xid, s.A, events::Refusal::insufficient_funds, "account 4711 08 has 20.00 EUR available, 120.00 EUR requested");
        s.sync(s.A);
        const view::View view = fold(s.log);
        const auto rows = desk::evidenceRows(view, *view.find(xid), s.now, feed::Session());
        QCOMPARE(rows[1].cells[3].text, QStringLiteral("REFUSED: insufficient funds"));
    }

    // Its YES was being written, so it may be on disk after the restart.
    void what_a_node_was_writing_when_it_went_down_may_be_on_its_disk() {
        Script s;
        const auto payment = s.payment("INV-2047");
        const auto xid = s.xid(1);
        s.begin(xid, payment);
        s.prepare_all(xid, payment);
        s.vote_no(xid, s.A, events::Refusal::insufficient_funds, "no cover");
        s.decide_abort(xid, payment, events::Refusal::insufficient_funds, "A voted NO");
        events::Record prepared;
        prepared.kind = events::RecordKind::prepared;
        prepared.forced = true;
        prepared.xid = xid;
        prepared.payment = payment;
        s.append(s.C, prepared);
        Script suspended = s;  // the same holds for a suspended node
        suspended.suspend(s.C);
        const view::View still = fold(suspended.log);
        QCOMPARE(advice::advise(still, *still.find(xid)).to_tell, std::vector{s.C});
        s.crash(s.C);
        const auto toTell = [&] {
            const view::View view = fold(s.log);
            return advice::advise(view, *view.find(xid)).to_tell;
        };
        QCOMPARE(toTell(), std::vector{s.C});
        events::Record note;  // a note on the payment says nothing about C
        note.kind = events::RecordKind::order;
        note.forced = true;
        note.xid = xid;
        note.order = std::make_shared<events::OperatorNote>(tests::typed({"ana", "the customer called", "", "note", "", 0}));
        s.append(s.T, note);
        s.sync(s.T);
        QCOMPARE(toTell(), std::vector{s.C});
        s.restart(s.C);  // without the record
        QVERIFY(toTell().empty());
    }

    // C was down before the payment began, so it has not voted and COMMIT cannot have been decided.
    void a_node_that_was_down_before_a_payment_began_has_not_voted() {
        DeskCase made;
        made.fault("C", "crash before receive PREPARE at C");
        made.pay("INV-2048");
        made.passMs(30'000);
        made.fault("T", "crash after receive YES at T");
        made.pay("INV-2049");
        made.passMs(3000);
        view::View view;
        for (const auto& event : made.takeEvents()) view.fold(event);
        const auto payment = view.find(made.xid());
        QVERIFY(payment->open() && !advice::reached(view, base::NodeId::of("T")) && !advice::reached(view, base::NodeId::of("C")));
        const auto advice = advice::advise(view, *payment);
        QCOMPARE(advice.verdict, commit::Verdict::safe_once_fenced);
        QCOMPARE(advice::next_command(view, *payment, advice),
                 std::string("indoubtctl node restart T"));  // it has no decision, and says so
        const auto words = desk::wordsOf(view, *payment, advice, true);
        const QString reason = words.reason.plain();
        QVERIFY2(
            reason.contains(QStringLiteral("went down before this payment began")) && !reason.contains(QStringLiteral("Either outcome")),
            qPrintable(reason));
        QCOMPARE(words.actions[0].label, QStringLiteral("Restart T"));
        const auto judged = batch::judge(view, *payment, {std::nullopt, "ana"});
        QVERIFY(!judged.order && judged.left == batch::Left::out_of_reach);
        QCOMPARE(judged.start, base::NodeId::of("T"));
        for (const auto& row : desk::evidenceRows(view, *payment, view.last_hlc(), feed::Session(), false))
            QVERIFY2(!row.cells[4].text.contains(QStringLiteral("vote unknown")), qPrintable(row.cells[4].text));
    }

    // A suspended node receives nothing, so it cannot have voted either.
    void a_node_that_was_suspended_before_a_payment_began_has_not_voted() {
        Script s;
        s.suspend(s.C);
        s.wait_ns(1'000'000'000);
        const auto payment = s.payment("INV-2051");
        const auto xid = s.xid(1);
        s.begin(xid, payment);
        s.prepare_all(xid, payment);
        s.vote_yes(xid, payment, s.A);
        s.vote_yes(xid, payment, s.B);
        s.crash(s.T);
        const view::View view = fold(s.log);
        const auto words = desk::wordsOf(view, *view.find(xid), advice::advise(view, *view.find(xid)), true);
        QVERIFY2(words.reason.plain().contains(QStringLiteral("was suspended before this payment began")),
                 qPrintable(words.reason.plain()));
        const auto rows = desk::evidenceRows(view, *view.find(xid), view.last_hlc(), feed::Session(), false);
        QCOMPARE(rows.last().cells[2].text, QStringLiteral("has not voted"));
    }

    // The payer's bank went down during PREPARE, so it may have the amount on hold.
    void an_amount_that_may_be_on_hold_is_not_reported_as_released() {
        DeskCase made;
        made.fault("A", "crash before receive PREPARE at A");
        made.pay("INV-2050");
        made.passMs(30'000);
        view::View view;
        for (const auto& event : made.takeEvents()) view.fold(event);
        const auto payment = view.find(made.xid());
        QCOMPARE(payment->decision, events::Outcome::abort);
        const QString words = feed::customerWords(view, *payment);
        QVERIFY2(words.contains(QStringLiteral("may still be reserved")) && !words.contains(QStringLiteral("may pay again")),
                 qPrintable(words));
    }

    // Payments rejected on submission leave no event, so "no payments waiting" would hide them.
    void a_coordinator_that_is_down_is_said_to_reject_new_payments() {
        auto made = undetermined();
        view::View view;
        const auto catchUp = [&] {
            for (const auto& event : made->takeEvents()) view.fold(event);
        };
        catchUp();
        const auto size = [&](const view::Cause& cause) { return feed::wordsOf(view, cause, view.last_hlc(), feed::Session()).allSize; };
        view::Cause cause = view.causes(view.last_hlc()).front();
        QVERIFY2(size(cause).endsWith(QStringLiteral(" on hold; new payments are rejected")), qPrintable(size(cause)));
        cause.payments.clear();
        cause.node = base::NodeId::of("T");
        QVERIFY2(size(cause).endsWith(QStringLiteral("are rejected")), qPrintable(size(cause)));
        made->restart("T");
        made->passMs(3000);
        catchUp();
        QCOMPARE(size(cause), QStringLiteral("no payments waiting"));
    }

    void the_reason_for_a_rejection_stays_until_the_payment_changes() {
        auto made = decidedNotTold();
        Surroundings around;
        around.executor->setClient(std::make_shared<RefusesOrders>());
        around.show({made->takeEvents(), made->xid(), 0});
        desk::AdvicePane pane(around.context(), nullptr);
        pane.show();
        auto* deliver = pane.findChild<QPushButton*>(QStringLiteral("act.%1").arg(int(Act::Deliver)));
        QVERIFY(deliver && deliver->isEnabled());
        deliver->click();
        const auto* result = pane.findChild<QLabel*>(QStringLiteral("adviceResult"));
        QTRY_VERIFY2(result->text().contains(QStringLiteral("start it first")), qPrintable(result->text()));
        made->passMs(3000);  // the branches ask again, and nothing changes
        around.show({made->takeEvents(), made->xid(), 0});
        pane.setWatching(false);  // forces a full reload
        QVERIFY2(result->isVisible() && result->text().contains(QStringLiteral("start it first")), qPrintable(result->text()));
        around.executor->setClient(nullptr);
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskStartFirstTest;
INDOUBT_TEST(DeskStartFirstTest);
#include "desk_start_first_test.moc"
