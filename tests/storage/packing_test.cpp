// SPDX-License-Identifier: GPL-3.0-or-later
// Packing old records is transparent: each is returned byte for byte, by position, in order and through the indexes, from copies, and after
// crashes. The records of a damaged block are reported.
#include <sqlite3.h>

#include <QFile>
#include <QTemporaryDir>
#include <algorithm>
#include <limits>

#include "base/text.h"
#include "formats/unpack.h"
#include "storage/log/log_copy.h"
#include "storage/log_support.h"
#include "storage/packed.h"
#include "storage/tables/log_reader.h"
#include "storage/tables/record_block.h"
#include "storage/tables/schema.h"
#include "support/test_main.h"
#include "wire/codec.h"

namespace indoubt {

using namespace tests;
using storage::LogReader;
using storage::StoredRecord;

namespace {

constexpr std::uint64_t packed_records = 1203;

struct Kept {
    std::uint64_t lsn;
    std::int64_t kind;
    std::string xid, event;
    std::uint32_t checksum;
    bool operator==(const Kept&) const = default;
};
Kept keep(const StoredRecord& record) {
    return {record.lsn, record.kind, std::string(record.xid), std::string(record.event), record.checksum};
}
StoredRecord stored(const Kept& kept) { return {kept.lsn, kept.kind, kept.xid, kept.event, kept.checksum}; }

Kept sample(std::uint64_t lsn) {
    const auto event = sample_record(lsn);
    const std::string bytes = wire::encode_event(*event);
    return {lsn, static_cast<std::int64_t>(event->record()->kind), storage::xid_key(event->xid), bytes,
            storage::record_checksum(lsn, bytes)};
}

// All records of a closed log.
std::vector<Kept> records_in(const std::string& path) {
    std::vector<Kept> all;
    auto reader = LogReader::open(path, LogReader::Beside::nobody);
    if (!reader.ok() || !reader->each(1, [&](const StoredRecord& record) { return all.push_back(keep(record)), true; }).ok()) return {};
    return all;
}

QString comes_back(const std::vector<Kept>& records) {
    std::vector<StoredRecord> all;
    all.reserve(records.size());
    for (const Kept& kept : records) all.push_back(stored(kept));
    const auto unpacked = storage::UnpackedRecords::of(storage::pack_records(all));
    if (!unpacked.ok()) return QString::fromStdString(unpacked.error().message);
    if (unpacked->size() != records.size()) return "another number of records";
    for (std::size_t i = 0; i < records.size(); ++i)
        if (keep((*unpacked)[i]) != records[i]) return QString("record %1 is another").arg(i);
    return {};
}

}  // namespace

class PackingTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    std::string path(const char* name) const { return (m_directory.path() + "/" + name).toStdString(); }

    static std::int64_t sql(const std::string& file, const char* text) {
        sqlite3* db = nullptr;
        std::int64_t number = -1;
        const auto take = [](void* to, int, char** values, char**) {
            return *static_cast<std::int64_t*>(to) = std::strtoll(values[0], nullptr, 10), 0;
        };
        if (sqlite3_open(file.c_str(), &db) != SQLITE_OK || sqlite3_exec(db, text, take, &number, nullptr) != SQLITE_OK) number = -2;
        sqlite3_close(db);
        return number;
    }
    // Closed, with most of its records in blocks.
    std::string packed(const char* name) const {
        {
            WaitedLog log(path(name));
            log.append_samples(packed_records);
            if (!log.wait_synced(packed_records)) return {};
            log.log().close();
        }
        return pack_log(path(name)) > packed_records - 30 ? path(name) : std::string();
    }

  private slots:
    void a_block_round_trips_any_records() {
        std::vector<Kept> records;
        for (std::uint64_t lsn = 1; lsn <= 600; ++lsn) records.push_back(sample(lsn));
        QCOMPARE(comes_back(records), QString());
        QCOMPARE(comes_back({}), QString());
        // Bytes that our codec did not write: damaged, truncated, from a newer version, or with overlong numbers.
        base::Prng random(5);
        for (Kept& kept : records) {
            const std::size_t at = random.below(kept.event.size());
            if (kept.lsn % 5 == 0) kept.event[at] = static_cast<char>(random.next());
            if (kept.lsn % 5 == 1) kept.event.resize(at);
            if (kept.lsn % 5 == 2) kept.event += std::string("\x82\x7d\x03new\x88\x7d\xff\x01", 10);
            if (kept.lsn % 5 == 3) kept.event += std::string("\x18\x81\x00", 3);
            if (kept.lsn % 7 == 0) kept.xid.clear();
            if (kept.lsn % 11 == 0) kept.checksum ^= 4711;
            if (kept.lsn > 300) kept.lsn += 17;  // some are missing
        }
        records.push_back({std::numeric_limits<std::int64_t>::max(), -3, std::string(300, 'x'), "", 0});
        QCOMPARE(comes_back(records), QString());
    }

