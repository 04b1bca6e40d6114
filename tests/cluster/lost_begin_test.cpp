// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// A coordinator crash can lose a payment's begin record. The payment that holds the money can still be found by any reference that a
// customer quotes.
#include <algorithm>
#include <set>

#include "cluster/node_files.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using client::NodeAction;
using client::Wait;

class LostBeginTest : public QObject {
    Q_OBJECT

    static cluster::ClusterOptions options_of(const tests::LiveCluster& live, const std::string& protocol) {
        auto options = live.options();
        options.protocol = {protocol, false};
        options.faults = protocol == "2pc-pa" ? 0 : 1;
        return options;
    }
    // Restarts without replaying finished payments, as with a large log.
    static base::Result<> start_again(tests::LiveCluster& live) {
        live.stop();
        auto options = live.options();
        options.retold_events_max = 0;
        return live.start(options);
    }
    static base::Xid pay(tests::LiveCluster& live, const std::string& reference) {
        const auto paid = live.client().submit(tests::story_payment(reference, 1000, 10), std::nullopt, Wait::applied);
        return paid.ok() && paid->outcome == events::Outcome::commit ? paid->xid : base::Xid();
    }
    static bool has_begin(tests::LiveCluster& live, const base::Xid& xid) {
        constexpr std::size_t all = 10'000;
        const auto records = live.client().records(NodeId::of("T"), 1, all);
        return !records.ok() || std::any_of(records->begin(), records->end(), [&](const events::Event& event) {
            return event.xid == xid && event.record()->kind == events::RecordKind::begin;
        });
    }
    // T requests votes and crashes before the begin record is on disk, and all branches vote. If the machine is too busy for that, another
    // payment is tried.
    static base::Xid begin_and_lose(tests::LiveCluster& live, const std::string& reference, bool commits, std::string& called) {
        constexpr int tries = 20;
        for (int i = 0; i < tries; ++i) {
            called = reference + "-" + std::to_string(i);
            if (!live.client().add_fault("crash after receive YES at T", "Ana").ok()) return {};
            (void)live.client().submit(tests::story_payment(called, 1000, 10), std::nullopt, Wait::decided);
            const auto down = [&] { return tests::node_status(live, "T").state == "down"; };
            if (!QTest::qWaitFor(down, tests::wait_limit_ms)) return {};
            const auto xid = live.client().resolve_reference(called);
            if (!xid.ok() || !live.client().node(NodeId::of("T"), NodeAction::restart, "Ana").ok()) return {};
            const auto over = [](const view::Transaction& t) { return !t.open(); };
            if (!live.until(*xid, over, 20'000)) return {};
            const bool committed = live.show(*xid)->state == view::PaymentState::committed;
            if (committed == commits && !has_begin(live, *xid)) return *xid;
        }
        return {};
    }
    static std::vector<base::Xid> listed(tests::LiveCluster& live, const std::string& filter) {
        std::vector<base::Xid> xids;
        const auto list = live.client().list(filter, 100);
        if (list.ok() && list->complete_until.exact())
            for (const auto& one : list->transactions) xids.push_back(one->xid);
        return xids;
    }

  private slots:
    void a_payment_whose_begin_is_lost_is_found_by_whatever_a_customer_quotes_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<bool>("commits");
        QTest::newRow("aborted when its coordinator is back") << "2pc-pa" << false;
        QTest::newRow("committed without its coordinator") << "paxos-commit" << true;
    }
    void a_payment_whose_begin_is_lost_is_found_by_whatever_a_customer_quotes() {
        QFETCH(QString, protocol);
        QFETCH(bool, commits);
        tests::LiveCluster live;
        QVERIFY(live.start(options_of(live, protocol.toStdString())).ok());
        const base::Xid before = pay(live, "BEFORE");
        std::string called;
        const base::Xid lost = begin_and_lose(live, "INV-2042", commits, called);
        QVERIFY(!before.empty() && !lost.empty());
        const base::Xid behind = pay(live, "BEHIND");
        QVERIFY(!behind.empty());
        QVERIFY(start_again(live).ok());

        QTRY_VERIFY(live.client().resolve_reference(called).ok());
        QCOMPARE(live.client().resolve_reference(called).value(), lost);
        QCOMPARE(live.client().resolve_reference("E2E-" + called).value(), lost);
        const std::string state = commits ? "state:committed" : "state:aborted";
        for (const std::string& filter :
             std::vector<std::string>{"ref:" + called, called, "ref:" + called + " party:lindholm", "ref:INV* amount:10EUR", "INV 1108",
                                      "ref:INV* account:*471200", "ref:INV* since:1h", "ref:INV* " + state}) {
            const auto found = listed(live, filter);
            QVERIFY2(std::find(found.begin(), found.end(), lost) != found.end(), filter.c_str());
        }
        QVERIFY(listed(live, "ref:INV* amount:11EUR").empty());

        // It appears at the right position when paging with one payment per page.
        std::vector<base::Xid> reported;
        client::PageRequest page;
        for (page.limit = 1;;) {
            const auto next = live.client().page(page, {});
            QVERIFY2(next.ok(), next.ok() ? "" : next.error().message.c_str());
            for (const auto& one : next->transactions) reported.push_back(one->xid);
            page.from = next->next;
            if (page.from.empty()) break;
        }
        const auto place = [&](const base::Xid& xid) { return std::find(reported.begin(), reported.end(), xid) - reported.begin(); };
        QCOMPARE(std::set<base::Xid>(reported.begin(), reported.end()).size(), reported.size());
        QVERIFY(place(behind) < place(lost) && place(lost) < place(before) && place(before) < std::ssize(reported));
    }

    void the_log_of_a_stopped_branch_is_searched_too() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(!pay(live, "INV-1").empty());
        QVERIFY(start_again(live).ok());
        QVERIFY(live.client().node(NodeId::of("B"), NodeAction::stop, "Ana").ok());
        QTRY_COMPARE(live.client().resolve_reference("INV-2").error().code, base::ErrorCode::not_found);
        const auto list = live.client().list("ref:INV B.vote:yes", 10);
        QVERIFY(list.ok() && list->complete_until.exact());
        QCOMPARE(list->transactions.size(), std::size_t{1});
        QVERIFY(live.client().resolve_reference("INV-1").ok());
    }
};

INDOUBT_TEST(LostBeginTest);
#include "lost_begin_test.moc"
