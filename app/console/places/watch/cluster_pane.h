// SPDX-License-Identifier: GPL-3.0-or-later
// The map with its figures: what the view knows, and once a second the nodes' own counters (messages, which a sampled stream
// of events cannot count).
#pragma once
#include <QWidget>
#include <unordered_map>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QMenu;

namespace indoubt::view {
struct TimelineModel;
}

namespace indoubt::console::feed {
class ClusterInvariants;
class InvariantsBadge;
}  // namespace indoubt::console::feed

namespace indoubt::console::watch {

class ClusterMap;

// Crash, restart, suspend, resume of one node, from the registry; used by the map and by the list's menu.
void fillNodeMenu(QMenu* menu, const feed::Context& context, base::NodeId node);

class ClusterPane : public QWidget {
    Q_OBJECT
  public:
    explicit ClusterPane(const feed::Context& context, QWidget* parent = nullptr);
    void refresh();
    void showPayment(std::shared_ptr<const view::TimelineModel> payment);  // its votes and messages replace the figures; null: none
    ClusterMap* map() const { return m_map; }

  private:
    void ask();
    void tellBroken();
    struct Counted {
        std::uint64_t messages = 0;
        double rate = -1;   // per second; below 0: not known yet
    };
    feed::Context m_context;
    widgets::PaneHead* m_head;
    ClusterMap* m_map;
    std::shared_ptr<const view::TimelineModel> m_payment;
    feed::ClusterInvariants* m_invariants;
    feed::InvariantsBadge* m_badge;
    std::string m_toldBroken;   // said once
    std::unordered_map<base::NodeId, Counted, base::IdHash> m_counted;
    std::int64_t m_askedAtNs = 0;
    bool m_asking = false;
};

}  // namespace indoubt::console::watch
