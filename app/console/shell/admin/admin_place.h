// SPDX-License-Identifier: GPL-3.0-or-later
// Admin: how the cluster is set up, who may use it, what it is connected to, and its backups.
#pragma once
#include "feed/stream/tabbed_place.h"

namespace indoubt::console::shell {

class ClusterConnection;

class AdminPlace : public feed::TabbedPlace {
    Q_OBJECT
  public:
    AdminPlace(const feed::Context& context, ClusterConnection& cluster, QWidget* parent);
    enum Tabs : std::uint8_t { Settings, Banks, Users, Integrations, Backups };
};

}  // namespace indoubt::console::shell
