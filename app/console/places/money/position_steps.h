// SPDX-License-Identifier: GPL-3.0-or-later
// A step chart of each bank's position during the day: debts above the zero line, claims below it. Dotted lines mark closed windows, and
// the selected bank is highlighted with its cap. It shows only the postings in the view, and says since when.
#pragma once
#include <map>
#include <vector>

#include "feed/session/session.h"
#include "payments/clearing/windows.h"
#include "ui/plots/chart.h"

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
// Covers the 24 hours up to `now_hlc`. Where several steps fall on one point of the chart, the highest, lowest and last are kept. May be
// called on any thread.
DaySteps stepsOf(const view::View& view, base::Currency currency, const std::vector<clearing::Window>& windows, std::int64_t now_hlc);

class PositionSteps : public plots::Chart {
    Q_OBJECT
  public:
    PositionSteps(const feed::Session* session, QWidget* parent);
    void setSteps(DaySteps steps);
    void setChosen(base::NodeId bank, std::int64_t cap_minor);
    QSize sizeHint() const override { return {460, 240}; }
    QSize minimumSizeHint() const override { return {320, 130}; }

  protected:
    void build(const theme::Tokens& tokens) override;

  private:
    void addNames(const theme::Tokens& tokens);
    QString time(std::int64_t hlc) const;
    const feed::Session* m_session;
    DaySteps m_steps;
    base::NodeId m_chosen;
    std::int64_t m_cap = 0;
};

}  // namespace indoubt::console::money
