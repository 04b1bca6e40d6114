// SPDX-License-Identifier: GPL-3.0-or-later
// Which thread checkpoints the write-ahead log into the database, and which one waits for the sync.
#include <QTemporaryDir>
#include <atomic>
#include <mutex>
#include <thread>

#include "storage/disk/vfs_shim.h"
#include "storage/log/checkpointer.h"
#include "storage/log/write_connection.h"
#include "storage/log_support.h"
#include "support/test_main.h"

namespace indoubt {

namespace {

constexpr std::int64_t pages_of_a_round = 100;

struct WatchedFolds : storage::DiskRecorder {
    void wrote(const std::string& file, std::int64_t offset, std::string_view bytes) override {
        constexpr std::int64_t header = 32, frame = 4096 + 24;
        if (file.ends_with("-wal")) {
            commits = std::this_thread::get_id();
            const std::int64_t pages = (offset + static_cast<std::int64_t>(bytes.size()) - header) / frame;
            if (pages < pages_of_a_round)
                waits_for_fold = full = false;
            else if (!std::exchange(full, true))
                waits_for_fold = true, ++rounds;
        } else if (commits != std::this_thread::get_id()) {
            ++folded_beside;
            ++unsynced;
        }
    }
    void synced(const std::string& file) override {
        if (file.ends_with("-wal")) return;
        if (commits == std::this_thread::get_id())
            left_to_commits += unsynced;
        else
            waits_for_fold = false;
        unsynced = 0;
    }
    void truncated(const std::string&, std::int64_t) override {}
    void removed(const std::string&) override {}

    std::thread::id commits;  // the thread that writes the write-ahead log
    bool full = false;
    int unsynced = 0;
    std::atomic<int> rounds{0}, folded_beside{0}, left_to_commits{0};
    std::atomic<bool> waits_for_fold{false};  // the write-ahead log is full, and no other thread has synced the database since
};

struct WatchedLog {
    WatchedLog() : log(directory.filePath("node.db").toStdString(), options()) { disk->record(&folds); }
    storage::LogOptions options() const {
        storage::LogOptions made;
        made.vfs = disk;
        made.checkpoint_pages = pages_of_a_round;
        return made;
    }
    bool commit_more() {
        last += 40;
        log.append_samples(last - 1);
        return log.wait_synced(last - 1);
    }

    QTemporaryDir directory;
    WatchedFolds folds;
    std::shared_ptr<storage::VfsShim> disk = std::make_shared<storage::VfsShim>();
    tests::WaitedLog log;
    std::uint64_t last = 0;
};

using CheckpointStep = storage::Checkpointer::Step;

// A real database whose writer thread is the test. It counts the pages that each thread copies, and can hold the background thread.
struct SteppedDatabase : storage::DiskRecorder {
    SteppedDatabase() = default;
    SteppedDatabase(const SteppedDatabase&) = delete;
    SteppedDatabase& operator=(const SteppedDatabase&) = delete;
    ~SteppedDatabase() override {
        checkpointer.stop();
        disk.record(nullptr);
    }
    bool open() {
        const std::string path = directory.filePath("node.db").toStdString();
        auto opened = storage::Connection::open(path, storage::Connection::Mode::create, disk.name());
        if (!opened.ok()) return false;
        writer = std::move(*opened);
        if (!storage::configure_for_writing(writer, true).ok() || !writer.execute("CREATE TABLE data(bytes)").ok()) return false;
        if (!checkpointer.open(path, disk.name(), true).ok()) return false;
        checkpointer.start(writer, {"checkpoint", pages_of_a_round, [](const base::Error& error) { qFatal("%s", error.message.c_str()); }});
        disk.record(this);
        return true;
    }
    bool commit_pages(std::int64_t pages) {
        return writer.execute(("INSERT INTO data VALUES(randomblob(" + std::to_string(pages * 4096) + "))").c_str()).ok();
    }
    CheckpointStep step() { return *checkpointer.after_commit(); }
    CheckpointStep step_after_background() {
        for (;; std::this_thread::yield())
            if (const CheckpointStep next = step(); next != CheckpointStep::background_running) return next;
    }

    void wrote(const std::string& file, std::int64_t, std::string_view) override {
        if (!file.ends_with(".db")) return;
        if (std::this_thread::get_id() == writer_thread) {
            ++copied_by_writer;
            return;
        }
        const std::lock_guard pass(background_gate);
        ++copied_in_background;
    }
    void synced(const std::string&) override {}
    void truncated(const std::string&, std::int64_t) override {}
    void removed(const std::string&) override {}

    const std::thread::id writer_thread = std::this_thread::get_id();
    std::mutex background_gate;
    std::atomic<int> copied_by_writer{0}, copied_in_background{0};
    QTemporaryDir directory;
    storage::VfsShim disk;
    storage::Connection writer;
    storage::Checkpointer checkpointer;
};

}  // namespace

class CheckpointTest : public QObject {
    Q_OBJECT

  private slots:
    // The next two tests check the ordering that avoids SQLite's WAL-reset bug; see Checkpointer::after_commit().
    void a_background_checkpoint_never_starts_on_a_fully_checkpointed_log() {
        SteppedDatabase database;
        QVERIFY(database.open());
        for (int round = 0; round < 3; ++round) {
            QVERIFY(database.commit_pages(1));
            QCOMPARE(database.step(), CheckpointStep::not_due);
            QVERIFY(database.commit_pages(pages_of_a_round));
            QCOMPARE(database.step(), CheckpointStep::background_started);
            // No commit follows, so the background thread copies everything. The next checkpoint must be the writer's, and the last.
            QCOMPARE(database.step_after_background(), CheckpointStep::remainder_copied);
            QCOMPARE(database.step(), CheckpointStep::not_due);
            QVERIFY(database.copied_in_background.exchange(0) >= pages_of_a_round);
            QCOMPARE(database.copied_by_writer.load(), 0);
        }
    }

    void the_writer_does_not_checkpoint_while_the_background_checkpoint_is_pending() {
        SteppedDatabase database;
        QVERIFY(database.open());
        QVERIFY(database.commit_pages(pages_of_a_round));
        {
            const std::lock_guard held(database.background_gate);
            QCOMPARE(database.step(), CheckpointStep::background_started);
            QCOMPARE(database.step(), CheckpointStep::background_running);
            QCOMPARE(database.step(), CheckpointStep::background_running);
        }
        QCOMPARE(database.step_after_background(), CheckpointStep::remainder_copied);
        QCOMPARE(database.copied_by_writer.load(), 0);
    }

    void commits_do_not_wait_for_the_sync_of_what_the_checkpoint_thread_wrote() {
        WatchedLog node;
        while (node.folds.folded_beside < 500 && node.last < 200'000) QVERIFY(node.commit_more());
        QVERIFY(node.folds.folded_beside >= 500);
        QCOMPARE(node.folds.left_to_commits.load(), 0);
    }

    // Commits pause here, so the checkpoint thread copies everything and leaves no remainder for the commit thread.
    void the_checkpoint_thread_begins_each_round_also_after_one_that_it_finished_alone() {
        WatchedLog node;
        while (node.folds.rounds < 4 && node.last < 200'000) {
            QVERIFY(node.commit_more());
            QTRY_VERIFY_WITH_TIMEOUT(!node.folds.waits_for_fold, 20'000);
        }
        QCOMPARE(node.folds.rounds.load(), 4);
    }
};

INDOUBT_TEST(CheckpointTest);

}  // namespace indoubt

#include "checkpoint_test.moc"
