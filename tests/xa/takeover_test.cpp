// SPDX-License-Identifier: GPL-3.0-or-later
// The fixtures were written by release f1b8ada6: xa-two-stores by tests/xa/end_to_end/earlier_release_test.py, xa by make_notes.py.
#include "xa/takeover/takeover.h"

#include <QCryptographicHash>
#include <QDirIterator>
#include <QTemporaryDir>
#include <algorithm>
#include <map>
#include <memory>
#include <set>

#include "formats/unpack.h"
#include "support/test_main.h"
#include "xa/databases/global.h"
#include "xa/takeover/earlier_store.h"

using namespace indoubt;

class TakeoverTest : public QObject {
    Q_OBJECT
    using Resolution = recovery::Resolution;
    using Kind = recovery::Entry::Kind;
    using State = recovery::BranchState;

    // The server `ledger` of the fixture, with the branches that the earlier release has left there.
    struct Ledger {
        databases::About about{databases::Engine::mariadb, "10.11", {}, {}};
        std::set<std::string> prepared{"half-committed", "conflict", "only-seen"};
        std::map<std::string, Resolution> resolved;
    };
    class LedgerServer : public databases::Server {
      public:
        explicit LedgerServer(Ledger& ledger) : m_ledger(ledger) {}
        const databases::About& about() const override { return m_ledger.about; }
        base::Result<databases::Look> look() override {
            databases::Look look;
            look.now_ms = 3'600'000;
            for (const std::string& name : m_ledger.prepared) look.branches.push_back(branch_named(name));
            return look;
        }
        base::Result<databases::Held> held(const databases::Branch&) override { return databases::Held{}; }
        std::optional<Text> refuses(const databases::Branch&) override { return std::nullopt; }
        databases::Settled settle(const databases::Branch& branch, Resolution resolution) override {
            m_ledger.prepared.erase(branch.maker.global);
            m_ledger.resolved[branch.maker.global] = resolution;
            return {databases::Settled::End::done, resolution};
        }
        databases::Settled ended(const databases::Branch&) override { return {databases::Settled::End::before}; }
        std::string command(const databases::Branch&, Resolution) const override { return {}; }

      private:
        Ledger& m_ledger;
    };

    std::unique_ptr<QTemporaryDir> m_home;
    Ledger m_ledger;

    static databases::Branch branch_named(const std::string& name) {
        databases::Branch branch;
        branch.listed = "'" + name + "','ledger',4711";
        branch.maker = databases::maker_of({4711, name, "ledger"});
        branch.prepared_by_ms = 1;  // an hour ago
        return branch;
    }
    static std::string id_named(const std::string& name) {
        return databases::together({{"ledger", databases::Engine::mariadb, branch_named(name)}}).front().id;
    }
    QString daemon_store() const { return m_home->filePath("indoubt/daemon-databases-production"); }
    void unpack_two_stores() const { QVERIFY(!tests::unpack_cluster("6/notes", "xa-two-stores", m_home->path()).isEmpty()); }

    std::shared_ptr<recovery::Recovery> opened(const std::vector<std::filesystem::path>& directories = {}) {
        recovery::Options options{.attached = m_home->filePath("databases.json").toStdString()};
        options.open = [this](const databases::Opening&) -> base::Result<std::unique_ptr<databases::Server>> {
            return std::unique_ptr<databases::Server>(std::make_unique<LedgerServer>(m_ledger));
        };
        auto recovery = recovery::open_with_takeover(std::move(options), directories).value();
        if (const auto known = recovery->find(id_named("half-committed"))) m_ledger.about.identity = known->branches.front().identity;
        return recovery;
    }
    static recovery::Outcome resolved(recovery::Recovery& recovery, const std::string& name, Resolution resolution) {
        return recovery
            .resolve({.transactions = {{id_named(name)}}, .resolution = resolution, .server = "ledger", .by = {"bob", msg("test")}})
            .value()
            .front();
    }
    static std::vector<recovery::Entry> imported(recovery::Recovery& recovery) {
        auto entries = recovery.entries_after(0, 1000).value();
        std::erase_if(entries, [](const recovery::Entry& entry) { return !entry.key.starts_with("log:"); });
        return entries;
    }
    static std::map<std::string, recovery::Transaction> by_name(recovery::Recovery& recovery) {
        std::map<std::string, recovery::Transaction> all;
        for (const recovery::Entry& entry : imported(recovery)) {
            const auto transaction = recovery.find(entry.id, entry.use).value();
            all.emplace(transaction.maker.global + (entry.use > 1 ? " again" : ""), transaction);
        }
        return all;
    }
    // SQLite rebuilds the index of a write-ahead log (-shm) whenever it opens one.
    static QMap<QString, QByteArray> contents(const QString& directory) {
        QMap<QString, QByteArray> hashes;
        for (QDirIterator at(directory, QDir::Files, QDirIterator::Subdirectories); at.hasNext();) {
            QFile file(at.next());
            const bool compared = !file.fileName().endsWith("-shm") && file.open(QIODevice::ReadOnly);
            hashes[file.fileName()] = compared ? QCryptographicHash::hash(file.readAll(), QCryptographicHash::Sha256) : QByteArray();
        }
        return hashes;
    }

