// SPDX-License-Identifier: GPL-3.0-or-later
// The answer to one payment query, read page by page and kept current while the feed advances. The service filters, sorts and counts.
// Without a service (a past point in time, a recording, a simulation) the feed's view answers. Only the rows near the visible ones are
// read again and hold their payments; the others keep their XIDs. GUI thread.
#pragma once
#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <cstdint>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <unordered_map>
#include <vector>

#include "feed/stream/place.h"
#include "view/filter/payment_query.h"
#include "view/queries/complete_until.h"

namespace indoubt::console::feed {

// A query that can be run on a worker: at the service, or on a copy of the shown view.
class PaymentSource {
  public:
    PaymentSource(const Context& context, const QString& filter, view::PaymentOrder order);
    bool local() const { return m_view.has_value(); }
    // `client` may be null if local(). A `limit` of 0 asks for the total alone.
    base::Result<client::TransactionList> page(client::OperatorClient* client, const std::string& from, std::size_t limit,
                                               const std::stop_token& stop) const;
    // Every match, as OperatorClient::export_payments() delivers them.
    base::Result<client::TransactionList> all(client::OperatorClient* client, const client::TakePayments& take,
                                              const std::stop_token& stop) const;
    // Why an answer of this source with that bound may lack payments, as a sentence. Empty: it is exact. Any thread.
    QString incompleteText(const view::CompleteUntil& bound) const;

  private:
    base::Result<std::vector<view::TransactionPtr>> selectLocally(const std::string& from) const;
    view::FilterContext filterContext() const;
    client::PageRequest m_request;
    std::optional<view::View> m_view;
    std::shared_ptr<const Watched> m_watched;
    std::int64_t m_nowHlc = 0;
    view::Zone m_zone;
    bool m_partOfHistory = false;  // older payments have left m_view
};

class PaymentPages : public QObject {
    Q_OBJECT
  public:
    explicit PaymentPages(const Context& context, QObject* parent = nullptr);
    ~PaymentPages() override;

    // Starts a query, and cancels the calls of the previous one. Its rows stay until the first page has arrived (see answered()).
    void ask(const QString& filter, view::PaymentOrder order = {});
    void clear();                      // no query and no rows
    void show(int first, int last);    // the visible rows; further pages are read when `last` nears size()
    void setCounting(bool counting);   // false: the total is not requested
    void setActive(bool active);       // false: the list is hidden, and is not refreshed
    // While held, rows keep their places and are updated in place; new ones are counted in pending() until the release.
    void setHeld(bool held);
    bool held() const { return m_held; }
    int pending() const { return m_pending; }

    int size() const { return static_cast<int>(m_rows.size()); }  // the rows read so far
    base::Xid xidAt(int row) const;                                // empty: out of range
    view::TransactionPtr at(int row) const;                        // null: out of range, or far from the visible rows
    int rowOf(const base::Xid& xid) const;                         // -1: not among the rows read
    view::TransactionPtr find(const base::Xid& xid) const { return at(rowOf(xid)); }

    bool asked() const { return m_asked; }
    bool answered() const { return m_answered; }  // the rows belong to the current query
    bool hasMore() const { return m_more; }       // further rows follow the last one
    bool settled() const;                         // answered and counted, and no call is running or due
    std::optional<std::uint64_t> total() const { return m_total; }  // all matches; absent until they are counted
    const view::CompleteUntil& completeUntil() const { return m_bound; }
    bool exact() const { return m_answered && notice().isEmpty(); }
    // A sentence if the answer is incomplete or the last call failed; the rows are then the last ones received.
    QString notice() const { return m_error.isEmpty() ? m_incomplete : m_error; }
    bool failed() const { return !m_error.isEmpty(); }

  signals:
    void rowsChanged(bool first);  // `first`: they are the first rows of a query, and unrelated to the previous ones
    void changed();                // anything above; also follows every rowsChanged()

  private:
    struct Row {
        base::Xid xid;
        view::TransactionPtr payment;
        std::string next;  // of the last row of a page: the cursor of the following one
    };
    struct Range {
        int start = 0;  // replaces the rows from here on
        std::vector<Row> rows;
        view::CompleteUntil bound;
    };
    // One call at a time. After an answer it rests in proportion to the time that the answer took.
    struct Lane {
        std::stop_source stop;
        QTimer rest;
        QElapsedTimer since;
        bool busy = false, due = false;
    };
    void restart();
    void refresh();
    void next();
    void read(int row, bool refreshing);
    void count();
    void finish(Lane& lane, bool ok);
    void take(Range range, bool refreshing);
    void replace(Range range);
    int firstUnread() const;

    Context m_context;
    QString m_filter, m_error, m_incomplete;
    view::PaymentOrder m_order;
    std::vector<Row> m_rows;
    std::unordered_map<base::Xid, int, base::IdHash> m_places;
    std::optional<Range> m_waiting;  // the answer that is applied on release
    std::optional<std::uint64_t> m_total, m_totalShown;
    view::CompleteUntil m_bound;
    Lane m_reading, m_counting;
    int m_first = 0, m_last = 0, m_deepest = 0, m_pending = 0;
    int m_freshFrom = 0, m_freshTo = 0;  // the rows read since the last refresh began
    bool m_asked = false, m_answered = false, m_more = false, m_held = false, m_active = true, m_counts = true;
};

}  // namespace indoubt::console::feed
