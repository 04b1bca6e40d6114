// SPDX-License-Identifier: GPL-3.0-or-later
// The page to which every link to a payment leads: its header, its timeline above the tabs, and the advice beside them. It shows the
// selected payment. GUI thread.
#pragma once
#include "feed/stream/place.h"
#include "places/timeline/follow_ups.h"
#include "places/timeline/payment_head.h"
#include "places/timeline/timeline_panel.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::desk {

class AdvicePane;
class CaseControls;
class PaymentTabs;

class PaymentPage : public widgets::Surface {
    Q_OBJECT
  public:
    PaymentPage(const feed::Context& context, QWidget* parent);
    void refresh();
    AdvicePane* advice() const { return m_advice; }
    PaymentTabs* tabs() const { return m_tabs; }

  private:
    QWidget* makeMiddle();
    void showPayment();
    void addCommands();

    feed::Context m_context;
    base::Xid m_requested;  // Its events were requested, because the view lacks them.
    timeline::PaymentHead* m_head;
    CaseControls* m_controls;
    widgets::EmptyState* m_nothing = nullptr;
    QWidget* m_body = nullptr;
    timeline::FollowUps* m_followUps = nullptr;
    timeline::TimelinePanel* m_timeline = nullptr;
    PaymentTabs* m_tabs = nullptr;
    AdvicePane* m_advice = nullptr;
};

}  // namespace indoubt::console::desk
