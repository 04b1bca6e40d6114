// SPDX-License-Identifier: GPL-3.0-or-later
// Finds events that match a filter and are no longer in memory. It queries the cluster's history one time range at a time, newest first,
// and only as far as the user scrolls. A new query cancels the previous one. GUI thread.
#pragma once
#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <memory>
#include <unordered_map>
#include <vector>

#include "client/api/find_events.h"
#include "feed/stream/place.h"
#include "view/filter/filter.h"
#include "view/store/event_store.h"

namespace indoubt::console::log {

using PaymentsByXid = std::unordered_map<base::Xid, events::PaymentPtr, base::IdHash>;

class OlderEvents : public QObject {
    Q_OBJECT
  public:
    OlderEvents(const feed::Context& context, QObject* parent);

    void ask(const view::Filter& filter, const QString& written);  // starts a new query; nothing is read before want()
    const QString& filter() const { return m_written; }
    void forget();                  // clears the query and its results
    void want(std::size_t events);  // searches until that many are found or the history ends
    void rest() { m_wanted = 0; }   // pauses the search
    void follow();                  // also searches the events that have been evicted from memory since

    const view::EventRows& rows() const { return m_found.rows(); }  // those found
    std::size_t count() const { return m_found.rows().size(); }
    events::PaymentPtr payment(const base::Xid& xid) const;                       // null: not known
    std::shared_ptr<const PaymentsByXid> payments() const { return m_payments; }  // as of now, for any thread
    bool asked() const { return m_asked; }
    bool searching() const { return m_asked && !m_whole && (m_busy || count() < m_wanted); }
    bool whole() const { return m_whole; }  // the search has reached the start of the history
    QString words() const;                  // "looked back to 09:14; still searching"; empty: nothing is under way

  signals:
    void grown();    // count()
    void changed();  // words(), searching(), whole()

  private:
    struct Stretch {
        std::vector<events::Event> events;  // that match
        std::vector<std::pair<base::Xid, events::PaymentPtr>> payments;
        std::int64_t from_hlc = 0;
        bool first = false;
        Text missing;
    };
    static base::Result<Stretch> look(client::OperatorClient& client, const client::EventQuestion& question, std::int64_t nowHlc);
    std::int64_t memoryHlc() const;
    void askAll();
    void next();
    void take(const base::Result<Stretch>& stretch);

    feed::Context m_context;
    view::Filter m_filter;
    QString m_written;
    view::EventStore m_found;
    std::shared_ptr<PaymentsByXid> m_payments = std::make_shared<PaymentsByXid>();  // copy on write
    std::size_t m_wanted = 0;
    std::int64_t m_top = 0;              // the search covers the time before this
    std::int64_t m_before = 0;           // the next query ends at this time
    std::int64_t m_gap = 0, m_then = 0;  // if m_gap is not 0, the search goes down to it and then resumes at m_then
    quint64 m_question = 0;
    bool m_asked = false, m_busy = false, m_whole = false;
    bool m_fromTop = false;  // searching again for events that a log lacked
    QString m_trouble, m_missing;
    QTimer m_again;
    QElapsedTimer m_since;
};

}  // namespace indoubt::console::log
