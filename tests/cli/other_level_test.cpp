// SPDX-License-Identifier: GPL-3.0-or-later
// Every command gives a daemon of another API level the same one message, and sends it nothing.
#include "cli/process.h"
#include "client/gateways/scripted_gateway.h"
#include "support/test_main.h"

using namespace indoubt;

class OtherLevelTest : public QObject {
    Q_OBJECT
  private slots:
    void commands_fail_with_one_message() {
        tests::ScriptedGateway older(std::nullopt, "127.0.0.1:0", 0);
        const tests::Daemon home;  // It provides only a token file and private directories.
        const QStringList connection{"--connect", QString::fromStdString(older.address()), "--token-file", home.token_file(), "--json"};
        for (const QString command : {"submit --demo", "tx list", "node restart T", "status", "alerts", "events", "doctor"}) {
            const tests::Answer answer = home.ctl(connection + command.split(' '));
            QVERIFY2(answer.code == 2 && answer.err.count("upgrade the daemon") == 1, qPrintable(command + ": " + answer.text()));
            QCOMPARE(answer.json()["error"].toObject()["reason"].toString(), QString("API_LEVEL_DIFFERS"));
        }
        QVERIFY(older.requests().empty());
    }
};

INDOUBT_TEST(OtherLevelTest);
#include "other_level_test.moc"
