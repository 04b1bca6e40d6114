// SPDX-License-Identifier: GPL-3.0-or-later
// The rows that a running cluster writes from the records in its memory equal those that are rebuilt from its logs.
#include <algorithm>
#include <filesystem>
#include <map>

#include "base/prng.h"
#include "storage/read_model/schema.h"
#include "storage/read_model/snapshot.h"
#include "support/submit_many.h"
#include "support/test_main.h"

using namespace indoubt;

class LiveRowsTest : public QObject {
    Q_OBJECT
    using Rows = std::map<base::Xid, std::string>;

    // Empty until the file has every record and no payment is open.
    static Rows settled_rows(tests::LiveCluster& live) {
        auto file = read_model::Snapshot::open(live.path() + "/payments.sqlite", {});
        if (!file) return {};
        const auto info = live.client().info().value();
        for (const auto& node : info.nodes) {
            const auto is_at_end = [&](const read_model::LogPosition& log) { return log.node == node.node && log.lsn == node.last_lsn; };
            if (std::ranges::none_of(file->progress().logs, is_at_end)) return {};
        }
        Rows rows;
        bool open = false;
        const view::View none;
        const auto keep = [&](const view::TransactionPtr& row) {
            rows[row->xid] = read_model::encode_payment(*row);
            open = open || row->open();
            return true;
        };
        return file->scan({{}, {&none, 0, nullptr, {}}}, read_model::no_limit, keep) && !open ? rows : Rows();
    }
    static Rows rows_now(tests::LiveCluster& live) {
        Rows rows;
        (void)QTest::qWaitFor([&] { return !(rows = settled_rows(live)).empty(); }, tests::wait_limit_ms);
        return rows;
    }

  private slots:
    void rows_equal_those_rebuilt_from_the_logs_data() {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= 3; ++seed) QTest::addRow("seed %d", seed) << seed;
    }
    void rows_equal_those_rebuilt_from_the_logs() {
        QFETCH(int, seed);
        base::Prng random(static_cast<std::uint64_t>(seed));
        const std::vector<std::string> faults{"drop COMMIT from T to B", "drop ACK from A to T", "duplicate PREPARE from T to C"};
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        std::size_t submitted = 0;
        for (int step = 0; step < 24; ++step) {
            const std::string name = "S" + std::to_string(step);
            const auto count = static_cast<int>(1 + random.below(60));
            if (random.chance(300)) QVERIFY(live.client().add_fault(faults[random.below(faults.size())], "Ana").ok());
            QCOMPARE(tests::submit_many(live.client(), name, count).size(), count);
            const auto last = live.client().submit(tests::story_payment(name, random.chance(500) ? 100 : 900'000'000, 10), std::nullopt,
                                                   client::Wait::decided);
            QVERIFY(last.ok());
            submitted += static_cast<std::size_t>(count) + 1;
            if (step % 12 != 11) continue;
            QVERIFY(!rows_now(live).empty());
            live.stop();
            QVERIFY(live.start().ok());
        }
        const Rows written = rows_now(live);
        QCOMPARE(written.size(), submitted);
        live.stop();
        QVERIFY(std::filesystem::remove(live.path() + "/payments.sqlite"));
        QVERIFY(live.start().ok());
        const Rows rebuilt = rows_now(live);
        QCOMPARE(rebuilt.size(), written.size());
        for (const auto& [xid, row] : written) QVERIFY2(rebuilt.at(xid) == row, xid.text().c_str());
    }
};

INDOUBT_TEST(LiveRowsTest);
#include "live_rows_test.moc"
