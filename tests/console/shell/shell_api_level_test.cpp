// SPDX-License-Identifier: GPL-3.0-or-later
// The console says which side to upgrade when its daemon has another API level.
#include <QLabel>
#include <QTemporaryDir>
#include <fstream>

#include "client/gateways/scripted_gateway.h"
#include "console/support/story_support.h"
#include "support/test_main.h"

using namespace indoubt;

class ShellApiLevelTest : public QObject {
    Q_OBJECT
  private slots:
    void the_start_page_names_the_side_to_upgrade() {
        const QTemporaryDir directory;
        console::shell::Options options;
        options.tokenFile = directory.filePath("token");
        std::ofstream(options.tokenFile.toStdString()) << std::string(64, 'a') << "\n";
        QFile::setPermissions(options.tokenFile, QFile::ReadOwner | QFile::WriteOwner);
        for (const auto& [level, advice] : {std::pair(0U, "upgrade the daemon"), {rpcs::api_level + 1, "upgrade this client"}}) {
            tests::ScriptedGateway daemon(std::nullopt, "127.0.0.1:0", level);
            options.connectTarget = QString::fromStdString(daemon.address());
            console::shell::MainWindow window(options);
            window.show();
            QTRY_COMPARE(window.findChild<QLabel*>("startPage.advice")->text(), QString("Nothing was changed. Retry after the upgrade."));
            const auto names_side = [advice](const QLabel* label) { return label->isVisible() && label->text().contains(advice); };
            QCOMPARE(std::ranges::count_if(window.findChildren<QLabel*>(), names_side), 1);
            QVERIFY(!window.live() && daemon.requests().empty());
        }
    }
};

INDOUBT_TEST(ShellApiLevelTest);
#include "shell_api_level_test.moc"
