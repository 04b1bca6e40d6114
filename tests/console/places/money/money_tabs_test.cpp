// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// The tabs of Money against a cluster in this process, at 1280 x 720.
#include <QMenu>
#include <QScrollArea>
#include <QScrollBar>
#include <QTabBar>

#include "client/api/operator_client.h"
#include "console/places/imports/pay_files.h"
#include "console/support/barriers.h"
#include "console/support/desktop.h"
#include "places/money/money_place.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/dialog_frame.h"

using namespace indoubt;

class MoneyTabsTest : public QObject {
    Q_OBJECT

    bool run(const char* command) { return m_console->context().commands->run(command); }
    int tab() { return m_console->find<QTabBar>("moneyPages")->currentIndex(); }
    std::int64_t balance() { return m_console->client().history(tests::maras_account).value().account.posted_minor; }
    bool scrolls() {
        QCoreApplication::processEvents();
        for (QWidget* above = m_console->window().places(); above; above = above->parentWidget())
            if (const auto* area = qobject_cast<QScrollArea*>(above))
                return area->verticalScrollBar()->maximum() > 0 || area->horizontalScrollBar()->maximum() > 0;
        return false;
    }
    bool previewLoan(const char* amount, const char* rate) {
        if (!m_console->find<QWidget>("openLoan") && !(m_console->press("loans.open") && tests::appears(*m_console, "openLoan")))
            return false;
        return m_console->type("openLoan.name", "CAR-7") && m_console->type("openLoan.account", tests::maras_account) &&
               m_console->type("openLoan.amount", amount) && m_console->type("openLoan.rate", rate) &&
               m_console->type("openLoan.months", "3") && m_console->press("dialog.act");
    }
    bool dialogSays(const char* text) {
        return std::ranges::any_of(m_console->find<QWidget>("openLoan")->findChildren<QLabel*>(),
                                   [text](const QLabel* label) { return label->isVisible() && label->text().contains(text); });
    }

    std::unique_ptr<tests::ConsoleUnderTest> m_console;

  private slots:
    void init() {
        m_console = std::make_unique<tests::ConsoleUnderTest>(false, console::theme::ThemeChoice::Light, QSize(1280, 720));
        QVERIFY(m_console->untilLive());
    }
    void cleanup() { m_console.reset(); }

    void every_command_opens_its_tab_and_the_place_does_not_scroll() {
        for (const QSize size : {QSize(1280, 720), QSize(1024, 640)}) {
            m_console->window().resize(size);
            int index = 0;
            for (const char* command : {"money.customer", "payment.file.show", "money.parked", "money.loans", "money.instruments",
                                        "money.positions", "books.trial", "money.risk"}) {
                QVERIFY2(run(command), command);
                QCOMPARE(tab(), index++);
                m_console->shoot(QString("money-%1-%2").arg(size.width()).arg(command));
                QVERIFY2(!scrolls(), command);
            }
        }
    }

    void the_dialogs_of_securities_and_books_fit_the_screen() {
        for (const auto& [page, button] : {std::pair{"money.instruments", "instruments.add"},
                                           {"money.instruments", "trade.settle"},
                                           {"money.instruments", "trade.import"},
                                           {"money.instruments", "margin.run"},
                                           {"books.trial", "statement.export"},
                                           {"books.trial", "statement.reconcile"},
                                           {"books.trial", "books.journal"},
                                           {"money.customer", "accounts.import"},
                                           {"money.customer", "accounts.open"}}) {
            QVERIFY(run(page) && m_console->press(button));
            QTRY_VERIFY(QApplication::activeModalWidget());
            m_console->shoot(QString("money-dialog-%1").arg(button));
            QVERIFY2(QApplication::activeModalWidget()->height() <= 640, button);
            QApplication::activeModalWidget()->close();
        }
    }

