// SPDX-License-Identifier: GPL-3.0-or-later
// The invariants on what a console sees of a live cluster. Lives that the checkers found good as a whole must be found good in every part
// of them, whatever is missing; and what is told whole is judged.
#include <set>

#include "verify/simulation/family_batch.h"
#include "support/live_parts.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

constexpr std::uint64_t seeds = 150;

struct Life {
    std::vector<events::Event> trace;
    std::vector<base::NodeId> managers;
    bool good = false;
};

Life live(const std::string& protocol, std::uint64_t seed, bool faults = true) {
    Life life;
    simulation::SeedOptions options;
    options.protocol = protocol;
    options.keep_trace = true;
    options.faults = faults;
    options.at_end = [&](simulation::World& world) { life.managers = world.managers(); };
    auto report = simulation::run_seed(seed, options);
    life.good = report.good();
    life.trace = std::move(report.trace);
    return life;
}

QString broken(const std::vector<checks::CheckResult>& results) {
    for (const auto& one : results)
        if (!one.holds) return QString::fromStdString(one.name + ": " + one.why);
    return {};
}

}  // namespace

class LivePartsTest : public QObject {
    Q_OBJECT
  private slots:
    void no_part_of_a_good_life_raises_an_alarm_data() { tests::family_rows(true); }
    void no_part_of_a_good_life_raises_an_alarm() {
        QFETCH(QByteArray, protocol);
        std::uint64_t judged = 0, untraced = 0;
        for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
            const Life life = live(protocol.toStdString(), seed);
            QVERIFY(life.good);
            const std::int64_t middle = life.trace[life.trace.size() / 2].hlc;
            const std::vector<std::pair<const char*, tests::LiveParts>> ways = {
                {"all", {true, false, 0}}, {"off", {false, true, 0}}, {"sampled", {false, false, 0}}, {"joined late", {true, false, middle}}, {"joined late, sampled", {false, false, middle}},
                {"as it happens", {true, false, 0, middle}}, {"as it happens, sampled", {false, false, 0, middle}}};
            std::vector<std::pair<const char*, view::EventStore>> seen;
            for (const auto& [name, how] : ways) seen.emplace_back(name, tests::seen_live(life.trace, how, seed));
            seen.emplace_back("the next day", tests::seen_next_day(life.trace));
            for (const auto& [name, store] : seen) {
                const auto xids = tests::payments_of(store.rows());
                const auto said = [&](const QString& what) { return qPrintable(QString("seed %1, %2: %3").arg(seed).arg(name, what)); };
                for (const base::Xid& xid : xids) {
                    const auto alone = tests::judge(store.rows(), {xid}, life.managers);
                    QVERIFY2(broken(alone).isEmpty(), said("alone, " + broken(alone)));
                    for (const auto& one : alone) {
                        judged += one.checked;
                        untraced += one.untraced;
                    }
                }
                const auto together = tests::judge(store.rows(), {xids.begin(), xids.end()}, life.managers);
                QVERIFY2(broken(together).isEmpty(), said("together, " + broken(together)));
            }
        }
        QVERIFY(judged > 0);
        QVERIFY(untraced > 0);
    }
    void a_payment_that_is_told_whole_is_judged_alone_data() { tests::family_rows(true); }
    void a_payment_that_is_told_whole_is_judged_alone() {
        QFETCH(QByteArray, protocol);
        std::map<std::string, std::uint64_t> judged, not_known;
        const std::set<std::string> of_many_payments{"Raft", "Account bounds", "Windows", "Follow-ups"};
        std::uint64_t untraced = 0;
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            const Life life = live(protocol.toStdString(), seed, false);
            const view::EventStore store = tests::seen_live(life.trace, {true, false, 0}, seed);
            for (const base::Xid& xid : tests::payments_of(store.rows()))
                for (const auto& one : tests::judge(store.rows(), {xid}, life.managers)) {
                    judged[one.name] += one.checked;
                    (of_many_payments.contains(one.name) ? not_known[one.name] : untraced) += one.untraced;
                }
        }
        for (const char* name : {"TCConsistent", "Stability", "Commit validity", "Abort validity", "Non-triviality", "Log before send", "No unilateral exit", "Locks", "Exactly once", "Conservation"})
            QVERIFY2(judged[name] > 0, name);
        QCOMPARE(untraced, std::uint64_t{0});
        // One payment alone cannot show that these hold. It could have broken them, so they are not called "not exercised".
        for (const char* name : {"Account bounds", "Windows", "Follow-ups"}) QVERIFY2(not_known[name] > 0, name);
    }
};
INDOUBT_TEST(LivePartsTest);
#include "live_parts_test.moc"
