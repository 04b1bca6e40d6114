// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/held_order.h"

#include <algorithm>

#include "support/test_main.h"

using namespace indoubt;
using view::Cause;

namespace {

Cause waiting_for(const char* node, std::size_t payments, Cause::Kind kind = Cause::Kind::node_down) {
    Cause cause;
    cause.kind = kind;
    cause.node = base::NodeId::of(node);
    cause.since_hlc = 1;
    cause.payments.resize(payments);
    return cause;
}

QString order(std::vector<Cause> causes, const std::vector<Cause>& before) {
    view::hold_order(view::View(), causes, before);
    QString names;
    for (const Cause& cause : causes) names += QString::fromStdString(cause.node.name());
    return names;
}

}  // namespace

class HeldOrderTest : public QObject {
    Q_OBJECT
  private slots:
    void nearly_equal_causes_keep_their_places() {
        const std::vector<Cause> before{waiting_for("B", 40), waiting_for("C", 39)};
        QCOMPARE(order({waiting_for("C", 42), waiting_for("B", 40)}, before), QString("BC"));
        QCOMPARE(order({waiting_for("C", 49), waiting_for("B", 40)}, before), QString("BC"));
        QCOMPARE(order({waiting_for("C", 50), waiting_for("B", 40)}, before), QString("CB"));
        QCOMPARE(order({waiting_for("C", 2), waiting_for("B", 1)}, before), QString("BC"));
        QCOMPARE(order({waiting_for("C", 3), waiting_for("B", 1)}, before), QString("CB"));
    }
    void a_new_or_more_severe_cause_is_sorted_into_place() {
        const std::vector<Cause> before{waiting_for("B", 40), waiting_for("C", 39)};
        QCOMPARE(order({waiting_for("A", 41), waiting_for("B", 40), waiting_for("C", 39)}, before), QString("BCA"));
        QCOMPARE(order({waiting_for("A", 60), waiting_for("C", 40), waiting_for("B", 39)}, before), QString("ABC"));
        QCOMPARE(order({waiting_for("B", 1), waiting_for("C", 1, Cause::Kind::damage)}, {waiting_for("C", 1, Cause::Kind::damage)}),
                 QString("BC"));
        QCOMPARE(order({waiting_for("C", 39), waiting_for("B", 0)}, before), QString("CB"));
    }
    void three_fluctuating_causes_keep_their_order() {
        std::vector<Cause> shown{waiting_for("A", 20), waiting_for("B", 20), waiting_for("C", 20)};
        for (std::size_t turn = 0; turn < 50; ++turn) {
            std::vector<Cause> now{waiting_for("A", 20 + turn % 3), waiting_for("B", 20 + turn * 7 % 4),
                                   waiting_for("C", 20 + turn * 5 % 4)};
            std::stable_sort(now.begin(), now.end(), [](const auto& a, const auto& b) { return a.payments.size() > b.payments.size(); });
            view::hold_order(view::View(), now, shown);
            QCOMPARE(order(now, {}), QString("ABC"));
            shown = now;
        }
    }
};

INDOUBT_TEST(HeldOrderTest);
#include "held_order_test.moc"
#include "view/fold/view.h"
