// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that only the logs still know, behind those in memory: each once, newest first, whatever happens between two looks.
#include <pthread.h>

#include <array>
#include <future>
#include <thread>

#include <grpc/grpc.h>

#include "client/api/convert.h"
#include "client/api/rule_calls.h"
#include "service/accounts/chain.h"
#include "service/fake_service.h"
#include "service/grpc/queries.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using tests::FakeHost;

namespace {

constexpr std::int64_t long_ago_ns = 1'600'000'000'000'000'000;

// A log has it, and when it was.
void keep(FakeHost& host, std::vector<events::Event> payment, std::int64_t begun_hlc) {
    for (auto& event : payment) event.hlc = event.at_ns = begun_hlc++;
    const base::Xid xid = payment.front().xid;
    host.past[xid] = std::move(payment);
}

std::vector<std::uint64_t> counters_of(const v1::ListTransactionsReply& reply) {
    std::vector<std::uint64_t> counters;
    for (const auto& one : reply.transactions()) counters.push_back(client::from_message(one).value()->xid.counter);
    return counters;
}

operators::HubLimits keeps(std::size_t count) {
    operators::HubLimits limits;
    limits.payments = count;
    return limits;
}

}  // namespace

class PastPagesTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { grpc_init(); }

    // Their numbers say nothing of time.
    void payments_of_several_managers_come_in_the_order_of_time_data() {
        QTest::addColumn<int>("limit");
        for (const int limit : {1, 7, 40, 1000}) QTest::addRow("%d a page", limit) << limit;
    }
    void payments_of_several_managers_come_in_the_order_of_time() {
        QFETCH(int, limit);
        constexpr std::uint64_t count = 300;
        FakeHost host;
        host.add_managers({NodeId::of("T2"), NodeId::of("T3")});
        const char* const managers[] = {"T2", "T", "T3"};  // who led, by turns
        std::vector<std::uint64_t> wanted, delivered;
        for (std::uint64_t i = 1; i <= count; ++i) {
            keep(host, tests::committed(i, "INV-" + std::to_string(i), managers[i / 35 % 3]),
                 long_ago_ns + static_cast<std::int64_t>(i) * 1000);
            wanted.insert(wanted.begin(), i);
        }
        v1::ListTransactionsRequest request;
        request.set_limit(static_cast<std::uint64_t>(limit));
        for (std::uint64_t pages = 0; pages <= count + 1; ++pages) {
            v1::ListTransactionsReply reply;
            QVERIFY(operators::list_transactions(host, request, reply).ok());
            for (const std::uint64_t counter : counters_of(reply)) delivered.push_back(counter);
            if (reply.next_page_token().empty()) break;
            request.set_page_token(reply.next_page_token());
        }
        QCOMPARE(delivered, wanted);
    }

    void a_total_is_exact_or_flagged_data() {
        QTest::addColumn<QString>("filter");
        QTest::addColumn<int>("limit");
        QTest::addColumn<int>("matched");
        QTest::addColumn<bool>("incomplete");
        QTest::newRow("the page ends in memory, and the logs have more") << "" << 2 << 5 << true;
        QTest::newRow("the page ends with the memory") << "" << 5 << 5 << true;
        QTest::newRow("the page ends in the logs") << "" << 7 << 7 << true;
        QTest::newRow("the page holds everything") << "" << 100 << 12 << false;
        QTest::newRow("the logs have no further match") << "ref:NEW" << 2 << 5 << false;
    }
    void a_total_is_exact_or_flagged() {
        QFETCH(QString, filter);
        QFETCH(int, limit);
        FakeHost host(keeps(5));
        for (std::uint64_t i = 1; i <= 12; ++i) {
            const auto payment = tests::committed(i, (i <= 7 ? "OLD-" : "NEW-") + std::to_string(i));
            host.feed(payment);
            keep(host, payment, host.now_ns());
        }
        v1::ListTransactionsRequest request;
        request.set_filter(filter.toStdString());
        request.set_limit(static_cast<std::uint64_t>(limit));
        v1::ListTransactionsReply reply;
        QVERIFY(operators::list_transactions(host, request, reply).ok());
        QTEST(static_cast<int>(reply.matched()), "matched");
        QTEST(reply.incomplete(), "incomplete");
    }

    void a_filter_knows_of_what_cluster_the_logs_are() {
        FakeHost host;
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::shape;
        auto shape = std::make_shared<events::ClusterShape>(host.facts().shape);
        shape->environment = "drill";
        record->shape = shape;
        events::Event event;
        event.node = NodeId::of("T");
        event.lsn = 1;
        event.kind = events::EventKind::append;
        event.payload = events::RecordPtr(std::move(record));
        host.feed({event});
        keep(host, tests::committed(1, "OLD"), long_ago_ns);
        v1::ListTransactionsRequest request;
        request.set_filter("is:drill");
        v1::ListTransactionsReply reply;
        QVERIFY(operators::list_transactions(host, request, reply).ok());
        QCOMPARE(counters_of(reply), std::vector<std::uint64_t>{1});
    }

    void what_leaves_memory_during_a_search_is_told_once() {
        FakeHost host(keeps(5));
        for (std::uint64_t i = 1; i <= 5; ++i) {
            host.feed(tests::committed(i, "OLD-" + std::to_string(i)));
            keep(host, tests::committed(i, "OLD-" + std::to_string(i)), host.now_ns());
        }
        bool fed = false;
        host.while_searching = [&] {
            if (std::exchange(fed, true)) return;
            for (std::uint64_t i = 6; i <= 10; ++i) host.feed(tests::committed(i, "NEW-" + std::to_string(i)));
        };
        v1::ListTransactionsReply reply;
        QVERIFY(operators::list_transactions(host, {}, reply).ok());
        QVERIFY(fed);
        QCOMPARE(host.hub().with_view([](const view::View& view) { return view.dropped(); }), std::uint64_t{5});
        QCOMPARE(counters_of(reply), (std::vector<std::uint64_t>{5, 4, 3, 2, 1}));
    }

    void a_follow_up_that_leaves_memory_while_a_log_is_read_is_counted() {
        struct BusyHost : FakeHost {
            using FakeHost::FakeHost;
            Past past_payment(const base::Xid& xid, bool wait) override {
                if (!std::exchange(fed, true)) feed(tests::committed(3, "NEW"));
                return FakeHost::past_payment(xid, wait);
            }
            bool fed = false;
        } host(keeps(1));
        for (std::uint64_t i = 1; i <= 2; ++i) {
            auto refund = tests::committed(i, "INV/after/" + std::to_string(i));
            auto begin = std::make_shared<events::Record>(*refund.front().record());
            auto payment = std::make_shared<events::Payment>(*begin->payment);
            payment->follows = "INV";
            begin->payment = payment;
            refund.front().payload = events::RecordPtr(begin);
            host.feed(refund);
            keep(host, refund, host.now_ns());
        }
        const auto found = operators::follow_ups_of(host, "INV", 0);
        QCOMPARE(host.hub().with_view([](const view::View& view) { return view.dropped(); }), std::uint64_t{2});
        QVERIFY(found.ok());
        QCOMPARE(found->size(), std::size_t{2});
    }

    void what_leaves_memory_between_two_pages_is_told_once() {
        constexpr std::uint64_t count = 1500;
        tests::FakeService service(keeps(count));
        const std::string long_reference(3000, 'x');  // so that they need two pages
        std::vector<events::Event> all;
        for (std::uint64_t i = 1; i <= count; ++i) {
            for (auto& event : tests::committed(i, long_reference)) all.push_back(std::move(event));
            keep(service.host, tests::committed(i, long_reference), long_ago_ns + static_cast<std::int64_t>(i) * 1000);
        }
        service.host.feed(std::move(all));
        std::atomic<bool> fed{false};
        const std::function<void()> feed = [&] {  // an answer ends with who was asked
            std::array<char, 16> thread{};
            pthread_getname_np(pthread_self(), thread.data(), thread.size());
            if (std::string_view(thread.data()) != "operator-search" || fed.exchange(true)) return;
            std::vector<events::Event> news;
            for (std::uint64_t i = count + 1; i <= 2 * count; ++i)
                for (auto& event : tests::committed(i, "NEW")) news.push_back(std::move(event));
            service.host.feed(std::move(news));
        };
        service.host.while_listing = &feed;
        const auto list = service.client->list("", 100'000);
        service.host.while_listing = nullptr;
        QVERIFY2(list.ok(), list.ok() ? "" : list.error().message.c_str());
        QVERIFY(fed);
        QCOMPARE(list->transactions.size(), std::size_t{count});
        for (std::uint64_t i = 0; i < count; ++i) QCOMPARE(list->transactions[i]->xid.counter, count - i);
    }

    void an_index_that_is_a_little_behind_is_no_log_that_is_missing() {
        FakeHost host;
        host.indexed_hlc = host.now_ns();
        v1::ListTransactionsReply reply;
        QVERIFY(operators::list_transactions(host, {}, reply).ok());
        QVERIFY(reply.incomplete() && reply.indexed_hlc() != 0);
        QCOMPARE(reply.missing(), std::string());
        host.all_logs_asked = false;  // one of them cannot be read to its end, whatever else is behind
        reply.Clear();
        QVERIFY(operators::list_transactions(host, {}, reply).ok());
        QCOMPARE(reply.missing(), std::string("not every node's log could be asked: the indexes of one are not ready"));
        host.node_facts.back().state = "down";
        reply.Clear();
        QVERIFY(operators::list_transactions(host, {}, reply).ok());
        QCOMPARE(reply.missing(), std::string("not every node's log could be asked: C is not up"));
    }

    // The events that tell why payments wait are looked for in all that the service has in memory.
    void whoever_asks_why_payments_wait_holds_up_no_question_for_one() {
        tests::FakeService service;
        service.host.feed(tests::in_doubt(1, "INV-1"));
        std::promise<void> answered;
        const auto done = answered.get_future().share();
        std::atomic<bool> telling{false};
        std::mutex mutex;
        std::string teller;  // whoever tells it is held up, with all threads of that kind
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
        service.host.while_listing = &hold_up;
        auto wrong = std::async(std::launch::async, [&] { return service.client->rules().what_is_wrong(); });
        while (!telling) std::this_thread::yield();
        auto payment = std::async(std::launch::async, [&] { return service.client->show({NodeId::of("T"), 1, 1}); });
        const bool found = payment.wait_for(std::chrono::seconds(10)) == std::future_status::ready;
        service.host.while_listing = nullptr;
        answered.set_value();
        QVERIFY(found && payment.get().ok());
        QVERIFY(wrong.get().ok());
    }

    void a_search_in_the_logs_holds_up_no_other_question() {
        tests::FakeService service;
        std::promise<void> answered;
        const auto done = answered.get_future().share();
        std::atomic<bool> searching{false};
        service.host.while_searching = [&] {
            searching = true;
            done.wait();
        };
        auto slow = std::async(std::launch::async, [&] { return service.client->resolve_reference("INV-1"); });
        while (!searching) std::this_thread::yield();
        const auto accounts = service.client->accounts("", 10);
        answered.set_value();
        QVERIFY2(accounts.ok(), accounts.ok() ? "" : accounts.error().message.c_str());
        QCOMPARE(slow.get().error().code, base::ErrorCode::not_found);
    }
};

INDOUBT_TEST(PastPagesTest);
#include "past_pages_test.moc"
