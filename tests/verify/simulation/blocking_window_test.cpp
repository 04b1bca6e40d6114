// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation
// When two-phase commit blocks: a branch whose coordinator is gone stands still exactly if its YES is on disk and the decision has not
// reached it. Its coordinator dies at every point of a payment, and comes back only after an hour.
#include "verify/simulation/scenario.h"
#include "support/test_main.h"

using namespace indoubt;
using events::EventKind;
using events::MessageKind;
using events::RecordKind;

namespace {

struct Branch {
    std::string node;
    bool promised = false, told = false;  // PREPARED durable; heard COMMIT or ABORT
    bool blocked = false, holds = false;  // after an hour: what the cluster says, and its customer's money
    bool in_window() const { return promised && !told; }
};

// A and B pay C. `steps` happen to them; after an hour everybody is looked at.
std::vector<Branch> after_an_hour(const std::string& protocol, const std::string& steps) {
    const auto result = simulation::run_scenario("protocol: \"" + protocol + R"("
        participants { node: "A" accounts { account: "mara" currency: "EUR" balance: "500.00" } }
        participants { node: "B" accounts { account: "noor" currency: "EUR" balance: "500.00" } }
        participants { node: "C" accounts { account: "shop" currency: "EUR" } }
        steps { at_ms: 10 pay { reference: "INV-1" currency: "EUR"
            legs { kind: "debit" node: "A" account: "mara" amount: "60.00" } legs { kind: "debit" node: "B" account: "noor" amount: "60.00" }
            legs { kind: "credit" node: "C" account: "shop" amount: "120.00" } } }
        expect { reference: "INV-1" node: "A" account: "mara" on_hold: "60.00" }
        expect { reference: "INV-1" node: "B" account: "noor" on_hold: "60.00" }
        stop_at_ms: 3600000 )" + steps, "the blocking window");
    std::vector<Branch> branches;
    if (!result) {
        qWarning("%s", result.error().message.c_str());
        return branches;
    }
    for (const std::string node : {"A", "B", "C"}) {
        Branch branch;
        branch.node = node;
        for (const auto& event : result->trace) {
            if (event.node.name() != node) continue;
            const bool outcome = event.kind == EventKind::receive && (event.message()->kind == MessageKind::commit || event.message()->kind == MessageKind::abort);
            branch.promised = branch.promised || (event.kind == EventKind::durable && event.record()->kind == RecordKind::prepared);
            branch.told = branch.told || outcome;
        }
        for (const auto& transaction : result->transactions)
            for (const auto& there : transaction.nodes) branch.blocked = branch.blocked || (there.node.name() == node && there.blocked);
        if (node != "C") branch.holds = result->expectations[node == "A" ? 0 : 1].holds;
        branches.push_back(std::move(branch));
    }
    return branches;
}

std::string fault(const std::string& rule) { return "steps { at_ms: 0 fault: \"" + rule + "\" }\n"; }
std::string restart(const std::string& node, int at_ms) { return "steps { at_ms: " + std::to_string(at_ms) + " restart: \"" + node + "\" }\n"; }

// Every point at which the coordinator of an undisturbed payment can die.
std::vector<std::string> points(const std::string& protocol) {
    std::vector<std::string> list;
    for (const std::string side : {"before ", "after "}) {
        for (const std::string message : {"PREPARE", "COMMIT"})
            for (int i = 1; i <= 3; ++i) list.push_back(side + "send " + message + " " + std::to_string(i) + " of 3");
        list.push_back(side + "receive YES");
        list.push_back(side + "force COMMIT");
        if (protocol == "2pc-pc") list.push_back(side + "force BEGIN");
        else list.push_back(side + "receive ACK");
    }
    return list;
}

}  // namespace

class BlockingWindowTest : public QObject {
    Q_OBJECT

  private slots:
    void a_branch_is_blocked_exactly_from_its_durable_yes_until_the_decision_reaches_it_data() {
        QTest::addColumn<QString>("protocol");
        for (const char* protocol : {"2pc", "2pc-pa", "2pc-pc"}) QTest::newRow(protocol) << protocol;
    }
    void a_branch_is_blocked_exactly_from_its_durable_yes_until_the_decision_reaches_it() {
        QFETCH(QString, protocol);
        int before = 0, within = 0, behind = 0;
        for (const std::string& point : points(protocol.toStdString())) {
            const auto branches = after_an_hour(protocol.toStdString(), fault("crash " + point + " at T"));
            QCOMPARE(branches.size(), std::size_t(3));
            for (const Branch& branch : branches) {
                const std::string where = "T crashes " + point + ": " + branch.node;
                QVERIFY2(branch.blocked == branch.in_window(), (where + (branch.blocked ? " is blocked and must not be" : " is not blocked")).c_str());
                if (branch.node != "C") QVERIFY2(branch.holds == branch.in_window(), (where + (branch.holds ? " keeps the money on hold" : " has let the money go")).c_str());
                before += branch.promised ? 0 : 1;
                within += branch.in_window() ? 1 : 0;
                behind += branch.told ? 1 : 0;
            }
        }
        qInfo("%s: T's crash found a branch %d times before its YES, %d times in the window, %d times after the decision", qPrintable(protocol), before, within, behind);
        QVERIFY(before > 0 && within > 0 && behind > 0);
    }

    // Where it begins: B dies too, right before and right after its YES is on disk, and comes back without its coordinator.
    void the_window_begins_with_the_forced_record() {
        for (const bool durable : {false, true}) {
            const auto branches = after_an_hour("2pc-pa", fault("crash after send PREPARE 3 of 3 at T") + fault(std::string("crash ") + (durable ? "after" : "before") + " force PREPARED at B") + restart("B", 3000));
            QCOMPARE(branches.size(), std::size_t(3));
            QCOMPARE(branches[1].promised, durable);
            QCOMPARE(branches[1].blocked, durable);
            QCOMPARE(branches[1].holds, durable);
        }
    }

    // Where it ends, whenever that is: with the coordinator's word.
    void it_ends_when_the_coordinator_is_back() {
        for (const char* point : {"before force COMMIT", "after force COMMIT"}) {
            const auto branches = after_an_hour("2pc-pa", fault(std::string("crash ") + point + " at T") + restart("T", 3500000));
            QCOMPARE(branches.size(), std::size_t(3));
            for (const Branch& branch : branches) QVERIFY(branch.promised && branch.told && !branch.blocked && !branch.holds);
        }
    }
};
INDOUBT_TEST(BlockingWindowTest);
#include "blocking_window_test.moc"
