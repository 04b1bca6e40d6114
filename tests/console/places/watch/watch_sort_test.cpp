// SPDX-License-Identifier: GPL-3.0-or-later
// Whoever sorts by a column gets the order of what it shows.
#include "places/watch/payments_model.h"
#include "places/watch/payments_sort.h"
#include "support/test_main.h"

using namespace indoubt;
using console::watch::PaymentsModel;

class WatchSortTest : public QObject {
    Q_OBJECT

  private slots:
    void what_it_waits_behind_sorts_by_that_and_not_by_the_remark() {
        auto payment = std::make_shared<events::Payment>();
        payment->remark = "zebra";
        view::Transaction waits;
        waits.payment = payment;
        const auto key = [&](const view::Transaction& one) { return console::watch::keyOf(view::View(), one, PaymentsModel::Behind, 0); };
        const auto none = key(waits);
        QVERIFY(none.text.empty() && none.empty);
        waits.branches.emplace_back().waiting = true;
        waits.branches.back().waits_at = "DE37";
        QVERIFY2(key(waits).text.starts_with("de37"), key(waits).text.c_str());
    }
};

INDOUBT_TEST(WatchSortTest);
#include "watch_sort_test.moc"
