// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// Cancels payments from the payment page of a small window, and asks for what the user may not do.
#include <QAbstractButton>
#include <QLabel>
#include <QScrollBar>

#include "base/reason_code.h"
#include "client/api/payment_calls.h"
#include "console/support/story_support.h"
#include "events/likeness.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "view/queries/payment_status.h"

using namespace indoubt;

class CancelTest : public QObject {
    Q_OBJECT

    client::OperatorClient& cluster() { return m_console->client(); }
    bool coordinator(client::NodeAction action) { return cluster().node(base::NodeId::of("T"), action, "chen").ok(); }
    view::TransactionPtr rowOf(const std::string& key) {
        const auto story = client::story_of(cluster(), {.exact_key = key});
        return story ? story->payment : nullptr;
    }
    bool has(const std::string& key, view::PaymentStatus status) {
        const view::TransactionPtr row = rowOf(key);
        return row && view::status_of(*row, 0) == status;
    }
    bool open(const std::string& key) {
        if (!QTest::qWaitFor([&] { return rowOf(key) != nullptr; }, tests::wait_limit_ms)) return false;
        m_console->context().navigator->openPayment(QStringLiteral("desk"), rowOf(key)->xid);
        return true;
    }
    events::Payment later(const char* key) {
        events::Payment payment = tests::story_payment(key, 1200);
        payment.idempotency_key = key;
        payment.execution_date = events::date_text(events::day_of_ns(cluster().clock()->now_hlc) + 3);
        return payment;
    }
    bool isRefused(const events::Payment& payment) {
        const auto reply = cluster().submit(payment, std::nullopt, client::Wait::decided);
        return !reply && reply.error().reason == base::ReasonCode::payment_cancelled;
    }
    QString customerMessage() { return m_console->find<QWidget>("customerWords")->property("plain").toString(); }

    std::unique_ptr<tests::ConsoleUnderTest> m_console;

  private slots:
    void init() {
        m_console = std::make_unique<tests::ConsoleUnderTest>(false, console::theme::ThemeChoice::Light, QSize(1280, 720));
        QVERIFY(m_console->untilLive());
    }
    void cleanup() { m_console.reset(); }

    void a_standing_order_is_cancelled_while_the_coordinator_is_down() {
        events::Payment order = later("gym");
        order.recurrence = std::make_shared<events::Recurrence>(events::Recurrence{.every = events::Period::month});
        QVERIFY(cluster().submit(order, std::nullopt, client::Wait::decided).ok() && coordinator(client::NodeAction::crash));
        QVERIFY(open("gym") && m_console->press("payment.cancel") && m_console->type("cancelReason", "fraud"));
        QVERIFY(!m_console->find<QAbstractButton>("dialog.act")->isEnabled());
        QVERIFY(m_console->choose("cancelExtent", "whole standing order") && m_console->press("dialog.act"));
        QTRY_VERIFY(customerMessage().endsWith("was cancelled, and was not debited."));
        QVERIFY(!m_console->find<QWidget>("payment.cancel"));
        QVERIFY(m_console->context().commands->run("money.parked"));
        QTRY_VERIFY(m_console->find<QWidget>("parked.empty"));
        QVERIFY(coordinator(client::NodeAction::restart) && isRefused(order));
        QTRY_VERIFY(cluster().scheduled("state:waiting", 10)->payments.empty());
    }

    void a_rollback_asks_whether_the_payment_may_be_tried_again_data() {
        QTest::addColumn<bool>("cancels");
        QTest::newRow("cancel") << true;
        QTest::newRow("attempt only") << false;
    }
    void a_rollback_asks_whether_the_payment_may_be_tried_again() {
        QFETCH(const bool, cancels);
        events::Payment payment = later("order");
        payment.execution_date.clear();
        QVERIFY(cluster().add_fault("crash before force COMMIT at T", "chen").ok());
        QVERIFY(cluster().submit(payment, std::nullopt, client::Wait::none).ok());
        QTRY_VERIFY(cluster().info()->nodes.front().state != "up");
        QVERIFY(open("order"));
        QTRY_VERIFY(m_console->find<QWidget>("rollBackLink"));
        const auto bars = m_console->find<QWidget>("advicePane")->findChildren<QScrollBar*>();
        QTRY_COMPARE(std::ranges::count_if(bars, &QWidget::isVisible), 0);
        QVERIFY(m_console->press("rollBackLink") && m_console->type("wholeReason", "fraud") && m_console->type("wholeAmount", "12"));
        QTRY_VERIFY(m_console->text("dialog.note").contains("After the rollback"));
        QVERIFY(m_console->choose("rollbackChoice", cancels ? "Cancel permanently" : "only the attempt") &&
                m_console->press("wholeConfirm"));
        QTRY_VERIFY(m_console->text("wholeRemark").startsWith("Done."));
        QVERIFY(coordinator(client::NodeAction::restart));
        QTRY_VERIFY(has("order", cancels ? view::PaymentStatus::cancelled : view::PaymentStatus::failed));
        QCOMPARE(isRefused(payment), cancels);
        QTRY_VERIFY(has("order", cancels ? view::PaymentStatus::cancelled : view::PaymentStatus::paid));
    }

    void the_payments_of_a_file_for_one_day_are_cancelled_together() {
        for (const char* key : {"wage-1", "wage-2", "next-month"}) {
            events::Payment wage = later(key);
            wage.refs.file = "wages.csv";
            if (wage.idempotency_key == "next-month") wage.execution_date = events::date_text(*events::day_of(wage.execution_date) + 30);
            QVERIFY(cluster().submit(wage, std::nullopt, client::Wait::decided).ok());
        }
        QVERIFY(open("wage-1") && m_console->press("payment.cancel") && m_console->type("cancelReason", "wrong month"));
        QTRY_VERIFY(m_console->choose("cancelExtent", "All 2 unpaid payments of wages.csv"));
        QVERIFY(m_console->press("dialog.act"));
        QTRY_VERIFY(has("wage-1", view::PaymentStatus::cancelled) && has("wage-2", view::PaymentStatus::cancelled));
        QVERIFY(has("next-month", view::PaymentStatus::scheduled));
    }

    void support_requests_a_cancellation_and_another_user_approves_it() {
        console::feed::Session& session = *m_console->context().session;
        QVERIFY(cluster().submit(later("rent"), std::nullopt, client::Wait::decided).ok());
        const view::Users owner = cluster().people().value();
        view::Users support = owner;
        support.owner = false;
        support.you = {.name = session.actor(), .resolve = true};
        session.setUsers(support);
        QVERIFY(open("rent"));
        QTRY_VERIFY(m_console->find<QAbstractButton>("payment.cancel"));
        QCOMPARE(m_console->find<QAbstractButton>("payment.cancel")->text(), QString("Request cancellation..."));
        QVERIFY(m_console->press("payment.cancel") && m_console->type("cancelReason", "moved out") && m_console->press("dialog.act"));
        QTRY_VERIFY(m_console->text("adviceReason").contains("moved out"));
        QVERIFY(has("rent", view::PaymentStatus::scheduled) && !m_console->find<QWidget>("support.approve"));

        session.setUsers(owner);
        session.setPerson(QStringLiteral("Ben Roth"), console::feed::Role::Operator);
        QVERIFY(m_console->press("queue.requests") && m_console->press("requests.approve") && m_console->press("dialog.act"));
        QTRY_VERIFY(has("rent", view::PaymentStatus::cancelled));
        QTRY_VERIFY(m_console->rows("requestTable").isEmpty());
    }
};

INDOUBT_TEST(CancelTest);
#include "cancel_test.moc"
