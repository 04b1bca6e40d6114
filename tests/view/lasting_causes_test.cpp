// SPDX-License-Identifier: GPL-3.0-or-later
// One lasting fault under steady traffic is reported as one stable cause that names the faulty node or link.
#include <functional>
#include <set>

#include "support/test_main.h"
#include "verify/simulation/seed_payments.h"
#include "verify/simulation/world.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/view.h"

using namespace indoubt;
using base::NodeId;
using view::Cause;

namespace {

constexpr std::int64_t lasting_causes_ms = 1'000'000, lasting_causes_second = 1000 * lasting_causes_ms;
constexpr std::int64_t breaks_at = 5 * lasting_causes_second, healed_at = 35 * lasting_causes_second, over_at = 60 * lasting_causes_second;

// A fault rule as users type it, or a disk with this sync latency. With neither, every disk is slow.
struct Broken {
    std::string fault;
    NodeId disk;
    std::int64_t sync_ns = 0;
    std::int64_t for_ns = healed_at - breaks_at;
};

struct Traffic {
    std::int64_t every_ns = 100 * lasting_causes_ms;
    int together = 1;    // payments per batch
    int burst = 0;       // additional payments, once, right after the fault begins
    bool alone = false;  // an account takes one payment at a time
};

class SteadyTraffic {
  public:
    SteadyTraffic(Broken broken, std::int64_t payment_every_ns) : SteadyTraffic(std::move(broken), Traffic{payment_every_ns}) {}
    SteadyTraffic(Broken broken, const Traffic& traffic) : m_broken(std::move(broken)), m_traffic(traffic), m_world(setup()) {
        for (const NodeId node : m_world.nodes()) m_world.start(node);
        m_world.run_until(50 * lasting_causes_ms);
        for (const NodeId node : m_world.participants()) {
            auto lines = simulation::seed_accounts(node);
            for (auto& line : lines) line.alone = m_traffic.alone;
            m_world.open_accounts(node, lines);
        }
        m_world.run_until(lasting_causes_second);
    }

    // `look` sees the causes ten times a second.
    void run(const std::function<void(std::int64_t now, const Cause&, const std::string& text)>& look) {
        view::View view;
        std::size_t folded = 0;
        for (std::int64_t now = lasting_causes_second; now < over_at; now += 100 * lasting_causes_ms) {
            if (now == breaks_at) turn(true);
            if (now == breaks_at + m_broken.for_ns) turn(false);
            int due = now % m_traffic.every_ns == 0 ? m_traffic.together : 0;
            if (now == breaks_at) due += m_traffic.burst;
            while (due-- > 0) pay();
            m_world.run_until(now + 100 * lasting_causes_ms);
            for (; folded < m_world.trace().size(); ++folded) view.fold(m_world.trace()[folded]);
            for (const Cause& cause : view.causes(simulation::epoch_ns + now + 100 * lasting_causes_ms))
                look(now, cause, view::text(view, cause));
        }
    }

  private:
    static simulation::WorldSetup setup() {
        simulation::WorldSetup setup;
        for (const char* name : {"A", "B", "C"}) setup.participants.push_back(NodeId::of(name));
        return setup;
    }

    void turn(bool on) {
        if (m_broken.fault.empty()) {
            for (const NodeId node : m_world.nodes())
                if (m_broken.disk.empty() || node == m_broken.disk) m_world.disk(node).sync_ns = on ? m_broken.sync_ns : 400'000;
            return;
        }
        if (on)
            m_rule = m_world.faults().add(*runtime::parse_fault(m_broken.fault));
        else
            m_world.faults().clear(m_rule);
        m_world.notice(m_world.coordinator(), {on, m_rule, m_broken.fault});
    }

    void pay() {
        auto payment = std::make_shared<events::Payment>();
        const auto& all = m_world.participants();
        const std::size_t from = ++m_number % 3;
        const auto currency = base::Currency::of("EUR");
        const auto account = [](NodeId node) { return node.name() + "-EUR-1"; };
        payment->idempotency_key = payment->refs.reference = "INV-" + std::to_string(m_number);
        payment->amount = {10, currency};
        payment->legs = {{all[from], events::LegKind::debit, account(all[from]), {10, currency}},
                         {all[(from + 1) % 3], events::LegKind::credit, account(all[(from + 1) % 3]), {9, currency}},
                         {all[(from + 2) % 3], events::LegKind::fee, account(all[(from + 2) % 3]), {1, currency}}};
        m_world.submit(payment, std::nullopt, [](const runtime::OutAnswer&) {});
    }

    Broken m_broken;
    Traffic m_traffic;
    simulation::World m_world;
    std::uint64_t m_rule = 0, m_number = 0;
};

}  // namespace

