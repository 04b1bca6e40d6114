// SPDX-License-Identifier: GPL-3.0-or-later
// The postings of one account, back to the first. Recent ones come from the console's view, and older ones are read from the participant's
// log as the user scrolls. GUI thread.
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

    // Updates from the view. Another account or point in time starts over.
    void show(const view::AccountRow& row);
    void want(std::size_t bookings);  // the number of postings to load

    const std::vector<view::Posting>& all() const { return m_all; }  // the known postings, oldest first, each with the balance after it
    view::TransactionPtr payment(const base::Xid& xid) const;        // null: not known
    bool whole() const { return m_whole; }                           // includes the account's first posting
    QString words() const;                                           // why older postings are still missing; empty if nothing is being read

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
    std::int64_t m_moment = 0;                                                     // the past point in time; 0: now
    std::vector<view::Posting> m_all, m_old;                                       // old: no longer in the view
    std::vector<view::Posting> m_seen;                                             // the postings in the view at the last update
    view::View m_then;                                                             // the view at that time
    std::unordered_map<base::Xid, view::TransactionPtr, base::IdHash> m_payments;  // of the old ones
    std::int64_t m_from = 0;    // the view has every posting after this; earlier ones are queried
    std::int64_t m_before = 0;  // the next page ends before this; 0: it was not asked yet
    std::size_t m_wanted = 0;
    quint64 m_question = 0;
    bool m_whole = false, m_busy = false;
    bool m_end = false;  // there are no more pages
    QString m_trouble;
    QTimer m_again;
};

}  // namespace indoubt::console::money
