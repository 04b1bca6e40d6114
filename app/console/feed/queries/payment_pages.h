// SPDX-License-Identifier: GPL-3.0-or-later
// The answer to one payment query, read page by page from a PaymentSource and kept current while the feed advances. Only the visible rows
// are read again, and only the rows near them hold their payments; the others keep their XIDs. GUI thread.
#pragma once
#include <QObject>
#include <QTimer>
#include <cstdint>
#include <optional>
#include <stop_token>
#include <string>
#include <unordered_map>
#include <vector>

#include "feed/queries/payment_source.h"
#include "feed/session/poller.h"
#include "feed/stream/place.h"
#include "view/filter/payment_query.h"
#include "view/queries/complete_until.h"

namespace indoubt::console::feed {

class PaymentPages : public QObject {
    Q_OBJECT
  public:
    explicit PaymentPages(const Context& context, QObject* parent = nullptr, view::Scope scope = view::Scope::attempts);
    ~PaymentPages() override;

    // Starts a query, and cancels the calls of the previous one. Its rows stay until the first page has arrived (see answered()).
    // While the filter has no match, the near matches of `search` are listed (view/filter/near_search.h).
    void ask(const QString& filter, view::PaymentOrder order = {}, const QString& search = {});
    void clear();                     // no query and no rows
    void show(int first, int last);   // the visible rows; further pages are read when `last` nears size()
    void setCounting(bool counting);  // false: the total is not requested
    void refreshSlowly();             // about once a second, for a query that runs in the background
    void setActive(bool active);      // false: the list is hidden, and is not refreshed
    // While the top of the default order is visible, a new payment is listed as soon as the feed has its first event. The next answer that
    // was requested after that event confirms or removes the row.
    void listFromFirstEvent() { m_listsEarly = true; }
    // While held, rows keep their places and are updated in place; new ones are counted in pending() until the release.
    void setHeld(bool held);
    int pending() const { return m_pending; }

    int size() const { return static_cast<int>(m_rows.size()); }  // the rows read so far
    base::Xid xidAt(int row) const;                               // empty: out of range
    view::TransactionPtr at(int row) const;                       // null: out of range, or far from the visible rows
    int rowOf(const base::Xid& xid) const;                        // -1: not among the rows read
    view::TransactionPtr find(const base::Xid& xid) const { return at(rowOf(xid)); }

    view::Scope scope() const { return m_scope; }
    bool near() const { return !m_near.isEmpty(); }
    bool asked() const { return m_asked; }
    bool answered() const { return m_answered; }  // the rows belong to the current query
    bool hasMore() const { return m_more; }       // further rows follow the last one
    bool settled() const;                         // answered and counted, and the visible rows are read
    std::optional<std::uint64_t> total() const;   // all matches; absent until they are counted
    bool counting() const { return m_asked && m_counts && !m_counted && !failed(); }
    view::CompleteUntil completeUntil() const { return view::earlier_of(m_reading.bound, m_counting.bound); }
    bool exact() const { return m_answered && notice().isEmpty(); }
    // A sentence if the answer is incomplete or the last call failed; the rows are then the last ones received.
    QString notice() const;
    bool failed() const { return m_reading.poller.failed() || m_counting.poller.failed(); }
    bool stale() const { return m_answered && m_reading.poller.stale(); }  // the rows are not current

  signals:
    void rowsChanged(bool first);  // `first`: they are the first rows of a query, and unrelated to the previous ones
    void changed();                // anything above; also follows every rowsChanged()

  private:
    struct Row {
        base::Xid xid;
        view::TransactionPtr payment;
        std::string next;    // of the last row of a page: the cursor of the following one
        bool early = false;  // it is from the feed, and no answer has listed it yet
    };
    struct Range {
        int start = 0;  // replaces the rows from here on
        std::vector<Row> rows;
        view::CompleteUntil bound;
        QString near = {};
        std::int64_t askedHlc = 0;  // the newest event of the feed when it was requested
    };
    struct Lane {
        explicit Lane(std::function<void()> next) : poller(100, std::move(next)) {}
        Poller poller;
        std::stop_source stop;
        bool due = false;
        view::CompleteUntil bound;
        QString notice;
        void cancel();
    };

    static base::Result<Range> readRange(const PaymentSource& source, client::OperatorClient* client, std::string from, int wanted,
                                         const std::stop_token& stop);
    PaymentSource source() const;
    void onFeed(bool restarted);
    void onSecond();
    void restart();
    void refresh();
    void next();
    int firstUnread() const;
    void read(int row, bool refreshing);
    void count();
    void succeed(Lane& lane, const PaymentSource& asked, const view::CompleteUntil& bound);
    void fail(Lane& lane, const base::Error& error);
    void take(Range range, bool refreshing);
    void replace(Range range);
    void listEarly();
    bool addEarly(std::vector<Row>& rows) const;
    void setRows(std::vector<Row> rows, bool first);

    Context m_context;
    const view::Scope m_scope;
    QString m_filter;
    std::optional<view::Filter> m_parsed;  // only if the list has early rows
    std::vector<std::string> m_nearFilters;
    QString m_near;  // the one of them that found the rows
    view::PaymentOrder m_order;
    std::vector<Row> m_rows;
    std::unordered_map<base::Xid, int, base::IdHash> m_places;
    std::optional<Range> m_waiting;                      // the answer that is applied on release
    std::optional<std::uint64_t> m_total, m_totalShown;  // the second: when the rows last changed
    Lane m_reading, m_counting;
    QTimer m_earlyPause;              // runs after each change of the rows, so that early rows do not make changes more frequent
    std::int64_t m_confirmedHlc = 0;  // the top rows were requested after the events up to this time
    int m_readingFrom = 0;            // the first row of the call in progress
    bool m_listsEarly = false, m_earlyDue = false;
    std::int64_t m_pastHlc = 0;
    int m_first = 0, m_last = 0, m_deepest = 0, m_pending = 0;
    int m_freshFrom = 0, m_freshTo = 0;  // the rows read since the last refresh began
    int m_lateRefreshes = 0;             // still to come, one a second
    bool m_asked = false, m_answered = false, m_counted = false, m_more = false, m_held = false, m_active = true, m_counts = true;
    bool m_ages = false;  // the answer can change with time alone
    bool m_fromService = false;
};

}  // namespace indoubt::console::feed
