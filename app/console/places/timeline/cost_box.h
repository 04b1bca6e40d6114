// SPDX-License-Identifier: GPL-3.0-or-later
// The messages, forced writes and delays of a payment, compared with those that its protocol normally needs. GUI thread.
#pragma once
#include <QWidget>

#include "view/timeline/timeline_model.h"

namespace indoubt::console::timeline {

// What the payment cost beside what its protocol says it should without faults.
struct CostLine {
    int seen = 0, expected = 0;
    int extra = 0;  // beyond it: repeats, inquiries, takeovers
    bool met() const { return seen == expected && extra == 0; }
};
struct Cost {
    bool known = false;  // false: not traced, or no row for this protocol and outcome
    CostLine messages, forced, delays;
    QStringList beyond;  // "3 INQUIRY", "forced ORDER": what no formula bills
};

Cost costOf(const view::TimelineModel& model);

class CostBox : public QWidget {
    Q_OBJECT
  public:
    explicit CostBox(QWidget* parent = nullptr);
    void setCost(const Cost& cost);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

  protected:
    void paintEvent(QPaintEvent*) override;

  private:
    struct Cell {
        bool tick;
        QString name, number, remark;
    };
    QList<Cell> cells() const;
    double cellWidth(const Cell& cell) const;
    Cost m_cost;
};

}  // namespace indoubt::console::timeline
