// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// Brings a payment into every state. The Desk's search, the palette and the case page must show what this test did, also after a restart
// and a rebuild of the history. The service and the console each keep only ten finished payments in memory.
#include <QDateTime>
#include <QDir>
#include <QElapsedTimer>
#include <QSettings>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "client/api/payment_calls.h"
#include "client/api/risk_calls.h"
#include "feed/queries/story_reader.h"
#include "places/desk/queue_model.h"
#include "shell/palette.h"
#include "shell/startup/parts.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "view/queries/payment_status.h"

using namespace indoubt;

class PaymentStatesTest : public QObject {
    Q_OBJECT
    using Queue = console::desk::QueueModel;
    static constexpr int patienceMs = 60'000;
    static constexpr std::int64_t reviewed = 50'000, blocked = 60'000;
    static constexpr auto coordinator = base::NodeId::of("T");

    void start() {
        auto options = m_cluster.options();
        options.memory_payments = 10;
        options.prepare_timeout_ms = 600'000;
        QVERIFY(m_cluster.start(options).ok());
        m_parts = std::make_unique<console::shell::Parts>();
        m_parts->feed.setPaymentsMax(10);
        m_parts->session.setPerson("ana", console::feed::Role::Owner);
        const std::shared_ptr<client::OperatorClient> borrowed(std::shared_ptr<void>(), &m_cluster.client());
        m_parts->executor.setClient(borrowed);
        m_parts->feed.attach(borrowed);
        QTRY_VERIFY_WITH_TIMEOUT(m_parts->feed.view().nodes().size() == 4 && !m_parts->feed.reading(), patienceMs);
    }
    void stop() {
        if (m_parts) m_parts->feed.detach();
        m_parts.reset();
        m_cluster.stop();
    }

    // Returns the XID, if an attempt began.
    base::Xid submit(const std::string& key, const char* state, std::int64_t minor = 1200,
                     const std::function<void(events::Payment&)>& change = {}) {
        events::Payment payment = tests::story_payment(key, minor);
        payment.by = "ana";
        if (change) change(payment);
        if (*state) m_states[key] = state;
        const bool waits = std::string(state) != "stuck";
        const auto reply = m_cluster.client().submit(payment, std::nullopt, waits ? client::Wait::applied : client::Wait::none);
        return reply ? reply->xid : base::Xid();
    }
    void typed(const std::string& key, const char* state, const char* type, const std::string& follows = {}, std::int64_t minor = 1200) {
        submit(key, state, minor, [&](events::Payment& payment) {
            payment.type = type;
            payment.follows = follows;
            payment.legs.clear();
            if (!follows.empty()) payment.debtor = payment.creditor = {};
        });
    }
    base::Xid stuck(const std::string& key, const char* fault) {
        m_cluster.client().add_fault(fault, "ana").value();
        const base::Xid xid = submit(key, "stuck");
        const auto down = [&] { return m_parts->feed.view().node(coordinator)->state == view::NodeState::down; };
        return QTest::qWaitFor(down, patienceMs) ? xid : base::Xid();
    }

