// SPDX-License-Identifier: GPL-3.0-or-later
// Accounts, sums and holds over a live cluster.
#include <QAbstractItemModelTester>

#include "console/feed/feed_support.h"
#include "places/money/accounts_model.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;
using console::money::AccountsModel;

class MoneyAccountsTest : public QObject {
    Q_OBJECT
    QString cell(int row, int column) const { return m_model->data(m_model->index(row, column), Qt::DisplayRole).toString(); }
    int rowOf(const QString& holder) const {
        for (int row = 0; row < m_model->rowCount(); ++row)
            if (cell(row, AccountsModel::Holder) == holder) return row;
        return -1;
    }
  private slots:
    void initTestCase() {
        QVERIFY(m_fed.start());
        m_model = std::make_unique<AccountsModel>(m_fed.context(), nullptr);
        m_tester = std::make_unique<QAbstractItemModelTester>(m_model.get(), QAbstractItemModelTester::FailureReportingMode::Fatal);
        m_model->refresh();
        QTRY_COMPARE(m_model->rowCount(), 5);
    }
    void cleanupTestCase() {
        m_tester.reset();
        m_model.reset();
    }

    void a_payment_moves_money_and_the_sums_still_agree() {
        QVERIFY(m_fed.untilKnown(m_fed.pay("M-1", 12000)));
        QTRY_COMPARE(cell(rowOf(QStringLiteral("Mara Lindholm")), AccountsModel::Posted), QStringLiteral("2,360.00 EUR"));
        QCOMPARE(cell(rowOf(QStringLiteral("Sakura Import")), AccountsModel::Posted), QStringLiteral("1,250,000 JPY"));
        QCOMPARE(cell(rowOf(QStringLiteral("Al Noor")), AccountsModel::Posted), QStringLiteral("812.450 KWD"));
        const auto scan = console::money::scanAccounts(m_fed.feed().view(), {}, false);
        QCOMPARE(scan.sums.accounts, std::size_t(5));
        for (const auto& [currency, off] : scan.sums.off) QVERIFY2(off == 0, currency.code().c_str());
    }

    void money_in_doubt_is_on_hold_and_not_available() {
        auto& client = m_fed.cluster().client();
        QVERIFY(client.add_fault("crash after force COMMIT at T", "test").ok());
        (void)client.submit(tests::story_payment("M-2", 5000, 10), std::nullopt, client::Wait::none);
        QTRY_COMPARE_WITH_TIMEOUT(cell(rowOf(QStringLiteral("Mara Lindholm")), AccountsModel::Held), QStringLiteral("50.00 EUR"), 8000);
        QCOMPARE(cell(rowOf(QStringLiteral("Mara Lindholm")), AccountsModel::Available), QStringLiteral("2,310.00 EUR"));
        QVERIFY(client.node(base::NodeId::of("T"), client::NodeAction::restart, "test").ok());
        QTRY_COMPARE_WITH_TIMEOUT(cell(rowOf(QStringLiteral("Mara Lindholm")), AccountsModel::Held), QStringLiteral("0.00 EUR"), 8000);
    }

    void filter_finds_by_holder_tail_of_the_account_and_what_is_held() {
        const auto& view = m_fed.feed().view();
        QCOMPARE(console::money::scanAccounts(view, QStringLiteral("mara"), false).keys.size(), std::size_t(1));
        QCOMPARE(console::money::scanAccounts(view, QStringLiteral("471108"), false).keys.size(), std::size_t(1));
        QCOMPARE(console::money::scanAccounts(view, QStringLiteral("IBAN DE37 9000-0001"), false).keys.size(), std::size_t(1));
        QCOMPARE(console::money::scanAccounts(view, QStringLiteral("B jpy"), false).keys.size(), std::size_t(1));
        QCOMPARE(console::money::scanAccounts(view, QStringLiteral("held"), false).keys.size(), std::size_t(0));
        // Masked, the middle of a number finds nothing: it is not on screen either.
        QCOMPARE(console::money::scanAccounts(view, QStringLiteral("9000000100"), true).keys.size(), std::size_t(0));
    }

