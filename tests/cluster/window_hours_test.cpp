// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// Windows close and settle automatically, on a clock that the test sets. A failure of one attempt or currency does not block the others.
#include <grpcpp/create_channel.h>

#include <QDateTime>
#include <atomic>
#include <chrono>

#include "client/api/settlement_calls.h"
#include "indoubt/v1/operator_service.grpc.pb.h"
#include "support/fake_clock.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class WindowHoursTest : public QObject {
    Q_OBJECT
    using Action = client::SettleAction;
    static constexpr base::NodeId a = base::NodeId::of("A"), b = base::NodeId::of("B"), c = base::NodeId::of("C");
    static constexpr base::Currency eur = base::Currency::of("EUR"), yen = base::Currency::of("JPY");

    void set_clock(int hour, int minute) {
        m_ahead_ms = QDateTime(m_day, QTime(hour, minute)).toMSecsSinceEpoch() - QDateTime::currentMSecsSinceEpoch();
    }
    // The scheduler reads the time of day every five seconds.
    void run_scheduler_at(int hour, int minute) {
        set_clock(hour, minute);
        m_timers.advance(std::chrono::seconds(5));
    }
    bool start() {
        auto options = m_live->options();
        options.prepare_timeout_ms = 3'000;
        options.service_clock = &m_timers;
        options.wall_ns = [this] {
            const std::chrono::nanoseconds real = std::chrono::system_clock::now().time_since_epoch();
            return real.count() + m_ahead_ms * 1'000'000;
        };
        return m_live->start(options).ok();
    }
    base::Result<client::SettleResult> order(Action action, base::NodeId bank = {}, base::Amount amount = {}) {
        return client::settle(m_live->client(), {action, bank, amount, "ana"});
    }
    std::string state(base::Currency currency = eur) {
        if (const auto list = client::positions(m_live->client()))
            for (const auto& one : list->currencies)
                if (one.currency == currency) return one.state;
        return {};
    }
    bool paid(const events::Payment& payment) {
        const auto reply = m_live->client().submit(payment, {}, client::Wait::applied);
        return reply && reply->outcome == events::Outcome::commit;
    }
    bool audit_has(const char* words) {
        const auto reported = m_live->client().orders({"by:indoubtd", 100, 0, 0});
        return reported && std::any_of(reported->orders.begin(), reported->orders.end(),
                                       [&](const auto& one) { return one.action.starts_with(words); });
    }

  private slots:
    void init() {
        m_day = QDate::currentDate().addDays(2);
        set_clock(9, 50);
        m_live = std::make_unique<tests::LiveCluster>();
        QVERIFY(start());
    }
    void cleanup() { m_live.reset(); }

    void a_window_closes_once_at_its_hour() {
        QVERIFY(order(Action::agent, c).ok() && paid(tests::story_payment("INV-1")) && order(Action::fund, a, {24'000, eur}).ok());
        run_scheduler_at(9, 59);
        QCOMPARE(state(), std::string("open"));
        run_scheduler_at(10, 0);
        QTRY_COMPARE_WITH_TIMEOUT(state(), std::string("settled"), 20'000);
        QCOMPARE(m_live->posted("C/for-A"), 12'000);
        QVERIFY(paid(tests::story_payment("INV-2")));
        run_scheduler_at(10, 1);
        run_scheduler_at(13, 59);
        QCOMPARE(m_live->posted("C/for-A"), 12'000);
        run_scheduler_at(14, 0);
        QTRY_COMPARE_WITH_TIMEOUT(m_live->posted("C/for-A"), 0, 20'000);
    }

    void what_a_bank_could_not_pay_is_tried_again_also_after_a_restart() {
        QVERIFY(order(Action::agent, c).ok() && paid(tests::story_payment("INV-1")));
        run_scheduler_at(10, 0);
        QTRY_COMPARE_WITH_TIMEOUT(state(), std::string("short"), 20'000);
        m_live->stop();
        QVERIFY(start());
        QVERIFY(order(Action::fund, a, {12'000, eur}).ok());
        QCOMPARE(state(), std::string("due"));
        run_scheduler_at(10, 4);
        QCOMPARE(state(), std::string("due"));
        run_scheduler_at(10, 7);
        QTRY_COMPARE_WITH_TIMEOUT(state(), std::string("settled"), 20'000);
    }

    void a_window_that_could_not_be_closed_is_reported_and_tried_again() {
        QVERIFY(order(Action::agent, c).ok() && paid(tests::story_payment("INV-1")) && order(Action::fund, a, {12'000, eur}).ok());
        QVERIFY(m_live->client().add_fault("drop PREPARE from T to C always", "ana").ok());
        run_scheduler_at(10, 0);
        QTRY_VERIFY_WITH_TIMEOUT(audit_has("put off closing the window in EUR"), 20'000);
        QVERIFY(m_live->client().clear_faults(std::nullopt, "ana").ok());
        run_scheduler_at(10, 4);
        QCOMPARE(state(), std::string("open"));
        run_scheduler_at(10, 7);
        QTRY_COMPARE_WITH_TIMEOUT(state(), std::string("settled"), 20'000);
    }

    void an_error_in_one_currency_does_not_block_the_others() {
        set_clock(18, 30);
        m_live->stop();
        QVERIFY(start());  // no hour of closing comes any more
        QVERIFY(m_live->client().open_accounts(a, {{"YEN-A", "Aiko", yen, 5'000}}, "ana").ok());
        QVERIFY(m_live->client().open_accounts(b, {{"YEN-B", "Ben", yen, 0}}, "ana").ok());
        QVERIFY(order(Action::agent, c).ok());
        for (int window = 1; window <= 99; ++window)
            QVERIFY(paid(tests::story_payment("INV-" + std::to_string(window), 100)) && order(Action::close_window).ok());
        events::Payment payment;
        payment.idempotency_key = "YEN-1";
        payment.amount = {700, yen};
        payment.legs = {{a, events::LegKind::debit, "YEN-A", payment.amount}, {b, events::LegKind::credit, "YEN-B", payment.amount}};
        QVERIFY(paid(payment) && paid(tests::story_payment("INV-100", 100)));
        const auto closed = order(Action::close_window);
        QVERIFY(!closed && closed.error().message.find("99 windows") != std::string::npos);
        QCOMPARE(state(yen), std::string("short"));
    }

    // The client library always sends a key, but a third-party client may not.
    void fundings_without_a_key_are_payments_of_their_own() {
        QVERIFY(order(Action::agent, c).ok());
        QFile token(QString::fromStdString(m_live->cluster().token_file().string()));
        QVERIFY(token.open(QIODevice::ReadOnly));
        const std::string bearer = "Bearer " + token.readAll().trimmed().toStdString();
        const auto stub =
            v1::OperatorService::NewStub(grpc::CreateChannel(m_live->cluster().address(), grpc::InsecureChannelCredentials()));
        for (const auto action :
             {v1::SETTLEMENT_ACTION_FUND, v1::SETTLEMENT_ACTION_FUND, v1::SETTLEMENT_ACTION_GUARANTEE, v1::SETTLEMENT_ACTION_GUARANTEE}) {
            v1::SettleRequest request;
            request.set_action(action);
            request.set_bank("A");
            request.set_actor("ana");
            request.mutable_amount()->set_minor(500);
            request.mutable_amount()->set_currency("EUR");
            grpc::ClientContext context;
            context.AddMetadata("authorization", bearer);
            v1::SettleReply reply;
            const grpc::Status status = stub->Settle(&context, request, &reply);
            QVERIFY2(status.ok(), status.error_message().c_str());
        }
        QCOMPARE(m_live->posted("C/for-A"), 1'000);
        QCOMPARE(m_live->posted("C/guarantee"), 1'000);
    }

  private:
    QDate m_day;
    std::atomic<std::int64_t> m_ahead_ms{0};
    tests::FakeClock m_timers;
    std::unique_ptr<tests::LiveCluster> m_live;
};

INDOUBT_TEST(WindowHoursTest);
#include "window_hours_test.moc"
