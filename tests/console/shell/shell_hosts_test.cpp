// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
#include <QMenu>
#include <atomic>

#include "client/fake_cluster.h"
#include "console/places/timeline/timeline_scenes.h"
#include "places/watch/fault_menu.h"
#include "shell/cluster_commands.h"
#include "shell/frame/hosts_bar.h"
#include "support/test_main.h"
#include "view/fold/causes/reachability.h"

using namespace indoubt;

namespace {

// Reports itself and another host, which runs node B.
class OneHostGateway : public tests::FakeCluster {
  public:
    static constexpr std::int64_t since_ns = 1'700'000'000'000'000'000;
    std::atomic<bool> reachable = false;
    std::atomic<client::EventSink*> sink = nullptr;

    base::Result<client::ClusterInfo> info() override {
        auto reply = FakeCluster::info();
        reply->hosts.push_back({.name = "h1", .primary = true, .reachable = true});
        reply->hosts.push_back({.name = "h2", .reachable = reachable, .unreachable_since_ns = since_ns});
        reply->nodes.emplace_back().node = base::NodeId::of("B");
        reply->nodes.back().host = "h2";
        return reply;
    }
    std::unique_ptr<client::Subscription> watch(client::EventSink& to, std::uint64_t) override {
        to.events({view::unreachable_event(base::NodeId::of("B"), "h2", since_ns, since_ns)});
        to.whole(true);
        sink = &to;
        return nullptr;
    }
};

}  // namespace

class ShellHostsTest : public QObject {
    Q_OBJECT
  private slots:
    void an_unreachable_host_is_named_until_another_gateway_reaches_it() {
        constexpr int timeout_ms = 30000;
        const auto gateway = std::make_shared<OneHostGateway>();
        tests::Surroundings all;
        QWidget window;
        const auto* bar = new console::shell::HostsBar(*all.feed, *all.session, &window);
        new console::shell::ClusterCommands(all.context(), &window);
        const auto offersKill = [&all] {
            QMenu menu;
            console::watch::addNodeActions(menu, all.context(), base::NodeId::of("B"), {});
            return std::ranges::any_of(menu.actions(), [](const QAction* entry) { return entry->data() == "node.kill-host.B"; });
        };
        QVERIFY(bar->isHidden() && !offersKill());

        all.executor->setClient(gateway);
        all.feed->attach(gateway);
        QTRY_VERIFY_WITH_TIMEOUT(!bar->isHidden() && all.commands->find(QStringLiteral("node.kill-host.B")), timeout_ms);
        QVERIFY2(bar->text().contains("h2 is unreachable, so the state of B is unknown") && bar->text().contains("(since "),
                 qPrintable(bar->text()));
        QTRY_COMPARE_WITH_TIMEOUT(all.commands->find(QStringLiteral("node.restart.B"))->whyNot(), QStringLiteral("its host is unreachable"),
                                  timeout_ms);
        QVERIFY(offersKill());

        gateway->reachable = true;
        QVERIFY(gateway->sink.load()->start_over());
        gateway->sink.load()->whole(true);
        QTRY_VERIFY_WITH_TIMEOUT(bar->isHidden() && !view::is_unreachable(all.feed->view(), base::NodeId::of("B")), timeout_ms);
    }
};

INDOUBT_TEST(ShellHostsTest);
#include "shell_hosts_test.moc"
