// SPDX-License-Identifier: GPL-3.0-or-later
// The indexes over a log: what is found through them, that they follow by themselves, and that they never hold what the log has not.
#include <sqlite3.h>

#include <QElapsedTimer>
#include <QTemporaryDir>
#include <algorithm>
#include <set>

#include "storage/log_support.h"
#include "storage/log/sqlite_log.h"
#include "storage/disk/vfs_shim.h"
#include "support/test_main.h"

namespace indoubt {

using namespace tests;

namespace {

constexpr std::uint64_t archived = 4000;

// The records of the payment that record `lsn` belongs to, found by looking at every one.
std::vector<std::uint64_t> lsns_of(const base::Xid& xid) {
    std::vector<std::uint64_t> list;
    for (std::uint64_t lsn = 1; lsn <= archived; ++lsn)
        if (sample_record(lsn)->xid == xid) list.push_back(lsn);
    return list;
}

std::vector<std::uint64_t> lsns(const std::vector<events::Event>& events) {
    std::vector<std::uint64_t> list;
    for (const auto& event : events) list.push_back(event.lsn);
    return list;
}

}  // namespace

class ArchiveTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    std::string path(const char* name) const { return (m_directory.path() + "/" + name).toStdString(); }

    static bool sql(const std::string& file, const char* text) {
        sqlite3* db = nullptr;
        const bool good = sqlite3_open(file.c_str(), &db) == SQLITE_OK && sqlite3_exec(db, text, nullptr, nullptr, nullptr) == SQLITE_OK;
        sqlite3_close(db);
        return good;
    }

  private slots:
    void no_commit_waits_for_a_sync_of_the_index() {
        constexpr std::uint64_t few = 40;  // no checkpoint is due
        storage::LogOptions options;
        options.vfs = std::make_shared<storage::VfsShim>();
        WaitedLog log(path("quiet.db"), options);
        log.append_samples(few);
        QVERIFY(log.wait_synced(few) && log.log().catch_up(20000));
        QCOMPARE(log.log().stats().indexed_lsn, few);
        QCOMPARE(options.vfs->counts().checkpoint_syncs, std::uint64_t{0});  // as which those of the index would be counted
    }

    void a_payment_is_found_by_its_xid() {
        WaitedLog log(path("found.db"));
        log.append_samples(archived);
        QVERIFY(log.wait_synced(archived));
        QVERIFY(log.log().catch_up(20000));
        QCOMPARE(log.log().stats().indexed_lsn, archived);
        for (const std::uint64_t lsn : {std::uint64_t{1}, archived / 2 + 1, archived - 3}) {
            const auto sample = sample_record(lsn);
            auto found = log.log().payment(sample->xid);
            QVERIFY(found.ok());
            QCOMPARE(lsns(found->events), lsns_of(sample->xid));
            for (const auto& event : found->events) QVERIFY(events::same_content(event, *sample_record(event.lsn)));
        }
    }

    void an_account_gives_the_records_of_its_last_payments() {
        WaitedLog log(path("account.db"));
        log.append_samples(archived);
        QVERIFY(log.wait_synced(archived) && log.log().catch_up(20000));
        const std::string account = sample_record(2)->record()->payment->legs.front().account;
        std::set<base::Xid> touching;
        std::set<std::uint64_t> expected;
        for (std::uint64_t lsn = 1; lsn <= archived; ++lsn) {
            const auto event = sample_record(lsn);
            const auto* record = event->record();
            if (record->kind != events::RecordKind::prepared) continue;
            for (const auto& leg : record->payment->legs)
                if (leg.account == account) touching.insert(event->xid);
        }
        for (std::uint64_t lsn = 1; lsn <= archived; ++lsn)
            if (touching.contains(sample_record(lsn)->xid)) expected.insert(lsn);
        auto all = log.log().account(account, archived + 1);
        QVERIFY(all.ok() && all->complete);
        QCOMPARE(lsns(all->events), std::vector<std::uint64_t>(expected.begin(), expected.end()));
        QVERIFY(!touching.empty());
        auto last = log.log().account(account, 1);
        QVERIFY(!last->complete);  // there may be more
        QVERIFY(last->events.back().xid == *touching.rbegin());
    }

