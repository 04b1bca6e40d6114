// SPDX-License-Identifier: GPL-3.0-or-later
// Lock queues: the holder, the order of the waiters, and why the holder keeps the lock.
#include "view/queries/lock_waits.h"

#include <algorithm>
#include <set>

#include "support/test_main.h"
#include "verify/simulation/seed.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::tests;
using view::View;
using Why = view::LockHolder::Why;

namespace {

std::vector<base::Xid> xids(const auto& list) {
    std::vector<base::Xid> all;
    for (const auto& one : list) all.push_back(one.xid);
    return all;
}

// A payment of Mara's that has requested the lock on her account.
void ask_for_lock(Script& s, const base::Xid& xid, const events::PaymentPtr& pay) {
    s.begin(xid, pay);
    s.prepare_all(xid, pay);
}

// Empty if the lock queues agree with the view on each of their payments.
QString disagreement(const View& view) {
    std::set<std::pair<base::Xid, base::Xid>> behind;  // pairs of payments in which one blocks the other
    std::size_t waiters = 0, waiting = 0;
    for (const auto& queue : view::lock_queues(view, view.last_hlc())) {
        waiters += queue.waiters.size();
        for (const auto& waiter : queue.waiters) {
            for (const auto& holder : queue.holders) behind.emplace(holder.xid, waiter.xid);
            for (const auto& ahead : queue.waiters) behind.emplace(ahead.xid, waiter.xid);
        }
        for (const auto& holder : queue.holders)
            if (view.waiting_count(holder.xid) == 0) return "nobody waits for " + QString::fromStdString(holder.xid.text());
    }
    for (const auto& xid : view.open_transactions()) {
        for (const auto& branch : view.find(xid)->branches) waiting += branch.waiting;
        for (const auto& waiter : view.waiting_behind(xid))
            if (!behind.contains({xid, waiter}))
                return QString::fromStdString(waiter.text() + " waits behind " + xid.text() + ", and no queue says so");
    }
    return waiters == waiting ? QString() : QString("%1 wait, the queues have %2").arg(waiting).arg(waiters);
}

}  // namespace

class LockWaitsTest : public QObject {
    Q_OBJECT
  private slots:
    void a_hold_alone_is_not_a_lock_queue() {
        Script s;
        const auto pay = s.payment("INV-1");
        s.all_yes(s.xid(1), pay);
        QVERIFY(view::lock_queues(fold(s.log), s.now).empty());
    }

    void the_holder_is_first_and_waiters_follow_in_arrival_order() {
        Script s;
        const auto pay = s.payment("INV-1");
        s.all_yes(s.xid(1), pay);
        for (const std::uint64_t i : {3, 2, 4}) {
            ask_for_lock(s, s.xid(i), pay);
            s.waits(s.xid(i), s.A, mara, {s.xid(1)});
        }
        const View view = fold(s.log);
        auto queues = view::lock_queues(view, s.now);
        QCOMPARE(queues.size(), std::size_t{1});
        QCOMPARE(queues[0].node, s.A);
        QCOMPARE(queues[0].account, mara);
        QCOMPARE(xids(queues[0].holders), std::vector<base::Xid>{s.xid(1)});
        QCOMPARE(xids(queues[0].waiters), (std::vector<base::Xid>{s.xid(3), s.xid(2), s.xid(4)}));
        QCOMPARE(queues[0].waiters[0].since_hlc, view.find(s.xid(3))->branch(s.A)->waiting_hlc);
        QCOMPARE(queues[0].head()->why, Why::in_doubt);
        queues = view::lock_queues(view, s.now + 5'000'000'000);
        QCOMPARE(queues[0].head()->why, Why::stuck);
    }

    // All waiters have named the first payment, which has finished.
    void the_next_payment_heads_the_queue_when_the_holder_finishes() {
        Script s;
        const auto pay = s.payment("INV-1");
        s.all_yes(s.xid(1), pay);
        for (const std::uint64_t i : {2, 3}) {
            ask_for_lock(s, s.xid(i), pay);
            s.waits(s.xid(i), s.A, mara, {s.xid(1)});
        }
        s.decide_abort(s.xid(1), pay, events::Refusal::timeout, "votes timed out");
        s.take_abort(s.xid(1), pay, s.A, s.send_decision(s.xid(1), s.A, MessageKind::abort));
        auto queues = view::lock_queues(fold(s.log), s.now);
        QCOMPARE(queues.size(), std::size_t{1});
        QVERIFY(queues[0].head() == nullptr);
        s.vote_yes(s.xid(2), pay, s.A);
        queues = view::lock_queues(fold(s.log), s.now);
        QCOMPARE(xids(queues[0].holders), std::vector<base::Xid>{s.xid(2)});
        QCOMPARE(xids(queues[0].waiters), std::vector<base::Xid>{s.xid(3)});
    }

    void a_holder_that_has_not_logged_its_vote_is_named() {
        Script s;
        const auto pay = s.payment("INV-1");
        for (const std::uint64_t i : {1, 2}) ask_for_lock(s, s.xid(i), pay);
        s.waits(s.xid(2), s.A, mara, {s.xid(1)});
        const auto queues = view::lock_queues(fold(s.log), s.now);
        QCOMPARE(xids(queues.at(0).holders), std::vector<base::Xid>{s.xid(1)});
        QCOMPARE(queues[0].head()->why, Why::slow);
    }

    void of_several_holders_the_most_severe_is_first() {
        Script s;
        const auto pay = s.payment("INV-1");
        s.all_yes(s.xid(1), pay);
        s.wait_ns(3'000'000'000);
        s.all_yes(s.xid(2), pay);
        ask_for_lock(s, s.xid(3), pay);
        s.vote_yes(s.xid(3), pay, s.A);
        s.waits(s.xid(3), s.B, "VELO", {s.xid(2)});  // it holds Mara's funds, and is itself waiting
        ask_for_lock(s, s.xid(4), pay);
        s.waits(s.xid(4), s.A, mara, {s.xid(2), s.xid(3)});
        const auto queues = view::lock_queues(fold(s.log), s.now);
        QCOMPARE(queues.size(), std::size_t{2});
        QCOMPARE(queues[0].account, mara);
        QCOMPARE(xids(queues[0].holders), (std::vector<base::Xid>{s.xid(1), s.xid(3), s.xid(2)}));
        QCOMPARE(queues[0].holders[1].why, Why::waits);
        QCOMPARE(queues[1].account, std::string("VELO"));
    }

    void the_queues_say_what_the_view_says_of_each_payment() {
        std::size_t looked = 0;
        for (std::uint64_t seed = 1; seed <= 60; ++seed) {
            simulation::SeedOptions options;
            options.keep_trace = true;
            View view;
            bool waits = false;
            for (const auto& event : simulation::run_seed(seed, options).trace) {
                view.fold(event);
                waits = waits || event.kind == EventKind::wait;
                if (!waits) continue;
                const QString found = disagreement(view);
                QVERIFY2(found.isEmpty(), qPrintable(QString("seed %1: %2").arg(seed).arg(found)));
                waits = view.counters(view.last_hlc()).waiting > 0;
                ++looked;
            }
        }
        QVERIFY2(looked > 100, qPrintable(QString::number(looked)));
    }
};

INDOUBT_TEST(LockWaitsTest);
#include "lock_waits_test.moc"
