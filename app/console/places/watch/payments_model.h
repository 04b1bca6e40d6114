// SPDX-License-Identifier: GPL-3.0-or-later
// The live list of payments. A row is a position in an index vector over the view; text is made in data(). Newest first, or, for
// what is stuck, under a head per cause and most urgent first. While `setHeld(true)` the order stands still: rows update in
// place, new ones wait and are counted (`pendingChanged`), `apply()` lets them in. Everything is filtered on a worker, newest first, and shown
// as it is found; afterwards only what changed is looked at. Below what the view holds the list goes on with what only the cluster's logs
// know, as far as somebody looks (`showTo`). In the order of a column the first ones are the first of all, those of the logs, too: the whole history
// is looked through, and the list put in order anew as more is found. GUI thread.
#pragma once
#include <QElapsedTimer>
#include <deque>
#include <functional>
#include <optional>
#include <unordered_map>
#include <unordered_set>

#include <stop_token>

#include "events/references.h"
#include "feed/queries/lock_waits.h"
#include "feed/queries/older_payments.h"
#include "ui/theme/glyphs.h"
#include "places/watch/payments_sort.h"
#include "ui/widgets/column.h"

namespace indoubt::console::watch {

struct PaymentCell;

// Does this payment belong into the list? Must be callable from any thread (plain values inside).
using Predicate = std::function<bool(const view::View&, const view::Transaction&, std::int64_t nowHlc)>;

class PaymentsModel : public widgets::ColumnsModel<widgets::TextColumn<PaymentCell>> {
    Q_OBJECT
  public:
    // payments_columns.cpp describes each. A person's choice is kept by its name there, so a new one may stand anywhere.
    enum Column {
        Started, State, Age, Reference, XidColumn, Parties, Amount, Votes, OnHold, Due, Waiting, Behind, LastEvent,
        // Those only who ask for them see.
        EndToEnd,  // and the references behind it
        DebtorAccount = EndToEnd + int(events::reference_kinds.size()) - 1, CreditorAccount, Remark, Protocol, Claimed, ColumnCount
    };
    static Columns describe();                     // in this order
    enum class Order { NewestFirst, ByCause };

    PaymentsModel(const feed::Context& context, QObject* parent = nullptr);

    // Empty predicate: all. The first of the answer comes within a moment, the whole by `rebuilt`. `text`: the same for the cluster's logs;
    // where a predicate has none they are not asked.
    void setFilter(Predicate predicate, Order order, const QString& text = {});
    void showTo(int row);                          // somebody looks so far down
    // All was looked through, the history too as far as the logs could be asked: what is not in the list is nowhere.
    bool settled() const;
    const feed::OlderPayments& older() const { return *m_older; }
    void setOlderMost(std::size_t payments) { m_older->setMost(payments); }  // that stand in a column's order
    Order order() const { return m_order; }
    void setSort(widgets::ChosenSort sort);  // nothing: the list's own order
    const widgets::ChosenSort& sort() const { return m_sort; }
    void setHeld(bool held);
    bool held() const { return m_held; }
    void apply();                                  // takes in what waited
    int pending() const { return m_sort && !m_held ? 0 : static_cast<int>(m_pending.size()); }  // a sorted list soon has them
    quint64 matching() const;                      // payments in the list, heads not counted
    quint64 total() const;
    QStringList participants() const;              // letters of the votes column
    base::Xid xidAt(int row) const;                // empty: a head, or out of range
    view::TransactionPtr transactionAt(int row) const;  // null: likewise, or it has just left the view
    int rowOf(const base::Xid& xid) const;         // -1: not in the list
    void toggleGroup(int row);
    bool isGroup(int row) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    Qt::ItemFlags flags(const QModelIndex& index) const override;

  signals:
    void rebuilt();
    void countsChanged();
    void pendingChanged(int payments);

  private:
    struct Row {
        base::Xid xid;     // empty: head of group `group`
        int group = -1;
    };
    struct Group {
        QString title, tail;
        theme::Glyph glyph = theme::Glyph::None;
        std::vector<base::Xid> payments;
        QString key;
    };
    using Xids = std::unordered_set<base::Xid, base::IdHash>;
    // All that a list of some hundred thousand needs, made and let go on a worker: the GUI thread only exchanges it.
    struct Content {
        std::deque<Row> rows;              // oldest first
        Xids known;
    };
    struct Built {
        std::shared_ptr<Content> content;
        bool first = true, whole = false;
        qint64 sortMs = 0;
        std::vector<view::TransactionPtr> left = {};  // the view, since the list was last put in order
        Xids surplus = {};                            // of the older ones: they come after all that can be listed
    };
    void onAdvanced(const feed::FeedDelta& delta);
    void onSecond();
    void rebuild(bool anew = false);
    void take(const Built& built);
    void admit(const std::vector<base::Xid>& changed);
    void askOlder();
    void showOlder();
    void dropOlder();
    bool goesOn() const { return m_order == Order::NewestFirst && (!m_predicate || !m_text.isEmpty()); }
    Order rowsOrder() const { return m_sort ? Order::NewestFirst : m_order; }
    int localRows() const { return static_cast<int>(m_rows.size()); }
    void group();
    void prepend(const std::vector<base::Xid>& xids);
    bool matches(const view::Transaction& transaction) const;
    int rowIndex(int row) const { return m_shownOrder == Order::NewestFirst ? localRows() - 1 - row : row; }
    QVariant groupData(const Row& row, int column, int role) const;
    QVariant cell(const view::Transaction& transaction, int column, int role) const;
    int alignment(int column) const;
    std::int64_t dueKey(const view::Transaction& transaction) const;
    view::TransactionPtr found(const base::Xid& xid) const;
    void trim();

    feed::Context m_context;
    Predicate m_predicate;
    Order m_order = Order::NewestFirst, m_shownOrder = Order::NewestFirst;  // shown: of m_rows, until the answer is there
    std::size_t m_participantsSeen = 0;
    std::deque<Row> m_rows;                        // NewestFirst: oldest at the front, shown from the back; ByCause: as shown
    Xids m_known;                                  // all in m_rows or m_pending
    std::vector<base::Xid> m_pending;
    std::vector<Group> m_groups;
    std::unordered_set<std::string> m_closed;      // heads folded by hand
    widgets::ChosenSort m_sort;
    view::View m_sorted;                           // as it was put in order: what leaves meanwhile is still told
    QElapsedTimer m_sortedSince;
    qint64 m_sortMs = 0;
    bool m_unsorted = false;                       // something has changed since
    quint64 m_droppedSeen = 0;
    bool m_held = false, m_building = false, m_anew = false;  // anew: what is shown is of another question
    std::stop_source m_scan;
    std::vector<base::Xid> m_missed;               // changed while everything was looked through
    feed::OlderPayments* m_older;
    feed::LockWaits* m_waits;
    QString m_text;
    int m_olderRows = 0, m_shownTo = 0;
    view::View m_before;                           // while older ones are asked for: who leaves the view is taken from here and joins them
    std::vector<base::NodeId> m_participants;
    // Each cell of a row is asked for a dozen things: the payment asked for last, as of what the feed shows.
    mutable base::Xid m_foundXid;
    mutable view::TransactionPtr m_found;
};

}  // namespace indoubt::console::watch
