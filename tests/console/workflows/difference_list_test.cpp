// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// A branch that was forced against the decision is listed on the Desk after a reconciliation, until an operator resolves it.
#include <QAbstractButton>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>

#include "client/api/statement_calls.h"
#include "console/support/story_support.h"
#include "events/likeness.h"
#include "payments/statements/compare.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class DifferenceListTest : public QObject {
    Q_OBJECT
  private slots:
    void a_forced_branch_is_listed_until_it_is_resolved() {
        constexpr int patience_ms = 40'000;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        auto& cluster = console.client();
        const auto payment = tests::story_payment("INV-FORCED", 1200);
        const events::Leg& debit = payment.legs.front();
        const auto coordinator = base::NodeId::of("T");
        QVERIFY(cluster.add_fault("crash after force COMMIT at T", "chen").ok());
        const base::Xid xid = cluster.submit(payment, std::nullopt, client::Wait::none).value().xid;
        QTRY_VERIFY_WITH_TIMEOUT(cluster.info()->nodes.front().state != "up", patience_ms);
        QVERIFY(cluster.order({xid, client::Action::force_rollback, debit.node, "chen", "test", "", "force"}).ok());
        QVERIFY(cluster.node(coordinator, client::NodeAction::restart, "chen").ok());
        QTRY_VERIFY_WITH_TIMEOUT(cluster.show(xid).value()->damage, patience_ms);

        const auto calls = cluster.statement_calls();
        const std::string day = events::date_text(events::day_of_ns(cluster.clock()->now_hlc));
        const auto ledger = calls.statement({debit.account, "", day, day});
        QVERIFY(ledger.ok());
        statements::Statement bank{
            .id = "S-1", .first_day = day, .last_day = day, .opening_minor = ledger->opening_minor, .entries = ledger->entries};
        bank.entries.push_back({.day = day, .minor = debit.signed_minor(), .xid = xid, .reference = "INV-FORCED", .party_account = "4711"});
        bank.entries.insert(bank.entries.end(), 2, {.day = day, .minor = -30, .reference = "<b>fee</b>"});
        QVERIFY(calls.record(statements::compare(bank, *ledger, {}).findings, "chen").ok());

        console.context().navigator->run(QStringLiteral("desk.differences"));
        QTRY_COMPARE_WITH_TIMEOUT(console.rows("differenceTable").size(), 3, patience_ms);
        QVERIFY(console.rows("differenceTable").first().contains("INV-FORCED"));
        QTRY_VERIFY(console.find<QLabel>("differenceSummary")->text().contains("forced against the decision"));
        QVERIFY(console.find<QLabel>("differenceSummary")->text().contains("Counterparty account: "));
        for (const auto& [button, left] : {std::pair("differences.resolve", 2), std::pair("differences.resolveAll", 0)}) {
            QVERIFY(console.press(button));
            QDialog* dialog = nullptr;
            QTRY_VERIFY((dialog = console.find<QDialog>("differenceDialog")));
            QVERIFY(!console.find<QAbstractButton>("dialog.act")->isEnabled());
            QTest::keyClicks(dialog->findChildren<QLineEdit*>().first(), "asked the bank");
            QVERIFY(console.press("dialog.act"));
            QTRY_COMPARE_WITH_TIMEOUT(console.rows("differenceTable").size(), left, patience_ms);
        }
        const auto all = calls.differences({.closed = true});
        QCOMPARE(all->rows.size(), std::size_t{3});
        for (const auto& row : all->rows) QVERIFY(row.reason == "asked the bank" && row.closed_by == console.context().session->actor());
    }
};

INDOUBT_TEST(DifferenceListTest);
#include "difference_list_test.moc"
