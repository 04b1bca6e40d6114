// SPDX-License-Identifier: GPL-3.0-or-later
// The reader and the encoding, on one log that is written by hand.
#include <QJsonDocument>
#include <QJsonObject>

#include "messaging/outbox/cloud_event.h"
#include "messaging/outbox/reader.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

constexpr auto bank = base::NodeId::of("A");

struct WrittenLog : outbox::Logs {
    outbox::Records records;
    base::Incarnation incarnation = 1;
    std::int64_t now = 0;
    std::uint64_t damaged = 0, records_read = 0;
    bool current = true, has_index = false;

    std::vector<base::NodeId> nodes() override { return {bank}; }
    base::Result<std::uint64_t> durable_lsn(base::NodeId) override { return records.size(); }
    base::Result<outbox::Records> read(base::NodeId, std::uint64_t from, std::size_t count) override {
        if (from <= damaged && damaged < from + count) return base::data_loss(base::verbatim("wrong checksum"));
        outbox::Records page;
        for (; from <= records.size() && page.size() < count; ++from) page.push_back(records[from - 1]);
        records_read += page.size();
        return page;
    }
    bool synchronise() override { return current; }
    outbox::Records indexed(const base::Xid& xid) override {
        outbox::Records found;
        std::ranges::copy_if(records, std::back_inserter(found),
                             [&](const auto& event) { return has_index && event.record()->xid == xid; });
        return found;
    }

    events::Record& add(events::RecordKind kind, std::uint64_t number) {
        auto record = std::make_shared<events::Record>();
        record->kind = kind;
        record->xid = {base::NodeId::of("T"), 1, number};
        events::Event& event = records.emplace_back();
        event.node = bank;
        event.incarnation = incarnation;
        event.lsn = records.size();
        event.hlc = ++now;
        event.payload = events::RecordPtr(record);
        return *record;
    }
    events::Record& prepare(std::uint64_t number, const std::string& account = "1") {
        events::Payment payment;
        payment.idempotency_key = std::to_string(number);
        payment.legs = {{bank, events::LegKind::debit, account, {INT64_MAX, base::Currency::of("EUR")}}};
        events::Record& record = add(events::RecordKind::prepared, number);
        record.enrolled = {{bank}};
        record.payment = std::make_shared<const events::Payment>(payment);
        return record;
    }
    void commit(std::uint64_t number) { add(events::RecordKind::decision, number).outcome = events::Outcome::commit; }
    void pay(std::uint64_t first, std::uint64_t last) {
        for (std::uint64_t number = first; number <= last; ++number) {
            prepare(number);
            commit(number);
        }
    }
    outbox::Position at(std::size_t lsn) const { return {{bank, outbox::record_id(records.at(lsn - 1))}}; }
    outbox::Reader reader(const outbox::Position& position = {}) { return {*this, position, {outbox::Type::payment_committed}}; }
};

std::vector<outbox::Fact> drain(outbox::Reader& reader) {
    std::vector<outbox::Fact> all;
    if (!reader.refresh()) return all;
    for (; const auto* facts = reader.peek(); reader.advance()) all.insert(all.end(), facts->begin(), facts->end());
    return all;
}

std::string common_position(const base::Result<>& checked) {
    if (checked || checked.error().code != base::ErrorCode::out_of_range) return "not rejected";
    return QString::fromStdString(checked.error().message.english()).section(' ', -1).toStdString();
}

outbox::Encoding encoding(bool full) {
    return {1, [](base::NodeId, const std::string&) { return std::string("id"); }, full};
}

QJsonDocument only_event(WrittenLog& log, bool full) {
    auto reader = log.reader();
    return QJsonDocument::fromJson(QByteArray::fromStdString(outbox::cloud_event(drain(reader).at(0), encoding(full)).json));
}

}  // namespace