    void a_loan_is_previewed_and_paid_out_once() {
        QVERIFY(run("money.loans"));
        QVERIFY(!m_console->find<QWidget>("loans.payOff")->isEnabled() && !m_console->find<QWidget>("loans.schedule"));
        QVERIFY(previewLoan("1200", "twelve"));
        QTRY_VERIFY(dialogSays("is not a percentage"));
        QVERIFY(previewLoan("1200", "12"));
        // At 1 % a month, the annuity is 12 / (1 - 1.01^-3) = 408.03. The last instalment repays what is left.
        QTRY_VERIFY(m_console->row("openLoan.rows", "1 |").endsWith("408.03 EUR | 12.00 EUR | 396.03 EUR | 803.97 EUR | planned"));
        QVERIFY(m_console->row("openLoan.rows", "2 |").endsWith("408.03 EUR | 8.04 EUR | 399.99 EUR | 403.98 EUR | planned"));
        QVERIFY(m_console->row("openLoan.rows", "3 |").endsWith("408.02 EUR | 4.04 EUR | 403.98 EUR | 0.00 EUR | planned"));
        QVERIFY(dialogSays("24.08 EUR"));
        QCOMPARE(balance(), 248'000);
        m_console->shoot("money-open-loan");
        QVERIFY(m_console->press("dialog.act"));
        QTRY_VERIFY(m_console->row("loans.list", "CAR-7 | Mara Lindholm").endsWith("1,200.00 EUR | 0.00 EUR | active"));
        QTRY_VERIFY(m_console->row("loans.schedule", "3 |").endsWith("0.00 EUR | planned"));
        QVERIFY(m_console->find<QWidget>("loans.payOff")->isEnabled());
        QCOMPARE(balance(), 368'000);
        m_console->shoot("money-loan");

        QVERIFY(previewLoan("1200", "12"));
        QTRY_COMPARE(m_console->rows("openLoan.rows").size(), 3);
        QVERIFY(m_console->press("dialog.act"));
        QTRY_VERIFY(m_console->said().contains("Nothing was paid again"));
        QVERIFY(previewLoan("900", "12"));  // Other terms under the same name are refused.
        QTRY_COMPARE(m_console->rows("openLoan.rows").size(), 3);
        QVERIFY(m_console->press("dialog.act") && tests::drain(*m_console->context().executor));
        QVERIFY(m_console->find<QWidget>("openLoan") && m_console->press("dialog.safe"));
        QCOMPARE(balance(), 368'000);

        QVERIFY(run("money.customer"));
        QTRY_VERIFY(m_console->click("accountsTable", "A | DE37"));
        m_console->find<QTabBar>("accountCommitments")->setCurrentIndex(2);
        QTRY_VERIFY(m_console->click("customerLoans", "CAR-7"));
        QTest::keyClick(m_console->find<QWidget>("customerLoans"), Qt::Key_Return);
        QCOMPARE(tab(), console::money::MoneyPlace::Loans);
    }

    void an_account_is_frozen_from_the_palette_or_its_menu() {
        QVERIFY(!run("money.freeze") && run("money.customer") && !m_console->find<QWidget>("accountPage"));
        auto* table = m_console->find<console::widgets::DataTable>("accountsTable");
        QTRY_COMPARE(table->model()->rowCount(), 5);
        QTRY_COMPARE(table->horizontalHeader()->length(), table->viewport()->width());
        QVERIFY(m_console->click("accountsTable", "A | DE37"));
        m_console->shoot("money-account");
        QTRY_COMPARE(table->horizontalScrollBar()->maximum(), 0);
        emit table->cellMenuRequested(table->currentIndex(), {});
        auto* menu = m_console->find<QMenu>("accountMenu");
        QCOMPARE(menu->actions().first()->text(), QString("Freeze..."));
        menu->actions().first()->trigger();
        menu->close();
        QVERIFY(tests::appears(*m_console, "freezeAccountDialog") && m_console->press("dialog.safe"));
        QVERIFY(run("open.watch") && run("money.freeze") && tests::appears(*m_console, "freezeAccountDialog"));
        QVERIFY(m_console->type("account.reason", "court order") && m_console->press("account.confirm"));
        QTRY_VERIFY(m_console->context().commands->find("money.freeze")->whyNot().isEmpty() &&
                    m_console->window().findChild<QPushButton*>("account.freeze")->text() == "Unfreeze...");
    }

    void a_file_is_checked_again_when_a_node_returns() {
        const auto coordinator = base::NodeId::of("T");
        QVERIFY(m_console->client().node(coordinator, client::NodeAction::crash, "test").ok());
        tests::PaymentFiles files;
        const QString path = files.csv("wages.csv", {{"W-1", tests::velo, "10.00"}, {"W-2", tests::velo, "20.00"}});
        QVERIFY(tests::dropOn(m_console->window(), {QUrl::fromLocalFile(path)}));
        QTRY_VERIFY(tests::cellOf(*m_console, "Bill W-1", console::imports::FileRows::Why).contains("T is not up"));
        QVERIFY(m_console->find<QWidget>("file.again") && !scrolls());
        m_console->shoot("money-file");
        QVERIFY(m_console->client().node(coordinator, client::NodeAction::restart, "test").ok());
        QTRY_COMPARE(tests::kindsOf(*m_console), QStringList{"To be paid now 2"});
        auto* pay = m_console->find<QWidget>("file.pay");
        QCOMPARE(pay->visibleRegion().boundingRect(), pay->rect());
        QVERIFY(m_console->press("file.pay"));
        QTRY_COMPARE(tests::kindsOf(*m_console), QStringList{"Paid 2"});
        QVERIFY(!m_console->said().contains("finished"));
    }

    void the_end_of_an_import_is_announced_in_another_place() {
        tests::PaymentFiles files;
        QVERIFY(tests::dropOn(m_console->window(), {QUrl::fromLocalFile(files.csv("wages.csv", {{"W-1", tests::velo, "10.00"}}))}));
        QVERIFY(m_console->press("file.pay") && run("money.loans"));
        QTRY_VERIFY(m_console->said().contains("Import of wages.csv finished: 1 of 1"));
        for (auto* notice : m_console->window().findChildren<console::widgets::Notice*>())
            for (auto* button : notice->findChildren<QAbstractButton*>())
                if (button->text() == "Show") button->click();
        QCOMPARE(tab(), console::money::MoneyPlace::Files);
    }
};

INDOUBT_TEST(MoneyTabsTest);
#include "money_tabs_test.moc"
