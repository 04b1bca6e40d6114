// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// A coordinator has lost its log before delivering its decision, and operators have forced the branches to opposite outcomes. No log has
// the decision, so an operator chooses it, and the branches with the other outcome compensate.
#include <algorithm>

#include "cluster/node_files.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using client::Action;

class ForcedApartTest : public QObject {
    Q_OBJECT

    tests::LiveCluster m_live;
    int m_orders = 0;

    std::string order(const base::Xid& xid, Action action, const char* branch) {
        client::OrderRequest order;
        order.xid = xid;
        order.action = action;
        order.branch = NodeId::of(branch);
        order.actor = "Ana";
        order.reason = "the customer was told so";
        order.idempotency_key = "order-" + std::to_string(++m_orders);
        const auto reply = m_live.client().order(order);
        return reply ? "" : reply.error().message;
    }
    std::int64_t total() {
        return m_live.posted(tests::mara_account) + m_live.posted(tests::shop_account) + m_live.posted(tests::fees_account);
    }

  private slots:
    void an_operator_chooses_the_outcome_and_the_sums_agree_again_data() {
        QTest::addColumn<bool>("commits");
        QTest::newRow("COMMIT") << true;
        QTest::newRow("ROLLBACK") << false;
    }
    void an_operator_chooses_the_outcome_and_the_sums_agree_again() {
        QFETCH(bool, commits);
        m_live.stop();
        std::filesystem::remove_all(m_live.path());
        QVERIFY(m_live.start().ok());
        const std::int64_t before = total();
        QVERIFY(m_live.client().add_fault("crash before force COMMIT at T", "Ana").ok());
        (void)m_live.client().submit(tests::story_payment("APART"), std::nullopt, client::Wait::decided);
        const auto found = m_live.client().resolve_reference("APART");
        QVERIFY(found.ok());
        const base::Xid xid = *found;
        QVERIFY(m_live.until(xid, [](const view::Transaction& t) {
            return std::all_of(t.branches.begin(), t.branches.end(),
                               [](const auto& branch) { return branch.phase == view::BranchPhase::prepared; });
        }));
        m_live.stop();
        tests::remove_node_files(m_live.path(), "T");
        QVERIFY(m_live.start().ok());
        QVERIFY(m_live.until(
            xid, [](const view::Transaction& t) { return t.orphaned; }, 30'000));

        for (const char* branch : {"A", "C"}) QCOMPARE(order(xid, Action::force_commit, branch), std::string());
        QCOMPARE(order(xid, Action::force_rollback, "B"), std::string());
        QVERIFY(m_live.until(
            xid, [](const view::Transaction& t) { return !t.open(); }, 30'000));
        QCOMPARE(total(), before - 11940);
        QVERIFY(!order(xid, Action::force_rollback, "B").empty());  // B has already rolled back

        const std::vector<const char*> wrong = commits ? std::vector<const char*>{"B"} : std::vector<const char*>{"A", "C"};
        for (const char* branch : wrong) {
            // The second branch may have learned the outcome from the first by now. The action is then rejected.
            (void)order(xid, commits ? Action::force_commit : Action::force_rollback, branch);
            QVERIFY(m_live.until(
                xid, [&](const view::Transaction& t) { return t.branch(NodeId::of(branch))->damage; }, 30'000));
            QCOMPARE(order(xid, Action::compensate, branch), std::string());
        }
        QCOMPARE(total(), before);
        QCOMPARE(m_live.posted(tests::mara_account), commits ? 236000 : 248000);
    }
};

INDOUBT_TEST(ForcedApartTest);
#include "forced_apart_test.moc"
