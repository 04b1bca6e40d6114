// SPDX-License-Identifier: GPL-3.0-or-later
// Whoever has claimed a payment has it until its customer knows, also when a cluster with a long history starts anew in between.
#include "cluster/history/awaited_past.h"

#include <filesystem>
#include <future>

#include "cluster/history/given_orders.h"
#include "cluster/left_log.h"
#include "cluster/node_files.h"
#include "events/notes.h"
#include "events/order.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "support/typed_note.h"

using namespace indoubt;

namespace {

bool ana_claims(tests::LiveCluster& live, const base::Xid& xid) {
    client::OrderRequest request;
    request.xid = xid;
    request.action = client::Action::claim;
    request.actor = "Ana";
    request.idempotency_key = "claim" + xid.text();
    return live.client().order(request).ok();
}

}  // namespace

class AwaitedPastTest : public QObject {
    Q_OBJECT
  private slots:
    void a_claimed_payment_that_has_ended_waits_after_a_start_too() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto order = [&](const base::Xid& xid, client::Action action, const std::vector<Text>& informed = {}) {
            client::OrderRequest request;
            request.xid = xid;
            request.action = action;
            request.actor = "Ana";
            request.informed = informed;
            request.idempotency_key = std::string(events::word(action)) + xid.text();
            return live.client().order(request).ok();
        };
        std::vector<base::Xid> paid;
        for (const char* reference : {"CALL", "TOLD", "FREE", "OTHER"}) {
            const auto payment = live.client().submit(tests::story_payment(reference, 1000, 10), std::nullopt, client::Wait::applied);
            QVERIFY(payment.ok());
            QVERIFY(live.until(payment->xid, [](const view::Transaction& one) { return !one.open(); }));
            paid.push_back(payment->xid);
        }
        for (int i = 0; i < 3; ++i) QVERIFY(order(paid[i], client::Action::claim));
        QVERIFY(order(paid[1], client::Action::note, {"Your payment went through."}));
        QVERIFY(order(paid[2], events::OrderKind::release_claim));
        const auto balance = [&] {
            const auto accounts = live.client().accounts({}, 100);
            std::int64_t sum = 0;
            for (const auto& row : accounts->accounts) sum = sum * 31 + row.posted_minor;
            return sum;
        };
        const std::int64_t before = balance();
        const auto shape = live.cluster().shape();
        live.stop();
        for (const char* node : {"T", "A", "B", "C"}) tests::take_snapshot(live.path() + "/" + node + ".db", node, shape);
        auto options = live.options();
        options.retold_events_max = 0;  // as after the start of a large log
        QVERIFY(live.start(options).ok());
        tests::FoldingSink sink;
        const auto watching = live.client().watch(sink, 0);
        QTRY_COMPARE(sink.view().to_tell(), std::vector{paid[0]});
        const auto payment = sink.view().find(paid[0]);
        QVERIFY(payment->whole_payment && payment->state == view::PaymentState::committed);
        QCOMPARE(payment->claimed_by, std::string("Ana"));
        QVERIFY(!sink.view().find(paid[3]));
        QCOMPARE(balance(), before);
        QVERIFY(order(paid[0], events::OrderKind::release_claim));
        QTRY_VERIFY(sink.view().to_tell().empty());
    }

    void so_does_one_that_ended_between_two_people() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto order = [&](const base::Xid& xid, client::Action action, const std::string& reason) {
            client::OrderRequest request;
            request.xid = xid;
            request.action = action;
            request.actor = "Ana";
            request.reason = reason;
            request.idempotency_key = std::string(events::word(action)) + xid.text();
            return live.client().order(request).ok();
        };
        QVERIFY(live.client().add_fault("drop COMMIT from T to B always", "Ana").ok());
        std::vector<base::Xid> paid;
        for (const char* reference : {"BEN", "NOTED"}) {
            const auto payment = live.client().submit(tests::story_payment(reference, 1000, 10), std::nullopt, client::Wait::decided);
            QVERIFY(payment.ok());
            QVERIFY(order(payment->xid, client::Action::claim, {}));
            QVERIFY(order(payment->xid, events::OrderKind::release_claim, "Ben calls her"));
            paid.push_back(payment->xid);
        }
        QVERIFY(live.client().clear_faults(std::nullopt, "Ana").ok());
        for (const auto& xid : paid) QVERIFY(live.until(xid, [](const view::Transaction& one) { return !one.open(); }));
        QVERIFY(order(paid[1], client::Action::note, "she knows"));
        const auto shape = live.cluster().shape();
        auto options = live.options();
        options.retold_events_max = 0;               // as after the start of a large log
        for (const bool restored : {false, true}) {  // then it is found after the start
            live.stop();
            for (const char* node : {"T", "A", "B", "C"}) tests::take_snapshot(live.path() + "/" + node + ".db", node, shape);
            for (const char* end : {"", "-wal", "-shm"})
                if (restored) std::filesystem::remove(live.path() + "/orders.index" + end);
            if (restored) options.index_wait_ms = 0;
            QVERIFY(live.start(options).ok());
            tests::FoldingSink sink;
            const auto watching = live.client().watch(sink, 0);
            QTRY_COMPARE_WITH_TIMEOUT(sink.view().reminder_due(), std::vector{paid[0]}, 20'000);
            QCOMPARE(live.client().list("claimed:none is:look-again", 10)->matched, std::uint64_t{1});
        }
        QVERIFY(order(paid[0], client::Action::note, "she knows"));
        QTRY_COMPARE(live.client().list("is:look-again", 10)->matched, std::uint64_t{0});
    }

    void a_claim_is_found_behind_any_number_of_newer_orders() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto pay = [&](const char* reference) {
            const auto payment = live.client().submit(tests::story_payment(reference, 1000, 10), std::nullopt, client::Wait::applied);
            const bool over = payment.ok() && live.until(payment->xid, [](const view::Transaction& one) { return !one.open(); });
            return over ? payment->xid : base::Xid();
        };
        const base::Xid claimed = pay("OLD"), noted = pay("NOTED");
        QVERIFY(!claimed.empty() && !noted.empty());
        client::OrderRequest claim;
        claim.xid = claimed;
        claim.action = client::Action::claim;
        claim.actor = "Ana";
        claim.idempotency_key = "claim";
        QVERIFY(live.client().order(claim).ok());
        const auto shape = live.cluster().shape();
        live.stop();
        tests::append_notes(live.path() + "/T.db", noted, 5'100);
        for (const char* node : {"T", "A", "B", "C"}) tests::take_snapshot(live.path() + "/" + node + ".db", node, shape);
        auto options = live.options();
        options.retold_events_max = 0;
        for (int start = 0; start < 2; ++start) {  // the second one has what the first has kept
            QVERIFY(live.start(options).ok());
            {
                tests::FoldingSink sink;
                const auto watching = live.client().watch(sink, 0);
                QTRY_COMPARE(sink.view().to_tell(), std::vector{claimed});
            }
            live.stop();
        }
    }

    // As after a restore: no backup has the index, and a start does not wait until all of a long history is read.
    void a_claim_that_is_found_after_the_start_is_told_then() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto payment = live.client().submit(tests::story_payment("OLD", 1000, 10), std::nullopt, client::Wait::applied);
        QVERIFY(payment.ok() && live.until(payment->xid, [](const view::Transaction& one) { return !one.open(); }));
        client::OrderRequest claim;
        claim.xid = payment->xid;
        claim.action = client::Action::claim;
        claim.actor = "Ana";
        claim.idempotency_key = "claim";
        QVERIFY(live.client().order(claim).ok());
        const auto balances = [&](const view::View* delivered) {
            std::map<std::string, std::int64_t> all;
            const auto accounts = live.client().accounts({}, 100);
            for (const auto& row : accounts->accounts) {
                const auto known = delivered ? delivered->account(row.node, row.account) : std::optional(row);
                all[row.node.name() + " " + row.account] = known ? known->posted_minor - known->held_minor : -1;
            }
            return all;
        };
        const auto before = balances(nullptr);
        const auto shape = live.cluster().shape();
        live.stop();
        for (const char* node : {"T", "A", "B", "C"}) tests::take_snapshot(live.path() + "/" + node + ".db", node, shape);
        for (const char* end : {"", "-wal", "-shm"}) std::filesystem::remove(live.path() + "/orders.index" + end);
        auto options = live.options();
        options.retold_events_max = 0;
        options.index_wait_ms = 0;
        QVERIFY(live.start(options).ok());
        tests::FoldingSink sink;
        const auto watching = live.client().watch(sink, 0);
        QTRY_COMPARE_WITH_TIMEOUT(sink.view().to_tell(), std::vector{payment->xid}, 20'000);
        const auto known = sink.view().find(payment->xid);
        QVERIFY(known->whole_payment && known->state == view::PaymentState::committed && known->claimed_by == "Ana");
        QCOMPARE(known->payment->legs.size(), std::size_t{3});
        QVERIFY(balances(nullptr) == before);
        const view::View delivered = sink.view();
        QVERIFY(balances(&delivered) == before);
        QVERIFY(sink.view().open_transactions().empty());
    }

    // Nobody knows what its log has: the claims in it are told once it is there.
    void a_claim_in_the_log_of_a_node_that_starts_later_is_told_then() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto payment = live.client().submit(tests::story_payment("OLD", 1000, 10), std::nullopt, client::Wait::applied);
        QVERIFY(payment.ok() && live.until(payment->xid, [](const view::Transaction& one) { return !one.open(); }));
        QVERIFY(ana_claims(live, payment->xid));
        const auto shape = live.cluster().shape();
        live.stop();
        for (const char* node : {"T", "A", "B", "C"}) tests::take_snapshot(live.path() + "/" + node + ".db", node, shape);
        const std::string log = live.path() + "/T.db", safe = live.path() + "/safe";
        std::filesystem::rename(log, safe);
        std::filesystem::create_directory(log);
        auto options = live.options();
        options.retold_events_max = 0;
        const auto started = live.start(options);
        QVERIFY2(started.ok(), started.ok() ? "" : started.error().message.c_str());
        QCOMPARE(tests::node_status(live, "T").state, std::string("down"));
        tests::FoldingSink sink;
        const auto watching = live.client().watch(sink, 0);
        QTest::qWait(3000);  // it was looked for already
        QVERIFY(sink.view().to_tell().empty());
        std::filesystem::remove(log);
        std::filesystem::rename(safe, log);
        const auto back = live.client().node(base::NodeId::of("T"), client::NodeAction::restart, "Ana");
        QVERIFY2(back.ok(), back.ok() ? "" : back.error().message.c_str());
        QTRY_COMPARE_WITH_TIMEOUT(sink.view().to_tell(), std::vector{payment->xid}, 20'000);
    }

    void so_is_one_on_a_payment_that_the_other_logs_have_told() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto payment = live.client().submit(tests::story_payment("OLD", 1000, 10), std::nullopt, client::Wait::applied);
        QVERIFY(payment.ok() && live.until(payment->xid, [](const view::Transaction& one) { return !one.open(); }));
        QVERIFY(ana_claims(live, payment->xid));
        const std::map<const char*, std::string> accounts{
            {"A", tests::mara_account}, {"B", tests::shop_account}, {"C", tests::fees_account}};
        std::map<std::string, std::int64_t> before;
        for (const auto& [node, account] : accounts) before[account] = live.posted(account);
        live.stop();
        const std::string log = live.path() + "/T.db", safe = live.path() + "/safe";
        std::filesystem::rename(log, safe);
        std::filesystem::create_directory(log);
        QVERIFY(live.start().ok());
        QCOMPARE(tests::node_status(live, "T").state, std::string("down"));
        tests::FoldingSink sink;
        const auto watching = live.client().watch(sink, 0);
        std::filesystem::remove(log);
        std::filesystem::rename(safe, log);
        QVERIFY(live.client().node(base::NodeId::of("T"), client::NodeAction::restart, "Ana").ok());
        QTRY_COMPARE_WITH_TIMEOUT(sink.view().to_tell(), std::vector{payment->xid}, 20'000);
        QCOMPARE(sink.view().find(payment->xid)->claimed_by, std::string("Ana"));
        for (const auto& [node, account] : accounts) {
            QCOMPARE(sink.view().account(base::NodeId::of(node), account)->posted_minor, before[account]);
            QCOMPARE(live.posted(account), before[account]);
        }
    }

    void a_record_that_cannot_be_read_hides_no_other_claim() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        std::vector<base::Xid> paid;
        for (const char* reference : {"DAMAGED", "WHOLE"}) {
            const auto payment = live.client().submit(tests::story_payment(reference, 1000, 10), std::nullopt, client::Wait::applied);
            QVERIFY(payment.ok() && live.until(payment->xid, [](const view::Transaction& one) { return !one.open(); }));
            QVERIFY(ana_claims(live, payment->xid));
            paid.push_back(payment->xid);
        }
        const std::int64_t before = live.posted(tests::mara_account);
        const auto shape = live.cluster().shape();
        live.stop();
        for (const char* node : {"T", "A", "B", "C"}) tests::take_snapshot(live.path() + "/" + node + ".db", node, shape);
        QVERIFY(tests::run_sql(
            live.path() + "/A.db",
            "UPDATE records SET checksum = 4294967295 - checksum WHERE lsn = (SELECT min(lsn) FROM records WHERE xid IS NOT NULL)"));
        for (const char* end : {"", "-wal", "-shm"}) std::filesystem::remove(live.path() + "/orders.index" + end);
        auto options = live.options();
        options.retold_events_max = 0;
        options.index_wait_ms = 0;
        QVERIFY(live.start(options).ok());
        tests::FoldingSink sink;
        const auto watching = live.client().watch(sink, 0);
        const auto tells = [&] {
            const auto all = sink.view().to_tell();
            return std::find(all.begin(), all.end(), paid[1]) != all.end();
        };
        QTRY_VERIFY_WITH_TIMEOUT(tells(), 20'000);
        const view::View delivered = sink.view();
        QCOMPARE(delivered.account(base::NodeId::of("A"), tests::mara_account)->posted_minor, before);
        QCOMPARE(live.posted(tests::mara_account), before);
    }

    void who_asks_for_orders_does_not_wait_while_old_claims_are_looked_for() {
        const QTemporaryDir directory;
        const cluster::Members members;
        cluster::GivenOrders orders(members, directory.filePath("orders.index").toStdString());
        std::promise<void> looks, answered;
        orders.once_all_known([&](const auto&) {
            looks.set_value();
            answered.get_future().wait();
            return true;
        });
        orders.start();
        QVERIFY(looks.get_future().wait_for(std::chrono::seconds(20)) == std::future_status::ready);
        auto answer = std::async(std::launch::async, [&] { return orders.newest({}, 0, 10); });
        const bool soon = answer.wait_for(std::chrono::seconds(5)) == std::future_status::ready;
        answered.set_value();
        QVERIFY(soon);
    }

    void an_order_that_cannot_be_read_keeps_only_its_own_payment_in_the_index() {
        tests::LiveCluster live;
        auto options = live.options();
        options.retold_events_max = 0;
        QVERIFY(live.start(options).ok());
        const auto order = [&](const base::Xid& xid, client::Action action) {
            client::OrderRequest request;
            request.xid = xid;
            request.action = action;
            request.actor = "Ana";
            request.idempotency_key = std::string(events::word(action)) + xid.text();
            return live.client().order(request).ok();
        };
        std::vector<base::Xid> paid;
        for (const char* reference : {"DAMAGED", "SETTLED"}) {
            const auto payment = live.client().submit(tests::story_payment(reference, 1000, 10), std::nullopt, client::Wait::applied);
            QVERIFY(payment.ok() && live.until(payment->xid, [](const view::Transaction& one) { return !one.open(); }));
            paid.push_back(payment->xid);
            QVERIFY(order(paid.back(), client::Action::claim));
        }
        const auto shape = live.cluster().shape();
        const auto restart = [&] {
            live.stop();
            for (const char* node : {"T", "A", "B", "C"}) tests::take_snapshot(live.path() + "/" + node + ".db", node, shape);
            return live.start(options).ok();
        };
        QVERIFY(restart());  // the index has both claims
        QVERIFY(order(paid[1], events::OrderKind::release_claim));
        live.stop();
        const std::string order_kind = std::to_string(static_cast<int>(events::RecordKind::order));
        QVERIFY(tests::run_sql(
            live.path() + "/T.db",
            "UPDATE records SET checksum = 4294967295 - checksum WHERE lsn = (SELECT min(lsn) FROM records WHERE kind = " + order_kind +
                " AND xid IS NOT NULL)"));
        QVERIFY(restart());
        live.stop();
        auto index = storage::OrderIndex::open(live.path() + "/orders.index");
        QVERIFY(index.ok());
        const auto kept = index->last_said(base::NodeId::of("T"));
        QVERIFY(kept.ok());
        QCOMPARE(kept->size(), std::size_t{1});
        QCOMPARE(kept->front().xid, paid[0]);
    }

    // A disk that cannot be read for a while: the claim is there once it can be again.
    void a_claim_on_what_cannot_be_read_now_is_kept() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto payment = live.client().submit(tests::story_payment("OLD", 1000, 10), std::nullopt, client::Wait::applied);
        QVERIFY(payment.ok() && live.until(payment->xid, [](const view::Transaction& one) { return !one.open(); }));
        client::OrderRequest claim;
        claim.xid = payment->xid;
        claim.action = client::Action::claim;
        claim.actor = "Ana";
        claim.idempotency_key = "claim";
        QVERIFY(live.client().order(claim).ok());
        const auto shape = live.cluster().shape();
        live.stop();
        for (const char* node : {"T", "A", "B", "C"}) tests::take_snapshot(live.path() + "/" + node + ".db", node, shape);
        auto options = live.options();
        options.retold_events_max = 0;
        const auto waits = [&] {
            if (!live.start(options).ok()) return std::string("no start");
            tests::FoldingSink sink;
            const auto watching = live.client().watch(sink, 0);
            const bool there = QTest::qWaitFor([&] { return !sink.view().to_tell().empty(); }, 1500);
            return std::string(there ? "waits" : "nothing");
        };
        const auto turn = [&] {  // all but the orders; a second time makes them whole
            live.stop();
            const std::string order = std::to_string(static_cast<int>(events::RecordKind::order));
            for (const char* node : {"T", "A", "B", "C"})
                QVERIFY(tests::run_sql(live.path() + "/" + node + ".db",
                                       "UPDATE records SET checksum = 4294967295 - checksum WHERE xid IS NOT NULL AND kind <> " + order));
        };
        QCOMPARE(waits(), std::string("waits"));
        turn();
        QCOMPARE(waits(), std::string("nothing"));
        turn();
        QCOMPARE(waits(), std::string("waits"));
    }

    // What is told of payments is booked again by whoever listens, so the accounts are told as they were before it.
    void every_balance_is_as_before_when_the_last_stretch_is_told_behind_a_snapshot() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto pay = [&](const std::string& reference) {
            const auto payment = live.client().submit(tests::story_payment(reference, 1000, 10), std::nullopt, client::Wait::applied);
            const bool over = payment.ok() && live.until(payment->xid, [](const view::Transaction& one) { return !one.open(); });
            return over ? payment->xid : base::Xid();
        };
        const auto balances = [&] {
            std::map<std::string, std::int64_t> all;
            const auto accounts = live.client().accounts({}, 100);
            for (const auto& row : accounts->accounts) all[row.node.name() + " " + row.account] = row.posted_minor;
            return all;
        };
        const base::Xid called = pay("CALL"), other = pay("OTHER");
        QVERIFY(!called.empty() && !other.empty());
        client::OrderRequest claim;
        claim.xid = called;
        claim.action = client::Action::claim;
        claim.actor = "Ana";
        claim.idempotency_key = "claim";
        QVERIFY(live.client().order(claim).ok());
        const auto shape = live.cluster().shape();
        live.stop();
        for (const char* node : {"T", "A", "B", "C"}) tests::take_snapshot(live.path() + "/" + node + ".db", node, shape);
        QVERIFY(live.start().ok());
        const base::Xid behind = pay("BEHIND"), last = pay("LAST");
        QVERIFY(!behind.empty() && !last.empty());
        const auto before = balances();
        QVERIFY(before.size() >= 3);
        live.stop();
        auto options = live.options();
        options.retold_events_max = 1000;
        QVERIFY(live.start(options).ok());
        tests::FoldingSink sink;
        const auto watching = live.client().watch(sink, 0);
        QTRY_COMPARE(sink.view().to_tell(), std::vector{called});
        for (const base::Xid& xid : {behind, last}) QTRY_VERIFY(sink.view().find(xid));
        QVERIFY(!sink.view().find(other));
        QVERIFY(balances() == before);
        const auto listened = [&] {
            std::map<std::string, std::int64_t> all;
            const auto accounts = live.client().accounts({}, 100);
            for (const auto& row : accounts->accounts)
                if (const auto known = sink.view().account(row.node, row.account))
                    all[row.node.name() + " " + row.account] = known->posted_minor;
            return all;
        };
        QTRY_VERIFY(listened() == before);
    }

    void orders_alone_tell_who_has_a_payment_and_whose_customer_knows() {
        std::vector<events::Event> orders;
        const auto xid = [](std::uint64_t number) { return base::Xid{base::NodeId::of("T"), 1, number}; };
        const auto write = [&](const char* node, std::uint64_t number, events::OperatorNote note) {
            auto record = std::make_shared<events::Record>();
            record->kind = events::RecordKind::order;
            record->xid = xid(number);
            record->order = std::make_shared<const events::OperatorNote>(std::move(note));
            events::Event event;
            event.node = base::NodeId::of(node);
            event.incarnation = 1;
            event.seq = event.lsn = orders.size() + 1;
            event.hlc = event.at_ns = 100 + static_cast<std::int64_t>(orders.size());
            event.kind = events::EventKind::append;
            event.xid = record->xid;
            event.payload = events::RecordPtr(std::move(record));
            orders.push_back(std::move(event));
        };
        const auto note = [](events::OrderKind kind, const std::string& text = {}) {
            events::OperatorNote order;
            order.actor = "ana";
            order.action = base::term(events::word(kind));
            order.reason = text;
            return tests::typed(order);
        };
        for (std::uint64_t i = 1; i <= 3; ++i) write("T", i, note(events::OrderKind::claim));
        write("A", 2, note(events::OrderKind::release_claim));  // T was down
        write("T", 3, note(events::OrderKind::note, events::request_reason(events::OrderKind::note, {}, {"Your payment went through."})));
        auto later = note(events::OrderKind::note, "the bank calls back");
        later.look_again_ns = 1'000'000;
        write("T", 4, later);
        write("T", 5, note(events::OrderKind::note, "nothing to do"));
        write("T", 6, later);
        write("T", 6, note(events::OrderKind::release_claim));  // before its time has come: the reminder stays with the payment
        write("T", 7, note(events::OrderKind::claim));
        write("T", 7, note(events::OrderKind::release_claim, "Ben takes it"));
        std::reverse(orders.begin(), orders.end());
        const std::map<base::Xid, std::int64_t> awaited{{xid(1), 0}, {xid(3), 104}, {xid(4), 0}, {xid(6), 0}, {xid(7), 0}};
        QVERIFY(cluster::awaited_by(orders) == awaited);
    }
};

INDOUBT_TEST(AwaitedPastTest);
#include "awaited_past_test.moc"
