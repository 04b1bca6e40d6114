// SPDX-License-Identifier: GPL-3.0-or-later
// Orders of the whole history, asked of the cluster: the newest at once, older ones behind them, and new ones as they are given. GUI
// thread; the asking, joining and sorting is done on workers.
#pragma once
#include <QTimer>

#include "feed/stream/place.h"
#include "places/log/audit_list.h"

namespace indoubt::console::log {

class AuditModel : public widgets::ColumnsModel<widgets::TextColumn<view::GivenOrder, AuditLook>> {
    Q_OBJECT
  public:
    AuditModel(const feed::Context& context, QObject* parent);
    void setActive(bool active);  // only what is looked at asks
    void setFilter(const QString& filter);
    void setSort(AuditSort sort);
    void setHeld(bool held);  // rows keep their places; new ones wait
    bool isNewestPage() const { return m_pageEndHlc == 0; }
    bool hasOlderPage() const { return m_list->more && m_list->orders.size() >= auditPageSize; }
    void showOlderPage();
    void showNewestPage();
    const AuditSort& sort() const { return m_sort; }
    const QString& filter() const { return m_filter; }
    const AuditList& list() const { return *m_list; }
    const QString& problem() const { return m_problem; }  // why the last question had no answer; empty: it had one
    bool asked() const { return m_asked; }                // it had, or had none
    const view::GivenOrder* orderAt(int row) const;
    bool isHead(int row) const;  // of what one press ordered for many payments
    bool isOpen(int row) const;  // their orders stand below it
    void toggle(int row);        // shows or hides them
    AuditLook look() const;

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  signals:
    void listed();
    void waiting(int rows);

  private:
    enum class Part { Anew, Newest, Older };
    void ask(Part part);
    void goOn();
    void hold(const AuditListPtr& list);
    void take(AuditListPtr list);
    void takeChanged(const AuditListPtr& list);
    void showOpened();
    void watchFor(const feed::FeedDelta& delta);
    feed::Context m_context;
    QString m_filter, m_problem;
    AuditSort m_sort;
    AuditListPtr m_list = std::make_shared<const AuditList>(), m_next;  // next: waits for the hand to leave
    QTimer m_written;                                                   // since a payment by hand was heard of
    std::set<std::string> m_opened;                                     // heads that somebody has opened: auditHeadKey()
    quint64 m_generation = 0;                                           // of the question: filter and moment
    std::int64_t m_pageEndHlc = 0;                                      // the page has actions before this time; 0: the newest
    bool m_active = false, m_held = false, m_asking = false, m_asked = false, m_anew = true, m_newest = false;
};

}  // namespace indoubt::console::log
