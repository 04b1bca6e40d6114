// SPDX-License-Identifier: GPL-3.0-or-later
// What is safe depends on the protocol: a coordinator that came back with nothing has aborted only where nobody else can decide.
#include <QtTest>

#include "console/support/protocol_case.h"
#include "places/desk/advice_words.h"
#include "feed/text/customer_words.h"
#include "view/advice/evidence.h"
#include "support/test_main.h"
#include "view/fold/view.h"

namespace indoubt::tests {

using commit::Verdict;
using advice::advise;
using console::feed::customerWords;

namespace {

std::string scenario(const std::string& head, const std::string& steps) {
    return head + R"(
        participants { node: "A" accounts { account: "mara" currency: "EUR" balance: "2480.00" } }
        participants { node: "B" accounts { account: "shop" currency: "EUR" balance: "310.75" } }
        steps { at_ms: 400 pay { reference: "INV-2042" currency: "EUR"
            legs { kind: "debit" node: "A" account: "mara" amount: "120.00" } legs { kind: "credit" node: "B" account: "shop" amount: "120.00" } } }
    )" + steps;
}

view::View folded(const std::vector<events::Event>& events) {
    view::View view;
    for (const auto& event : events) view.fold(event);
    return view;
}

}  // namespace

class DeskProtocolsTest : public QObject {
    Q_OBJECT
  private slots:
    void a_restarted_coordinator_without_a_record_proves_an_abort_only_where_it_decides_alone_data() {
        QTest::addColumn<QString>("head");
        QTest::addColumn<QString>("steps");
        QTest::addColumn<bool>("safe");
        QTest::addColumn<bool>("commits");
        // Its entry is on T's disk and at no other manager, for those are suspended: T's next life makes it the decision.
        QTest::newRow("raft-2pc") << R"(protocol: "raft-2pc" faults: 1)"
                                  << R"(steps { at_ms: 390 crash: "T3" } steps { at_ms: 395 pause: "T2" } steps { at_ms: 500 crash: "T" } steps { at_ms: 600 restart: "T" } steps { at_ms: 4000 resume: "T2" })"
                                  << false << true;
        // The votes are at T2, which takes over once a branch asks it.
        QTest::newRow("paxos-commit") << R"(protocol: "paxos-commit" faults: 1)"
                                      << R"(steps { at_ms: 5 fault: "crash after receive YES at T" } steps { at_ms: 390 crash: "T3" } steps { at_ms: 600 restart: "T" })" << false << true;
        // Alone, and without a COMMIT on disk: it has aborted, though the branches have not heard of it.
        QTest::newRow("2pc-pa") << R"(protocol: "2pc-pa")"
                                << R"(steps { at_ms: 5 fault: "crash before force COMMIT at T" } steps { at_ms: 5 fault: "drop ABORT from T to A" } steps { at_ms: 5 fault: "drop ABORT from T to B" }
                                      steps { at_ms: 600 restart: "T" })" << true << false;
    }
    void a_restarted_coordinator_without_a_record_proves_an_abort_only_where_it_decides_alone() {
        QFETCH(QString, head);
        QFETCH(QString, steps);
        QFETCH(bool, safe);
        QFETCH(bool, commits);
        const ProtocolCase made = protocol_case(scenario(head.toStdString(), steps.toStdString()), 300);  // T is up again
        view::View view = folded(made.until);
        auto payment = view.find(made.xid);
        QVERIFY(payment);
        QVERIFY(view.node(made.xid.coordinator)->incarnation > made.xid.incarnation);
        QCOMPARE(int(std::count_if(payment->branches.begin(), payment->branches.end(), [](const auto& b) { return b.in_doubt(); })), 2);
        QCOMPARE(advise(view, *payment).verdict == Verdict::safe_to_roll_back, safe);
        // Its bank has not heard of it: whatever is safe, the amount is on hold.
        const QString words = customerWords(view, *payment);
        QVERIFY2(!words.contains(QStringLiteral("you may pay again")), qPrintable(words));
        QVERIFY2(words.contains(QStringLiteral("reserved")), qPrintable(words));
        for (const auto& event : made.later) view.fold(event);
        payment = view.find(made.xid);
        QCOMPARE(payment->state, commits ? view::PaymentState::committed : view::PaymentState::aborted);
        QCOMPARE(customerWords(view, *payment), commits ? QStringLiteral("Your payment was successful.") : QStringLiteral("Your payment was not carried out. You may pay again."));
    }
    // In a three-phase termination the first question is told as one, and each election asks again.
    void every_question_to_a_coordinator_that_is_away_is_counted_data() {
        QTest::addColumn<QString>("protocol");
        for (const char* protocol : {"2pc-pa", "3pc-quorum", "3pc-e3pc"}) QTest::newRow(protocol) << QString::fromLatin1(protocol);
    }
    void every_question_to_a_coordinator_that_is_away_is_counted() {
        QFETCH(QString, protocol);
        const std::string head = "protocol: \"" + protocol.toStdString() + "\"";
        const ProtocolCase made = protocol_case(scenario(head, R"(steps { at_ms: 5 fault: "crash after receive YES at T" } steps { at_ms: 500 crash: "B" } steps { at_ms: 20000 restart: "B" })"), 15'000);
        const view::View view = folded(made.until);
        const auto payment = view.find(made.xid);
        const auto a = base::NodeId::of("A");
        QVERIFY(payment && payment->branch(a) && payment->branch(a)->in_doubt());
        const auto asked = std::count_if(made.until.begin(), made.until.end(), [&](const events::Event& event) {
            return event.kind == events::EventKind::send && event.node == a && event.peer == made.xid.coordinator && event.message()->kind == events::MessageKind::inquiry;
        });
        QVERIFY(asked > 2);
        QCOMPARE(std::int64_t{payment->branch(a)->asks}, std::int64_t{asked});
        const auto steps = console::desk::nextSteps(view, *payment, view.last_hlc(), console::feed::Session());
        QVERIFY2(std::any_of(steps.begin(), steps.end(), [&](const auto& step) { return step.first.startsWith(QStringLiteral("asked %1 times").arg(asked)); }), qPrintable(steps.value(1).first));
    }
    // T never hears that T2 has the votes too, and goes down: nobody knows of a decision, and yet there is only one.
    void what_enough_acceptors_hold_is_safe_though_none_of_them_knows_it() {
        const ProtocolCase made = protocol_case(scenario(R"(protocol: "paxos-commit" faults: 1)", R"(
            steps { at_ms: 5 fault: "drop 2B from T2 to T" } steps { at_ms: 390 crash: "T3" } steps { at_ms: 500 crash: "T" } steps { at_ms: 4000 restart: "T3" })"), 600);
        view::View view = folded(made.until);
        auto payment = view.find(made.xid);
        QVERIFY(payment && payment->decision == events::Outcome::none);
        const auto advice = advise(view, *payment);
        QCOMPARE(advice.verdict, Verdict::safe_to_commit);
        QCOMPARE(advice.ground, commit::Ground::quorum_chose);
        QCOMPARE(advice.rests_on, (std::vector{base::NodeId::of("T"), base::NodeId::of("T2")}));
        for (const auto& event : made.later) view.fold(event);
        payment = view.find(made.xid);
        QCOMPARE(payment->state, view::PaymentState::committed);
        QVERIFY(payment->accepted.empty() || !payment->ended);
    }
};

}  // namespace indoubt::tests
using indoubt::tests::DeskProtocolsTest;
INDOUBT_TEST(DeskProtocolsTest);
#include "desk_protocols_test.moc"
