// SPDX-License-Identifier: GPL-3.0-or-later
// An operator drains a bank in the console, and resumes it.
#include <QMenu>

#include "console/support/story_support.h"
#include "feed/session/command_registry.h"
#include "places/watch/fault_menu.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class ShellDrainTest : public QObject {
    Q_OBJECT

  private slots:
    void a_bank_is_drained_from_its_menu_and_resumed_by_another_window() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const QStringList connection{"--connect", QString::fromStdString(live.cluster().address()), "--token-file",
                                     QString::fromStdString(live.cluster().token_file().string())};
        const auto bank = base::NodeId::of("B");
        const auto drain = [&] {
            const auto nodes = live.client().info().value().nodes;
            return std::ranges::find(nodes, bank, &view::NodeFacts::node)->drain;
        };
        {
            tests::ConsoleUnderTest console(connection);
            QVERIFY(console.untilLive());
            QVERIFY(!console.context().commands->run("node.resume.B"));
            QVERIFY(!console.context().commands->run("node.drain.T"));
            QMenu menu(&console.window());
            console::watch::addNodeActions(menu, console.context(), bank, {});
            const auto actions = menu.actions();
            const auto entry = std::ranges::find(actions, QString("Drain B"), &QAction::text);
            QVERIFY(entry != actions.end());
            (*entry)->trigger();
            QTRY_COMPARE(drain(), view::Drain::requested);
        }
        tests::ConsoleUnderTest console(connection);
        QVERIFY(console.untilLive());
        QTRY_VERIFY(console.context().commands->run("node.resume.B"));
        QTRY_COMPARE(drain(), view::Drain::none);
    }
};

INDOUBT_TEST(ShellDrainTest);
#include "shell_drain_test.moc"
