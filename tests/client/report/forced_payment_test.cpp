// SPDX-License-Identifier: GPL-3.0-or-later
// The report of a payment of which a branch was forced: when, by whom and why, also when that has been made good since.
#include "client/report/payment.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "support/typed_note.h"

using namespace indoubt;

class ForcedPaymentTest : public QObject {
    Q_OBJECT

    // Decided COMMIT, and forced to ROLLBACK at B before it had heard so.
    view::Transaction m_payment;
    report::KnownPayment m_known;

    // Time and words of each step at B.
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

    void who_forced_it_and_why_stands_where_it_happened() {
        QCOMPARE(steps(), QStringList{QStringLiteral("200 ROLLBACK forced by ana: the shop waits")});
    }

    // It named the order before it, and the evidence the outcome.
    void its_record_is_the_one_of_the_evidence() {
        m_payment.branches.front().decided_lsn = 101;
        m_known.orders.orders.front().lsn = 100;
        QStringList records;
        for (const auto& table : report::of_payment(m_known, m_payment, report::Reader{900}).tables)
            for (const auto& row : table.rows)
                if (table.title == "Events" && row[1] == "B") records << QString::fromStdString(row[3]);
        QCOMPARE(records, QStringList{QStringLiteral("101")});
    }

    // The time of the correction stood in place of it.
    void what_was_made_good_has_both_steps() {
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

    // "Nothing is left to do" stood above the step that puts it right.
    void open_damage_is_not_called_settled() {
        m_payment.decided_at = m_payment.xid.coordinator;
        m_payment.decision_durable = true;
        QStringList facts;
        for (const auto& fact : report::of_payment(m_known, m_payment, report::Reader{900}).facts)
            facts << QString::fromStdString(fact.name + ": " + fact.text);
        QVERIFY2(facts.contains(QStringLiteral("heuristic damage: the decision is COMMIT, but the opposite was forced at B")),
                 qPrintable(facts.join(u'\n')));
        QVERIFY(!facts.join(u'\n').contains(QStringLiteral("no action is needed")));
    }

    void two_people_are_both_named() {
        m_known.orders.orders.front().reason = "approved by cem:\u00a0the shop waits";
        tests::add_facts(m_known.orders.orders.front());
        QCOMPARE(steps(), QStringList{QStringLiteral("200 ROLLBACK forced by ana and cem: the shop waits")});
    }
};

INDOUBT_TEST(ForcedPaymentTest);
#include "forced_payment_test.moc"
