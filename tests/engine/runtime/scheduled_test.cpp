// SPDX-License-Identifier: GPL-3.0-or-later
// Scheduled payments are durable before the client is answered, and are paid once on their execution date despite crashes.
#include "engine/runtime/digest.h"
#include "support/hand_cluster.h"
#include "support/test_main.h"
#include "support/transfer.h"

using namespace indoubt;
using events::Outcome;
using events::ParkedEnd;
using events::RecordKind;
using tests::HandCluster;

namespace {

constexpr std::int64_t mara = 248'000, a_payment = 12'000;

events::PaymentPtr dated(const HandCluster& cluster, const std::string& key, int days_ahead, std::int64_t minor = a_payment) {
    auto payment = std::make_shared<events::Payment>(*HandCluster::payment(key));
    payment->execution_date = events::date_text(cluster.today + days_ahead);
    payment->amount = payment->legs[0].amount = tests::eur(minor);
    payment->legs[1].amount = tests::eur(minor - 60);
    return payment;
}

void next_day(HandCluster& cluster, int days = 1) {
    cluster.today += days;
    cluster.pass_ms(1);
    cluster.pass_ms(1);
}

const runtime::OutAnswer& last_answer(const HandCluster& cluster) { return cluster.answers.back(); }

const runtime::ScheduledPayments& scheduled(HandCluster& cluster) { return cluster.node("T").driver->core().scheduled(); }

// How the scheduled payment with this key ended, according to the log. None if it is still waiting or was never scheduled.
ParkedEnd end_in_log(HandCluster& cluster, const std::string& key) {
    ParkedEnd end = ParkedEnd::none;
    for (const auto& event : cluster.node("T").log.durable)
        if (event->record()->idempotency_key == key && event->record()->parking) end = event->record()->parking->end;
    return end;
}

void withdraw(HandCluster& cluster, const std::string& key) {
    auto note = std::make_shared<events::OperatorNote>();
    note->actor = "Ana";
    note->reason = "the flat is given up";
    cluster.node("T").driver->handle(runtime::WithdrawParked{++cluster.requests, key, std::move(note)});
    cluster.settle();
}

events::PaymentPtr between(const HandCluster& cluster, const std::string& key, std::pair<const char*, const char*> from,
                           std::pair<const char*, const char*> to, std::int64_t minor, int days_ahead = 1) {
    auto payment = tests::transfer(key, from.first, from.second, to.first, to.second, minor);
    if (days_ahead != 0) payment->execution_date = events::date_text(cluster.today + days_ahead);
    return payment;
}

constexpr std::pair employer{"A", "DE1"}, tenant{"C", "NL1"}, landlord{"B", "LU1"};  // The tenant's account is empty.

void pass_seconds(HandCluster& cluster, int seconds, int step = 1) {
    for (int i = 0; i < seconds; i += step) cluster.pass_ms(std::int64_t{step} * 1000);
}

int attempts(const HandCluster& cluster, const std::string& key) {
    return static_cast<int>(std::count_if(cluster.trace.begin(), cluster.trace.end(), [&](const events::Event& event) {
        return event.kind == events::EventKind::submit && event.note()->payment->idempotency_key == key;
    }));
}

struct ThreeBanks : HandCluster {
    ThreeBanks() { open_story_accounts(); }
};

}  // namespace

class ScheduledTest : public QObject {
    Q_OBJECT
  private slots:
    void it_is_paid_once_on_its_execution_date() {
        ThreeBanks cluster;
        cluster.submit(dated(cluster, "RENT", 2));
        QVERIFY2(cluster.answers.empty() || last_answer(cluster).parked_until.empty(), "answered before it was on disk");
        cluster.settle();
        QCOMPARE(last_answer(cluster).parked_until, events::date_text(cluster.today + 2));
        QCOMPARE(last_answer(cluster).outcome, Outcome::none);
        QVERIFY(last_answer(cluster).xid.empty());
        next_day(cluster);
        QCOMPARE(cluster.posted("A", "DE1"), mara);
        next_day(cluster);
        QCOMPARE(cluster.posted("A", "DE1"), mara - a_payment);
        QCOMPARE(scheduled(cluster).size(), 0u);
        QCOMPARE(end_in_log(cluster, "RENT"), ParkedEnd::started);
        next_day(cluster);
        cluster.restart("T");
        next_day(cluster);
        QCOMPARE(cluster.posted("A", "DE1"), mara - a_payment);
    }

