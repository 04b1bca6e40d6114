// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the list of incidents, and the figures of one of them, from the service. Figures that can still change are read again.
#pragma once
#include <QElapsedTimer>
#include <optional>

#include "client/report/incident.h"
#include "feed/stream/place.h"

namespace indoubt::console::watch {

class IncidentReader : public QObject {
    Q_OBJECT
  public:
    struct Reading {
        std::vector<summary::Incident> incidents;  // the newest first
        std::size_t chosen = 0;                    // meaningless if there are none
        report::Figures figures = {};              // of the chosen one
    };

    IncidentReader(const feed::Context& context, QObject* parent) : QObject(parent), m_context(context) {}
    void choose(std::int64_t fromHlc);  // the incident that began then; 0: the newest
    void read();                        // It does nothing if the last reading is recent.
    const std::optional<Reading>& reading() const { return m_reading; }
    const QString& problem() const { return m_problem; }  // why the last attempt failed

  signals:
    void changed();

  private:
    feed::Context m_context;
    std::optional<Reading> m_reading;
    QString m_problem;
    std::int64_t m_chosenHlc = 0;
    bool m_asking = false;
    QElapsedTimer m_sinceAsked;
    qint64 m_intervalMs = 0;
};

}  // namespace indoubt::console::watch
