// SPDX-License-Identifier: GPL-3.0-or-later
// The auditor and the saga on the real coordinator and banks.
#include "lessons/course/challenge.h"
#include "lessons/course/comparison.h"
#include "lessons/course/lesson_check.h"
#include "lessons/course/playback.h"
#include "lessons/course/sample_lessons.h"
#include "support/rotation.h"
#include "support/test_main.h"
#include "verify/simulation/explore/saga_search.h"

using namespace indoubt;
using namespace indoubt::tests;

class ClientsTest : public QObject {
    Q_OBJECT
    using Kind = simulation::PlannedMove::Kind;
    using Action = simulation::ClientAction;
    using Variant = simulation::SagaVariant;
    using Stepper = simulation::Stepper;

    static Stepper stepper_of(const std::string& scenario) {
        return required(Stepper::start(required(simulation::parse_scenario(scenario, "test", {}))));
    }
    static QStringList violated(const std::vector<checks::CheckResult>& results) {
        QStringList names;
        for (const checks::CheckResult& result : results)
            if (!result.holds) names << QString::fromStdString(result.name);
        return names;
    }
    static std::int64_t balance(const Stepper& stepper, const std::string& name) {
        for (const auto& node : stepper.situation().nodes)
            for (const auto& account : node.accounts)
                if (account.account == name) return account.balance.minor;
        return -1;
    }
    static std::string trade_in(const std::string& reader) {
        return "participants { node: 'A' accounts { account: 'mara' currency: 'EUR' balance: '200.00' } }"
               "participants { node: 'B' accounts { account: 'shop' currency: 'EUR' balance: '100.00' } }"
               "steps { pay { reference: 'TRADE' currency: 'EUR'"
               "  legs { kind: 'debit' node: 'A' account: 'mara' amount: '120.00' }"
               "  legs { kind: 'credit' node: 'B' account: 'shop' amount: '120.00' }"
               "  legs { kind: 'debit' node: 'B' account: 'shop' amount: '50.00' }"
               "  legs { kind: 'credit' node: 'A' account: 'mara' amount: '50.00' } } }"
               "audit { reader: '" +
               reader + "' }";
    }

    // The events whose order matters, by number: the trade's votes at A and B, its COMMITs at A and B, and the reads at A and B.
    static simulation::PlannedMove ordered_move(int event) {
        const bool is_commit = event == 2 || event == 3;
        auto move = move_at(is_commit ? Kind::deliver : Kind::vote, event % 2 == 0 ? "A" : "B");
        move.reference = event < 4 ? "TRADE" : "AUDIT1";
        if (is_commit) {
            move.other = base::NodeId::of("T");
            move.message = events::MessageKind::commit;
        }
        return move;
    }
    // Makes the first of the remaining events that is possible, after all other pending work. So a lock postpones an event.
    static void play_in_order(Stepper& stepper, std::vector<int> order) {
        for (bool moved = true; moved;) {
            const auto offers = stepper.offered();
            const auto routine = std::ranges::find_if(offers, [&](const simulation::OfferedMove& one) {
                return (one.move.kind == Kind::deliver || one.move.kind == Kind::sync) &&
                       !std::ranges::contains(order, one.move, ordered_move);
            });
            const auto next = std::ranges::find_if(
                order, [&](int event) { return std::ranges::contains(offers, ordered_move(event), &simulation::OfferedMove::move); });
            moved = routine != offers.end() || next != order.end();
            if (routine != offers.end()) {
                QVERIFY(stepper.apply(routine->move).ok());
            } else if (moved) {
                QVERIFY(stepper.apply(ordered_move(*next)).ok());
                order.erase(next);
            }
        }
        lessons::play_to_end(stepper, lessons::Steps::take);
    }

