// SPDX-License-Identifier: GPL-3.0-or-later
// What a new user finds in the drill: each transaction is complete, its manager is identified, and the managers' logs show how to resolve
// it.
#include <QDir>
#include <QTemporaryFile>
#include <QTest>
#include <map>

#include "support/test_main.h"
#include "xa/databases/judge.h"
#include "xa/databases/survey.h"
#include "xa/drill/stuck.h"

using namespace indoubt;
using databases::Judgement;
using databases::Resolution;

class DrillTest : public QObject {
    Q_OBJECT

  private slots:
    // At startup MariaDB removes every temporary table that it finds, including those that another server is using.
    void a_private_server_leaves_the_temporary_tables_of_others_alone() {
        QTemporaryFile table(QDir::temp().filePath(QStringLiteral("#sql-temptable-XXXXXX.MAI")));
        QVERIFY(table.open() && QFile::exists(table.fileName()));  // Qt gives it a name only when asked for one
        const auto server = drill::PrivateServer::start(databases::Engine::mariadb);
        QVERIFY2(server, server ? "" : server.error().message.c_str());
        QVERIFY(QFile::exists(table.fileName()));
    }

    void every_stuck_transaction_is_explained_and_resolved() {
        auto stuck = drill::Stuck::start();
        QVERIFY2(stuck, stuck ? "" : stuck.error().message.c_str());
        const auto decisions = databases::Decisions::read((*stuck)->logs());
        QVERIFY2(decisions, decisions ? "" : decisions.error().message.c_str());
        QCOMPARE(decisions->size(), std::size_t{2});
        auto servers = databases::survey({(*stuck)->postgres(), (*stuck)->mariadb()});
        for (const auto& one : servers) QVERIFY2(one.look, one.look ? "" : one.look.error().message.c_str());

        QStringList seen;
        std::vector<databases::Place> places;
        for (const auto& one : servers)
            for (const auto& branch : one.look->branches) places.push_back({one.attached.name, one.server->about().engine, branch});
        for (const auto& global : databases::together(places)) {
            const std::int64_t prepared_ms = global.places.back().branch.prepared_ms;
            const Judgement with = judge(global.maker(), prepared_ms, *decisions), without = judge(global.maker(), prepared_ms, {});
            seen << QStringLiteral("%1 %2 %3 %4 %5")
                        .arg(QString::fromStdString(std::string(databases::word(global.maker().manager))))
                        .arg(global.places.size())
                        .arg(QString::fromStdString(with.resolution ? std::string(word(*with.resolution)) : "-"),
                             QString::fromStdString(std::string(word(with.sure))), QString::fromStdString(std::string(word(without.sure))));
            QVERIFY(!without.resolution);
            if (!with.resolution) continue;
            for (const auto& place : global.places) {
                const auto& at = place.engine == databases::Engine::postgresql ? servers[0] : servers[1];
                const auto settled = at.server->settle(place.branch, *with.resolution);
                QVERIFY2(settled.end == databases::Settled::End::done, settled.text.c_str());
            }
        }
        seen.sort();
        QCOMPARE(seen, (QStringList{"atomikos 2 COMMIT certain unknown", "bitronix 2 - unknown unknown",
                                    "narayana 2 COMMIT certain unknown", "narayana 2 ROLLBACK likely unknown",
                                    "sqlalchemy 1 - unknown unknown", "subscription 1 - leave alone leave alone"}));
    }
};

INDOUBT_TEST(DrillTest);
#include "drill_test.moc"
