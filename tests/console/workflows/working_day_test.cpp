// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// A payments clerk and a treasurer whose bank runs short, each through the real window.
#include <QCheckBox>
#include <QDialog>
#include <QPushButton>
#include <QScrollBar>

#include "client/api/settlement_calls.h"
#include "client/api/type_calls.h"
#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "places/money/positions_page.h"
#include "places/timeline/party_line.h"
#include "places/timeline/timeline_canvas.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::tests {

class WorkingDayTest : public QObject {
    Q_OBJECT
    using Action = client::SettleAction;

    base::Xid paid(const char* reference, const char* type = "") {
        events::Payment payment = story_payment(reference, 12'000);
        payment.type = type;
        if (*type) payment.legs.clear();
        const auto reply = m_console->client().submit(payment, std::nullopt, client::Wait::applied);
        const bool over = reply && m_console->until(reply->xid, [](const view::Transaction& one) { return !one.open(); });
        return over && reply->outcome == events::Outcome::commit ? reply->xid : base::Xid();
    }
    bool ordered(Action action, const char* bank = "") {
        client::SettleOrder order;
        order.action = action;
        if (*bank) order.bank = base::NodeId::of(bank);
        return client::settle(m_console->client(), order).ok();
    }
    bool opens(const char* button, const char* dialog) {
        return m_console->press(button) &&
               QTest::qWaitFor([&] { return m_console->find<QDialog>(dialog) != nullptr; }, tests::wait_limit_ms);
    }
    bool acts(const char* dialog) {
        return m_console->press("dialog.act") && QTest::qWaitFor([&] { return !m_console->find<QDialog>(dialog); }, tests::wait_limit_ms);
    }
    QString legs() { return m_console->rows("legsPreview").join(u'\n'); }
    QString chain() {
        const auto* line = m_console->find<QWidget>("followUps");
        return line ? line->accessibleName() : QString();
    }
    QString state() { return m_console->text("positions.state"); }
    bool runsShort() {
        if (!ordered(Action::agent, "C") || paid("INV-1").empty() || !ordered(Action::close_window)) return false;
        m_console->context().navigator->run("money.positions");
        return QTest::qWaitFor([&] { return state().contains("Hafenbank is short of 120.00 EUR"); }, tests::wait_limit_ms);
    }

  private slots:
    void init() {
        m_console = std::make_unique<ConsoleUnderTest>(false);
        QVERIFY(m_console->untilLive());
    }
    void cleanup() { m_console.reset(); }

    void a_new_payment_shows_the_fee_of_its_type_before_it_is_made() {
        m_console->keys(Qt::Key_N, Qt::ControlModifier);
        QTRY_VERIFY(m_console->find<QComboBox>("newPayment.type") && m_console->find<QComboBox>("newPayment.type")->count() > 1);
        QVERIFY(m_console->choose("newPayment.type", "Withdraw") && m_console->choose("newPayment.from", "Mara") &&
                m_console->choose("newPayment.to", "Velo") && m_console->type("newPayment.amount", "50.00"));
        QTRY_COMPARE(legs(), QString("Mara Lindholm | debit | 50.00 EUR\n"
                                     "Hafenbank | fee | 0.50 EUR\n"
                                     "Velo Atelier | credit | 49.50 EUR"));
        QCOMPARE(m_console->text("newPayment.sum"), QString("Total fees: 0.50 EUR."));
        QVERIFY(!m_console->find<QAbstractButton>("newPayment.pay")->isEnabled());  // the reference is missing
    }

    void a_capture_at_the_desk_is_paid_as_it_was_shown() {
        const base::Xid authorised = paid("BIKE-7", "card-authorise");
        m_console->context().navigator->openPayment("desk", authorised);
        QVERIFY(opens("follow.card-capture", "followDialog"));
        QVERIFY(m_console->find<QAbstractButton>("follow.card-release")->text() != "Release...");  // that gives up a claim here
        QVERIFY(!m_console->find<QLineEdit>("follow.code"));                                       // nothing goes back
        QVERIFY(m_console->type("follow.amount", "80.00"));
        QTRY_VERIFY2(legs().contains("Mara Lindholm | credit | 40.00 EUR") && legs().endsWith("Velo Atelier | credit | 79.20 EUR"),
                     qPrintable(legs()));
        QCOMPARE(m_console->text("follow.fees"), QString("Total fees: 0.80 EUR."));
        const QStringList shown = m_console->rows("legsPreview");
        QVERIFY(acts("followDialog"));
        QTRY_VERIFY2(chain().contains("captured 80.00 EUR"), qPrintable(chain()));
        const auto& made = m_console->feed().newest().find(m_console->context().selection->xid())->payment->legs;
        QCOMPARE(made.size(), static_cast<std::size_t>(shown.size()));
        for (std::size_t i = 0; i < made.size(); ++i)
            QVERIFY(shown[static_cast<qsizetype>(i)].endsWith(QString::fromStdString(" " + base::text(made[i].amount))));
        QTRY_COMPARE(cutTexts(m_console->window()), QStringList());
    }

    void a_type_of_ones_own_that_continues_another_is_a_button() {
        const std::string line = "goodwill after transfer: debit payee amount; credit payer amount";
        QVERIFY(client::load_types(m_console->client(), line, {"ana", "shops asked for it", "types-1"}).ok());
        m_console->context().navigator->openPayment("desk", paid("INV-1"));
        QVERIFY(opens("follow.goodwill", "followDialog"));
        QCOMPARE(m_console->find<QAbstractButton>("follow.goodwill")->text(), QString("Goodwill..."));
        QVERIFY(m_console->type("follow.amount", "5.00"));
        QVERIFY(acts("followDialog"));
        QTRY_VERIFY2(chain().contains("goodwill 5.00 EUR"), qPrintable(chain()));
    }

    void a_return_says_why() {
        m_console->context().navigator->openPayment("desk", paid("INV-1"));
        QVERIFY(opens("follow.return", "followDialog"));
        QCOMPARE(m_console->find<QAbstractButton>("follow.return")->text(), QString("Return payment..."));
        const QSignalSpy returned(m_console->find<QAbstractButton>("dialog.act"), &QAbstractButton::clicked);
        QTest::keyClick(m_console->find<QAbstractButton>("dialog.act"), Qt::Key_Return);
        QVERIFY(returned.isEmpty());
        QVERIFY(m_console->type("follow.code", "AC4"));
        QVERIFY(!m_console->find<QAbstractButton>("dialog.act")->isEnabled());
        for (const char* meant : {"AC04, account closed", "closed"}) {  // as the list offers it, and as the hint does
            m_console->find<QLineEdit>("follow.code")->setText(meant);
            QVERIFY2(m_console->find<QAbstractButton>("dialog.act")->isEnabled(), meant);
        }
        if (auto* list = QApplication::activePopupWidget()) list->hide();
        QVERIFY(acts("followDialog"));
        QTRY_VERIFY2(chain().contains("returned 119.40 EUR (AC04)"), qPrintable(chain()));
        m_console->context().navigator->open("desk");
        const auto tabs = m_console->find<QWidget>("casePane")->findChildren<console::widgets::SegmentedControl*>();
        for (auto* one : tabs)
            if (one->label(3) == "References") one->setCurrentIndex(3);
        const auto references = [&] {
            QStringList all;
            for (const auto* table : m_console->find<QWidget>("casePane")->findChildren<QTableView*>())
                for (int row = 0; table->isVisible() && row < table->model()->rowCount(); ++row)
                    all << table->model()->index(row, 1).data().toString();
            return all;
        };
        QTRY_VERIFY(references().contains("AC04, account closed"));

        // The chain of one payment does not stay above the next.
        m_console->context().navigator->open("timeline");
        QTRY_VERIFY(!chain().isEmpty());
        const auto refused = m_console->client().submit(story_payment("INV-2", 900'000'000), std::nullopt, client::Wait::applied);
        QVERIFY(refused && refused->outcome == events::Outcome::abort);
        m_console->context().navigator->openPayment("desk", refused->xid);
        QTRY_COMPARE(chain(), QString());
    }

    void the_banks_own_accounts_stand_apart_from_those_of_customers() {
        const auto customers = static_cast<qsizetype>(m_console->feed().view().account_count());
        QVERIFY(ordered(Action::agent, "C"));
        m_console->context().navigator->open("money");
        using console::widgets::SegmentedControl;
        QTRY_VERIFY(m_console->find<SegmentedControl>("accounts.whose"));
        auto* whose = m_console->find<SegmentedControl>("accounts.whose");
        QTRY_COMPARE(whose->label(1),
                     QString("Banks %1").arg(static_cast<qsizetype>(m_console->feed().view().account_count()) - customers));
        QCOMPARE(m_console->rows("accountsTable").size(), customers);
        m_console->context().navigator->openFiltered("money", "A/clearing");
        QVERIFY(m_console->press("accounts.elsewhere"));
        QTRY_VERIFY2(m_console->rows("accountsTable").value(0).contains("A/clearing"),
                     qPrintable(m_console->rows("accountsTable").join(u'\n')));
        QCOMPARE(whose->label(0), QString("Customers 0"));

        m_console->context().navigator->openFiltered("money", "state:closed");
        const auto* other = whose->window()->findChild<QPushButton*>("accounts.elsewhere");
        QTRY_VERIFY(other->parentWidget()->isVisible() && !other->isVisible());
        QCOMPARE(other->parentWidget()->accessibleName(), QString("No account matches."));
    }

    void a_payment_between_banks_names_its_customers_accounts() {
        QVERIFY(ordered(Action::agent, "C"));
        const base::Xid xid = paid("INV-1");
        const view::View& view = m_console->feed().newest();
        const console::timeline::PartyLine line = console::timeline::partyLineOf(view, *view.find(xid));
        QCOMPARE(line.payer, QString("120.00 EUR debited at Hafenbank"));
        QCOMPARE(line.payee, QString("119.40 EUR credited at Banque du Lac"));
    }

    void the_locks_of_a_payment_show_the_amount_once() {
        QVERIFY(ordered(Action::agent, "C"));
        m_console->context().navigator->openPayment("desk", paid("INV-1"));
        const auto locks = [&] {
            QStringList all;
            for (const auto& span : m_console->find<console::timeline::TimelineCanvas>({})->scene().spans)
                if (span.kind == console::timeline::SceneSpan::Kind::Lock) all << span.text;
            all.sort();
            return all;
        };
        QTRY_COMPARE(locks(), QStringList({"0.60 EUR", "119.40 EUR", "120.00 EUR"}));
    }

    void positions_fit_the_smallest_window() {
        QVERIFY(runsShort());
        m_console->window().resize(1024, 640);
        QTRY_VERIFY(m_console->find<QTableView>("positionsTable")->width() < 700);
        QTRY_COMPARE(m_console->find<QTableView>("positionsTable")->horizontalScrollBar()->maximum(), 0);
        QCOMPARE(m_console->find<QWidget>("nettingPicture")->accessibleName(), QString("120.00 EUR remains to be paid."));
    }

    void a_currency_that_is_chosen_during_a_refresh_stays_chosen() {
        const events::AccountLine dollars{.account = "USD-1", .holder = "Ida", .currency = base::Currency::of("USD")};
        QVERIFY(m_console->client().open_accounts(base::NodeId::of("A"), {dollars}, "ana").ok());
        QVERIFY(runsShort());
        QTRY_VERIFY(m_console->find<QComboBox>("positions.currency"));
        auto* page = m_console->window().findChild<console::money::PositionsPage*>();
        page->activate();
        QVERIFY(m_console->choose("positions.currency", "USD"));
        QVERIFY(drain(*m_console->context().executor));
        QCOMPARE(m_console->find<QComboBox>("positions.currency")->currentText(), QString("USD"));
        QVERIFY(page->shown().standing && page->shown().standing->currency == dollars.currency);
    }

    void the_explanation_of_a_cap_does_not_shrink_its_field() {
        QVERIFY(runsShort() && opens("positions.cap", "settlementCap") && m_console->type("settlementAmount", "0"));
        QCoreApplication::processEvents();
        const auto* field = m_console->find<QLineEdit>("settlementAmount");
        QVERIFY(field->height() >= field->sizeHint().height());
    }

    void a_bank_that_is_short_is_stopped_and_pays_with_money_and_credit() {
        QVERIFY(runsShort());
        QVERIFY2(m_console->find<QWidget>("positionSteps")->accessibleDescription() == "A: peak debt 120.00 EUR",
                 qPrintable(m_console->find<QWidget>("positionSteps")->accessibleDescription()));
        QVERIFY(opens("positions.cap", "settlementCap") && m_console->type("settlementAmount", "0") && acts("settlementCap"));
        QTRY_VERIFY(m_console->text("positions.bank").contains("Hafenbank has the minimum cap"));
        QVERIFY(paid("INV-2").empty());
        QVERIFY(opens("positions.fund", "settlementFund") && m_console->type("settlementAmount", "20,50") && acts("settlementFund"));
        QTRY_VERIFY2(state().contains("is short of 99.50 EUR"), qPrintable(state()));
        QTRY_COMPARE(cutTexts(m_console->window()), QStringList());
        QVERIFY(opens("positions.credit", "settlementCredit") && m_console->type("settlementReason", "bonds") && acts("settlementCredit"));
        QTRY_VERIFY2(state().contains("every bank can pay"), qPrintable(state()));
        QVERIFY(opens("positions.settle", "settlementRun") && acts("settlementRun"));
        QTRY_COMPARE(state(), QString("Everything is settled."));
    }

    void the_guarantee_fund_pays_for_it_and_is_repaid() {
        QVERIFY(runsShort());
        QVERIFY(opens("positions.guarantee", "settlementGuarantee") && m_console->type("settlementAmount", "500") &&
                acts("settlementGuarantee"));
        QTRY_VERIFY2(state().contains("fund holds 500.00 EUR"), qPrintable(state()));
        QVERIFY(opens("positions.settle", "settlementRun"));
        m_console->find<QCheckBox>("settlementCover")->click();
        QVERIFY(acts("settlementRun"));
        QTRY_COMPARE(state(),
                     QString("Everything is settled. Hafenbank owes the guarantee fund 120.00 EUR. The guarantee fund holds 380.00 EUR."));
        QVERIFY(opens("positions.fund", "settlementFund") && m_console->type("settlementAmount", "200") && acts("settlementFund"));
        QTRY_VERIFY(m_console->text("positions.bank").contains("has a balance of 200.00 EUR"));
        QVERIFY(opens("positions.repay", "settlementRepay") && acts("settlementRepay"));
        QTRY_COMPARE(state(), QString("Everything is settled. The guarantee fund holds 500.00 EUR."));
    }

  private:
    std::unique_ptr<ConsoleUnderTest> m_console;
};

}  // namespace indoubt::tests

using indoubt::tests::WorkingDayTest;
INDOUBT_TEST(WorkingDayTest);
#include "working_day_test.moc"
