// SPDX-License-Identifier: GPL-3.0-or-later
// Compression is transparent: each record is returned byte for byte, by position, in order, through the indexes and from copies, also from
// the blocks of earlier versions. The records of a damaged chunk are reported.
#include <sqlite3.h>

#include <QFile>
#include <QTemporaryDir>
#include <algorithm>
#include <limits>

#include "base/text.h"
#include "formats/unpack.h"
#include "storage/log/log_copy.h"
#include "storage/log_support.h"
#include "storage/stored_records.h"
#include "storage/tables/log_reader.h"
#include "storage/tables/record_block.h"
#include "storage/tables/schema.h"
#include "support/test_main.h"
#include "wire/checksum.h"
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

Kept sample(std::uint64_t lsn) {
    const auto event = sample_record(lsn);
    const std::string bytes = wire::encode_event(*event);
    return {lsn, StoredRecord::unknown_kind, {}, bytes, storage::record_checksum(lsn, bytes)};
}

// All records of a closed log.
std::vector<Kept> records_in(const std::string& path) {
    std::vector<Kept> all;
    auto reader = LogReader::open(path, LogReader::Beside::nobody);
    if (!reader.ok() || !reader->each(1, [&](const StoredRecord& record) { return all.push_back(keep(record)), true; }).ok()) return {};
    return all;
}

// A block of all records of the fixtures of version 4, written by the first version that had blocks.
std::string released_block() {
    QFile file(in_source("tests/formats/blocks-1.packed"));
    return file.open(QFile::ReadOnly) ? file.readAll().toStdString() : std::string();
}

