// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// What a clerk and a treasurer read and are offered is true of wallets, chains, frozen accounts and positions. Through the real window.
#include <QSplitter>

#include <QDialog>
#include <QLineEdit>

#include "client/api/settlement_calls.h"
#include "client/api/type_calls.h"
#include "client/report/payment.h"
#include "console/support/painted_text.h"
#include "console/support/story_support.h"
#include "feed/filter/row_language.h"
#include "feed/text/customer_words.h"
#include "shell/palette.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

namespace indoubt::tests {

class WorkingWordsTest : public QObject {
    Q_OBJECT
    static constexpr auto bankA = base::NodeId::of("A");

    base::Xid made(const events::Payment& payment) {
        const auto reply = m_console->client().submit(payment, std::nullopt, client::Wait::applied);
        const bool over = reply && m_console->until(reply->xid, [](const view::Transaction& one) { return !one.open(); });
        return over && reply->outcome == events::Outcome::commit ? reply->xid : base::Xid();
    }
    base::Xid paid(const char* reference, const char* type = "") {
        events::Payment payment = story_payment(reference, 12'000);
        payment.type = type;
        if (*type) payment.legs.clear();
        return made(payment);
    }
    base::Xid followed(const base::Xid& xid, const char* type, std::int64_t minor) {
        const auto chain = client::chain_of(m_console->client(), xid);
        events::Payment payment;
        payment.type = type;
        for (const auto& one : chain ? *chain : std::vector<client::ChainedPayment>()) {
            if (one.xid != xid) continue;
            payment.follows = one.payment->idempotency_key;
            payment.idempotency_key = one.next_key;
            payment.amount = {minor, one.payment->amount.currency};
        }
        return made(payment);
    }
    bool ordered(client::SettleAction action, const char* bank = "") {
        client::SettleOrder order;
        order.action = action;
        if (*bank) order.bank = base::NodeId::of(bank);
        return client::settle(m_console->client(), order).ok();
    }
    QString toCustomer(const base::Xid& xid) {
        const view::View& view = m_console->feed().newest();
        return console::feed::customerWords(view, *view.find(xid));
    }
    QString reported(const base::Xid& xid) {
        const auto report = report::of_payment(m_console->client(), xid, {});
        return report ? QString::fromStdString(report::plain_text(*report)) : QString();
    }
    QString chain() {
        const auto* line = m_console->find<QWidget>("followUps");
        return line ? line->accessibleName() : QString();
    }
    QString painted(const QString& name) {
        QStringList all;
        QWidget* part = m_console->find<QWidget>(name);
        for (const PaintedText& one : paintedTexts(*part->window()))
            if (one.by == part || part->isAncestorOf(one.by)) all << one.text;
        return all.join(QString());
    }
    bool newPayment() {
        m_console->keys(Qt::Key_N, Qt::ControlModifier);
        const auto types = [&] { return m_console->find<QComboBox>("newPayment.type"); };
        return QTest::qWaitFor([&] { return types() && types()->count() > 1; }, tests::wait_limit_ms);
    }
    QString chosen(const char* box) { return m_console->find<QComboBox>(box)->currentText(); }

  private slots:
    void init() {
        m_console = std::make_unique<ConsoleUnderTest>(false);
        QVERIFY(m_console->untilLive());
    }
    void cleanup() { m_console.reset(); }

    void a_withdrawal_comes_from_a_wallet_and_a_top_up_goes_to_one() {
        events::AccountLine first{"W-1", "First Wallet", base::Currency::of("EUR")};
        first.kind = events::AccountKind::wallet;
        first.ceiling_minor = 15'000;
        events::AccountLine second = first;
        second.account = "W-2";
        second.holder = "Second Wallet";
        QVERIFY(m_console->client().open_accounts(bankA, {first, second}, "ana").ok());
        QTRY_VERIFY(m_console->feed().newest().account(bankA, "W-2"));
        m_console->context().selection->selectAccount(bankA, "W-2");
        QVERIFY(newPayment() && m_console->choose("newPayment.type", "Top up"));
        QVERIFY(chosen("newPayment.from").contains("Mara") && chosen("newPayment.to").contains("Second Wallet"));
        QVERIFY(m_console->choose("newPayment.type", "Withdraw"));
        QVERIFY(chosen("newPayment.from").contains("Second Wallet") && chosen("newPayment.to").contains("Mara"));
        m_console->find<QComboBox>("newPayment.from")->setCurrentIndex(0);
        QVERIFY(m_console->text("newPayment.problem").startsWith("A withdrawal must come from a wallet"));
        QVERIFY(m_console->choose("newPayment.type", "Card authorisation"));
        QCOMPARE(m_console->find<QAbstractButton>("newPayment.pay")->text(), QString("Card authorisation"));
    }

    void only_an_authorisation_takes_an_expiry() {
        QVERIFY(newPayment());
        const auto* expires = m_console->find<QWidget>("newPayment")->findChild<QWidget*>("newPayment.expires");
        QVERIFY(m_console->choose("newPayment.type", "Deposit"));
        QVERIFY(expires && !expires->isVisible());
        QVERIFY(m_console->choose("newPayment.type", "Card authorisation"));
        QVERIFY(expires->isVisible());
        QVERIFY(m_console->type("newPayment.amount", "5") && m_console->type("newPayment.reference", "CARD-9"));
        QVERIFY(m_console->type("newPayment.expires", "soon"));
        QVERIFY(m_console->text("newPayment.problem").startsWith("Expires"));
        m_console->find<QLineEdit>("newPayment.expires")->setText("2d");
        QVERIFY(m_console->press("newPayment.pay"));
        QTRY_VERIFY(m_console->client().resolve_reference("CARD-9").ok());
        const auto made = m_console->client().show(m_console->client().resolve_reference("CARD-9").value());
        QVERIFY(made.ok());
        const std::int64_t hours = ((*made)->payment->expires_at_ns - (*made)->begun_hlc + 1'800'000'000'000) / 3'600'000'000'000;
        QCOMPARE(hours, std::int64_t{48});
    }

    void a_second_refund_begins_at_the_first() {
        const base::Xid captured = followed(paid("CARD-1", "card-authorise"), "card-capture", 8'000);
        m_console->context().navigator->openPayment("desk", followed(captured, "refund", 3'000));
        QTRY_VERIFY2(chain().endsWith("50.00 EUR refundable"), qPrintable(chain()));
        QCOMPARE(m_console->find<QAbstractButton>("follow.return")->text(), QString("Reverse this refund..."));
        QCOMPARE(m_console->find<QAbstractButton>("follow.refund")->text(), QString("Refund payment..."));
        QVERIFY(m_console->press("follow.refund"));
        QTRY_VERIFY(m_console->find<QDialog>("followDialog"));
        QVERIFY(m_console->type("follow.amount", "60"));
        QCOMPARE(m_console->find<QAbstractButton>("dialog.act")->accessibleDescription(),
                 QString("60.00 EUR exceeds the remaining amount of 50.00 EUR."));
        m_console->find<QDialog>("followDialog")->reject();

        QStringList named;
        for (const auto& command : m_console->context().commands->list())
            if (command.text.contains("refund", Qt::CaseInsensitive)) named << command.id;
        QCOMPARE(named, QStringList("timeline.continue.refund"));
        QVERIFY(m_console->context().commands->run("timeline.continue.card-capture"));
        QTRY_COMPARE(m_console->said(), QString("Capture is not available for this payment now."));
        QVERIFY(m_console->context().commands->run(named.first()));
        QTRY_VERIFY(m_console->find<QDialog>("followDialog"));
        QCOMPARE(m_console->rows("legsPreview"), QStringList({"Velo Atelier | debit | 50.00 EUR", "Mara Lindholm | credit | 50.00 EUR"}));
    }

    void the_customer_hears_what_happened_later() {
        const base::Xid transfer = paid("INV-1", "transfer"), card = paid("CARD-1", "card-authorise");
        QVERIFY(!followed(transfer, "return", 2'000).empty());
        QCOMPARE(toCustomer(transfer), QString("Your payment was successful. Of that, 20.00 EUR was returned."));
        QVERIFY(!followed(transfer, "return", 10'000).empty());
        QCOMPARE(toCustomer(transfer), QString("Your payment of 120.00 EUR was returned in full."));
        QVERIFY(reported(transfer).contains("Your payment of 120.00 EUR was returned in full."));

        QCOMPARE(toCustomer(card),
                 QString("Your card payment was authorised, and the amount is reserved. You will be charged when the merchant delivers. "
                         "The reservation lasts until the merchant charges or releases it."));
        const base::Xid part = followed(card, "card-capture-part", 5'000);
        QCOMPARE(toCustomer(card),
                 QString("The merchant has charged 50.00 EUR to your card. Of the authorised 120.00 EUR, 70.00 EUR is still reserved. "
                         "The reservation lasts until the merchant charges or releases it."));
        const base::Xid refund = followed(part, "refund", 3'000);
        QVERIFY(!refund.empty() && !followed(card, "card-capture", 3'000).empty());
        QCOMPARE(toCustomer(card), QString("The merchant has charged 80.00 EUR to your card. Of that, 30.00 EUR was returned. "
                                           "Of the authorised 120.00 EUR, 40.00 EUR is no longer reserved."));
        QVERIFY(!followed(refund, "return", 1'000).empty());
        QCOMPARE(toCustomer(refund), QString("An amount of 30.00 EUR was returned. Of that, 10.00 EUR was paid again."));
        QVERIFY(reported(card).contains("Of that, 20.00 EUR was returned."));
    }

    void payments_of_one_reference_say_their_types() {
        QVERIFY(!followed(paid("CARD-1", "card-authorise"), "card-capture", 8'000).empty());
        m_console->context().navigator->openFiltered("watch", "CARD-1");
        const auto listed = [&] { return m_console->rows("paymentsTable").join(u'\n'); };
        QTRY_VERIFY2(listed().contains("Capture: Mara") && listed().contains("Card authorisation: Mara"), qPrintable(listed()));
        console::shell::PaymentProvider search(m_console->context());
        QTRY_COMPARE(search.search("CARD-1").size(), 2);
        const auto found = search.search("CARD-1");
        QVERIFY(found.value(0).detail.startsWith("Capture ") && found.value(1).detail.startsWith("Card authorisation "));
    }

    void a_frozen_account_shows_it_wherever_it_stands() {
        client::AccountOrder order;
        order.account = story_payment("INV-1", 12'000).debtor.account;
        order.settings.state = events::AccountState::frozen;
        order.actor = "ana";
        order.reason = "court order seventeen";
        QVERIFY(m_console->client().set_account(order).ok());
        m_console->context().navigator->open("money");
        m_console->find<QSplitter>("moneyAccounts")->setSizes({860, 500});  // A wide list has the column "available".
        QTRY_VERIFY2(m_console->row("accountsTable", "A").contains("0.00 EUR | frozen"), qPrintable(m_console->row("accountsTable", "A")));
        QVERIFY(m_console->click("accountsTable", "A"));
        QTRY_VERIFY2(painted("accountHistoryTable").contains("court order seventeen"), qPrintable(painted("accountHistoryTable")));
        const auto* words = m_console->find<QWidget>("account.settings");
        QVERIFY(words->width() > words->parentWidget()->width() * 3 / 4);
        m_console->window().resize(1024, 640);
        QTRY_VERIFY(m_console->row("accountsTable", "A").contains("frozen, Mara"));
        QVERIFY(newPayment());
        QVERIFY(chosen("newPayment.from").endsWith("frozen"));
        QVERIFY(m_console->text("newPayment.problem").startsWith("The account of Mara Lindholm is marked \"frozen\""));
    }

    void positions_warn_before_the_window_closes_and_say_who_pays() {
        QVERIFY(ordered(client::SettleAction::agent, "C") && !paid("INV-1").empty());
        m_console->context().navigator->run("money.positions");
        const auto state = [&] { return m_console->text("positions.state"); };
        QTRY_VERIFY2(state().endsWith("If the window closed now, Hafenbank would be short of 120.00 EUR."), qPrintable(state()));
        QVERIFY(painted("positionsTable").contains("available"));
        QVERIFY(m_console->press("positions.cap"));
        QTRY_VERIFY(m_console->type("settlementAmount", "300"));
        QVERIFY(m_console->press("dialog.act"));
        QTRY_VERIFY(painted("positionsTable").contains("cap"));
        QVERIFY(ordered(client::SettleAction::close_window));
        QTRY_VERIFY(m_console->row("positionsTable", "A").contains("pays 120.00 EUR"));
        QVERIFY(m_console->row("positionsTable", "B").contains("receives 119.40 EUR"));
        QVERIFY(!state().contains("If the window closed"));
        const auto banks = [&] { return m_console->find<QTableView>("positionsTable")->model()->rowCount(); };
        QVERIFY(m_console->type("positionsFilter", "is:open -is:stuck amount>100"));
        QTRY_COMPARE(banks(), 1);
        QVERIFY(m_console->row("positionsTable", "B").contains("receives 119.40 EUR"));
        auto* field = m_console->find<console::widgets::FilterField>("positionsFilter");
        field->setText("is:open age>3s");
        QVERIFY(field->verdict().message.contains("the fields are node, party, currency") && field->verdict().errorFrom == 8);
        QVERIFY(!console::feed::accountsLanguage()->check("node:B age>3s").ok && console::feed::accountsLanguage()->check("held 1200").ok);
        field->clear();
        QTRY_COMPARE(banks(), 3);
        m_console->window().resize(1024, 640);
        QTRY_VERIFY(m_console->find<QTableView>("positionsTable")->width() < 700);
        QVERIFY(painted("positionsTable").contains("available"));
    }

  private:
    std::unique_ptr<ConsoleUnderTest> m_console;
};

}  // namespace indoubt::tests

using indoubt::tests::WorkingWordsTest;
INDOUBT_TEST(WorkingWordsTest);
#include "working_words_test.moc"
