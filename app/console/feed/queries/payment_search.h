// SPDX-License-Identifier: GPL-3.0-or-later
// The search of the palette and the Desk: payments in the order of view::SearchRanking, and accounts. The ranking covers the 100 newest
// matches and the payments of any age whose whole reference was typed. Older matches follow, newest first. GUI thread.
#pragma once
#include <QObject>
#include <QString>
#include <optional>
#include <stop_token>
#include <vector>

#include "feed/queries/payment_pages.h"
#include "view/filter/account_search.h"
#include "view/filter/search_ranking.h"

namespace indoubt::console::feed {

class PaymentSearch : public QObject {
    Q_OBJECT
  public:
    PaymentSearch(const Context& context, QObject* parent);
    ~PaymentSearch() override { m_scan.request_stop(); }

    // An empty text ends the search. An order replaces the ranking. `changed` is not emitted during this call.
    void ask(const QString& text, std::optional<view::PaymentOrder> order = {});
    void setActive(bool active);                        // as in PaymentPages
    PaymentPages& pages() { return m_matches; }         // for scrolling, counting and holding the rows
    const QString& filter() const { return m_filter; }  // for the matches, never for near matches

    bool searching() const;  // the first result is not known yet
    bool near() const { return m_matches.answered() && m_matches.near(); }
    QString notice() const;  // a sentence if results may be missing
    std::vector<base::Xid> results() const;
    view::TransactionPtr find(const base::Xid& xid) const;
    // Whether the first result may be opened for an operator who has not seen it. It may not if it is a near match, if its reference only
    // contains the typed one, if another payer used the same reference, or if a better match may be missing.
    bool firstIsCertain() const;
    bool hasWords() const { return !m_typed.references.empty(); }  // it is more than a filter on states, amounts or times

    QString explanation() const;                        // sentences: the dates of "last week", and what near matches ignore
    QString differences(const base::Xid& match) const;  // sentences: what this near match lacks

    const view::FoundAccounts& accounts() const { return m_accounts; }

  signals:
    void changed();

  private:
    void askPayments();
    void rank();
    Context m_context;
    QString m_text, m_filter;
    std::optional<view::PaymentOrder> m_order;
    view::TypedSearch m_typed;
    view::SearchRanking m_ranking;
    std::stop_source m_scan;
    view::FoundAccounts m_accounts;
    PaymentPages m_matches;
    PaymentPages m_named;  // the matches with a whole reference; asked only if there is more than one page of matches
    std::vector<view::TransactionPtr> m_ranked;
    bool m_active = true;
};

}  // namespace indoubt::console::feed
