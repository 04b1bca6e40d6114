// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/tables/scheduled_table.h"

#include "events/likeness.h"
#include "support/test_main.h"
#include "view/fold/view.h"

using namespace indoubt;
using events::ParkedEnd;

namespace {

constexpr std::int64_t a_day_ns = 86'400'000'000'000;
const base::NodeId keeper = base::NodeId::of("T"), replica = base::NodeId::of("T2");

events::RecordPtr waits(const std::string& key, std::uint64_t number, const std::string& due, std::int64_t at_ns, std::uint64_t index = 0) {
    auto record = std::make_shared<events::Record>();
    record->kind = events::RecordKind::scheduled;
    record->idempotency_key = key;
    record->payment = std::make_shared<const events::Payment>();
    record->low_water = number;
    record->at_ns = at_ns;
    record->proof_lsn = index;
    record->parking = std::make_shared<const events::Parking>(events::Parking{"dated", due, ParkedEnd::none, {}});
    return record;
}

events::RecordPtr over(const events::RecordPtr& scheduled, ParkedEnd end, std::int64_t at_ns) {
    auto record = std::make_shared<events::Record>(*scheduled);
    record->kind = events::RecordKind::scheduled_over;
    record->payment = nullptr;
    record->at_ns = at_ns;
    record->parking = std::make_shared<const events::Parking>(events::Parking{"dated", scheduled->parking->due, end, {}});
    return record;
}

}  // namespace

class ScheduledTableTest : public QObject {
    Q_OBJECT
  private slots:
    void rows_are_sorted_by_execution_date() {
        view::ScheduledTable table;
        for (const auto& [key, day] : {std::pair{"b", "2027-01-03"}, {"a", "2027-02-01"}, {"c", "2027-01-02"}})
            QVERIFY(table.take(keeper, waits(key, 1, day, 1), 1));
        const auto rows = table.rows();
        QVERIFY(rows.size() == 3 && rows[0].key() == "c" && rows[1].key() == "b" && rows[2].key() == "a");
        QCOMPARE(table.waiting(), std::size_t{3});
    }
    void a_paid_request_from_a_queue_is_dropped_and_a_late_replica_does_not_restore_it() {
        view::ScheduledTable table;
        auto stored = std::make_shared<events::Record>(*waits("k", 7, "2027-01-03", 1, 7));
        stored->parking =
            std::make_shared<const events::Parking>(events::Parking{"queued", "2027-01-03", {}, {}, events::ParkingReason::queued});
        auto paid = std::make_shared<events::Record>(*over(stored, ParkedEnd::started, 2));
        paid->proof_lsn = 9;
        QVERIFY(table.take(keeper, stored, 1) && table.take(keeper, paid, 2));
        QVERIFY(!table.take(replica, stored, 3));
        QVERIFY(table.waiting() == 0 && table.rows().empty());
    }
    void records_of_several_replicas_make_one_row() {
        view::ScheduledTable table;
        const auto scheduled = waits("k", 7, "2027-01-03", 1, 7), withdrawn = over(scheduled, ParkedEnd::withdrawn, 2);
        QVERIFY(table.take(keeper, scheduled, 1));
        QVERIFY(table.take(keeper, withdrawn, 2));
        QVERIFY(!table.take(replica, scheduled, 3));
        QVERIFY(!table.take(replica, withdrawn, 3));
        QVERIFY(table.waiting() == 0 && table.find("k")->end() == ParkedEnd::withdrawn);
        QVERIFY(table.take(keeper, waits("k", 9, "2027-01-04", 4, 9), 4));  // the same payment is scheduled again
        QVERIFY(!table.take(replica, withdrawn, 5));
        QVERIFY(table.waiting() == 1 && table.find("k")->end() == ParkedEnd::none);
    }
    void a_withdrawal_weeks_ahead_is_still_known_on_the_payments_day() {
        view::ScheduledTable table;
        const std::int64_t may = std::int64_t{*events::day_of("2027-05-01")} * a_day_ns;
        const auto rent = waits("rent", 1, "2027-08-01", may);
        QVERIFY(table.take(keeper, rent, 1));
        QVERIFY(table.take(keeper, over(rent, ParkedEnd::withdrawn, may + a_day_ns), 2));
        auto others_until = [&, number = std::uint64_t{2}](std::int64_t at_ns) mutable {
            for (int i = 0; i < 4000; ++i, ++number)
                table.take(keeper, waits("k" + std::to_string(number), number, "2028-01-01", at_ns), 3);
        };
        others_until(may + 100 * a_day_ns);  // ten days after its execution date
        QVERIFY(table.find("rent"));
        for (int i = 0; i < 3; ++i) others_until(may + 150 * a_day_ns);
        QVERIFY(!table.find("rent"));
    }
    void losing_the_whole_log_after_a_part_keeps_the_warning() {
        view::ScheduledTable table;
        table.mark_incomplete(5);
        table.mark_incomplete(0);
        QCOMPARE(table.lost_ns(), 1);
    }

