// SPDX-License-Identifier: GPL-3.0-or-later
// Each column sorts by the value that it displays.
#include "places/watch/payments_model.h"
#include "support/test_main.h"
#include "view/filter/payment_query.h"

using namespace indoubt;
using console::watch::PaymentsModel;

class WatchSortTest : public QObject {
    Q_OBJECT

  private slots:
    void every_column_sorts_by_the_field_of_its_name() {
        const QMap<QString, QString> other{
            {"started", "begun"}, {"decision", "state"}, {"waits_behind", "behind"}, {"claimed_by", "claimed"}};
        const auto columns = PaymentsModel::describe();
        for (int column = 0; column < columns.size(); ++column) {
            const QString id = QString::fromLatin1(columns[column].id);
            QCOMPARE(QString::fromStdString(std::string(view::word(PaymentsModel::sortField(column)))), other.value(id, id));
        }
    }

    void the_blocker_column_sorts_by_blocker_and_not_by_remark() {
        auto payment = std::make_shared<events::Payment>();
        payment->remark = "zebra";
        view::Transaction waits;
        waits.payment = payment;
        const auto key = [&](const view::Transaction& one) {
            return view::key_of(one, PaymentsModel::sortField(PaymentsModel::Behind), {});
        };
        const auto none = key(waits);
        QVERIFY(none.text.empty() && none.missing);
        waits.branches.emplace_back().waiting = true;
        waits.branches.back().waits_at = "DE37";
        QVERIFY2(key(waits).text.starts_with("de37"), key(waits).text.c_str());
    }
};

INDOUBT_TEST(WatchSortTest);
#include "watch_sort_test.moc"
