// SPDX-License-Identifier: GPL-3.0-or-later
// Payments leave the console while others are put in order: each keeps its row.
#include "places/desk/older_order.h"

#include <algorithm>

#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::console;

class DeskOlderOrderTest : public QObject {
    Q_OBJECT
  private slots:
    void what_leaves_while_others_are_put_in_order_is_there_all_the_time() {
        tests::Script script;
        constexpr std::uint64_t count = 9;
        for (std::uint64_t i = 1; i <= count; ++i)
            script.commit(script.xid(i), script.payment("INV-" + std::to_string(i), 1000 - static_cast<std::int64_t>(i)));
        const view::View view = tests::fold(script.log);

        shell::Parts parts;
        feed::OlderPayments older(parts.context);
        const auto amount = [](const view::Transaction& t, int) { return widgets::SortKey{{}, t.payment->amount.minor, false}; };
        desk::OlderOrder order(parts.context, &older, amount, nullptr);
        QVERIFY(!order.setSort(widgets::ColumnSort{0, false}));
        std::vector<base::Xid> left;
        int lost = 0, looks = 0;
        const auto looked = [&] {
            const auto listed = order.first();
            ++looks;
            for (const auto& xid : left) lost += std::count(listed.begin(), listed.end(), xid) == 1 ? 0 : 1;
        };
        connect(&order, &desk::OlderOrder::changed, this, looked);
        for (std::uint64_t i = 1; i <= count; i += 3) {  // the first ones are being put in order when the next come
            left.insert(left.end(), {script.xid(i), script.xid(i + 1), script.xid(i + 2)});
            order.add({view.find(script.xid(i + 2)), view.find(script.xid(i + 1)), view.find(script.xid(i))});
            looked();
        }
        QTRY_VERIFY(order.whole());
        QVERIFY(looks > 3);
        QCOMPARE(lost, 0);
        std::reverse(left.begin(), left.end());
        QVERIFY(std::vector(order.first()) == left);
    }
};

INDOUBT_TEST(DeskOlderOrderTest);
#include "desk_older_order_test.moc"
