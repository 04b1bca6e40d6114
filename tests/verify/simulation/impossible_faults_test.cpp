// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation
// A fault is only said to be impossible if no simulated run produces its message or its forced write.
#include "engine/runtime/impossible_faults.h"

#include <set>

#include "support/test_main.h"
#include "verify/simulation/family_batch.h"
#include "verify/simulation/shape.h"

using namespace indoubt;

class ImpossibleFaultsTest : public QObject {
    Q_OBJECT

    // The rules that would have fired in this trace.
    static std::set<std::string> possible_rules(const std::vector<events::Event>& trace) {
        std::set<std::string> rules;
        for (const events::Event& event : trace) {
            if (event.kind == events::EventKind::append && event.durable)
                rules.insert("crash after force " + events::word(*event.record()) + " at " + event.node.name());
            if (event.kind != events::EventKind::send) continue;
            const std::string message(events::word(event.message()->kind));
            rules.insert("crash after send " + message + " at " + event.node.name());
            rules.insert("crash before receive " + message + " at " + event.peer.name());
            rules.insert("drop " + message + " from " + event.node.name() + " to " + event.peer.name());
        }
        return rules;
    }

  private slots:
    void the_reason_names_what_never_happens_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<QString>("rule");
        QTest::addColumn<QString>("reason");
        const auto row = [](const char* protocol, const char* rule, const char* reason) {
            QTest::addRow("%s: %s", protocol, rule) << protocol << rule << reason;
        };
        row("paxos-commit", "crash after force COMMIT at T", "paxos-commit never forces COMMIT at T");
        row("raft-2pc", "crash before force commit at T", "raft-2pc never forces COMMIT at T");
        row("2pc-pa", "crash after force ABORT at T", "2pc-pa never forces ABORT at T");
        row("2pc-pa", "crash after force PREPARED at T", "2pc-pa never forces PREPARED at T");
        row("2pc-pa", "crash after send PRE-COMMIT 1 of 3 at T", "2pc-pa has no PRE-COMMIT message");
        row("2pc-pa", "crash before send PREPARE at A", "2pc-pa never sends PREPARE from A");
        row("2pc-pa", "crash before receive YES at A", "2pc-pa never sends YES to A");
        row("3pc", "drop COMMIT from T to T", "3pc never sends COMMIT from T to T");
        row("2pc", "crash after force ABORT at T", "");
        row("2pc-pa", "crash after force COMMIT at T", "");
        row("2pc-pa", "partition A from T,B", "");
        row("2pc-pa", "drop YES from Z", "");
        row("2pc-pa", "explode T", "");
    }
    void the_reason_names_what_never_happens() {
        QFETCH(QString, protocol);
        QFETCH(QString, rule);
        QFETCH(QString, reason);
        const auto shape = simulation::make_shape({{protocol.toStdString(), false}});
        QCOMPARE(runtime::why_never_fires(rule.toStdString(), shape).english(), reason.toStdString());
    }

    void nothing_that_happens_is_called_impossible_data() { tests::family_rows(true); }
    void nothing_that_happens_is_called_impossible() {
        QFETCH(QByteArray, protocol);
        std::set<std::string> seen, wrong;
        for (std::uint64_t seed = 1; seed <= 60; ++seed) {
            simulation::SeedOptions options;
            options.protocol = protocol.toStdString();
            options.lost_disks = seed % 4 == 0 ? static_cast<int>(1 + seed / 4 % 2) : 0;
            options.at_end = [&](simulation::World& world) {
                const runtime::Core* core = world.core(world.coordinator());
                if (!core) return;
                for (const std::string& rule : possible_rules(world.trace())) {
                    seen.insert(rule);
                    if (!runtime::why_never_fires(rule, *core->config().shape).empty()) wrong.insert(rule);
                }
            };
            (void)simulation::run_seed(seed, options);
        }
        QVERIFY(seen.size() > 50);
        QVERIFY2(wrong.empty(), wrong.empty() ? "" : wrong.begin()->c_str());
    }
};
INDOUBT_TEST(ImpossibleFaultsTest);
#include "impossible_faults_test.moc"
