// SPDX-License-Identifier: GPL-3.0-or-later
// Reports unreachable hosts and problems with etcd, clocks, links and certificates. It is hidden while there are none.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/alert_bar.h"

namespace indoubt::console::shell {

class HostsBar : public widgets::AlertBar {
    Q_OBJECT
  public:
    HostsBar(const feed::Feed& feed, const feed::Session& session, QWidget* parent);

  private:
    void refresh();
    void showAll();

    const feed::Feed& m_feed;
    const feed::Session& m_session;
    QStringList m_problems;
};

}  // namespace indoubt::console::shell
