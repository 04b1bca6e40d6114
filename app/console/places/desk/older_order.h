// SPDX-License-Identifier: GPL-3.0-or-later
// Payments of the cluster's logs in the order of a column. The whole history is looked through, so the first ones are the first of all;
// those that come after all that can be held are let go. It is put in order on a worker, again and again while more is found. GUI thread.
#pragma once
#include <QObject>
#include <functional>
#include <vector>

#include "feed/queries/older_payments.h"
#include "ui/widgets/column_sort.h"

namespace indoubt::console::desk {

class OlderOrder : public QObject {
    Q_OBJECT
  public:
    using KeyOf = std::function<widgets::SortKey(const view::Transaction& payment, int column)>;  // any thread

    OlderOrder(const feed::Context& context, feed::OlderPayments* older, KeyOf keyOf, QObject* parent);
    // Whether `older` has to be asked anew: it has let go of what another order needs, or reads on for this one.
    [[nodiscard]] bool setSort(const widgets::ChosenSort& sort);
    // The first so many of those found, as of the last look, and all that have no place yet: whichever of them belong among the first are
    // there.
    std::vector<base::Xid> first(std::size_t most = static_cast<std::size_t>(-1)) const;
    std::size_t size() const { return m_unplaced.size() + m_order.size(); }
    bool whole() const { return !m_sort || (m_unplaced.empty() && m_order.size() == m_older->found().size()); }
    void add(const std::vector<view::TransactionPtr>& left);  // they have just left the view, newest first

  signals:
    void changed();

  private:
    struct Order {
        std::vector<base::Xid> listed;
        std::unordered_set<base::Xid, base::IdHash> surplus;
    };
    void forget();
    void look();
    void take(const Order& order, std::size_t placed);

    feed::Context m_context;
    feed::OlderPayments* m_older;
    const KeyOf m_keyOf;
    widgets::ChosenSort m_sort;
    std::vector<base::Xid> m_order, m_unplaced;  // the second: newest first
    quint64 m_question = 0;
    bool m_looking = false;
};

}  // namespace indoubt::console::desk
