// SPDX-License-Identifier: GPL-3.0-or-later
// The indexes over a log: what is found through them, that they follow by themselves, and that they never hold what the log has not.
#include <fstream>
#include <QTemporaryDir>
#include <algorithm>
#include <set>

#include "storage/log_support.h"
#include "storage/log/sqlite_log.h"
#include "storage/disk/vfs_shim.h"
#include "storage/stored_records.h"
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

    // `other` shifts the times and XIDs.
    static bool write_indexed(const std::string& file, std::uint64_t last, std::uint64_t other = 0) {
        WaitedLog log(file);
        for (std::uint64_t lsn = 1; lsn <= last; ++lsn) {
            auto event = std::make_shared<events::Event>(*sample_record(lsn));
            event->hlc += static_cast<std::int64_t>(other);
            event->xid.counter += other;
            log.log().append(event, lsn == last);
        }
        const bool indexed = log.wait_synced(last) && log.log().catch_up(20000);
        log.log().close();
        return indexed;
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

    void the_indexes_follow_by_themselves_and_across_crashes() {
        {
            WaitedLog log(path("follows.db"));
            log.append_samples(archived);
            QVERIFY(log.wait_synced(archived));
            QTRY_COMPARE_WITH_TIMEOUT(log.log().stats().indexed_lsn, archived, 20000);
            log.log().abandon();
        }
        WaitedLog again(path("follows.db"));
        QVERIFY(again.ok());
        QCOMPARE(again.recovered().last_lsn, archived);
        QVERIFY(again.log().stats().indexed_lsn <= archived);
        QVERIFY(again.log().catch_up(20000));
        QCOMPARE(lsns(again.log().payment(sample_record(1)->xid)->events), lsns_of(sample_record(1)->xid));
    }

    void an_index_that_cannot_be_trusted_is_rebuilt_data() {
        QTest::addColumn<QString>("damage");
        for (const char* damage : {"deleted", "no database", "damaged pages", "of a longer log", "of another log"}) QTest::newRow(damage) << damage;
    }
    void an_index_that_cannot_be_trusted_is_rebuilt() {
        QFETCH(QString, damage);
        const QTemporaryDir directory;
        const std::string file = directory.filePath("A.db").toStdString(), other = file + "2", index = storage::IndexFile::path_for(file);
        QVERIFY(write_indexed(file, archived));
        if (damage == "deleted") QVERIFY(remove_index(file));
        if (damage == "no database") std::ofstream(index) << std::string(8192, 'x');
        if (damage == "damaged pages")
            std::fstream(index, std::ios::in | std::ios::out).seekp(4096) << std::string(std::filesystem::file_size(index) - 4096, 'x');
        if (damage.startsWith("of ")) {
            QVERIFY(write_indexed(other, damage == "of a longer log" ? archived + 40 : archived / 2, 1));
            std::filesystem::rename(storage::IndexFile::path_for(other), index);
        }
        WaitedLog log(file);
        QVERIFY(log.ok() && log.log().catch_up(20000));
        QCOMPARE(log.log().stats().indexed_lsn, archived);
        for (const std::uint64_t lsn : {std::uint64_t{5}, archived})
            QCOMPARE(lsns(log.log().payment(sample_record(lsn)->xid).value().events), lsns_of(sample_record(lsn)->xid));
    }

    void a_query_that_finds_damage_never_gives_a_partial_answer() {
        const std::string file = path("running.db");
        QVERIFY(write_indexed(file, archived));
        const std::string index = storage::IndexFile::path_for(file);
        const auto page = storage::Connection::open(index, storage::Connection::Mode::existing, nullptr).value().number("SELECT rootpage FROM sqlite_schema WHERE name = 'places'");
        std::fstream(index, std::ios::in | std::ios::out).seekp((page.value() - 1) * 4096) << std::string(4096, 'x');
        WaitedLog log(file);  // A start does not read that page.
        const base::Xid xid = sample_record(archived)->xid;
        auto found = log.log().payment(xid);
        QVERIFY(!found.ok());
        for (const QDeadlineTimer deadline(20'000); !found.ok() && !deadline.hasExpired();) found = log.log().payment(xid);
        QCOMPARE(lsns(found.value().events), lsns_of(xid));
    }

    void an_index_that_cannot_be_written_does_not_stop_the_log() {
        const std::string file = path("blocked.db"), index = storage::IndexFile::path_for(file);
        QVERIFY(std::filesystem::create_directories(index + "/in the way"));
        WaitedLog log(file);
        QVERIFY(log.ok());
        log.append_samples(archived);
        QVERIFY(log.wait_synced(archived));
        QVERIFY(!log.log().catch_up(20000) && !log.log().stats().index_problem.empty());
        QVERIFY(!log.log().payment(sample_record(5)->xid).ok());
        std::filesystem::remove_all(index);
        QTRY_COMPARE_WITH_TIMEOUT(log.log().stats().indexed_lsn, archived, 20000);
        QCOMPARE(lsns(log.log().payment(sample_record(5)->xid).value().events), lsns_of(sample_record(5)->xid));
    }

    void indexes_go_past_a_damaged_record_only_where_a_loss_is_accepted() {
        const std::string file = path("hurt.db");
        QVERIFY(write_indexed(file, archived));
        {
            WaitedLog log(file);
            log.log().snapshot(archived, ports::Snapshot(std::vector<events::RecordPtr>()));  // so that a start does not read that record
            QTRY_COMPARE_WITH_TIMEOUT(log.log().stats().snapshot_lsn, archived, 20000);
            log.log().close();
        }
        QVERIFY(damage_record(file, 100));
        for (const bool accepted : {false, true}) {
            QVERIFY(remove_index(file));
            storage::LogOptions options;
            options.accept_loss = accepted;
            WaitedLog log(file, options);
            QVERIFY(log.ok());
            QCOMPARE(log.log().catch_up(20000), accepted);
            QVERIFY(!log.failure());
            QCOMPARE(log.log().stats().indexed_lsn, accepted ? archived : 99);
            log.log().close();
        }
    }
};

INDOUBT_TEST(ArchiveTest);

}  // namespace indoubt

#include "archive_test.moc"
