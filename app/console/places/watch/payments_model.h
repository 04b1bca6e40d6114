// SPDX-License-Identifier: GPL-3.0-or-later
// The live list of payments: the rows of a feed::PaymentPages, or, for stuck payments, those of the feed's view under one heading per cause
// and most urgent first. While `setHeld(true)`, rows keep their places and new ones are counted in pending(). GUI thread.
#pragma once
#include <cstdint>
#include <optional>
#include <stop_token>
#include <string>
#include <unordered_set>
#include <vector>

#include "events/references.h"
#include "feed/queries/lock_waits.h"
#include "feed/queries/payment_pages.h"
#include "feed/session/poller.h"
#include "ui/theme/glyphs.h"
#include "ui/widgets/sorted_model.h"

namespace indoubt::console::watch {

struct PaymentCell;

class PaymentsModel : public widgets::SortedModel<widgets::TextColumn<PaymentCell>> {
    Q_OBJECT
  public:
    // payments_columns.cpp describes each. A person's choice is kept by its name there, so a new one may stand anywhere.
    enum Column {
        Started, State, Votes, Decision, Age, Reference, XidColumn, Parties, Amount, OnHold, Due, Waiting, Behind, LastEvent,
        // Those only who ask for them see.
        EndToEnd,  // and the references behind it
        DebtorAccount = EndToEnd + int(events::reference_kinds.size()) - 1, CreditorAccount, Remark, Protocol, Claimed, ColumnCount
    };
    static Columns describe();                     // in this order
    static view::SortField sortField(int column);
    static constexpr view::Scope scope = view::Scope::payments;  // what customers experience, rejected requests included
    enum class Order { NewestFirst, ByCause };

    PaymentsModel(const feed::Context& context, QObject* parent = nullptr);
    ~PaymentsModel() override;

    // A filter that requires is:stuck or a current cause is grouped by cause. `rebuilt` follows with the first rows.
    void setFilter(const QString& filter);
    Order order() const { return m_order; }
    void setSort(widgets::ChosenSort sort);  // nothing: the list's own order
    view::PaymentOrder sortOrder() const { return m_sort ? view::PaymentOrder{sortField(m_sort->column), m_sort->down} : view::PaymentOrder{}; }
    std::vector<base::Xid> groupedPayments() const;  // in the order shown, including folded groups; empty if the list is not grouped
    void showTo(int last, int first = 0) { m_pages->show(first, last); }  // the visible rows
    void setActive(bool active) { m_pages->setActive(active); }
    void setHeld(bool held);
    bool held() const { return m_held; }
    int pending() const;

    bool answered() const { return grouped() ? m_groupsAnswered : m_pages->answered(); }  // the rows belong to this filter
    bool settled() const { return grouped() ? m_groupsAnswered : m_pages->settled(); }
    // Further rows follow the last one, or the first page is still to come.
    bool hasMore() const { return m_pages->hasMore() || (m_pages->asked() && !m_pages->answered()); }
    bool counting() const { return grouped() ? !m_groupsAnswered : m_pages->counting(); }
    std::optional<std::uint64_t> total() const;    // all matches; absent until they are counted
    quint64 matching() const { return total().value_or(static_cast<std::uint64_t>(m_pages->size())); }  // a lower bound without a total
    QString notice() const { return m_pages->notice(); }  // why the answer is incomplete or out of date; empty: it is exact
    bool stale() const { return m_pages->stale(); }
    QStringList participants() const;              // letters of the votes column
    base::Xid xidAt(int row) const;                // empty: a head, or out of range
    view::TransactionPtr transactionAt(int row) const;  // null: likewise, or far from the visible rows
    int rowOf(const base::Xid& xid) const;         // -1: not among the rows read
    void toggleGroup(int row);
    bool isGroup(int row) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    Qt::ItemFlags flags(const QModelIndex& index) const override;

  signals:
    void rebuilt();
    void aboutToRefresh();  // rows of the same query are inserted and removed...
    void refreshed();       // ...until this
    void countsChanged();

  private:
    struct Row {
        base::Xid xid;     // empty: head of group `group`
        int group = -1;
        friend bool operator==(const Row&, const Row&) = default;
    };
    struct Group {
        QString title, tail;
        theme::Glyph glyph = theme::Glyph::None;
        std::vector<base::Xid> payments;
        QString key;
    };
    bool grouped() const { return m_order == Order::ByCause && !m_sort; }
    void ask();
    void onAdvanced(const feed::FeedDelta& delta);
    void takePages(bool first);
    bool editRows();
    void resetRows(std::vector<Row> rows);
    void findStuck();
    void takeStuck();
    std::vector<Group> groups() const;
    void showGroups(std::vector<Group> shown, bool first);
    QVariant groupData(const Row& row, int column, int role) const;
    QVariant cell(const view::Transaction& transaction, int column, int role) const;
    int alignment(int column) const;

    feed::Context m_context;
    feed::PaymentPages* m_pages;
    feed::LockWaits* m_waits;
    QString m_filter;
    Order m_order = Order::NewestFirst;
    std::vector<Row> m_rows;
    std::vector<base::NodeId> m_participants;
    bool m_held = false;

    // The list that is grouped by cause.
    std::vector<base::Xid> m_stuck;            // the latest matches
    std::vector<Group> m_groups;               // as shown
    std::unordered_set<std::string> m_closed;  // heads folded by hand
    std::stop_source m_scan;
    feed::Poller m_scans{100, [this] { findStuck(); }};
    std::int64_t m_pastHlc = 0;
    int m_stuckPending = 0;
    bool m_groupsAnswered = false;
};

}  // namespace indoubt::console::watch
