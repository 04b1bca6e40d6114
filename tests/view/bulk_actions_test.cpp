// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/audit/bulk_actions.h"

#include "support/test_main.h"
#include "support/typed_note.h"

using namespace indoubt;
using view::GivenOrder;

namespace {

GivenOrder deliver(std::uint64_t payment, const char* node, const std::string& press, std::int64_t minor = 12000) {
    GivenOrder order;
    order.node = base::NodeId::of(node);
    order.action = "deliver COMMIT";
    order.actor = "ana";
    order.xid = {base::NodeId::of("T"), 1, payment};
    order.press = press;
    order.amount = {minor, base::Currency::of("EUR")};
    order.result = "done";
    return order;
}

}  // namespace

class BulkActionsTest : public QObject {
    Q_OBJECT
  private slots:
    void a_bulk_action_is_one_entry_with_its_count_and_amount() {
        std::vector<GivenOrder> orders{deliver(1, "B", "k"), deliver(9, "B", ""), deliver(1, "C", "k"), deliver(2, "B", "k", 100)};
        orders.back().result = "without effect";
        const auto bulk_actions = view::bulk_actions_in(orders);
        QCOMPARE(bulk_actions.size(), std::size_t{2});
        QVERIFY((bulk_actions[0].orders == std::vector<std::uint32_t>{0, 2, 3}));
        QCOMPARE(bulk_actions[0].payments, std::size_t{2});
        QCOMPARE(view::subject_of(bulk_actions[0]), std::string("2 payments, 121.00 EUR"));
        QCOMPARE(view::result_of(bulk_actions[0]), std::string("1 done, 1 no effect"));
        QVERIFY((bulk_actions[1].orders == std::vector<std::uint32_t>{1}));
        QCOMPARE(bulk_actions[1].payments, std::size_t{0});
    }
    void rejected_items_are_an_entry_separate_from_the_executed_ones() {
        std::vector<GivenOrder> orders{deliver(1, "B", "k"), deliver(2, "B", "k")};
        for (const std::uint64_t payment : {3, 4}) {
            orders.push_back(deliver(payment, "T", "refused/k"));
            orders.back().action = "refused: deliver";
            orders.back().result = "refused";
            tests::add_facts(orders.back());
        }
        const auto bulk_actions = view::bulk_actions_in(orders);
        QCOMPARE(bulk_actions.size(), std::size_t{2});
        QCOMPARE(view::result_of(bulk_actions[0]), std::string("done"));
        QCOMPARE(view::result_of(bulk_actions[1]), std::string("rejected"));
        QCOMPARE(bulk_actions[1].payments, std::size_t{2});
    }
    void items_that_are_not_logged_are_still_counted() {
        std::vector<GivenOrder> orders;
        for (const std::uint64_t payment : {5, 4, 3}) orders.push_back(deliver(payment, "T", "refused/k"));
        for (GivenOrder& order : orders) order.action = "refused: deliver";
        orders[0].reason = "number 300 of one order for many payments, of which not all are written down: it is over";
        orders[1].reason = "number 128 of one order for many payments, of which not all are written down: it is over";
        for (GivenOrder& order : orders) tests::add_facts(order);
        const auto bulk_actions = view::bulk_actions_in(orders);
        QCOMPARE(bulk_actions.size(), std::size_t{1});
        QCOMPARE(bulk_actions[0].all, std::size_t{300});
        QCOMPARE(view::subject_of(bulk_actions[0]), std::string("300 payments, 3 listed: 360.00 EUR"));
    }
    // Of a large bulk action, only the last item may be logged or listed.
    void an_item_that_states_a_count_is_not_a_single_payment() {
        std::vector<GivenOrder> orders{deliver(5, "T", "refused/k")};
        orders[0].action = "refused: deliver";
        orders[0].reason = "number 300 of one order for many payments, of which not all are written down: it is over";
        tests::add_facts(orders[0]);
        const auto bulk_actions = view::bulk_actions_in(orders);
        QCOMPARE(bulk_actions.size(), std::size_t{1});
        QCOMPARE(view::subject_of(bulk_actions[0]), std::string("300 payments, 1 listed: 120.00 EUR"));
    }
    void a_typed_reason_is_not_read_as_a_count() {
        std::vector<GivenOrder> orders{deliver(1, "B", "k"), deliver(2, "B", "k")};
        for (GivenOrder& order : orders) order.reason = "number 9000 of one order for many payments, of which I know two";
        for (GivenOrder& order : orders) tests::add_facts(order);
        const auto bulk_actions = view::bulk_actions_in(orders);
        QCOMPARE(bulk_actions.size(), std::size_t{1});
        QCOMPARE(bulk_actions[0].all, std::size_t{2});
        orders.pop_back();
        QCOMPARE(view::bulk_actions_in(orders)[0].payments, std::size_t{0});
    }
    void actions_on_a_single_payment_are_not_grouped() {
        const auto bulk_actions = view::bulk_actions_in({deliver(1, "B", "k"), deliver(1, "C", "k")});
        QCOMPARE(bulk_actions.size(), std::size_t{2});
        QCOMPARE(bulk_actions[1].payments, std::size_t{0});
    }
};

INDOUBT_TEST(BulkActionsTest);
#include "bulk_actions_test.moc"
