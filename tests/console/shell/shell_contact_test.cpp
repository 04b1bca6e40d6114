// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// A cluster that has gone leaves no tick behind: the window says so over every place, and nothing pretends to be of now.
#include <QLabel>
#include <QPushButton>
#include <QSettings>

#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "net/security/token.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "view/script.h"
#include "places/watch/cluster_map.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/rail.h"

using namespace indoubt;

class ShellContactTest : public QObject {
    Q_OBJECT
  private slots:
    void a_cluster_that_has_gone_is_loud_and_nothing_claims_to_be_of_now() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start());
        QSettings().clear();
        QSettings().setValue(QStringLiteral("story/done"), true);
        console::shell::Options options;
        options.connectTarget = QString::fromStdString(cluster.cluster().address());
        options.tokenFile = QString::fromStdString(cluster.cluster().token_file().string());
        console::shell::MainWindow window(options);
        window.show();
        const auto& feed = *window.context().feed;
        QTRY_VERIFY_WITH_TIMEOUT(window.live() && feed.view().nodes().size() == 4 && feed.view().last_hlc() != 0, 15000);
        window.context().navigator->open(QStringLiteral("watch"));
        auto* bar = window.findChild<console::widgets::AlertBar*>(QStringLiteral("noContactBar"));
        QTRY_VERIFY(feed.connected() && bar->isHidden());
        auto* map = window.findChild<console::watch::ClusterMap*>();
        QTRY_VERIFY(map->asText().contains(QStringLiteral("lock")));

        cluster.stop();
        QTRY_VERIFY_WITH_TIMEOUT(feed.outOfTouch(), 10000);
        QTRY_VERIFY_WITH_TIMEOUT(bar->isVisible(), 3000);
        QVERIFY2(bar->text().contains(QStringLiteral("Connection to the cluster lost")) && bar->text().contains(QStringLiteral("Showing data as of ")), qPrintable(bar->text()));
        const auto at = feed.nowHlc();
        const auto claims = [&] {
            for (const auto* label : window.findChildren<QLabel*>())
                if (label->isVisible() && (label->text().contains(QStringLiteral("No stuck payments")) || label->text().contains(QStringLiteral("live, newest")))) return label->text();
            return QString();
        };
        QTRY_COMPARE_WITH_TIMEOUT(claims(), QString(), 3000);
        QTRY_VERIFY2_WITH_TIMEOUT(map->asText().count(QStringLiteral("unknown")) == 4, qPrintable(map->asText()), 3000);
        QVERIFY(window.context().commands->run(QStringLiteral("payments.export")));
        QVERIFY(!window.findChild<QWidget*>(QStringLiteral("exportDialog")));
        QCOMPARE(window.findChild<console::widgets::Notice*>(QStringLiteral("notice"))->text(),
                 QStringLiteral("Cannot export: the cluster is not responding."));
        window.context().navigator->open(QStringLiteral("desk"));
        emit window.context().feed->secondPassed();
        tests::drainEvents();
        QCOMPARE(claims(), QString());
        QVERIFY(bar->isVisible());
        QCOMPARE(feed.nowHlc(), at);  // what is shown is as of then, and does not grow older
        for (const auto& command : window.context().commands->list())
            if (command.id == QLatin1String("payment.new") || command.id == QLatin1String("cause.retry") || command.id.startsWith(QLatin1String("node.")))
                QVERIFY2(!command.whyNot().isEmpty(), qPrintable(command.id));
    }

    // It does not try again, and says so: whoever sits here would wait for ever.
    void who_is_removed_reads_why_and_not_that_the_cluster_has_gone() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start());
        using Change = view::UserChange::Change;
        const std::string token = cluster.path() + "-ana.token";
        const auto made = cluster.client().change_users({Change::add, {"Ana Ruiz", true, false, false}, {}, "Mara", "", ""});
        QVERIFY(made.ok() && security::write_token_file(token, *made).ok());
        QSettings().clear();
        QSettings().setValue(QStringLiteral("story/done"), true);
        console::shell::Options options;
        options.connectTarget = QString::fromStdString(cluster.cluster().address());
        options.tokenFile = QString::fromStdString(token);
        console::shell::MainWindow window(options);
        window.show();
        const auto& feed = *window.context().feed;
        QTRY_VERIFY_WITH_TIMEOUT(window.live() && feed.connected() && feed.view().nodes().size() == 4, 15000);
        QVERIFY(cluster.client().change_users({Change::remove, {"Ana Ruiz"}, {}, "Mara", "", ""}).ok());
        QTRY_VERIFY_WITH_TIMEOUT(feed.rejectedCount(), 10000);
        QTRY_COMPARE(window.findChild<QPushButton*>(QStringLiteral("band.live"))->text(), QStringLiteral("Disconnected"));
        const auto* bar = window.findChild<console::widgets::AlertBar*>(QStringLiteral("noContactBar"));
        QTRY_VERIFY2_WITH_TIMEOUT(bar->isVisible() && bar->text() == QStringLiteral("The cluster denied access: user Ana Ruiz was removed from this cluster, and the token is revoked"),
                                  qPrintable(bar->text()), 10000);
    }

    // T is up and says nothing: the band names it, as the alert in Watch does.
    void band_and_alert_name_the_same_node() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto* band = console.window().findChild<console::widgets::EnvironmentBand*>();
        QTRY_COMPARE(band->findChild<QPushButton*>(QStringLiteral("band.live"))->text(), QStringLiteral("Live"));
        tests::Script s;
        const std::size_t begin = s.log.size();
        s.now = console.feed().nowHlc() - 10'000'000'000;
        s.all_yes(s.xid(4711), s.payment("INV-4711"));
        std::vector<events::Event> reported(s.log.begin() + static_cast<std::ptrdiff_t>(begin), s.log.end());
        for (auto& event : reported) event.incarnation = 99;  // none of the real nodes' own
        console.feed().inject(std::move(reported));
        console.go(1);
        auto* alert = console.find<console::widgets::AlertBar>(QStringLiteral("alertBar"));
        QTRY_VERIFY2_WITH_TIMEOUT(alert->text().contains(QStringLiteral("T is up but not responding")), qPrintable(alert->text()), 5000);
        console.go(2);
        QTRY_VERIFY2(band->accessibleDescription().startsWith(QStringLiteral("T ")), qPrintable(band->accessibleDescription()));
    }
};

INDOUBT_TEST(ShellContactTest);
#include "shell_contact_test.moc"
