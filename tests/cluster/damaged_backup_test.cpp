// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// A backup while one node's log is damaged saves the other logs. After a restore, that node has lost its log and books again everything
// that the other logs prove.
#include <fstream>

#include "cluster/backups.h"
#include "cluster/node_files.h"
#include "storage/stored_records.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;

namespace {

constexpr int payments_made = 5;

// The net amount moved by payments, regardless of the opening balance.
std::int64_t moved(tests::LiveCluster& live, const std::string& account) {
    const auto found = live.client().history(account);
    return found ? found->account.posted_minor - found->account.opening_minor : 0;
}

std::string only_named(const backup::Verdict& verdict, NodeId damaged) {
    for (const auto& node : verdict.nodes)
        if (node.problems.empty() == (node.node == damaged)) return tests::wrong_with(verdict) + "wrong about node " + node.node.name();
    return verdict.sums.empty() && !verdict.whole() ? "" : "nobody can know the sums";
}

}  // namespace

class DamagedBackupTest : public QObject {
    Q_OBJECT

    using Break = void (*)(const std::string& database);
    struct Damage {
        const char* name;
        Break break_it;
    };
    static const std::vector<Damage>& damages() {
        static const std::vector<Damage> all = {
            {"cut off", [](const std::string& db) { std::filesystem::resize_file(db, std::filesystem::file_size(db) / 2); }},
            {"no database", [](const std::string& db) { std::ofstream(db, std::ios::trunc) << std::string(8192, 'x'); }},
            {"missing", [](const std::string& db) { std::filesystem::remove(db); }},
            {"one record", [](const std::string& db) { QVERIFY(tests::damage_record(db, 7)); }},
        };
        return all;
    }

  private slots:
    void the_others_are_saved_and_prove_what_the_damaged_one_had_booked_data() {
        QTest::addColumn<QString>("node");
        QTest::addColumn<int>("damage");
        for (const char* node : {"A", "T"})
            for (std::size_t i = 0; i < damages().size(); ++i)
                QTest::addRow("%s, %s", node, damages()[i].name) << node << static_cast<int>(i);
    }
    void the_others_are_saved_and_prove_what_the_damaged_one_had_booked() {
        QFETCH(QString, node);
        QFETCH(int, damage);
        const NodeId damaged = NodeId::of(node.toStdString());
        tests::LiveCluster live, copy;
        QVERIFY(live.start().ok());
        for (int i = 0; i < payments_made; ++i)
            QVERIFY(live.client().submit(tests::story_payment("P" + std::to_string(i)), std::nullopt, client::Wait::applied).ok());
        live.stop();
        damages()[static_cast<std::size_t>(damage)].break_it(live.path() + "/" + node.toStdString() + ".db");
        QVERIFY(live.start().ok());
        QCOMPARE(tests::node_status(live, damaged.name().c_str()).state, std::string("down"));

        const std::string backup = live.path() + "/../backup";
        const auto saved = tests::save(live, backup);
        QVERIFY2(saved.ok(), saved.ok() ? "" : saved.error().message.c_str());
        QVERIFY(saved->damaged() == std::vector{damaged});
        const auto read = backup::check_backup(backup);
        QVERIFY2(read.ok() && read->damaged() == saved->damaged(), read.ok() ? "" : read.error().message.c_str());
        for (std::size_t i = 0; i < saved->logs.size(); ++i) QCOMPARE(read->logs[i].damage, saved->logs[i].damage);
        const std::string in_backup = only_named(backup::verify(backup::logs_of(*read, backup), {}), damaged);
        QVERIFY2(in_backup.empty(), in_backup.c_str());

        QVERIFY(backup::restore(backup, copy.path()).ok());
        QVERIFY(!backup::verify(backup::logs_in(copy.path()), {}).whole());
        const auto started = copy.start();
        QVERIFY2(started.ok(), started.ok() ? "" : started.error().message.c_str());
        QCOMPARE(tests::node_status(copy, damaged.name().c_str()).state, std::string("down"));
        const auto accepted = copy.client().accept_loss(damaged, "the backup has no more", "Ana");
        QVERIFY2(accepted.ok(), accepted.ok() ? "" : accepted.error().message.c_str());
        QTRY_COMPARE_WITH_TIMEOUT(moved(copy, tests::mara_account), std::int64_t{-12000 * payments_made}, 20'000);
        QCOMPARE(moved(copy, tests::shop_account), std::int64_t{11940 * payments_made});
        // The restored cluster reports an earlier payment as paid once it has recovered the lost log's part.
        base::Result<client::SubmitReply> again = base::unavailable("nobody was asked");
        QTRY_VERIFY_WITH_TIMEOUT(
            (again = copy.client().submit(tests::story_payment("P0"), std::nullopt, client::Wait::decided)).ok() && again->duplicate,
            20'000);
        QCOMPARE(moved(copy, tests::mara_account), std::int64_t{-12000 * payments_made});
    }

    void where_no_log_can_be_read_there_is_no_backup() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        auto cut = client::cut_logs({{live.cluster().address(), live.cluster().token_file().string()}});
        QVERIFY(cut.ok());
        backup::Source source{cut->data_directory, {}, cut->hlc, cut->shape.identity, cut->shape.name};
        for (const auto& log : cut->logs) source.logs.push_back({log.node, log.database + ".elsewhere"});
        const std::string backup = live.path() + "/../backup";
        const auto saved = backup::back_up(source, backup, {});
        QVERIFY(!saved.ok() && saved.error().code == base::ErrorCode::data_loss);
        QVERIFY(std::filesystem::is_empty(backup));
    }
};

INDOUBT_TEST(DamagedBackupTest);
#include "damaged_backup_test.moc"
