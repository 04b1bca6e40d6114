// SPDX-License-Identifier: GPL-3.0-or-later
// Only the primary gateway evaluates alerts, so a standby notifies and logs when there is none. The watch outlives a promotion.
#pragma once
#include <deque>

#include "alerts/channels/notifier.h"
#include "alerts/rules/built_in_alerts.h"
#include "service/host/host.h"

namespace indoubt::operators {

class PrimaryWatch {
  public:
    explicit PrimaryWatch(Host& host);
    ~PrimaryWatch();

  private:
    void run();
    void notify(const events::Alert& alert);
    void log_alerts();

    Host& m_host;
    rules::BuiltInAlerts m_alerts;
    std::vector<rules::ChannelKind> m_notified;  // of the alert that is firing
    std::deque<events::Alert> m_unlogged;
    channels::Notifier m_notifier;
    base::PeriodicTask m_task;
};

}  // namespace indoubt::operators
