// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/account_changes.h"

#include <limits>

#include "base/account_number.h"
#include "client/api/operator_client.h"
#include "view/filter/order_filter.h"
#include "view/fold/accounts/account_line.h"

namespace indoubt::console::money {

void AccountChanges::show(const view::AccountRow& row) {
    events::AccountLine line = view::line_of(row);
    line.posted_minor = 0;
    if (m_line == line && m_node == row.node) return;
    if (!m_line || m_line->account != line.account || m_node != row.node) m_all.clear();
    m_line = line;
    m_node = row.node;
    client::OrderQuestion question;
    question.filter = "account:\"" + base::parts_of(row.account).number + "\"";
    question.limit = std::numeric_limits<std::size_t>::max();
    question.without_submissions = true;
    const auto ask = [question](client::OperatorClient& c) { return c.orders(question); };
    m_context.executor->run(this, {}, ask, [this, line, node = row.node](const base::Result<client::OrderList>& found) {
        if (!found.ok() || m_line != line || m_node != node) return;  // the postings are still shown
        m_all = found->orders;
        std::erase_if(m_all, [&](const view::GivenOrder& order) {
            return order.node != node || order.account != line.account || order.facts.action_kind == events::ActionKind::open_accounts ||
                   view::is_refused(order);
        });
        emit changed();
    });
}

}  // namespace indoubt::console::money
