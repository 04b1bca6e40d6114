// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that have left the console's view and that the cluster's logs still know: those that match a filter, newest first, page by page.
// One question at a time, for no more than somebody will see; a new one gives up the one before, here and at the service. GUI thread.
#pragma once
#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <deque>
#include <functional>
#include <stop_token>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "feed/stream/place.h"

namespace indoubt::console::feed {

// Asks the cluster for all payments that match, the newest first. The caller skips those that the view holds: payments do not leave
// the view in the order of their age, so no part of the list can be left out.
client::PageRequest olderThanShown(const Context& context, const QString& filter);

class OlderPayments : public QObject {
    Q_OBJECT
  public:
    explicit OlderPayments(const Context& context, QObject* parent = nullptr);
    ~OlderPayments() override;

    // Anew. Asks nothing before somebody wants rows. `fits`: what the service finds and who asks did not mean is passed over; empty: all is
    // meant.
    void ask(const QString& filter, std::function<bool(const view::Transaction&)> fits = {});
    // The same from the top, for others that have left meanwhile; what was found stays. Those others had begun at `missingHlc` or later.
    void askAgain(const QString& filter, std::int64_t missingHlc);
    void forget();                    // no question; what was found goes
    void want(std::size_t payments);  // looks on until so many are found, or the history ends
    // Looks through the whole history: for the first of a column it takes all of them. Whoever wants that lets go of those that do not come
    // first, for only so many are held at a time.
    void wantAll();
    void letGo(const std::unordered_set<base::Xid, base::IdHash>& payments);
    std::size_t gone() const { return m_gone; }                // they match, too
    void setMost(std::size_t payments) { m_most = payments; }  // that are listed
    std::size_t most() const { return m_most; }
    void add(view::TransactionPtr left);  // it has just left the view, and stands before all others
    // Drops the oldest payments beyond most(), and emits nothing. After wantAll() it does nothing: the caller then uses letGo().
    void keepNewest();

    view::TransactionPtr find(const base::Xid& xid) const;                     // null: not among those found
    const std::deque<view::TransactionPtr>& found() const { return m_found; }  // newest first
    bool asked() const { return m_asked; }
    bool searching() const { return m_asked && (m_busy || (m_again.isActive() && m_trouble.isEmpty())); }
    bool whole() const { return m_whole; }                  // the history was searched to its beginning, as far as the logs could be asked
    bool lacksLog() const { return !m_missing.isEmpty(); }  // a log could not be asked, so found() may lack payments
    // What the list does not say by itself: "looked back to 12 December, still searching". Empty: nothing.
    QString words() const;

  signals:
    void growing(int first, int count);  // so many come into found() at this place: its end, or where what was indexed late belongs...
    void grown();                        // ...and are there
    void cleared();
    void changed();  // words(), searching(), whole()

  private:
    bool all() const { return m_wanted == static_cast<std::size_t>(-1); }
    bool enough() const {
        if (all()) return m_found.size() >= 2 * m_most;
        return m_found.size() >= m_wanted && m_indexedHlc == 0 && !gapInSight();
    }
    bool gapInSight() const { return m_gap && m_passed < m_wanted; }
    void openGap(std::int64_t fromHlc);
    void next();
    void askAll();
    void take(const base::Result<client::TransactionList>& page);
    void place(const std::vector<view::TransactionPtr>& fresh);
    Context m_context;
    std::function<bool(const view::Transaction&)> m_fits;
    std::deque<view::TransactionPtr> m_found;
    std::unordered_map<base::Xid, view::TransactionPtr, base::IdHash> m_known;
    std::stop_source m_stop;
    client::PageRequest m_request;
    QTimer m_again;
    QElapsedTimer m_since;                                  // the page under way was asked for
    std::size_t m_wanted = 0, m_gone = 0, m_most = 20'000;  // some 60 MB; who wants to see more looks for something
    std::int64_t m_askedHlc = 0, m_lookedBackHlc = 0, m_indexedHlc = 0;
    QString m_missing, m_trouble;
    quint64 m_question = 0;
    bool m_asked = false, m_busy = false, m_whole = false;
    bool m_gap = false;         // asked from the top again: between what comes now and what was found before some may be missing
    std::int64_t m_gapHlc = 0;  // one that had begun before, and is known, ends the gap
    std::size_t m_passed = 0;   // since it was asked from the top again: above them nothing is missing
};

}  // namespace indoubt::console::feed
