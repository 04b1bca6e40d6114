// SPDX-License-Identifier: GPL-3.0-or-later
// The payments that are scheduled or held, grouped by execution date under headings with a count and a sum. A worker sorts
// them, using the common fold and filter language. When sorted by a column, the list has no headings and each row shows its date.
#pragma once
#include <memory>
#include <set>

#include "feed/stream/place.h"
#include "ui/widgets/sorted_model.h"
#include "view/fold/written_time.h"

namespace indoubt::console::money {

struct ScheduledDay {
    std::string due;
    std::size_t payments = 0;
    std::map<base::Currency, std::int64_t> sums;
};
struct ScheduledList {
    std::vector<view::ScheduledRow> rows;
    std::vector<ScheduledDay> days;
    std::vector<std::int32_t> order;  // indices into `rows`; a heading is -1 minus its index in `days`
    bool filtered = false;
    QString problem;  // of the filter
};
ScheduledList listScheduled(const view::View& view, const std::string& filter, std::int64_t now_ns, view::Zone zone,
                            const widgets::ChosenSort& sort = {}, const std::set<std::string>& cancelled = {});

class ScheduledRows : public widgets::SortedModel<widgets::TextColumn<view::ScheduledRow>> {
    Q_OBJECT
  public:
    enum Column { State, Reference, Parties, Account, Amount, Since, Remark, Day };
    ScheduledRows(const feed::Context& context, QObject* parent);
    void setFilter(const QString& filter);
    void setSort(const widgets::ChosenSort& sort);
    void refresh();           // if something has changed
    void setHeld(bool held);  // rows keep their positions; a new list is deferred unless the filter changes
    const ScheduledList& list() const { return *m_list; }
    const view::ScheduledRow* rowAt(int row) const;  // null for a heading
    int rowOf(const std::string& key) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

  signals:
    void listed();
    void waiting(int payments);

  private:
    QVariant headData(const ScheduledDay& day, int column, int role) const;
    Columns describe() const;
    void ask();
    void take(std::shared_ptr<const ScheduledList> list);
    feed::Context m_context;
    QString m_filter;
    std::shared_ptr<const ScheduledList> m_list = std::make_shared<const ScheduledList>();
    std::shared_ptr<const ScheduledList> m_next;
    std::uint64_t m_version = 0;
    std::int64_t m_moment = 0;
    bool m_held = false, m_wanted = true, m_asked = false, m_asking = false, m_again = false;
};

}  // namespace indoubt::console::money
