// SPDX-License-Identifier: GPL-3.0-or-later
// If one bank's database cannot be read at startup, that bank stays down and reports why, and the others keep serving.
#include <fstream>

#include "cluster/node_files.h"
#include "support/test_main.h"

using namespace indoubt;
using base::ErrorCode;
using base::NodeId;
using client::NodeAction;
using client::Wait;

namespace {

// From Hafenbank (A) to Kestrel Pay (C): B has no part in it.
events::Payment without_b(const std::string& key) {
    events::Payment payment = tests::story_payment(key);
    payment.legs = {{NodeId::of("A"), events::LegKind::debit, tests::mara_account, {5000, base::Currency::of("EUR")}},
                    {NodeId::of("C"), events::LegKind::credit, tests::fees_account, {5000, base::Currency::of("EUR")}}};
    payment.amount.minor = 5000;
    payment.creditor = {"Kestrel Pay fees", tests::fees_account, ""};
    return payment;
}

void overwrite_file(const std::string& path, const std::string& text) { std::ofstream(path, std::ios::trunc | std::ios::binary) << text; }

}  // namespace

class DamagedTest : public QObject {
    Q_OBJECT

    using Break = void (*)(const std::string& directory);
    struct Damage {
        const char* name;
        Break break_it;
    };
    static const std::vector<Damage>& damages() {
        static const std::vector<Damage> all = {
            {"cut off",
             [](const std::string& d) { std::filesystem::resize_file(d + "/B.db", std::filesystem::file_size(d + "/B.db") / 2); }},
            {"no database", [](const std::string& d) { overwrite_file(d + "/B.db", std::string(8192, 'x')); }},
            {"empty", [](const std::string& d) { overwrite_file(d + "/B.db", ""); }},
            {"missing", [](const std::string& d) { std::filesystem::remove(d + "/B.db"); }},
            {"a directory",
             [](const std::string& d) { std::filesystem::remove(d + "/B.db"), std::filesystem::create_directory(d + "/B.db"); }},
            {"another node's",
             [](const std::string& d) {
                 std::filesystem::copy_file(d + "/A.db", d + "/B.db", std::filesystem::copy_options::overwrite_existing);
             }},
            {"another program's",
             [](const std::string& d) {
                 std::fstream file(d + "/B.db", std::ios::in | std::ios::out | std::ios::binary);
                 file.seekp(68);  // of the header: the application id
                 file.write("NOPE", 4);
             }},
        };
        return all;
    }

  private slots:
    void a_damaged_participant_stays_down_and_the_others_serve_data() {
        QTest::addColumn<int>("damage");
        for (std::size_t i = 0; i < damages().size(); ++i) QTest::newRow(damages()[i].name) << static_cast<int>(i);
    }
    void a_damaged_participant_stays_down_and_the_others_serve() {
        QFETCH(int, damage);
        std::mutex mutex;  // These two outlive the cluster, which may log until it stops.
        std::string said;
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto before = live.client().submit(tests::story_payment("BEFORE"), std::nullopt, Wait::applied);
        QVERIFY(before.ok() && before->outcome == events::Outcome::commit);
        live.stop();
        const std::string safe = live.path() + "/../safe";
        std::filesystem::create_directory(safe);
        std::filesystem::copy_file(live.path() + "/B.db", safe + "/B.db");
        damages()[static_cast<std::size_t>(damage)].break_it(live.path());

        auto options = live.options();
        options.log_line = [&](cluster::Remark remark, const std::string& line) {
            std::lock_guard lock(mutex);
            if (remark == cluster::Remark::trouble) said += line + "\n";
        };
        const auto started = live.start(options);
        QVERIFY2(started.ok(), started.ok() ? "" : started.error().message.c_str());
        QCOMPARE(tests::node_status(live, "B").state, std::string("down"));
        QVERIFY2(tests::node_status(live, "B").problem.find("B.db") != std::string::npos, tests::node_status(live, "B").problem.c_str());
        const std::string at_start = [&] {
            const std::lock_guard lock(mutex);
            return said;
        }();
        QVERIFY2(at_start.find("node B stays down") != std::string::npos, at_start.c_str());
        for (const char* other : {"T", "A", "C"}) QCOMPARE(tests::node_status(live, other).state, std::string("up"));
        const auto paid = live.client().submit(without_b("MEANWHILE"), std::nullopt, Wait::applied);
        QVERIFY2(paid.ok(), paid.ok() ? "" : paid.error().message.c_str());
        QCOMPARE(paid->outcome, events::Outcome::commit);
        QCOMPARE(live.posted(tests::mara_account), 248000 - 12000 - 5000);
        const auto earlier = live.client().show(before->xid);
        QVERIFY2(earlier.ok(), earlier.ok() ? "" : earlier.error().message.c_str());
        QCOMPARE(earlier.value()->state, view::PaymentState::committed);
        const auto still_damaged = live.client().node(NodeId::of("B"), NodeAction::restart, "Ana");
        QVERIFY(!still_damaged.ok());
        QVERIFY2(still_damaged.error().message.find("B.db") != std::string::npos, still_damaged.error().message.c_str());

        std::filesystem::remove_all(live.path() + "/B.db");
        std::filesystem::copy_file(safe + "/B.db", live.path() + "/B.db");
        const auto back = live.client().node(NodeId::of("B"), NodeAction::restart, "Ana");
        QVERIFY2(back.ok(), back.ok() ? "" : back.error().message.c_str());
        QVERIFY(tests::node_status(live, "B").problem.empty());
        const auto again = live.client().submit(tests::story_payment("AFTER"), std::nullopt, Wait::applied);
        QVERIFY(again.ok() && again->outcome == events::Outcome::commit);
        QCOMPARE(live.posted(tests::shop_account), 31075 + 2 * 11940);
        // The opening balances of B's accounts are still known, so the sums agree.
        const auto accounts = live.client().accounts("", 100);
        QVERIFY(accounts.ok() && !accounts->accounts.empty());
        std::map<std::string, std::int64_t> off;
        for (const auto& row : accounts->accounts) off[row.currency.code()] += row.posted_minor - row.opening_minor;
        for (const auto& [currency, minor] : off) QVERIFY2(minor == 0, (currency + " " + std::to_string(minor)).c_str());
    }

