// SPDX-License-Identifier: GPL-3.0-or-later
// Payments saved as a table: all that match over the whole history, streamed, and complete or not saved.
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>

#include "console/support/delivered_history.h"
#include "feed/actions/payments_file.h"
#include "places/watch/payments_pane.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/export_dialog.h"

using namespace indoubt;
using tests::DeliveredHistory;

class WatchSaveTest : public QObject {
    Q_OBJECT
    QString save(const QString& filter) {
        QSignalSpy said(&m_parts->navigator, &console::feed::Navigator::noticeRequested);
        console::feed::saveCsv(m_parts->context, &m_window, m_path, console::feed::paymentsTable(m_parts->context, filter));
        return said.wait(tests::wait_limit_ms) ? said.front().front().toString() : QStringLiteral("nothing was said");
    }
    QStringList lines() const {
        QFile file(m_path);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()).trimmed().split(QStringLiteral("\r\n")) : QStringList();
    }

  private slots:
    // The console has seen payments 301 to 340; the service has all of them.
    void init() {
        m_path = m_directory.filePath(QStringLiteral("payments.csv"));
        QFile::remove(m_path);
        m_cluster = std::make_shared<DeliveredHistory>(300);
        m_parts = std::make_unique<console::shell::Parts>();
        m_parts->executor.setClient(m_cluster);
        tests::Script script;
        script.wait_ns(3'600'000'000'000);
        for (std::uint64_t i = 301; i <= 340; ++i) script.commit(script.xid(i), script.payment("NEW-" + std::to_string(i), 5000));
        m_cluster->fold(script.log);
        m_parts->feed.inject(std::move(script.log));
        QTRY_COMPARE(m_parts->feed.view().size(), std::size_t{40});
    }
    void cleanup() { m_parts.reset(); }

    void the_file_holds_the_listed_payments_and_those_only_in_the_logs() {
        const QString said = save({});
        QVERIFY2(said.contains(QStringLiteral("340")), qPrintable(said));
        const QStringList rows = lines();
        QCOMPARE(rows.size(), 341);
        QVERIFY(rows[1].contains(QStringLiteral(",NEW-340,")));
        QVERIFY(rows[40].contains(QStringLiteral(",NEW-301,")));
        QVERIFY(rows[41].contains(QStringLiteral(",OLD-300,")));
        QVERIFY(rows[340].contains(QStringLiteral(",OLD-1,")));
    }

    void the_payments_of_a_grouped_list_keep_its_order() {
        const auto& view = m_parts->feed.view();
        const auto table = console::feed::paymentsTable(m_parts->context, QStringLiteral("ref:NEW"), {}, {view.at(4).xid, view.at(9).xid});
        QStringList rows;
        QVERIFY(
            table.rows(m_cluster.get(), {}, [&](const view::CsvCells& row) { rows << QString::fromStdString(base::CsvStyle().row(row)); })
                .ok());
        QCOMPARE(rows.size(), 40);
        QVERIFY(rows[0].contains(u",NEW-305,") && rows[1].contains(u",NEW-310,") && rows[2].contains(u",NEW-340,"));
    }

    void the_file_has_the_order_of_the_list() {
        console::watch::PaymentsPane pane(m_parts->context, nullptr);
        pane.resize(1368, 600);
        pane.show();
        auto* table = pane.findChild<console::widgets::DataTable*>(QStringLiteral("paymentsTable"));
        QVERIFY(table);
        const auto first = [&] { return table->model()->index(0, console::watch::PaymentsModel::Reference).data().toString(); };
        QTRY_COMPARE(first(), QStringLiteral("NEW-340"));
        auto* head = table->horizontalHeader();
        QTest::mouseClick(head->viewport(), Qt::LeftButton, {},
                          {head->sectionViewportPosition(console::watch::PaymentsModel::Reference) + 20, head->height() / 2});
        QTRY_COMPARE(first(), QStringLiteral("NEW-301"));
        QTest::mouseClick(pane.findChild<QPushButton*>(QStringLiteral("payments.export")), Qt::LeftButton);
        auto* dialog = pane.findChild<console::widgets::ExportDialog*>(QStringLiteral("exportDialog"));
        QVERIFY(dialog);
        QSignalSpy said(&m_parts->navigator, &console::feed::Navigator::noticeRequested);
        emit dialog->chosen(m_path);
        QVERIFY(said.wait(tests::wait_limit_ms));
        const QStringList rows = lines();
        QCOMPARE(rows.size(), 341);
        for (int row = 0; row < 40; ++row)
            QVERIFY2(rows[row + 1].contains(QStringLiteral(",NEW-%1,").arg(301 + row)), qPrintable(rows[row + 1]));
        QVERIFY2(rows[41].contains(QStringLiteral(",OLD-1,")), qPrintable(rows[41]));
    }

    void a_filter_narrows_both() {
        save(QStringLiteral("ref:OLD-17"));
        QCOMPARE(lines().size(), 12);  // 17 and 170 to 179
    }

    void an_incomplete_export_is_reported_as_a_problem() {
        m_cluster->rebuilt_percent = 40;
        const QSignalSpy notices(&m_parts->navigator, &console::feed::Navigator::noticeRequested);
        const QString said = save({});
        QVERIFY2(said.contains(QStringLiteral("incomplete")) && said.contains(QStringLiteral("40% done")), qPrintable(said));
        QVERIFY(notices.front().at(1).toBool());
    }

    void an_export_that_breaks_off_leaves_no_file() {
        m_cluster->breaks_exports = true;
        const QString said = save({});
        QVERIFY2(said.startsWith(QStringLiteral("Not saved.")), qPrintable(said));
        QVERIFY(!QFile::exists(m_path));
    }

    void a_cancelled_export_leaves_no_partial_file() {
        m_cluster->slow = true;
        QSignalSpy said(&m_parts->navigator, &console::feed::Navigator::noticeRequested);
        console::feed::saveCsv(m_parts->context, &m_window, m_path, console::feed::paymentsTable(m_parts->context, {}));
        QTRY_COMPARE(m_cluster->asked, 1);
        auto* window = m_window.findChild<QDialog*>(QStringLiteral("savingCsv"));
        QVERIFY(window);
        QTRY_VERIFY(window->isVisible());
        const auto* count = window->findChild<QLabel*>("dialog.note");
        QTRY_VERIFY2(count->text().contains(QStringLiteral("40")), qPrintable(count->text()));
        window->findChild<QPushButton*>("dialog.safe")->click();
        QTRY_COMPARE(said.size(), 1);
        QVERIFY(!QFile::exists(m_path));
        QTRY_VERIFY(!m_window.findChild<QDialog*>(QStringLiteral("savingCsv")));
    }

    void without_a_cluster_it_exports_the_view_and_says_if_payments_have_left_it() {
        m_parts->executor.setClient(nullptr);
        QCOMPARE(save({}), QStringLiteral("Saved 40 rows: ") + m_path);
        m_parts->feed.setPaymentsMax(10);
        tests::Script script;
        script.wait_ns(7'200'000'000'000);
        for (std::uint64_t i = 341; i <= 700; ++i) script.commit(script.xid(i), script.payment("NEW-" + std::to_string(i), 5000));
        for (auto& event : script.log) event.incarnation = 2;
        m_parts->feed.inject(std::move(script.log));
        QTRY_VERIFY(m_parts->feed.view().dropped() > 0);
        const QString said = save({});
        QVERIFY2(said.contains(QStringLiteral("Only the payments in the console's memory")), qPrintable(said));
    }

  private:
    QTemporaryDir m_directory;
    QString m_path;
    QWidget m_window;
    std::shared_ptr<DeliveredHistory> m_cluster;
    std::unique_ptr<console::shell::Parts> m_parts;
};

INDOUBT_TEST(WatchSaveTest);
#include "watch_save_test.moc"
