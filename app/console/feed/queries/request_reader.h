// SPDX-License-Identifier: GPL-3.0-or-later
// The service's count of the payment requests of the last minute. GUI thread.
#pragma once
#include <optional>

#include "feed/session/poller.h"
#include "feed/stream/place.h"
#include "rpcs/request_health.h"

namespace indoubt::console::feed {

// "37%", or "2 of 7" for few requests. A share that is neither none nor all is never rounded to that.
QString failedShare(const rpcs::RequestHealth& requests);

class RequestReader : public QObject {
    Q_OBJECT
  public:
    RequestReader(const Context& context, QObject* parent);
    const rpcs::RequestHealth* requests() const;  // null: unknown, or out of date
    bool asked() const { return m_asked; }        // The first answer or error has arrived.

  signals:
    void changed();

  private:
    void ask();

    Context m_context;
    std::optional<rpcs::RequestHealth> m_requests;
    bool m_asked = false;
    Poller m_poller{500, [this] { ask(); }};
};

}  // namespace indoubt::console::feed