    void accounts_stand_in_the_order_of_a_column() {
        const auto holders = [&] {
            QStringList all;
            for (int row = 0; row < m_model->rowCount(); ++row) all << cell(row, AccountsModel::Holder);
            return all;
        };
        const QStringList before = holders();
        m_model->setSort(console::widgets::ColumnSort{AccountsModel::Holder, false});
        QTRY_VERIFY(holders() != before);
        const QStringList up = holders();
        QVERIFY(std::is_sorted(up.begin(), up.end(), [](const QString& a, const QString& b) { return a.toLower() < b.toLower(); }));
        QVERIFY(m_model->headerData(AccountsModel::Holder, Qt::Horizontal, Qt::DisplayRole).toString().endsWith(QStringLiteral(" ↑")));
        m_model->setSort(console::widgets::ColumnSort{AccountsModel::Posted, true});
        QTRY_COMPARE(holders().at(1), QStringLiteral("Sakura Import"));  // each currency for itself, KWD before JPY and EUR
        QCOMPARE(holders().front(), QStringLiteral("Al Noor"));
        m_model->setSort({});
        QTRY_COMPARE(holders(), before);
    }

    void under_the_hand_an_order_that_has_changed_waits_and_the_list_knows() {
        m_model->setSort(console::widgets::ColumnSort{AccountsModel::Posted, true});
        QTRY_COMPARE(cell(2, AccountsModel::Holder), QStringLiteral("Mara Lindholm"));  // behind KWD and JPY: she has the most euros
        m_model->setHeld(true);
        QVERIFY(!m_model->standsStill());
        QVERIFY(m_fed.untilKnown(m_fed.pay("M-4", 150000)));
        QTRY_VERIFY((m_model->refresh(), m_model->standsStill()));
        QCOMPARE(cell(2, AccountsModel::Holder), QStringLiteral("Mara Lindholm"));
        m_model->setHeld(false);
        QVERIFY(!m_model->standsStill());
        QCOMPARE(cell(3, AccountsModel::Holder), QStringLiteral("Mara Lindholm"));
        m_model->setSort({});
    }

    void an_account_whose_opening_is_lost_says_so_and_its_currency_is_not_judged() {
        tests::Script script;
        events::Record lost;
        lost.kind = events::RecordKind::lost;
        lost.accounts = {{"DE40900000010000990001", "Tom", base::Currency::of("EUR"), 0, -1}};
        script.append(script.A, lost);
        script.sync(script.A);
        const view::View view = tests::fold(script.log);
        const auto scan = console::money::scanAccounts(view, QStringLiteral("Tom"), false);
        QCOMPARE(scan.keys.size(), std::size_t{1});
        QCOMPARE(scan.sums.unopened.at(base::Currency::of("EUR")), std::size_t{1});
        QCOMPARE(console::money::holderText(*view.account(script.A, "DE40900000010000990001")), QStringLiteral("Tom (opening record lost)"));
    }

    void damage_is_no_agreement_for_a_console_that_comes_later_either() {
        auto& client = m_fed.cluster().client();
        QVERIFY(client.add_fault("crash before force COMMIT at T", "test").ok());
        (void)client.submit(tests::story_payment("M-3", 5000, 10), std::nullopt, client::Wait::none);
        QTRY_COMPARE_WITH_TIMEOUT(cell(rowOf(QStringLiteral("Mara Lindholm")), AccountsModel::Held), QStringLiteral("50.00 EUR"), 8000);
        client::OrderRequest force;
        for (const auto& xid : m_fed.feed().view().open_transactions()) force.xid = xid;
        force.action = client::Action::force_commit;
        force.branch = base::NodeId::of("B");
        force.actor = "test";
        force.reason = "T is lost";
        force.idempotency_key = "M-3 forced";
        QTRY_VERIFY_WITH_TIMEOUT(client.order(force).ok(), 8000);
        QVERIFY(client.node(base::NodeId::of("T"), client::NodeAction::restart, "test").ok());
        const auto off = [](const AccountsModel& model) { return base::saturated(model.sums().off.at(base::Currency::of("EUR"))); };
        const auto refreshed = [&] { return m_model->refresh(), off(*m_model); };  // as the place does, second by second
        QTRY_COMPARE_WITH_TIMEOUT(refreshed(), std::int64_t{4990}, 8000);
        AccountsModel late(m_fed.context(), nullptr);
        late.refresh();
        QTRY_COMPARE(late.rowCount(), 5);
        QCOMPARE(off(late), std::int64_t{4990});
    }

  private:
    tests::FedCluster m_fed;
    std::unique_ptr<AccountsModel> m_model;
    std::unique_ptr<QAbstractItemModelTester> m_tester;
};

INDOUBT_TEST(MoneyAccountsTest);
#include "money_accounts_test.moc"
