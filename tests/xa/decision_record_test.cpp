// SPDX-License-Identifier: GPL-3.0-or-later
// The decision record as a file that several programs share: concurrent use, damage, its format, and data of earlier versions.
#include <QFile>
#include <QScopeGuard>
#include <atomic>
#include <future>
#include <memory>

#include "support/paths.h"
#include "support/test_main.h"
#include "xa/recovery_fixture.h"

using namespace indoubt;

class DecisionRecordTest : public QObject {
    Q_OBJECT
    using Site = tests::RecoveryFixture;
    using Step = tests::FakeDatabase::Step;
    using Kind = recovery::Entry::Kind;
    static constexpr auto commit = databases::Resolution::commit, rollback = databases::Resolution::rollback;

    static std::string file_of(const Site& s) { return recovery::record_file(s.path()); }
    static QByteArray bytes_of(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static QByteArray bytes_of(const Site& s) { return bytes_of(QString::fromStdString(file_of(s))); }
    static QString refusal(const Site& s, const recovery::Transaction& t) {
        const auto outcomes = s.xa->resolve(Site::request(t, rollback));
        return outcomes ? "accepted" : QString::fromStdString(outcomes.error().message.english());
    }
    // The transaction as an earlier version's data directory has it.
    static recovery::Transaction old(recovery::Transaction t, databases::Resolution resolution, const std::string& actor) {
        t.use = 0;
        t.decision = {resolution, recovery::Decision::Source::person, {actor, "why not"}, 1000};
        for (auto& branch : t.branches) branch.state = recovery::BranchState::unchecked;
        return t;
    }
    static recovery::Transaction stuck_before_the_record(Site& s) {
        auto t = s.stuck();
        s.xa.reset();
        std::filesystem::remove(file_of(s));
        s.xa = s.open();
        return t;
    }

  private slots:
    void a_working_manager_causes_no_writes() {
        Site s;
        s.stuck();
        const QByteArray before = bytes_of(s);
        for (int second = 0; second < 10; ++second) {
            const databases::XaId id{Site::unique, "quick" + std::to_string(second), "b"};
            const std::string at_pg = s.prepare(s.pg, id, 10), at_my = s.prepare(s.my, id, 0, false);
            QCOMPARE(s.list().size(), 2U);
            s.now_ms += 1'000;
            s.pg.finish(at_pg, commit);
            s.my.finish(at_my, commit);
        }
        QCOMPARE(s.list().size(), 1U);
        QVERIFY(bytes_of(s) == before);  // SQLite counts its write transactions in the file's header
    }

    void a_note_brings_a_young_transaction_into_the_record() {
        Site s;
        s.prepare(s.pg, {Site::unique, "t1", "p"}, 10);
        const auto t = s.newest();
        const recovery::Entry claim{.kind = Kind::claimed, .id = t.id, .by = {"bo"}, .key = "log:1"};
        QVERIFY(s.xa->add(claim) && s.xa->add(claim));
        QCOMPARE(s.history(t), "found pg, claimed bo");
        QCOMPARE(s.xa->refresh(std::chrono::hours(1)).value()->transactions.at(0).claimed_by, "bo");
        QVERIFY(!s.xa->add({.kind = Kind::decided, .id = t.id}));
    }

    void a_listing_is_not_applied_over_a_later_change() {
        Site s;
        const auto t = s.stuck();
        const auto other = s.open();
        s.my.on_step = [&, first = std::make_shared<std::atomic<bool>>(true)](Step step) {
            if (step == Step::listed && first->exchange(false)) static_cast<void>(other->resolve(Site::request(t, commit)));
        };
        QVERIFY(s.list().empty());
        QCOMPARE(s.history(t), "found my, found pg, decided ana, ended ana, ended ana");
    }

    void a_branch_that_is_being_resolved_has_not_vanished() {
        Site s;
        const auto t = s.stuck();
        const auto other = s.open();
        s.my.on_step = [&](Step step) {
            if (step == Step::sent) static_cast<void>(other->refresh());
        };
        QCOMPARE(s.resolve(t, commit), "done");
        QCOMPARE(s.history(t), "found my, found pg, decided ana, ended ana, ended ana");
    }

    void of_two_opposite_requests_at_once_one_is_rejected() {
        for (int round = 0; round < 10; ++round) {
            Site s;
            const auto t = s.stuck();
            const auto other = s.open();
            auto theirs = std::async(std::launch::async, [&] { return other->resolve(Site::request(t, commit, "pg")); });
            const bool we_won = s.resolve(t, rollback, "my") == "done";
            QCOMPARE(theirs.get().value().at(0).error.has_value(), we_won);
            QCOMPARE(s.pg.statements + s.my.statements, 1);
        }
    }

    void a_hanging_server_is_waited_for_once() {
        Site s;
        const auto t = s.stuck();
        std::promise<void> release;
        s.my.on_step = [released = release.get_future().share()](Step /*step*/) { released.wait(); };
        const auto hanging = qScopeGuard([&] { release.set_value(); });
        s.my.looks = s.pg.looks = 0;
        for (int round = 0; round < 30; ++round) QCOMPARE(s.state(t), "undecided: my unchecked, pg prepared");
        QCOMPARE(s.resolve(t, commit, "pg"), "done");
        QVERIFY(s.my.looks == 1 && s.pg.looks == 31);
    }

    void an_unusable_record_prevents_resolving_but_not_listing_data() {
        QTest::addColumn<QString>("message");
        QTest::newRow("empty") << "is damaged";
        QTest::newRow("text") << "is damaged";
        QTest::newRow("truncated") << "is damaged";
        QTest::newRow("overwritten") << "is damaged";
        QTest::newRow("newer") << "newer version";
    }
    void an_unusable_record_prevents_resolving_but_not_listing() {
        QFETCH(QString, message);
        Site s;
        const auto t = s.stuck();
        QCOMPARE(s.resolve(t, commit, "pg"), "done");
        s.xa.reset();
        const QByteArray good = bytes_of(s), how = QTest::currentDataTag();
        const std::map<QByteArray, QByteArray> contents{{"empty", {}},
                                                        {"text", QByteArray(5000, 'x')},
                                                        {"truncated", good.first(8192)},
                                                        {"overwritten", QByteArray(good).replace(4096, 4096, QByteArray(4096, '\0'))},
                                                        {"newer", QByteArray(good).replace(63, 1, "\x02")}};  // user_version
        tests::write_log(file_of(s), contents.at(how).toStdString());
        s.xa = s.open();
        const auto snapshot = s.xa->refresh().value();
        QVERIFY(snapshot->transactions.size() == 1 && snapshot->warnings.size() == 1);
        VERIFY_CONTAINS(refusal(s, t), message);
        QVERIFY(bytes_of(s) == contents.at(how) && s.my.statements == 0);
        tests::write_log(file_of(s), good.toStdString());
        VERIFY_CONTAINS(s.resolve(t, rollback), "already logged");
    }

    void a_record_that_cannot_be_created_prevents_resolving_but_not_listing() {
        Site s;
        const auto t = s.stuck();
        s.xa.reset();
        std::filesystem::remove(file_of(s));
        std::filesystem::create_directories(file_of(s) + ".new/in the way");
        s.xa = s.open();
        QCOMPARE(s.list().size(), 1U);
        VERIFY_CONTAINS(refusal(s, t), "is not writable");
    }

    // The fixture is never rewritten. INDOUBT_UPDATE_GOLDEN=1 writes it only if it is missing.
    void a_record_of_version_1_still_opens() {
        const auto prepare_history = [](Site& s) {
            const auto t = s.stuck(Site::atomikos);
            s.pg.fault = tests::FakeDatabase::Fault::delayed;
            s.resolve(t, rollback);
            static_cast<void>(s.xa->add({.kind = Kind::claimed, .id = t.id, .by = {"bo"}}));
            return t;
        };
        Site s;
        const auto t = prepare_history(s);
        s.xa.reset();
        const QString fixture = tests::in_source("tests/formats/xa-decisions-1.sqlite.z");
        if (!QFile::exists(fixture) && qEnvironmentVariableIsSet("INDOUBT_UPDATE_GOLDEN"))
            tests::write_log(fixture.toStdString(), qCompress(bytes_of(s)).toStdString());
        tests::write_log(file_of(s), qUncompress(bytes_of(fixture)).toStdString());
        s.xa = s.open();
        QCOMPARE(s.state(t), "ROLLBACK: my rolled back, pg prepared");
        QCOMPARE(s.history(t), "found my, found pg, decided ana, ended ana, refused ana, claimed bo");
        const auto found = s.newest();
        QVERIFY(found.claimed_by == "bo" && found.decision->by.ticket == "T-1" && found.decision->by.reason == "the shop says so");
        QVERIFY(found.since_ms == 1'789'999'940'000 && found.branches.at(0).engine == databases::Engine::mariadb);
        s.pg.fault = tests::FakeDatabase::Fault::none;
        QCOMPARE(s.resolve(t, {}), "done");
    }

    void an_old_decision_binds_and_is_taken_over_once() {
        Site s;
        const auto t = stuck_before_the_record(s);
        auto theirs = old(t, commit, "bo");
        theirs.branches.at(0).state = recovery::BranchState::committed;
        Site::end_all(s.my, commit);
        const std::vector<recovery::Entry> history{{.at_ms = 1000, .kind = Kind::decided, .id = {}, .by = {"bo"}, .key = "log:1"},
                                                   {.at_ms = 1001, .kind = Kind::note, .id = {}, .by = {"bo"}}};
        QVERIFY(s.xa->take_over(theirs, history));
        const QByteArray once = bytes_of(s);
        QVERIFY(s.xa->take_over(theirs, history) && bytes_of(s) == once);
        QCOMPARE(s.state(t), "COMMIT: my committed, pg prepared");
        QCOMPARE(s.history(t), "decided bo, note bo");
        VERIFY_CONTAINS(s.resolve(t, rollback), "already logged");
    }

    void opposite_old_decisions_conflict_until_a_person_chooses() {
        Site s;
        const auto t = stuck_before_the_record(s);
        QVERIFY(s.xa->take_over(old(t, commit, "bo"), {}) && s.xa->take_over(old(t, rollback, "cy"), {}));
        const auto advice = s.newest().advice;
        QVERIFY(advice.conflict);
        VERIFY_CONTAINS(QString::fromStdString(advice.why.english()), "COMMIT (bo: why not) and ROLLBACK (cy: why not)");
        VERIFY_CONTAINS(s.resolve(t, {}), "not certain");
        QCOMPARE(s.resolve(t, rollback, "pg"), "done");
        QVERIFY(s.xa->take_over(old(t, commit, "bo"), {}));
        QCOMPARE(s.resolve(t, {}), "done");
        QCOMPARE(s.state(t), "ROLLBACK: my rolled back, pg rolled back");
    }

    void of_opposite_old_decisions_the_executed_one_wins() {
        for (const bool executed_first : {true, false}) {
            Site s;
            const auto t = stuck_before_the_record(s);
            auto first = old(t, commit, "bo"), second = old(t, rollback, "cy");
            first.branches.at(0).state = recovery::BranchState::committed;
            Site::end_all(s.my, commit);
            if (!executed_first) std::swap(first, second);
            QVERIFY(s.xa->take_over(first, {}) && s.xa->take_over(second, {}));
            QCOMPARE(s.state(t), "COMMIT: my committed, pg prepared");
            QCOMPARE(s.resolve(t, {}), "done");
        }
    }

    void unreadable_old_data_prevents_only_new_decisions() {
        Site s;
        const auto t = s.stuck();
        QCOMPARE(s.resolve(t, commit, "pg"), "done");
        auto options = s.options();
        options.take_over = [](recovery::Recovery& /*record*/) { return std::vector{base::data_loss("old/ is damaged")}; };
        s.xa = recovery::Recovery::open(options).value();
        QCOMPARE(s.resolve(t, commit), "done");
        s.prepare_gid(s.pg, "plain");
        VERIFY_CONTAINS(s.resolve(s.newest(), commit), "old/ is damaged");
    }
};

INDOUBT_TEST(DecisionRecordTest);
#include "decision_record_test.moc"
