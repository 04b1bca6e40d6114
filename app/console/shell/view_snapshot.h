// SPDX-License-Identifier: GPL-3.0-or-later
// What the user has set in the widgets and no longer-lived object remembers. It carries that state over to the workspace that is built for
// another language. Widgets are identified by their object names.
#pragma once
#include <QHash>

#include "places/desk/desk_place.h"
#include "shell/tour/first_run.h"
#include "shell/workspace.h"

namespace indoubt::console::shell {

class ViewSnapshot {
  public:
    explicit ViewSnapshot(Workspace& workspace);  // also saves the layout and closes the torn-off windows
    void restore(Workspace& workspace, ClusterConnection& cluster, const feed::Context& context) const;

  private:
    QString m_place;
    FirstRun::Progress m_tour;
    int m_range;
    QHash<QString, int> m_pages;  // the open pages, tabs and queues
    QHash<QString, QString> m_filters;
    std::shared_ptr<const desk::DeskPlace::Together> m_together;
};

}  // namespace indoubt::console::shell