    // Records that are not requested are skipped, but can still be read later, in any order.
    void one_record_of_a_block_is_found_without_the_others() {
        std::vector<Kept> records;
        for (std::uint64_t lsn = 1; lsn <= 600; ++lsn)
            if (lsn % 9 != 0) records.push_back(sample(lsn));
        // not written by the codec, so it is stored in one piece
        for (std::size_t i = 0; i < records.size(); i += 13) records[i].event += "\x18\x81";
        std::vector<StoredRecord> all;
        all.reserve(records.size());
        for (const Kept& kept : records) all.push_back(stored(kept));
        const std::string block = storage::pack_records(all);
        base::Prng random(8);
        StoredRecord record;
        for (int round = 0; round < 60; ++round) {
            auto unpacked = storage::UnpackedRecords::none_yet(block);
            QVERIFY(unpacked.ok());
            std::uint64_t lsn = 0;
            for (int i = 0; i < 12; ++i) {
                lsn = round % 3 == 0 ? random.below(700) : std::min<std::uint64_t>(lsn + random.below(120), 700);
                const auto kept = std::find_if(records.begin(), records.end(), [lsn](const Kept& one) { return one.lsn == lsn; });
                const auto found = unpacked->find(lsn, record);
                QVERIFY(found.ok());
                QCOMPARE(*found, kept != records.end());
                if (*found) QVERIFY(keep(record) == *kept);
            }
            QVERIFY(unpacked->all().ok());
            QCOMPARE(unpacked->size(), records.size());
            for (std::size_t i = 0; i < records.size(); ++i) QVERIFY(keep((*unpacked)[i]) == records[i]);
            QVERIFY(*unpacked->find(records[5].lsn, record) && keep(record) == records[5]);
        }
    }

    void damaged_blocks_are_refused_and_never_crash() {
        std::vector<Kept> records;
        for (std::uint64_t lsn = 1; lsn <= 100; ++lsn) records.push_back(sample(lsn));
        std::vector<StoredRecord> all;
        all.reserve(records.size());
        all.reserve(records.size());
        for (const Kept& kept : records) all.push_back(stored(kept));
        const std::string block = storage::pack_records(all);
        base::Prng random(6);
        for (int round = 0; round < 2000; ++round) {
            std::string hurt = block;
            if (round % 4 == 0) {
                hurt.resize(random.below(hurt.size()));
            } else {
                char& one = hurt[random.below(hurt.size())];
                one = static_cast<char>(one ^ static_cast<char>(1 + random.below(255)));
            }
            const auto unpacked = storage::UnpackedRecords::of(hurt);
            StoredRecord record;
            if (auto some = storage::UnpackedRecords::none_yet(hurt); some.ok())
                for (int i = 0; i < 4; ++i)
                    if (const auto found = some->find(random.below(110), record); found.ok() && *found) (void)keep(record);
            if (round % 4 == 0) QVERIFY(!unpacked.ok());
            for (std::size_t i = 0; unpacked.ok() && i < unpacked->size(); ++i) (void)keep((*unpacked)[i]);
        }
    }

    void packed_records_are_found_as_before_while_new_ones_come() {
        const auto options = packing_soon();
        WaitedLog log(path("live.db"), options);
        for (std::uint64_t lsn = 1; lsn <= packed_records; lsn += 100) {
            log.append_samples(lsn);
            QVERIFY(log.wait_synced(lsn));
            const auto all = log.log().read(1, packed_records);
            QVERIFY2(all.ok(), all.ok() ? "" : all.error().message.c_str());
            for (std::size_t i = 0; i < all->size(); ++i) QVERIFY(events::same_content((*all)[i], *sample_record(i + 1)));
        }
        log.append_samples(packed_records);
        QVERIFY(log.wait_synced(packed_records) && wait_packed(log.log(), options));
        QVERIFY(log.log().catch_up(20000));
        for (const std::uint64_t lsn : {1, 601, 1201}) {
            const auto begin = sample_record(lsn);
            const auto payment = log.log().payment(begin->xid);
            QVERIFY(payment.ok() && payment->events.size() >= 3);
            for (const auto& event : payment->events) QVERIFY(events::same_content(event, *sample_record(event.lsn)));
            QVERIFY(begin->record()->payment);
        }
        const auto some = log.log().read(333, 40);
        QVERIFY(some.ok() && some->size() == 40 && some->front().lsn == 333 && some->back().lsn == 372);
    }