    void a_damaged_coordinator_takes_no_payments_and_everything_can_be_read() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto before = live.client().submit(tests::story_payment("BEFORE"), std::nullopt, Wait::applied);
        QVERIFY(before.ok());
        live.stop();
        overwrite_file(live.path() + "/T.db", std::string(8192, 'x'));
        QVERIFY(live.start().ok());
        const auto refused = live.client().submit(tests::story_payment("NOW"), std::nullopt, Wait::decided);
        QVERIFY(!refused.ok());
        QCOMPARE(refused.error().code, ErrorCode::unavailable);
        QVERIFY2(refused.error().message.find("T.db") != std::string::npos, refused.error().message.c_str());
        QCOMPARE(live.posted(tests::mara_account), 236000);
        QVERIFY(live.show(before->xid));
        const auto known = live.client().list({}, 10);
        QVERIFY(known.ok() && known->transactions.size() == 1);
        // A client that folds the events sees it too. The console's alert depends on that.
        tests::FoldingSink sink;
        auto watching = live.client().watch(sink, 0);
        QVERIFY(QTest::qWaitFor(
            [&] {
                const view::View seen = sink.view();
                const auto causes = seen.causes(seen.last_hlc());
                return !causes.empty() && causes.front().kind == view::Cause::Kind::node_down && causes.front().node == NodeId::of("T");
            },
            tests::wait_limit_ms));
    }

    void where_no_log_can_be_read_nothing_starts() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        live.stop();
        for (const char* node : {"T", "A", "B", "C"}) overwrite_file(live.path() + "/" + node + ".db", std::string(8192, 'x'));
        const auto refused = live.start();
        QVERIFY(!refused.ok());
        QCOMPARE(refused.error().code, ErrorCode::data_loss);
    }

    // A newer version wrote all the logs, so the error is about the program's version and not about damage.
    void a_directory_of_a_newer_version_is_refused() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        live.stop();
        std::fstream file(live.path() + "/A.db", std::ios::in | std::ios::out | std::ios::binary);
        file.seekp(60);  // of the header: the schema's version
        file.write("\0\0\0\x63", 4);
        file.close();
        const auto refused = live.start();
        QVERIFY(!refused.ok());
        QVERIFY2(refused.error().message.find("schema version 99") != std::string::npos, refused.error().message.c_str());
    }

    // The last participant's files are gone, but the other logs still record the number of participants.
    void losing_all_files_of_a_participant_does_not_shrink_the_cluster() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        live.stop();
        tests::remove_node_files(live.path(), "C");
        QVERIFY(live.start().ok());
        QCOMPARE(live.cluster().shape().members.size(), std::size_t{4});
    }
};

INDOUBT_TEST(DamagedTest);
#include "damaged_test.moc"