class FeedReaderTest : public QObject {
    Q_OBJECT
  private slots:
    void positions_are_parsed_strictly() {
        for (const char* text : {"start", "A:1:812", "A:1:812:0f2c41d0,T:4294967295:1"})
            QCOMPARE(outbox::position_text(*outbox::parse_position(text)), std::string(text));
        QCOMPARE(outbox::position_text(*outbox::parse_position(" T:1:2 , A:1:3\r\n")), std::string("A:1:3,T:1:2"));
        for (const char* text : {"A", "A:1", "A:1:0", "A:1:-2", "A:1:2,", ":1:2", "A:1:2,A:1:3", "A:1:2:0f2c", "A:4294967296:1", "A:1:2x",
                                 "A:1:18446744073709551615", "A:1:2:0f2c41d0:5"})
            QVERIFY2(!outbox::parse_position(text), text);
    }

    void a_restored_log_is_detected_at_any_length() {
        for (std::uint64_t payments = 1; payments < 12; ++payments) {
            WrittenLog log;
            log.pay(1, 10);
            const auto position = log.at(20);
            auto following = log.reader();
            QCOMPARE(drain(following).size(), 10U);
            log.records.resize(6);
            log.incarnation = 900;
            log.pay(101, 100 + payments);
            QCOMPARE(common_position(log.reader(position).refresh()), outbox::position_text(log.at(6)));
            QVERIFY(drain(following).empty());
            log.pay(200, 200);
            QVERIFY(drain(following).empty());
            QCOMPARE(common_position(following.refresh()), outbox::position_text(log.at(6)));
        }
    }

