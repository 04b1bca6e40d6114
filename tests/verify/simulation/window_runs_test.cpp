// SPDX-License-Identifier: GPL-3.0-or-later
// A treasurer closes and settles windows during one failure: a crash at any point, or a branch that is forced against the decision and then
// forgotten. Nothing falls due twice, and the checkers keep checking.
#include <algorithm>
#include <map>
#include <tuple>

#include "support/test_main.h"
#include "verify/checks/check.h"
#include "verify/simulation/scheduler.h"
#include "verify/simulation/seed.h"
#include "verify/simulation/seed_clearing.h"
#include "verify/simulation/seed_payments.h"

using namespace indoubt;

namespace {

using Means = simulation::Treasurer::Means;

// Three banks; C is the agent, too.
class ClearingLife {
  public:
    explicit ClearingLife(Means means = Means::ample) : m_world(three_banks()), m_treasurer(m_world, m_coverage) {
        for (const base::NodeId node : m_world.nodes()) m_world.start(node);
        pass();
        for (const base::NodeId node : m_world.participants()) m_world.open_accounts(node, simulation::seed_accounts(node));
        m_treasurer.open_accounts(means);
        pass();
    }

    void pay(const char* from, const char* to, std::int64_t minor) {
        events::Payment payment;
        payment.idempotency_key = payment.refs.reference = "INV-" + std::to_string(++m_payments);
        payment.amount = {minor, base::Currency::of("EUR")};
        payment.legs = {{base::NodeId::of(from), events::LegKind::debit, std::string(from) + "-EUR-1", payment.amount},
                        {base::NodeId::of(to), events::LegKind::credit, std::string(to) + "-EUR-1", payment.amount}};
        m_world.submit(m_treasurer.counted(std::make_shared<const events::Payment>(payment)), std::nullopt, [](const auto&) {});
        pass();
    }
    // Closes the open window, or settles what is due.
    void treasurer_acts() {
        m_treasurer.plan(m_world.now_ns() + simulation::ms);
        pass();
    }
    void arm(const QString& fault) { (void)m_world.faults().add(*runtime::parse_fault(fault.toStdString())); }
    bool bring_back(const QString& name) {
        const auto node = base::NodeId::of(name.toStdString());
        const bool was_down = !m_world.up(node);
        m_world.start(node);
        m_world.run_until_quiet(m_world.now_ns() + 60'000 * simulation::ms);
        return was_down;
    }
    // T is down, and has decided COMMIT.
    void roll_back_and_forget(const char* name) {
        const auto node = base::NodeId::of(name);
        runtime::OperatorOrder order;
        order.xid = m_world.core(node)->describe().begin()->first;
        order.note = std::make_shared<const events::OperatorNote>(events::OperatorNote{"ana", "it cannot wait", {}, {}, {}, 0});
        for (const auto kind : {commit::OrderKind::force_rollback, commit::OrderKind::forget}) {
            order.kind = kind;
            m_world.order(node, order, [](const auto& answer) { QVERIFY2(answer.code == base::ErrorCode::ok, answer.text.c_str()); });
            pass();
            bring_back("T");
        }
    }

    std::int64_t moved(const std::string& account) const {
        std::int64_t sum = 0;
        for (const auto& event : m_world.trace())
            if (event.kind == events::EventKind::apply && event.note()->account == account) sum += event.note()->amount.minor;
        return sum;
    }
    std::map<std::string, checks::CheckResult> judged() const {
        std::map<std::string, checks::CheckResult> results;
        for (const auto& result : checks::check_all(m_world.trace(), {})) results[result.name] = result;
        return results;
    }

  private:
    static simulation::WorldSetup three_banks() {
        simulation::WorldSetup setup;
        setup.participants = {base::NodeId::of("A"), base::NodeId::of("B"), base::NodeId::of("C")};
        setup.protocol.name = "2pc-pa";
        return setup;
    }
    void pass() { m_world.run_until(m_world.now_ns() + 100 * simulation::ms); }

    simulation::Coverage m_coverage;
    simulation::World m_world;
    simulation::Treasurer m_treasurer;
    int m_payments = 0;
};

}  // namespace

class WindowRunsTest : public QObject {
    Q_OBJECT

