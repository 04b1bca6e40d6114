// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the account page with hand-computed bookings: fees, an exchange, card authorisations and closed cases, also after a restart.
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QSignalSpy>
#include <map>
#include <memory>

#include "client/api/payment_calls.h"
#include "feed/actions/customer_links.h"
#include "places/money/money_place.h"
#include "shell/startup/parts.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"

using namespace indoubt;
using namespace indoubt::console;

class MoneyAccountPageTest : public QObject {
    Q_OBJECT
    static constexpr auto bankA = base::NodeId::of("A"), bankB = base::NodeId::of("B"), bankC = base::NodeId::of("C");
    static constexpr const char *mara = "DE37900000010000471108", *velo = "LU289990000000471200";

    void start() {
        auto options = m_cluster.options();
        options.memory_payments = 4;
        options.retold_events_max = 0;
        options.prepare_timeout_ms = 600'000;
        QVERIFY(m_cluster.start(options).ok());
        m_parts = std::make_unique<shell::Parts>();
        m_parts->feed.setPaymentsMax(4);
        m_parts->session.setPerson("ana", feed::Role::Owner);
        const std::shared_ptr<client::OperatorClient> borrowed(std::shared_ptr<void>(), &m_cluster.client());
        m_parts->executor.setClient(borrowed);
        m_parts->feed.attach(borrowed);
        QTRY_VERIFY(m_parts->feed.view().account(bankA, mara) && !m_parts->feed.reading());
        m_place = std::make_unique<money::MoneyPlace>(m_parts->context);
        m_place->resize(1208, 640);
        m_place->show();
        m_place->activate();
    }
    void stop() {
        m_place.reset();
        if (m_parts) m_parts->feed.detach();
        m_parts.reset();
        m_cluster.stop();
    }
    void submit(const events::Payment& payment, client::Wait wait = client::Wait::applied) {
        const auto reply = m_cluster.client().submit(payment, std::nullopt, wait);
        QVERIFY2(reply.ok(), reply ? "" : reply.error().message.c_str());
        m_xids[payment.idempotency_key] = reply->xid;
    }
    static events::Payment typed(const char* key, const char* type, std::int64_t minor, const char* follows = "") {
        events::Payment payment = tests::story_payment(key, minor);
        payment.legs.clear();
        payment.type = type;
        payment.follows = follows;
        if (*follows != 0) payment.debtor = payment.creditor = {};
        return payment;
    }
    // Mara's bank is forced against the coordinator's decision, and the case is closed with the decided result.
    void closeCase(const char* key, bool paid) {
        QVERIFY(m_cluster.client().add_fault(paid ? "crash after force COMMIT at T" : "crash before force COMMIT at T", "ana").ok());
        submit(tests::story_payment(key, 4000, 100), client::Wait::none);
        const base::Xid xid = m_xids[key];
        const auto coordinator = base::NodeId::of("T");
        QTRY_VERIFY(m_parts->feed.view().node(coordinator)->state == view::NodeState::down);
        QTRY_VERIFY(rows("customerHolds", {"reference", "amount", "until"}).contains(QString(key) + "|40.00 EUR|the payment is decided"));
        client::OrderRequest force;
        force.xid = xid;
        force.action = paid ? client::Action::force_rollback : client::Action::force_commit;
        force.branch = bankA;
        force.actor = "ana";
        force.reason = "a guess";
        QVERIFY(m_cluster.client().order(force).ok());
        QVERIFY(m_cluster.client().restart(coordinator, 0, "ana").ok());
        QVERIFY(m_cluster.until(
            xid, [](const view::Transaction& row) { return row.damage && std::ranges::none_of(row.branches, &view::Branch::in_doubt); }));
        const auto closed = client::resolve_whole(
            m_cluster.client(),
            {.xid = xid, .commit = paid, .actor = "ana", .reason = "corrected", .idempotency_key = key, .closes = true});
        QVERIFY2(closed.ok() && closed->refusal.empty(), closed ? closed->refusal.c_str() : closed.error().message.c_str());
    }
    void show(base::NodeId node, const char* account) { feed::openCustomer(m_parts->context, node, account); }
    QStringList rows(const char* name, const std::vector<const char*>& columns) const {
        const auto* table = m_place->findChild<widgets::DataTable*>(name);
        QStringList lines;
        for (int row = 0; row < table->model()->rowCount(); ++row) {
            QStringList cells;
            for (const char* column : columns) cells << table->model()->index(row, table->columnOf(column)).data().toString();
            lines << cells.join(u'|').replace(u'−', u'-');
        }
        return lines;
    }
    QStringList activity() const { return rows("accountHistoryTable", {"reference", "state", "amount", "balance"}); }
    QString label(const char* name) const {
        const auto* found = m_place->findChild<widgets::ElidedLabel*>(name);
        return found->isVisible() ? found->text() : QString();
    }

