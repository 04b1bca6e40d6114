// SPDX-License-Identifier: GPL-3.0-or-later
// Lock waits as table rows. By default, each queue lists its holder and then its waiters in order, but the user can sort them. While the
// pointer is on the list, rows keep their positions and finished waits stay as last seen.
#pragma once
#include <optional>

#include "feed/queries/lock_waits.h"
#include "ui/theme/glyphs.h"
#include "ui/widgets/sorted_model.h"

namespace indoubt::console::money {

struct WaitRow {
    base::NodeId node;
    std::string account;
    base::Xid xid;
    std::size_t place = 0;      // in the queue; 0: the holder
    std::int64_t sinceHlc = 0;  // 0: its vote is not on disk yet
    std::int64_t seenHlc = 0;   // when it was last seen
    base::Xid behind;           // the holder; empty if this is the holder or the lock was just released
    Text external;              // what external accounts report about the lock
    // For a holder:
    view::LockHolder::Why why = view::LockHolder::Why::slow;
    std::size_t waiters = 0, others = 0;  // its waiters, and the other holders of the lock
    bool sameAs(const WaitRow& other) const { return xid == other.xid && node == other.node && account == other.account; }
};

class WaitsModel : public widgets::SortedModel<widgets::TextColumn<WaitRow>> {
    Q_OBJECT
  public:
    enum Column { Node, Account, Place, Reference, Since, Remark };
    WaitsModel(const feed::Context& context, QObject* parent);
    void refresh();
    void setHeld(bool held);
    void setSort(const widgets::ChosenSort& sort);  // nothing: queue by queue
    const WaitRow* rowAt(int row) const;
    int rowOf(const WaitRow& row) const;  // -1: not in the list
    QString referenceOf(const base::Xid& xid) const;
    std::size_t waiters() const { return m_waiters; }
    const std::shared_ptr<const feed::LockWaits::Known>& known() const { return m_waits.known(); }
    bool canBeKnown() const { return m_waits.canBeKnown(); }

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

  signals:
    void listed();
    void waiting(int payments);

  private:
    Columns describe() const;
    void take();
    void show(std::vector<WaitRow> rows);
    void keepPlaces(const std::vector<WaitRow>& now);
    widgets::SortKey keyOf(const WaitRow& row, int column) const;
    void inOrder(std::vector<WaitRow>& rows) const;
    feed::Context m_context;
    feed::LockWaits m_waits;
    std::vector<WaitRow> m_rows;
    std::optional<std::vector<WaitRow>> m_next;  // deferred while the pointer is on the list
    std::size_t m_waiters = 0;
    std::int64_t m_moment = 0;
    bool m_held = false;
};

theme::Glyph signOf(view::LockHolder::Why why);
QString whyKept(view::LockHolder::Why why);  // "stuck", "waits for another lock"

}  // namespace indoubt::console::money