class LastingCausesTest : public QObject {
    Q_OBJECT
  private slots:
    void lost_messages_are_not_reported_as_slowness_data() {
        QTest::addColumn<int>("payment_every_ms");
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("said");
        const QString to_a = QStringLiteral("drop COMMIT from T to A always"), to_all = QStringLiteral("drop COMMIT always");
        const QString not_to_a = QStringLiteral("a decision has not reached Participant A");
        QTest::newRow("much traffic") << 100 << to_a << not_to_a;
        QTest::newRow("little traffic") << 4000 << to_a << not_to_a;
        QTest::newRow("to nobody") << 100 << to_all << QStringLiteral("Coordinator T is up but not responding");
    }
    void lost_messages_are_not_reported_as_slowness() {
        QFETCH(int, payment_every_ms);
        QFETCH(QString, fault);
        QFETCH(QString, said);
        std::set<std::string> ids;
        std::string wrong;
        std::int64_t first = 0, last = 0;
        SteadyTraffic({fault.toStdString(), {}}, payment_every_ms * lasting_causes_ms)
            .run([&](std::int64_t now, const Cause& cause, const std::string& text) {
                ids.insert(cause.id());
                if (cause.over() && now > healed_at) return;
                if (first == 0) first = now;
                last = now;
                if (wrong.empty() && (text != said.toStdString() || cause.late))
                    wrong = std::to_string(now / lasting_causes_ms) + " ms: " + text;
            });
        QVERIFY2(wrong.empty(), wrong.c_str());
        QCOMPARE(ids.size(), std::size_t{1});
        QVERIFY(first < breaks_at + 10 * lasting_causes_second && last >= healed_at - 100 * lasting_causes_ms &&
                last < over_at - 5 * lasting_causes_second);
    }

    void a_slow_node_or_link_is_one_cause_data() {
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("disk");
        QTest::addColumn<int>("sync_ms");
        QTest::addColumn<QString>("place");
        const QString none;
        QTest::newRow("the link from T") << QStringLiteral("delay 2500ms COMMIT from T") << none << 0 << QStringLiteral("T");
        QTest::newRow("the link to A") << QStringLiteral("delay 2500ms COMMIT from T to A") << none << 0 << QStringLiteral("A");
        QTest::newRow("the disk of A") << none << QStringLiteral("A") << 1400 << QStringLiteral("A");
        QTest::newRow("the disk of T") << none << QStringLiteral("T") << 1500 << QStringLiteral("T");
        QTest::newRow("a slower disk of T") << none << QStringLiteral("T") << 2300 << QStringLiteral("T");
    }
    void a_slow_node_or_link_is_one_cause() {
        QFETCH(QString, fault);
        QFETCH(QString, disk);
        QFETCH(int, sync_ms);
        QFETCH(QString, place);
        std::set<std::string> ids;
        std::string wrong;
        bool late = false;
        const Broken broken{fault.toStdString(), disk.isEmpty() ? NodeId{} : NodeId::of(disk.toStdString()), sync_ms * lasting_causes_ms};
        SteadyTraffic(broken, 100 * lasting_causes_ms).run([&](std::int64_t now, const Cause& cause, const std::string& text) {
            ids.insert(cause.id());
            // Once it has answered late it is slow, and no longer silent.
            if (wrong.empty() && (cause.node.name() != place.toStdString() || (late && !cause.late)))
                wrong = std::to_string(now / lasting_causes_ms) + " ms: " + text;
            late = cause.late;
        });
        QVERIFY2(wrong.empty(), wrong.c_str());
        QVERIFY(late);
        QCOMPARE(ids.size(), std::size_t{1});
    }

