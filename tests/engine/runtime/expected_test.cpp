// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/expected.h"

#include "support/test_main.h"

using namespace indoubt;

class ExpectedTest : public QObject {
    Q_OBJECT

  private slots:
    void a_recorded_loss_does_not_hide_a_second_one() {
        const auto coordinator = base::NodeId::of("T");
        for (const auto node : {coordinator, base::NodeId::of("B")}) {
            runtime::Expected expected;
            const auto rely_on = [&](const base::Xid& xid, std::uint64_t lsn) {
                events::Record commit;
                commit.kind = events::RecordKind::decision;
                commit.outcome = events::Outcome::commit;
                commit.xid = xid;
                commit.node = node;
                commit.proof_lsn = lsn;
                expected.hear(base::NodeId::of("A"), commit);
            };
            events::Agreement newest;
            rely_on(newest.entries.emplace_back().xid = {coordinator, 1, 7}, 500);
            events::Record lost;
            lost.spans = {{1, 1}};
            lost.agreement = std::make_shared<const events::Agreement>(newest);
            events::Losses known;
            QVERIFY(!expected.lacking(node, 30, 2, known).empty());
            known.add(std::make_shared<const events::Record>(lost));
            QVERIFY(expected.lacking(node, 30, 2, known).empty());

            rely_on({coordinator, node == coordinator ? 2U : 1U, 8}, 40);
            QVERIFY(expected.lacking(node, 40, 2, known).empty());
            QVERIFY(expected.lacking(node, 30, 2, known).english().ends_with("record 40"));
        }
    }
};

INDOUBT_TEST(ExpectedTest);
#include "expected_test.moc"