  private slots:
    void only_the_locking_auditor_cannot_be_fooled_data() {
        QTest::addColumn<int>("wrong");
        QTest::addColumn<bool>("deadlocks");
        QTest::newRow("plain") << 48 << false;
        QTest::newRow("waiting") << 48 << false;
        QTest::newRow("locking") << 0 << true;
    }
    void only_the_locking_auditor_cannot_be_fooled() {
        const std::string reader = QTest::currentDataTag();
        int orders = 0, fooled = 0, aborted = 0;
        std::vector order{0, 1, 2, 3, 4, 5};
        do {
            const auto at = [&](int event) { return std::ranges::find(order, event) - order.begin(); };
            if (std::max(at(0), at(1)) > std::min(at(2), at(3))) continue;  // A COMMIT needs both votes.
            ++orders;
            Stepper stepper = stepper_of(trade_in(reader));
            QVERIFY(stepper.apply(simulation::client_move(Action::start)).ok());
            play_in_order(stepper, order);
            const auto result = stepper.result();
            aborted += static_cast<int>(std::ranges::contains(result.transactions, "aborted", &simulation::TransactionResult::outcome));
            const QStringList names = violated(result.invariants);
            fooled += static_cast<int>(names.size());
            // A read sees the trade if it follows the bank's COMMIT or, for a reader that waits, already its vote.
            const int first = reader == "plain" ? 2 : 0;
            const bool is_fractured = reader != "locking" && (at(4) > at(first)) != (at(5) > at(first + 1));
            QCOMPARE(names, is_fractured ? QStringList{"Audit total"} : QStringList());
            QCOMPARE(balance(stepper, "mara") + balance(stepper, "shop"), 30000);
        } while (std::ranges::next_permutation(order).found);
        QCOMPARE(orders, 120);
        QTEST(fooled, "wrong");
        QTEST(aborted > 0, "deadlocks");
    }

    void no_offered_move_fools_the_locking_auditor() {
        int committed = 0;
        for (std::uint64_t seed = 0; seed < 60; ++seed) {
            base::Prng random(seed);
            Stepper stepper = stepper_of(trade_in("locking"));
            for (int made = 0; made < 120; ++made) {
                auto offers = stepper.offered();
                std::erase_if(offers, [&](const auto& one) {  // Few audits commit among failures, so half of the runs have none.
                    const bool fails = one.move.kind == Kind::crash || one.move.kind == Kind::drop || one.move.kind == Kind::timer ||
                                       one.move.vote == events::Vote::no;
                    return one.move.kind == Kind::order || (fails && seed % 2 == 0);
                });
                if (offers.empty()) break;
                const auto move = random.chance(700) ? stepper.default_move() : std::nullopt;
                QVERIFY(stepper.apply(move.value_or(offers[random.below(offers.size())].move)).ok());
            }
            const checks::CheckResult audit = stepper.invariants().back();
            QVERIFY2(audit.holds, (audit.why.english() + " with seed " + std::to_string(seed)).c_str());
            committed += static_cast<int>(audit.checked);
        }
        QVERIFY(committed > 10);
    }

    void a_counterexample_of_the_search_violates_the_same_invariant_on_the_real_cores() {
        for (const auto& [variant, invariant] : {std::pair{Variant::refund_after_timeout, "Saga result"},
                                                 {Variant::refusals_not_final, "Saga result"},
                                                 {Variant::no_outbox, "Saga end"}}) {
            const auto found = required(simulation::explore::explore_saga(variant, 2, {.violations_max = 25}));
            QVERIFY(found.violations.size() > 1);
            for (const auto& violation : found.violations) {
                QCOMPARE(violation.invariant.english(), invariant);
                const auto replayed = required(simulation::run_scenario(violation.scenario, "found"));
                QVERIFY2(replayed.failed_move.empty() && violated(replayed.invariants) == QStringList{invariant},
                         qPrintable(violated(replayed.invariants).join(", ") + "\n" + violation.scenario.c_str()));
            }
        }
        const auto correct = required(simulation::explore::explore_saga(Variant::correct, 2, {}));
        QVERIFY(correct.report.complete && correct.violations.empty());
    }