    void a_copied_log_announces_what_it_has_kept() {
        WrittenLog log;
        for (const base::Incarnation incarnation : {1U, 2U, 3U, 65'538U, 131'074U, 131'075U, 300'000U}) {
            log.incarnation = incarnation;
            log.add(events::RecordKind::shape, 0);
            log.add(incarnation == 3 ? events::RecordKind::lost : events::RecordKind::incarnation, 0);
        }
        outbox::Reader all(log, {}, {outbox::Type::log_restored}), last(log, log.at(12), {outbox::Type::log_restored});
        QCOMPARE(drain(all).size(), 2U);
        QVERIFY(drain(last).at(0).kept == std::vector<outbox::KeptRange>({{1, 2, 4}, {3, 65'538, 8}, {131'074, 131'075, 12}}));
    }

    void the_checksum_detects_a_reused_incarnation() {
        WrittenLog log;
        log.pay(1, 10);
        const auto position = log.at(20);
        log.records.resize(6);
        log.pay(101, 120);
        QCOMPARE(common_position(log.reader(position).refresh()), std::string("start"));
    }

    void a_mirror_that_lags_is_not_taken_for_a_restore() {
        WrittenLog log;
        log.pay(1, 10);
        const auto all = log.records;
        auto reader = log.reader(log.at(16));
        log.records.resize(6);
        log.current = false;
        QVERIFY(reader.refresh().ok());
        QCOMPARE(reader.failed_nodes().size(), 1U);
        log.current = true;
        QVERIFY(!reader.refresh());
        log.records = all;
        QCOMPARE(drain(reader).size(), 2U);
    }

    void it_stops_exactly_before_a_damaged_record() {
        WrittenLog log;
        log.pay(1, 300);
        for (const std::uint64_t lsn : {1, 2, 256, 257, 258, 599, 600}) {
            log.damaged = lsn;
            auto reader = log.reader();
            QCOMPARE(drain(reader).size(), (lsn - 1) / 2);
            QVERIFY(drain(reader).empty());
            QVERIFY(!reader.intact());
            log.damaged = 0;
            QCOMPARE(drain(reader).size(), 300 - (lsn - 1) / 2);
            QVERIFY(reader.intact().ok());
        }
    }

    void earlier_damage_matters_only_if_it_hides_a_payment() {
        WrittenLog log;
        log.prepare(1);
        log.pay(2, 10);
        log.commit(1);
        for (log.damaged = 1; log.damaged < 19; ++log.damaged) {
            QCOMPARE(*outbox::position_at(log, 20), log.at(19));
            auto reader = log.reader(log.at(19));
            QCOMPARE(drain(reader).size(), log.damaged == 1 ? 0U : 1U);
            QCOMPARE(reader.intact().ok(), log.damaged != 1);
        }
    }

    void a_payment_that_was_long_in_doubt_is_found_with_or_without_an_index() {
        WrittenLog log;
        log.prepare(1);
        log.pay(2, 5000);
        log.commit(1);
        for (const bool has_index : {false, true}) {
            log.has_index = has_index;
            log.records_read = 0;
            auto reader = log.reader(log.at(9999));
            QCOMPARE(drain(reader).at(0).origin->payment->idempotency_key, std::string("1"));
            QCOMPARE(log.records_read < 2000, has_index);
        }
    }

    void undecided_payments_are_released_and_found_again() {
        WrittenLog log;
        for (std::uint64_t number = 1; number <= 21'000; ++number) log.prepare(number);
        auto reader = log.reader();
        QVERIFY(drain(reader).empty());
        QCOMPARE(std::get<events::RecordPtr>(log.records[0].payload).use_count(), 1);
        for (std::uint64_t number = 1; number <= 21'000; ++number) log.commit(number);
        QCOMPARE(drain(reader).size(), 21'000U);
    }

    void account_numbers_of_any_length_are_masked() {
        const std::map<QString, QString> masks = {{"DE37900000010000471108", "DE37 .. 1108"},
                                                  {"12345678", ".. 5678"},
                                                  {"123", ".. 3"},
                                                  {"7", ".."},
                                                  {"A/fees", "A/fees"},
                                                  {"Noor/savings", ".."},
                                                  {QString("\"\\\n\x1f") + QChar(0x674e), ".."}};
        for (const auto& [number, mask] : masks) {
            WrittenLog log;
            log.prepare(1, number.toStdString());
            log.commit(1);
            QCOMPARE(only_event(log, false)["data"]["legs"][0]["account"].toString(), mask);
            QCOMPARE(only_event(log, true)["data"]["legs"][0]["account"].toString(), number);
            QCOMPARE(only_event(log, true)["data"]["legs"][0]["amount"]["minor"].toString(), "-9223372036854775807");
        }
    }

    void an_early_record_is_marked_as_incomplete() {
        WrittenLog log;
        log.prepare(1).enrolled.push_back({base::NodeId::of("B")});
        log.commit(1);
        QVERIFY(only_event(log, false)["data"]["legs_incomplete"].toBool());
    }

    // Consumers store ids and positions, so these must be the same in every version.
    void identifiers_are_stable() {
        WrittenLog log;
        events::Record& over = log.add(events::RecordKind::scheduled_over, 0);
        over.idempotency_key = "rent-1";
        over.low_water = 7;
        over.parking = std::make_shared<const events::Parking>(events::Parking{"dated", "2027-01-03", events::ParkedEnd::expired, {}});
        log.pay(1, 1);
        outbox::Reader reader(log, {}, {});
        QStringList identifiers;
        for (const auto& fact : drain(reader)) {
            const auto event = outbox::cloud_event(fact, encoding(false));
            identifiers << QString::fromStdString(event.id + " " + event.partition_key);
        }
        identifiers << QString::fromStdString(outbox::position_text(reader.position()));
        QCOMPARE(identifiers.join(' '),
                 "7f7e648a9f608d2b/7/refused 7f7e648a 1b2be60b60437a6190af23dc0cbadb70/A/booked/decision A "
                 "1b2be60b60437a6190af23dc0cbadb70/committed c8bb814a A:1:3:09f8d8ce");
    }
};

INDOUBT_TEST(FeedReaderTest);
#include "feed_reader_test.moc"
