// SPDX-License-Identifier: GPL-3.0-or-later
// Claims and reminders of finished payments survive a restart, although these payments are not replayed into the hub.
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>

#include "cluster/left_log.h"
#include "cluster/node_files.h"
#include "events/order.h"
#include "storage/stored_records.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using client::Action;

namespace {

class ClaimCluster {
  public:
    tests::LiveCluster live;

    base::Xid pay(const std::string& reference) {
        const auto payment = live.client().submit(tests::story_payment(reference, 1000, 10), std::nullopt, client::Wait::applied);
        const bool over = payment.ok() && live.until(payment->xid, [](const view::Transaction& one) { return !one.open(); });
        return over ? payment->xid : base::Xid();
    }
    // The error, or "done".
    std::string act(const std::string& actor, Action action, const base::Xid& xid, const std::string& reason = {},
                    const std::vector<Text>& informed = {}) {
        client::OrderRequest request;
        request.xid = xid;
        request.action = action;
        request.actor = actor;
        request.reason = reason;
        request.informed = informed;
        request.idempotency_key = "action-" + std::to_string(++m_actions);
        const auto reply = live.client().order(request);
        return reply ? "done" : reply.error().message.english();
    }
    // The references of the matches, oldest first.
    QString listed(const std::string& filter, bool exact = true) {
        const auto list = live.client().list(filter, 100);
        if (!list || (exact && !list->complete_until.exact())) return "no exact answer";
        QStringList all;
        for (const auto& row : list->transactions) all.prepend(row->payment ? QString::fromStdString(row->payment->refs.reference) : "?");
        return all.join(' ');
    }
    std::map<std::string, std::int64_t> balances(const view::View* received = nullptr) {
        std::map<std::string, std::int64_t> all;
        const auto accounts = live.client().accounts({}, 100);
        for (const auto& row : accounts->accounts) {
            const auto known = received ? received->account(row.node, row.account) : std::optional(row);
            all[row.node.name() + " " + row.account] = known ? known->posted_minor : -1;
        }
        return all;
    }
    void stop_with_snapshots(const std::function<void()>& change_logs = {}) {
        const auto shape = live.cluster().shape();
        live.stop();
        if (change_logs) change_logs();
        for (const char* node : {"T", "A", "B", "C"}) tests::take_snapshot(live.path() + "/" + node + ".db", node, shape);
    }
    void remove_read_model() {
        for (const char* end : {"", "-wal", "-shm"}) std::filesystem::remove(live.path() + "/payments.sqlite" + end);
    }
    bool start_replaying(std::size_t records) {
        auto options = live.options();
        options.retold_events_max = records;
        return live.start(options).ok();
    }
    bool control_coordinator(client::NodeAction action) { return live.client().node(base::NodeId::of("T"), action, "Ana").ok(); }

  private:
    int m_actions = 0;
};

const std::string done = "done", ana_has_it = "only Ana, who claimed it, can release it; to take it over, claim it";
constexpr int patience_ms = 30'000;

}  // namespace

