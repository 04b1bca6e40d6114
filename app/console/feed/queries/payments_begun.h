// SPDX-License-Identifier: GPL-3.0-or-later
// The number of payments begun between the creation of the cluster and the point in time shown. The view cannot supply it, because its
// contents depend on memory, on the time of connection and on the requested time range. A past time range arrives with the count. For the
// live window, the count is queried once, unless the console has received every event. GUI thread.
#pragma once
#include <QObject>
#include <optional>

#include "feed/stream/place.h"

namespace indoubt::console::feed {

class PaymentsBegun : public QObject {
    Q_OBJECT
  public:
    explicit PaymentsBegun(const Context& context, QObject* parent = nullptr);
    std::optional<quint64> count() const;  // nothing: not known, or not yet

  signals:
    void changed();

  private:
    // The count of the live fold and the count from the logs, at the same point in time.
    struct Counted {
        std::int64_t atHlc = 0;
        quint64 here = 0, gaps = 0;
    };
    bool deliveredAll() const;
    bool canBeRead() const;  // the logs that record the start of payments
    void look();
    void ask();
    Context m_context;
    Counted m_counted;
    std::optional<qint64> m_before;  // payments that the live fold did not receive
    int m_wait = 0, m_patience = 0;  // seconds
    bool m_busy = false;
};

}  // namespace indoubt::console::feed
