// SPDX-License-Identifier: GPL-3.0-or-later
// The causes of one queue of the Desk, as indented rows below it. If they do not all fit, the last row opens a list of them.
#pragma once
#include <QList>
#include <QWidget>
#include <vector>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::desk {

std::vector<view::Cause> stuckCauses(const feed::Feed& feed);  // without firing alert rules, which block no payment

class CauseRows : public QWidget {
    Q_OBJECT
  public:
    CauseRows(const feed::Context& context, QWidget* parent);
    // Shows at most `room` rows, and returns their number.
    int arrange(const std::vector<view::Cause>& causes, int room);
    // Updates the rows in place. A row whose cause is not among `causes` says that it is resolved.
    void describe(const std::vector<view::Cause>& causes, const QString& chosen);
    void list();  // opens a menu of the causes of all queues

  signals:
    void chosen(const QString& cause);  // by key

  private:
    widgets::CountRow* addRow(const QString& key);
    feed::Context m_context;
    QList<widgets::CountRow*> m_rows;
    widgets::CountRow* m_more;
};

}  // namespace indoubt::console::desk