class FinishedClaimsTest : public QObject {
    Q_OBJECT
  private slots:
    void claims_and_reminders_survive_a_restart_data() {
        QTest::addColumn<bool>("restored");
        QTest::newRow("with the read model") << false;
        QTest::newRow("after a restore") << true;
    }
    void claims_and_reminders_survive_a_restart() {
        QFETCH(bool, restored);
        ClaimCluster at;
        QVERIFY(at.live.start().ok());
        const base::Xid call = at.pay("CALL"), informed = at.pay("INFORMED"), released = at.pay("RELEASED"), other = at.pay("OTHER");
        for (const base::Xid& xid : {call, informed, released}) QCOMPARE(at.act("Ana", Action::claim, xid), done);
        QCOMPARE(at.act("Ana", Action::note, informed, {}, {"Your payment went through."}), done);
        QCOMPARE(at.act("Ana", Action::release_claim, released), done);
        QVERIFY(at.live.client().add_fault("drop COMMIT from T to B always", "Ana").ok());
        const auto handed = at.live.client().submit(tests::story_payment("HANDED", 1000, 10), std::nullopt, client::Wait::decided);
        QVERIFY(handed.ok());
        QCOMPARE(at.act("Ana", Action::claim, handed->xid), done);
        QCOMPARE(at.act("Ana", Action::release_claim, handed->xid, "Ben calls her"), done);
        QVERIFY(at.live.client().clear_faults(std::nullopt, "Ana").ok());
        QVERIFY(at.live.until(handed->xid, [](const view::Transaction& one) { return !one.open(); }));
        const auto before = at.balances();
        at.stop_with_snapshots([&] { tests::append_notes(at.live.path() + "/T.db", other, 5'100); });
        if (restored) at.remove_read_model();
        std::ofstream(at.live.path() + "/orders.index") << "the index of an earlier version";
        QVERIFY(at.start_replaying(0));
        QVERIFY(!std::filesystem::exists(at.live.path() + "/orders.index"));

        QCOMPARE(at.act("Ben", Action::release_claim, call), ana_has_it);  // This does not depend on the read model.
        QTRY_COMPARE_WITH_TIMEOUT(at.listed("is:to-tell"), QString("CALL"), patience_ms);
        QCOMPARE(at.listed("claimed:Ana"), QString("CALL INFORMED"));
        QCOMPARE(at.listed("claimed:none is:look-again"), QString("HANDED"));
        QVERIFY(at.balances() == before);
        const auto notes = at.live.client().orders({.filter = "xid:" + other.text(), .limit = 10'000});
        QVERIFY(notes.ok() && notes->complete_until.exact() && !notes->more);
        QCOMPARE(notes->orders.size(), std::size_t{5'100});

        QCOMPARE(at.act("Ana", Action::release_claim, call), done);
        QCOMPARE(at.act("Ben", Action::note, handed->xid, "she knows"), done);
        QTRY_COMPARE(at.listed("is:to-tell,look-again"), QString());
    }

    void a_claim_holds_while_the_node_that_logged_it_is_down() {
        ClaimCluster at;
        QVERIFY(at.live.start().ok());
        const base::Xid xid = at.pay("OLD");
        QCOMPARE(at.act("Ana", Action::claim, xid), done);
        at.stop_with_snapshots();
        QVERIFY(at.start_replaying(0));
        QTRY_COMPARE_WITH_TIMEOUT(at.listed("claimed:Ana"), QString("OLD"), patience_ms);
        QVERIFY(at.control_coordinator(client::NodeAction::crash));
        const auto audit = at.live.client().orders({.filter = "OLD"});
        QVERIFY(audit.ok() && audit->complete_until.exact() && !audit->orders.empty());
        QCOMPARE(audit->orders.front().facts.kind, events::NoteKind::claim);
        QCOMPARE(audit->orders.front().node.name(), std::string("T"));
        QCOMPARE(at.act("Ben", Action::release_claim, xid), ana_has_it);

        // A participant logs this claim, which must not turn the finished payment into an open one.
        QCOMPARE(at.act("Ben", Action::claim, xid), done);
        QTRY_COMPARE(at.listed("claimed:Ben state:committed"), QString("OLD"));
        QCOMPARE(at.listed("claimed:Ana or is:open"), QString());
        QCOMPARE(at.live.client().orders({.filter = "by:Ben not is:refused"})->orders.at(0).facts.previous_owner, std::string("Ana"));
    }

    void a_claim_in_a_log_that_was_missing_at_the_start_counts_when_it_is_back_data() {
        QTest::addColumn<int>("replayed");
        QTest::newRow("only in the logs") << 0;
        QTest::newRow("replayed from the other logs") << 1000;
    }
    void a_claim_in_a_log_that_was_missing_at_the_start_counts_when_it_is_back() {
        QFETCH(int, replayed);
        ClaimCluster at;
        QVERIFY(at.live.start().ok());
        const base::Xid xid = at.pay("OLD");
        QCOMPARE(at.act("Ana", Action::claim, xid), done);
        const std::int64_t before = at.live.posted(tests::mara_account);
        at.live.stop();
        at.remove_read_model();
        const std::string log = at.live.path() + "/T.db", safe = at.live.path() + "/safe";
        std::filesystem::rename(log, safe);
        std::filesystem::create_directory(log);
        QVERIFY(at.start_replaying(static_cast<std::size_t>(replayed)));
        QCOMPARE(tests::node_status(at.live, "T").state, std::string("down"));
        QVERIFY(!at.live.client().orders({})->complete_until.exact());
        std::filesystem::remove(log);
        std::filesystem::rename(safe, log);
        QVERIFY(at.control_coordinator(client::NodeAction::restart));
        QTRY_COMPARE_WITH_TIMEOUT(at.listed("is:to-tell claimed:Ana"), QString("OLD"), patience_ms);
        QCOMPARE(at.act("Ben", Action::release_claim, xid), ana_has_it);
        QCOMPARE(at.live.posted(tests::mara_account), before);
    }

    void a_damaged_record_hides_no_other_claim() {
        ClaimCluster at;
        QVERIFY(at.live.start().ok());
        for (const char* reference : {"DAMAGED", "WHOLE"}) QCOMPARE(at.act("Ana", Action::claim, at.pay(reference)), done);
        const std::int64_t before = at.live.posted(tests::mara_account);
        at.stop_with_snapshots();
        const std::string log = at.live.path() + "/A.db";
        QVERIFY(tests::damage_record(log, tests::find_records(log, [](const events::Event& event) { return !event.xid.empty(); }).at(0)));
        at.remove_read_model();
        QVERIFY(at.start_replaying(0));
        QTRY_VERIFY_WITH_TIMEOUT(at.listed("is:to-tell", false).contains("WHOLE"), patience_ms);
        QCOMPARE(at.live.posted(tests::mara_account), before);
    }

    // Subscribers book the replayed payments again, so they receive the accounts as they were before those.
    void balances_are_unchanged_when_the_records_after_a_snapshot_are_replayed() {
        ClaimCluster at;
        QVERIFY(at.live.start().ok());
        const base::Xid call = at.pay("CALL");
        QCOMPARE(at.act("Ana", Action::claim, call), done);
        at.stop_with_snapshots();
        QVERIFY(at.live.start().ok());
        const base::Xid behind = at.pay("BEHIND"), last = at.pay("LAST");
        const auto before = at.balances();
        QVERIFY(before.size() >= 3);
        at.live.stop();
        QVERIFY(at.start_replaying(1000));
        tests::FoldingSink sink;
        const auto watching = at.live.client().watch(sink, 0);
        for (const base::Xid& xid : {behind, last}) QTRY_VERIFY(sink.view().find(xid));
        QVERIFY(!sink.view().find(call));
        QTRY_COMPARE_WITH_TIMEOUT(at.listed("is:to-tell"), QString("CALL"), patience_ms);
        QVERIFY(at.balances() == before);
        const auto received = [&] {
            const view::View now = sink.view();
            return at.balances(&now);
        };
        QTRY_VERIFY(received() == before);
    }
};

INDOUBT_TEST(FinishedClaimsTest);
#include "finished_claims_test.moc"
