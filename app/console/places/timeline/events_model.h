// SPDX-License-Identifier: GPL-3.0-or-later
// EVENTS: the payment's events in causal order; the table twin of the diagram. Row = index into the diagram's events.
#pragma once
#include <memory>

#include "feed/session/session.h"
#include "view/timeline/timeline_model.h"
#include "ui/widgets/column.h"

namespace indoubt::console::timeline {

class EventsModel : public widgets::ColumnsModel<widgets::TextColumn<int>> {  // of the row
    Q_OBJECT
  public:
    enum Column { Number, Node, Since, Title, OnDisk, Bytes, CausedBy };
    EventsModel(const feed::Session* session, QObject* parent);
    // More of the same payment grows at the end where it can; anything else resets.
    void setModel(std::shared_ptr<const view::TimelineModel> model);
    // For narrow tables: milliseconds without their unit, which the head says, and records without what their sign says.
    void setShort(bool brief);
    // The longest there is to read in a column of numbers (Number, Since, CausedBy).
    QString widest(Column column) const;
    // Every column named, the time of each event whole, and how far it is from the first one as a number of microseconds.
    std::string asCsv(bool asFile) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  private:
    Columns describe() const;
    const events::Event& at(int row) const { return m_model->events[static_cast<std::size_t>(row)]; }
    QString title(const events::Event& event) const;
    QString causes(const events::Event& event) const;
    QString onDisk(int row) const;
    QString sinceText(qint64 ns) const;
    QString recordText(std::uint64_t lsn, const QString& word) const;
    bool m_short = false;
    std::shared_ptr<const view::TimelineModel> m_model;
    const feed::Session* m_session;
};

}  // namespace indoubt::console::timeline
