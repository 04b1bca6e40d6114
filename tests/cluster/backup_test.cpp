// SPDX-License-Identifier: GPL-3.0-or-later
// Copies of a cluster. A backup taken under load, while nodes crash, contains everything acknowledged before it began. Files copied one
// after the other are detected as inconsistent. A directory that was only moved is accepted.
#include <atomic>
#include <filesystem>
#include <fstream>
#include <thread>

#include "cluster/backups.h"
#include "cluster/promises.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::LiveCluster;
using tests::save;
using tests::stands_still;
using tests::wrong_with;

namespace {

// A cluster may log after this object is gone, so they share the lines.
class StartLines {
  public:
    void listen(cluster::ClusterOptions& options) const {
        options.log_line = [lines = m_lines](cluster::Remark remark, const std::string& line) {
            const std::lock_guard lock(lines->mutex);
            lines->all += line + "\n";
            if (remark == cluster::Remark::trouble) lines->trouble += line + "\n";
        };
    }
    std::string all() const { return read(m_lines->all); }
    std::string trouble() const { return read(m_lines->trouble); }

  private:
    struct Lines {
        std::mutex mutex;
        std::string trouble, all;
    };
    std::string read(const std::string& text) const {
        const std::lock_guard lock(m_lines->mutex);
        return text;
    }
    const std::shared_ptr<Lines> m_lines = std::make_shared<Lines>();
};

cluster::ClusterOptions copies_under_load(const LiveCluster& live, const QString& protocol, int faults) {
    auto options = live.options();
    options.protocol = {protocol.toStdString(), false};
    options.faults = faults;
    options.story_accounts = false;
    options.bench_accounts = tests::load_accounts;
    options.announce = false;
    return options;
}

std::string paid_in(LiveCluster& live, const std::string& key) {
    auto paid = live.client().submit(tests::story_payment(key), std::nullopt, client::Wait::applied);
    return paid ? paid->xid.text() : paid.error().message.english();
}

}  // namespace

class BackupTest : public QObject {
    Q_OBJECT

