// SPDX-License-Identifier: GPL-3.0-or-later
// The places of people's orders in a log: all of them, however often the index begins anew, and none of a log that was exchanged.
#include <QTemporaryDir>
#include <fstream>

#include "storage/history/order_index.h"
#include "storage/log_support.h"
#include "storage/tables/sqlite.h"
#include "support/test_main.h"
#include "support/typed_note.h"

namespace indoubt {

using namespace tests;
using storage::LogReader;
using storage::OrderIndex;

namespace {

constexpr std::int64_t all_time = std::numeric_limits<std::int64_t>::max();

// Every hundredth record is an order.
ports::AppendPtr record_with_orders(std::uint64_t lsn) {
    if (lsn % 100 != 0) return sample_record(lsn);
    auto event = std::make_shared<events::Event>(*sample_record(lsn));
    auto record = std::make_shared<events::Record>();
    record->kind = events::RecordKind::order;
    record->forced = true;
    record->order = std::make_shared<const events::OperatorNote>(events::OperatorNote{"ana", "because", "", "note", "", 0});
    event->payload = events::RecordPtr(std::move(record));
    return event;
}

}  // namespace

class OrderIndexTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    const base::NodeId m_node = sample_record(1)->node;
    std::string path(const char* name) const { return (m_directory.path() + "/" + name).toStdString(); }

    static void append(WaitedLog& log, std::uint64_t from, std::uint64_t last) {
        for (std::uint64_t lsn = from; lsn <= last; ++lsn) log.log().append(record_with_orders(lsn), lsn == last);
        QVERIFY(log.wait_synced(last));
    }
    // Steps that are smaller than the log, as the cluster takes them.
    OrderIndex::Known follow(OrderIndex& index, const std::string& log) const {
        OrderIndex::Known known;
        while (!known.all || !known.looked) {
            auto reader = LogReader::open(log, LogReader::Beside::the_node);
            auto step = reader.ok() ? index.follow(m_node, *reader, 300) : base::Result<OrderIndex::Known>(reader.error());
            if (!step.ok()) qFatal("%s", step.error().message.c_str());
            known = *step;
        }
        return known;
    }
    std::vector<std::uint64_t> lsns(OrderIndex& index, std::int64_t until = all_time, std::size_t most = 100) const {
        std::vector<std::uint64_t> list;
        const auto places = index.newest(m_node, 0, until, most);
        if (places.ok())
            for (const auto& place : *places) list.push_back(place.lsn);
        return list;
    }

  private slots:
    void it_follows_a_log_that_is_written_and_goes_on_after_a_restart() {
        const std::string file = path("follows.db"), beside = path("follows.index");
        WaitedLog log(file);
        append(log, 1, 1050);
        {
            auto index = OrderIndex::open(beside);
            QVERIFY(index.ok());
            QCOMPARE(follow(*index, file).lsn, std::uint64_t{1050});
            QCOMPARE(lsns(*index), (std::vector<std::uint64_t>{1000, 900, 800, 700, 600, 500, 400, 300, 200, 100}));
            QCOMPARE(lsns(*index, all_time, 2), (std::vector<std::uint64_t>{1000, 900}));
            QCOMPARE(lsns(*index, record_with_orders(300)->hlc), (std::vector<std::uint64_t>{300, 200, 100}));
        }
        append(log, 1051, 1210);
        auto index = OrderIndex::open(beside);
        QVERIFY(index.ok());
        QCOMPARE(lsns(*index).size(), std::size_t{10});  // it is still known
        QCOMPARE(follow(*index, file).lsn, std::uint64_t{1210});
        QCOMPARE(lsns(*index, all_time, 3), (std::vector<std::uint64_t>{1200, 1100, 1000}));
    }