  private slots:
    void init() {
        m_home = std::make_unique<QTemporaryDir>();
        m_ledger = {};
        qputenv("XDG_DATA_HOME", m_home->path().toUtf8());
        auto attached = databases::Attached::read(m_home->filePath("databases.json").toStdString()).value();
        QVERIFY(attached.add({"ledger", "mariadb://bank@ledger.invalid"}) && attached.write());
    }
    void cleanup() { qunsetenv("XDG_DATA_HOME"); }

    void a_commit_from_the_window_cannot_be_followed_by_a_rollback() {
        unpack_two_stores();
        const auto recovery = opened();
        const auto transaction = recovery->find(id_named("half-committed")).value();
        QCOMPARE(transaction.decision->resolution, Resolution::commit);
        QCOMPARE(transaction.decision->by.actor, "ana");
        QCOMPARE(transaction.decision->by.ticket, "CASE-7");
        QCOMPARE(transaction.claimed_by, "ana");
        QCOMPARE(transaction.branches.size(), 2U);
        QCOMPARE(transaction.branches.back().state, State::committed);
        QVERIFY(std::ranges::any_of(recovery->history(transaction.id).value(), [](const recovery::Entry& entry) {
            return entry.kind == Kind::note && entry.by.reason == "the ledger follows tomorrow";
        }));

        QVERIFY(resolved(*recovery, "half-committed", Resolution::rollback).error);
        QVERIFY(m_ledger.resolved.empty());
        QVERIFY(!resolved(*recovery, "half-committed", Resolution::commit).error);
        QCOMPARE(m_ledger.resolved.at("half-committed"), Resolution::commit);
    }

    void the_decisions_of_a_killed_daemon_are_taken_from_its_write_ahead_log() {
        unpack_two_stores();
        const auto all = by_name(*opened());
        QCOMPARE(all.at("half-rolled-back").decision->resolution, Resolution::rollback);
        QCOMPARE(all.at("while-running").decision->resolution, Resolution::commit);
        QVERIFY(!all.contains("only-seen"));
    }

    void opposite_decisions_are_a_conflict_that_ends_like_the_finished_branch() {
        unpack_two_stores();
        const auto recovery = opened();
        const auto snapshot = recovery->refresh().value();
        const auto listed = [&](const char* name) {
            return std::ranges::find(snapshot->transactions, id_named(name), &recovery::Transaction::id);
        };
        QVERIFY(listed("mixed") != snapshot->transactions.end() && listed("conflict") != snapshot->transactions.end());
        QCOMPARE(listed("mixed")->against().size(), 1U);
        QVERIFY(resolved(*recovery, "conflict", Resolution::rollback).error);
        QVERIFY(m_ledger.resolved.empty());
        QVERIFY(!resolved(*recovery, "conflict", Resolution::commit).error);
    }

    void a_store_that_appears_later_is_read_before_the_next_resolution() {
        const auto recovery = opened();
        QVERIFY(recovery->refresh());
        unpack_two_stores();
        QVERIFY(resolved(*recovery, "half-committed", Resolution::rollback).error);
        QVERIFY(m_ledger.resolved.empty());
    }

    void records_that_a_running_program_adds_are_read_from_the_stored_position() {
        unpack_two_stores();
        const auto in_store = [&](const QString& command) {
            return QProcess::execute("sh", {"-c", "cd \"$0\" && " + command, daemon_store()});
        };
        // Only the start of each write-ahead log is there yet.
        QCOMPARE(in_store("rm *.lock *-shm && mkdir later && cp *-wal later && truncate -s 20000 *-wal"), 0);
        const auto recovery = opened();
        QVERIFY(recovery->refresh().value()->warnings.empty());
        QVERIFY(!by_name(*recovery).contains("while-running"));
        QCOMPARE(in_store("rm -f *-shm && cp later/* ."), 0);
        QVERIFY(recovery->refresh());
        QCOMPARE(by_name(*recovery).at("while-running").decision->resolution, Resolution::commit);
    }

    void the_stores_stay_unchanged_and_nothing_is_taken_over_twice() {
        unpack_two_stores();
        const auto before = contents(m_home->filePath("indoubt"));
        const std::size_t entries = imported(*opened()).size();
        QCOMPARE(imported(*opened()).size(), entries);
        // A copy has no stored position, like a store whose takeover was killed before its end.
        QCOMPARE(QProcess::execute("cp", {"-r", m_home->filePath("indoubt"), m_home->filePath("copy")}), 0);
        qputenv("XDG_DATA_HOME", m_home->filePath("moved").toUtf8());
        QVERIFY(QDir().mkpath(m_home->filePath("moved")) && QDir().rename(m_home->filePath("copy"), m_home->filePath("moved/indoubt")));
        QCOMPARE(imported(*opened()).size(), entries);
        QCOMPARE(contents(m_home->filePath("indoubt")), before);
    }

