// SPDX-License-Identifier: GPL-3.0-or-later
#include <map>
#include <set>

#include "support/test_main.h"
#include "client/fake_cluster.h"
#include "client/load/generator.h"
#include "client/import/mapping.h"
#include "payments/files/text.h"
#include "client/load/traffic_run.h"

using namespace indoubt;
using namespace indoubt::tests;
using namespace indoubt::workload;

// The plainest ledger: a balance and a limit for each account.
struct Ledger {
    struct Account {
        std::string holder;
        base::Currency currency;
        std::int64_t minor = 0, limit_minor = -1;
    };
    std::map<std::string, Account> accounts;
    std::int64_t fees_taken = 0, most_fees = 0;

    // What is open already stays as it is, and is told: as TrafficRun does.
    void open(MorningTraffic& traffic) {
        for (const auto& [node, lines] : traffic.accounts())
            for (const auto& line : lines) {
                const auto at = accounts.try_emplace(line.account, Account{line.holder, line.currency, line.posted_minor, line.limit_minor}).first;
                traffic.found(node, line.account, at->second.minor);
            }
    }
    bool pay(const events::Payment& payment) {
        for (const auto& leg : payment.legs) {
            const Account& account = accounts.at(leg.account);
            if (leg.kind != events::LegKind::debit) continue;
            if (account.minor < leg.amount.minor || (account.limit_minor >= 0 && leg.amount.minor > account.limit_minor)) return false;
        }
        for (const auto& leg : payment.legs) {
            Account& account = accounts.at(leg.account);
            account.minor += leg.signed_minor();
            if (leg.kind != events::LegKind::fee) continue;
            fees_taken = std::max(fees_taken, leg.amount.minor);
            most_fees = std::max(most_fees, account.minor);
        }
        return true;
    }
};

class GeneratorTest : public QObject {
    Q_OBJECT
  private slots:
    void every_generated_payment_is_a_valid_one_of_known_accounts() {
        MorningTraffic traffic(FakeCluster::shape(), 7, "r1");
        std::map<std::pair<base::NodeId, std::string>, base::Currency> known;
        for (const auto& [node, lines] : traffic.accounts())
            for (const auto& line : lines) known[{node, line.account}] = line.currency;
        std::set<std::string> keys, currencies;
        std::map<std::size_t, int> participants;
        for (int i = 0; i < 3000; ++i) {
            const auto payment = traffic.next(0);
            const auto valid = events::validate(payment);
            QVERIFY2(valid.ok(), valid.ok() ? "" : valid.error().message.c_str());
            std::set<base::NodeId> nodes;
            for (const auto& leg : payment.legs) {
                nodes.insert(leg.node);
                const auto found = known.find({leg.node, leg.account});
                QVERIFY2(found != known.end(), leg.account.c_str());
                QVERIFY(found->second == leg.amount.currency);
            }
            ++participants[nodes.size()];
            keys.insert(payment.idempotency_key);
            currencies.insert(payment.amount.currency.code());
        }
        QCOMPARE(keys.size(), std::size_t{3000});
        QCOMPARE(currencies.size(), std::size_t{3});
        QVERIFY(participants[3] > 2000);  // the fee is why three vote
        QCOMPARE(participants[1], 0);
    }

    void the_same_seed_gives_the_same_payments_and_another_run_other_keys() {
        MorningTraffic a(FakeCluster::shape(), 7, "r1"), b(FakeCluster::shape(), 7, "r1"), c(FakeCluster::shape(), 7, "r2");
        for (int i = 0; i < 100; ++i) {
            const auto first = a.next(5), second = b.next(5), third = c.next(5);
            QVERIFY(first == second);
            QVERIFY(first.idempotency_key != third.idempotency_key);
            QVERIFY(first.amount == third.amount);
        }
    }

