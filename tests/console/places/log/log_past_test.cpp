// SPDX-License-Identifier: GPL-3.0-or-later
// The Log's filter covers the whole history. Above the matches in memory, the list continues with those on the cluster's disks.
#include <QAbstractItemModelTester>
#include <QHeaderView>
#include <QLabel>

#include "console/support/past_cluster.h"
#include "places/log/log_model.h"
#include "places/log/log_pane.h"
#include "places/log/older_events.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/data_table.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::console;

class LogPastTest : public QObject {
    Q_OBJECT
    static constexpr std::uint64_t payments = 40, received = 36;  // the console receives only the last four

  private slots:
    void initTestCase() {
        theme::Theme::install(*qApp, theme::ThemeChoice::Light);
        tests::Script s;
        for (std::uint64_t i = 1; i <= payments; ++i) {
            s.commit(s.xid(i), s.payment("INV-" + std::to_string(i), 1000));
            if (i == received) m_from = s.log.size();
        }
        m_log = std::move(s.log);
    }
    void init() {
        m_cluster = std::make_shared<tests::PastCluster>(m_log, m_from);
        m_parts = std::make_unique<shell::Parts>();
        m_parts->feed.setWallClock([this] { return m_log[m_from].hlc; });
        m_parts->executor.setClient(m_cluster);
        m_parts->feed.attach(m_cluster);
        QTRY_VERIFY(m_parts->feed.newest().last_hlc() == m_log.back().hlc && m_parts->feed.hasOlder());
        m_pane = std::make_unique<log::LogPane>(m_parts->context);
        m_pane->resize(1368, 828);
        m_pane->show();
    }
    void cleanup() {
        m_pane.reset();
        m_parts->feed.detach();
        m_parts.reset();
    }

    void the_list_goes_on_in_the_logs() {
        QAbstractItemModelTester tester(m_pane->model());
        m_pane->setFilter(QStringLiteral("kind:decide"));
        QTRY_COMPARE(m_pane->model()->rowCount(), static_cast<int>(count(events::EventKind::decide)));
        std::int64_t before = 0;
        for (int row = 0; row < m_pane->model()->rowCount(); ++row) {
            const events::Event event = m_pane->model()->eventAt(row);
            QVERIFY(event.kind == events::EventKind::decide && event.hlc > before);
            before = event.hlc;
        }
        QCOMPARE(m_pane->model()->index(0, log::LogModel::Reference).data().toString(), QStringLiteral("INV-1"));
        QVERIFY(m_pane->table()->atEnd());
        m_pane->table()->selectRow(0);
        QCOMPARE(m_parts->selection.event(), m_pane->model()->eventAt(0).ref());
    }

    void changing_or_clearing_the_filter_discards_the_results() {
        m_pane->setFilter(QStringLiteral("ref:INV-7"));
        QTRY_VERIFY(m_pane->model()->rowCount() > 0);
        m_pane->setFilter(QStringLiteral("ref:INV-nothing"));
        QTRY_VERIFY(m_pane->model()->rowCount() == 0 && !m_pane->counting());
        m_pane->setFilter({});
        QTRY_COMPARE(static_cast<quint64>(m_pane->model()->rowCount()), m_parts->feed.shownEvents());
    }

    void only_the_newest_are_counted_until_older_ones_are_searched() {
        m_cluster->broken = true;
        m_pane->setFilter(QStringLiteral("kind:decide"));
        const auto* counts = m_pane->findChild<QLabel*>(QStringLiteral("logCounts"));
        QTRY_VERIFY2(counts->text().startsWith(QStringLiteral("the newest <b>4</b> matching events")), qPrintable(counts->text()));
        m_cluster->broken = false;
        QTRY_VERIFY2_WITH_TIMEOUT(counts->text().startsWith(QStringLiteral("<b>40</b> events match")), qPrintable(counts->text()), 15'000);
    }

    void it_says_what_it_could_not_read_and_goes_on_later() {
        m_cluster->broken = true;
        m_pane->setFilter(QStringLiteral("ref:INV-7"));
        const auto* counts = m_pane->findChild<QLabel*>(QStringLiteral("logCounts"));
        QTRY_VERIFY2(counts->text().contains(QStringLiteral("cannot search the logs")), qPrintable(counts->text()));
        m_cluster->broken = false;
        QTRY_VERIFY_WITH_TIMEOUT(m_pane->model()->rowCount() > 0, 15'000);
    }

    // Sorting by a column needs the oldest events too. Causal order does not.
    void the_logs_are_read_no_further_once_the_list_is_not_sorted() {
        m_cluster->stretch = 10;
        m_pane->setFilter(QStringLiteral("kind:append"));
        QTRY_VERIFY(m_pane->model()->rowCount() > 0 && !m_pane->counting());
        auto* head = m_pane->table()->horizontalHeader();
        for (int click = 0; click < 3; ++click)
            QTest::mouseClick(head->viewport(), Qt::LeftButton, {},
                              {head->sectionViewportPosition(log::LogModel::Title) + 20, head->height() / 2});
        const auto* past = m_pane->findChild<log::OlderEvents*>();
        QTRY_VERIFY_WITH_TIMEOUT(!past->searching(), 30'000);
        QVERIFY(!past->whole());
        QVERIFY(!m_pane->model()->sort());
    }

  private:
    std::size_t count(events::EventKind kind) const {
        return static_cast<std::size_t>(std::ranges::count(m_log, kind, &events::Event::kind));
    }
    std::vector<events::Event> m_log;
    std::size_t m_from = 0;
    std::shared_ptr<tests::PastCluster> m_cluster;
    std::unique_ptr<shell::Parts> m_parts;
    std::unique_ptr<log::LogPane> m_pane;
};

INDOUBT_TEST(LogPastTest);
#include "log_past_test.moc"
