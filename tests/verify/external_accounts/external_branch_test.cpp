// SPDX-License-Identifier: GPL-3.0-or-later
// What clients and operators are answered when a branch has external accounts.
#include "support/test_main.h"
#include "verify/simulation/seed_payments.h"
#include "verify/simulation/world.h"

using namespace indoubt;

namespace {

using commit::OrderKind;
using events::Outcome;
using events::RecordKind;

const auto ledger_bank = base::NodeId::of("A"), external_bank = base::NodeId::of("B");

struct ExternalWorld : simulation::World {
    static simulation::WorldSetup setup() {
        simulation::WorldSetup setup;
        setup.participants = {ledger_bank, external_bank};
        setup.external_accounts = {external_bank};
        return setup;
    }
    ExternalWorld() : World(setup()) {
        for (const auto node : nodes()) start(node);
        open_accounts(ledger_bank, simulation::seed_accounts(ledger_bank));
        pass(100);
    }
    void pass(std::int64_t milliseconds) { run_until(now_ns() + milliseconds * simulation::ms); }
    void pay(const char* protocol = "2pc-pa") {
        events::Payment payment;
        payment.idempotency_key = "key";
        payment.amount = {100, base::Currency::of("EUR")};
        payment.legs = {{ledger_bank, events::LegKind::debit, "A-EUR-1", payment.amount},
                        {external_bank, events::LegKind::credit, "bob", payment.amount}};
        submit(std::make_shared<const events::Payment>(payment), {{protocol}}, [this](const auto& answer) { last = answer; });
    }
    void prepare() {
        pay();
        while (!logged(RecordKind::prepared) && scheduler().step(1000 * simulation::ms)) {
        }
        xid = logged(RecordKind::prepared)->xid;
    }
    void leave_in_doubt() {
        prepare();
        crash(coordinator(), {});
        pass(100);
    }
    base::ErrorCode act(OrderKind kind) {
        last.code = base::ErrorCode::data_loss;
        order(external_bank, {0, xid, kind, nullptr, 0, {}}, [this](const auto& answer) { last = answer; });
        pass(500);
        return last.code;
    }
    const events::Record* logged(RecordKind kind) const {
        for (const auto& event : trace())
            if (event.node == external_bank && event.record() && event.record()->kind == kind) return event.record();
        return nullptr;
    }
    simulation::SimulatedAccounts& service() { return *accounts(external_bank); }

    base::Xid xid;
    runtime::OutAnswer last;
};

}  // namespace

class ExternalBranchTest : public QObject {
    Q_OBJECT

  private slots:
    void a_payment_is_applied_only_after_it_is_booked() {
        ExternalWorld world;
        world.prepare();
        world.service().down = true;
        world.pass(20'000);
        QVERIFY(world.last.outcome == Outcome::commit && !world.last.applied);
        QCOMPARE(world.act(OrderKind::force_rollback), base::ErrorCode::failed_precondition);
        world.service().down = false;
        world.pass(2000);
        QVERIFY(world.last.applied && world.service().model().committed.contains(world.xid));
    }

    void a_known_outage_aborts_payments_without_a_timeout() {
        ExternalWorld world;
        world.service().down = true;
        world.recover_accounts();
        world.pass(500);
        world.pay();
        world.pass(100);
        QCOMPARE(world.last.refusal, events::Refusal::accounts_error);
        world.service().down = false;
        world.pass(2000);
        world.pay();
        world.pass(100);
        QCOMPARE(world.last.outcome, Outcome::commit);
    }

    void a_forced_outcome_is_confirmed_only_after_it_is_booked() {
        ExternalWorld working, failing;
        working.leave_in_doubt();
        QCOMPARE(working.act(OrderKind::force_commit), base::ErrorCode::ok);
        QVERIFY(working.service().model().committed.contains(working.xid));

        failing.leave_in_doubt();
        failing.service().down = true;
        QCOMPARE(failing.act(OrderKind::force_commit), base::ErrorCode::unavailable);
        QVERIFY(!failing.logged(RecordKind::heuristic));
        failing.service().down = false;
        failing.pass(2000);
        QVERIFY(failing.logged(RecordKind::heuristic) && !events::ended_externally(*failing.logged(RecordKind::heuristic)));
    }

    void forcing_a_branch_that_ended_otherwise_logs_the_real_outcome() {
        ExternalWorld world;
        world.leave_in_doubt();
        world.service().end_by_hand(world.xid, Outcome::abort);
        QCOMPARE(world.act(OrderKind::force_commit), base::ErrorCode::failed_precondition);
        QCOMPARE(world.logged(RecordKind::heuristic)->outcome, Outcome::abort);
    }

    void a_commit_by_hand_is_heuristic_and_then_damage() {
        ExternalWorld world;
        world.leave_in_doubt();
        world.service().end_by_hand(world.xid, Outcome::commit);
        world.recover_accounts();
        world.pass(100);
        QVERIFY(world.logged(RecordKind::heuristic) && events::ended_externally(*world.logged(RecordKind::heuristic)));
        QVERIFY(!world.logged(RecordKind::damage));
        world.start(world.coordinator());
        world.pass(10'000);
        QVERIFY(world.logged(RecordKind::damage));
        world.service().down = true;
        QCOMPARE(world.act(OrderKind::compensate), base::ErrorCode::unavailable);
        QCOMPARE(world.service().model().outcome(world.xid), Outcome::commit);
        world.service().down = false;
        QCOMPARE(world.act(OrderKind::compensate), base::ErrorCode::ok);
        QCOMPARE(world.service().model().outcome(world.xid), Outcome::abort);
        QCOMPARE(world.act(OrderKind::compensate), base::ErrorCode::failed_precondition);
    }

    // An empty database says that the branch has aborted. The right one, which is connected later, still has it prepared.
    void a_branch_that_reappears_after_a_heuristic_outcome_is_reported_once_and_left_alone() {
        ExternalWorld world;
        world.prepare();
        world.service().end_by_hand(world.xid, Outcome::abort);
        world.pass(100);
        QVERIFY(world.logged(RecordKind::damage));
        auto to_node = std::exchange(world.service().answered, [](const ports::AccountsAnswer&) {});
        world.service().call({ports::AccountsMethod::prepare, world.xid});
        world.service().answered = std::move(to_node);
        for (int round = 0; round < 4; ++round) {
            if (round == 2) QCOMPARE(world.act(OrderKind::forget), base::ErrorCode::ok);
            world.recover_accounts();
            world.pass(100);
            QVERIFY(world.service().model().prepared.contains(world.xid));
        }
        const auto reports = [](const events::Event& event) {
            return event.note() && event.note()->text.english().find("is left prepared") != std::string::npos;
        };
        QCOMPARE(std::ranges::count_if(world.trace(), reports), 1);
    }

    void unsuitable_protocols_are_rejected() {
        for (const char* protocol : {"2pc-pc", "3pc-quorum", "3pc-e3pc"}) {
            ExternalWorld world;
            world.pay(protocol);
            world.pass(100);
            QVERIFY(world.last.text.english().find("cannot be used with the external accounts of B") != std::string::npos);
            QVERIFY(world.service().history().empty());
        }
    }
};

INDOUBT_TEST(ExternalBranchTest);
#include "external_branch_test.moc"