    void work() {
        const auto eur = base::Currency::of("EUR"), usd = base::Currency::of("USD");
        QVERIFY(m_cluster.client().open_accounts(bankB, {{"DOLLARS", "Mara Abroad", usd, 0, -1}}, "ana").ok());
        QVERIFY(
            m_cluster.client().open_accounts(bankC, {{"FX-EUR", "Dealer", eur, 0, -1}, {"FX-USD", "Dealer", usd, 50'000, -1}}, "ana").ok());
        show(bankA, mara);
        submit(tests::story_payment("FEE"));
        submit(tests::story_payment("UNFUNDED", 900'000));
        events::Payment exchange = tests::story_payment("FX", 10'000);
        exchange.creditor = {"Mara Abroad", "DOLLARS", ""};
        exchange.legs = {{bankA, events::LegKind::debit, mara, {10'000, eur}},
                         {bankC, events::LegKind::credit, "FX-EUR", {10'000, eur}},
                         {bankC, events::LegKind::debit, "FX-USD", {10'850, usd}},
                         {bankB, events::LegKind::credit, "DOLLARS", {10'850, usd}}};
        submit(exchange);
        events::Payment hotel = typed("HOTEL", "card-authorise", 30'000);
        hotel.expires_at_ns = QDateTime(QDate(QDate::currentDate().year() + 1, 3, 9), QTime(14, 30)).toSecsSinceEpoch() * 1'000'000'000;
        submit(hotel);
        submit(typed("NIGHT", "card-capture-part", 10'000, "HOTEL"));
        submit(typed("BIKE", "card-authorise", 25'000));
        submit(typed("SOLD", "card-capture", 20'000, "BIKE"));
        submit(typed("CAR", "card-authorise", 5000));
        closeCase("LATE", true);
        closeCase("UNDONE", false);
    }

    void compare() {
        show(bankA, mara);
        const QStringList payer{"UNDONE|reversal|+40.00 EUR|1,670.00 EUR",
                                "UNDONE|failed|-40.00 EUR|1,630.00 EUR",
                                "LATE|paid|-40.00 EUR|1,670.00 EUR",
                                "CAR|authorised|-50.00 EUR|1,710.00 EUR",
                                "SOLD|paid|+50.00 EUR|1,760.00 EUR",
                                "BIKE|captured|-250.00 EUR|1,710.00 EUR",
                                "NIGHT|paid|no posting|",
                                "HOTEL|authorised|-300.00 EUR|1,960.00 EUR",
                                "FX|paid|-100.00 EUR|2,260.00 EUR",
                                "UNFUNDED|failed|-9,000.00 EUR|",
                                "FEE|paid|-120.00 EUR|2,360.00 EUR",
                                "|||2,480.00 EUR"};
        QTRY_COMPARE(activity(), payer);
        QCOMPARE(m_cluster.posted(mara), std::int64_t{167'000});
        QTRY_COMPARE(label("customerBalance"), QString("Balance 1,670.00 EUR, on hold 0.00 EUR, available 1,670.00 EUR"));
        QTRY_COMPARE(rows("customerHolds", {"reference", "amount"}), (QStringList{"HOTEL|200.00 EUR", "CAR|50.00 EUR"}));
        const QStringList until = rows("customerHolds", {"until"});
        QVERIFY2(until[0].contains("-03-09 ") && until[0].endsWith("14:30"), qPrintable(until[0]));
        QCOMPARE(until[1], QString("captured or released"));
        QVERIFY(label("accountReserved").startsWith("250.00 EUR is reserved"));

        show(bankB, velo);
        const QStringList payee{"UNDONE|failed|+39.00 EUR|",       "LATE|paid|+39.00 EUR|766.15 EUR",
                                "CAR|authorised|no posting|",      "SOLD|paid|+198.00 EUR|727.15 EUR",
                                "BIKE|captured|no posting|",       "NIGHT|paid|+99.00 EUR|529.15 EUR",
                                "HOTEL|authorised|no posting|",    "UNFUNDED|failed|+8,999.40 EUR|",
                                "FEE|paid|+119.40 EUR|430.15 EUR", "|||310.75 EUR"};
        QTRY_COMPARE(activity(), payee);
        QCOMPARE(m_cluster.posted(velo), std::int64_t{76'615});
        QCOMPARE(rows("customerHolds", {"reference"}), QStringList());
        QCOMPARE(label("accountReserved"), QString());
        QCOMPARE(rows("accountHistoryTable", {"with"}).filter("Mara Lindholm").size(), payee.size() - 1);

        show(bankB, "DOLLARS");
        QTRY_COMPARE(activity(), (QStringList{"FX|paid|+108.50 USD|108.50 USD", "|||0.00 USD"}));
    }

  private slots:
    void cleanupTestCase() { stop(); }

    void every_row_is_the_accounts_own_booking() {
        const std::vector<std::function<void()>> steps{[this] { start(); }, [this] { work(); },  [this] { compare(); },
                                                       [this] { stop(); },  [this] { start(); }, [this] { compare(); }};
        for (const auto& step : steps)
            if (!QTest::currentTestFailed()) step();
    }

    void each_payment_opens_on_the_desk() {
        show(bankA, mara);
        QTRY_COMPARE(activity().size(), 12);
        QTRY_COMPARE(rows("customerHolds", {"reference"}).size(), 2);
        QSignalSpy opened(&m_parts->navigator, &feed::Navigator::paymentRequested);
        for (const char* name : {"accountHistoryTable", "customerHolds"}) {
            auto* table = m_place->findChild<widgets::DataTable*>(name);
            const QStringList references = rows(name, {"reference"});
            for (int row = 0; row < references.size(); ++row) {
                opened.clear();
                emit table->rowActivated(table->model()->index(row, 0));
                QCOMPARE(opened.size(), references[row].isEmpty() ? 0 : 1);
                if (opened.isEmpty()) continue;
                QCOMPARE(opened[0][0].toString(), QString("desk"));
                QCOMPARE(opened[0][1].value<base::Xid>(), m_xids[references[row].toStdString()]);
            }
        }
    }

    void one_button_freezes_and_unfreezes() {
        show(bankB, velo);
        auto* button = m_place->findChild<QPushButton*>("account.freeze");
        for (const bool freeze : {true, false}) {
            QTRY_COMPARE(button->text(), QString(freeze ? "Freeze..." : "Unfreeze..."));
            QTest::mouseClick(button, Qt::LeftButton);
            const QPointer dialog = m_place->findChild<widgets::DialogFrame*>("freezeAccountDialog");
            QVERIFY(dialog && !dialog->actButton()->isEnabled());
            const auto gives_reason = [](const QLabel* label) { return label->text().contains("court order 17"); };
            QTRY_COMPARE(std::ranges::any_of(dialog->findChildren<QLabel*>(), gives_reason), !freeze);
            dialog->findChild<QLineEdit*>("account.reason")->setText("court order 17");
            QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
            QTRY_VERIFY(!dialog);
            QCOMPARE(m_cluster.client().history(velo)->account.state, freeze ? events::AccountState::frozen : events::AccountState::open);
            QCOMPARE(m_cluster.client().history(mara)->account.state, events::AccountState::open);
        }
        show(bankA, "A/reserved");
        QVERIFY(button->isVisible() && !button->isEnabled());
    }

  private:
    tests::LiveCluster m_cluster;
    std::unique_ptr<shell::Parts> m_parts;
    std::unique_ptr<money::MoneyPlace> m_place;
    std::map<std::string, base::Xid> m_xids;  // by key
};

INDOUBT_TEST(MoneyAccountPageTest);
#include "money_account_page_test.moc"
