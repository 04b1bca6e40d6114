// SPDX-License-Identifier: GPL-3.0-or-later
// Pages, totals, exports and follow-ups of payments that are partly in the hub and partly only in the logs.
#include <grpc/grpc.h>
#include <pthread.h>

#include <array>
#include <future>
#include <thread>

#include "client/api/convert.h"
#include "client/api/rule_calls.h"
#include "service/accounts/chain.h"
#include "service/fake_service.h"
#include "service/grpc/queries.h"
#include "service/recorded_host.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

using PaymentCounters = std::vector<std::uint64_t>;

void write_payment(tests::RecordedHost& host, const std::vector<events::Event>& records) {
    for (const auto& record : records) host.write(record);
}

PaymentCounters counters_down(std::uint64_t first, std::uint64_t last) {
    PaymentCounters counters;
    for (std::uint64_t i = first; i >= last; --i) counters.push_back(i);
    return counters;
}

v1::ListTransactionsReply first_page(operators::Host& host, const v1::ListTransactionsRequest& request) {
    v1::ListTransactionsReply reply;
    const grpc::Status status = operators::list_transactions(host, request, reply);
    QTest::qVerify(status.ok(), "status.ok()", status.error_message().c_str(), __FILE__, __LINE__);
    return reply;
}

PaymentCounters all_pages(operators::Host& host, v1::ListTransactionsRequest request) {
    PaymentCounters counters;
    do {
        const auto reply = first_page(host, request);
        for (const auto& row : reply.transactions()) counters.push_back(client::from_message(row).value()->xid.counter);
        request.set_page_token(reply.next_page_token());
    } while (!request.page_token().empty());
    return counters;
}

std::vector<events::Event> follow_up_records(std::uint64_t counter, const std::string& follows) {
    auto records = tests::committed(counter, "REFUND-" + std::to_string(counter));
    auto begin = std::make_shared<events::Record>(*records.front().record());
    auto payment = std::make_shared<events::Payment>(*begin->payment);
    payment->follows = follows;
    begin->payment = payment;
    records.front().payload = events::RecordPtr(begin);
    return records;
}

operators::HubLimits hub_of(std::size_t payments) {
    operators::HubLimits limits;
    limits.payments = payments;
    return limits;
}

class HostWithUnreadableLog : public tests::RecordedHost {
  public:
    explicit HostWithUnreadableLog(base::NodeId node) : m_unreadable(node) {}
    base::Result<Records> records(base::NodeId node, std::uint64_t from_lsn, std::size_t most) override {
        if (node == m_unreadable) return base::unavailable("unreadable");
        return RecordedHost::records(node, from_lsn, most);
    }

  private:
    base::NodeId m_unreadable;
};

}  // namespace

class PaymentListTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { grpc_init(); }

    // The XIDs of different coordinators say nothing about time.
    void pages_have_each_payment_once_and_the_first_has_the_total() {
        tests::RecordedHost host;
        host.add_managers({base::NodeId::of("T2")});
        host.node_facts.push_back(host.node_facts.front());
        host.node_facts.back().node = base::NodeId::of("T2");
        const auto payment = [](std::uint64_t i) { return tests::committed(i, "INV-" + std::to_string(200 - i), i % 7 < 3 ? "T2" : "T"); };
        for (std::uint64_t i = 1; i <= 30; ++i) write_payment(host, payment(i));
        const tests::FollowedHistory history(host);
        for (std::uint64_t i = 31; i <= 40; ++i) host.feed(payment(i));

        v1::ListTransactionsRequest request;
        for (const std::uint64_t limit : {1U, 7U, 10U, 40U, 1000U}) {
            request.set_limit(limit);
            QCOMPARE(all_pages(host, request), counters_down(40, 1));
            const auto first = first_page(host, request);
            QVERIFY(first.counted() && !first.incomplete() && first.missing().empty() && first.indexed_hlc() == 0);
            QCOMPARE(first.matched(), std::uint64_t{40});
            QCOMPARE(first.next_page_token().empty(), limit >= 40);
        }

        request.set_limit(7);
        request.set_filter("ref:INV-17,INV-16");  // the payments from 21 on
        request.set_order_by("reference");
        request.set_ascending(true);
        QCOMPARE(all_pages(host, request), counters_down(40, 21));
        request.set_wanted(v1::ListTransactionsRequest::WANTED_TOTAL);
        QCOMPARE(first_page(host, request).matched(), std::uint64_t{20});
        QCOMPARE(first_page(host, request).transactions_size(), 0);
        request.set_wanted(v1::ListTransactionsRequest::WANTED_ROWS);
        QVERIFY(!first_page(host, request).counted());

        request.set_order_by("colour");
        v1::ListTransactionsReply reply;
        QCOMPARE(operators::list_transactions(host, request, reply).error_code(), grpc::StatusCode::INVALID_ARGUMENT);
    }

    void open_payments_that_grow_older_between_pages_are_listed_once() {
        tests::FakeHost host;
        for (std::uint64_t i = 1; i <= 6; ++i) host.feed(tests::in_doubt(i, "INV-" + std::to_string(i)));
        v1::ListTransactionsRequest request;
        request.set_order_by("age");
        request.set_limit(4);
        request.set_filter("is:open");
        std::uint64_t finished = 10;
        for (const bool ascending : {false, true}) {
            request.set_ascending(ascending);
            request.clear_page_token();
            const auto first = first_page(host, request);
            request.set_page_token(first.next_page_token());
            host.pass(60'000'000'000);
            host.feed(tests::committed(++finished, "LATER"));
            const auto second = first_page(host, request);
            QVERIFY(second.now_hlc() - first.now_hlc() >= 59'000'000'000);
            QCOMPARE(all_pages(host, request), ascending ? (PaymentCounters{2, 1}) : (PaymentCounters{5, 6}));
        }
    }

    void a_released_client_continues_below_a_payment() {
        tests::RecordedHost host;
        for (std::uint64_t i = 1; i <= 12; ++i) write_payment(host, tests::committed(i, "INV"));
        const tests::FollowedHistory history(host);
        host.feed(tests::committed(14, "INV"));
        v1::ListTransactionsRequest request;
        request.set_limit(5);
        request.set_within_ms(1);
        for (const std::uint64_t below : {14U, 13U, 9U}) {  // in the hub, unknown, and in the logs
            client::to_message(base::Xid{base::NodeId::of("T"), 1, below}, *request.mutable_below());
            QCOMPARE(all_pages(host, request), counters_down(std::min<std::uint64_t>(below - 1, 12), 1));
            QVERIFY(!first_page(host, request).incomplete());
        }
    }

    // Nothing follows the logs of this host, as at the start of a rebuild.
    void without_the_read_model_only_recent_follow_ups_are_answered() {
        tests::FakeHost host(hub_of(3));
        const std::int64_t started_ns = host.now_ns();
        for (std::uint64_t i = 1; i <= 3; ++i) host.feed(tests::committed(i, "INV-" + std::to_string(i)));
        const auto original = host.hub().find({base::NodeId::of("T"), 1, 3});
        host.feed(follow_up_records(4, original->payment->idempotency_key));

        const auto page = first_page(host, {});
        QVERIFY(page.incomplete() && page.complete_until().reason() == v1::CompleteUntil::REASON_BEHIND);
        QCOMPARE(page.missing(), page.complete_until().detail());
        QCOMPARE(operators::follow_ups_of(host, *original, started_ns).value().size(), std::size_t{1});
        QCOMPARE(operators::follow_ups_of(host, *original, host.now_ns()).error().code, base::ErrorCode::unavailable);
        for (std::uint64_t i = 5; i <= 8; ++i) host.feed(tests::committed(i, "INV-" + std::to_string(i)));
        QCOMPARE(operators::follow_ups_of(host, *original, started_ns).error().code, base::ErrorCode::unavailable);
    }

    void follow_ups_are_exact_or_refused_data() {
        QTest::addColumn<QString>("unreadable");
        QTest::newRow("all logs can be read") << "none";
        QTest::newRow("a participant's log cannot be read") << "C";
        QTest::newRow("the coordinator's log cannot be read") << "T";
    }
    void follow_ups_are_exact_or_refused() {
        QFETCH(QString, unreadable);
        HostWithUnreadableLog host(base::NodeId::of(unreadable.toStdString()));
        const auto records = tests::committed(1, "*\"1, or");
        view::Transaction original;
        original.payment = records.front().record()->payment;
        const std::string& key = original.payment->idempotency_key;
        write_payment(host, records);
        write_payment(host, follow_up_records(2, key));
        write_payment(host, follow_up_records(3, key + "0"));
        const tests::FollowedHistory history(host);
        host.feed(follow_up_records(4, key));

        const auto found = operators::follow_ups_of(host, original, host.now_ns());
        QCOMPARE(first_page(host, {}).incomplete(), unreadable != "none");
        QCOMPARE(found.ok(), unreadable != "T");
        if (!found) return;
        PaymentCounters counters;
        for (const auto& one : *found) counters.push_back(one->xid.counter);
        QCOMPARE(counters, (PaymentCounters{2, 4}));
        QCOMPARE(operators::payment_with_key(host, key).value()->xid.counter, std::uint64_t{1});
        QVERIFY(!operators::payment_with_key(host, key + "0").value());
    }

    void an_export_is_of_one_state_and_a_slow_reader_delays_no_search() {
        constexpr std::uint64_t count = 4000;  // more bytes than gRPC buffers
        tests::FakeService service;
        std::vector<events::Event> records;
        for (std::uint64_t i = 1; i <= count; ++i)
            for (auto& record : tests::in_doubt(i, std::string(2000, 'x'))) records.push_back(std::move(record));
        service.host.feed(std::move(records));

        PaymentCounters exported;
        std::optional<std::uint64_t> total_meanwhile;
        const auto done = service.client->export_payments({}, [&](const std::vector<view::TransactionPtr>& rows) {
            if (exported.empty()) {
                service.host.feed(tests::in_doubt(count + 1, "LATER"));
                total_meanwhile = service.client->list("", 1).value().matched;
            }
            for (const auto& row : rows) exported.push_back(row->xid.counter);
            return true;
        });
        QVERIFY2(done.ok(), done.ok() ? "" : done.error().message.c_str());
        QVERIFY(done->complete_until.exact());
        QCOMPARE(exported, counters_down(count, 1));
        QCOMPARE(done->matched.value_or(0), count);
        QCOMPARE(total_meanwhile.value_or(0), count + 1);

        const auto all = [](const std::vector<view::TransactionPtr>&) { return true; };
        QCOMPARE(service.client->export_payments({"", 3}, all).value().matched.value_or(0), std::uint64_t{3});
        QCOMPARE(service.client->export_payments({"ref:ABSENT"}, all).value().matched.value_or(1), std::uint64_t{0});
        QCOMPARE(service.client->export_payments({"age>>"}, all).error().code, base::ErrorCode::invalid_argument);
        const auto stopped = service.client->export_payments({}, [](const std::vector<view::TransactionPtr>&) { return false; });
        QVERIFY(stopped.ok() && stopped->matched.value_or(count) < count);
        std::stop_source cancelled;
        cancelled.request_stop();
        QCOMPARE(service.client->export_payments({}, all, cancelled.get_token()).error().code, base::ErrorCode::unavailable);
        QCOMPARE(service.client->page({}, cancelled.get_token()).error().code, base::ErrorCode::unavailable);
    }

    // Finding the causes of waiting payments scans everything that the service has in memory.
    void a_query_for_causes_does_not_block_a_payment_lookup() {
        tests::FakeService service;
        service.host.feed(tests::in_doubt(1, "INV-1"));
        std::promise<void> answered;
        const auto done = answered.get_future().share();
        std::atomic<bool> telling{false};
        std::mutex mutex;
        std::string teller;  // the thread that finds the causes; it is blocked, with all threads of that name
        const std::function<void()> hold_up = [&] {
            std::array<char, 16> name{};
            pthread_getname_np(pthread_self(), name.data(), name.size());
            const std::string thread(name.data());
            {
                std::lock_guard lock(mutex);
                if (teller.empty() && thread.starts_with("operator-")) teller = thread;
                if (thread != teller) return;
            }
            telling = true;
            done.wait();
        };
        QVERIFY(service.client->info().ok());  // The check of the API level lists the nodes too.
        service.host.while_listing = &hold_up;
        auto wrong = std::async(std::launch::async, [&] { return service.client->rules().what_is_wrong(); });
        while (!telling) std::this_thread::yield();
        auto payment = std::async(std::launch::async, [&] { return service.client->show({base::NodeId::of("T"), 1, 1}); });
        const bool found = payment.wait_for(std::chrono::seconds(10)) == std::future_status::ready;
        service.host.while_listing = nullptr;
        answered.set_value();
        QVERIFY(found && payment.get().ok());
        QVERIFY(wrong.get().ok());
    }
};

INDOUBT_TEST(PaymentListTest);
#include "payment_list_test.moc"
