// SPDX-License-Identifier: GPL-3.0-or-later
// The hub's base state in simulated runs: at any time it holds the open payments and the balances of all accounts.
#include "service/hub/folded.h"
#include "support/test_main.h"
#include "verify/simulation/seed.h"

using namespace indoubt;
using operators::Folded;
using view::View;

namespace {

constexpr std::uint64_t lives = 60;

std::string wrong_account(const View& whole, const View& delivered) {
    for (const auto& row : whole.accounts()) {
        const auto other = delivered.account(row.node, row.account);
        if (!other) return row.account + " is missing";
        if (other->posted_minor != row.posted_minor || other->held_minor != row.held_minor)
            return row.account + " holds " + std::to_string(other->posted_minor) + " and " + std::to_string(other->held_minor) +
                   " on hold, not " + std::to_string(row.posted_minor) + " and " + std::to_string(row.held_minor);
    }
    return {};
}

}  // namespace

class FoldedIncarnationsTest : public QObject {
    Q_OBJECT

  private slots:
    void the_state_is_delivered_again_as_it_was_data() {
        QTest::addColumn<int>("twelfths");
        for (const int part : {5, 8, 12}) QTest::addRow("after %d of 12 parts of each life", part) << part;
    }
    void the_state_is_delivered_again_as_it_was() {
        QFETCH(int, twelfths);
        std::size_t open = 0, over = 0;
        for (std::uint64_t seed = 1; seed <= lives; ++seed) {
            simulation::SeedOptions options;
            options.keep_trace = true;
            const auto trace = simulation::run_seed(seed, options).trace;
            Folded folded;
            View whole, delivered;
            for (std::size_t i = 0; i < trace.size() * static_cast<std::size_t>(twelfths) / 12; ++i) {
                whole.fold(trace[i]);
                folded.fold(events::Event(trace[i]));
            }
            folded.state().restate([&delivered](events::Event&& event) { delivered.fold(event); });
            const auto where = [seed](const std::string& what) { return "seed " + std::to_string(seed) + ": " + what; };
            const std::string wrong = wrong_account(whole, delivered);
            QVERIFY2(wrong.empty(), where(wrong).c_str());
            for (std::size_t i = 0; i < whole.size(); ++i) {
                const auto& payment = whole.at(i);
                if (!payment.open()) {
                    ++over;
                    continue;
                }
                ++open;
                const auto known = delivered.find(payment.xid);
                QVERIFY2(known && known->open(), where(payment.xid.text() + " is open, and was told otherwise").c_str());
            }
        }
        QVERIFY(over > lives);
        QVERIFY(twelfths == 12 || open > lives);
    }
};

INDOUBT_TEST(FoldedIncarnationsTest);
#include "folded_incarnations_test.moc"
