// SPDX-License-Identifier: GPL-3.0-or-later
// What each bank owed over the day, as steps: above the line it owes, below it is owed. A dotted line stands where a window closed. The
// chosen bank stands out, with its cap. It shows the bookings that the view holds, and says since when.
#pragma once
#include <QWidget>
#include <map>
#include <vector>

#include "feed/session/session.h"
#include "payments/clearing/windows.h"

namespace indoubt::console::money {

struct DaySteps {
    struct Step {
        std::int64_t hlc = 0, owes_minor = 0;
    };
    base::Currency currency;
    std::int64_t from_hlc = 0, to_hlc = 0;
    std::map<base::NodeId, std::vector<Step>> banks;  // each begins at `from_hlc`; empty: nothing was booked
    std::vector<std::int64_t> closings;
};
// Of the 24 hours up to `now_hlc`. Of steps that would fall on one point of the picture the highest, the lowest and the last stay. Any
// thread.
DaySteps stepsOf(const view::View& view, base::Currency currency, const std::vector<clearing::Window>& windows, std::int64_t now_hlc);

class PositionSteps : public QWidget {
    Q_OBJECT
  public:
    PositionSteps(const feed::Session* session, QWidget* parent);
    void setSteps(DaySteps steps);
    void setChosen(base::NodeId bank, std::int64_t cap_minor);
    QSize sizeHint() const override { return {460, 240}; }
    QSize minimumSizeHint() const override { return {320, 130}; }

  protected:
    void paintEvent(QPaintEvent*) override;

  private:
    QString time(std::int64_t hlc) const;
    const feed::Session* m_session;
    DaySteps m_steps;
    base::NodeId m_chosen;
    std::int64_t m_cap = 0;
};

}  // namespace indoubt::console::money
