// SPDX-License-Identifier: GPL-3.0-or-later
// The most recent incident, once it is over, with the payments that it affected.
#pragma once
#include <QWidget>

#include "places/watch/incident_reader.h"

namespace indoubt::console::watch {

class LastIncident : public QObject {
    Q_OBJECT
  public:
    LastIncident(const feed::Context& context, QWidget* place);  // It reads only while `place` is visible.

  signals:
    void changed(const QString& text, std::int64_t untilHlc);  // The text is empty while an incident lasts.

  private:
    void refresh();
    void announce();

    feed::Context m_context;
    const QWidget* m_place;
    IncidentReader m_reader;
    std::int64_t m_troubleHlc = 0;  // when the console last had a cause
};

}  // namespace indoubt::console::watch
