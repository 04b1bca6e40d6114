// SPDX-License-Identifier: GPL-3.0-or-later
// Sends the acknowledgements of the alert bar to the cluster, and follows those of other operators. GUI thread.
#pragma once
#include <QObject>
#include <set>

#include "client/api/rule_calls.h"
#include "feed/session/poller.h"
#include "feed/stream/place.h"
#include "places/watch/acknowledged.h"

namespace indoubt::console::watch {

class Acknowledgements : public QObject {
    Q_OBJECT
  public:
    Acknowledgements(const feed::Context& context, QWidget* parent);
    void add(const view::Cause& cause);
    bool has(const view::Cause& cause);
    QStringList names() const;  // who has acknowledged the current alerts

  signals:
    void changed();

  private:
    void refresh();

    feed::Context m_context;
    client::RuleList m_list;
    Acknowledged m_local;
    std::set<std::string> m_pending;  // causes whose request is in progress
    feed::Poller m_poller{500, [this] { refresh(); }};
};

}  // namespace indoubt::console::watch
