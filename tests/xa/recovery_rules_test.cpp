// SPDX-License-Identifier: GPL-3.0-or-later
// The rules that keep a resolution from causing a mixed outcome, against servers that answer late, wrongly or not at all.
#include <memory>

#include "support/test_main.h"
#include "xa/bitronix_files.h"
#include "xa/recovery_fixture.h"

using namespace indoubt;

class RecoveryRulesTest : public QObject {
    Q_OBJECT
    using Site = tests::RecoveryFixture;
    using Fault = tests::FakeDatabase::Fault;
    using Step = tests::FakeDatabase::Step;
    using Sure = databases::Judgement::Sure;
    using Engine = databases::Engine;
    static constexpr auto commit = databases::Resolution::commit, rollback = databases::Resolution::rollback;

  private slots:
    void one_request_resolves_every_branch_and_the_preview_none() {
        Site s;
        const auto t = s.stuck();
        const auto preview = s.xa->preview(Site::request(t, commit)).value().at(0);
        QVERIFY(!preview.error && preview.resolved.size() == 2 && preview.left.empty());
        QCOMPARE(s.state(t), "undecided: my prepared, pg prepared");
        QCOMPARE(s.resolve(t, commit), "done");
        QVERIFY(s.pg.outcomes.begin()->second == commit && s.my.outcomes.begin()->second == commit && s.list().empty());
        QCOMPARE(s.history(t), "found my, found pg, decided ana, ended ana, ended ana");
        QCOMPARE(s.resolve(t, commit), "done");
        VERIFY_CONTAINS(s.resolve(t, rollback), "the opposite decision is already logged");
        QCOMPARE(s.pg.connections, 1);
    }

    void a_decision_binds_every_program() {
        Site s;
        const auto t = s.stuck();
        QVERIFY(s.resolve(Site::request(t, commit, "pg")).left == std::vector<std::string>{"my"});
        s.xa = s.open();
        const auto advice = s.newest().advice;
        QVERIFY(advice.sure == Sure::certain && advice.offers(commit) && !advice.offers(rollback));
        VERIFY_CONTAINS(s.resolve(t, rollback), "the opposite decision is already logged");
        QCOMPARE(s.resolve(t, {}), "done");
        QCOMPARE(s.state(t), "COMMIT: my committed, pg committed");
    }

    void a_rejected_request_binds_nobody() {
        Site s;
        const auto t = s.stuck();
        VERIFY_CONTAINS(s.resolve(t, {}), "not certain");
        s.pg.objects = "its connection is still open";
        VERIFY_CONTAINS(s.resolve(t, rollback), "pg: its connection is still open");
        s.pg.objects.reset();
        s.pg.answers = false;
        VERIFY_CONTAINS(s.resolve(t, rollback), "No command was sent");
        s.pg.answers = s.pg.replica = true;
        VERIFY_CONTAINS(s.resolve(t, rollback), "is now a replica");
        QCOMPARE(s.state(t), "undecided: my prepared, pg unchecked");
        QCOMPARE(s.my.statements + s.pg.statements, 0);
        s.pg.replica = false;
        QCOMPARE(s.resolve(t, commit), "done");
    }

    void a_new_decision_needs_every_server_of_its_environment() {
        Site s;
        s.add("test", Engine::postgresql, "test").answers = false;
        s.prepare(s.pg, {Site::unique, "t1", "p"});
        const auto t = s.newest();
        s.my.answers = false;
        VERIFY_CONTAINS(s.resolve(t, rollback), "my is not responding");
        s.my.answers = true;
        QCOMPARE(s.resolve(t, rollback), "done");
        s.my.answers = false;
        s.prepare_gid(s.pg, "only here");
        QCOMPARE(s.resolve(s.newest(), commit), "done");
        s.prepare(s.pg, {Site::unique, "t2", "p"});
        QCOMPARE(s.resolve(s.newest(), commit, "pg"), "done");
    }

