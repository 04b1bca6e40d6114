// SPDX-License-Identifier: GPL-3.0-or-later
// The coordinator and a participant have both lost their logs, and the payments come from a version whose branches stored only their own
// legs. No record proves what the participant had booked, but the imbalance is listed as damage, with amounts, and can be repaired.
#include <QDir>

#include "cluster/node_files.h"
#include "formats/unpack.h"
#include "storage/backup/verify.h"
#include "support/test_main.h"
#include "view/fold/outcomes/damage.h"

using namespace indoubt;
using base::NodeId;

class LostOlderTest : public QObject {
    Q_OBJECT

  private slots:
    void an_imbalance_in_the_remaining_legs_is_repairable_damage() {
        tests::LiveCluster live;
        const QString data = QString::fromStdString(live.path());
        const QString unpacked = tests::unpack_cluster("3", "one-coordinator", QFileInfo(data).path());
        QVERIFY(QDir().rename(unpacked, data));
        QVERIFY(live.start().ok());
        const std::string other_account = "DE40900000010000990001";
        std::map<std::string, std::int64_t> opened;
        for (const std::string& account : {tests::mara_account, other_account}) {
            const auto history = live.client().history(account);
            QVERIFY(history.ok());
            opened[account] = history->account.opening_minor;
        }
        QCOMPARE(opened[tests::mara_account], 248000);
        live.stop();
        tests::remove_node_files(live.path(), "T");
        tests::remove_node_files(live.path(), "A");
        QVERIFY(live.start().ok());

        const auto damaged = [&] {
            std::vector<view::TransactionPtr> found;
            if (const auto list = live.client().list("is:damaged", 1000))
                for (const auto& one : list->transactions)
                    if (one->branch(NodeId::of("A")) && view::damage_open(*one, *one->branch(NodeId::of("A")))) found.push_back(one);
            return found;
        };
        QTRY_VERIFY(damaged().size() >= 8);
        for (const auto& [account, minor] : opened)
            QVERIFY(live.client().open_accounts(NodeId::of("A"), {{account, "", base::Currency::of("EUR"), minor, -1}}, "Ana").ok());
        for (const auto& payment : damaged()) {
            QVERIFY(payment->damage_minor > 0);
            client::OrderRequest order;
            order.xid = payment->xid;
            order.action = client::Action::compensate;
            order.branch = NodeId::of("A");
            order.actor = "Ana";
            order.reason = "compared with the statement of that day";
            const auto done = live.client().order(order);
            QVERIFY2(done.ok(), done.ok() ? "" : done.error().message.c_str());
        }
        live.stop();
        const auto verdict = backup::verify(backup::logs_in(live.path()), {});
        for (const auto& node : verdict.nodes) QVERIFY2(node.problems.empty(), node.problems.empty() ? "" : node.problems.front().c_str());
        for (const auto& sum : verdict.sums) QVERIFY(sum.agrees());
    }
};

INDOUBT_TEST(LostOlderTest);
#include "lost_older_test.moc"
