// SPDX-License-Identifier: GPL-3.0-or-later
// The impact of the current incident. It stays for a while after the incident has ended.
#pragma once
#include <QWidget>

#include "places/watch/incident_reader.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::watch {

class ImpactRows;

class ImpactPane : public QWidget {
    Q_OBJECT
  public:
    ImpactPane(const feed::Context& context, const QWidget* place, QWidget* parent);  // It reads only while `place` is visible.
    // The stuck payments, and the failures of the current incident. Empty: there are none.
    QString sentence(bool withFailures = true) const;
    QString lastTotals() const;  // a sentence on the incident that has just ended; empty if it affected no payment
    void setRoomy(bool roomy);   // Without room, it stays hidden.

  signals:
    void lastIncidentRead(const QString& sentence, std::int64_t untilHlc);  // The sentence is empty unless the incident has ended.

  private:
    void refresh();
    void showReading();

    const summary::Incident* lastIncident(std::int64_t endedWithinNs) const;
    summary::Figure stuckNow() const;

    feed::Context m_context;
    const QWidget* m_place;
    IncidentReader m_reader;
    widgets::PaneHead* m_head;
    ImpactRows* m_rows;
    bool m_roomy = true;
    std::int64_t m_troubleHlc = 0;  // when the console last had a cause
};

}  // namespace indoubt::console::watch
