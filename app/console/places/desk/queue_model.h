// SPDX-License-Identifier: GPL-3.0-or-later
// One queue of the Desk as a table: due, state, reference, on hold. Most urgent first: due, then age. While `setHeld(true)` the
// order stands still: rows change in place, and new ones wait. The payment that is being looked at keeps its row, settled or not: what is
// chosen in the list is what the rest of the Desk speaks of. With a filter it holds what matches of all payments with their amounts, what is
// over behind what is open: the newest at once, the rest from a worker, and then those that only the cluster's logs know, as far as somebody
// scrolls (`showTo`). How many match is told whole, and so are they all (`everything`). Both are looked up anew while payments change, and while
// somebody sees them (`setShown`). GUI thread.
#pragma once
#include <QElapsedTimer>
#include <functional>
#include <unordered_set>
#include <vector>

#include <stop_token>

#include "places/desk/older_order.h"
#include "ui/widgets/column_sort.h"
#include "feed/queries/older_payments.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/column.h"

namespace indoubt::console::desk {

enum class Queue { Stuck, Undelivered, Waiting, Heuristic, Damage, Watched, ToApprove, PastDue, Reminders };
inline constexpr int queue_count = 9;
enum class Whose { All, Mine, Unclaimed };  // of the queue or cause; but Mine are all that somebody has claimed, wherever they stand

// Whether a payment still stands in the list of whoever has claimed it. What is over for good stands below, until its customer knows.
inline bool standsInMine(const view::Transaction& t) { return t.open() || t.forced_open() || t.look_again_ns != 0; }

class QueueModel : public widgets::ColumnsModel<widgets::TextColumn<view::Transaction>> {
    Q_OBJECT
  public:
    enum Column { Due, State, Reference, OnHold };
    using Predicate = std::function<bool(const view::View&, const view::Transaction&, std::int64_t nowHlc)>;

    QueueModel(const feed::Context& context, QObject* parent);
    ~QueueModel() override { m_scan.request_stop(); }
    void setQueue(Queue queue);
    void setCause(const QString& key);     // in place of a queue: the payments that wait for this cause, as many as its card counts
    bool ofCause() const { return !m_cause.isEmpty(); }
    Queue queue() const { return m_queue; }
    void setWhose(Whose whose);            // what is looked for is found whoever works on it
    Whose whose() const { return m_whose; }
    int count(Whose whose) const { return m_whoseCounts[static_cast<int>(whose)]; }  // in this queue, as of the last refresh
    void setFilter(Predicate predicate, const QString& text = {});  // in place of the queue's own rule; empty: the queue's. `text`: for the logs
    void setSort(const widgets::ChosenSort& sort);  // nothing: the most urgent first
    const widgets::ChosenSort& sort() const { return m_sort; }
    bool settled() const;                  // all that matches is known, as far as anybody can tell
    bool looked() const { return m_looked; }  // through all that the console holds
    void showTo(int row);                  // somebody looks so far down
    void setShown(bool shown);             // hidden it looks for nothing and keeps no earlier view
    void findAll();                        // however long the history is
    bool foundAll() const;                 // or as many as can be listed
    std::size_t matching() const;          // of all payments, as far as the search has come
    std::vector<base::Xid> everything() const;  // that is in the queue, or that matches now: also what is not listed yet
    const feed::OlderPayments& older() const { return *m_older; }
    void setOlderMost(std::size_t payments) { m_older->setMost(payments); }  // that are held
    void setHeld(bool held);
    void keep(const base::Xid& xid);       // looked at: once it is listed it stays until another queue, filter or payment is chosen
    int pending() const { return m_pending; }
    void refresh();                        // once a second and after events

    base::Xid xidAt(int row) const;
    int rowOf(const base::Xid& xid) const;
    int count(Queue queue) const;          // as of the last refresh
    int belonging() const { return rowCount() - m_extra; }  // rows without the one that is only kept: that is no part of any count, and muted

    int rowCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : static_cast<int>(m_rows.size()); }
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  signals:
    void refreshed();

  private:
    bool belongs(Queue queue, const view::Transaction& transaction, std::int64_t now) const;
    bool isMeant(const view::Transaction& transaction, std::int64_t now) const;  // by the queue, or the cause, that is shown
    bool stands(const view::Transaction& t, std::int64_t now) const;  // in the list, and not only kept there or under the hand
    std::vector<base::Xid> collect();
    void begin();                          // another list, from its beginning
    void scan();
    void scanAgain();                      // in time, for what came, changed or left
    void askOlder();
    void append(const std::vector<base::Xid>& below);
    std::size_t listedMost() const;
    view::TransactionPtr find(const base::Xid& xid) const;
    widgets::Amount amountOf(const view::Transaction& t) const;
    Columns describe() const;
    feed::Context m_context;
    Queue m_queue = Queue::Stuck;
    QString m_cause;                       // empty: the queue
    std::unordered_set<base::Xid, base::IdHash> m_waitForIt;  // as of the last refresh
    Whose m_whose = Whose::All;
    widgets::ChosenSort m_sort;
    Predicate m_predicate;
    feed::OlderPayments* m_older;
    OlderOrder* m_olderOrder;              // where the list is in the order of a column
    std::stop_source m_scan;
    std::vector<base::Xid> m_matching;     // of all payments of the view, in the order of the list: as of the last look
    view::View m_scanned;                  // as it was then: what was over and has left since is still told
    QElapsedTimer m_scannedSince;
    qint64 m_restMs = 0;                   // before the next look
    QString m_text;                        // of the filter, for the logs
    bool m_scanning = false, m_looked = false, m_shown = true;
    int m_shownTo = 0;
    std::vector<base::Xid> m_rows;
    int m_counts[queue_count] = {}, m_whoseCounts[3] = {};
    base::Xid m_kept;
    int m_pending = 0, m_extra = 0;
    bool m_held = false;
    std::int64_t m_moment = 0;
    std::int64_t m_hiddenHlc = 0;          // what may have left since nobody sees the list had begun at this time or later
};

}  // namespace indoubt::console::desk