    void a_packed_log_opens_with_and_without_its_snapshot() {
        const std::string file = packed("whole.db");
        QVERIFY(!file.empty());
        QVERIFY(sql(file, "SELECT count(*) FROM records") < 30);
        QCOMPARE(sql(file, "SELECT sum(count) FROM blocks") + sql(file, "SELECT count(*) FROM records"), std::int64_t(packed_records));
        const auto all = records_in(file);
        QCOMPARE(all.size(), std::size_t(packed_records));
        for (const Kept& kept : all) QVERIFY(kept == sample(kept.lsn));
        WaitedLog log(file);
        QVERIFY2(log.ok(), log.ok() ? "" : log.error().message.c_str());
        QCOMPARE(log.recovered().last_lsn, packed_records);
        QCOMPARE(log.recovered().tail.size(), std::size_t(packed_records));
        log.append_samples(packed_records + 8);
        QVERIFY(log.wait_synced(packed_records + 7));
    }

    // Equality ignores message ids, so they are compared by themselves, at each depth at which a record has a text.
    void packed_records_keep_their_message_ids() {
        const auto text_of = [](std::uint64_t lsn) { return msg("node %1: %2", "A", msg("record %1 is damaged", lsn)); };
        const std::string file = path("ids.db");
        {
            WaitedLog log(file);
            QVERIFY(log.ok());
            for (std::uint64_t lsn = 1; lsn <= packed_records; ++lsn) {
                auto event = std::make_shared<events::Event>(*sample_record(lsn));
                auto record = std::make_shared<events::Record>(*event->record());
                auto payment = std::make_shared<events::Payment>(*sample_record(1)->record()->payment);
                auto order = std::make_shared<events::OperatorNote>();
                record->text = payment->remark = order->reason = text_of(lsn);
                record->payment = std::move(payment);
                record->order = std::move(order);
                event->payload = events::RecordPtr(std::move(record));
                log.log().append(event, true);
            }
            QVERIFY(log.wait_synced(packed_records));
            log.log().close();
        }
        QVERIFY(pack_log(file) > packed_records - 30);
        const WaitedLog log(file);
        QVERIFY(log.ok());
        QCOMPARE(log.recovered().tail.size(), std::size_t(packed_records));
        for (const auto& event : log.recovered().tail) {
            const std::string ids = text_of(event->lsn).ids();
            QVERIFY(!ids.empty());
            QCOMPARE(event->record()->text.ids(), ids);
            QCOMPARE(event->record()->payment->remark.ids(), ids);
            QCOMPARE(event->record()->order->reason.ids(), ids);
        }
    }

    void indexes_can_be_rebuilt_from_blocks() {
        const std::string file = packed("anew.db");
        QVERIFY(!file.empty());
        QCOMPARE(sql(file, "DELETE FROM by_xid; DELETE FROM by_account; UPDATE indexed SET lsn = 0"), -1);
        WaitedLog log(file);
        QVERIFY(log.ok() && log.log().catch_up(20000));
        QVERIFY(log.log().payment(sample_record(5)->xid)->events.size() >= 3);
    }

    void a_copy_has_the_blocks_as_they_are_and_can_end_within_one() {
        const std::string file = packed("source.db"), copy = path("copy.db"), part = path("part.db");
        QVERIFY(!file.empty());
        const auto all = records_in(file);
        const auto whole = storage::copy_log(file, std::numeric_limits<std::int64_t>::max(), copy, {});
        QVERIFY(whole.ok() && whole->damage.empty() && whole->last_lsn == packed_records);
        QVERIFY(records_in(copy) == all);
        QCOMPARE(sql(copy, "SELECT count(*) FROM blocks"), sql(file, "SELECT count(*) FROM blocks"));
        for (const std::uint64_t last : {1, 15, 16, 17, 32, 600}) {
            QFile::remove(QString::fromStdString(part));
            const auto cut = storage::copy_log(file, sample_record(last)->hlc, part, {});
            QVERIFY(cut.ok() && cut->damage.empty());
            QCOMPARE(cut->last_lsn, last);
            QVERIFY(records_in(part) == std::vector<Kept>(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(last)));
            QCOMPARE(sql(part, "SELECT max(lsn) FROM records"), std::int64_t(last));  // the table shows where the log ends
        }
    }

