// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// A directory from an older version, which dropped old idempotency keys so that only its log records have them. These payments are not paid
// again under any protocol, at the first start or later.
#include <sqlite3.h>

#include "engine/runtime/core.h"
#include "storage/log/sqlite_log.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using client::Wait;

namespace {

constexpr const char* the_payer = "DE37900000010000471108";

// Leaves a node's file as that version did: a snapshot without keys, no later records, and no index.
void forget_keys(const std::string& path, const std::string& node, const events::ClusterShape& shape) {
    {
        std::atomic<int> kept{0};
        storage::LogCallbacks callbacks;
        callbacks.kept = [&](const ports::PaidList&) { ++kept; };
        auto opened = storage::SqliteLog::open(path, {}, callbacks);
        QVERIFY(opened.ok());
        runtime::CoreConfig config;
        config.self = base::NodeId::of(node);
        config.shape = std::make_shared<const events::ClusterShape>(shape);
        runtime::Outputs outputs;
        auto core = runtime::Core::recover(config, opened->recovered, 1, outputs);
        QVERIFY(core.ok());
        (void)core->keys().hand_over(1000);  // discards them
        opened->log->snapshot(opened->recovered.last_lsn, core->snapshot());
        QTRY_COMPARE(opened->log->stats().snapshot_lsn, opened->recovered.last_lsn);
        opened->log->close();
    }
    sqlite3* db = nullptr;
    QCOMPARE(sqlite3_open(path.c_str(), &db), SQLITE_OK);
    QCOMPARE(sqlite3_exec(db, "DROP TABLE paid; DROP TABLE paid_unread; PRAGMA user_version=3", nullptr, nullptr, nullptr), SQLITE_OK);
    sqlite3_close(db);
}

}  // namespace

class PaidLongAgoTest : public QObject {
    Q_OBJECT
  private slots:
    void a_key_that_is_only_in_the_log_is_not_paid_again_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<int>("faults");
        QTest::newRow("2pc-pa") << "2pc-pa" << 0;
        QTest::newRow("paxos-commit") << "paxos-commit" << 1;
        QTest::newRow("raft-2pc") << "raft-2pc" << 1;
    }
    void a_key_that_is_only_in_the_log_is_not_paid_again() {
        QFETCH(QString, protocol);
        QFETCH(int, faults);
        tests::LiveCluster live;
        auto options = live.options();
        options.protocol = {protocol.toStdString(), false};
        options.faults = faults;
        QVERIFY(live.start(options).ok());
        const auto pay = [&](int number, std::int64_t minor = 1000) {
            return live.client().submit(tests::story_payment("INV-" + std::to_string(number), minor, 10), std::nullopt, Wait::applied);
        };
        const std::int64_t before = live.posted(the_payer);
        for (int number = 1; number <= 5; ++number) QVERIFY(pay(number).ok());
        const events::ClusterShape shape = live.cluster().shape();
        live.stop();
        for (const auto& member : shape.members) forget_keys(live.path() + "/" + member.node.name() + ".db", member.node.name(), shape);

        for (int start = 0; start < 3; ++start) {
            QVERIFY(live.start(options).ok());
            for (int number = 1; number <= 5 + start; ++number) {
                const auto again = pay(number);
                QVERIFY2(again.ok(), again.ok() ? "" : again.error().message.c_str());
                QVERIFY(again->duplicate);
                QCOMPARE(again->outcome, events::Outcome::commit);
            }
            const auto other = pay(3, 2000);
            QVERIFY(!other.ok() && other.error().message.find("was already used for a different payment") != std::string::npos);
            QCOMPARE(live.posted(the_payer), before - (5 + start) * 1000);
            const auto fresh = pay(6 + start);
            QVERIFY(fresh.ok() && !fresh->duplicate);
            QCOMPARE(live.posted(the_payer), before - (6 + start) * 1000);
            live.stop();
        }
    }
};

INDOUBT_TEST(PaidLongAgoTest);
#include "paid_long_ago_test.moc"
