// SPDX-License-Identifier: GPL-3.0-or-later
// The Reports tab of Watch, with a switch between the daily report and the shift report.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QStackedLayout;

namespace indoubt::console::watch {

class DayPage;
class ReportView;

class ReportsPage : public feed::Page {
    Q_OBJECT
  public:
    ReportsPage(const feed::Context& context, QWidget* parent);
    enum Kind : std::uint8_t { Day, Shift };
    void open(Kind kind);  // The shift is then the last eight hours.
    void activate() override;
    QList<QWidget*> regions() const override;

  private:
    feed::Context m_context;
    widgets::SegmentedControl* m_switch;
    QStackedLayout* m_stack;
    ReportView* m_shift;
    DayPage* m_day = nullptr;  // created when it is first opened
};

}  // namespace indoubt::console::watch
