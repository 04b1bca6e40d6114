// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// The Python example behind participant B is restored from an older copy, and the console books its lost payments again.
#include <QLineEdit>
#include <QProcess>
#include <QPushButton>
#include <QSettings>
#include <QTemporaryDir>

#include "shell/dialogs/postings_dialog.h"
#include "shell/dialogs/store_dialog.h"
#include "shell/startup/parts.h"
#include "support/live_cluster.h"
#include "support/paths.h"
#include "support/test_main.h"
#include "support/transfer.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

using namespace indoubt;

class StoreRepairTest : public QObject {
    Q_OBJECT
    static constexpr int patienceMs = 60'000;
    static constexpr auto bank = base::NodeId::of("B");

    // `db` is the service's database, and `copy` a second one.
    QString python(const QString& statement) const {
        QProcess process;
        process.setWorkingDirectory(m_directory.path());
        process.start("/usr/bin/python3",
                      {"-c", "import sqlite3; db, copy = sqlite3.connect('db', 60), sqlite3.connect('copy'); " + statement});
        return process.waitForFinished(patienceMs) ? process.readAllStandardOutput().trimmed() + process.readAllStandardError() : "timeout";
    }
    bool pays(const char* key, std::int64_t minor) {
        const auto reply =
            m_cluster.client().submit(*tests::transfer(key, "B", "alice", "B", "bob", minor), std::nullopt, client::Wait::applied);
        return reply && reply->outcome == events::Outcome::commit;
    }
    static QStringList column(const QDialog& dialog, int index) {
        QStringList cells;
        const QAbstractItemModel* model = dialog.findChild<console::widgets::DataTable*>()->model();
        for (int row = 0; row < model->rowCount(); ++row) cells << model->index(row, index).data().toString();
        return cells;
    }

  private slots:
    void initTestCase() {
        QSettings().clear();
        m_service.start("/usr/bin/python3", {"-B", tests::in_source("resources/examples/accounts/python/service.py"), "--listen",
                                             "127.0.0.1:0", "--db", m_directory.filePath("db")});
        QVERIFY(m_service.waitForReadyRead(patienceMs));
        auto options = m_cluster.options();
        options.accounts[bank] = "grpc://" + m_service.readLine().trimmed().split(' ').last().toStdString();
        QVERIFY(m_cluster.start(options).ok());
        m_parts = std::make_unique<console::shell::Parts>();
        m_parts->session.setPerson("ana", console::feed::Role::Owner);
        const std::shared_ptr<client::OperatorClient> borrowed(std::shared_ptr<void>(), &m_cluster.client());
        m_parts->executor.setClient(borrowed);
        m_parts->feed.attach(borrowed);
        QTRY_VERIFY_WITH_TIMEOUT(m_parts->feed.view().nodes().size() == 4 && !m_parts->feed.reading(), patienceMs);
    }
    void cleanupTestCase() {
        if (m_parts) m_parts->feed.detach();
        m_parts.reset();
        m_cluster.stop();
        m_service.kill();
        m_service.waitForFinished();
        QSettings().clear();
    }

    void lost_payments_are_booked_again_except_the_skipped_one() {
        QTRY_VERIFY_WITH_TIMEOUT(pays("KEPT", 1), patienceMs);
        QCOMPARE(python("db.backup(copy)"), "");
        QVERIFY(pays("FIRST", 20) && pays("BY-HAND", 300) && pays("LAST", 4000));
        QCOMPARE(python("copy.backup(db)"), "");

        const auto dialog = std::make_unique<console::shell::StoreDialog>(m_parts->context, bank, nullptr);
        dialog->show();
        QTRY_COMPARE_WITH_TIMEOUT(column(*dialog, 2), QStringList({"FIRST", "BY-HAND", "LAST"}), patienceMs);
        QVERIFY(dialog->findChild<console::widgets::TextLabel*>("storeWords")->text().contains("Commits looked up: 4"));
        dialog->findChild<console::widgets::DataTable*>()->selectRow(1);
        dialog->findChild<QPushButton*>("storeSkip")->click();
        QCOMPARE(column(*dialog, 0), QStringList({"book again", "skip", "book again"}));
        QCOMPARE(dialog->actButton()->text(), "Book 2, skip 1");
        QVERIFY(!dialog->actButton()->isEnabled());
        QTest::keyClicks(dialog->findChild<QLineEdit*>("storeReason"), "restored");
        dialog->actButton()->click();
        QTRY_VERIFY_WITH_TIMEOUT(dialog->findChild<console::widgets::TextLabel*>("storeWords")->text().contains("has every commit"),
                                 patienceMs);
        QCOMPARE(python("print(db.execute('SELECT balance FROM accounts ORDER BY name').fetchall())"), "[(95979,), (104021,)]");
    }

    void the_postings_to_an_account_are_listed() {
        const auto dialog = std::make_unique<console::shell::PostingsDialog>(m_parts->context, bank, nullptr);
        dialog->show();
        QTest::keyClicks(dialog->findChild<QLineEdit*>("postingsAccount"), "bob");
        dialog->actButton()->click();
        QTRY_COMPARE_WITH_TIMEOUT(column(*dialog, 3), QStringList({"+40.00 EUR", "+3.00 EUR", "+0.20 EUR", "+0.01 EUR"}), patienceMs);
    }

  private:
    QTemporaryDir m_directory;
    QProcess m_service;
    tests::LiveCluster m_cluster;
    std::unique_ptr<console::shell::Parts> m_parts;
};

INDOUBT_TEST(StoreRepairTest);
#include "store_repair_test.moc"
