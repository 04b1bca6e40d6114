// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/held_branches.h"

#include "support/test_main.h"

using namespace indoubt;
using cluster::HeldBranches;
using cluster::HeldByXid;

class HeldBranchesTest : public QObject {
    Q_OBJECT
    const base::Xid m_xid{base::NodeId::of("app"), 1, 7, 1};

    static databases::Branch branch(const std::string& listed, std::uint64_t transaction = 0) {
        databases::Branch one;
        one.listed = listed;
        one.transaction = transaction;
        return one;
    }
    static HeldBranches held(std::vector<databases::Branch> branches, bool stands) {
        HeldBranches one;
        one.branches = std::move(branches);
        one.stands = stands;
        one.identity = "here";
        return one;
    }

  private slots:
    void what_its_manager_settles_at_once_leaves_no_trace() {
        HeldByXid all{{m_xid, held({branch("a")}, false)}};
        QVERIFY(cluster::take_listed(all, {}).empty());
        QVERIFY(all.empty());
    }

    void each_branch_that_stands_and_is_gone_is_reported_once() {
        HeldByXid all{{m_xid, held({branch("a"), branch("b")}, true)}};
        const auto gone = cluster::take_listed(all, {{m_xid, held({branch("b")}, false)}});
        QCOMPARE(gone.size(), std::size_t{1});
        QCOMPARE(gone.front().branch.listed, std::string("a"));
        QCOMPARE(gone.front().identity, std::string("here"));
        QVERIFY(all.at(m_xid).stands && !all.at(m_xid).over());
        QVERIFY(cluster::take_listed(all, {{m_xid, held({branch("b")}, false)}}).empty());
        QCOMPARE(cluster::take_listed(all, {}).size(), std::size_t{1});
        QVERIFY(all.at(m_xid).over());
    }

    // PostgreSQL: an application may use a name again as soon as it is free.
    void another_transaction_with_the_same_name_is_another_branch() {
        HeldByXid all{{m_xid, held({branch("a", 100)}, true)}};
        const auto gone = cluster::take_listed(all, {{m_xid, held({branch("a", 200)}, false)}});
        QCOMPARE(gone.size(), std::size_t{1});
        QCOMPARE(gone.front().branch.transaction, std::uint64_t{100});
        QVERIFY(all.at(m_xid).branches.empty());
    }

    void a_hidden_branch_is_not_over_until_it_is_listed_again() {
        HeldByXid all{{m_xid, held({}, true)}};
        all.at(m_xid).hidden = {branch("a")};
        QVERIFY(cluster::take_listed(all, {}).empty());
        QVERIFY(!all.at(m_xid).over());
        cluster::take_listed(all, {{m_xid, held({branch("a")}, false)}});
        QVERIFY(all.at(m_xid).hidden.empty());
        QCOMPARE(all.at(m_xid).branches.size(), std::size_t{1});
    }

    void what_the_log_keeps_of_them_comes_back() {
        auto before = held({branch("gid with\ttabs", 4711), branch("'61','',1")}, true);
        before.branches.front().database = "shop";
        before.branches.front().owner = "ana";
        HeldBranches after;
        cluster::branches_from_bytes(cluster::branches_as_bytes(before), after);
        QCOMPARE(after.identity, before.identity);
        QCOMPARE(after.branches.size(), std::size_t{2});
        QCOMPARE(after.branches.front().listed, before.branches.front().listed);
        QCOMPARE(after.branches.front().database, std::string("shop"));
        QCOMPARE(after.branches.front().owner, std::string("ana"));
        QCOMPARE(after.branches.front().transaction, std::uint64_t{4711});
        QCOMPARE(after.branches.back().listed, before.branches.back().listed);
        cluster::branches_from_bytes("cut\toff", after);
        QCOMPARE(after.branches.size(), std::size_t{1});
    }
};

INDOUBT_TEST(HeldBranchesTest);
#include "held_branches_test.moc"