    void requestsAndFollowUps() {
        client::OperatorClient& client = m_cluster.client();
        const char* rules = "review 50\nreject 100\nrule check 50 amount:500..599EUR\nrule stop 100 amount:600..699EUR\n";
        QVERIFY(client.risk().load(rules, {"chen", "test"}, std::nullopt, false).ok());
        const auto later = [](events::Payment& one) {
            one.execution_date = QDate::currentDate().addDays(9).toString(Qt::ISODate).toStdString();
        };
        submit("K-PLAN", "scheduled", 1200, later);
        submit("K-DROP", "cancelled", 1200, later);
        QVERIFY(client.withdraw_scheduled({"K-DROP", "ana", "mistake", {}, "drop"}).ok());
        submit("K-HELD", "held", reviewed);
        submit("K-FREED", "paid", reviewed);
        QVERIFY(client.decide_review({"K-FREED", "ben", "checked", {}, "free"}, true).ok());
        submit("K-STOP", "rejected", blocked);
        const QString request = R"({"expires_at": "%1", "payment": {"idempotency_key": "K-LATE", "refs": {"reference": "K-LATE"},
            "type": "transfer", "debtor": {"account": "DE37900000010000471108"}, "creditor": {"account": "LU289990000000471200"},
            "amount": {"minor": 50000, "currency": "EUR"}}})";
        const QString soon = QDateTime::currentDateTimeUtc().addSecs(2).toString(Qt::ISODate);
        QVERIFY(client.enqueue({{"1", request.arg(soon).toStdString()}}, {}).ok());
        m_states["K-LATE"] = "expired";
        for (int attempt = 0; attempt < 3; ++attempt) submit("K-POOR", "failed", 9'000'000);
        typed("K-CARD", "authorised", "card-authorise");
        typed("K-VOID", "released", "card-authorise");
        typed("K-UNDO", "", "card-release", "K-VOID");
        for (const auto& [name, state, back] : {std::tuple("PART", "partly-refunded", 500), std::tuple("FULL", "refunded", 1200)}) {
            const std::string key = std::string("K-") + name;
            typed(key + "1", "captured", "card-authorise");
            typed(key + "2", state, "card-capture", key + "1");
            typed(key + "3", "paid", "refund", key + "2", back);
        }
    }

    // An open payment is in progress for two seconds. Answers that took longer prove nothing, so another payment is tried.
    void inProgress() {
        QObject owner;
        new console::feed::StoryReader(m_parts->context, &owner);
        for (int round = 0; round < 10 && !m_seen.contains("in-progress"); ++round) {
            const std::string key = "K-NOW" + std::to_string(round);
            m_cluster.client().add_fault("hold YES from A to T", "ana").value();
            QElapsedTimer age;
            age.start();
            submit(key, "stuck");
            Queue queue(m_parts->context, nullptr);
            queue.setFilter("state:in-progress");
            const QStringList expected{QString::fromStdString(key + " in-progress")};
            const auto shown = [&] { return queue.refresh(), openAll(queue) == expected; };
            if (QTest::qWaitFor(shown, static_cast<int>(base::limits::stuck_after_ms - age.elapsed()))) m_seen.insert("in-progress");
            QVERIFY(m_cluster.client().clear_faults(std::nullopt, "ana").ok());
            submit(key, "paid");
        }
    }

    void incidents() {
        client::OperatorClient& client = m_cluster.client();
        client::OrderRequest guess{stuck("K-WRONG", "crash after force COMMIT at T"),
                                   client::Action::force_rollback,
                                   base::NodeId::of("A"),
                                   "ana",
                                   "a guess",
                                   {},
                                   "guess"};
        QVERIFY(client.order(guess).ok());
        QVERIFY(client.node(coordinator, view::NodeAction::restart, "ana").ok());
        m_states["K-WRONG"] = "damaged";
        compare();
        guess.action = client::Action::forget;
        guess.idempotency_key.clear();
        QVERIFY(QTest::qWaitFor([&] { return client.order(guess).ok(); }, tests::wait_limit_ms));
        m_states["K-WRONG"] = "dismissed";
        const base::Xid xid = stuck("K-WAIT", "crash before force COMMIT at T");
        submit("K-LOST", "rejected");
        compare();
        QVERIFY(client::resolve_whole(client, {xid, false, false, true, "ana", "T is lost", {}, "whole"}).ok());
        m_states["K-WAIT"] = "forced";
        compare();
        QVERIFY(client.node(coordinator, view::NodeAction::restart, "ana").ok());
        m_states["K-WAIT"] = "failed";
    }

    // Opens each row as the case page does, and returns its key and state.
    QStringList openAll(Queue& queue) {
        console::feed::Selection& selection = *m_parts->context.selection;
        QStringList seen;
        for (int row = 0; row < queue.rowCount(); ++row) {
            selection.selectPayment(queue.xidAt(row));
            const auto read = [&] { return selection.story() && selection.story()->payment->xid == selection.xid(); };
            if (!QTest::qWaitFor(read, tests::wait_limit_ms)) return {"no story"};
            const view::Transaction& payment = *selection.story()->payment;
            const std::string state(view::word(view::status_of(payment, selection.story()->now_hlc)));
            seen << QString::fromStdString(payment.payment->idempotency_key + " " + state);
        }
        selection.clear();
        seen.sort();
        return seen;
    }

    void compare() {
        QObject owner;
        new console::feed::StoryReader(m_parts->context, &owner);
        std::map<std::string, QStringList> by_state;
        for (const auto& [key, state] : m_states) by_state[state] << QString::fromStdString(key + " " + state);
        Queue queue(m_parts->context, nullptr);
        for (const auto& [state, expected] : by_state) {
            queue.setFilter(QString::fromStdString("state:" + state));
            QTRY_COMPARE_WITH_TIMEOUT((queue.refresh(), openAll(queue)), expected, patienceMs);
            m_seen.insert(state);
        }
        queue.setFilter("amount>0");
        QTRY_COMPARE_WITH_TIMEOUT(queue.matching(), m_states.size(), patienceMs);
        console::shell::PaymentProvider palette(m_parts->context);
        const std::map<std::string, QString> shown{{"K-PLAN", "scheduled"}, {"K-HELD", "held for review"}, {"K-STOP", "rejected"},
                                                   {"K-DROP", "cancelled"}, {"K-LATE", "expired"},         {"K-POOR", "failed"}};
        for (const auto& [key, words] : shown) {
            const auto found = [&] {
                const auto items = palette.search(QString::fromStdString(key));
                return items.size() == 1 ? items.front().detail : QString();
            };
            QTRY_VERIFY2_WITH_TIMEOUT(found().contains(words), qPrintable(found()), patienceMs);
        }
    }

  private slots:
    void initTestCase() { QSettings().clear(); }
    void cleanupTestCase() {
        stop();
        QSettings().clear();
    }

    void every_state_is_found_and_opened() {
        const auto rebuild = [this] {
            QDir data(QString::fromStdString(m_cluster.path()));
            for (const QString& file : data.entryList({"payments.sqlite*"})) QVERIFY(data.remove(file));
        };
        const std::vector<std::function<void()>> steps{[this] { start(); },      [this] { requestsAndFollowUps(); },
                                                       [this] { inProgress(); }, [this] { incidents(); },
                                                       [this] { compare(); },    [this] { stop(); },
                                                       [this] { start(); },      [this] { compare(); },
                                                       [this] { stop(); },       rebuild,
                                                       [this] { start(); },      [this] { compare(); }};
        for (const auto& step : steps)
            if (!QTest::currentTestFailed()) step();
        QCOMPARE(m_seen.size(), std::size_t{view::payment_statuses});
    }

  private:
    std::map<std::string, std::string> m_states;  // by key
    std::set<std::string> m_seen;
    tests::LiveCluster m_cluster;
    std::unique_ptr<console::shell::Parts> m_parts;
};

INDOUBT_TEST(PaymentStatesTest);
#include "payment_states_test.moc"