    void a_decision_can_be_changed_until_a_server_may_have_it() {
        Site s;
        const auto t = s.stuck();
        s.pg.fault = s.my.fault = Fault::refused;
        VERIFY_CONTAINS(s.resolve(t, rollback), "not now");
        QCOMPARE(s.state(t), "ROLLBACK: my prepared, pg prepared");
        s.xa = s.open();
        s.pg.fault = Fault::delayed;
        VERIFY_CONTAINS(s.resolve(t, commit), "the response was lost");
        s.pg.fault = Fault::refused;
        VERIFY_CONTAINS(s.resolve(t, commit), "not now");  // which says nothing about the statement before it
        QCOMPARE(s.state(t), "COMMIT: my prepared, pg prepared");
        VERIFY_CONTAINS(s.resolve(t, rollback), "the opposite decision is already logged");
    }

    void the_managers_log_replaces_a_decision_that_no_server_has() {
        Site s;
        const auto t = s.stuck(Site::atomikos);
        s.pg.fault = s.my.fault = Fault::refused;
        VERIFY_CONTAINS(s.resolve(t, rollback), "not now");
        s.manager_logs("COMMITTING");
        s.pg.fault = s.my.fault = Fault::none;
        VERIFY_CONTAINS(s.resolve(t, rollback), "COMMIT");
        std::filesystem::remove_all(s.path("logs"));  // the manager has purged it
        VERIFY_CONTAINS(s.resolve(t, rollback), "COMMIT");
        QCOMPARE(s.resolve(t, {}), "done");
        QCOMPARE(s.state(t), "COMMIT: my committed, pg committed");
    }

    void the_log_is_read_again_after_the_servers_were_asked() {
        Site s;
        const auto t = s.stuck(Site::atomikos);
        tests::write_log(s.path("logs/tmlog1.log"), "");
        s.change_list([&](auto& list) { return list.add_decisions(s.path("logs")), base::Ok{}; });
        s.pg.on_step = [&](Step step) {
            if (step == Step::asked) s.manager_logs("COMMITTING");
        };
        VERIFY_CONTAINS(s.resolve(t, rollback), "decided to commit");
        QCOMPARE(s.my.statements + s.pg.statements, 0);
    }

    void a_log_that_is_named_for_one_command_binds_only_that_command() {
        Site s;
        const auto t = s.stuck(Site::atomikos);
        tests::write_log(s.path("logs/tmlog1.log"), "t1|COMMITTING|1|d|\n");
        auto options = s.options();
        options.logs = {s.path("logs")};
        s.xa = recovery::Recovery::open(options).value();
        QVERIFY(s.newest().advice.resolution == commit && !s.newest().decision);
        VERIFY_CONTAINS(s.resolve(t, rollback), "decided to commit");
    }

