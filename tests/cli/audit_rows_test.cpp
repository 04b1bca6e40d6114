// SPDX-License-Identifier: GPL-3.0-or-later
// How far back `indoubtctl audit` reads for its rows.
#include "cli/admin/audit_rows.h"

#include "support/test_main.h"

using namespace indoubt;

namespace {

// Operator actions, newest first. `presses` names the bulk action that each belongs to.
std::vector<view::GivenOrder> orders_of(const std::vector<std::string>& bulk_actions) {
    std::vector<view::GivenOrder> orders;
    for (std::size_t i = 0; i < bulk_actions.size(); ++i) {
        view::GivenOrder order;
        order.node = base::NodeId::of("T");
        order.lsn = bulk_actions.size() - i;
        order.hlc = static_cast<std::int64_t>(order.lsn) * 10;
        order.action = "deliver COMMIT";
        order.xid = {order.node, 1, order.lsn};
        order.press = bulk_actions[i];
        orders.push_back(std::move(order));
    }
    return orders;
}

struct Read {
    std::vector<view::BulkAction> rows;
    std::size_t orders = 0;
};

Read read(const std::vector<view::GivenOrder>& history, std::size_t rows) {
    const auto ask = [&](const client::OrderQuestion& question) -> base::Result<client::OrderList> {
        client::OrderList list;
        for (const auto& order : history) {
            if (question.until_hlc != 0 && order.hlc >= question.until_hlc) continue;
            list.more = list.orders.size() == question.limit;
            if (list.more) break;
            list.orders.push_back(order);
        }
        return list;
    };
    client::OrderQuestion question;
    question.limit = rows;
    client::OrderList found = ask(question).value();
    auto bulk_actions = cli::enough_rows(ask, question, found).value();
    return {std::move(bulk_actions), found.orders.size()};
}

}  // namespace

class AuditRowsTest : public QObject {
    Q_OBJECT
  private slots:
    // A script that runs `tx deliver --filter` every minute starts a new bulk action each time.
    void single_payment_bulk_actions_do_not_read_the_whole_history() {
        std::vector<std::string> bulk_actions;
        for (int i = 0; i < 20'000; ++i) bulk_actions.push_back("minute-" + std::to_string(i));
        const Read answer = read(orders_of(bulk_actions), 200);
        QVERIFY(answer.rows.size() >= 200);
        QVERIFY2(answer.orders <= 400, qPrintable(QString::number(answer.orders)));
    }
    void the_last_row_is_complete() {
        std::vector<std::string> bulk_actions(9, "");
        bulk_actions.insert(bulk_actions.end(), 3'000, "payroll");
        for (int i = 0; i < 20'000; ++i) bulk_actions.push_back("minute-" + std::to_string(i));
        const Read answer = read(orders_of(bulk_actions), 10);
        QCOMPARE(answer.rows[9].payments, std::size_t{3'000});
        QVERIFY2(answer.orders <= 6'600, qPrintable(QString::number(answer.orders)));
    }
    void two_concurrent_bulk_actions_are_both_complete() {
        std::vector<std::string> bulk_actions;
        for (int i = 0; i < 1'001; ++i) bulk_actions.insert(bulk_actions.end(), {"ana", "ben"});
        bulk_actions.insert(bulk_actions.end(), 2'000, "");
        const Read answer = read(orders_of(bulk_actions), 1);
        QCOMPARE(answer.rows[0].payments, std::size_t{1'001});
    }
};

INDOUBT_TEST(AuditRowsTest);
#include "audit_rows_test.moc"
