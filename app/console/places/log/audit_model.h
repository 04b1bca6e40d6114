// SPDX-License-Identifier: GPL-3.0-or-later
// Operator actions from the whole history, queried from the cluster: first the newest, then older ones, and new ones as they occur. GUI
// thread; querying, merging and sorting run on workers.
#pragma once
#include <QTimer>

#include "feed/stream/place.h"
#include "places/log/audit_list.h"

namespace indoubt::console::log {

class AuditModel : public widgets::ColumnsModel<widgets::TextColumn<view::GivenOrder, AuditLook>> {
    Q_OBJECT
  public:
    AuditModel(const feed::Context& context, QObject* parent);
    void setActive(bool active);  // only a visible list queries
    void setFilter(const QString& filter);
    void setSort(AuditSort sort);
    void setHeld(bool held);  // rows keep their positions, and new ones are deferred
    bool isNewestPage() const { return m_pageEndHlc == 0; }
    bool hasOlderPage() const { return m_list->more && m_list->orders.size() >= auditPageSize; }
    void showOlderPage();
    void showNewestPage();
    const AuditSort& sort() const { return m_sort; }
    const QString& filter() const { return m_filter; }
    const AuditList& list() const { return *m_list; }
    const QString& problem() const { return m_problem; }  // why the last query failed; empty if it succeeded
    bool asked() const { return m_asked; }                // a query has succeeded or failed
    const view::GivenOrder* orderAt(int row) const;
    bool isHead(int row) const;  // the group row of a bulk action
    bool isOpen(int row) const;  // its actions are shown below it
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
    bool isArranged() const { return m_list->opened == m_opened && m_list->sort == m_sort; }
    void arrange();
    void watchFor(const feed::FeedDelta& delta);
    feed::Context m_context;
    QString m_filter, m_problem;
    AuditSort m_sort;
    AuditListPtr m_list = std::make_shared<const AuditList>(), m_next;  // next: deferred while the list is held
    QTimer m_written;                                                   // started by the event of a manual payment
    std::set<std::string> m_opened;                                     // the expanded group rows, by auditHeadKey()
    quint64 m_generation = 0;                                           // of the query's filter and point in time
    std::int64_t m_pageEndHlc = 0;                                      // the page has actions before this time; 0: the newest
    bool m_active = false, m_held = false, m_asking = false, m_asked = false, m_anew = true, m_newest = false;
};

}  // namespace indoubt::console::log
