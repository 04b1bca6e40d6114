// SPDX-License-Identifier: GPL-3.0-or-later
// A payment from before a restart of the daemon. A console that never saw it finds it in every list, by any detail that the customer can
// quote, and opens it.
#include <QScopeGuard>
#include <algorithm>
#include <chrono>

#include "cli/process.h"
#include "feed/filter/filter_language.h"
#include "feed/stream/nodes_shown.h"
#include "feed/text/cause_words.h"
#include "places/desk/queue_model.h"
#include "places/timeline/timeline_panel.h"
#include "places/watch/payments_model.h"
#include "shell/frame/time_bar_link.h"
#include "shell/palette.h"
#include "shell/startup/parts.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/time_bar.h"

using namespace indoubt;
using console::watch::PaymentsModel;

class ShellYesterdayTest : public QObject {
    Q_OBJECT
    static void quoted() {
        QTest::addColumn<QString>("said");
        for (const char* said : {"INV-2042", "E2E-INV-2042", "\"0047 1200\"", "lindholm"}) QTest::newRow(said) << QString::fromUtf8(said);
    }

  private slots:
    void initTestCase() {
        QVERIFY(m_cluster.start().ok());
        const auto paid = m_cluster.client().submit(tests::story_payment("INV-2042"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        m_xid = paid->xid;
        m_cluster.stop();
        QVERIFY(m_cluster.start().ok());
        const std::shared_ptr<client::OperatorClient> client(std::shared_ptr<void>(), &m_cluster.client());
        m_parts = std::make_unique<console::shell::Parts>();
        m_parts->executor.setClient(client);
        // A window that opens now may still receive the payment's events. This one receives none, so it must query for the payment.
        m_not_delivered = std::make_unique<console::shell::Parts>();
        m_not_delivered->executor.setClient(client);
        m_parts->feed.attach(client);
        QTRY_VERIFY_WITH_TIMEOUT(m_parts->feed.view().nodes().size() == 4, 10000);
    }
    void cleanupTestCase() {
        m_parts->feed.detach();
        m_parts->executor.setClient(nullptr);
        m_parts.reset();
        m_not_delivered->executor.setClient(nullptr);
        m_not_delivered.reset();
    }

    void the_time_bar_shows_when_the_daemon_was_down() {
        console::widgets::TimeBar bar;
        const console::shell::TimeBarLink link(m_parts->context, &bar, nullptr);
        bar.show();
        const auto* strip = bar.findChild<QWidget*>(QStringLiteral("timebar.strip"));
        QTRY_COMPARE_WITH_TIMEOUT(strip->accessibleDescription().count(QStringLiteral("Daemon stopped: down from ")), 1, 15000);
    }

    void the_time_bar_shows_a_killed_daemon_as_an_outage() {
        const auto now = [] { return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count(); };
        tests::Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const std::int64_t working = now();
        QCOMPARE(daemon.ctl({"submit", "--demo", "--wait", "applied"}).code, 0);
        daemon.kill();
        const std::int64_t killed = now();
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const std::int64_t ready = now();

        auto connected = client::connect({{daemon.address().toStdString(), daemon.token_file().toStdString()}});
        QVERIFY(connected.ok());
        const std::shared_ptr<client::OperatorClient> service = std::move(connected).value();
        console::shell::Parts parts;
        parts.executor.setClient(service);
        parts.feed.attach(service);
        const auto detach = qScopeGuard([&] { parts.feed.detach(); });
        console::widgets::TimeBar bar;
        const console::shell::TimeBarLink link(parts.context, &bar, nullptr);
        bar.show();
        const auto* strip = bar.findChild<QWidget*>(QStringLiteral("timebar.strip"));
        QTRY_COMPARE_WITH_TIMEOUT(strip->accessibleDescription().count(QStringLiteral("Daemon failed: down from ")), 1, 60'000);
        using Mark = console::feed::TimeBarMark;
        const auto outage = std::ranges::find(parts.feed.oldMarks(), Mark::Kind::Outage, &Mark::kind);
        QVERIFY(outage != parts.feed.oldMarks().end());
        QVERIFY(working < outage->hlc && outage->hlc <= killed);
        QVERIFY(killed < outage->until_hlc && outage->until_hlc <= ready);
    }

    void the_payments_list_finds_it_data() { quoted(); }
    void the_payments_list_finds_it() {
        QFETCH(QString, said);
        PaymentsModel model(m_not_delivered->context);
        model.setFilter(said);
        model.showTo(10);
        QTRY_COMPARE_WITH_TIMEOUT(model.rowCount(), 1, 15000);
        QCOMPARE(model.xidAt(0), m_xid);
        QCOMPARE(model.index(0, PaymentsModel::Reference).data().toString(), QStringLiteral("INV-2042"));
        QCOMPARE(model.index(0, PaymentsModel::State).data().toString(), QStringLiteral("paid"));
    }

    void the_desk_finds_it_data() { quoted(); }
    void the_desk_finds_it() {
        QFETCH(QString, said);
        console::desk::QueueModel queue(m_not_delivered->context, nullptr);
        queue.setFilter(said);
        QTRY_COMPARE_WITH_TIMEOUT(queue.rowCount(), 1, 15000);
        QCOMPARE(queue.xidAt(0), m_xid);
        QCOMPARE(queue.index(0, console::desk::QueueModel::Reference).data().toString(), QStringLiteral("INV-2042"));
    }

    void the_palette_finds_it_and_it_opens_data() {
        quoted();
        QTest::newRow("an amount") << QStringLiteral("120.00 EUR");
        QTest::newRow("a name and an amount") << QStringLiteral("velo 120");
    }
    void the_palette_finds_it_and_it_opens() {
        QFETCH(QString, said);
        console::shell::PaymentProvider payments(m_not_delivered->context);
        said.remove(u'"');
        const auto found = [&] {
            const auto items = payments.search(said);
            return items.isEmpty() || !items.front().enabled ? QString() : items.front().text;
        };
        QTRY_COMPARE_WITH_TIMEOUT(found(), QStringLiteral("INV-2042"), 15000);
        QSignalSpy opened(&m_not_delivered->navigator, &console::feed::Navigator::paymentRequested);
        payments.choose(payments.search(said).front().id);
        QCOMPARE(opened.size(), 1);
        QCOMPARE(opened.front().at(1).value<base::Xid>(), m_xid);
        m_parts->feed.wantTrace(m_xid);  // as Desk and Timeline do
        QTRY_VERIFY_WITH_TIMEOUT(m_parts->feed.view().find(m_xid) != nullptr, 10000);
    }

    // The second half of the payment is traced; the first half has only log records.
    void a_payment_that_spans_a_restart_is_not_shown_as_fully_traced() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start().ok());
        base::Xid over, stuck;
        {
            const std::shared_ptr<client::OperatorClient> client(std::shared_ptr<void>(), &cluster.client());
            console::shell::Parts parts;
            parts.feed.attach(client);
            const auto good = client->submit(tests::story_payment("INV-2042"), std::nullopt, client::Wait::applied);
            QVERIFY(good.ok());
            over = good->xid;
            QVERIFY(client->add_fault("crash after force COMMIT at T", "test").ok());
            (void)client->submit(tests::story_payment("INV-2043"), std::nullopt, client::Wait::none);
            QTRY_VERIFY_WITH_TIMEOUT(parts.feed.newest().counters(parts.feed.liveHlc()).stuck == 1, 15000);
            stuck = parts.feed.newest().open_transactions().front();
            parts.feed.detach();
        }
        cluster.stop();
        QVERIFY(cluster.start().ok());
        const std::shared_ptr<client::OperatorClient> client(std::shared_ptr<void>(), &cluster.client());
        console::shell::Parts parts;
        parts.feed.attach(client);
        const auto ended = [&] {
            const auto payment = parts.feed.newest().find(stuck);
            return payment && payment->ended;
        };
        QTRY_VERIFY_WITH_TIMEOUT(ended(), 15000);
        console::timeline::TimelinePanel panel(parts.context, console::timeline::PanelStyle::Large);
        panel.showPayment(stuck);
        const auto* counts = panel.findChild<console::widgets::ElidedLabel*>(QStringLiteral("timelineCounts"));
        QVERIFY(counts);
        QTRY_VERIFY2(counts->text().endsWith(QStringLiteral("inferred from log records, and earlier crashes and faults are not shown")),
                     qPrintable(counts->text()));
        // The cluster knows which nodes were down then, but this panel does not draw it.
        panel.showPayment(over);
        QTRY_VERIFY2(counts->text().startsWith(QStringLiteral("9 events")), qPrintable(counts->text()));
        QTRY_VERIFY2(counts->text().endsWith(QStringLiteral("inferred from log records, and earlier crashes and faults are not shown")),
                     qPrintable(counts->text()));
        parts.feed.detach();
    }

    // Operators act on the cause, so a coordinator outage must not be reported as an unreachable account.
    void a_cause_from_before_a_restart_keeps_its_description() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start().ok());
        const auto causes = [](const console::shell::Parts& parts) {
            QStringList titles;
            const auto& feed = parts.feed;
            for (const auto& cause : feed.view().causes(feed.nowHlc()))
                titles << console::feed::wordsOf(feed.view(), cause, feed.nowHlc(), parts.session).title;
            return titles;
        };
        std::int64_t at = 0;
        QStringList then;
        {
            const std::shared_ptr<client::OperatorClient> client(std::shared_ptr<void>(), &cluster.client());
            console::shell::Parts parts;
            parts.feed.attach(client);
            QVERIFY(client->add_fault("crash after force COMMIT at T", "test").ok());
            (void)client->submit(tests::story_payment("INV-2044"), std::nullopt, client::Wait::none);
            QTRY_VERIFY_WITH_TIMEOUT(parts.feed.newest().counters(parts.feed.liveHlc()).stuck == 1, 15000);
            at = parts.feed.liveHlc();
            then = causes(parts);
            parts.feed.detach();
        }
        QCOMPARE(then.size(), 1);
        QVERIFY2(then.front().startsWith(QStringLiteral("T down since ")), qPrintable(then.front()));
        cluster.stop();
        QVERIFY(cluster.start().ok());
        const std::shared_ptr<client::OperatorClient> client(std::shared_ptr<void>(), &cluster.client());
        console::shell::Parts parts;
        parts.feed.attach(client);
        QTRY_VERIFY_WITH_TIMEOUT(parts.feed.span().first_hlc != 0 && !parts.feed.reading(), 15000);
        parts.feed.scrubToTime(at);
        QTRY_VERIFY_WITH_TIMEOUT(!parts.feed.loading() && parts.feed.nowHlc() == at, 15000);
        QCOMPARE(causes(parts), then);
        QCOMPARE(console::feed::nodesShown(parts.feed).front().state, view::NodeState::down);
        parts.feed.detach();
    }

  private:
    tests::LiveCluster m_cluster;
    std::unique_ptr<console::shell::Parts> m_parts, m_not_delivered;
    base::Xid m_xid;
};

INDOUBT_TEST(ShellYesterdayTest);
#include "shell_yesterday_test.moc"
