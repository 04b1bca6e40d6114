// SPDX-License-Identifier: GPL-3.0-or-later
// How many payments had begun by the moment that is shown, since the cluster was made. How many the console holds says nothing of that: it
// depends on its memory, on when it came, and on the stretch that it asked for. Such a stretch arrives with the number; for the live window
// it is asked for once, unless the console received every event, together with what was paid when. GUI thread.
#pragma once
#include <QObject>
#include <memory>
#include <optional>
#include <vector>

#include "feed/stream/place.h"

namespace indoubt::console::feed {

// What was paid in the seconds before `until`. In the fold these have only what it received.
struct PaidBefore {
    std::vector<view::FlowBucket> flow;
    std::int64_t since = 0, until = 0;
};

class PaymentsBegun : public QObject {
    Q_OBJECT
  public:
    explicit PaymentsBegun(const Context& context, QObject* parent = nullptr);
    std::optional<quint64> count() const;                                       // nothing: not known, or not yet
    const std::shared_ptr<const PaidBefore>& before() const { return m_paid; }  // of the live window; null: it has everything, or not known

  signals:
    void changed();

  private:
    // The live fold at one moment: what it had counted, and what the logs say.
    struct Counted {
        std::int64_t atHlc = 0;
        quint64 here = 0, gaps = 0;
    };
    bool deliveredAll() const;
    bool canBeRead() const;  // the logs that say what has begun
    void look();
    void ask();
    Context m_context;
    Counted m_counted;
    std::optional<qint64> m_before;  // payments that the live fold did not receive
    std::shared_ptr<const PaidBefore> m_paid;
    int m_wait = 0, m_patience = 0;  // seconds
    bool m_busy = false;
};

}  // namespace indoubt::console::feed