storage::LogOptions short_streams() {
    storage::LogOptions options;
    options.stream_records = 16;
    return options;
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
    // Closed, with streams of 16 records.
    std::string packed(const char* name) const {
        {
            WaitedLog log(path(name), short_streams());
            log.append_samples(packed_records);
            if (!log.wait_synced(packed_records)) return {};
            log.log().close();
        }
        return path(name);
    }

  private slots:
    // Records that are not requested are skipped, but can still be read later, in any order.
    void one_record_of_a_block_is_found_without_the_others() {
        const std::string block = released_block();
        const auto whole = storage::UnpackedRecords::of(block).value();
        std::vector<Kept> records;  // of the first log
        while (whole[records.size()].lsn == records.size() + 1) records.push_back(keep(whole[records.size()]));
        QVERIFY(records.size() > 10);
        base::Prng random(8);
        StoredRecord record;
        for (int round = 0; round < 60; ++round) {
            auto unpacked = storage::UnpackedRecords::none_yet(block);
            QVERIFY(unpacked.ok());
            std::uint64_t lsn = 0;  // No record has this number.
            for (int i = 0; i < 12; ++i) {
                lsn = round % 3 == 0 ? random.below(records.size()) : std::min<std::uint64_t>(lsn + random.below(4), records.size());
                QCOMPARE(unpacked->find(lsn, record).value(), lsn != 0);
                if (lsn != 0) QVERIFY(keep(record) == records[lsn - 1]);
            }
            QVERIFY(unpacked->all().ok());
            QCOMPARE(unpacked->size(), whole.size());
            for (std::size_t i = 0; i < records.size(); ++i) QVERIFY(keep((*unpacked)[i]) == records[i]);
        }
    }

    void damaged_blocks_are_refused_and_never_crash() {
        const std::string block = released_block();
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
        WaitedLog log(path("live.db"), short_streams());
        for (std::uint64_t lsn = 1; lsn <= packed_records; lsn += 100) {
            log.append_samples(lsn);
            QVERIFY(log.wait_synced(lsn));
            const auto all = log.log().read(1, packed_records);
            QVERIFY2(all.ok(), all.ok() ? "" : all.error().message.c_str());
            for (std::size_t i = 0; i < all->size(); ++i) QVERIFY(events::same_content((*all)[i], *sample_record(i + 1)));
        }
        log.append_samples(packed_records);
        QVERIFY(log.wait_synced(packed_records));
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
        QCOMPARE(sql(file, "SELECT sum(count) FROM chunks"), std::int64_t(packed_records));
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

    void a_copy_can_end_within_a_stream() {
        const std::string file = packed("source.db"), copy = path("copy.db"), part = path("part.db");
        QVERIFY(!file.empty());
        const auto all = records_in(file);
        const auto whole = storage::copy_log(file, std::numeric_limits<std::int64_t>::max(), copy, {});
        QVERIFY(whole.ok() && whole->damage.empty() && whole->last_lsn == packed_records);
        QVERIFY(records_in(copy) == all);
        for (const std::uint64_t last : {1, 15, 16, 17, 32, 600}) {
            QFile::remove(QString::fromStdString(part));
            const auto cut = storage::copy_log(file, sample_record(last)->hlc, part, {});
            QVERIFY(cut.ok() && cut->damage.empty());
            QCOMPARE(cut->last_lsn, last);
            QVERIFY(records_in(part) == std::vector<Kept>(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(last)));
            QCOMPARE(sql(part, "SELECT max(last_lsn) FROM chunks"), std::int64_t(last));  // the table shows where the log ends
        }
    }

    void the_records_of_a_damaged_chunk_are_reported_and_the_rest_is_delivered() {
        const std::string file = packed("hurt.db");
        QVERIFY(!file.empty());
        QCOMPARE(sql(file, "UPDATE chunks SET bytes = bytes || x'ff' WHERE last_lsn - count = 144"), -1);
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
        // Without a snapshot, a start needs the chunk. An operator may choose to continue with the records before it.
        QVERIFY(!WaitedLog(file).ok());
        storage::LogOptions options;
        options.accept_loss = true;
        WaitedLog log(file, options);
        QVERIFY(log.ok());
        QCOMPARE(log.recovered().last_lsn, 144u);
    }

    // A log of version 7 with a block and rows gets chunks after them.
    void blocks_rows_and_chunks_are_read_as_one_log() {
        const std::string file = path("mixed.db");
        const auto released = storage::UnpackedRecords::of(released_block()).value();
        std::uint64_t in_block = 1;  // The block holds several logs. Only the first is announced.
        while (released[in_block].lsn == in_block + 1) ++in_block;
        WaitedLog(file).log().close();
        auto log = storage::Connection::open(file, storage::Connection::Mode::existing, nullptr).value();
        auto block = storage::Statement::prepare(log, "INSERT INTO blocks VALUES(?1, 1, ?1, ?2, ?3)").value();
        const std::string bytes = released_block();
        block.bind(1, static_cast<std::int64_t>(in_block));
        block.bind(2, std::int64_t{wire::crc32c(bytes)});
        block.bind(3, bytes);
        auto row = storage::Statement::prepare(log, "INSERT INTO records VALUES(?1, 0, NULL, ?2, ?3)").value();
        const Kept in_row = sample(in_block + 1);
        row.bind(1, static_cast<std::int64_t>(in_row.lsn));
        row.bind(2, in_row.event);
        row.bind(3, std::int64_t{in_row.checksum});
        auto chunks = storage::StreamWriter::prepare(log, 16).value();
        QVERIFY(block.run() && row.run() && chunks.add(in_block + 2, sample(in_block + 2).event) && chunks.flush());

        QCOMPARE(storage::first_record(log).value(), 1U);
        QCOMPARE(storage::last_record(log).value(), in_block + 2);
        QCOMPARE(storage::records_after(log, 1).value(), in_block + 1);
        storage::RecordReader reader(log);
        StoredRecord record;
        for (std::uint64_t lsn = 1; lsn <= in_block + 2; ++lsn) {
            QVERIFY(reader.at(lsn, record).value());
            QVERIFY(record.event == (lsn <= in_block ? std::string(released[lsn - 1].event) : sample(lsn).event));
        }
        QVERIFY(!reader.at(in_block + 3, record).value());
    }

    // Users' packed records exist nowhere else.
    void blocks_of_earlier_versions_stay_readable() {
        std::vector<Kept> records;
        for (const char* cluster : {"acceptors", "one-coordinator", "three-managers", "waiting"}) {
            const QString data = unpack_cluster("4", cluster, m_directory.path());
            for (const QString& name : QDir(data).entryList({"*.db"}, QDir::Files, QDir::Name))
                for (Kept& kept : records_in((data + "/" + name).toStdString())) records.push_back(std::move(kept));
        }
        const auto unpacked = storage::UnpackedRecords::of(released_block());
        QVERIFY2(unpacked.ok(), unpacked.ok() ? "" : unpacked.error().message.c_str());
        QVERIFY(records.size() > 800);
        QCOMPARE(unpacked->size(), records.size());
        for (std::size_t i = 0; i < records.size(); ++i) QVERIFY(keep((*unpacked)[i]) == records[i]);
    }
};

INDOUBT_TEST(PackingTest);

}  // namespace indoubt

#include "packing_test.moc"