    void the_same_key_gets_the_first_answer() {
        ThreeBanks cluster;
        const auto rent = dated(cluster, "RENT", 1);
        cluster.submit(rent);
        cluster.settle();
        cluster.submit(rent);
        cluster.settle();
        QVERIFY(last_answer(cluster).duplicate);
        QCOMPARE(last_answer(cluster).parked_until, rent->execution_date);
        cluster.submit(dated(cluster, "RENT", 1, 500));
        cluster.settle();
        QCOMPARE(last_answer(cluster).code, base::ErrorCode::invalid_argument);
        next_day(cluster);
        cluster.submit(rent);
        cluster.settle();
        QVERIFY(last_answer(cluster).duplicate);
        QCOMPARE(last_answer(cluster).outcome, Outcome::commit);
        QCOMPARE(cluster.posted("A", "DE1"), mara - a_payment);
    }

    void restarts_lose_none_with_and_without_a_snapshot() {
        for (const bool with_snapshot : {false, true}) {
            ThreeBanks cluster;
            for (const char* key : {"ONE", "TWO"}) cluster.submit(dated(cluster, key, 1));
            cluster.settle();
            withdraw(cluster, "TWO");
            if (with_snapshot) cluster.node("T").driver->take_snapshot();
            cluster.submit(dated(cluster, "THREE", 1));
            cluster.settle();
            const runtime::ScheduledPayments before = scheduled(cluster);
            cluster.kill(base::NodeId::of("T"));
            cluster.today += 4;  // while the cluster was down
            cluster.restart("T", with_snapshot);
            QVERIFY2(cluster.posted("A", "DE1") == mara, "it begins as a timer's work");
            cluster.pass_ms(1);
            cluster.pass_ms(1);
            QCOMPARE(cluster.posted("A", "DE1"), mara - 2 * a_payment);
            QCOMPARE(before.size(), 3u);
            QCOMPARE(scheduled(cluster).size(), 1u);
            QCOMPARE(scheduled(cluster).waiting(), 0u);
        }
    }

    // After a crash between the two records the payment is begun again, and its key shows that it was paid.
    void a_crash_after_the_decision_pays_nothing_twice() {
        for (const char* point : {"crash before force COMMIT at T", "crash after force COMMIT at T", "crash after send COMMIT 1 of 3 at T",
                                  "crash after receive ACK at T"}) {
            ThreeBanks cluster;
            cluster.submit(dated(cluster, "RENT", 1));
            cluster.settle();
            cluster.fault("T", point);
            next_day(cluster);
            QVERIFY2(cluster.node("T").down, point);
            cluster.heal("T");
            cluster.restart("T");
            for (int i = 0; i < 12; ++i) cluster.pass_ms(1000);
            QCOMPARE(cluster.posted("A", "DE1"), mara - a_payment);
            QCOMPARE(end_in_log(cluster, "RENT"), ParkedEnd::started);
            QCOMPARE(scheduled(cluster).size(), 0u);
        }
    }

    // The end of the scheduled entry was not logged before the crash, and a bank that is down prevents it from being begun again.
    void a_committed_payment_is_neither_withdrawn_nor_expired() {
        for (const int days_down : {0, 12}) {
            ThreeBanks cluster;
            cluster.submit(dated(cluster, "RENT", 1));
            cluster.settle();
            cluster.fault("T", "crash after force COMMIT at T");
            next_day(cluster);
            QVERIFY(cluster.node("T").down);
            cluster.heal("T");
            cluster.kill(base::NodeId::of("B"));
            cluster.today += days_down;
            cluster.restart("T");
            withdraw(cluster, "RENT");
            QVERIFY(last_answer(cluster).code != base::ErrorCode::ok);
            cluster.restart("B");
            for (int i = 0; i < 12; ++i) cluster.pass_ms(1000);
            QCOMPARE(cluster.posted("A", "DE1"), mara - a_payment);
            QCOMPARE(end_in_log(cluster, "RENT"), ParkedEnd::started);
        }
    }