    // No payment gets stuck, but each takes a hundred times as long as before.
    void a_node_that_slows_payments_down_is_one_cause_data() {
        QTest::addColumn<int>("payment_every_ms");
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("disk");
        QTest::addColumn<QString>("said");
        const QString none, a = QStringLiteral("Participant A is slow: payments take "),
                            t = QStringLiteral("Coordinator T has a slow disk ("), nobody = QStringLiteral("the disks are slow (");
        QTest::newRow("asked late") << 100 << QStringLiteral("delay 800ms PREPARE from T to A") << none << a;
        QTest::newRow("told late") << 100 << QStringLiteral("delay 800ms COMMIT from T to A") << none << a;
        QTest::newRow("little traffic") << 4000 << QStringLiteral("delay 800ms COMMIT from T to A") << none << a;
        QTest::newRow("the disk of A") << 500 << none << QStringLiteral("A") << QStringLiteral("Participant A has a slow disk (");
        QTest::newRow("votes on their way") << 100 << QStringLiteral("delay 800ms YES from A to T") << none << a;
        QTest::newRow("the disk of T") << 500 << none << QStringLiteral("T") << t;
        QTest::newRow("much traffic, and the disk of T") << 100 << none << QStringLiteral("T") << t;
        QTest::newRow("every disk") << 500 << none << none << nobody;
    }
    void a_node_that_slows_payments_down_is_one_cause() {
        QFETCH(int, payment_every_ms);
        QFETCH(QString, fault);
        QFETCH(QString, disk);
        QFETCH(QString, said);
        std::set<std::string> ids;
        std::string wrong;
        std::int64_t first = 0, last = 0;
        const Broken broken{fault.toStdString(), disk.isEmpty() ? NodeId{} : NodeId::of(disk.toStdString()), 450 * lasting_causes_ms};
        SteadyTraffic(broken, payment_every_ms * lasting_causes_ms).run([&](std::int64_t now, const Cause& cause, const std::string& text) {
            ids.insert(cause.id());
            if (first == 0) first = now;
            if (cause.over()) return;
            last = now;
            const QString delivered = QString::fromStdString(text);
            if (wrong.empty() && (!delivered.startsWith(said) || !delivered.contains(QStringLiteral(", usually "))))
                wrong = std::to_string(now / lasting_causes_ms) + " ms: " + text;
        });
        QVERIFY2(wrong.empty(), wrong.c_str());
        QCOMPARE(ids.size(), std::size_t{1});
        QVERIFY2(first < breaks_at + 15 * lasting_causes_second && last >= healed_at - 100 * lasting_causes_ms &&
                     last < healed_at + 5 * lasting_causes_second,
                 qPrintable(QStringLiteral("%1 to %2 ms").arg(first / lasting_causes_ms).arg(last / lasting_causes_ms)));
    }

    void a_slight_slowdown_raises_no_cause_data() {
        QTest::addColumn<Broken>("broken");
        QTest::addColumn<Traffic>("traffic");
        const NodeId a = NodeId::of("A");
        const Traffic steady{100 * lasting_causes_ms};
        QTest::newRow("a disk that is a little slower") << Broken{{}, a, 20 * lasting_causes_ms} << steady;
        QTest::newRow("the way to A") << Broken{"delay 60ms COMMIT from T to A", {}} << steady;
        QTest::newRow("the way to all") << Broken{"delay 60ms PREPARE from T", {}} << steady;
        QTest::newRow("one write of a second") << Broken{{}, a, lasting_causes_second, 100 * lasting_causes_ms} << steady;
        QTest::newRow("a queue at an account") << Broken{{}, {}, 20 * lasting_causes_ms} << Traffic{lasting_causes_second, 8, 0, true};
        QTest::newRow("a burst of 200 payments")
            << Broken{{}, {}, 200 * lasting_causes_ms, lasting_causes_second} << Traffic{100 * lasting_causes_ms, 1, 200};
    }
    void a_slight_slowdown_raises_no_cause() {
        QFETCH(Broken, broken);
        QFETCH(Traffic, traffic);
        std::string wrong;
        SteadyTraffic(broken, traffic).run([&](std::int64_t now, const Cause&, const std::string& text) {
            if (wrong.empty()) wrong = std::to_string(now / lasting_causes_ms) + " ms: " + text;
        });
        QVERIFY2(wrong.empty(), wrong.c_str());
    }

    void the_end_of_a_cause_is_reported_as_soon_as_it_is_known_data() {
        QTest::addColumn<int>("payment_every_ms");
        QTest::newRow("much traffic") << 100;
        QTest::newRow("little traffic") << 4000;
    }
    void the_end_of_a_cause_is_reported_as_soon_as_it_is_known() {
        QFETCH(int, payment_every_ms);
        constexpr std::int64_t delay = 2500 * lasting_causes_ms;
        std::string wrong;
        std::set<std::string> afterwards;
        SteadyTraffic({"delay 2500ms COMMIT from T to A", {}}, payment_every_ms * lasting_causes_ms)
            .run([&](std::int64_t now, const Cause& cause, const std::string& text) {
                const std::string said = std::to_string(now / lasting_causes_ms) + " ms: " + text;
                const bool always_late = payment_every_ms == 100 && now > breaks_at + 2 * delay && now < healed_at;
                if (cause.over() && (always_late || !cause.payments.empty())) wrong = "not over, " + said;
                if (now <= healed_at + delay + lasting_causes_second) return;
                afterwards.insert(text);
                if (!cause.over() || cause.repaired_hlc > simulation::epoch_ns + healed_at + delay + lasting_causes_second)
                    wrong = "over, " + said;
                if (simulation::epoch_ns + now > cause.leaves_hlc) wrong = "it was to leave, " + said;
            });
        QVERIFY2(wrong.empty(), wrong.c_str());
        // If some payment was always waiting, the cause ends with the last one. Otherwise it may recur, so it stays listed for a while.
        QCOMPARE(afterwards,
                 payment_every_ms == 100 ? std::set<std::string>() : std::set<std::string>{"Participant A is responding normally again"});
    }
};

INDOUBT_TEST(LastingCausesTest);
#include "lasting_causes_test.moc"
