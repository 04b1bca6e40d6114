// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the list of incidents, and the figures of one of them, from the service. Figures that can still change are read again.
#pragma once
#include <map>
#include <optional>

#include "client/report/incident.h"
#include "feed/session/poller.h"
#include "feed/stream/place.h"

namespace indoubt::console::watch {

class IncidentReader : public QObject {
    Q_OBJECT
  public:
    struct Reading {
        std::vector<summary::Incident> incidents;             // the newest first
        std::size_t chosen = 0;                               // meaningless if there are none
        report::Figures figures = {};                         // of the chosen one
        std::map<std::int64_t, report::Figures> others = {};  // by start; the newest ones first, a few with each reading
    };

    static constexpr int impacts_max = 100;  // An older incident gets an entry in `others` only when it is chosen.

    enum class Figures : std::uint8_t { OfChosen, OfAll };

    IncidentReader(const feed::Context& context, Figures figures, QObject* parent)
        : QObject(parent), m_context(context), m_figures(figures) {}
    void choose(std::int64_t fromHlc);  // the incident that began then; 0: the newest
    void read() { m_poller.poll(); }
    bool stale() const { return m_poller.stale(); }
    const std::optional<Reading>& reading() const { return m_reading; }
    const QString& problem() const { return m_problem; }  // why the last attempt failed

  signals:
    void changed();

  private:
    void ask();

    feed::Context m_context;
    const Figures m_figures;
    std::optional<Reading> m_reading;
    QString m_problem;
    std::int64_t m_chosenHlc = 0;
    feed::Poller m_poller{900, [this] { ask(); }};
};

}  // namespace indoubt::console::watch