    void the_start_of_a_transaction_does_not_show_that_a_copy_is_recent_enough() {
        Site s;
        const databases::XaId id = tests::bitronix_branch(1);
        const std::string record = tests::bitronix_record(id, databases::BitronixRecord::Status::preparing);
        tests::write_log(s.path("logs/btm1.tlog"), tests::bitronix_journal(record));
        tests::write_log(s.path("logs/btm2.tlog"), tests::bitronix_journal(""));
        const auto advice_from_copy = [&](std::int64_t copied_ms) {
            s.change_list([&](databases::Attached& list) { return list.add_decisions(s.path("logs"), copied_ms), base::Ok{}; });
            return s.newest().advice.sure;
        };
        s.prepare(s.my, id, 3'600'000);
        QCOMPARE(advice_from_copy(s.now_ms - 600'000), Sure::unknown);
        s.now_ms += 60'000;
        QCOMPARE(advice_from_copy(s.now_ms), Sure::likely);
    }

    void nothing_more_is_resolved_against_the_manager() {
        Site s;
        const auto t = s.stuck(Site::atomikos);
        s.my.fault = Fault::refused;
        s.pg.fault = Fault::delayed;
        VERIFY_CONTAINS(s.resolve(t, rollback), "lost");
        s.manager_logs("COMMITTING");
        s.my.fault = s.pg.fault = Fault::none;
        VERIFY_CONTAINS(s.resolve(t, rollback), "its transaction manager decided to commit it");
        VERIFY_CONTAINS(s.resolve(t, commit), "already logged");
        QVERIFY(s.newest().advice.conflict);
        Site::end_all(s.pg, commit);  // the statement was never executed, and the manager has committed the branch
        QCOMPARE(s.state(t), "COMMIT: my prepared, pg committed");
        QCOMPARE(s.resolve(t, {}), "done");
        QVERIFY(s.list().empty());
    }

    void a_subscription_is_left_alone() {
        Site s;
        s.prepare_gid(s.pg, "pg_gid_24597_1114");
        VERIFY_CONTAINS(s.resolve(s.newest(), commit, "pg"), "do not resolve");
    }

    void a_branch_that_ends_at_its_server_sets_the_decision() {
        Site s;
        const auto t = s.stuck();
        s.pg.tells_ends = false;
        Site::end_all(s.pg, commit);
        VERIFY_CONTAINS(s.resolve(t, rollback), "has not yet reported how it ended");
        s.pg.tells_ends = true;
        VERIFY_CONTAINS(s.resolve(t, rollback), "already logged");
        QCOMPARE(s.resolve(t, {}), "done");
    }

    void a_branch_that_ends_during_the_request_stops_the_others() {
        Site s;
        auto& first = s.add("a", Engine::postgresql);
        for (auto* server : {&first, &s.pg}) s.prepare(*server, {Site::reusable, "t1", "p"});
        const auto t = s.newest();
        first.on_step = [&](Step step) {
            if (step == Step::sending) Site::end_all(first, commit);
        };
        VERIFY_CONTAINS(s.resolve(t, rollback), "already resolved it with the opposite outcome");
        QCOMPARE(s.state(t), "COMMIT: a committed, pg prepared");
    }

    void a_branch_that_its_application_still_holds_stops_the_others() {
        Site s;
        s.prepare(s.add("a", Engine::postgresql), {Site::reusable, "t1", "a"});
        const auto t = s.stuck();
        s.my.fault = Fault::in_use;
        VERIFY_CONTAINS(s.resolve(t, rollback), "my: not now");
        QCOMPARE(s.state(t), "ROLLBACK: a prepared, my prepared, pg prepared");
        s.my.fault = Fault::none;
        QCOMPARE(s.resolve(t, commit), "done");
    }

    void a_refused_decision_is_no_advice_once_the_application_has_ended_a_branch() {
        Site s;
        const auto t = s.stuck();
        s.my.fault = Fault::in_use;
        VERIFY_CONTAINS(s.resolve(t, rollback), "my: not now");
        Site::end_all(s.my, commit);
        QCOMPARE(s.newest().advice.sure, Sure::unknown);
        VERIFY_CONTAINS(s.resolve(t, std::nullopt, "pg"), "not certain");
        auto stated = Site::request(t, commit);
        stated.previewed = true;
        QVERIFY(!s.resolve(stated).error);
        QCOMPARE(s.state(t), "COMMIT: my committed, pg committed");
    }

    void a_mixed_outcome_is_listed_until_it_is_repaired() {
        Site s;
        const auto t = s.stuck();
        const recovery::Entry repair{.kind = recovery::Entry::Kind::repaired, .id = t.id, .by = {"bo"}};
        QVERIFY(!s.xa->add(repair));
        QCOMPARE(s.resolve(t, commit, "my"), "done");
        Site::end_all(s.pg, rollback);
        QVERIFY(s.newest().against() == std::vector<std::string>{"pg"});
        QVERIFY(s.xa->add(repair) && s.list().empty() && s.xa->find(t.id)->repaired);
    }

    void a_person_states_the_outcome_of_a_vanished_branch() {
        Site s;
        const auto t = s.stuck();
        Site::end_all(s.my, commit);
        VERIFY_CONTAINS(s.resolve(t, rollback), "Check the data on that server");
        QCOMPARE(s.state(t), "undecided: my vanished, pg prepared");
        auto bulk = Site::request(t, rollback);
        bulk.transactions.push_back({"0000000000"});
        QVERIFY(s.resolve(bulk).error);
        QCOMPARE(s.resolve(t, commit), "done");
        QCOMPARE(s.state(t), "COMMIT: my committed, pg committed");
        QCOMPARE(std::ranges::count_if(s.xa->history(t.id).value(), &recovery::Entry::stated), 1);
        QCOMPARE(s.my.statements, 0);
    }

    void a_preview_takes_the_place_of_the_first_request() {
        Site s;
        auto request = Site::request(s.stuck(), commit);
        Site::end_all(s.my, commit);
        QVERIFY(s.xa->preview(request)->at(0).error);
        request.previewed = true;
        QVERIFY(!s.xa->preview(request)->at(0).error && !s.resolve(request).error);
    }

    void a_previewed_bulk_request_states_outcomes_that_bind_no_prepared_branch() {
        Site s;
        const auto shared = s.stuck();
        s.prepare(s.my, {Site::reusable, "t2", "m"}, 30'000);
        const auto single = s.list().at(1);
        Site::end_all(s.my, rollback);
        auto request = Site::request(shared, rollback);
        request.transactions.push_back({single.id});
        request.previewed = true;
        QVERIFY(s.xa->resolve(request));
        QCOMPARE(s.state(shared), "undecided: my vanished, pg prepared");
        QCOMPARE(s.state(single), "ROLLBACK: my rolled back");
    }

    void what_a_person_finds_in_the_data_replaces_what_was_requested() {
        Site s;
        const auto t = s.stuck();
        s.my.on_step = [&](Step step) {
            if (step == Step::sending) Site::end_all(s.my, commit);
        };
        VERIFY_CONTAINS(s.resolve(t, rollback), "Check the data on that server");
        QCOMPARE(s.resolve(t, commit), "done");
        QCOMPARE(s.state(t), "COMMIT: my committed, pg committed");
    }

    void a_hidden_branch_is_resolved_after_the_restart() {
        Site s;
        const auto t = s.stuck();
        s.my.fault = Fault::hidden;
        VERIFY_CONTAINS(s.resolve(t, commit), "did nothing");
        VERIFY_CONTAINS(s.resolve(t, commit), "after the server restarts");
        QCOMPARE(s.state(t), "COMMIT: my hidden, pg committed");
        s.my.fault = Fault::none;
        s.prepare(s.my, {Site::reusable, "t1", "m"});
        QCOMPARE(s.resolve(t, {}), "done");
        QVERIFY(s.list().empty());
    }

    void a_young_transaction_is_listed_but_not_resolved() {
        Site s;
        s.prepare(s.my, {Site::reusable, "t1", "m"}, 0, false);
        s.xa = s.open();
        const auto t = s.newest();
        QVERIFY(t.since_is_bound && t.since_ms == s.now_ms);
        VERIFY_CONTAINS(s.resolve(t, commit), "only just found");
        QCOMPARE(s.history(t), "");
        s.now_ms += 5'000;
        s.xa = s.open();  // the next command knows when the first one saw it
        QCOMPARE(s.newest().since_ms, t.since_ms);
        s.prepare(s.pg, {Site::reusable, "t1", "p"}, 0);
        VERIFY_CONTAINS(s.resolve(t, commit), "pg has a branch that was only just found");
        s.now_ms += 5'000;
        QCOMPARE(s.resolve(t, commit), "done");
    }

    void a_late_branch_ends_like_the_others_data() {
        QTest::addColumn<qint64>("format");
        QTest::addColumn<bool>("at_postgresql");
        QTest::addColumn<bool>("inherits");
        QTest::newRow("by its unique id") << qint64{Site::unique} << false << true;
        QTest::newRow("of Bitronix") << qint64{databases::bitronix_format} << false << true;
        QTest::newRow("by its prepare time") << qint64{Site::reusable} << true << true;
        QTest::newRow("nothing shows it") << qint64{Site::reusable} << false << false;
    }
    void a_late_branch_ends_like_the_others() {
        QFETCH(qint64, format);
        QFETCH(bool, at_postgresql);
        QFETCH(bool, inherits);
        Site s;
        (at_postgresql ? s.pg : s.my).answers = false;
        QCOMPARE(s.resolve(s.stuck(format), commit, at_postgresql ? "my" : "pg"), "done");
        s.now_ms += 3'600'000;
        s.pg.answers = s.my.answers = true;
        const auto late = s.newest();
        QVERIFY(late.use == 2 && late.decision.has_value() == inherits);
        const auto against = s.resolve(Site::request(late, rollback));
        QVERIFY(against.error && against.namesake_conflict == !inherits);
        QCOMPARE(s.resolve(late, commit), "done");
    }

    void a_branch_that_returns_where_it_had_ended_inherits_the_decision() {
        Site s;
        const auto t = s.stuck();
        const auto lost = s.pg.prepared;
        QCOMPARE(s.resolve(t, commit, "pg"), "done");
        s.pg.prepared = lost;
        QCOMPARE(s.state(s.newest()), "COMMIT: pg prepared");
        QCOMPARE(s.state(t), "COMMIT: my prepared, pg committed");
    }

    void a_reused_id_does_not_inherit_a_decision() {
        Site s;
        s.prepare_gid(s.pg, "citus_0_41_7_0");
        const auto first = s.newest();
        Site::end_all(s.pg, commit);
        s.prepare_gid(s.pg, "citus_0_41_7_0");
        const auto second = s.newest();
        QVERIFY(second.id == first.id && second.use == 2);
        const auto outcome = s.resolve(Site::request(second, rollback));
        QVERIFY(!outcome.error && outcome.warnings.back().english().find("was committed earlier") != std::string::npos);
        QCOMPARE(s.state(first), "COMMIT: pg committed");
    }

    void a_branch_follows_a_failover() {
        Site s;
        const auto t = s.stuck();
        QCOMPARE(s.resolve(t, commit, "my"), "done");
        auto& standby = s.add("standby", Engine::postgresql);
        standby.about.identity = s.pg.about.identity;
        standby.prepared = s.pg.prepared;
        standby.replica = true;
        QVERIFY(s.xa->refresh().value()->servers.at(2).checked);
        s.pg.answers = standby.replica = false;
        QCOMPARE(s.state(t), "COMMIT: my committed, standby prepared");
        QCOMPARE(s.resolve(t, {}), "done");
    }

    void a_copy_of_a_server_is_not_asked_how_a_branch_ended() {
        Site s;
        const auto t = s.stuck();
        auto& copy = s.add("copy", Engine::postgresql);
        copy.about.identity = s.pg.about.identity;
        copy.by_number[s.pg.next_number] = commit;
        s.remove("pg");
        QCOMPARE(s.state(t), "undecided: my prepared, pg unchecked");
    }

    void another_server_at_the_address_says_nothing_about_a_branch() {
        Site s;
        const auto t = s.stuck();
        Site::end_all(s.pg, commit);
        s.pg.about.identity = s.pg.about.running = "another";
        QCOMPARE(s.state(t), "undecided: my prepared, pg vanished");
    }

    void a_renamed_or_removed_server_loses_nothing() {
        Site s;
        const auto t = s.stuck();
        QCOMPARE(s.resolve(t, commit, "my"), "done");
        s.remove("pg");
        QVERIFY(s.list().empty());
        s.pg.about.running = "restarted";
        s.attach("orders", s.pg);
        s.attach("twice", s.pg);
        QCOMPARE(s.list().size(), 1U);
        QCOMPARE(s.state(t), "COMMIT: my committed, orders prepared");
        QCOMPARE(s.resolve(t, {}, "twice"), "done");

        s.prepare_gid(s.pg, "plain");  // its id is derived from the server's name
        s.pg.fault = Fault::delayed;
        VERIFY_CONTAINS(s.resolve(s.newest(), commit), "lost");
        s.remove("orders");
        QCOMPARE(s.list().size(), 1U);
        QCOMPARE(s.state(s.newest()), "COMMIT: twice prepared");
    }

    void environments_and_drills_do_not_mix() {
        Site s;
        const auto production = s.stuck(Site::unique);
        for (const auto resolution : {commit, rollback}) {
            s.prepare(s.add("drill-pg", Engine::postgresql, "drill"), {Site::unique, "t1", "p"});
            s.prepare(s.add("drill-my", Engine::mariadb, "drill"), {Site::unique, "t1", "m"});
            const auto drill = s.newest();
            QVERIFY(s.list().size() == 2 && drill.id == production.id && drill.environment == "drill" && !drill.decision);
            QCOMPARE(s.resolve(drill, resolution, "drill-pg"), "done");
            s.remove("drill-pg");
            s.remove("drill-my");
        }
        QCOMPARE(s.state(production), "undecided: my prepared, pg prepared");
        auto options = s.options();
        options.environment = "drill";
        s.xa = recovery::Recovery::open(options).value();
        QVERIFY(s.list().empty() && s.xa->entries_after(0, 1)->at(0).use == 2);
        VERIFY_CONTAINS(s.resolve(production, commit), "no prepared transaction");
    }

    void an_outcome_opposite_to_a_namesakes_needs_confirmation() {
        Site s;
        s.prepare_gid(s.pg, "order-7");
        const auto first = s.newest();
        s.prepare(s.my, {1, "order-7", ""}, 30'000);
        const auto second = s.list().at(1);
        QCOMPARE(second.namesakes.at(0).id, first.id);
        QCOMPARE(s.resolve(first, commit), "done");
        auto request = Site::request(second, rollback);
        QVERIFY(s.resolve(request).namesake_conflict && s.my.statements == 0);
        request.despite_namesakes = true;
        const auto outcome = s.resolve(request);
        QVERIFY(!outcome.error && outcome.warnings.back().english().find("opposite outcome") != std::string::npos);
    }

    void a_bulk_request_lists_once_and_can_be_stopped() {
        Site s;
        for (int number = 0; number < 40; ++number) s.prepare(s.pg, {Site::unique, "t" + std::to_string(number), "p"});
        recovery::Request request{{}, commit, {}, {"ana"}};
        for (const auto& one : s.list()) request.transactions.push_back({one.id, one.use});
        s.pg.on_step = [&](Step step) {  // a slow first batch must not keep the second one small
            if (step == Step::sending && s.pg.statements == 0) QTest::qSleep(2'100);
        };
        const auto stopped = s.xa->resolve(request, [](std::size_t done) { return done < 2; }).value();
        QVERIFY(stopped.size() == 40 && !stopped[2].error && stopped[3].error->code == base::ErrorCode::aborted);
        QVERIFY(s.pg.prepared.size() == 37 && std::ranges::none_of(s.list(), [](const auto& one) { return one.decision.has_value(); }));
        s.pg.looks = 0;
        request.transactions.push_back(request.transactions.back());
        QVERIFY(std::ranges::none_of(s.xa->resolve(request).value(), [](const auto& one) { return one.error.has_value(); }));
        QVERIFY(s.pg.looks == 1 && s.pg.statements == 40);
    }
};

INDOUBT_TEST(RecoveryRulesTest);
#include "recovery_rules_test.moc"
