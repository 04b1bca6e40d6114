// SPDX-License-Identifier: GPL-3.0-or-later
// The sample payments that this window generates. It outlives the places, so traffic continues through a change of language. GUI thread;
// the run has its own.
#pragma once
#include <QObject>
#include <memory>

#include "feed/stream/place.h"

namespace indoubt::workload {
class TrafficRun;
}

namespace indoubt::console::feed {

class Traffic : public QObject {
    Q_OBJECT
  public:
    explicit Traffic(const Context& context);
    ~Traffic() override;
    void addCommands(QObject* owner);
    void setClient(std::shared_ptr<client::OperatorClient> client);  // It stops the traffic.
    int rate() const { return m_run ? m_rate : 0; }                  // payments per second
    void setRate(int perSecond, quint64 paymentsMost = 0);           // 0 stops it. The limit applies to a new run.
    QString whyNot() const;                                          // empty if traffic can be started

  signals:
    void changed();

  private:
    void check();
    Context m_context;
    std::shared_ptr<client::OperatorClient> m_client;
    std::shared_ptr<workload::TrafficRun> m_run;
    int m_rate = 0;
    bool m_saidHeldUp = false;
};

}  // namespace indoubt::console::feed
