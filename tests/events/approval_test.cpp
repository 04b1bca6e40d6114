// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/approval.h"

#include "support/test_main.h"

using namespace indoubt::events;

class ApprovalTest : public QObject {
    Q_OBJECT
  private slots:
    void what_is_asked_for_is_read_back() {
        for (const auto kind : {OrderKind::force_commit, OrderKind::force_rollback})
            for (const NodeId branch : {NodeId(), NodeId::of("A")}) QVERIFY(asked_of(text(Asked{kind, branch})) == (Asked{kind, branch}));
        for (const char* other :
             {"force COMMIT", "ask to abort", "ask to force COMMIT at", "ask to force COMMIT at nowhere at all", "note", ""})
            QVERIFY(!asked_of(other));
    }
    void an_approved_order_names_both() {
        const std::string reason = text(Approved{"ben", "the customer waits"});
        QVERIFY(reason.starts_with("approved by ben"));
        QCOMPARE(approved_of(reason).by, std::string("ben"));
        QCOMPARE(approved_of(reason).why, std::string("the customer waits"));
        QCOMPARE(approved_of("the customer waits").by, std::string());
    }
    void a_refusal_is_no_order() {
        QVERIFY(is_refused({"ana", "why", "", refused_action("approve"), "", 0}));
        QVERIFY(!is_refused({"ana", "why", "", "approve", "", 0}));
    }
    void the_chain_of_older_orders_keeps_its_hashes() {
        Record before;
        before.order = std::make_shared<OperatorNote>(OperatorNote{"ana", "why", "", "abort", "key", 7});
        Record now = before;
        auto asked = std::make_shared<OperatorNote>(*before.order);
        asked->evidence = "A prepared";
        now.order = asked;
        QVERIFY(hash_value(before) != hash_value(now));
        QCOMPARE(hash_value(before), std::uint64_t{15155525548581370576u});
    }
};

INDOUBT_TEST(ApprovalTest);
#include "approval_test.moc"
