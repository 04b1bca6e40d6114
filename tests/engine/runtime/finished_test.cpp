// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/finished.h"

#include <set>

#include "base/prng.h"
#include "engine/runtime/digest.h"
#include "engine/runtime/keys.h"
#include "support/test_main.h"
#include "support/transfer.h"

using namespace indoubt;
using events::Knowledge;
using runtime::FinishedXids;
using runtime::KeyTable;

class FinishedTest : public QObject {
    Q_OBJECT
  private slots:
    void agrees_with_a_plain_set_under_random_operations() {
        for (std::uint64_t seed = 1; seed <= 50; ++seed) {
            base::Prng random(seed);
            FinishedXids finished;
            std::set<std::uint64_t> plain;
            std::uint64_t low = 0;
            const base::NodeId t = base::NodeId::of("T");
            for (int i = 0; i < 400; ++i) {
                const std::uint64_t n = random.below(200);
                if (random.chance(900)) {
                    finished.finish({t, 1, n});
                    plain.insert(n);
                } else {
                    low = std::max(low, n / 2);
                    finished.low_water(t, 1, n / 2);
                }
                const std::uint64_t probe = random.below(210);
                QCOMPARE(finished.contains({t, 1, probe}), probe < low || plain.contains(probe));
                QVERIFY(!finished.contains({t, 2, probe}));
            }
            FinishedXids restored;
            for (const auto& record : finished.records()) restored.restore(*record);
            QVERIFY(restored == finished);
            QCOMPARE(restored.hash(), finished.hash());
        }
    }

    void outcomes_are_kept_above_the_mark_and_within_the_bound() {
        const base::NodeId t = base::NodeId::of("T");
        FinishedXids finished;
        finished.finish({t, 1, 7}, Knowledge::committed);
        finished.finish({t, 1, 5}, Knowledge::aborted);
        finished.finish({t, 1, 6});
        finished.finish({t, 1, 8}, Knowledge::refused, events::Heuristic::rollback);
        QCOMPARE(finished.knowledge({t, 1, 7}), Knowledge::committed);
        QCOMPARE(finished.knowledge({t, 1, 5}), Knowledge::aborted);
        QCOMPARE(finished.knowledge({t, 1, 6}), Knowledge::unknown);
        QCOMPARE(finished.knowledge({t, 2, 7}), Knowledge::unknown);
        finished.low_water(t, 1, 7);
        QCOMPARE(finished.knowledge({t, 1, 5}), Knowledge::unknown);
        QCOMPARE(finished.knowledge({t, 1, 7}), Knowledge::committed);
        FinishedXids restored;
        for (const auto& record : finished.records()) restored.restore(*record);
        QVERIFY(restored == finished);
        finished.low_water(t, 1, 20);
        QCOMPARE(finished.heuristic({t, 1, 8}), events::Heuristic::rollback);  // whoever lost its END asks again

        for (std::uint64_t n = 100; n < 100 + 2 * FinishedXids::outcomes_max; ++n) finished.finish({t, 1, n}, Knowledge::committed);
        QCOMPARE(finished.knowledge({t, 1, 100}), Knowledge::unknown);
        QCOMPARE(finished.knowledge({t, 1, 99 + 2 * FinishedXids::outcomes_max}), Knowledge::committed);
        finished.finish({t, 1, base::xid_counter_max}, Knowledge::aborted);  // a leap allocates nothing
        QCOMPARE(finished.knowledge({t, 1, base::xid_counter_max}), Knowledge::aborted);
        std::size_t bytes = 0;
        for (const auto& record : finished.records()) bytes += record->bytes.size();
        QVERIFY(bytes < 100);
    }

    void the_cluster_of_an_xid_survives_a_snapshot() {
        const base::Xid xid{base::NodeId::of("T"), 3, 8, 0xfedcba98u};
        FinishedXids finished;
        finished.finish(xid, Knowledge::aborted, events::Heuristic::rollback);
        FinishedXids restored;
        for (const auto& record : finished.records()) restored.restore(*record);
        QVERIFY(restored == finished);
        QCOMPARE(restored.heuristic(xid), events::Heuristic::rollback);
        QCOMPARE(restored.knowledge(xid), Knowledge::aborted);
        KeyTable table, again;
        table.put(runtime::key_digest("INV-1"), {xid, 1000, {7, 9}});
        for (const auto& record : table.records()) QVERIFY(again.restore(*record));
        QVERIFY(again.find(runtime::key_digest("INV-1"))->xid == xid);
    }

    void keys_survive_packing() {
        KeyTable table;
        for (int i = 0; i < 40000; ++i)
            table.put(runtime::key_digest("key" + std::to_string(i)), {{base::NodeId::of("T"), 3, static_cast<std::uint64_t>(i)}, 1000 + i, {7, 9}});
        KeyTable restored;
        QVERIFY(table.records().size() > 1);
        for (const auto& record : table.records()) QVERIFY(restored.restore(*record));
        QVERIFY(restored == table);
        QCOMPARE(restored.find(runtime::key_digest("key700"))->xid.counter, std::uint64_t{700});
        events::Record foreign;
        foreign.bytes = "not ours";
        QVERIFY(!restored.restore(foreign));
    }

