// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// The causes at a past time are reported identically after a restart. If node states were not recorded, no node is blamed.
#include <sqlite3.h>

#include <chrono>

#include "base/limits.h"
#include "cluster/left_log.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "view/fold/causes/cause_text.h"

using namespace indoubt;
using base::NodeId;
using view::Cause;

namespace {

std::int64_t wall_now() {
    return std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
}

// The node states, and each cause with its start time and its payments.
QStringList reported_of(const view::View& view, std::int64_t at) {
    QStringList lines;
    for (const auto& node : view.nodes()) lines << QString::fromStdString(node.node.name() + " " + std::string(view::word(node.state)));
    for (const auto& cause : view.causes(at)) {
        std::string line = cause.id() + ": " + view::text(view, cause);
        for (const auto& xid : cause.payments) line += " " + xid.text();
        lines << QString::fromStdString(line);
    }
    return lines;
}

view::View folded_to(const std::vector<events::Event>& state, const std::vector<events::Event>& events, std::int64_t at) {
    view::View view;
    for (const auto& event : state) view.fold(event);
    for (const auto& event : events)
        if (event.hlc <= at) view.fold(event);
    return view;
}

constexpr std::int64_t a_while = 300'000'000;

// Leaves the journal as if the process had been killed at that time.
bool forget_after(const std::string& directory, std::int64_t hlc) {
    const std::string at = std::to_string(hlc),
                      sql = "DELETE FROM event WHERE hlc > " + at + "; UPDATE state SET beat = 1, beat_hlc = " + at;
    sqlite3* db = nullptr;
    const bool good = sqlite3_open((directory + "/journal.sqlite").c_str(), &db) == SQLITE_OK &&
                      sqlite3_exec(db, sql.c_str(), nullptr, nullptr, nullptr) == SQLITE_OK;
    sqlite3_close(db);
    return good;
}

}  // namespace

class PastCausesTest : public QObject {
    Q_OBJECT

    struct Stuck {
        std::int64_t at = 0;
        QStringList reported;
    };
    // The vote timeout is a minute, so that a payment waits for as long as the fault lasts.
    static base::Result<> start(tests::LiveCluster& live) {
        auto options = live.options();
        options.prepare_timeout_ms = 60'000;
        return live.start(options);
    }
    // Runs a payment until it is stuck, and returns what was reported at that time.
    static Stuck stuck(tests::LiveCluster& live, Cause::Kind kind) {
        tests::FoldingSink sink;
        const auto watching = live.client().watch(sink, 0);
        (void)live.client().submit(tests::story_payment("STUCK"), std::nullopt, client::Wait::none);
        const auto holds_it = [&] {
            const auto view = sink.view();
            const auto causes = view.causes(wall_now());
            const auto wanted = [&](const Cause& cause) { return cause.kind == kind && !cause.payments.empty(); };
            return view.oldest_in_doubt_ns(wall_now() - a_while) > base::limits::stuck_after_ms * 1'000'000 &&
                   std::any_of(causes.begin(), causes.end(), wanted);
        };
        if (!QTest::qWaitFor(holds_it, tests::wait_limit_ms)) return {};
        const std::int64_t at = wall_now();
        // The next inquiry shows that all earlier events have arrived.
        if (!QTest::qWaitFor([&] { return sink.view().last_hlc() > at; }, tests::wait_limit_ms)) return {};
        return {at, reported_of(folded_to({}, sink.seen(), at), at)};
    }
    static QStringList read(tests::LiveCluster& live, std::int64_t at) {
        const auto moment = live.client().moment(at, 1000);
        if (!moment) return {QString::fromStdString(moment.error().message)};
        return reported_of(folded_to(moment->state, moment->events, at), at);
    }

  private slots:
    void what_held_a_payment_up_is_the_same_after_a_restart_data() {
        QTest::addColumn<QString>("fault");  // none: C is suspended
        QTest::addColumn<int>("kind");
        QTest::newRow("a crash") << "crash after force COMMIT at T" << int(Cause::Kind::node_down);
        QTest::newRow("a cut link") << "cut T and A" << int(Cause::Kind::cut_link);
        QTest::newRow("half a link") << "cut B to T" << int(Cause::Kind::cut_link);
        QTest::newRow("a suspended node") << QString() << int(Cause::Kind::node_suspended);
    }
    void what_held_a_payment_up_is_the_same_after_a_restart() {
        QFETCH(QString, fault);
        QFETCH(int, kind);
        tests::LiveCluster live;
        QVERIFY(start(live).ok());
        if (fault.isEmpty())
            QVERIFY(live.client().node(NodeId::of("C"), client::NodeAction::pause, "Ana").ok());
        else
            QVERIFY(live.client().add_fault(fault.toStdString(), "Ana").ok());
        const Stuck then = stuck(live, Cause::Kind(kind));
        QVERIFY(then.at != 0);
        live.stop();
        const std::int64_t between = wall_now();
        QVERIFY(start(live).ok());
        QCOMPARE(read(live, then.at), then.reported);
        // All nodes count as down while no daemon was running.
        QCOMPARE(read(live, between).mid(0, 4), (QStringList{"T down", "A down", "B down", "C down"}));
        // That time is not in the event stream and must be queried.
        const auto span = live.client().history_span();
        QVERIFY(span.ok() && span->delivered_from_hlc > between);
        // Every fault has ended with its process.
        QTRY_COMPARE(read(live, wall_now()).mid(0, 4), (QStringList{"T up", "A up", "B up", "C up"}));
        const QStringList now = read(live, wall_now());
        QVERIFY2(now.filter("is cut").isEmpty() && now.filter("suspended").isEmpty(), qPrintable(now.join('\n')));
    }

