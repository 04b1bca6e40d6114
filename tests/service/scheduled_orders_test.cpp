// SPDX-License-Identifier: GPL-3.0-or-later
// The paged list of scheduled payments, and how a withdrawal identifies its payment.
#include "service/fake_service.h"
#include "support/test_main.h"

using namespace indoubt;
using events::ParkedEnd;

namespace {

events::Event waits(int number, const std::string& reference, const std::string& due) {
    auto payment = std::make_shared<events::Payment>();
    payment->idempotency_key = "key-" + std::to_string(number);
    payment->refs.reference = reference;
    payment->amount = {100 * number, base::Currency::of("EUR")};
    auto record = std::make_shared<events::Record>();
    record->kind = events::RecordKind::scheduled;
    record->idempotency_key = payment->idempotency_key;
    record->payment = std::move(payment);
    record->low_water = static_cast<std::uint64_t>(number);
    record->parking = std::make_shared<const events::Parking>(events::Parking{"dated", due, ParkedEnd::none, {}});
    events::Event event;
    event.node = base::NodeId::of("T");
    event.lsn = record->low_water;
    event.kind = events::EventKind::append;
    event.payload = events::RecordPtr(std::move(record));
    return event;
}

}  // namespace

class ScheduledOrdersTest : public QObject {
    Q_OBJECT
  private slots:
    void the_list_is_sorted_by_date_and_complete_across_pages() {
        tests::FakeService service;
        std::vector<events::Event> all;
        constexpr int count = 12'000;  // more than one answer holds
        for (int i = 1; i <= count; ++i) all.push_back(waits(i, "RENT-" + std::to_string(i), i % 2 ? "2027-01-04" : "2027-01-03"));
        service.host.feed(std::move(all));
        const auto list = service.client->scheduled("", 100'000);
        QVERIFY2(list.ok(), list.ok() ? "" : list.error().message.c_str());
        QCOMPARE(list->payments.size(), std::size_t{count});
        QCOMPARE(list->matched, std::uint64_t{count});
        QCOMPARE(list->payments.front().due, std::string("2027-01-03"));
        QCOMPARE(list->payments.back().due, std::string("2027-01-04"));
        QVERIFY(std::is_sorted(list->payments.begin(), list->payments.end(), [](const auto& a, const auto& b) { return a.due < b.due; }));
        const auto few = service.client->scheduled("amount:12.00", 10);
        QVERIFY(few.ok());
        QCOMPARE(few->payments.size(), std::size_t{1});
        QCOMPARE(few->payments.front().payment->idempotency_key, std::string("key-12"));
        QCOMPARE(service.client->scheduled("stat:x", 10).error().code, base::ErrorCode::invalid_argument);
    }

    void a_withdrawal_needs_one_payment_and_a_reason() {
        tests::FakeService service;
        service.host.feed({waits(1, "RENT", "2027-01-03"), waits(2, "RENT", "2027-01-04"), waits(3, "WAGES", "2027-01-03")});
        const auto code = [&](const std::string& payment, const std::string& reason) {
            const auto done = service.client->withdraw_scheduled({payment, "ana", reason, "", ""});
            return done.ok() ? base::ErrorCode::ok : done.error().code;
        };
        QCOMPARE(code("WAGES", ""), base::ErrorCode::invalid_argument);
        QCOMPARE(code("RENT", "moved"), base::ErrorCode::failed_precondition);  // ambiguous
        QCOMPARE(code("NOBODY", "moved"), base::ErrorCode::not_found);
        QCOMPARE(service.host.acts, 0);
    }

    // Paying it immediately would move the money before the intended date.
    void an_invalid_execution_date_is_rejected() {
        tests::FakeService service;
        events::Payment payment = *tests::in_doubt(1, "RENT").front().record()->payment;
        for (const char* date : {"31.12.2026", "2027-1-3", "2027-02-30", "tomorrow"}) {
            payment.execution_date = date;
            const auto reply = service.client->submit(payment, std::nullopt, client::Wait::none);
            QVERIFY2(!reply.ok() && reply.error().code == base::ErrorCode::invalid_argument, date);
            QVERIFY2(reply.error().message.starts_with("payment.execution_date: \"" + std::string(date) + "\""),
                     reply.error().message.c_str());
        }
        QCOMPARE(service.host.payments.load(), 0);
    }
};

INDOUBT_TEST(ScheduledOrdersTest);
#include "scheduled_orders_test.moc"
