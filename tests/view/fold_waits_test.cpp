// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that wait for the locks of others, and how the waits change as those finish.
#include "support/test_main.h"
#include "view/fold/causes/why.h"
#include "view/fold/view.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::tests;
using events::Refusal;
using view::View;

class FoldWaitsTest : public QObject {
    Q_OBJECT
  private slots:
    void a_waiter_names_the_payment_that_it_waits_for() {
        Script s;
        const auto first = s.xid(1), second = s.xid(2), third = s.xid(3);
        const auto pay = s.payment("INV-1");
        s.begin(first, pay);
        s.prepare_all(first, pay);
        s.vote_yes(first, pay, s.A);
        for (const auto& xid : {second, third}) {
            s.begin(xid, pay);
            s.prepare_all(xid, pay);
            s.waits(xid, s.A, mara, {first});
        }
        View view = fold(s.log);
        QCOMPARE(view.waiting_behind(first), (std::vector<base::Xid>{second, third}));
        QVERIFY(view.find(second)->waiting());
        QCOMPARE(view.counters(s.now).waiting, 2u);
        const auto locks = view.locks();
        QCOMPARE(locks.size(), std::size_t(1));
        QCOMPARE(locks[0].waiters().size(), std::size_t(2));
        s.decide_abort(first, pay, Refusal::timeout, "votes timed out");
        s.take_abort(first, pay, s.A, s.send_decision(first, s.A, MessageKind::abort));
        s.vote_yes(second, pay, s.A);
        view = fold(s.log);
        QVERIFY(view.waiting_behind(first).empty());
        QVERIFY(!view.find(second)->waiting());
        QCOMPARE(view.waiting_behind(second), std::vector<base::Xid>{third});
    }

    void a_waiter_on_several_payments_waits_for_the_remaining_ones() {
        Script s;
        const auto first = s.xid(1), second = s.xid(2), third = s.xid(3);
        const auto pay = s.payment("INV-1");
        for (const auto& xid : {first, second}) {
            s.begin(xid, pay);
            s.prepare_all(xid, pay);
            s.vote_yes(xid, pay, s.A);
        }
        s.begin(third, pay);
        s.prepare_all(third, pay);
        s.waits(third, s.A, mara, {first, second});
        View view = fold(s.log);
        for (const auto& xid : {first, second}) QCOMPARE(view.waiting_behind(xid), std::vector<base::Xid>{third});
        const auto waiter = view.find(third);
        const std::string both = first.short_text() + " and " + second.short_text();
        QVERIFY2(view::why(*waiter, {}).ends_with("held by " + both), view::why(*waiter, {}).c_str());
        for (const auto& lock : view.locks()) QCOMPARE(lock.waiters(), std::vector<base::Xid>{third});
        s.decide_abort(first, pay, Refusal::timeout, "votes timed out");
        s.take_abort(first, pay, s.A, s.send_decision(first, s.A, MessageKind::abort));
        view = fold(s.log);
        QVERIFY(view.waiting_behind(first).empty());
        QCOMPARE(view.waiting_behind(second), std::vector<base::Xid>{third});
    }
};

INDOUBT_TEST(FoldWaitsTest);
#include "fold_waits_test.moc"