    // A snapshot has no timestamps. The outcome must not appear to have been forced in 1970.
    void an_outcome_forced_before_a_snapshot_keeps_its_time_data() {
        QTest::addColumn<bool>("pays_on");
        QTest::newRow("nothing behind the snapshot") << false;
        QTest::newRow("payments behind it") << true;
    }
    void an_outcome_forced_before_a_snapshot_keeps_its_time() {
        QFETCH(bool, pays_on);
        tests::LiveCluster live;
        QVERIFY(start(live).ok());
        QVERIFY(live.client().add_fault("crash after force COMMIT at T", "Ana").ok());
        QVERIFY(stuck(live, Cause::Kind::node_down).at != 0);
        const auto now = [&live] {
            tests::FoldingSink sink;
            const auto watching = live.client().watch(sink, 0);
            const std::int64_t asked = wall_now();
            (void)live.client().clear_faults(std::nullopt, "Ana");
            (void)QTest::qWaitFor([&] { return sink.view().last_hlc() > asked; }, 2000);
            return sink.view();
        };
        client::OrderRequest order;
        const auto forced = [&] {
            const auto payment = now().find(order.xid);
            const view::Branch* branch = payment ? payment->branch(NodeId::of("A")) : nullptr;
            return branch && branch->heuristic != events::Heuristic::none ? QString::number(branch->decided_hlc) : QString();
        };
        order.xid = now().open_transactions().at(0);
        order.action = client::Action::force_rollback;  // against the decision, so that the case stays open
        order.branch = NodeId::of("A");
        order.actor = "Ana";
        order.reason = order.idempotency_key = "the customer waits";
        QVERIFY(live.client().order(order).ok());
        QString before;
        QTRY_VERIFY(!(before = forced()).isEmpty());
        const view::View then = now();
        const std::int64_t begun = then.find(order.xid)->begun_hlc;
        const events::Leg paying = then.find(order.xid)->payment->legs.front();
        const std::int64_t balance = then.account(paying.node, paying.name())->posted_minor;
        const auto shape = live.cluster().shape();
        live.stop();
        for (const char* node : {"T", "A", "B", "C"}) tests::take_snapshot(live.path() + "/" + node + ".db", node, shape);
        QVERIFY(start(live).ok());
        if (pays_on) {
            QVERIFY(live.client().submit(tests::story_payment("BEHIND", 1000, 10), std::nullopt, client::Wait::applied).ok());
            live.stop();
            QVERIFY(start(live).ok());
        }
        QTRY_COMPARE(forced(), before);
        const view::View view = now();
        QVERIFY(std::abs(view.find(order.xid)->begun_hlc - begun) < a_while);
        // Replaying it at its original time does not book it twice.
        const auto row = view.account(paying.node, paying.name());
        QVERIFY(row && row->held_minor == 0);
        QCOMPARE(row->posted_minor, balance - (pays_on ? 1000 : 0));
    }

    void without_recorded_node_states_the_cause_is_unknown() {
        tests::LiveCluster live;
        QVERIFY(start(live).ok());
        QVERIFY(live.client().add_fault("crash after force COMMIT at T", "Ana").ok());
        const Stuck then = stuck(live, Cause::Kind::node_down);
        QVERIFY(then.at != 0);
        live.stop();
        for (const char* part : {"", "-wal", "-shm"}) QFile::remove(QString::fromStdString(live.path()) + "/journal.sqlite" + part);
        QVERIFY(start(live).ok());
        const QStringList reported = read(live, then.at);
        QCOMPARE(reported.size(), 5);
        QCOMPARE(reported.mid(0, 4), (QStringList{"T unknown", "A unknown", "B unknown", "C unknown"}));
        QVERIFY2(reported[4].startsWith("not-known.T.") && reported[4].contains("unknown cause: "), qPrintable(reported[4]));
    }

    // As if the process had been killed: T went down before, and the others with the process.
    void nodes_are_not_reported_as_up_after_their_process_was_killed() {
        tests::LiveCluster live;
        QVERIFY(start(live).ok());
        QVERIFY(live.client().add_fault("crash after force COMMIT at T", "Ana").ok());
        const Stuck then = stuck(live, Cause::Kind::node_down);
        QVERIFY(then.at != 0);
        live.stop();
        QVERIFY(forget_after(live.path(), then.at));
        const std::int64_t between = wall_now();
        QVERIFY(start(live).ok());
        QCOMPARE(read(live, then.at).mid(4), then.reported.mid(4));  // the cause
        QCOMPARE(read(live, between).mid(0, 4), (QStringList{"T down", "A down", "B down", "C down"}));
    }

    // A suspended node also goes down with the process.
    void a_node_is_not_reported_as_suspended_after_its_process_was_killed() {
        tests::LiveCluster live;
        QVERIFY(start(live).ok());
        QVERIFY(live.client().node(NodeId::of("C"), client::NodeAction::pause, "Ana").ok());
        const Stuck then = stuck(live, Cause::Kind::node_suspended);
        QVERIFY(then.at != 0);
        live.stop();
        QVERIFY(forget_after(live.path(), then.at));
        const std::int64_t between = wall_now();
        QVERIFY(start(live).ok());
        QCOMPARE(read(live, between).mid(0, 4), (QStringList{"T down", "A down", "B down", "C down"}));
    }
};

INDOUBT_TEST(PastCausesTest);
#include "past_causes_test.moc"
