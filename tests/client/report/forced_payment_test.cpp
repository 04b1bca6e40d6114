// SPDX-License-Identifier: GPL-3.0-or-later
// The report of a payment with a forced branch shows when, by whom and why it was forced, even after the damage is repaired.
#include "client/report/payment.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "support/typed_note.h"

using namespace indoubt;

class ForcedPaymentTest : public QObject {
    Q_OBJECT

    // Decided COMMIT, and forced to ROLLBACK at B before B received the decision.
    view::Transaction m_payment;
    report::KnownPayment m_known;

    // The time and text of each step at B.
    QStringList steps() const {
        QStringList said;
        for (const auto& table : report::of_payment(m_known, m_payment, report::Reader{900}).tables)
            for (const auto& row : table.rows)
                if (table.title == "Events" && row[1] == "B")
                    said << QString::fromStdString(row[0].substr(row[0].size() - 3) + " " + row[2]);
        return said;
    }

  private slots:
    void init() {
        m_payment = {};
        m_payment.xid = {base::NodeId::of("T"), 1, 1};
        m_payment.payment = tests::transfer("INV-1", "A", "A-1", "B", "B-1", 100);
        m_payment.begun_hlc = 100'000'000;
        m_payment.decision = events::Outcome::commit;
        m_payment.state = view::PaymentState::committed;
        m_payment.damage = true;
        view::Branch branch;
        branch.node = base::NodeId::of("B");
        branch.heuristic = events::Heuristic::rollback;
        branch.phase = view::BranchPhase::aborted;
        branch.damage = true;
        branch.decided_hlc = 200'000'000;
        m_payment.branches = {branch};
        view::GivenOrder order;
        order.node = branch.node;
        order.hlc = branch.decided_hlc;
        order.action = base::term(events::word(events::OrderKind::force_rollback));
        order.actor = "ana";
        order.reason = "the shop waits";
        m_known.orders.orders = {order};
    }

    void the_forced_step_shows_the_operator_and_the_reason() {
        QCOMPARE(steps(), QStringList{QStringLiteral("200 ROLLBACK forced by ana: the shop waits")});
    }

    // The step must cite the record of the outcome, as the evidence does, and not that of the preceding operator action.
    void the_forced_step_cites_the_same_record_as_the_evidence() {
        m_payment.branches.front().decided_lsn = 101;
        m_known.orders.orders.front().lsn = 100;
        QStringList records;
        for (const auto& table : report::of_payment(m_known, m_payment, report::Reader{900}).tables)
            for (const auto& row : table.rows)
                if (table.title == "Events" && row[1] == "B") records << QString::fromStdString(row[3]);
        QCOMPARE(records, QStringList{QStringLiteral("101")});
    }

    // The time of the repair must not replace the time of the forced outcome.
    void repaired_damage_shows_both_steps() {
        auto by = std::make_shared<events::OperatorNote>();
        by->actor = "ben";
        by->reason = "the bank has booked it";
        view::Branch& branch = m_payment.branches.front();
        branch.phase = view::BranchPhase::committed;
        branch.decided_hlc = 500'000'000;
        branch.closed_by = by;
        QCOMPARE(steps(), (QStringList{QStringLiteral("200 ROLLBACK forced by ana: the shop waits"),
                                       QStringLiteral("500 compensated by ben: the bank has booked it")}));
    }

    // "Nothing is left to do" must not appear above the repair step.
    void open_damage_is_not_reported_as_resolved() {
        m_payment.decided_at = m_payment.xid.coordinator;
        m_payment.decision_durable = true;
        QStringList facts;
        for (const auto& fact : report::of_payment(m_known, m_payment, report::Reader{900}).facts)
            facts << QString::fromStdString(fact.name + ": " + fact.text);
        QVERIFY2(facts.contains(QStringLiteral("heuristic damage: the decision is COMMIT, but the opposite was forced at B")),
                 qPrintable(facts.join(u'\n')));
        QVERIFY(!facts.join(u'\n').contains(QStringLiteral("no action is needed")));
    }

    void requester_and_approver_are_both_named() {
        m_known.orders.orders.front().reason = "approved by cem:\u00a0the shop waits";
        tests::add_facts(m_known.orders.orders.front());
        QCOMPARE(steps(), QStringList{QStringLiteral("200 ROLLBACK forced by ana and cem: the shop waits")});
    }
};

INDOUBT_TEST(ForcedPaymentTest);
#include "forced_payment_test.moc"