    // People quote references: none of a long run comes again, nor one of yesterday's.
    void no_reference_comes_twice_in_a_long_run_or_in_the_next_one() {
        std::set<std::string> references, keys, instructions;
        std::size_t made = 0;
        for (const auto& [run, payments] : {std::pair{"1766226000", 100'400}, {"1766229600", 400}}) {
            MorningTraffic traffic(FakeCluster::shape(), 7, run);
            for (int i = 0; i < payments; ++i, ++made) {
                const auto payment = traffic.next(0);
                references.insert(payment.refs.reference);
                instructions.insert(payment.refs.instruction_id);
                keys.insert(payment.idempotency_key);
            }
        }
        QCOMPARE(references.size(), made);
        QCOMPARE(instructions.size(), made);
        QCOMPARE(keys.size(), made);
    }

    // Days of traffic: money comes back the way it went. Also where `traffic` was started again in the middle, with other payments.
    void under_one_payment_in_twenty_is_refused_however_long_it_runs() {
        constexpr int runs = 4, payments = 25'000;
        for (const std::uint64_t seed : {1, 2, 7}) {
            Ledger ledger;
            for (int run = 0; run < runs; ++run) {
                MorningTraffic traffic(FakeCluster::shape(), run % 2 == 0 ? seed : seed + 100, std::to_string(run));
                ledger.open(traffic);
                int refused = 0;
                for (int i = 0; i < payments; ++i) refused += ledger.pay(traffic.next(0)) ? 0 : 1;
                QVERIFY2(refused * 20 < payments, qPrintable(QStringLiteral("seed %1, run %2: %3 refused").arg(seed).arg(run).arg(refused)));
                QVERIFY(refused > 0);  // refusals belong to a morning
            }
            QVERIFY(ledger.fees_taken > 0);  // fees are taken...
            QVERIFY2(ledger.most_fees < 500'000, qPrintable(QString::number(ledger.most_fees)));  // ...and go back, too
        }
    }

    // As an older version left them: everything with the shops and those who take fees, and the customers have nothing.
    void accounts_that_were_drained_recover() {
        Ledger ledger;
        MorningTraffic traffic(FakeCluster::shape(), 3, "r");
        ledger.open(traffic);
        std::int64_t taken = 0;
        for (auto& [key, account] : ledger.accounts)
            if (account.currency == base::Currency::of("EUR")) taken += std::exchange(account.minor, 0);
        for (auto& [key, account] : ledger.accounts)
            if (account.holder == "Fees Hafenbank" || account.holder == "Kade Koffie") account.minor = taken / 2;
        ledger.open(traffic);
        int refused = 0;
        for (int i = 0; i < 20'000; ++i) refused += ledger.pay(traffic.next(0)) ? 0 : 1;
        QVERIFY2(refused < 1000, qPrintable(QString::number(refused)));
    }

    void a_generated_iban_has_right_check_digits() {
        QCOMPARE(make_iban("DE", "370400440532013000"), std::string("DE89370400440532013000"));
        QCOMPARE(make_iban("GB", "WEST12345698765432"), std::string("GB82WEST12345698765432"));
        for (const auto& [node, lines] : MorningTraffic(FakeCluster::shape(), 1, "r").accounts())
            for (const auto& line : lines) QVERIFY2(base::is_iban(line.account), line.account.c_str());
    }

    void further_managers_are_no_banks() {
        auto shape = FakeCluster::shape();
        for (const char* name : {"T2", "T3"}) shape.members.push_back({base::NodeId::of(name), "Manager", "", events::ClusterShape::manager});
        const Mapping mapping(shape);
        QCOMPARE(mapping.participants().size(), std::size_t{3});
        MorningTraffic traffic(shape, 7, "r1");
        for (const auto& [node, lines] : traffic.accounts()) QVERIFY2(shape.participates(node), node.name().c_str());
        for (int i = 0; i < 500; ++i) {
            const auto payment = traffic.next(0);
            for (const auto& leg : payment.legs) QVERIFY2(shape.participates(leg.node), leg.node.name().c_str());
            const auto node = mapping.node_of({"", "ACC", "BANK" + std::string(i % 2 == 0 ? "DE" : "FR") + std::to_string(10 + i % 90)});
            QVERIFY(node && shape.participates(*node));
        }
        // Where managers and accounts share nodes, all of those that keep accounts take part.
        for (auto& member : shape.members)
            if (member.role == events::ClusterShape::by_place && member.node != shape.coordinator) member.role = events::ClusterShape::both;
        QCOMPARE(Mapping(shape).participants().size(), std::size_t{3});
    }

    void bench_transfers_touch_every_participant_and_sum_to_zero() {
        for (std::size_t n = 1; n <= 5; ++n) {
            std::vector<base::NodeId> nodes;
            for (std::size_t i = 0; i < n; ++i) nodes.push_back(base::NodeId::of(std::string(1, static_cast<char>('A' + i))));
            BenchTransfers transfers(nodes, 1000, 3, "r");
            std::set<std::string> keys;
            for (int i = 0; i < 500; ++i) {
                const auto payment = transfers.next();
                QVERIFY(events::validate(payment).ok());
                std::set<base::NodeId> seen;
                for (const auto& leg : payment.legs) seen.insert(leg.node);
                QCOMPARE(seen.size(), n);
                QVERIFY(payment.legs[0].account != payment.legs[1].account);
                keys.insert(payment.idempotency_key);
            }
            QCOMPARE(keys.size(), std::size_t{500});
            QCOMPARE(transfers.accounts(nodes[0], 998, 2).back().account, std::string("A-001000"));
        }
    }

    void traffic_keeps_its_rate_and_stops_when_told() {
        FakeCluster cluster;
        TrafficRun::Options options;
        options.per_second = 2000;
        options.payments_max = 200;
        options.run = "t";
        TrafficRun run(cluster, options);
        QTRY_VERIFY_WITH_TIMEOUT(run.finished(), 5000);
        const auto counts = run.counts();
        QCOMPARE(counts.sent, std::uint64_t{200});
        QCOMPARE(counts.in_flight, std::uint64_t{0});
        QCOMPARE(counts.committed + counts.aborted, std::uint64_t{200});
        QVERIFY(counts.committed > 150);
        QVERIFY(counts.problem.empty());
    }
};

INDOUBT_TEST(GeneratorTest);
#include "generator_test.moc"
