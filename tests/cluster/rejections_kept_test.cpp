// SPDX-License-Identifier: GPL-3.0-or-later
// Payments rejected while the coordinator is down are counted once each, and the count survives a restart.
#include <algorithm>

#include "client/api/rule_calls.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "verify/checks/check.h"
#include "view/fold/causes/rejections.h"

using namespace indoubt;
using base::NodeId;

class RejectionsKeptTest : public QObject {
    Q_OBJECT

    static std::uint64_t counted(tests::LiveCluster& live) {
        std::uint64_t payments = 0;
        if (const auto span = live.client().history_span())
            for (const auto& mark : span->marks) payments += view::turned_away(mark);
        return payments;
    }

  private slots:
    void each_payment_counts_once_also_after_a_restart_data() {
        QTest::addColumn<int>("action");
        QTest::addColumn<QString>("why");
        QTest::newRow("down") << int(client::NodeAction::crash) << "T was down";
        QTest::newRow("suspended") << int(client::NodeAction::pause) << "T was suspended";
    }
    void each_payment_counts_once_also_after_a_restart() {
        QFETCH(int, action);
        QFETCH(QString, why);
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        tests::FoldingSink sink;
        const auto watching = live.client().watch(sink, 0);
        QVERIFY(live.client().node(NodeId::of("T"), client::NodeAction(action), "Ana").ok());
        for (int again = 0; again < 2; ++again)
            for (int i = 0; i < 30; ++i)
                QVERIFY(!live.client().submit(tests::story_payment("AWAY-" + std::to_string(i)), std::nullopt, client::Wait::decided).ok());
        QTRY_COMPARE_WITH_TIMEOUT(counted(live), std::uint64_t{30}, 20'000);
        QTRY_VERIFY(std::ranges::any_of(sink.seen(), [](const auto& event) { return view::turned_away(event) != 0; }));
        // Many payments produce few events, and none of them counts as a sign that the node is up.
        std::size_t events = 0;
        for (const auto& event : sink.seen())
            if (view::turned_away(event) != 0) {
                ++events;
                QCOMPARE(QString::fromStdString(event.note()->text), why);
            }
        QVERIFY2(events >= 1 && events < 30, qPrintable(QString::number(events)));
        QVERIFY(sink.view().node(NodeId::of("T"))->state != view::NodeState::up);
        // The last rejection before shutdown is recorded too.
        QVERIFY(!live.client().submit(tests::story_payment("LAST"), std::nullopt, client::Wait::decided).ok());
        live.stop();
        QVERIFY(live.start().ok());
        QTRY_COMPARE_WITH_TIMEOUT(counted(live), std::uint64_t{31}, 20'000);
    }

    // A rule for one customer's payments sees their rejections.
    void a_filtered_rule_counts_the_matching_rejections() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto rule = [&](const char* name, const char* filter) {
            return live.client().rules().set({name, filter, "refused>20%", 300, {}}, {"Ana", "test"}).ok();
        };
        QVERIFY(rule("hers", "party:mara and amount>100EUR and node:B and ref:away") && rule("small", "party:mara and amount<100EUR"));
        QVERIFY(rule("voted", "party:mara and vote:no"));
        QVERIFY(live.client().node(NodeId::of("T"), client::NodeAction::crash, "Ana").ok());
        for (int i = 0; i < 30; ++i)
            QVERIFY(!live.client().submit(tests::story_payment("AWAY-" + std::to_string(i)), std::nullopt, client::Wait::decided).ok());
        const auto says = [&](const std::string& name) {
            const auto list = live.client().rules().list();
            if (!list) return std::string();
            for (const auto& one : list->rules)
                if (one.rule.name == name) return one.says.english();
            return std::string();
        };
        QTRY_COMPARE_WITH_TIMEOUT(
            says("hers"), std::string("100 % of 30 payments were aborted or rejected within 5 min (30 rejected on submission)"), 20'000);
        for (const char* other : {"small", "voted"}) QCOMPARE(says(other), std::string("no payments finished within 5 min"));
        // For the past, only their number is known, not their details.
        const auto left_out = [&] {
            const auto past = live.client().rules().attempt({"past", "party:mara", "refused>20%", 300, {}}, 0);
            return past ? past->missing : past.error().message;
        };
        QTRY_VERIFY2_WITH_TIMEOUT(left_out().find("because only their count is stored: 30") != std::string::npos, left_out().c_str(),
                                  20'000);
    }

    // No node produced these events, so they belong to no incarnation.
    void rejections_violate_no_invariant() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        tests::FoldingSink sink;
        const auto watching = live.client().watch(sink, 0);
        QVERIFY(live.client().submit(tests::story_payment("BEFORE"), std::nullopt, client::Wait::applied).ok());
        QVERIFY(live.client().node(NodeId::of("T"), client::NodeAction::crash, "Ana").ok());
        QVERIFY(!live.client().submit(tests::story_payment("AWAY"), std::nullopt, client::Wait::decided).ok());
        QVERIFY(live.client().node(NodeId::of("T"), client::NodeAction::start, "Ana").ok());
        const auto paid = live.client().submit(tests::story_payment("AWAY"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        const auto reported = [&] {
            const auto seen = sink.seen();
            const auto known = sink.view().find(paid->xid);
            return known && !known->open() &&
                   std::any_of(seen.begin(), seen.end(), [](const auto& one) { return view::turned_away(one) == 1; });
        };
        QTRY_VERIFY_WITH_TIMEOUT(reported(), 20'000);
        checks::CheckContext context;
        context.parts = true;
        context.managers = {NodeId::of("T")};
        for (const auto& result : checks::check_all(sink.seen(), context))
            QVERIFY2(result.holds, (result.name + ": " + result.why).c_str());
    }
};

INDOUBT_TEST(RejectionsKeptTest);
#include "rejections_kept_test.moc"