    void an_unreadable_store_is_named_and_blocks_new_decisions_data() {
        QTest::addColumn<QString>("damage");
        QTest::newRow("overwritten") << "yes | head -c 61440 > INDOUBT.db";
        QTest::newRow("emptied") << ": > INDOUBT.db";
        QTest::newRow("removed") << "rm INDOUBT.db INDOUBT.db-*";
        QTest::newRow("without its write-ahead log") << "rm INDOUBT.db-*";
        QTest::newRow("without the logs of its servers") << "rm ledger.* orders.*";
    }
    void an_unreadable_store_is_named_and_blocks_new_decisions() {
        QFETCH(QString, damage);
        unpack_two_stores();
        QCOMPARE(QProcess::execute("sh", {"-c", "cd \"$0\" && " + damage, daemon_store()}), 0);
        const auto recovery = opened();
        const auto names_it = [&](const Text& text) { return text.english().find(daemon_store().toStdString()) != std::string::npos; };
        QVERIFY(std::ranges::any_of(recovery->refresh().value()->warnings, names_it));
        const auto rejected = resolved(*recovery, "only-seen", Resolution::rollback);
        QVERIFY(rejected.error && names_it(rejected.error->message));
        QVERIFY(!resolved(*recovery, "half-committed", Resolution::commit).error);  // decided in the other store

        QVERIFY(QDir().rename(daemon_store(), m_home->filePath("away")));
        QVERIFY(!resolved(*recovery, "only-seen", Resolution::rollback).error);
    }

    void every_kind_of_decision_and_outcome_is_taken_over() {
        const QString directory = tests::unpack_cluster("6/notes", "xa", m_home->path());
        const auto recovery = opened({directory.toStdString()});
        const auto all = by_name(*recovery);
        QCOMPARE(all.size(), 11U);
        using Source = recovery::Decision::Source;

        const auto& atomikos = all.at("shop-1179828190300000001");
        QCOMPARE(atomikos.environment, "drill");
        QCOMPARE(atomikos.decision->source, Source::manager_log);
        QVERIFY(atomikos.decision->log.ends_with("/logs/atomikos"));
        QCOMPARE(atomikos.branches.size(), 2U);
        QVERIFY(!atomikos.open());
        QCOMPARE(all.at("0_ffff7f000001_a4ab_6b2f8e30_9").decision->resolution, Resolution::commit);
        QVERIFY(!all.at("0_ffff7f000001_a4ab_6b2f8e2f_2").decision);
        QCOMPARE(all.at("_sa_0b7d3f5a1c9e4d62a8f0375c6e1b94d2").decision->source, Source::person);
        QCOMPARE(all.at("_sa_0b7d3f5a1c9e4d62a8f0375c6e1b94d2").branches.front().state, State::rolled_back);
        QCOMPARE(all.at("ended-at-server").decision->source, Source::server);
        QVERIFY(!all.at("ended-at-server again").decision);
        QCOMPARE(all.at("ended-both-ways").against(), std::vector<std::string>{"drill-pg"});
        QCOMPARE(all.at("pg_gid_24597_1114").claimed_by, "owner");
        const auto history = recovery->history(all.at("end-unknown").id).value();
        QVERIFY(std::ranges::any_of(history, [](const recovery::Entry& entry) { return entry.kind == Kind::ended && entry.stated; }));
    }

    void what_the_daemon_has_copied_from_the_record_is_not_taken_back() {
        events::ClusterShape shape;
        shape.coordinator = base::NodeId::of("INDOUBT");
        const auto logged = [](const char* node, events::RecordKind kind, const std::string& key) {
            auto record = std::make_shared<events::Record>();
            record->kind = kind;
            record->idempotency_key = key;
            record->outcome = events::Outcome::commit;
            record->bytes = "1\tshop\tana\t7\tpayout";
            record->order = std::make_shared<events::OperatorNote>();
            events::Event event;
            event.node = base::NodeId::of(node);
            event.xid = {base::NodeId::of("app"), 1, 1};
            event.payload = events::RecordPtr(record);
            return event;
        };
        const auto decision = [&](const char* key) { return logged("INDOUBT", events::RecordKind::decision, key); };
        const auto prepared = [&](const char* key) { return logged("orders", events::RecordKind::prepared, key); };
        const auto taken = [&](const std::vector<events::Event>& events) { return recovery::earlier_transactions(shape, events); };
        QVERIFY(taken({prepared(""), decision("")}).begin()->second.transaction.decision);
        QVERIFY(!taken({prepared(""), decision("xa-record:2")}).begin()->second.transaction.decision);
        QVERIFY(taken({prepared("xa-record:1"), decision("")}).empty());
    }
};

INDOUBT_TEST(TakeoverTest);
#include "takeover_test.moc"
