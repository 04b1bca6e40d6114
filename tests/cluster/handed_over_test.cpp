// SPDX-License-Identifier: GPL-3.0-or-later
// Handing over a claim between operators: who may do it, what the recipient sees, and the results of concurrent attempts.
#include "events/order.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using client::Action;

namespace {

client::OrderRequest hand_over_order(const base::Xid& xid, Action action, const std::string& actor, const std::string& reason = {}) {
    static int count = 0;
    client::OrderRequest request;
    request.xid = xid;
    request.action = action;
    request.actor = actor;
    request.reason = reason;
    request.idempotency_key = "hand-over-" + std::to_string(++count);
    return request;
}

}  // namespace

class HandedOverTest : public QObject {
    Q_OBJECT
  private slots:
    void a_payment_goes_from_one_person_to_the_next_with_a_remark() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto paid = live.client().submit(tests::story_payment("HANDED"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        const base::Xid xid = paid->xid;
        const auto order = [&](Action action, const std::string& actor, const std::string& reason = {}) {
            return live.client().order(hand_over_order(xid, action, actor, reason));
        };
        const auto owner = [&] {
            const auto shown = live.client().show(xid);
            return shown.ok() ? (*shown)->claimed_by : std::string("not shown");
        };
        const auto nothing = order(events::OrderKind::release_claim, "ana");
        QCOMPARE(nothing.error().code, base::ErrorCode::failed_precondition);
        QVERIFY(order(Action::claim, "ana").ok());
        const auto not_hers = order(events::OrderKind::release_claim, "ben");
        QVERIFY2(not_hers.error().message.starts_with("only ana, who claimed it"), not_hers.error().message.c_str());
        QCOMPARE(owner(), std::string("ana"));
        const auto release = hand_over_order(xid, events::OrderKind::release_claim, "ana", "my shift ends");
        QVERIFY(live.client().order(release).ok());
        QCOMPARE(owner(), std::string());
        QVERIFY(live.client().order(release).ok());  // a retry after a lost reply
        QVERIFY(order(Action::claim, "ben").ok());
        QCOMPARE(owner(), std::string("ben"));

        client::OrderRequest take_over;
        bool done = false;  // succeed only once, although the wait evaluates its condition repeatedly
        const auto taken = [&] {
            take_over = hand_over_order(xid, Action::claim, "ana", "Ben is at lunch");  // a rejection is the permanent result of its key
            return live.client().order(take_over).ok();
        };
        QVERIFY(!taken());  // Ben has only just claimed it, and concurrent claims must not both succeed
        QTRY_VERIFY_WITH_TIMEOUT(done || (done = taken()), 10'000);
        QVERIFY(live.client().order(take_over).ok());
        QCOMPARE(owner(), std::string("ana"));
        const auto too_late = order(events::OrderKind::release_claim, "ben");
        QVERIFY2(too_late.error().message.starts_with("only ana, who claimed it"), too_late.error().message.c_str());

        client::OrderQuestion all;
        const auto audit = live.client().orders(all);
        QVERIFY(audit.ok());
        std::vector<std::string> reported;
        std::string taken_from;
        int refused = 0;
        for (const auto& one : audit->orders)
            if (one.action.starts_with("refused: "))
                ++refused;
            else if (one.action != "pay" && one.action != "open accounts") {
                reported.push_back(one.actor + " " + one.action + " " + one.facts.comment);
                if (reported.size() == 1) taken_from = one.facts.previous_owner;
            }
        QCOMPARE(reported,
                 (std::vector<std::string>{"ana claim Ben is at lunch", "ben claim ", "ana release claim my shift ends", "ana claim "}));
        QCOMPARE(taken_from, std::string("ben"));
        QVERIFY2(refused >= 3, qPrintable(QString::number(refused)));  // Ben's two releases and her first claim
        const auto shown = live.client().show(xid);
        QCOMPARE(shown.value()->order->actor, std::string("ana"));
    }
};

INDOUBT_TEST(HandedOverTest);
#include "handed_over_test.moc"