    // An index of before that looks through the orders whose places it has.
    void it_knows_the_last_claim_of_each_payment_until_that_is_settled_data() {
        QTest::addColumn<bool>("older");
        QTest::newRow("a new index") << false;
        QTest::newRow("one that an earlier version made") << true;
    }
    void it_knows_the_last_claim_of_each_payment_until_that_is_settled() {
        QFETCH(bool, older);
        const std::string file = path(older ? "old-claims.db" : "claims.db"), beside = file + ".index";
        WaitedLog log(file);
        const base::Xid one{m_node, 1, 1}, other{m_node, 1, 2};
        const auto order = [&](std::uint64_t lsn, const base::Xid& xid, const char* action) {
            auto event = std::make_shared<events::Event>(*sample_record(lsn));
            auto record = std::make_shared<events::Record>();
            record->kind = events::RecordKind::order;
            record->xid = event->xid = xid;
            record->order = std::make_shared<const events::OperatorNote>(tests::typed({"ana", "because", "", action, "", 0}));
            event->payload = events::RecordPtr(std::move(record));
            log.log().append(event, true);
        };
        order(1, one, "claim");
        order(2, other, "claim");
        order(3, other, "note");
        order(4, one, "claim");
        QVERIFY(log.wait_synced(4));
        const auto said = [&](OrderIndex& index) {
            std::vector<std::uint64_t> lsns;
            const auto places = index.last_said(m_node);
            if (places.ok())
                for (const auto& place : *places) lsns.push_back(place.lsn);
            return lsns;
        };
        {
            auto index = OrderIndex::open(beside);
            QVERIFY(index.ok());
            follow(*index, file);
            QCOMPARE(said(*index), (std::vector<std::uint64_t>{2, 4}));
        }
        if (older) {
            auto made = storage::Connection::open(beside, storage::Connection::Mode::existing, nullptr);
            QVERIFY(made.ok() && made->execute("DROP TABLE said; DROP TABLE looked; PRAGMA user_version=1").ok());
        }
        if (older) {  // in steps, for there may be very many; the next one goes on where this one ends
            auto index = OrderIndex::open(beside);
            auto reader = LogReader::open(file, LogReader::Beside::the_node);
            QVERIFY(index.ok() && reader.ok());
            const auto known = index->follow(m_node, *reader, 3);
            QVERIFY(known.ok() && !known->looked);
            QCOMPARE(said(*index), (std::vector<std::uint64_t>{1, 2}));
        }
        auto index = OrderIndex::open(beside);
        QVERIFY(index.ok());
        follow(*index, file);
        QCOMPARE(said(*index), (std::vector<std::uint64_t>{2, 4}));
        QVERIFY(index->settled({one}).ok());
        QCOMPARE(said(*index), (std::vector<std::uint64_t>{2}));
        order(5, one, "claim");  // somebody has it again
        QVERIFY(log.wait_synced(5));
        follow(*index, file);
        QCOMPARE(said(*index), (std::vector<std::uint64_t>{2, 5}));
    }

    void another_log_in_its_place_is_read_from_its_beginning() {
        const std::string file = path("one.db"), other = path("other.db"), beside = path("other.index");
        {
            WaitedLog log(file);
            append(log, 1, 500);
            auto index = OrderIndex::open(beside);
            QVERIFY(index.ok());
            follow(*index, file);
            QCOMPARE(lsns(*index).size(), std::size_t{5});
        }
        WaitedLog log(other);
        append(log, 1, 250);
        auto index = OrderIndex::open(beside);
        QVERIFY(index.ok());
        QCOMPARE(follow(*index, other).lsn, std::uint64_t{250});
        QCOMPARE(lsns(*index), (std::vector<std::uint64_t>{200, 100}));
    }

    void a_file_that_is_no_index_is_made_anew_and_a_missing_directory_is_no_obstacle() {
        const std::string file = path("odd.db"), beside = path("odd.index");
        WaitedLog log(file);
        append(log, 1, 250);
        std::ofstream(beside) << "this is no database, and long enough to be told from an empty one";
        for (const std::string& place : {beside, path("nowhere/odd.index")}) {
            auto index = OrderIndex::open(place);
            QVERIFY2(index.ok(), index.ok() ? "" : index.error().message.c_str());
            follow(*index, file);
            QCOMPARE(lsns(*index), (std::vector<std::uint64_t>{200, 100}));
        }
    }
};

INDOUBT_TEST(OrderIndexTest);

}  // namespace indoubt

#include "order_index_test.moc"
