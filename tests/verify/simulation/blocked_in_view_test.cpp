// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation
// The view reads events and the simulator reads its nodes. Both must call the same branches blocked.
#include "support/test_main.h"
#include "support/transfer.h"
#include "verify/simulation/fault_plan.h"
#include "verify/simulation/labels.h"
#include "view/fold/view.h"
#include "view/store/event_store.h"
#include "view/timeline/timeline_model.h"

using namespace indoubt;

namespace {

// One payment among A, B and C, and a view that follows the trace.
class ViewedPayment {
  public:
    ViewedPayment(const events::ProtocolChoice& protocol, std::uint64_t seed) : world(setup(protocol, seed)) {
        for (const base::NodeId node : world.nodes()) world.start(node);
        pass(1000);
        for (const base::NodeId node : world.participants())
            world.open_accounts(node, {{node.name(), "", base::Currency::of("EUR"), 1000, -1}});
        pass(10);
    }

    void pass(double ms) {
        const std::int64_t until = world.now_ns() + static_cast<std::int64_t>(ms * 1e6);
        world.scheduler().at(until, [] {});
        world.run_until(until);
        for (; m_folded < world.trace().size(); ++m_folded) m_view.fold(world.trace()[m_folded]);
    }
    void pay() {
        auto payment = tests::transfer("P", "A", "A", "B", "B", 100);
        payment->legs.back().amount.minor = 90;
        payment->legs.push_back({base::NodeId::of("C"), events::LegKind::fee, "C", {10, payment->amount.currency}});
        world.submit(payment, std::nullopt, nullptr);
        for (const auto& event : world.trace())
            if (event.kind == events::EventKind::submit) m_xid = event.xid;
    }
    void add_fault(const std::string& rule) { announce({true, world.faults().add(runtime::parse_fault(rule).value()), rule}); }
    void clear_faults() {
        for (const auto& rule : world.faults().clear(std::nullopt)) announce({false, rule.id, rule.text});
        world.release_held(std::nullopt);
    }

    // The running branches that are blocked, such as "AC".
    std::string in_view() const {
        std::string names;
        if (const auto tx = m_view.find(m_xid))
            for (const view::Branch& branch : tx->branches) names += branch.blocked && world.running(branch.node) ? branch.node.name() : "";
        return names;
    }
    std::string in_simulator() {
        std::string names;
        for (const base::NodeId node : world.participants()) names += simulation::blocked(world, node, m_xid) ? node.name() : "";
        return names;
    }
    // The timeline folds only the events of this payment.
    std::size_t blocked_bands() const {
        view::EventStore store;
        for (const auto& event : world.trace()) store.append(event);
        const auto model = view::make_timeline(m_xid, view::timeline_events(store.rows(), m_xid));
        return static_cast<std::size_t>(
            std::ranges::count(model.bands, view::BandKind::blocked, [](const auto& band) { return band.kind; }));
    }

    // The first difference within this time. The view cannot see a message or a write that is under way, so these get 3 ms to finish.
    std::string difference(int ms) {
        for (int step = 0; step < ms / 100; ++step) {
            if (in_view() != in_simulator()) pass(3);
            if (in_view() != in_simulator())
                return "at " + std::to_string(world.now_ns() / 1'000'000) + " ms the view says '" + in_view() + "', the simulator '" +
                       in_simulator() + "'";
            was_blocked = was_blocked || !in_view().empty();
            pass(100);
        }
        return {};
    }

    simulation::World world;
    bool was_blocked = false;

  private:
    static simulation::WorldSetup setup(const events::ProtocolChoice& protocol, std::uint64_t seed) {
        simulation::WorldSetup made;
        made.participants = {base::NodeId::of("A"), base::NodeId::of("B"), base::NodeId::of("C")};
        made.protocol = protocol;
        made.faults = commit::declared_of(protocol.name).decides_elsewhere ? 1 : 0;
        made.seed = seed;
        return made;
    }
    void announce(const runtime::FaultNotice& notice) {
        world.notice(*std::ranges::find_if(world.nodes(), [&](base::NodeId node) { return world.running(node); }), notice);
    }

    view::View m_view;
    std::size_t m_folded = 0;
    base::Xid m_xid;
};

}  // namespace

class BlockedInViewTest : public QObject {
    Q_OBJECT

    static void protocol_rows() {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<bool>("cooperative");
        for (const commit::Protocol& protocol : commit::protocols()) {
            if (!protocol.payments) continue;
            const QByteArray name = QByteArray::fromStdString(std::string(protocol.name));
            QTest::newRow(name.constData()) << name << false;
            if (protocol.declared.termination == commit::Declared::none) QTest::addRow("%s cooperative", name.constData()) << name << true;
        }
    }
    static events::ProtocolChoice row_protocol() {
        QFETCH(QByteArray, name);
        QFETCH(bool, cooperative);
        return {name.toStdString(), cooperative};
    }

