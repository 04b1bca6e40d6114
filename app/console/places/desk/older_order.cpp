// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/older_order.h"

#include <algorithm>

namespace indoubt::console::desk {

OlderOrder::OlderOrder(const feed::Context& context, feed::OlderPayments* older, KeyOf keyOf, QObject* parent)
    : QObject(parent), m_context(context), m_older(older), m_keyOf(std::move(keyOf)) {
    connect(older, &feed::OlderPayments::cleared, this, &OlderOrder::forget);
    connect(older, &feed::OlderPayments::changed, this, &OlderOrder::look);
}

bool OlderOrder::setSort(const widgets::ChosenSort& sort) {
    if (sort == m_sort) return false;
    const bool anew = m_older->asked() && m_sort && (!sort || m_older->gone() > 0);
    m_sort = sort;
    forget();
    look();
    return anew;
}

void OlderOrder::forget() {
    ++m_question;
    m_order.clear();
    m_unplaced.clear();
}

std::vector<base::Xid> OlderOrder::first(std::size_t most) const {
    std::vector<base::Xid> xids = m_unplaced;
    xids.insert(xids.end(), m_order.begin(), m_order.begin() + static_cast<std::ptrdiff_t>(std::min(most, m_order.size())));
    return xids;
}

void OlderOrder::add(const std::vector<view::TransactionPtr>& left) {
    std::vector<base::Xid> added;
    for (auto t = left.rbegin(); t != left.rend(); ++t) {
        if (m_older->find((*t)->xid)) continue;
        m_older->add(*t);
        added.push_back((*t)->xid);
    }
    m_older->keepNewest();
    if (!m_sort || added.empty()) return;
    m_unplaced.insert(m_unplaced.begin(), added.rbegin(), added.rend());
    look();
}

void OlderOrder::look() {
    if (m_looking || whole()) return;
    m_looking = true;
    const auto work = [older = std::vector(m_older->found().begin(), m_older->found().end()), keyOf = m_keyOf, sort = *m_sort,
                       most = m_older->most()] {
        widgets::Sorting<base::Xid> keys;
        keys.reserve(older.size());
        for (const auto& payment : older) keys.emplace_back(keyOf(*payment, sort.column), payment->xid);
        widgets::putInOrder(keys, sort.down);
        Order order;
        for (const auto& [key, xid] : keys)
            if (order.listed.size() < most)
                order.listed.push_back(xid);
            else
                order.surplus.insert(xid);
        return order;
    };
    m_context.executor->background(this, {}, work, [this, question = m_question, placed = m_unplaced.size()](const Order& order) {
        m_looking = false;
        if (question == m_question) take(order, placed);
        look();
    });
}

// Others may have come since it was asked for: they stay where they are.
void OlderOrder::take(const Order& order, std::size_t placed) {
    m_order = order.listed;
    m_unplaced.resize(m_unplaced.size() - placed);
    m_older->letGo(order.surplus);
    emit changed();
}

}  // namespace indoubt::console::desk