    void a_withdrawn_one_is_not_paid() {
        ThreeBanks cluster;
        const auto rent = dated(cluster, "RENT", 1);
        cluster.submit(rent);
        cluster.settle();
        withdraw(cluster, "RENT");
        QCOMPARE(last_answer(cluster).code, base::ErrorCode::ok);
        QVERIFY(!last_answer(cluster).duplicate);
        withdraw(cluster, "RENT");
        QVERIFY(last_answer(cluster).duplicate);
        withdraw(cluster, "WAGES");
        QCOMPARE(last_answer(cluster).code, base::ErrorCode::not_found);
        cluster.restart("T");
        next_day(cluster);
        QCOMPARE(cluster.posted("A", "DE1"), mara);
        QCOMPARE(end_in_log(cluster, "RENT"), ParkedEnd::withdrawn);
        // A withdrawn payment does not block its key: a new submission is deliberate.
        cluster.submit(dated(cluster, "RENT", 1));
        cluster.settle();
        QVERIFY(!last_answer(cluster).duplicate);
        next_day(cluster);
        QCOMPARE(cluster.posted("A", "DE1"), mara - a_payment);
    }

    void an_acknowledged_change_is_in_the_nodes_own_log_data() {
        QTest::addColumn<QString>("protocol");
        for (const char* protocol : {"2pc-pa", "raft-2pc"}) QTest::newRow(protocol) << protocol;
    }
    // After a restart, the service lists the schedule from these records, also before a replicated coordinator has elected a leader.
    void an_acknowledged_change_is_in_the_nodes_own_log() {
        QFETCH(QString, protocol);
        HandCluster cluster(protocol.toStdString());
        cluster.open_story_accounts();
        tests::HandNode& coordinator = cluster.node("T");
        const auto logged_at_the_answer = [&](RecordKind kind) {
            const std::size_t answered = cluster.answers.size();
            while (cluster.answers.size() == answered && cluster.sync(coordinator)) continue;
            return cluster.answers.size() > answered && std::ranges::any_of(coordinator.log.durable, [&](const auto& event) {
                       return event->record()->kind == kind && event->record()->forced;
                   });
        };
        cluster.submit(dated(cluster, "RENT", 1));
        QVERIFY(logged_at_the_answer(RecordKind::scheduled));
        coordinator.driver->handle(runtime::WithdrawParked{++cluster.requests, "RENT", std::make_shared<events::OperatorNote>()});
        QVERIFY(logged_at_the_answer(RecordKind::scheduled_over));
    }

    void a_withdrawal_weeks_ahead_is_still_known_on_the_payments_day() {
        constexpr std::int64_t a_day_ns = 86'400'000'000'000;
        const events::Day may = *events::day_of("2027-05-01");
        runtime::ScheduledPayments kept;
        std::uint64_t number = 0;
        const auto withdrawn = [&](const std::string& key, events::Day due, events::Day on) {
            auto record = std::make_shared<events::Record>();
            record->kind = RecordKind::scheduled;
            record->idempotency_key = key;
            record->payment = std::make_shared<const events::Payment>();
            record->low_water = ++number;
            record->at_ns = on * a_day_ns;
            record->parking =
                std::make_shared<const events::Parking>(events::Parking{"dated", events::date_text(due), ParkedEnd::none, {}});
            auto over = std::make_shared<events::Record>(*record);
            over->kind = RecordKind::scheduled_over;
            over->parking =
                std::make_shared<const events::Parking>(events::Parking{"dated", events::date_text(due), ParkedEnd::withdrawn, {}});
            kept.put(record, number);
            kept.put(over, number);
        };
        withdrawn("rent", may + 90, may);
        withdrawn("gift", may + 100, may + 95);
        QVERIFY(kept.find(runtime::key_digest("rent")));
        withdrawn("wages", may + 130, may + 125);
        QVERIFY(!kept.find(runtime::key_digest("rent")) && kept.size() == 2);
    }

