// SPDX-License-Identifier: GPL-3.0-or-later
// The settings of the selected account. Each change needs a dialog.
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPointer>

#include "console/feed/feed_support.h"
#include "places/money/money_place.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/segmented_control.h"

using namespace indoubt;
using namespace indoubt::console;

class MoneySettingsTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { QVERIFY(m_fed.start()); }

    void one_debit_at_a_time_is_switched_for_the_chosen_account_alone() {
        money::MoneyPlace place(m_fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        auto* change = place.findChild<QPushButton*>(QStringLiteral("account.change"));
        QVERIFY2(!change->isVisible(), "no account is chosen");
        const view::AccountRow mara = of("Mara Lindholm");
        m_fed.selection().selectAccount(mara.node, QString::fromStdString(mara.account));
        QVERIFY2(!place.findChild<QCheckBox*>(QStringLiteral("alone")), "no single click changes an account");
        QCOMPARE(place.findChild<QPushButton*>(QStringLiteral("account.close"))->text(), QStringLiteral("Close account..."));
        const auto* settings = place.findChild<widgets::ElidedLabel*>(QStringLiteral("account.settings"));
        for (const bool on : {true, false}) {
            QTest::mouseClick(change, Qt::LeftButton);
            const QPointer<widgets::DialogFrame> dialog = place.findChild<widgets::DialogFrame*>(QStringLiteral("changeAccountDialog"));
            auto* box = dialog->findChild<QCheckBox*>(QStringLiteral("alone"));
            QCOMPARE(box->isChecked(), !on);
            box->click();
            dialog->findChild<QLineEdit*>(QStringLiteral("account.reason"))->setText(QStringLiteral("audit"));
            const QSignalSpy acted(dialog.data(), &widgets::DialogFrame::acted);
            QTest::keyClick(dialog->actButton(), Qt::Key_Return);
            QVERIFY(acted.isEmpty());
            QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
            QTRY_VERIFY(!dialog);
            QTRY_COMPARE(of("Mara Lindholm").alone, on);
            QTRY_COMPARE(settings->text().contains(QStringLiteral("one debit at a time")), on);
            QVERIFY(!of("Velo Atelier").alone);
        }
    }

    void a_wallet_is_opened_where_the_accounts_are() {
        money::MoneyPlace place(m_fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        const auto open = [&](const char* number) -> QPointer<widgets::DialogFrame> {
            QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("accounts.open")), Qt::LeftButton);
            QPointer<widgets::DialogFrame> dialog = place.window()->findChild<widgets::DialogFrame*>(QStringLiteral("openAccountDialog"));
            const auto type = [&](const char* field, const char* text) {
                dialog->findChild<QLineEdit*>(QLatin1String(field))->setText(QLatin1String(text));
            };
            type("open.number", number);
            type("open.holder", "Noor");
            type("open.ceiling", "1000.00");
            dialog->findChild<widgets::SegmentedControl*>(QStringLiteral("open.kind"))->setCurrentIndex(1);
            QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
            return dialog;
        };
        const auto first = open("W-1");
        QTRY_VERIFY_WITH_TIMEOUT(!first, 10'000);
        const auto row = [&] { return m_fed.feed().newest().account(base::NodeId::of("A"), "W-1"); };
        QTRY_VERIFY(row().has_value());
        QCOMPARE(row()->kind, events::AccountKind::wallet);
        QCOMPARE(row()->ceiling_minor, std::int64_t{100'000});
        const auto second = open("W-1");  // a duplicate would misdirect money meant for the first
        // The answer either closes the dialog or gives its button the reason for the rejection.
        QTRY_VERIFY_WITH_TIMEOUT(!second || !second->actButton()->accessibleDescription().isEmpty(), 10'000);
        QVERIFY(second);
        QVERIFY(!second->actButton()->isEnabled());
        delete second;
    }

    void a_frozen_account_shows_the_effect_and_then_who_froze_it() {
        money::MoneyPlace place(m_fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        const view::AccountRow mara = of("Mara Lindholm");
        m_fed.selection().selectAccount(mara.node, QString::fromStdString(mara.account));
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("account.change")), Qt::LeftButton);
        QPointer<widgets::DialogFrame> dialog = place.window()->findChild<widgets::DialogFrame*>(QStringLiteral("changeAccountDialog"));
        QVERIFY(dialog && !dialog->actButton()->isEnabled());
        dialog->findChild<widgets::SegmentedControl*>(QStringLiteral("account.state"))->setCurrentIndex(2);
        QVERIFY(dialog->findChild<QLabel*>(QStringLiteral("account.consequence"))
                    ->text()
                    .contains(QStringLiteral("The account can neither send nor receive payments.")));
        QVERIFY2(!dialog->actButton()->isEnabled(), "a reason is wanted");
        dialog->findChild<QLineEdit*>(QStringLiteral("account.reason"))->setText(QStringLiteral("court order 17"));
        dialog->findChild<QLineEdit*>(QStringLiteral("account.credit"))->setText(QStringLiteral("500"));
        dialog->findChild<QLineEdit*>(QStringLiteral("account.paymentLimit"))->setText(QStringLiteral("9000"));
        QVERIFY(dialog->actButton()->isEnabled());
        emit dialog->acted();
        QTRY_VERIFY_WITH_TIMEOUT(!dialog, 5000);
        QTRY_COMPARE(of("Mara Lindholm").state, events::AccountState::frozen);
        QCOMPARE(of("Mara Lindholm").floor_minor, std::int64_t{-50'000});
        QCOMPARE(of("Mara Lindholm").limit_minor, std::int64_t{900'000});
        QTRY_VERIFY(
            place.findChild<widgets::ElidedLabel*>(QStringLiteral("account.settings"))->text().startsWith(QStringLiteral("frozen")));
        auto* history = place.findChild<widgets::DataTable*>(QStringLiteral("accountHistoryTable"))->model();
        const auto reported = [&] {
            for (int row = 0; row < history->rowCount(); ++row)
                if (history->index(row, 1).data().toString().contains(QStringLiteral("court order 17"))) return true;
            return false;
        };
        QTRY_VERIFY_WITH_TIMEOUT(reported(), 10'000);
    }

    void closing_an_account_transfers_its_balance_to_the_chosen_one() {
        money::MoneyPlace place(m_fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        const view::AccountRow velo = of("Velo Atelier");
        m_fed.selection().selectAccount(velo.node, QString::fromStdString(velo.account));
        QTest::mouseClick(place.findChild<QPushButton*>(QStringLiteral("account.close")), Qt::LeftButton);
        QPointer<widgets::DialogFrame> dialog = place.window()->findChild<widgets::DialogFrame*>(QStringLiteral("closeAccountDialog"));
        QVERIFY(dialog);
        dialog->findChild<QLineEdit*>(QStringLiteral("account.reason"))->setText(QStringLiteral("moved"));
        QVERIFY2(!dialog->actButton()->isEnabled(), "nobody gets the money yet");
        auto* to = dialog->findChild<QComboBox*>(QStringLiteral("account.to"));
        QVERIFY2(to->findText(QStringLiteral("Mara Lindholm"), Qt::MatchContains) < 0, "a frozen account takes nothing");
        to->setCurrentIndex(1);
        QTRY_VERIFY(dialog->actButton()->isEnabled());
        emit dialog->acted();
        QTRY_VERIFY_WITH_TIMEOUT(!dialog, 10'000);
        QTRY_COMPARE(of("Velo Atelier").state, events::AccountState::closed);
        QCOMPARE(of("Velo Atelier").posted_minor, std::int64_t{0});
        QTRY_VERIFY(!place.findChild<QPushButton*>(QStringLiteral("account.close"))->isEnabled());
    }

  private:
    view::AccountRow of(const std::string& holder) {
        const auto accounts = m_fed.feed().newest().accounts();
        return *std::find_if(accounts.begin(), accounts.end(), [&](const auto& row) { return row.holder == holder; });
    }
    tests::FedCluster m_fed;
};

INDOUBT_TEST(MoneySettingsTest);
#include "money_settings_test.moc"
