// SPDX-License-Identifier: GPL-3.0-or-later
// What is said of transactions at databases stays true when those answer late, wrongly or not at all.
#include <QFile>
#include <QStringList>
#include <map>
#include <optional>

#include "cluster/xa/for_databases.h"
#include "cluster/fake_databases.h"
#include "events/at_server.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "xa/databases/attached.h"

using namespace indoubt;
using client::Action;
using databases::Resolution;
using databases::Settled;
using tests::FakeDatabase;
using view::PaymentState;

class ForeignBranchesTest : public QObject {
    Q_OBJECT
    std::unique_ptr<FakeDatabase> m_orders, m_stock;
    std::unique_ptr<tests::LiveCluster> m_live;

    // The newest of that name; empty: none is open.
    base::Xid open(const std::string& transaction) {
        const auto all = m_live->client().list("is:open ref:" + transaction, 10);
        return all && !all->transactions.empty() ? all->transactions.front()->xid : base::Xid{};
    }
    base::Xid found(const std::string& transaction) {
        [&] { QTRY_VERIFY_WITH_TIMEOUT(!open(transaction).empty(), 10'000); }();
        // A transaction is listed as soon as it has begun, a moment before its branch is known to be prepared.
        const base::Xid xid = open(transaction);
        m_live->until(
            xid, [](const auto& one) { return std::ranges::any_of(one.branches, &view::Branch::in_doubt); }, 10'000);
        return xid;
    }
    base::Result<client::OrderReply> order(const base::Xid& xid, Action action) {
        static int number = 0;
        client::OrderRequest request;
        request.xid = xid;
        request.action = action;
        request.actor = "ana";
        request.reason = "the shop says so";
        request.idempotency_key = "order-" + std::to_string(++number);
        return m_live->client().order(request);
    }
    bool ends(const base::Xid& xid, PaymentState state) {
        return m_live->until(
            xid, [state](const auto& transaction) { return transaction.state == state; }, 10'000);
    }

    // The second of them has begun after the call.
    static bool looks_twice(FakeDatabase& database) {
        const int before = database.count(&FakeDatabase::looks);
        return QTest::qWaitFor([&] { return database.count(&FakeDatabase::looks) >= before + 3; }, 20'000);
    }
    // Its log says COMMIT of t1.
    static void manager_decides(const QTemporaryDir& logs) {
        QFile log(logs.filePath("tmlog1.log"));
        QVERIFY(log.open(QIODevice::WriteOnly) && log.write("t1|COMMITTING|1|d|\n") > 0);
        log.close();
        qputenv("INDOUBT_DATABASES", logs.filePath("databases.json").toUtf8());
        auto attached = databases::Attached::read(databases::Attached::file());
        attached->add_decisions(logs.path().toStdString());
        QVERIFY(attached && attached->write());
    }
    bool start(std::optional<std::size_t> retold_events_max = {}) {
        auto options = m_live->options();
        options.retold_events_max = retold_events_max.value_or(options.retold_events_max);
        auto chosen = std::make_shared<cluster::ChosenServers>();
        options.databases = chosen;
        chosen->servers = {{"orders", "postgresql://orders", "drill"}, {"stock", "postgresql://stock", "drill"}};
        chosen->open = [this](const databases::Opening& opening) -> base::Result<std::unique_ptr<databases::Server>> {
            std::unique_ptr<databases::Server> server;
            server = std::make_unique<tests::FakeServer>(opening.uri.ends_with("orders") ? *m_orders : *m_stock);
            return server;
        };
        const auto started = m_live->start(options);
        if (!started) qWarning("%s", started.error().message.c_str());
        return started.ok();
    }

  private slots:
    void init() {
        m_orders = std::make_unique<FakeDatabase>();
        m_stock = std::make_unique<FakeDatabase>();
        m_live = std::make_unique<tests::LiveCluster>();
        QVERIFY(start());
    }
    void cleanup() { m_live.reset(); }

    // After a restart that replays no record into memory, the finished transactions can only come from the history's file.
    void the_followed_and_the_rebuilt_history_list_every_transaction() {
        m_orders->prepare("t1", "o");
        m_stock->prepare("t1", "s");
        const base::Xid both = found("t1");
        QTRY_COMPARE_WITH_TIMEOUT(m_live->show(both)->branches.size(), std::size_t{2}, 60'000);
        QVERIFY(order(both, Action::force_commit) && ends(both, PaymentState::committed));
        m_stock->prepare("t2", "s");
        const base::Xid rolled_back = found("t2");
        QVERIFY(order(rolled_back, Action::force_rollback) && ends(rolled_back, PaymentState::aborted));
        m_orders->prepare("t3", "o");
        const base::Xid elsewhere = found("t3");
        m_orders->change([](FakeDatabase& it) {
            it.prepared.clear();
            it.ended = {Settled::End::before, Resolution::commit, "committed"};
        });
        QVERIFY(ends(elsewhere, PaymentState::committed));
        m_stock->prepare("t4", "s");
        const base::Xid prepared = found("t4");

        const std::map<base::Xid, QString> names{{both, "t1"}, {rolled_back, "t2"}, {elsewhere, "t3"}, {prepared, "t4"}};
        const auto listed = [&] {
            QStringList answers;
            for (const char* filter : {"", "state:committed", "state:aborted", "is:open", "node:orders", "ref:t2"}) {
                const auto list = m_live->client().list(filter, 10);
                if (!list || !list->complete_until.exact()) return QStringLiteral("no exact answer");
                QStringList rows;
                for (const auto& row : list->transactions)
                    rows << (names.contains(row->xid) ? names.at(row->xid) : "?") + QString(std::ssize(row->branches), u'+');
                rows.sort();  // The servers report the same prepare time for all of them.
                answers << rows.join(u' ') + " = " + QString::number(list->matched.value_or(0));
            }
            return answers.join("; ");
        };
        const QString expected = "t1++ t2+ t3+ t4+ = 4; t1++ t3+ = 2; t2+ = 1; t4+ = 1; t1++ t3+ = 2; t2+ = 1";  // "+" is a branch
        QTRY_COMPARE_WITH_TIMEOUT(listed(), expected, 60'000);
        for (const bool rebuilt : {false, true}) {
            m_live->stop();
            if (rebuilt) QVERIFY(QFile::remove(QString::fromStdString(m_live->path() + "/payments.sqlite")));
            QVERIFY(start(0));
            QTRY_COMPARE_WITH_TIMEOUT(listed(), expected, 60'000);
        }
    }

    void an_ok_without_effect_is_no_end() {
        m_orders->prepare("t1", "o");
        const base::Xid xid = found("t1");
        m_orders->change([](FakeDatabase& it) { it.settles = {Settled::End::hidden, {}, "it said OK and did nothing"}; });
        const auto first = order(xid, Action::force_commit);
        QVERIFY2(!first && first.error().message.find("did nothing") != std::string::npos, first ? "done" : first.error().message.c_str());
        const auto again = order(xid, Action::deliver);
        QVERIFY(!again && again.error().message.find("after the server restarts") != std::string::npos);
        QVERIFY(m_live->show(xid)->open());
        m_orders->change([](FakeDatabase& it) { it.settles = {Settled::End::done, {}, "done"}; });
        m_orders->prepare("t1", "o");  // the server was restarted
        const auto last = order(xid, Action::deliver);
        QVERIFY2(last, last ? "" : last.error().message.c_str());
        QVERIFY(ends(xid, PaymentState::committed));
    }

    void a_replica_says_nothing_of_what_was_prepared_before() {
        m_orders->prepare("t1", "o");
        const base::Xid xid = found("t1");
        m_orders->change([](FakeDatabase& it) {
            it.replica = true;
            it.prepared.clear();
            it.ended = {Settled::End::before, Resolution::rollback, "rolled back"};
        });
        const auto refused = order(xid, Action::force_commit);
        QVERIFY(!refused && refused.error().message.find("No command was sent") != std::string::npos);
        QVERIFY(looks_twice(*m_orders));
        QVERIFY(m_live->show(xid)->open());
        QCOMPARE(m_orders->count(&FakeDatabase::settle_calls), 0);
    }

    void an_order_needs_an_answer_of_now() {
        m_orders->prepare("t1", "o");
        const base::Xid xid = found("t1");
        m_orders->change([](FakeDatabase& it) { it.answers = false; });
        const auto refused = order(xid, Action::force_commit);
        QVERIFY(!refused);
        QCOMPARE(m_orders->count(&FakeDatabase::settle_calls), 0);
        QVERIFY(m_live->show(xid)->decision == events::Outcome::none);
    }

    void how_a_branch_ended_is_asked_until_the_server_tells() {
        m_orders->prepare("t1", "o");
        const base::Xid xid = found("t1");
        m_orders->change([](FakeDatabase& it) { it.prepared.clear(); });
        QVERIFY(looks_twice(*m_orders));
        QVERIFY(m_live->show(xid)->open());
        m_orders->change([](FakeDatabase& it) { it.ended = {Settled::End::before, Resolution::commit, "committed"}; });
        QVERIFY(ends(xid, PaymentState::committed));
    }

    void where_no_server_can_tell_a_person_says_how_it_ended() {
        m_orders->prepare("t1", "o");
        const base::Xid xid = found("t1");
        m_orders->change([](FakeDatabase& it) {
            it.prepared.clear();
            it.ended = {Settled::End::before, {}, "it is no longer prepared"};
        });
        const auto first = order(xid, Action::force_rollback);
        QVERIFY(!first && first.error().message.find("Check the data on that server") != std::string::npos);
        QVERIFY(m_live->show(xid)->open());
        const auto second = order(xid, Action::force_rollback);
        QVERIFY2(second, second ? "" : second.error().message.c_str());
        QVERIFY(ends(xid, PaymentState::aborted));
        QCOMPARE(m_live->show(xid)->unconfirmed_at.name(), std::string("orders"));
        QCOMPARE(m_live->show(xid)->reason.english(), std::string("ana: the shop says so (orders does not remember how it ended)"));
        QCOMPARE(m_orders->count(&FakeDatabase::settle_calls), 0);
    }

    // Rights, or a connection that still has the branch: nothing is done, so nothing is decided.
    void an_order_that_the_server_refuses_decides_nothing() {
        m_orders->prepare("t1", "o");
        const base::Xid xid = found("t1");
        m_orders->change([](FakeDatabase& it) { it.refuses = "only ana may settle it"; });
        const auto refused = order(xid, Action::force_rollback);
        QVERIFY(!refused && refused.error().message.find("only ana") != std::string::npos);
        QCOMPARE(m_live->show(xid)->decision, events::Outcome::none);
        m_orders->change([](FakeDatabase& it) { it.refuses.reset(); });
        const auto other = order(xid, Action::force_commit);
        QVERIFY2(other, other ? "" : other.error().message.c_str());
        QVERIFY(ends(xid, PaymentState::committed));
    }

    void an_objection_of_one_server_stops_the_order_at_all() {
        m_orders->prepare("t1", "o");
        m_stock->prepare("t1", "s");
        const base::Xid xid = found("t1");
        QTRY_COMPARE_WITH_TIMEOUT(m_live->show(xid)->branches.size(), std::size_t{2}, 10'000);
        m_stock->change([](FakeDatabase& it) { it.refuses = "its connection is still open"; });
        const auto refused = order(xid, Action::force_rollback);
        QVERIFY(!refused && refused.error().message.find("stock: its connection is still open") != std::string::npos);
        QCOMPARE(m_orders->count(&FakeDatabase::settle_calls), 0);
        QCOMPARE(m_live->show(xid)->decision, events::Outcome::none);
    }

    void a_server_that_may_hold_an_unseen_branch_stops_a_new_decision() {
        m_orders->prepare("t1", "o");
        const base::Xid xid = found("t1");
        m_stock->change([](FakeDatabase& it) { it.answers = false; });
        const auto refused = order(xid, Action::force_rollback);
        QVERIFY(!refused && refused.error().message.find("stock is not responding") != std::string::npos);
        QCOMPARE(m_orders->count(&FakeDatabase::settle_calls), 0);
        m_stock->change([](FakeDatabase& it) { it.answers = it.replica = true; });
        QVERIFY(order(xid, Action::force_rollback));
    }

    // A person has said so, and the server has refused at the last moment. A restart of this program changes nothing of that.
    void what_no_server_has_carried_out_is_decided_anew() {
        m_orders->prepare("t1", "o");
        m_stock->prepare("t1", "s");
        const base::Xid xid = found("t1");
        QTRY_COMPARE_WITH_TIMEOUT(m_live->show(xid)->branches.size(), std::size_t{2}, 10'000);
        for (auto* database : {m_orders.get(), m_stock.get()})
            database->change([](FakeDatabase& it) { it.settles = {Settled::End::refused, {}, "not now"}; });
        QVERIFY(!order(xid, Action::force_rollback));
        QCOMPARE(m_live->show(xid)->decision, events::Outcome::abort);
        m_live->stop();
        QVERIFY(start());
        QTRY_VERIFY_WITH_TIMEOUT(!order(xid, Action::force_commit) && m_live->show(xid)->decision == events::Outcome::commit, 20'000);
        m_orders->change([](FakeDatabase& it) { it.settles = {Settled::End::done, {}, "done"}; });
        QVERIFY(order(xid, Action::force_commit));  // done at one of them: that is for good
        const auto back = order(xid, Action::force_rollback);
        QVERIFY(!back && back.error().message.find("the opposite decision is already logged") != std::string::npos);
        m_stock->change([](FakeDatabase& it) { it.settles = {Settled::End::done, {}, "done"}; });
        QVERIFY(order(xid, Action::deliver));
        QVERIFY(ends(xid, PaymentState::committed));
    }

    // Its log is the truth, though it was read late.
    void what_the_manager_has_decided_takes_the_place_of_what_no_server_has_done() {
        m_orders->prepare("t1", "o", databases::Manager::atomikos);
        const base::Xid xid = found("t1");
        m_orders->change([](FakeDatabase& it) { it.settles = {Settled::End::refused, {}, "not now"}; });
        QVERIFY(!order(xid, Action::force_rollback));
        QCOMPARE(m_live->show(xid)->decision, events::Outcome::abort);
        QTemporaryDir logs;
        manager_decides(logs);
        m_orders->change([](FakeDatabase& it) { it.settles = {Settled::End::done, {}, "done"}; });
        const auto against = order(xid, Action::force_rollback);
        qunsetenv("INDOUBT_DATABASES");
        QVERIFY(!against && against.error().message.find("COMMIT") != std::string::npos);
        QCOMPARE(m_live->show(xid)->decision, events::Outcome::commit);
        QVERIFY(order(xid, Action::deliver));
        QVERIFY(ends(xid, PaymentState::committed));
    }

    // One server may have rolled it back: its answer was lost. Nobody else does so against the manager, and nobody commits it either.
    void nothing_more_is_rolled_back_against_the_manager() {
        m_orders->prepare("t1", "o", databases::Manager::atomikos);
        m_stock->prepare("t1", "s", databases::Manager::atomikos);
        const base::Xid xid = found("t1");
        QTRY_COMPARE_WITH_TIMEOUT(m_live->show(xid)->branches.size(), std::size_t{2}, 10'000);
        m_orders->change([](FakeDatabase& it) { it.settles = {Settled::End::refused, {}, "not now"}; });
        m_stock->change([](FakeDatabase& it) { it.settles = {Settled::End::unknown, {}, "the answer was lost"}; });
        QVERIFY(!order(xid, Action::force_rollback));
        QTemporaryDir logs;
        manager_decides(logs);
        const int reported = m_orders->count(&FakeDatabase::settle_calls);
        const auto deliver = order(xid, Action::deliver);
        qunsetenv("INDOUBT_DATABASES");
        QVERIFY(!deliver);
        QVERIFY2(deliver.error().message.find("its transaction manager decided to commit it") != std::string::npos,
                 deliver.error().message.c_str());
        QCOMPARE(m_orders->count(&FakeDatabase::settle_calls), reported);
        QCOMPARE(m_live->show(xid)->decision, events::Outcome::abort);
        // It had not, and an administrator has committed it there.
        m_stock->change([](FakeDatabase& it) { it.ended = {Settled::End::before, Resolution::commit, "committed"}; });
        QTRY_COMPARE_WITH_TIMEOUT(m_live->show(xid)->decision, events::Outcome::commit, 10'000);
        m_orders->change([](FakeDatabase& it) { it.settles = {Settled::End::done, {}, "done"}; });
        QVERIFY(order(xid, Action::deliver));
        QVERIFY(ends(xid, PaymentState::committed));
        QVERIFY(!m_live->show(xid)->damage);
    }

    // Somebody was quicker at a server that keeps no memory of it.
    void what_a_person_finds_in_the_data_takes_the_place_of_what_was_ordered() {
        m_orders->prepare("t1", "o");
        const base::Xid xid = found("t1");
        m_orders->change([](FakeDatabase& it) { it.settles = it.ended = {Settled::End::before, {}, "it is no longer prepared"}; });
        const auto first = order(xid, Action::force_rollback);
        QVERIFY(!first && first.error().message.find("Check the data on that server") != std::string::npos);
        const auto second = order(xid, Action::force_commit);
        QVERIFY2(second, second ? "" : second.error().message.c_str());
        QVERIFY(ends(xid, PaymentState::committed));
        QVERIFY(!m_live->show(xid)->damage_open());
    }

    // Its server was down when the others were settled.
    void a_branch_that_is_found_late_ends_like_the_others() {
        m_orders->prepare("t1", "o");
        const base::Xid first = found("t1");
        QVERIFY(order(first, Action::force_commit));
        QVERIFY(ends(first, PaymentState::committed));
        m_stock->prepare("t1", "s");
        const base::Xid late = found("t1");
        QTRY_VERIFY_WITH_TIMEOUT(m_live->show(late)->decision == events::Outcome::commit, 10'000);
        const auto against = order(late, Action::force_rollback);
        QVERIFY(!against);
        QCOMPARE(m_stock->count(&FakeDatabase::settle_calls), 0);
        QVERIFY(order(late, Action::deliver));
        QVERIFY(ends(late, PaymentState::committed));
    }

    // A server that has lost its last second: another one has taken over, or it was restarted.
    void a_branch_that_comes_back_where_it_had_ended_is_settled_again() {
        m_orders->prepare("t1", "o");
        m_stock->prepare("t1", "s");
        const base::Xid first = found("t1");
        QTRY_COMPARE_WITH_TIMEOUT(m_live->show(first)->branches.size(), std::size_t{2}, 10'000);
        m_stock->change([](FakeDatabase& it) { it.settles = {Settled::End::refused, {}, "not now"}; });
        static_cast<void>(order(first, Action::force_commit));
        QCOMPARE(m_orders->count(&FakeDatabase::settle_calls), 1);
        m_orders->prepare("t1", "o");
        const auto again = [&] {
            const auto all = m_live->client().list("is:open ref:t1", 10);
            for (const auto& one : all ? all->transactions : std::vector<view::TransactionPtr>{})
                if (one->xid != first) return one->xid;
            return base::Xid{};
        };
        QTRY_VERIFY_WITH_TIMEOUT(!again().empty(), 10'000);
        const base::Xid back = again();
        QTRY_VERIFY_WITH_TIMEOUT(m_live->show(back)->decision == events::Outcome::commit, 10'000);
        QVERIFY(order(back, Action::deliver));
        QCOMPARE(m_orders->count(&FakeDatabase::settle_calls), 2);
        QVERIFY(ends(back, PaymentState::committed));
        QVERIFY(m_live->show(first)->open());
        m_stock->change([](FakeDatabase& it) { it.settles = {Settled::End::done, {}, "done"}; });
        QVERIFY(order(first, Action::deliver));
        QVERIFY(ends(first, PaymentState::committed));
    }

    // "Nothing is prepared" would be a lie: it is at its primary.
    void a_replica_is_a_node_that_tells_nothing() {
        m_orders->prepare("t1", "o");
        const base::Xid xid = found("t1");
        const auto state = [&] {
            const auto info = m_live->client().info();
            for (const auto& node : info ? info->nodes : std::vector<client::NodeStatus>{})
                if (node.node == base::NodeId::of("orders")) return node.state;
            return std::string();
        };
        QTRY_COMPARE_WITH_TIMEOUT(state(), std::string("up"), 10'000);
        m_orders->change([](FakeDatabase& it) { it.replica = true; });
        QTRY_COMPARE_WITH_TIMEOUT(state(), std::string("down"), 10'000);
        const int asked = m_orders->count(&FakeDatabase::asked);
        QVERIFY(m_live->client().keep_trace(xid));
        QVERIFY(looks_twice(*m_orders));
        QCOMPARE(m_orders->count(&FakeDatabase::asked), asked);
        m_orders->change([](FakeDatabase& it) { it.replica = false; });
        QTRY_COMPARE_WITH_TIMEOUT(state(), std::string("up"), 10'000);
    }

    // Each question to one that drops packets takes seconds.
    void a_server_that_is_away_is_asked_once_for_all_branches() {
        for (const char* part : {"1", "2", "3"}) m_orders->prepare("t1", part);
        const base::Xid xid = found("t1");
        const int before = m_orders->count(&FakeDatabase::asked);
        m_orders->change([](FakeDatabase& it) { it.answers = false; });
        QVERIFY(m_live->client().keep_trace(xid));
        QTRY_VERIFY(m_orders->count(&FakeDatabase::asked) > before);
        QVERIFY(looks_twice(*m_orders));
        QCOMPARE(m_orders->count(&FakeDatabase::asked), before + 1);
    }

    // An application with two branches at one server, of which somebody has committed one there.
    void one_branch_that_was_settled_decides_for_the_other() {
        m_orders->prepare("t1", "1");
        m_orders->prepare("t1", "2");
        const base::Xid xid = found("t1");
        m_orders->change([](FakeDatabase& it) {
            it.prepared.erase(it.prepared.begin());
            it.ended = {Settled::End::before, Resolution::commit, "committed"};
        });
        QTRY_VERIFY_WITH_TIMEOUT(m_live->show(xid)->decision == events::Outcome::commit, 10'000);
        QVERIFY(!order(xid, Action::force_rollback));
        QVERIFY(order(xid, Action::deliver));
        QCOMPARE(m_orders->count(&FakeDatabase::settle_calls), 1);
        QVERIFY(ends(xid, PaymentState::committed));
    }
};

INDOUBT_TEST(ForeignBranchesTest);
#include "foreign_branches_test.moc"
