// SPDX-License-Identifier: GPL-3.0-or-later
// No payment is made twice in the gap between a lookup in the index of paid keys and the step that relies on it.
#include "engine/runtime/paid_lookup.h"

#include "support/hand_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::HandCluster;

namespace {

// Its coordinator moves every key to the index immediately, and looks every key up there.
struct AskingCluster : HandCluster {
    AskingCluster() {
        paid_list_keys = 1;
        restart("T");
        open_story_accounts();
        node("T").log.always_asked = true;
    }
    std::vector<ports::PaidQuestion>& asked() { return node("T").log.asked; }
    std::size_t known_here() { return node("T").driver->core().keys().size(); }
    std::int64_t paid_minor() { return 248000 - posted("A", "DE1"); }
};

}  // namespace

class PaidLookupTest : public QObject {
    Q_OBJECT
  private slots:
    void two_submissions_of_one_key_pay_once() {
        AskingCluster cluster;
        cluster.submit(HandCluster::payment("INV-1"));
        cluster.submit(HandCluster::payment("INV-1"));
        QCOMPARE(cluster.asked().size(), std::size_t{2});
        cluster.settle();
        QCOMPARE(cluster.paid_minor(), std::int64_t{12000});
        QVERIFY(cluster.answers.back().duplicate || cluster.answers[cluster.answers.size() - 2].duplicate);
    }

    // The index answers before the key is added, and the key moves from the core to the index before that answer is read.
    void a_stale_lookup_does_not_cause_a_second_payment() {
        AskingCluster cluster;
        cluster.submit(HandCluster::payment("INV-1"));
        cluster.submit(HandCluster::payment("INV-1"));
        const ports::PaidQuestion late = cluster.asked().back();
        cluster.asked().pop_back();
        cluster.settle();
        QCOMPARE(cluster.paid_minor(), std::int64_t{12000});
        QCOMPARE(cluster.known_here(), std::size_t{0});
        cluster.node("T").driver->handle(ports::PaidAnswer{late.number, {}});
        cluster.settle();
        QCOMPARE(cluster.paid_minor(), std::int64_t{12000});
        QVERIFY(cluster.answers.back().duplicate && cluster.answers.back().applied);
    }

    void a_key_in_the_index_does_not_suppress_another_payment() {
        AskingCluster cluster;
        cluster.submit(HandCluster::payment("INV-1"));
        cluster.settle();
        QCOMPARE(cluster.known_here(), std::size_t{0});
        auto other = *HandCluster::payment("INV-1");
        other.refs.end_to_end_id = "another";
        cluster.submit(std::make_shared<const events::Payment>(other));
        cluster.settle();
        QCOMPARE(cluster.answers.back().code, base::ErrorCode::invalid_argument);
        QVERIFY2(cluster.answers.back().text.starts_with("idempotency_key"), cluster.answers.back().text.c_str());
        QCOMPARE(cluster.paid_minor(), std::int64_t{12000});
    }

    // A payment that arrives before the node has started waits in the core, and relies on the core's current key table.
    void no_key_leaves_the_core_before_it_has_started() {
        AskingCluster cluster;
        cluster.node("T").log.always_asked = false;
        cluster.submit(HandCluster::payment("INV-1"));
        cluster.settle();
        cluster.node("T").log.paid.clear();  // the crash lost the index; replay restores the key
        cluster.start(base::NodeId::of("T"));
        QCOMPARE(cluster.known_here(), std::size_t{1});
        cluster.submit(HandCluster::payment("INV-1"));
        QVERIFY(cluster.node("T").log.kept.empty());
        cluster.settle();
        QVERIFY(cluster.answers.back().duplicate);
        QCOMPARE(cluster.paid_minor(), std::int64_t{12000});
        QCOMPARE(cluster.known_here(), std::size_t{0});
    }
};

INDOUBT_TEST(PaidLookupTest);
#include "paid_lookup_test.moc"
