// SPDX-License-Identifier: GPL-3.0-or-later
// Payments, accounts and events as spreadsheet rows: one value per cell, complete ids and no formulas.
#include "view/export/csv_tables.h"

#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;

namespace {

std::int64_t csv_test_zone(std::int64_t) { return -(3 * 3600 + 30 * 60); }

QString cell_of(const view::CsvCells& heads, const view::CsvCells& cells, const char* head) {
    const auto at = std::find(heads.begin(), heads.end(), base::CsvCell(head));
    return at == heads.end() ? QStringLiteral("no such head")
                             : QString::fromStdString(cells.at(static_cast<std::size_t>(at - heads.begin())).text);
}

}  // namespace

class CsvTablesTest : public QObject {
    Q_OBJECT
  private slots:
    void a_time_names_its_offset() {
        constexpr std::int64_t at = 1'795'162'530'123'456'789;  // 2026-11-20T08:15:30Z
        QCOMPARE(view::iso_time(at, nullptr), std::string("2026-11-20T08:15:30.123+00:00"));
        QCOMPARE(view::iso_time(at, csv_test_zone), std::string("2026-11-20T04:45:30.123-03:30"));
        QCOMPARE(view::iso_time(0, csv_test_zone), std::string());
    }

    void a_formula_stays_text_and_a_number_a_number() {
        for (const char* formula : {"=1+1", "=1", "+1+cmd", "-2+3", "-1|x", "@SUM(A1)", "\uff1d1+1", "'=1", "-120.00 EUR", "+49 30 123456"})
            QCOMPARE(base::CsvStyle().row({formula}), "'" + std::string(formula));
        for (const char* safe : {"-120.00", "+5", "-", "'t Hoen", "a=1"}) QCOMPARE(base::CsvStyle().row({safe}), std::string(safe));
    }

    void a_payment_has_its_day_amount_and_currency_in_cells_of_their_own() {
        tests::Script script;
        script.commit(script.xid(7), script.payment("=SUM(A1)", 123456));
        view::View view;
        for (const auto& event : script.log) view.fold(event);
        const auto payment = view.find(script.xid(7));
        QVERIFY(payment);
        const auto heads = view::payment_heads(), cells = view::payment_cells(*payment, {});
        QCOMPARE(cells.size(), heads.size());
        QCOMPARE(cell_of(heads, cells, "date"), QStringLiteral("2023-11-14"));
        QVERIFY(cell_of(heads, cells, "started").startsWith(QStringLiteral("2023-11-14T22:13:20.")));
        QCOMPARE(cell_of(heads, cells, "amount"), QStringLiteral("1234.56"));
        QCOMPARE(cell_of(heads, cells, "currency"), QStringLiteral("EUR"));
        QCOMPARE(cell_of(heads, cells, "state"), QStringLiteral("committed"));
        QCOMPARE(cell_of(heads, cells, "xid"), QString::fromStdString(script.xid(7).text()));
        QVERIFY(base::CsvStyle().row(cells).find(",'=SUM(A1),") != std::string::npos);
        const std::string account = payment->payment->debtor.account;
        QCOMPARE(cell_of(heads, cells, "debtor_account"), QString::fromStdString(account));
        view::CsvLook masked;
        masked.masked = true;
        QCOMPARE(cell_of(heads, view::payment_cells(*payment, masked), "debtor_account"),
                 QString::fromStdString(events::mask_account(account)));
    }

    void accounts_and_events_fill_every_column() {
        tests::Script script;
        script.commit(script.xid(7), script.payment("INV-7", 12000));
        view::View view;
        for (const auto& event : script.log) view.fold(event);
        int accounts = 0;
        view.visit_accounts({}, {}, [&](const view::AccountRow& row) {
            const auto cells = view::account_cells(row, {});
            accounts +=
                cells.size() == view::account_heads().size() && cell_of(view::account_heads(), cells, "currency") == QStringLiteral("EUR");
            return true;
        });
        QCOMPARE(accounts, 3);
        const auto payment = view.find(script.xid(7));
        for (const auto& event : script.log) {
            const auto cells = view::event_cells(event, event.xid.empty() ? nullptr : payment->payment, {});
            QCOMPARE(cells.size(), view::event_heads().size());
            QCOMPARE(cell_of(view::event_heads(), cells, "amount"), event.xid.empty() ? QString() : QStringLiteral("120.00"));
        }
    }
};

INDOUBT_TEST(CsvTablesTest);
#include "csv_tables_test.moc"