    void the_indexes_follow_by_themselves_once_it_is_quiet_and_across_crashes() {
        storage::LogOptions options;
        options.index_quiet_ms = 20;
        {
            WaitedLog log(path("quiet.db"), options);
            log.append_samples(archived);
            QVERIFY(log.wait_synced(archived));
            QTRY_COMPARE_WITH_TIMEOUT(log.log().stats().indexed_lsn, archived, 20000);
            log.log().abandon();
        }
        WaitedLog again(path("quiet.db"));
        QVERIFY(again.ok());
        QCOMPARE(again.recovered().last_lsn, archived);
        QVERIFY(again.log().stats().indexed_lsn <= archived);
        QVERIFY(again.log().catch_up(20000));
        QCOMPARE(lsns(again.log().payment(sample_record(1)->xid)->events), lsns_of(sample_record(1)->xid));
    }

    void a_short_pause_after_heavy_load_does_not_start_indexing() {
        storage::LogOptions options;
        options.settle_ms = 0;
        WaitedLog log(path("pause.db"), options);
        QElapsedTimer clock;
        clock.start();
        log.append_samples(archived);
        QTRY_VERIFY_WITH_TIMEOUT(log.log().stats().indexed_lsn > 0, 20000);
        QVERIFY(clock.elapsed() >= 3 * options.index_quiet_ms);
    }

    void under_steady_load_they_wait_until_they_are_far_behind() {
        storage::LogOptions options;
        options.index_quiet_ms = 60000;
        {
            WaitedLog log(path("busy.db"), options);
            log.append_samples(archived);
            QVERIFY(log.wait_synced(archived));
            QCOMPARE(log.log().stats().indexed_lsn, std::uint64_t{0});
            log.log().close();
        }
        options.index_lag_records = 100;
        WaitedLog log(path("busy.db"), options);
        QTRY_VERIFY(log.log().stats().indexed_lsn + 100 >= archived);
    }

    void a_database_without_indexes_gets_them() {
        {
            WaitedLog log(path("old.db"));
            log.append_samples(archived);
            QVERIFY(log.wait_synced(archived));
            log.log().close();
        }
        QVERIFY(sql(path("old.db"), "DROP TABLE by_xid; DROP TABLE by_account; DROP TABLE indexed; PRAGMA user_version=1"));
        WaitedLog log(path("old.db"));
        QVERIFY2(log.ok(), log.ok() ? "" : log.error().message.c_str());
        QVERIFY(log.remarks().size() >= std::size_t(storage::schema_version - 1));  // one step each, and what is still to be read
        QVERIFY(log.log().catch_up(20000));
        QCOMPARE(lsns(log.log().payment(sample_record(5)->xid)->events), lsns_of(sample_record(5)->xid));
    }

    void a_database_without_late_bookings_gets_them_and_keeps_its_other_indexes() {
        storage::LogOptions options;
        options.index_quiet_ms = 60000;
        {
            WaitedLog log(path("late.db"), options);
            log.append_samples(archived);
            QVERIFY(log.wait_synced(archived) && log.log().catch_up(20000));
            log.log().close();
        }
        QVERIFY(sql(path("late.db"), "DROP TABLE booked_late; DROP TABLE booked_late_unread"));
        WaitedLog log(path("late.db"), options);
        QCOMPARE(log.log().stats().indexed_lsn, archived);
        QVERIFY(log.log().account(sample_record(2)->record()->payment->legs.front().account, archived).ok());
        QVERIFY(sql(path("late.db"), "CREATE TABLE all_read(one CHECK(one = 0)); INSERT INTO all_read SELECT count(*) FROM booked_late_unread"));
    }

    void a_damaged_record_is_not_told_and_does_not_stop_the_node() {
        storage::LogOptions options;
        options.index_quiet_ms = 60000;
        {
            WaitedLog log(path("hurt.db"), options);
            log.append_samples(archived);
            QVERIFY(log.wait_synced(archived));
            log.log().close();
        }
        WaitedLog log(path("hurt.db"), options);
        QVERIFY(sql(path("hurt.db"), "UPDATE records SET event = x'00' WHERE lsn = 100"));
        QVERIFY(!log.log().catch_up(5000));
        QVERIFY(!log.failure());
        QVERIFY(log.log().stats().indexed_lsn < 100);
    }
};

INDOUBT_TEST(ArchiveTest);

}  // namespace indoubt

#include "archive_test.moc"
