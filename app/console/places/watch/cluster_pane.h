// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster map with its figures, and the controls for traffic and faults.
#pragma once
#include <QWidget>

#include "feed/invariants/invariants.h"
#include "feed/invariants/invariants_badge.h"
#include "feed/queries/armed_faults.h"
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::view {
struct TimelineModel;
}

namespace indoubt::console::watch {

class ClusterMap;

// The node at which an operator should look; empty if the cause names none.
base::NodeId troubledNode(const view::View& view, const view::Cause& cause);

class ClusterPane : public QWidget {
    Q_OBJECT
  public:
    explicit ClusterPane(const feed::Context& context, QWidget* parent = nullptr);
    void refresh();
    void showPayment(std::shared_ptr<const view::TimelineModel> payment);  // its votes; null: none
    void showFaultMenu();
    ClusterMap* map() const { return m_map; }

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    QWidget* makeControls();
    void showControls();
    void showNodeMenu(base::NodeId node, QPoint pos);
    void tellBroken();
    feed::Context m_context;
    widgets::PaneHead* m_head;
    QWidget* m_controls;
    widgets::SegmentedControl* m_traffic;
    QPushButton* m_inject;
    ClusterMap* m_map;
    feed::ArmedFaults* m_faults;
    std::shared_ptr<const view::TimelineModel> m_payment;
    feed::ClusterInvariants* m_invariants;
    feed::InvariantsBadge* m_badge;
    std::string m_toldBroken;   // said once
};

}  // namespace indoubt::console::watch
