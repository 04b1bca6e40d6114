// SPDX-License-Identifier: GPL-3.0-or-later
// Claims on open payments are known from startup, whatever the state of the indexes.
#include "cluster/history/open_orders.h"

#include <filesystem>

#include "cluster/left_log.h"
#include "storage/stored_records.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "view/store/history.h"

using namespace indoubt;

class OpenOrdersTest : public QObject {
    Q_OBJECT

    // The number of operator actions on these payments that a start would replay, across all nodes.
    static std::size_t reported(const tests::LiveCluster& live, const std::set<base::Xid>& open, std::uint64_t most_read) {
        std::size_t orders = 0;
        for (const char* node : {"T", "A", "B", "C"}) {
            cluster::HostClock clock;
            operators::Hub hub([&clock] { return clock.host_ns(); });
            cluster::Sampler sampler(hub.add_source(), cluster::TraceLevel::all, [](const base::Xid&) {});
            runtime::FaultBox faults;
            cluster::LocalNetwork network;
            cluster::LifeSettings settings{{}, live.path() + "/" + node + ".db", {}, nullptr, clock, faults, network, {}, {}};
            settings.core.self = base::NodeId::of(node);
            const auto life = cluster::Life::open(std::move(settings), sampler);
            if (life) (void)(*life)->log().catch_up(2000);
            if (life) orders += cluster::open_orders(**life, open, most_read).size();
        }
        return orders;
    }
    static client::OrderRequest claim(const base::Xid& xid) {
        client::OrderRequest order;
        order.xid = xid;
        order.action = client::Action::claim;
        order.actor = "Ana";
        order.idempotency_key = "claim " + xid.text();
        return order;
    }

  private slots:
    void a_claim_is_reported_where_the_indexes_cannot_be_made() {
        tests::LiveCluster live;
        auto options = live.options();
        options.inquiry_first_ms = options.retry_first_ms = 600'000;  // disables inquiries and retries
        QVERIFY(live.start(options).ok());
        QVERIFY(live.client().submit(tests::story_payment("OVER", 1000, 10), std::nullopt, client::Wait::applied).ok());
        QVERIFY(live.client().add_fault("hold COMMIT from T to A", "Ana").ok());
        const auto open = live.client().submit(tests::story_payment("OPEN", 1000, 10), std::nullopt, client::Wait::decided);
        QVERIFY(open.ok());
        QVERIFY(live.client().order(claim(open->xid)).ok());
        const auto shape = live.cluster().shape();
        live.stop();
        for (const char* node : {"T", "A", "B", "C"}) {
            const std::string file = live.path() + "/" + node + ".db";
            tests::take_snapshot(file, node, shape);
            // An index ends before the first record that cannot be read.
            QVERIFY(tests::remove_index(file) && tests::damage_record(file, 2));
        }
        QVERIFY(live.start(options).ok());
        tests::FoldingSink sink;
        const auto watching = live.client().watch(sink, 0);
        QTRY_VERIFY(sink.view().find(open->xid) && sink.view().find(open->xid)->whole_payment);
        QTRY_COMPARE(sink.view().find(open->xid)->claimed_by, std::string("Ana"));

        live.stop();
        QCOMPARE(reported(live, {open->xid}, 1'000), std::size_t{1});
        QCOMPARE(reported(live, {open->xid}, 0), std::size_t{0});  // a start does not read the whole log again
    }

    void a_record_that_cannot_be_read_hides_no_claim_on_another_payment() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(live.client().add_fault("hold COMMIT from T to A always", "Ana").ok());
        std::set<base::Xid> open;
        for (const char* reference : {"ONE", "TWO"}) {
            const auto payment = live.client().submit(tests::story_payment(reference, 1000, 10), std::nullopt, client::Wait::decided);
            QVERIFY(payment.ok());
            QVERIFY(live.client().order(claim(payment->xid)).ok());
            open.insert(payment->xid);
        }
        const auto shape = live.cluster().shape();
        live.stop();
        for (const char* node : {"T", "A", "B", "C"}) tests::take_snapshot(live.path() + "/" + node + ".db", node, shape);
        const std::size_t all = reported(live, open, 0);
        QVERIFY(all >= 2);
        // The first record of the second payment, in every log.
        for (const char* node : {"T", "A", "B", "C"}) {
            const std::string file = live.path() + "/" + node + ".db";
            const auto of_second = [&](const events::Event& event) { return event.xid == *open.rbegin(); };
            QVERIFY(tests::damage_record(file, tests::find_records(file, of_second).at(0)));
        }
        QCOMPARE(reported(live, open, 0), all / 2);
    }

    // The other nodes know the payment but not its claim, which is in the log of the node that was down.
    void a_claim_in_the_log_of_a_node_that_starts_later_is_reported_data() {
        QTest::addColumn<bool>("snapshots");
        QTest::newRow("a short history") << false;
        QTest::newRow("a long one") << true;
    }
    void a_claim_in_the_log_of_a_node_that_starts_later_is_reported() {
        QFETCH(bool, snapshots);
        tests::LiveCluster live;
        auto options = live.options();
        if (snapshots) options.retold_events_max = 0;
        QVERIFY(live.start(options).ok());
        QVERIFY(live.client().add_fault("drop COMMIT from T to B always", "Ana").ok());
        std::vector<base::Xid> open;
        for (const char* reference : {"HERS", "HIS"}) {
            const auto payment = live.client().submit(tests::story_payment(reference, 1000, 10), std::nullopt, client::Wait::decided);
            QVERIFY(payment.ok());
            QVERIFY(live.client().order(claim(payment->xid)).ok());
            open.push_back(payment->xid);
        }
        const auto shape = live.cluster().shape();
        live.stop();
        if (snapshots)
            for (const char* node : {"T", "A", "B", "C"}) tests::take_snapshot(live.path() + "/" + node + ".db", node, shape);
        const std::string log = live.path() + "/T.db", safe = live.path() + "/safe";
        std::filesystem::rename(log, safe);
        std::filesystem::create_directory(log);
        QVERIFY(live.start(options).ok());
        tests::FoldingSink sink;
        const auto watching = live.client().watch(sink, 0);
        const auto owner = [&](const base::Xid& xid) {
            view::History console;  // ignores events that it already has
            for (const auto& event : sink.seen()) console.append(event);
            const auto payment = console.now().find(xid);
            return !payment ? std::string("unknown") : !payment->open() ? std::string("over") : payment->claimed_by;
        };
        for (const auto& xid : open) QTRY_COMPARE(owner(xid), std::string());
        auto taken = claim(open[1]);  // another operator claims the second payment meanwhile
        taken.actor = "Ben";
        taken.idempotency_key = "ben";
        QVERIFY(live.client().order(taken).ok());
        QTRY_COMPARE(owner(open[1]), std::string("Ben"));
        QVERIFY(live.client().add_fault("drop COMMIT from T to B always", "Ana").ok());
        std::filesystem::remove(log);
        std::filesystem::rename(safe, log);
        QVERIFY(live.client().node(base::NodeId::of("T"), client::NodeAction::restart, "Ana").ok());
        QTRY_COMPARE(owner(open[0]), std::string("Ana"));
        QCOMPARE(owner(open[1]), std::string("Ben"));
    }
};

INDOUBT_TEST(OpenOrdersTest);
#include "open_orders_test.moc"