    void the_correct_saga_ends_right_after_random_moves() {
        std::set<std::string> ends;
        constexpr std::uint64_t retry_waits_for_its_key = 38341;
        for (std::uint64_t run = 0; run <= 60; ++run) {
            const std::uint64_t seed = run < 30 ? run : run < 60 ? rotation() * 100 + run : retry_waits_for_its_key;
            base::Prng random(seed);
            Stepper stepper = stepper_of(simulation::explore::saga_scenario(Variant::correct));
            for (int made = 0; made < 70; ++made) {
                auto offers = stepper.offered();
                std::erase_if(offers, [](const auto& one) { return one.move.kind == Kind::order; });  // A forced outcome can be wrong.
                auto move = random.chance(700) ? stepper.default_move() : std::nullopt;
                if (!move) move = offers[random.below(offers.size())].move;
                if (move->kind == Kind::vote && random.chance(350)) move->vote = events::Vote::no;
                QVERIFY(stepper.apply(*move).ok());
            }
            for (const auto& offered : stepper.offered())
                if (offered.move.kind == Kind::restart || offered.move == simulation::client_move(Action::restart))
                    QVERIFY(stepper.apply(offered.move).ok());
            lessons::play_to_end(stepper, lessons::Steps::take);
            const std::string end = stepper.situation().client.value_or(simulation::NodeSituation()).status.at(1).text.english();
            const std::string where = "seed " + std::to_string(seed) + " ends " + end;
            QVERIFY2(lessons::violations_to_show(stepper).empty(),
                     (where + base::join(lessons::violations_to_show(stepper)).english()).c_str());
            QVERIFY2(QStringList({"paid", "rejected", "refunded", "stranded"}).contains(end.c_str()), where.c_str());
            QVERIFY2(balance(stepper, "mara") == (end == "paid" || end == "stranded" ? 8000 : 20000), where.c_str());
            QVERIFY2(balance(stepper, "shop") == (end == "paid" ? 12000 : 0), where.c_str());
            QCOMPARE(stepper.history().back().money_in_transit.english(), end == "stranded" ? "120.00 in transit" : "");
            QCOMPARE(required(simulation::run_scenario(stepper.scenario_text(), "saved")).trace_hash, stepper.result().trace_hash);
            ends.insert(end);
        }
        QCOMPARE(ends.size(), 4U);
    }

    void a_refund_outlasts_a_crash_of_its_bank_at_any_move() {
        auto player = required(lessons::Player::start(required(lessons::open_lesson("saga"))));
        while (player.lesson().pages[player.page()].id != "refund") QVERIFY(player.next());
        const auto moves = lessons::moves_of(player.stepper());
        for (auto end = moves.begin(); end != moves.end(); ++end) {
            Stepper stepper = required(lessons::replayed(player.lesson().scenario, {moves.begin(), end}));
            QVERIFY(stepper.apply(move_at(Kind::crash, "A")).ok());
            lessons::play_to_end(stepper, lessons::Steps::take);
            QVERIFY(stepper.history().size() < 200 && stepper.apply(move_at(Kind::restart, "A")).ok());
            lessons::play_to_end(stepper, lessons::Steps::take);
            QCOMPARE(balance(stepper, "transit"), 0);
            QCOMPARE(balance(stepper, "mara"), 20000);
        }
    }

    void a_client_needs_an_allowance_to_crash() {
        auto player = required(lessons::Player::start(required(lessons::open_lesson("break-the-saga"))));
        QVERIFY(player.apply(simulation::client_move(Action::crash)).ok());
        QCOMPARE(lessons::grade(player).at(0).english(), "The challenge does not allow this move: The saga crashes.");
        QVERIFY(error_text(lessons::compare_with_protocol(player, "2pc")).contains("cannot be compared"));
    }

    void a_wrong_client_is_refused() {
        const std::string saga = simulation::explore::saga_scenario(Variant::correct);
        for (const auto& [text, cause] : {std::pair{trade_in("careful"), "the reader must be"},
                                          {trade_in("plain") + " protocol: '3pc'", "a client needs 2pc"},
                                          {trade_in("plain") + " participants { node: 'Client' }", "is reserved"},
                                          {trade_in("plain") + " expect { violates: 'Saga end' }", "violates must be one of"},
                                          {saga + "moves { client { action: 'deliver' message: 'payout' } }", "the message must be"},
                                          {saga + "moves { client { action: 'pay' } }", "the action must be"}})
            QVERIFY2(error_text(simulation::parse_scenario(text, "wrong", {})).contains(cause), cause);
        QVERIFY(required(simulation::run_scenario(saga + "expect { client: 'paid' }", "plain")).good());
        QVERIFY(!required(simulation::run_scenario(saga + "expect { client: 'refunded' }", "plain")).good());
    }
};

INDOUBT_TEST(ClientsTest);
#include "clients_test.moc"