    void lack_of_funds_until_the_end_of_the_day_fails_it_with_the_reason() {
        ThreeBanks cluster;
        cluster.submit(dated(cluster, "YACHT", 1, 9'000'000));
        cluster.settle();
        next_day(cluster);
        pass_seconds(cluster, 24 * 3600, 60);
        QCOMPARE(end_in_log(cluster, "YACHT"), ParkedEnd::none);
        QCOMPARE(attempts(cluster, "YACHT"), 1 + 24 / 3);
        next_day(cluster);
        QCOMPARE(end_in_log(cluster, "YACHT"), ParkedEnd::refused);
        cluster.restart("T");
        QCOMPARE(scheduled(cluster).size(), 1u);
        QCOMPARE(scheduled(cluster).records().back()->refusal, events::Refusal::insufficient_funds);
        for (int i = 0; i < 3; ++i) next_day(cluster);
        QCOMPARE(scheduled(cluster).waiting(), 0u);
    }

    void a_wage_is_booked_before_the_debits_entered_after_it_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<int>("days");
        for (const char* protocol : {"2pc-pa", "2pc-pc", "3pc", "paxos-commit", "raft-2pc"}) QTest::newRow(protocol) << protocol << 1;
        QTest::newRow("two days late") << "2pc-pa" << 3;
    }
    void a_wage_is_booked_before_the_debits_entered_after_it() {
        QFETCH(QString, protocol);
        QFETCH(int, days);
        HandCluster cluster(protocol.toStdString());
        cluster.open_story_accounts();
        cluster.submit(between(cluster, "WAGE", employer, tenant, 100'000));
        cluster.submit(between(cluster, "RENT", tenant, landlord, 70'000));
        cluster.submit(between(cluster, "SOFA", tenant, landlord, 60'000));
        cluster.submit(between(cluster, "PHONE", tenant, landlord, 5'000));
        cluster.settle();
        next_day(cluster, days);
        for (int i = 0; i < 4; ++i) cluster.pass_ms(1);
        for (const char* key : {"WAGE", "RENT", "PHONE"}) QCOMPARE(attempts(cluster, key), 1);
        QCOMPARE(cluster.posted("C", "NL1"), 25'000);
    }

    void a_debit_entered_before_the_wage_is_paid_by_a_retry() {
        ThreeBanks cluster;
        cluster.submit(between(cluster, "RENT", tenant, landlord, 70'000));
        cluster.submit(between(cluster, "WAGE", employer, tenant, 100'000));
        cluster.settle();
        next_day(cluster);
        pass_seconds(cluster, 3);
        QCOMPARE(cluster.posted("C", "NL1"), 30'000);
        QCOMPARE(attempts(cluster, "RENT"), 2);
    }

    void a_wage_that_is_stuck_holds_the_rent_only_for_a_while() {
        ThreeBanks cluster;
        cluster.submit(between(cluster, "WAGE", employer, landlord, 100'000));
        cluster.submit(between(cluster, "RENT", landlord, tenant, 1'000));
        cluster.settle();
        cluster.kill(base::NodeId::of("A"));
        next_day(cluster);
        pass_seconds(cluster, 5);
        QCOMPARE(attempts(cluster, "RENT"), 0);
        pass_seconds(cluster, 30);
        QCOMPARE(cluster.posted("C", "NL1"), 1'000);
    }

    void funds_that_arrive_during_the_day_pay_it_also_after_a_restart() {
        for (const bool restarted : {false, true}) {
            ThreeBanks cluster;
            const auto rent = between(cluster, "RENT", tenant, landlord, 70'000);
            cluster.submit(rent);
            cluster.settle();
            next_day(cluster);
            pass_seconds(cluster, 3600, 60);
            QCOMPARE(attempts(cluster, "RENT"), 1);
            if (restarted) cluster.restart("T");
            pass_seconds(cluster, 2);
            cluster.submit(rent);
            cluster.settle();
            QCOMPARE(last_answer(cluster).outcome, Outcome::none);
            QCOMPARE(last_answer(cluster).parked_until, rent->execution_date);
            cluster.submit(between(cluster, "GIFT", employer, tenant, 80'000, 0));
            cluster.settle();
            pass_seconds(cluster, 3);
            QCOMPARE(cluster.posted("C", "NL1"), 10'000);
            QCOMPARE(end_in_log(cluster, "RENT"), ParkedEnd::started);
        }
    }

    void a_stream_of_small_credits_causes_few_attempts() {
        ThreeBanks cluster;
        cluster.submit(between(cluster, "RENT", tenant, landlord, 70'000));
        cluster.settle();
        next_day(cluster);
        for (int i = 0; i < 600; ++i) {
            cluster.submit(between(cluster, "TIP-" + std::to_string(i), employer, tenant, 1, 0));
            cluster.pass_ms(1000);
        }
        QVERIFY2(attempts(cluster, "RENT") > 5 && attempts(cluster, "RENT") <= 11, qPrintable(QString::number(attempts(cluster, "RENT"))));
    }

    void one_that_lacks_funds_can_be_withdrawn() {
        ThreeBanks cluster;
        cluster.submit(between(cluster, "RENT", tenant, landlord, 70'000));
        cluster.settle();
        next_day(cluster);
        withdraw(cluster, "RENT");
        QCOMPARE(last_answer(cluster).code, base::ErrorCode::ok);
        cluster.submit(between(cluster, "GIFT", employer, tenant, 80'000, 0));
        pass_seconds(cluster, 5);
        QCOMPARE(cluster.posted("C", "NL1"), 80'000);
    }

    void another_execution_date_is_another_payment() {
        ThreeBanks cluster;
        cluster.now = (std::int64_t{cluster.today} * 24 + 12) * 3'600'000'000'000;
        const events::Day first = cluster.today = events::day_of_ns(cluster.now);
        const auto code = [&](const std::string& key, std::optional<int> day) {
            auto payment = std::make_shared<events::Payment>(*HandCluster::payment(key));
            payment->by = "ana";
            if (day) payment->execution_date = events::date_text(first + *day);
            cluster.submit(payment);
            cluster.settle();
            return last_answer(cluster).code;
        };
        constexpr auto ok = base::ErrorCode::ok, rejected = base::ErrorCode::invalid_argument;
        const auto check = [&] {
            QCOMPARE(code("SCHEDULED", 1), ok);
            QCOMPARE(code("UNDATED", {}), ok);
            QCOMPARE(code("TODAY", 0), ok);
            QCOMPARE(code("SCHEDULED", 0), rejected);
            QCOMPARE(code("SCHEDULED", 2), rejected);
            QCOMPARE(code("SCHEDULED", {}), rejected);
            QCOMPARE(code("UNDATED", 1), rejected);
            QCOMPARE(code("TODAY", 1), rejected);
        };
        check();
        cluster.now += 86'400'000'000'000;
        next_day(cluster);
        check();
        cluster.node("T").driver->take_snapshot();  // The keys move to the index.
        cluster.settle();
        cluster.restart("T", true);
        check();
        QCOMPARE(cluster.posted("A", "DE1"), mara - 3 * a_payment);
    }

    void a_bank_that_is_down_only_delays_it() {
        ThreeBanks cluster;
        cluster.submit(dated(cluster, "RENT", 1));
        cluster.settle();
        cluster.kill(base::NodeId::of("B"));
        next_day(cluster);
        for (int i = 0; i < 5; ++i) cluster.pass_ms(5000);
        QCOMPARE(cluster.posted("A", "DE1"), mara);
        QCOMPARE(end_in_log(cluster, "RENT"), ParkedEnd::none);
        cluster.restart("B");
        for (int i = 0; i < 5; ++i) cluster.pass_ms(20'000);
        QCOMPARE(cluster.posted("A", "DE1"), mara - a_payment);
        QCOMPARE(end_in_log(cluster, "RENT"), ParkedEnd::started);
    }

    void after_ten_days_an_operator_must_decide() {
        ThreeBanks cluster;
        cluster.submit(dated(cluster, "OLD", 1));
        cluster.submit(dated(cluster, "LATE", 2));
        cluster.settle();
        cluster.kill(base::NodeId::of("T"));
        cluster.today += 12;
        cluster.restart("T");
        cluster.pass_ms(1);
        cluster.pass_ms(1);
        QCOMPARE(end_in_log(cluster, "OLD"), ParkedEnd::expired);
        QCOMPARE(end_in_log(cluster, "LATE"), ParkedEnd::started);
        QCOMPARE(cluster.posted("A", "DE1"), mara - a_payment);
    }

    void a_clock_that_was_set_back_only_delays() {
        ThreeBanks cluster;
        cluster.today += 30;
        cluster.restart("T");
        cluster.submit(dated(cluster, "RENT", 1));
        cluster.settle();
        cluster.today -= 30;
        cluster.restart("T");
        next_day(cluster, 5);
        QCOMPARE(cluster.posted("A", "DE1"), mara);
        next_day(cluster, 26);
        QCOMPARE(cluster.posted("A", "DE1"), mara - a_payment);
    }

    void after_a_log_loss_withdrawals_are_unknown() {
        ThreeBanks cluster;
        cluster.submit(dated(cluster, "RENT", 1));
        cluster.settle();
        auto lost = std::make_shared<events::Record>();
        lost->kind = RecordKind::lost;
        lost->spans = {{1, 1}};
        auto log = cluster.node("T").log.recovered();
        runtime::CoreConfig config;
        config.self = base::NodeId::of("T");
        config.shape = cluster.shape;
        config.lost = lost;
        runtime::Outputs outputs;
        const auto core = runtime::Core::recover(config, log, 1, outputs);
        QVERIFY(core.ok());
        QCOMPARE(core->scheduled().waiting(), 0u);
        const auto records = core->scheduled().records();
        QCOMPARE(records.back()->parking->end, ParkedEnd::refused);
        QVERIFY(records.back()->text.find("lost") != std::string::npos);
    }

    void a_crash_in_the_start_after_a_loss_ends_no_payment() {
        ThreeBanks cluster;
        for (const char* key : {"RENT", "GYM"}) cluster.submit(dated(cluster, key, 1));
        cluster.settle();
        auto log = cluster.node("T").log.recovered();
        auto lost = std::make_shared<events::Record>();
        lost->kind = RecordKind::lost;
        lost->spans = {{1, 1}};
        lost->safeguard = std::make_shared<const events::Safeguard>(
            events::Safeguard{.kind = events::Safeguard::Kind::loss, .at_ns = 1, .state = events::Safeguard::State::open});
        runtime::CoreConfig config = cluster.node("T").driver->core().config();
        config.lost = lost;
        runtime::Outputs first_start;
        QVERIFY(runtime::Core::recover(config, log, 1, first_start).ok());
        QCOMPARE(first_start.size(), 5u);  // SHAPE, LOST, both payments and INCARNATION
        for (const auto& output : first_start) {
            const auto& written = std::get<runtime::OutAppend>(output.body);
            auto event = std::make_shared<events::Event>(*log.tail.back());
            event->lsn = log.last_lsn = written.lsn;
            event->payload = written.record;
            log.tail.push_back(std::move(event));
            if (written.record->kind == RecordKind::lost) config.lost = nullptr;
            runtime::Outputs ignored;
            const auto core = runtime::Core::recover(config, log, 1, ignored);
            QCOMPARE(core->scheduled().waiting(), 2u);
            for (const auto& record : core->scheduled().records()) QVERIFY(core->hold_of(*record) == events::Hold::loss);
        }
    }

    void a_payroll_leaves_room_for_others() {
        ThreeBanks cluster;
        for (int i = 0; i < 200; ++i) cluster.submit(dated(cluster, "WAGE-" + std::to_string(i), 1, 100));
        cluster.settle();
        cluster.today += 1;
        std::size_t most = 0;
        for (int i = 0; i < 40; ++i) {
            for (auto& [id, node] : cluster.nodes) node->driver->fire_timers();
            most = std::max(most, scheduled(cluster).under_way());
            cluster.settle();
        }
        QCOMPARE(most, std::size_t{64});
        QCOMPARE(cluster.posted("A", "DE1"), mara - 200 * 100);
    }
};

INDOUBT_TEST(ScheduledTest);
#include "scheduled_test.moc"
