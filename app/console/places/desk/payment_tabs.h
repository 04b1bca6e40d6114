// SPDX-License-Identifier: GPL-3.0-or-later
// The tabs below the timeline of the payment page: History, Evidence, Balances and References. GUI thread.
#pragma once
#include <memory>

#include "places/desk/case_facts.h"
#include "ui/widgets/fwd.h"
#include "view/timeline/timeline_model.h"

class QCheckBox;
class QPushButton;
class QStackedWidget;

namespace indoubt::console::desk {

class HistoryPane;
class WaitingPane;
class WhatIfPane;

class PaymentTabs : public QWidget {
    Q_OBJECT
  public:
    enum Tab : std::uint8_t { History, Evidence, Balances, References };
    PaymentTabs(const feed::Context& context, QWidget* parent);
    void showFor(const view::TransactionPtr& payment, const std::shared_ptr<const view::TimelineModel>& timeline);
    void previewForce(const Force& force);
    void open(Tab tab);
    QWidget* bar() const;
    QWidget* page() const;

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    QWidget* makeBalances();
    void refresh();
    void readAgain();

    feed::Context m_context;
    view::TransactionPtr m_payment;
    std::shared_ptr<const view::TimelineModel> m_timeline;
    widgets::SegmentedControl* m_bar;
    QCheckBox* m_everyEvent;
    QPushButton* m_again;
    QStackedWidget* m_stack;
    HistoryPane* m_history;
    widgets::DataTable *m_evidence = nullptr, *m_legs = nullptr, *m_references = nullptr;
    WhatIfPane* m_whatIf = nullptr;
    WaitingPane* m_waiting = nullptr;
    bool m_narrow = false;
};

}  // namespace indoubt::console::desk