    void a_payment_on_a_lost_disk_is_not_shown_as_waiting() {
        view::ScheduledTable table;
        QVERIFY(table.take(keeper, waits("own", 1, "2027-01-03", 1), 1));
        QVERIFY(table.take(keeper, waits("the group's", 2, "2027-01-03", 1, 2), 1));
        events::Record lost;
        lost.kind = events::RecordKind::lost;
        QVERIFY(!table.lose(keeper, lost, 2));  // without spans, it only reports the result of a loss
        lost.spans.emplace_back();
        QVERIFY(table.lose(keeper, lost, 3));
        QVERIFY(table.find("own")->end() == ParkedEnd::refused && !table.find("the group's")->over);
    }
    void resubmission_is_not_advised_for_what_others_know_to_be_paid() {
        view::View view;
        std::uint64_t seq = 0;
        const auto fold = [&](events::EventKind kind, events::Payload payload, const base::Xid& xid = {}) {
            events::Event event;
            event.node = keeper;
            event.incarnation = 1;
            event.seq = event.lsn = ++seq;
            event.hlc = event.at_ns = static_cast<std::int64_t>(seq);
            event.kind = kind;
            event.xid = xid;
            event.payload = std::move(payload);
            view.fold(event);
        };
        for (const char* key : {"paid", "withdrawn?"}) fold(events::EventKind::append, waits(key, 1, "2027-01-03", 1));
        auto lost = std::make_shared<events::Record>();
        lost->kind = events::RecordKind::lost;
        lost->spans.emplace_back();
        fold(events::EventKind::append, events::RecordPtr(std::move(lost)));
        const base::Xid xid{keeper, 1, 1, 0};
        auto payment = std::make_shared<events::Payment>();
        payment->idempotency_key = "paid";
        auto begun = std::make_shared<events::Note>();
        begun->payment = std::move(payment);
        fold(events::EventKind::submit, std::shared_ptr<const events::Note>(std::move(begun)), xid);
        QVERIFY(view.scheduled("paid")->end() == ParkedEnd::started && view.scheduled("paid")->xid() == xid);
        QVERIFY(view.scheduled("withdrawn?")->end() == ParkedEnd::refused);
        const auto rows = view.scheduled();
        QCOMPARE(std::count_if(rows.begin(), rows.end(), [](const auto& row) { return row.end() == ParkedEnd::started; }), 1);
    }
    void old_finished_rows_are_dropped_and_waiting_ones_stay() {
        view::ScheduledTable table;
        for (int i = 0; i < 4000; ++i) {
            const std::string key = std::to_string(i);
            const auto scheduled = waits(key, static_cast<std::uint64_t>(i), "1970-01-01", i * a_day_ns / 10);
            QVERIFY(table.take(keeper, scheduled, i));
            if (i != 0) QVERIFY(table.take(keeper, over(scheduled, ParkedEnd::started, i * a_day_ns / 10), i));
        }
        QVERIFY2(table.rows().size() < 2000, std::to_string(table.rows().size()).c_str());
        QVERIFY(table.find("0") && table.find("3999") && table.waiting() == 1);
    }
};
INDOUBT_TEST(ScheduledTableTest);
#include "scheduled_table_test.moc"