    void the_records_of_a_damaged_block_are_reported_and_the_rest_is_delivered() {
        const std::string file = packed("hurt.db");
        QVERIFY(!file.empty());
        QCOMPARE(sql(file, "UPDATE blocks SET bytes = substr(bytes, 1, 50) || x'00ff' || substr(bytes, 53) WHERE last_lsn = 160"), -1);
        {
            auto reader = LogReader::open(file, LogReader::Beside::nobody);
            QVERIFY(reader.ok() && reader->read(1, 144).ok() && reader->read(161, 5000).ok());
            const auto read = reader->read(1, 5000);
            QVERIFY(!read.ok());
            const QString said = QString::fromStdString(read.error().message);
            QVERIFY2(said.contains("damaged at record 145") && said.contains("records 145 to 160"), qPrintable(said));
            QVERIFY2(said.contains("records 1 to 144 can be read"), qPrintable(said));
        }
        const auto copy = storage::copy_log(file, std::numeric_limits<std::int64_t>::max(), path("rest.db"), {});
        QVERIFY(copy.ok() && !copy->damage.empty());
        QCOMPARE(copy->last_lsn, 144u);
        // Without a snapshot, a start needs the block. An operator may choose to continue with the records before it.
        QVERIFY(!WaitedLog(file).ok());
        storage::LogOptions options;
        options.accept_loss = true;
        WaitedLog log(file, options);
        QVERIFY(log.ok());
        QCOMPARE(log.recovered().last_lsn, 144u);
    }

    void indexes_go_past_a_damaged_block_only_where_a_loss_is_accepted() {
        const std::string file = packed("past.db");
        QVERIFY(!file.empty());
        constexpr const char* damage = "UPDATE blocks SET checksum = 4294967295 - checksum WHERE last_lsn = 160";
        for (const bool accepted : {false, true}) {
            QCOMPARE(sql(file, "DELETE FROM by_xid; UPDATE indexed SET lsn = 0"), -1);
            storage::LogOptions options;
            options.accept_loss = accepted;
            options.index_quiet_ms = 60'000;
            WaitedLog log(file, options);
            QVERIFY(log.ok());
            QCOMPARE(sql(file, damage), -1);  // after the start, which would have detected it
            QCOMPARE(log.log().catch_up(5000), accepted);
            QVERIFY(!log.failure());
            QCOMPARE(log.log().payment(sample_record(401)->xid)->events.size() >= 3, accepted);
            log.log().close();
            QCOMPARE(sql(file, damage), -1);  // undoes the damage
        }
    }

    // What earlier versions wrote, with every kind of record.
    void records_of_earlier_versions_are_packed_without_loss_data() {
        QTest::addColumn<QString>("cluster");
        for (const char* name : {"one-coordinator", "three-managers", "acceptors", "waiting"}) QTest::newRow(name) << name;
    }
    void records_of_earlier_versions_are_packed_without_loss() {
        QFETCH(QString, cluster);
        const QString data = unpack_cluster("4", cluster, m_directory.path());
        QVERIFY(!data.isEmpty());
        int blocks = 0;
        for (const QString& name : QDir(data).entryList({"*.db"})) {
            const std::string file = (data + "/" + name).toStdString();
            const auto before = records_in(file);
            QVERIFY(!before.empty());
            blocks += pack_log(file, 8) > 0 ? 1 : 0;
            QVERIFY(records_in(file) == before);
        }
        QVERIFY(blocks > 0);
    }

    // A block of all those records, written by the first version that had blocks. Users' packed records exist nowhere else.
    void blocks_of_earlier_versions_stay_readable() {
        std::vector<Kept> records;
        for (const char* cluster : {"acceptors", "one-coordinator", "three-managers", "waiting"}) {
            const QString data = unpack_cluster("4", cluster, m_directory.path());
            for (const QString& name : QDir(data).entryList({"*.db"}, QDir::Files, QDir::Name))
                for (Kept& kept : records_in((data + "/" + name).toStdString())) records.push_back(std::move(kept));
        }
        QFile file(in_source("tests/formats/blocks-1.packed"));
        QVERIFY(file.open(QFile::ReadOnly));
        const auto unpacked = storage::UnpackedRecords::of(file.readAll().toStdString());
        QVERIFY2(unpacked.ok(), unpacked.ok() ? "" : unpacked.error().message.c_str());
        QVERIFY(records.size() > 800);
        QCOMPARE(unpacked->size(), records.size());
        for (std::size_t i = 0; i < records.size(); ++i) QVERIFY(keep((*unpacked)[i]) == records[i]);
    }
};

INDOUBT_TEST(PackingTest);

}  // namespace indoubt

#include "packing_test.moc"
