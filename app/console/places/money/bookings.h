// SPDX-License-Identifier: GPL-3.0-or-later
// What was booked on one account, back to the first booking: what the console's view has seen, and below that, as far as somebody looks,
// what only the log of the account's participant knows. GUI thread.
#pragma once
#include <QObject>
#include <QTimer>
#include <unordered_map>
#include <vector>

#include "feed/stream/place.h"

namespace indoubt::console::money {

class Bookings : public QObject {
    Q_OBJECT
  public:
    explicit Bookings(const feed::Context& context, QObject* parent);

    // Takes in what the view has now. Another account, or another moment, begins anew.
    void show(const view::AccountRow& row);
    void want(std::size_t bookings);  // somebody looks so far down

    const std::vector<view::Posting>& all() const { return m_all; }  // that are known, oldest first, each with the balance after it
    view::TransactionPtr payment(const base::Xid& xid) const;        // null: not known
    bool whole() const { return m_whole; }                           // back to the first one
    QString words() const;                                           // why there is not more yet; empty: nothing is under way

  signals:
    void changed();

  private:
    void begin(const view::AccountRow& row);
    std::vector<view::Posting> inView(const view::View& view) const;
    bool keepWhatLeft(const std::vector<view::Posting>& seen, std::int64_t known_hlc);
    void join(const view::View& view);
    void next();
    void take(const base::Result<client::AccountHistory>& page);

    feed::Context m_context;
    view::AccountRow m_row;
    std::int64_t m_moment = 0;                                                     // of the past; 0: now
    std::vector<view::Posting> m_all, m_old;                                       // old: no longer in the view
    std::vector<view::Posting> m_seen;                                             // in the view,
    view::View m_then;                                                             // as it was then
    std::unordered_map<base::Xid, view::TransactionPtr, base::IdHash> m_payments;  // of the old ones
    std::int64_t m_from = 0;    // the view has all that was booked after this; what was before is asked for
    std::int64_t m_before = 0;  // the next page ends before this; 0: it was not asked yet
    std::size_t m_wanted = 0;
    quint64 m_question = 0;
    bool m_whole = false, m_busy = false;
    bool m_end = false;  // there are no more pages
    QString m_trouble;
    QTimer m_again;
};

}  // namespace indoubt::console::money
