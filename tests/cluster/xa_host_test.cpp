// SPDX-License-Identifier: GPL-3.0-or-later
// The operator API presents the decision record: every entry exactly once, whoever made it. The rules themselves are tested in tests/xa.
#include <QFile>
#include <QStringList>
#include <filesystem>
#include <map>

#include "cluster/fake_databases.h"
#include "events/at_server.h"
#include "storage/backup/verify.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "view/fold/xa.h"
#include "xa/recovery/recovery.h"

using namespace indoubt;
using client::Action;
using databases::Resolution;
using databases::Settled;
using tests::FakeDatabase;
using view::PaymentState;

class XaHostTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_settings;
    std::unique_ptr<FakeDatabase> m_orders, m_stock;
    std::shared_ptr<recovery::Recovery> m_other;  // as the command line has it: it shares only the record's file
    std::unique_ptr<tests::LiveCluster> m_live;

    std::filesystem::path attached_file() const { return m_settings->filePath("databases.json").toStdString(); }
    bool attach(const std::string& name, const std::string& host) const {
        auto attached = databases::Attached::read(attached_file());
        return attached && attached->add({name, "postgresql://" + host, "sandbox"}) && attached->write();
    }
    bool detach(const std::string& name) const {
        auto attached = databases::Attached::read(attached_file());
        return attached && attached->remove(name) && attached->write();
    }
    std::shared_ptr<recovery::Recovery> open_recovery() {
        const auto open = [this](const databases::Opening& opening) -> base::Result<std::unique_ptr<databases::Server>> {
            std::unique_ptr<databases::Server> server;
            server = std::make_unique<tests::FakeServer>(opening.uri.ends_with("orders") ? *m_orders : *m_stock, opening.uri);
            return server;
        };
        return recovery::Recovery::open({.attached = attached_file(), .environment = "sandbox", .open = open}).value();
    }
    bool start() {
        auto options = m_live->options();
        options.xa = open_recovery();
        const auto started = m_live->start(options);
        if (!started) qWarning("%s", started.error().message.c_str());
        return started.ok();
    }
    bool restart() {
        m_live->stop();
        return start();
    }

    // The newest open transaction of that name, once it has that many branches.
    base::Xid found(const std::string& transaction, std::size_t branches = 1) {
        base::Xid xid;
        static_cast<void>(QTest::qWaitFor(
            [&] {
                const auto all = m_live->client().list("is:open ref:" + transaction, 10);
                if (all && !all->transactions.empty() && all->transactions.front()->branches.size() == branches)
                    xid = all->transactions.front()->xid;
                return !xid.empty();
            },
            tests::wait_limit_ms));
        return xid;
    }
    base::Xid prepared_at_both(const std::string& transaction) {
        m_orders->prepare(transaction, "o");
        m_stock->prepare(transaction, "s");
        return found(transaction, 2);
    }
    base::Result<client::OrderReply> order(const base::Xid& xid, Action action, std::optional<base::NodeId> branch = {}) {
        static int number = 0;
        return m_live->client().order({xid, action, branch, "ana", "the shop says so", "", "order-" + std::to_string(++number)});
    }
    bool ends(const base::Xid& xid, PaymentState state) {
        return m_live->until(
            xid, [state](const auto& transaction) { return transaction.state == state; }, 30'000);
    }
    recovery::Transaction only_recorded() { return m_other->refresh().value()->transactions.at(0); }
    bool resolve_elsewhere(Resolution resolution, const std::string& server = {}) {
        const recovery::Transaction transaction = only_recorded();
        const auto done = m_other->resolve({.transactions = {{transaction.id, transaction.use}},
                                            .resolution = resolution,
                                            .server = server,
                                            .by = {"ben", "paid", "CASE-7"}});
        return done && !done->front().error;
    }
    // "ben deliver COMMIT at orders; ...", sorted
    QString audit() {
        QStringList lines;
        const auto all = m_live->client().orders({});
        for (const auto& one : all ? all->orders : std::vector<view::GivenOrder>())
            if (!one.xid.empty()) lines << QString::fromStdString(one.actor + " " + one.action.english() + " at " + one.node.name());
        lines.sort();
        return lines.join("; ");
    }
    // "orders up; stock down"
    QString nodes() {
        QStringList lines;
        const auto info = m_live->client().info();
        for (const auto& node : info ? info->nodes : std::vector<client::NodeStatus>())
            if (!node.coordinator) lines << QString::fromStdString(node.title + " " + node.state);
        return lines.join("; ");
    }
    bool logs_verify() {
        m_live->stop();
        const backup::Verdict verdict = backup::verify(backup::logs_in(m_live->path()), {});
        for (const auto& problem : verdict.problems) qWarning("%s", problem.c_str());
        for (const auto& node : verdict.nodes)
            for (const auto& problem : node.problems) qWarning("%s", problem.c_str());
        return verdict.whole();
    }

  private slots:
    void init() {
        m_settings = std::make_unique<QTemporaryDir>();
        m_orders = std::make_unique<FakeDatabase>();
        m_stock = std::make_unique<FakeDatabase>();
        m_live = std::make_unique<tests::LiveCluster>();
        QVERIFY(attach("orders", "orders") && attach("stock", "stock"));
        m_other = open_recovery();
        QVERIFY(start());
    }
    void cleanup() {
        m_live.reset();
        m_other.reset();
    }

    void the_kind_follows_from_the_xid() {
        for (int number = 0; number <= static_cast<int>(databases::Manager::indoubt); ++number) {
            const auto manager = base::NodeId::of(databases::node_name(static_cast<databases::Manager>(number)));
            QVERIFY2(view::is_xa({manager, 1, 1, 7}), manager.name().c_str());
        }
        QVERIFY(!view::is_xa({base::NodeId::of("T"), 1, 1, 7}));
        QVERIFY(view::is_xa(prepared_at_both("t1")));
    }

    void what_another_program_resolves_is_in_the_very_next_answer_and_only_once() {
        const base::Xid xid = prepared_at_both("t1");
        QVERIFY(resolve_elsewhere(Resolution::commit));
        QCOMPARE(m_live->show(xid)->state, PaymentState::committed);
        QCOMPARE(m_live->show(xid)->order->ticket, std::string("CASE-7"));
        const QString expected = "ben deliver COMMIT at orders; ben deliver COMMIT at stock";
        QCOMPARE(audit(), expected);
        QVERIFY(restart());
        QCOMPARE(audit(), expected);
        QVERIFY(logs_verify());
    }

    // A kill can leave each log at another point. Here one log is put back to an earlier state, as if its last writes had been lost.
    void a_log_that_lacks_its_last_records_is_completed() {
        namespace fs = std::filesystem;
        const base::Xid xid = prepared_at_both("t1");
        const fs::path data = m_live->path(), before = m_settings->filePath("before").toStdString();
        m_live->stop();
        fs::copy(data, before);
        QVERIFY(start() && resolve_elsewhere(Resolution::rollback) && ends(xid, PaymentState::aborted));
        m_live->stop();
        for (const auto& file : fs::directory_iterator(before))
            if (file.path().filename().string().starts_with("stock.db")) fs::copy(file, data, fs::copy_options::overwrite_existing);
        QVERIFY(start());
        QCOMPARE(m_live->show(xid)->state, PaymentState::aborted);
        QTRY_COMPARE(audit(), QString("ben deliver ABORT at orders; ben deliver ABORT at stock"));
    }

    void an_action_cannot_contradict_another_programs_decision() {
        const base::Xid xid = prepared_at_both("t1");
        QVERIFY(resolve_elsewhere(Resolution::commit, "orders"));
        const auto opposite = order(xid, Action::force_rollback, base::NodeId::of("stock"));
        QVERIFY(!opposite && opposite.error().code == base::ErrorCode::failed_precondition);
        QCOMPARE(m_stock->count(&FakeDatabase::settle_calls), 0);
        QVERIFY(order(xid, Action::deliver) && ends(xid, PaymentState::committed));
        const QString expected = "ana deliver COMMIT at stock; ana refused: force ROLLBACK at INDOUBT; ben deliver COMMIT at orders";
        QTRY_COMPARE(audit(), expected);
        QVERIFY(restart());
        QCOMPARE(audit(), expected);
    }

    void an_objection_of_one_server_stops_the_action_at_all_of_them() {
        const base::Xid xid = prepared_at_both("t1");
        m_stock->change([](FakeDatabase& it) { it.refuses = "no permission"; });
        const auto refused = order(xid, Action::force_commit);
        QVERIFY(!refused && refused.error().message.find("no permission") != std::string::npos);
        QCOMPARE(m_orders->count(&FakeDatabase::settle_calls), 0);
        QCOMPARE(m_live->show(xid)->decision, events::Outcome::none);
    }

    void notes_and_claims_are_copied_once_in_each_direction() {
        const base::Xid xid = prepared_at_both("t1");
        const std::string id = only_recorded().id;
        QVERIFY(order(xid, Action::note) && order(xid, Action::claim));
        QCOMPARE(only_recorded().claimed_by, std::string("ana"));
        QVERIFY(m_other->add({.kind = recovery::Entry::Kind::claimed, .id = id, .by = {"ben"}}));
        QCOMPARE(m_live->show(xid)->claimed_by, std::string("ben"));
        QVERIFY(restart());
        QCOMPARE(audit(), QString("ana claim at INDOUBT; ana note at INDOUBT; ben claim at INDOUBT"));
        QCOMPARE(std::ranges::count(m_other->history(id).value(), "ana", [](const recovery::Entry& entry) { return entry.by.actor; }), 2);
        QVERIFY(logs_verify());
    }

    void a_mixed_outcome_is_damage_until_it_is_forgotten() {
        const base::Xid xid = prepared_at_both("t1");
        QVERIFY(order(xid, Action::force_commit, base::NodeId::of("orders")));
        m_stock->change([](FakeDatabase& it) {
            it.prepared.clear();
            it.ended = {Settled::End::before, Resolution::rollback, "aborted"};
        });
        QVERIFY(m_live->until(
            xid, [](const auto& transaction) { return transaction.damage_open(); }, 30'000));
        QVERIFY(order(xid, Action::forget));
        QVERIFY(!m_live->show(xid)->damage_open());
        QVERIFY(m_other->refresh().value()->transactions.empty());
        QVERIFY(logs_verify());
    }

    void a_stated_outcome_is_shown_as_unconfirmed() {
        m_orders->prepare("t1", "o");
        const base::Xid xid = found("t1");
        m_orders->change([](FakeDatabase& it) {
            it.prepared.clear();
            it.ended = {Settled::End::before, {}, "it does not remember"};
        });
        QTRY_COMPARE_WITH_TIMEOUT(audit(), QString("orders note at orders"), 30'000);
        QVERIFY(m_live->show(xid)->open());
        if (!order(xid, Action::force_commit)) QVERIFY(order(xid, Action::force_commit));  // the first one says to check the data
        QCOMPARE(m_live->show(xid)->state, PaymentState::committed);
        QCOMPARE(m_live->show(xid)->unconfirmed_at, base::NodeId::of("orders"));
    }

    void a_server_that_does_not_answer_or_is_a_replica_is_down() {
        m_orders->change([](FakeDatabase& it) { it.replica = true; });
        m_stock->change([](FakeDatabase& it) { it.answers = false; });
        QTRY_COMPARE_WITH_TIMEOUT(nodes(), QString("orders down; stock down"), 30'000);
        m_stock->change([](FakeDatabase& it) { it.answers = true; });
        QTRY_COMPARE_WITH_TIMEOUT(nodes(), QString("orders down; stock up"), 30'000);
    }

    void servers_come_and_go_and_their_history_stays() {
        const base::Xid xid = prepared_at_both("t1");
        QVERIFY(order(xid, Action::force_commit) && detach("stock"));
        QTRY_COMPARE_WITH_TIMEOUT(nodes(), QString("orders up"), 30'000);
        QVERIFY(detach("orders"));
        QTRY_COMPARE_WITH_TIMEOUT(nodes(), QString(), 30'000);
        QVERIFY(attach("app", "orders") && attach("stock.eu-west-1", "stock"));
        QTRY_COMPARE_WITH_TIMEOUT(nodes(), QString("app up; stock.eu-west-1 up"), 30'000);
        const base::Xid later = prepared_at_both("t2");
        QCOMPARE(m_live->client().list("node:stock.eu-west-1", 10)->transactions.size(), std::size_t{1});
        m_live->stop();
        QVERIFY(detach("app") && QFile::remove(QString::fromStdString(m_live->path() + "/payments.sqlite")) && start());
        QCOMPARE(nodes(), QString("stock.eu-west-1 up"));
        QTRY_COMPARE(audit(), QString("ana deliver COMMIT at orders; ana deliver COMMIT at stock"));
        QCOMPARE(m_live->show(xid)->branches.size(), std::size_t{2});
        QCOMPARE(found("t2", 2), later);
        QVERIFY(logs_verify());
    }

    void a_server_may_have_the_name_of_another_ones_handle() {
        const std::string handle = view::server_node("orders-prod-01").name();
        QVERIFY(detach("orders") && detach("stock") && attach("orders-prod-01", "orders") && attach(handle, "stock") && restart());
        const auto all = m_live->client().info()->nodes;
        QCOMPARE(all.size(), std::size_t{3});
        QVERIFY(all[1].node != all[2].node);
    }

    void a_renamed_server_keeps_its_open_transactions() {
        m_orders->change([](FakeDatabase& it) { it.next_transaction = 700; });
        m_orders->prepare("t1", "o");
        const base::Xid xid = found("t1");
        QVERIFY(detach("orders") && attach("sales", "orders"));
        QCOMPARE(found("t1", 2), xid);
        QVERIFY(order(xid, Action::force_commit) && ends(xid, PaymentState::committed));
    }

    void locks_are_published_when_a_transaction_is_opened() {
        m_orders->change([](FakeDatabase& it) { it.holds.tables = {{"invoices", "RowExclusiveLock", 3}}; });
        m_orders->prepare("t1", "o");
        const base::Xid xid = found("t1");
        QVERIFY(m_live->client().keep_trace(xid));
        const auto names_table = [](const events::Event& event) {
            return event.note() && event.note()->at_server && event.note()->at_server->branches.at(0).tables.at(0).name == "invoices";
        };
        QTRY_VERIFY(std::ranges::any_of(m_live->client().timeline(xid).value(), names_table));
    }

    void the_followed_and_the_rebuilt_history_list_every_transaction() {
        const base::Xid both = prepared_at_both("t1");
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
            QVERIFY(start());
            QTRY_COMPARE_WITH_TIMEOUT(listed(), expected, 60'000);
        }
    }
};

INDOUBT_TEST(XaHostTest);
#include "xa_host_test.moc"
