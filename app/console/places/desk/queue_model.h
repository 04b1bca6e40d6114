// SPDX-License-Identifier: GPL-3.0-or-later
// One queue of the Desk, or the result of a search, as a table: due, state, reference with customer, amount. Queues of open and forced payments come
// from the view, most urgent first. The search, the reviews, the reminders and "Mine" are queries of the service.
// While `setHeld(true)`, rows change in place and new ones wait. The selected payment keeps its row until another one is
// selected, or no other is listed. GUI thread.
#pragma once
#include <array>
#include <stop_token>
#include <unordered_set>
#include <vector>

#include "feed/actions/csv_file.h"
#include "feed/queries/payment_search.h"
#include "places/desk/select_all.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/sorted_model.h"

namespace indoubt::console::desk {

enum class Queue { Stuck, Undelivered, Waiting, Heuristic, Damage, Watched, ToApprove, PastDue, Reminders, Review };
inline constexpr int queue_count = 10;
enum class Whose { All, Mine, Unclaimed };  // of the queue or cause; but Mine are all that somebody has claimed, wherever they stand

class QueueModel : public widgets::SortedModel<widgets::TextColumn<view::Transaction>> {
    Q_OBJECT
  public:
    enum Column { Due, State, Reference, OnHold };
    enum Role { DateRole = Qt::UserRole, PayerRole, PayeeRole, GlyphRole, AgeRole };  // in any column; QString, except for the theme::Glyph

    QueueModel(const feed::Context& context, QObject* parent);
    ~QueueModel() override { stopSelecting(); }
    void setQueue(Queue queue);
    void setCause(const QString& key);     // in place of a queue: the payments that wait for this cause, as many as its card counts
    bool ofCause() const { return !m_cause.isEmpty(); }
    const QString& cause() const { return m_cause; }
    Queue queue() const { return m_queue; }
    void setWhose(Whose whose);            // what is looked for is found whoever works on it
    Whose whose() const { return m_whose; }
    int count(Whose whose) const { return m_whoseCounts[static_cast<int>(whose)]; }  // in this queue, as of the last refresh
    void setFilter(const QString& text);   // in place of the queue; empty: the queue again
    const QString& search() const { return m_text; }
    const feed::PaymentSearch& found() const { return *m_search; }
    void setSort(const widgets::ChosenSort& sort);  // nothing: the most urgent first
    const feed::PaymentPages* query() const { return listed(); }  // behind the rows; null: they come from the view
    bool settled() const;                  // the rows and matching() answer the current query
    bool exact(Queue queue) const;         // count(queue) is not a lower bound
    bool incomplete(Whose whose) const;    // count(whose) comes from an incomplete history
    void showTo(int row);                  // the last visible row
    void setShown(bool shown);             // a hidden list sends no queries
    bool hasDue() const;                   // some row has a due time or a reminder
    std::size_t matching() const;          // including the rows that have not been read
    // Calls `then` with every payment of the list: at once for a list from the view. `problem` says why some or all are missing.
    void selectAll(const Selected& then);
    void stopSelecting();                  // `then` is not called
    bool selecting() const { return m_selecting.stop_possible(); }
    void setHeld(bool held);
    void keep(const base::Xid& xid);       // looked at: once it is listed it stays until another queue, filter or payment is chosen
    int pending() const { return m_pending; }
    void refresh();                        // once a second and after events

    bool near() const;                     // the rows are near matches, which only the user may select
    feed::CsvTable asTable() const;        // every payment of the list, but no near match unless the search asks for them with `near:`
    view::TransactionPtr find(const base::Xid& xid) const;
    base::Xid xidAt(int row) const;
    int rowOf(const base::Xid& xid) const;
    int count(Queue queue) const;          // as of the last refresh
    int belonging() const { return rowCount() - m_extra; }  // rows without the one that is only kept: that is no part of any count, and muted

    int rowCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : static_cast<int>(m_rows.size()); }
    QVariant data(const QModelIndex& index, int role) const override;

  signals:
    void refreshed();

  private:
    bool belongs(Queue queue, const view::Transaction& transaction, std::int64_t now) const;
    bool isMeant(const view::Transaction& transaction, std::int64_t now) const;  // by the queue, or the cause, that is shown
    bool stands(const view::Transaction& t, std::int64_t now) const;  // in the list, and not only kept there or under the hand
    std::array<feed::PaymentPages*, 5> queries() const { return {m_found, m_review, m_mine, m_reminders, m_freeReminders}; }
    feed::PaymentPages* listed() const;
    QString filterOf(const feed::PaymentPages* query) const;
    view::PaymentOrder orderOf(const feed::PaymentPages* query) const;
    void ask(feed::PaymentPages* query);
    std::vector<view::TransactionPtr> countInView();  // returns the payments of the chosen queue or cause
    std::vector<base::Xid> inOrder(std::vector<view::TransactionPtr> payments) const;
    std::vector<base::Xid> collect();
    void begin();                          // another list, from its beginning
    Columns describe() const;
    feed::Context m_context;
    Queue m_queue = Queue::Stuck;
    QString m_cause;                       // empty: the queue
    std::unordered_set<base::Xid, base::IdHash> m_waitForIt;  // as of the last refresh
    Whose m_whose = Whose::All;
    QString m_text;                        // the search; empty: a queue or a cause is listed
    feed::PaymentSearch* m_search;
    feed::PaymentPages *m_found, *m_review, *m_mine, *m_reminders, *m_freeReminders;
    std::stop_source m_selecting{std::nostopstate};
    std::vector<base::Xid> m_rows;
    int m_counts[queue_count] = {}, m_whoseCounts[3] = {};
    base::Xid m_kept;
    view::TransactionPtr m_keptPayment;    // its last known state, since the view may not have it
    int m_pending = 0, m_extra = 0;
    bool m_held = false;
    std::int64_t m_moment = 0;
};

}  // namespace indoubt::console::desk