  private slots:
    void a_backup_under_load_contains_everything_acknowledged_before_it_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<int>("faults");
        QTest::newRow("2pc-pa") << "2pc-pa" << 0;
        QTest::newRow("2pc-pc") << "2pc-pc" << 0;
        QTest::newRow("paxos-commit") << "paxos-commit" << 1;
        QTest::newRow("raft-2pc") << "raft-2pc" << 1;
    }
    void a_backup_under_load_contains_everything_acknowledged_before_it() {
        QFETCH(QString, protocol);
        QFETCH(int, faults);
        LiveCluster live;
        QVERIFY(live.start(copies_under_load(live, protocol, faults)).ok());
        QTemporaryDir copies;
        tests::Promises promises;
        std::mutex mutex;
        std::vector<std::pair<std::string, events::Outcome>> heard;
        std::atomic<bool> enough{false};
        const auto hears = [&](const std::string& key, events::Outcome outcome) {
            std::lock_guard lock(mutex);
            heard.emplace_back(key, outcome);
        };
        std::thread load([&] {
            base::Prng prng(23);
            tests::run_load(live.client(), {"P", 12, [&](int) { return !enough.load(); }, hears}, prng, promises,
                            [] { std::this_thread::sleep_for(std::chrono::milliseconds(300)); });
        });
        std::vector<std::size_t> known;  // replies that clients had received before each backup began
        std::string failed;
        const auto heard_since = [&](std::size_t before) {
            std::lock_guard lock(mutex);
            return heard.size() - before;
        };
        for (int i = 0; i < 3 && failed.empty(); ++i) {
            const std::size_t before = known.empty() ? 0 : known.back();
            for (int ms = 0; ms < 30'000 && heard_since(before) < 30; ++ms) std::this_thread::sleep_for(std::chrono::milliseconds(1));
            if (i == 1) (void)live.client().node(base::NodeId::of("B"), client::NodeAction::crash, "Ana");
            {
                std::lock_guard lock(mutex);
                known.push_back(heard.size());
            }
            const auto saved = save(live, copies.filePath(QString::number(i)).toStdString());
            if (!saved) failed = saved.error().message;
            if (i == 1) (void)live.client().node(base::NodeId::of("B"), client::NodeAction::start, "Ana");
        }
        enough = true;
        load.join();
        QVERIFY2(failed.empty(), failed.c_str());
        live.stop();
        QVERIFY(known.back() > 0);

        for (int i = 0; i < 3; ++i) {
            LiveCluster copy;
            const auto restored = backup::restore(copies.filePath(QString::number(i)).toStdString(), copy.path());
            QVERIFY2(restored.ok(), restored.ok() ? "" : restored.error().message.c_str());
            const auto verdict = backup::verify(backup::logs_in(copy.path()), {});
            QVERIFY2(verdict.whole() && !verdict.sums.empty(), wrong_with(verdict).c_str());
            auto options = copies_under_load(copy, protocol, faults);
            options.protocol.reset();  // the protocol is stored
            options.faults.reset();
            const auto started = copy.start(options);
            QVERIFY2(started.ok(), started.ok() ? "" : started.error().message.c_str());
            tests::Promises then = promises;
            for (auto& [key, outcome] : then.told) outcome = events::Outcome::none;
            for (std::size_t n = 0; n < known[static_cast<std::size_t>(i)]; ++n) then.told[heard[n].first] = heard[n].second;
            tests::Books books;
            tests::Books::Counts counts;
            const std::string broken = books.check(copy.client(), then, faults, counts);
            QVERIFY2(broken.empty(), broken.c_str());
        }
    }

    void a_client_does_not_fail_over_to_a_restored_copy() {
        LiveCluster live, copy;
        QVERIFY(live.start().ok());
        QTemporaryDir saved;
        QVERIFY(save(live, saved.filePath("backup").toStdString()).ok());
        QVERIFY(backup::restore(saved.filePath("backup").toStdString(), copy.path()).ok());
        QVERIFY(copy.start().ok());
        std::vector<client::Connection> both;
        for (LiveCluster* one : {&live, &copy}) both.push_back({one->cluster().address(), one->cluster().token_file().string()});
        const auto is_rejected = [&] {
            const auto paid = client::connect(both).value()->submit(tests::story_payment("COPY"), std::nullopt, client::Wait::decided);
            return !paid && paid.error().message.find(copy.cluster().address() + " serves a copy") != std::string::npos;
        };
        for (int order = 0; order < 2; ++order) {
            QVERIFY(is_rejected());
            std::swap(both.front(), both.back());
        }
        live.stop();
        QVERIFY(is_rejected());
        QVERIFY(copy.client().list({}, 10)->transactions.empty());
    }

    void a_restored_cluster_says_so_at_each_start_and_gives_out_xids_of_its_own() {
        LiveCluster live, copy;
        QVERIFY(live.start().ok());
        const std::string before = paid_in(live, "BEFORE");
        QTemporaryDir saved;
        QVERIFY(save(live, saved.filePath("backup").toStdString()).ok());
        QVERIFY(backup::restore(saved.filePath("backup").toStdString(), copy.path()).ok());
        QSet<QString> xids{QString::fromStdString(before)};
        for (int round = 0; round < 3; ++round) {
            StartLines said;
            auto options = copy.options();
            said.listen(options);
            QVERIFY(copy.start(options).ok());
            QVERIFY2(said.trouble().find("restored copy of \"Local sandbox\"") != std::string::npos, said.trouble().c_str());
            if (round == 0)  // once, not once per node
                QVERIFY2(QString::fromStdString(said.all()).count("New payments wait until") == 1, said.all().c_str());
            QCOMPARE(paid_in(copy, "BEFORE"), before);  // it was paid, in both
            for (LiveCluster* one : {&live, &copy}) xids.insert(QString::fromStdString(paid_in(*one, "ROUND-" + std::to_string(round))));
            live.stop();
            copy.stop();
            QVERIFY(live.start().ok());
        }
        QCOMPARE(xids.size(), qsizetype{7});
    }

    void an_invalid_backup_is_rejected_with_the_file_name() {
        LiveCluster live;
        QVERIFY(live.start().ok());
        paid_in(live, "INV-1");
        QTemporaryDir saved;
        const std::string backup = saved.filePath("backup").toStdString(), data = saved.filePath("data").toStdString();
        QVERIFY(save(live, backup).ok());
        QVERIFY(save(live, backup).error().message.find("is not empty") != std::string::npos);
        const auto refused = [&](const std::string& word) {
            const auto restored = backup::restore(backup, data);
            if (restored) return std::string("it was restored");
            if (std::filesystem::exists(data) && !std::filesystem::is_empty(data)) return std::string("something is left");
            return restored.error().message.find(word) != std::string::npos ? std::string() : restored.error().message.english();
        };
        using std::filesystem::rename;
        rename(backup + "/B.log", backup + "/elsewhere");
        QCOMPARE(refused("B.log"), std::string());
        rename(backup + "/elsewhere", backup + "/B.log");
        rename(backup + "/backup", backup + "/elsewhere");
        QCOMPARE(refused("the file backup"), std::string());
        rename(backup + "/elsewhere", backup + "/backup");
        {
            std::fstream file(backup + "/A.log", std::ios::in | std::ios::out | std::ios::binary);
            file.seekp(9000);
            file.put('x').put('y');
        }
        QCOMPARE(refused("A.log"), std::string());
        auto options = live.options();
        options.data_directory = backup;
        const auto started = cluster::Cluster::start(options);
        QVERIFY(!started.ok() && started.error().message.find("indoubtctl restore") != std::string::npos);
        for (const auto& entry : std::filesystem::directory_iterator(backup))
            QVERIFY((entry.status().permissions() & std::filesystem::perms(077)) == std::filesystem::perms::none);
        QVERIFY((std::filesystem::status(backup).permissions() & std::filesystem::perms(077)) == std::filesystem::perms::none);
    }

    // `cp -r` is not atomic: payments made meanwhile are in the later files but not in the earlier ones.
    void files_copied_one_after_the_other_are_recognised_with_what_is_missing() {
        LiveCluster live, copy;
        QVERIFY(live.start().ok());
        paid_in(live, "EARLY");
        std::filesystem::create_directories(copy.path());
        std::filesystem::permissions(copy.path(), std::filesystem::perms::owner_all);
        for (const char* node : {"T", "A", "B", "C"}) {
            QTRY_VERIFY_WITH_TIMEOUT(stands_still(live), 20'000);  // otherwise the log's companion file is ahead of the copy
            for (const char* tail : {".db", ".db-wal", ".db.lock"})
                std::filesystem::copy_file(live.path() + "/" + node + tail, copy.path() + "/" + node + tail);
            paid_in(live, std::string("WHILE-") + node);
        }
        StartLines said;
        auto options = copy.options();
        said.listen(options);
        const auto started = copy.start(options);
        QVERIFY2(started.ok(), started.ok() ? "" : started.error().message.c_str());
        QVERIFY2(said.trouble().find("were copied while their cluster was running") != std::string::npos &&
                     said.trouble().find("They are inconsistent") != std::string::npos,
                 said.all().c_str());
        QVERIFY2(said.trouble().find("node T has lost records") != std::string::npos, said.all().c_str());
        copy.stop();
        StartLines again;
        again.listen(options);
        QVERIFY(copy.start(options).ok());
        QVERIFY2(again.all().find("were copied while") == std::string::npos, again.all().c_str());
    }

    void a_copy_whose_companion_files_are_ahead_of_the_logs_is_rejected_and_names_every_node() {
        LiveCluster live, copy;
        QVERIFY(live.start().ok());
        std::filesystem::create_directories(copy.path());
        std::filesystem::permissions(copy.path(), std::filesystem::perms::owner_all);
        for (const char* tail : {".db", ".db-wal", ".db.lock"}) {
            for (const char* node : {"T", "A", "B", "C"})
                std::filesystem::copy_file(live.path() + "/" + node + tail, copy.path() + "/" + node + tail);
            paid_in(live, std::string("WHILE") + tail);
            QTRY_VERIFY_WITH_TIMEOUT(stands_still(live), 20'000);
        }
        const auto started = copy.start();
        QVERIFY(!started.ok());
        const std::string& why = started.error().message;
        for (const char* node : {"T", "A", "B", "C"})
            QVERIFY2(why.find(std::string("/") + node + ".db were copied while the node was writing them") != std::string::npos,
                     why.c_str());
    }

    void a_directory_that_was_moved_or_copied_at_rest_raises_no_alarm() {
        LiveCluster live, copy;
        QVERIFY(live.start().ok());
        paid_in(live, "INV-1");
        live.stop();
        std::filesystem::remove_all(live.path() + "/run");  // sockets
        std::filesystem::copy(live.path(), copy.path(), std::filesystem::copy_options::recursive);
        StartLines said;
        auto options = copy.options();
        said.listen(options);
        const auto started = copy.start(options);
        QVERIFY2(started.ok(), started.ok() ? "" : started.error().message.c_str());
        QVERIFY2(said.all().find("copy") == std::string::npos && said.all().find("copied") == std::string::npos &&
                     said.all().find("lost") == std::string::npos,
                 said.all().c_str());
    }
};

INDOUBT_TEST(BackupTest);
#include "backup_test.moc"