    // Leaves at least one node running, so that every fault is announced.
    static std::string disturb(ViewedPayment& run, base::Prng& prng) {
        const auto& nodes = run.world.nodes();
        const std::size_t first = prng.chance(400) ? 0 : prng.below(nodes.size());
        const base::NodeId one = nodes[first], other = nodes[(first + 1 + prng.below(nodes.size() - 1)) % nodes.size()];
        const std::uint64_t choice = prng.below(10);
        if (choice < 5 && !run.world.up(one)) return run.world.start(one), "restart " + one.name();
        if (choice < 5 && std::ranges::count_if(nodes, [&](base::NodeId node) { return run.world.up(node); }) > 1)
            return run.world.crash(one, base::verbatim("killed")), "crash " + one.name();
        if (choice < 6) return run.clear_faults(), "clear";
        const std::string rule = choice == 9 ? "drop COMMIT from " + one.name() + " to " + other.name() + " always"
                                             : "cut " + one.name() + (choice == 8 ? " to " : " and ") + other.name();
        run.add_fault(rule);
        return rule;
    }

  private slots:
    void paxos_commit_is_blocked_only_without_a_quorum() {
        for (const bool quorum : {true, false}) {
            ViewedPayment run({"paxos-commit", false}, 1);
            if (!quorum) run.world.crash(base::NodeId::of("T3"), base::verbatim("killed"));
            run.add_fault("crash after send PREPARE 3 of 3 at T");
            run.pay();
            run.pass(50);
            QCOMPARE(run.in_view(), std::string(quorum ? "" : "ABC"));
            run.pass(20'000);
            QCOMPARE(run.blocked_bands(), std::size_t(quorum ? 0 : 3));
        }
    }

    void a_peer_that_has_finished_can_still_end_the_wait() {
        ViewedPayment run({"2pc-pa", true}, 1);
        run.add_fault("crash after send COMMIT 1 of 3 at T");
        run.pay();
        run.pass(50);
        QCOMPARE(run.in_simulator(), std::string());
        run.world.crash(base::NodeId::of("A"), base::verbatim("killed"));
        QCOMPARE(run.in_simulator(), std::string("BC"));
    }

    void they_agree_at_every_crash_point_data() { protocol_rows(); }
    void they_agree_at_every_crash_point() {
        const events::ProtocolChoice protocol = row_protocol();
        int crashes = 0;
        for (const simulation::PointKind& point : simulation::point_kinds(protocol.name))
            for (const std::string when : {"crash before ", "crash after "}) {
                const std::string name = point.name();
                const std::string rule = when + name.substr(0, name.find(" at ")) + (point.coordinator ? " at T" : " at A");
                const base::NodeId node = base::NodeId::of(point.coordinator ? "T" : "A");
                ViewedPayment run(protocol, 1);
                run.add_fault(rule);
                if (!point.coordinator) run.add_fault("crash after receive YES at T");  // This leads to the termination protocol.
                run.pay();
                run.pass(50);
                std::string wrong = run.difference(6000);
                crashes += run.world.up(node) ? 0 : 1;
                run.world.start(node);
                if (wrong.empty()) wrong = run.difference(6000);
                QVERIFY2(wrong.empty(), (rule + ": " + wrong).c_str());
            }
        QVERIFY(crashes > 10);
    }

    void they_agree_after_random_crashes_and_cuts_data() { protocol_rows(); }
    void they_agree_after_random_crashes_and_cuts() {
        const events::ProtocolChoice protocol = row_protocol();
        int blocked = 0, failed = 0;
        for (std::uint64_t seed = 1; seed <= 150; ++seed) {
            base::Prng prng(seed);
            ViewedPayment run(protocol, seed);
            run.pay();
            run.pass(static_cast<double>(prng.between(500, 2500)) / 1000);
            std::string history = "seed " + std::to_string(seed), wrong;
            for (int round = 0; round < 4 && wrong.empty(); ++round) {
                for (std::int64_t count = prng.between(1, 3); count > 0; --count) history += ", " + disturb(run, prng);
                history += "; wait";
                run.pass(10);
                wrong = run.difference(static_cast<int>(prng.between(200, 6000)));
            }
            if (!wrong.empty() && ++failed <= 3) qWarning("%s: %s", history.c_str(), wrong.c_str());
            blocked += run.was_blocked ? 1 : 0;
        }
        QCOMPARE(failed, 0);
        QVERIFY(blocked > 0);
    }
};
INDOUBT_TEST(BlockedInViewTest);
#include "blocked_in_view_test.moc"