    // A file imported again by a program that reads more of it is still the payment that it was; any other reference is another one.
    void a_reference_that_was_not_read_then_makes_no_other_payment() {
        events::Payment paid;
        paid.amount = {125'000, base::Currency::of("EUR")};
        paid.debtor.account = "DE37900000010000471108";
        paid.refs.end_to_end_id = "E2E-1";
        const auto digest = runtime::payment_digest(paid);
        events::Payment again = paid;
        again.refs.reference = "December bell";
        QVERIFY(runtime::is_payment(digest, again) && runtime::is_payment(digest, paid) && runtime::is_payment({}, again));
        QVERIFY(!runtime::is_payment(runtime::payment_digest(again), paid));
        again.amount.minor += 1;
        QVERIFY(!runtime::is_payment(digest, again));
    }

    void a_digest_of_a_released_version_still_matches_its_payment() {
        const auto stored = *runtime::digest_from("1a8410719261fb53a194b5ba465adddb");
        auto rent = tests::transfer("RENT", "B", "DE1", "A", "LU1", 1000);
        QVERIFY(runtime::is_payment(stored, *rent));
        rent->by = "ana";
        rent->execution_date = "2024-10-04";
        constexpr std::int64_t paid_s = 20'000 * 86'400LL + 43'200;  // noon of that day
        QVERIFY(runtime::is_payment(stored, *rent, paid_s));
        rent->execution_date = "2024-10-09";
        QVERIFY(!runtime::is_payment(stored, *rent, paid_s));
        QVERIFY(!runtime::is_payment(stored, *tests::transfer("RENT", "B", "DE1", "A", "LU1", 1001)));
    }

    void a_branch_computes_the_digest_of_the_whole_payment_or_none() {
        const auto rent = tests::transfer("RENT", "B", "DE1", "A", "LU1", 1000);
        events::Record prepared;
        prepared.low_water = 1;
        for (const events::Leg& leg : rent->legs) prepared.enrolled.push_back({leg.node});
        for (const events::Leg& leg : rent->legs) {
            auto branch = std::make_shared<events::Payment>(events::branch_of(*rent, leg.node));
            prepared.payment = branch;
            QVERIFY(runtime::prepared_digest(prepared) == runtime::payment_digest(*rent));
            branch->elsewhere.clear();  // as older versions logged it
            QVERIFY(runtime::prepared_digest(prepared) == base::Digest128{});
        }
    }

    // An older client names nobody, and a colleague may repeat what another has ordered.
    void whoever_repeats_an_order_gets_its_first_answer() {
        events::Payment nobody, ana, ben;
        ana.by = "ana";
        ben.by = "ben";
        for (const auto* paid : {&nobody, &ana, &ben})
            for (const auto* again : {&nobody, &ana, &ben}) QVERIFY(runtime::is_payment(runtime::payment_digest(*paid), *again));
    }

    // As programs before the payment's digest wrote them: 48 bytes each, under a digest of their own.
    void keys_of_an_older_snapshot_are_still_found() {
        const auto digest = base::digest128("INV-OLD");
        events::Record old;
        for (const std::uint64_t word : {digest.high, digest.low, base::NodeId::of("T").packed(), std::uint64_t{2}, std::uint64_t{41}, std::uint64_t{1500}})
            for (int i = 0; i < 8; ++i) old.bytes.push_back(static_cast<char>(word >> (8 * i) & 0xff));
        KeyTable table;
        QVERIFY(table.restore(old));
        QVERIFY(!table.find(runtime::key_digest("INV-OLD")));
        QCOMPARE(table.find_oldest("INV-OLD")->xid.counter, std::uint64_t{41});
        KeyTable again;
        for (const auto& record : table.records()) QVERIFY(again.restore(*record));
        QVERIFY(again == table);
        again.drop_older();  // the index has read the log that it comes from
        QVERIFY(!again.find_oldest("INV-OLD"));
    }

    void a_key_leaves_the_table_only_as_the_index_has_it() {
        const auto key = [](int i) { return runtime::key_digest("key" + std::to_string(i)); };
        const auto entry = [](std::uint64_t counter, std::uint64_t payment) { return KeyTable::Entry{{base::NodeId::of("T"), 1, counter}, 1000, {payment, payment}}; };
        const auto packed = [](const KeyTable& table) {
            std::size_t bytes = 0;
            for (const auto& record : table.records()) bytes += record->bytes.size();
            return bytes;
        };
        KeyTable table;
        for (int i = 0; i < 10; ++i) table.put(key(i), entry(static_cast<std::uint64_t>(i), 7));
        const auto first = table.hand_over(6);
        QCOMPARE(first.size(), std::size_t{6});
        QCOMPARE(table.to_hand_over(), std::size_t{4});
        QCOMPARE(table.size(), std::size_t{10});  // all are still found here
        const std::size_t some = packed(table);
        table.put(first[0].key, entry(first[0].xid.counter, 8));  // something is learned of it meanwhile
        QVERIFY(packed(table) > some);
        table.drop(first);
        QCOMPARE(table.size(), std::size_t{5});
        QVERIFY(table.find(first[0].key) && !table.find(first[1].key));
        const auto rest = table.hand_over(100);
        QCOMPARE(rest.size(), std::size_t{5});
        QCOMPARE(packed(table), std::size_t{0});
        table.drop(rest);
        QCOMPARE(table.size(), std::size_t{0});
    }
};

INDOUBT_TEST(FinishedTest);
#include "finished_test.moc"
