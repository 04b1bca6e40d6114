// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// Search and export find every payment of a live cluster, also those that have left the console's view.
#include <QDateTime>
#include <QFile>
#include <QSignalSpy>
#include <QStringList>
#include <QTemporaryDir>
#include <QWidget>
#include <memory>
#include <vector>

#include "feed/actions/csv_file.h"
#include "feed/actions/payments_file.h"
#include "places/watch/payments_model.h"
#include "places/watch/payments_pane.h"
#include "shell/startup/parts.h"
#include "support/live_cluster.h"
#include "support/submit_many.h"
#include "support/test_main.h"
#include "ui/widgets/labels.h"

using namespace indoubt;

class WholeHistoryTest : public QObject {
    Q_OBJECT
  private slots:
    // With 100 MB the service keeps at most 1,000 finished payments in memory. After the restart the EARLY ones are only on disk,
    // including the two oldest, which have a reminder.
    void initTestCase() {
        auto options = m_cluster.options();
        options.memory_mb = 100;
        options.retold_events_max = 0;
        options.prepare_timeout_ms = 600'000;
        QVERIFY(m_cluster.start(options).ok());
        std::vector<base::Xid> reminded;
        QVERIFY(m_cluster.client().add_fault("hold YES from C to T always", "ana").ok());  // only an open payment can get a reminder
        for (const char* reference : {"EARLY-A", "EARLY-B"}) {
            const auto paid = m_cluster.client().submit(tests::story_payment(reference, 20, 10), std::nullopt, client::Wait::none);
            QVERIFY(paid.ok() && m_cluster.until(
                                     paid->xid, [](const view::Transaction& t) { return t.open(); }, 30'000));
            client::OrderRequest note;
            note.xid = paid->xid;
            note.action = client::Action::note;
            note.actor = "ana";
            note.reason = "call the customer";
            note.look_again_ns = (QDateTime::currentSecsSinceEpoch() + 3600) * 1'000'000'000;
            QVERIFY(m_cluster.client().order(note).ok());
            reminded.push_back(paid->xid);
            m_early << reference;
        }
        QVERIFY(m_cluster.client().clear_faults(std::nullopt, "ana").ok());
        m_early += tests::submit_many(m_cluster.client(), "EARLY", 398);
        QTRY_COMPARE_WITH_TIMEOUT(m_cluster.client().list("is:open", 1)->matched, std::uint64_t{0}, 60'000);
        m_cluster.stop();
        QVERIFY(m_cluster.start(options).ok());
        m_all = m_early + tests::submit_many(m_cluster.client(), "LATE", 1100);
        QCOMPARE(m_all.size(), 1500);
        QTRY_VERIFY_WITH_TIMEOUT(m_cluster.client().list("", 1)->complete_until.exact(), 60'000);

        m_parts = std::make_unique<console::shell::Parts>();
        const std::shared_ptr<client::OperatorClient> borrowed(std::shared_ptr<void>(), &m_cluster.client());
        m_parts->executor.setClient(borrowed);
        m_parts->feed.attach(borrowed);
        const auto& feed = m_parts->feed;
        QTRY_VERIFY_WITH_TIMEOUT(!feed.partly(), 60'000);
        const auto newest = m_cluster.client().list("ref:LATE-1100", 1);
        QVERIFY(newest.ok() && newest->transactions.size() == 1);
        QTRY_VERIFY_WITH_TIMEOUT(feed.view().find(newest->transactions.front()->xid), 60'000);
        QVERIFY(!feed.view().find(reminded[0]) && !feed.view().find(reminded[1]));
        QCOMPARE(m_cluster.client().list("is:reminder", 1)->matched, std::uint64_t{2});
        QVERIFY2(feed.view().size() < 1500, QByteArray::number(feed.view().size()));
    }
    void cleanupTestCase() {
        if (m_parts) m_parts->feed.detach();
        m_parts.reset();
    }

    void a_search_lists_every_payment_once() {
        using console::watch::PaymentsModel;
        PaymentsModel model(m_parts->context);
        model.setFilter(QStringLiteral("party:Lindholm"));
        model.showTo(10'000);
        QTRY_VERIFY_WITH_TIMEOUT(model.settled(), 60'000);
        QStringList listed;
        for (int row = 0; row < model.rowCount(); ++row) listed << model.index(row, PaymentsModel::Reference).data().toString();
        QCOMPARE(tests::sorted_texts(listed), tests::sorted_texts(m_all));
    }

    void an_export_holds_every_payment_once() {
        QWidget window;
        const QTemporaryDir directory;
        QFile file(directory.filePath(QStringLiteral("payments.csv")));
        QSignalSpy said(&m_parts->navigator, &console::feed::Navigator::noticeRequested);
        console::feed::saveCsv(m_parts->context, &window, file.fileName(), console::feed::paymentsTable(m_parts->context, {}));
        QVERIFY(said.wait(60'000) && file.open(QIODevice::ReadOnly));
        QStringList rows = QString::fromUtf8(file.readAll()).trimmed().split(QStringLiteral("\r\n")), exported;
        const auto column = rows.takeFirst().split(u',').indexOf(QStringLiteral("reference"));
        for (const QString& row : rows) exported << row.section(u',', column, column);
        QCOMPARE(tests::sorted_texts(exported), tests::sorted_texts(m_all));
    }

    void the_count_is_exact_without_scrolling() {
        console::watch::PaymentsPane pane(m_parts->context, nullptr);
        pane.resize(1368, 600);
        pane.show();
        pane.setFilter(QStringLiteral("ref:EARLY"));
        const auto* count = pane.findChild<console::widgets::TextLabel*>(QStringLiteral("paymentsCount"));
        QTRY_COMPARE_WITH_TIMEOUT(count->text(), QStringLiteral("400"), 60'000);
        QVERIFY(pane.model()->rowCount() < 400);
    }

    void a_past_time_lists_only_payments_that_had_begun_and_says_if_it_lacks_some() {
        const auto early = m_cluster.client().list("ref:EARLY-398", 1);
        QVERIFY(early.ok() && early->transactions.size() == 1);
        m_parts->feed.scrubToTime(early->transactions.front()->ended_hlc);
        QTRY_VERIFY_WITH_TIMEOUT(
            m_parts->feed.isPast() && !m_parts->feed.partly() && m_parts->feed.view().find(early->transactions.front()->xid), 60'000);
        console::watch::PaymentsModel model(m_parts->context);
        model.setFilter(QStringLiteral("ref:EARLY or ref:LATE-1100"));
        model.showTo(10'000);
        QTRY_VERIFY_WITH_TIMEOUT(model.settled(), 60'000);
        QVERIFY(model.rowOf(early->transactions.front()->xid) >= 0);
        for (int row = 0; row < model.rowCount(); ++row) QVERIFY(model.transactionAt(row)->payment->refs.reference.starts_with("EARLY"));
        QVERIFY(model.rowCount() == m_early.size() || !model.notice().isEmpty());
    }

  private:
    tests::LiveCluster m_cluster;
    std::unique_ptr<console::shell::Parts> m_parts;
    QStringList m_early, m_all;
};

INDOUBT_TEST(WholeHistoryTest);
#include "whole_history_test.moc"