  private slots:
    void what_is_owed_is_paid_once_at_every_crash_point_data() {
        QTest::addColumn<int>("before");  // how many times the treasurer has acted before
        QTest::addColumn<QString>("node");
        QTest::addColumn<QString>("point");
        // The window is followed by a settlement that the agent rejects, because A lacks funds.
        const std::tuple<int, QString, QStringList> payments[] = {
            {0, "window", {"C"}}, {2, "cover", {"A", "C"}}, {3, "settlement", {"A", "B", "C"}}};
        for (const auto& [before, name, banks] : payments) {
            for (const char* point : {"before force COMMIT", "after force COMMIT", "after send PREPARE", "after send COMMIT"})
                QTest::newRow(qPrintable(name + ", " + point + " at T")) << before << "T" << point;
            for (const QString& bank : banks)
                for (const char* point : {"before force PREPARED", "after force PREPARED", "after send YES", "before force COMMIT",
                                          "after force COMMIT", "after send ACK"})
                    QTest::newRow(qPrintable(name + ", " + point + " at " + bank)) << before << bank << point;
        }
    }
    void what_is_owed_is_paid_once_at_every_crash_point() {
        QFETCH(int, before);
        QFETCH(QString, node);
        QFETCH(QString, point);
        ClearingLife life(Means::tight);
        life.pay("A", "B", 9'000);
        life.pay("B", "C", 2'000);
        for (int i = 0; i < before; ++i) life.treasurer_acts();
        life.arm("crash " + point + " at " + node);
        life.treasurer_acts();
        QVERIFY(life.bring_back(node));
        for (int i = 0; i < 5; ++i) life.treasurer_acts();

        const auto judged = life.judged();
        for (const auto& [name, result] : judged) QVERIFY2(result.holds, (name + ": " + result.why).c_str());
        QCOMPARE(judged.at("Windows").checked, std::uint64_t{2});             // one window, one settlement
        QCOMPARE(judged.at("Money at the agent").checked, std::uint64_t{2});  // that settlement, and one cover
    }

    void a_bank_at_its_cap_is_paid_what_it_is_owed() {
        ClearingLife life(Means::tight);
        life.pay("A", "B", 900);
        life.treasurer_acts();
        life.pay("B", "C", 10'900);
        life.pay("B", "C", 1);
        QCOMPARE(life.moved("B/clearing"), std::int64_t{10'000});
        life.treasurer_acts();
        QCOMPARE(life.moved("C/for-B"), std::int64_t{900});
        for (const auto& [name, result] : life.judged()) QVERIFY2(result.holds, (name + ": " + result.why).c_str());
    }

    void random_runs_reach_caps_and_need_the_guarantee_fund() {
        simulation::Coverage coverage;
        int capped = 0;
        for (std::uint64_t seed = 1; seed <= 400; ++seed) {
            if (!simulation::clears(seed) || simulation::Treasurer::means_in(seed) != Means::tight) continue;
            simulation::SeedOptions options;
            options.keep_trace = true;
            const auto report = simulation::run_seed(seed, options);
            QVERIFY2(report.good(), report.failure().c_str());
            coverage.merge(report.coverage);
            capped += std::any_of(report.trace.begin(), report.trace.end(), [](const events::Event& event) {
                return event.note() && event.note()->refusal == events::Refusal::over_cap;
            });
        }
        QVERIFY(capped >= 10 && coverage.faults["covered"] >= 10 && coverage.faults["settled"] >= 10);
    }

    void no_window_is_cut_while_a_coordinator_has_not_reported_what_it_found() {
        const auto report = simulation::run_seed(1060467, {});
        QVERIFY2(report.good(), report.failure().c_str());
    }

    void windows_are_checked_again_after_one_was_given_up() {
        ClearingLife life;
        life.pay("A", "B", 9'000);
        life.arm("crash after force COMMIT at T");
        life.treasurer_acts();
        life.roll_back_and_forget("C");
        for (int i = 0; i < 3; ++i) life.treasurer_acts();  // a window and a settlement pick up what was left open
        life.pay("A", "B", 1'000);
        for (int i = 0; i < 3; ++i) life.treasurer_acts();

        QCOMPARE(life.moved("C/for-A"), std::int64_t{-10'000});
        const auto windows = life.judged().at("Windows");
        QVERIFY2(windows.holds, windows.why.c_str());
        QCOMPARE(windows.untraced, std::uint64_t{2});
        QCOMPARE(windows.checked, std::uint64_t{3});
    }

    void a_window_that_was_given_up_does_not_count_again_beside_other_damage() {
        ClearingLife life;
        life.pay("A", "B", 9'000);
        life.arm("crash after force COMMIT at T");
        life.treasurer_acts();
        life.roll_back_and_forget("C");
        life.treasurer_acts();
        life.arm("crash after force COMMIT at T");
        life.pay("B", "C", 500);
        life.roll_back_and_forget("B");
        for (int i = 0; i < 4; ++i) life.treasurer_acts();

        QCOMPARE(life.moved("C/for-A"), std::int64_t{-9'000});
        QCOMPARE(life.moved("C/due-A"), std::int64_t{0});
        QCOMPARE(life.moved("B/suspense") + life.moved("C/suspense"), std::int64_t{-500});  // Either bank has corrected the dismissal.
        for (const char* name : {"Windows", "Money at the agent"}) QVERIFY2(life.judged().at(name).holds, name);
    }
};

INDOUBT_TEST(WindowRunsTest);
#include "window_runs_test.moc"
