// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/machine.h"
#include "events/compensation.h"
#include "support/test_main.h"

using namespace indoubt::commit;
using indoubt::base::Currency;
using indoubt::events::EventKind;
using indoubt::events::LegKind;
using indoubt::events::MessageKind;

namespace {

const NodeId A = NodeId::of("A"), B = NodeId::of("B"), C = NodeId::of("C"), T = NodeId::of("T");
const Xid xid{T, 1, 1};

PaymentPtr at_a() {
    Payment payment;
    payment.legs = {{A, LegKind::debit, "eur", {12000, Currency::of("EUR")}},
                    {A, LegKind::debit, "jpy", {700, Currency::of("JPY")}},
                    {A, LegKind::credit, "other", {700, Currency::of("JPY")}}};
    return std::make_shared<const Payment>(payment);
}

MachineValue prepared() {
    MachineValue machine = find_protocol("2pc-pa").value()->make_participant({{}, A, 1, T}, xid, {});
    Message prepare;
    prepare.kind = MessageKind::prepare;
    prepare.xid = xid;
    prepare.from = T;
    prepare.to = A;
    prepare.payment = at_a();
    prepare.enrolled = {{A, true, 1}, {B, true, 1}, {C, false, 1}};
    Effects effects;
    machine->step(prepare, effects);
    machine->step(LocalVote{Vote::yes}, effects);
    return machine;
}

}  // namespace

class ParticipantTest : public QObject {
    Q_OBJECT
  private slots:
    void damage_is_told_once_per_currency_with_the_larger_side() {
        MachineValue machine = prepared();
        Effects effects;
        machine->step(Order{OrderKind::force_rollback, nullptr, 0, {}}, effects);
        effects.clear();
        Message commit;
        commit.kind = MessageKind::commit;
        commit.xid = xid;
        commit.from = T;
        machine->step(commit, effects);
        std::vector<indoubt::events::Amount> told;
        for (const Effect& effect : effects)
            if (const auto* observe = std::get_if<Observe>(&effect); observe && observe->kind == EventKind::damage) told.push_back(observe->note.amount);
        QCOMPARE(told, (std::vector<indoubt::events::Amount>{{12000, Currency::of("EUR")}, {700, Currency::of("JPY")}}));
    }
    void a_prepared_branch_takes_a_decision_only_from_who_can_know_it() {
        MachineValue machine = prepared();
        for (const OrderKind kind : {OrderKind::deliver_commit, OrderKind::deliver_abort}) {
            const auto says = [&](std::uint64_t lsn, NodeId node) {
                const auto permitted = machine->permits(Order{kind, nullptr, lsn, node});
                Effects effects;
                MachineValue copy = machine;
                if (!permitted) copy->step(Order{kind, nullptr, lsn, node}, effects);
                return permitted ? std::string() : !effects.empty() ? "it was carried out all the same" : permitted.error().message.english();
            };
            QCOMPARE(says(7, T), std::string());
            QCOMPARE(says(7, B), std::string());
            QVERIFY(says(0, T).starts_with("cannot deliver a decision without the log record that proves it"));
            QVERIFY(says(7, {}).starts_with("cannot deliver a decision without the log record that proves it"));
            QVERIFY(says(7, A).starts_with("a record at A is not valid evidence"));             // its own log cannot know
            QVERIFY(says(7, C).starts_with("a record at C is not valid evidence"));             // a reader is told of no decision
            QVERIFY(says(7, NodeId::of("D")).starts_with("a record at D is not valid evidence"));  // takes no part
        }
    }
    void only_a_branch_that_waits_takes_a_delivery() {
        MachineValue fresh = find_protocol("2pc-pa").value()->make_participant({{}, A, 1, T}, xid, {});
        MachineValue told = prepared();
        Effects effects;
        Message commit;
        commit.kind = MessageKind::commit;
        commit.xid = xid;
        commit.from = T;
        told->step(commit, effects);
        for (MachineValue* machine : {&fresh, &told}) {
            const auto refused = (*machine)->permits(Order{OrderKind::deliver_abort, nullptr, 7, T});
            QVERIFY(!refused.ok());
            QVERIFY2(refused.error().message.find("is not waiting for a response") != std::string::npos, refused.error().message.c_str());
        }
    }
    void the_record_that_a_delivery_names_stands_in_the_branchs_own() {
        MachineValue machine = prepared();
        Effects effects;
        machine->step(Order{OrderKind::deliver_commit, nullptr, 7, B}, effects);
        const Record* decision = nullptr;
        for (const Effect& effect : effects)
            if (const auto* append = std::get_if<Append>(&effect)) decision = &append->record;
        QVERIFY(decision);
        QCOMPARE(decision->proof_lsn, std::uint64_t{7});
        QVERIFY(decision->node == B);
    }
    void a_refusal_says_which_operator_asked_for_it() {
        MachineValue machine = find_protocol("2pc-pa").value()->make_participant({{}, A, 1, T}, xid, {});
        auto note = std::make_shared<indoubt::events::OperatorNote>();
        note->actor = "ana";
        Effects effects;
        machine->step(Order{OrderKind::refuse, note, 0, {}, {{A, true, 1}, {B, true, 1}}}, effects);
        std::vector<std::string> said;
        for (const Effect& effect : effects) {
            if (const auto* append = std::get_if<Append>(&effect)) said.push_back(append->record.text);
            if (const auto* sent = std::get_if<Send>(&effect)) said.push_back(sent->message.text);
        }
        QCOMPARE(said, (std::vector<std::string>{"asked to refuse by ana", "asked to refuse by ana"}));
    }
    void damage_is_made_good_by_an_order_of_its_own_and_by_no_delivery() {
        MachineValue machine = prepared();
        Effects effects;
        const auto refusal = [&](OrderKind kind, NodeId proof) {
            const auto permitted = machine->permits(Order{kind, nullptr, 7, proof});
            return permitted ? std::string() : permitted.error().message.english();
        };
        QCOMPARE(refusal(OrderKind::compensate, {}), std::string("nothing to compensate: the branch at A has no forced outcome"));
        machine->step(Order{OrderKind::force_rollback, nullptr, 0, {}}, effects);
        QVERIFY(refusal(OrderKind::compensate, {}).starts_with("A has not received the decision yet"));
        Message commit;
        commit.kind = MessageKind::commit;
        commit.xid = xid;
        commit.from = T;
        machine->step(commit, effects);
        QVERIFY(refusal(OrderKind::deliver_commit, A).ends_with("is not waiting for a response"));
        QCOMPARE(refusal(OrderKind::compensate, {}), std::string());
        effects.clear();
        machine->step(Order{OrderKind::compensate, std::make_shared<const indoubt::events::OperatorNote>(), 0, {}}, effects);
        const Record& decision = std::get<Append>(effects.at(0)).record;
        QVERIFY(decision.forced && indoubt::events::compensates(decision));
        QCOMPARE(decision.outcome, Outcome::commit);
        QCOMPARE(decision.payment->legs.size(), std::size_t{3});
        QVERIFY(std::holds_alternative<Apply>(effects.at(1)));
    }
};
INDOUBT_TEST(ParticipantTest);
#include "participant_test.moc"
