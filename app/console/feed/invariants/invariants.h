// SPDX-License-Identifier: GPL-3.0-or-later
// Whether the invariants of the protocols hold: the checkers of backend/checks over the events that the feed holds, never on the GUI
// thread. One payment at the shown moment, or all that have come to rest, as they do.
//
// What the trace does not tell is said to be so: messages that were sampled out, the beginning that is folded away. It never raises an alarm.
#pragma once
#include <QObject>
#include <QTimer>
#include <memory>

#include "verify/checks/summary.h"
#include "feed/stream/place.h"

namespace indoubt::console::feed {

struct Verdict {
    std::vector<checks::CheckResult> results;  // empty: nothing judged as yet
    checks::Summary summary;
    base::Xid brokenAt;                        // the payment of the first break, if it is one's
    quint64 payments = 0, skipped = 0;         // judged; left out because too many came at once
    bool known() const { return !results.empty(); }
    bool broken() const { return summary.broken > 0; }
};

class Invariants : public QObject {
    Q_OBJECT
  public:
    using QObject::QObject;
    const Verdict& verdict() const { return m_verdict; }

  signals:
    void changed();

  protected:
    Verdict m_verdict;
};

// Of one payment, at the moment that is shown.
class PaymentInvariants : public Invariants {
    Q_OBJECT
  public:
    explicit PaymentInvariants(const Context& context, QObject* parent = nullptr);
    void setPayment(const base::Xid& xid);  // empty: none
    const base::Xid& xid() const { return m_xid; }
    void setActive(bool active);            // nobody looks: nothing is judged

  private:
    void judge();
    Context m_context;
    base::Xid m_xid;
    QTimer m_soon;                          // several changes, one judgement
    bool m_active = true, m_stale = false, m_running = false;
};

// Of the whole cluster since the console connected, whatever moment is shown. A payment is judged once it has been quiet for a second. At most
// a twentieth of one processor goes into it; what that leaves out is counted.
class ClusterInvariants : public Invariants {
    Q_OBJECT
  public:
    explicit ClusterInvariants(const Context& context, QObject* parent = nullptr);

  private:
    struct Sweep;
    void sweep();
    Context m_context;
    std::shared_ptr<Sweep> m_sweep;         // of the worker while one runs
    bool m_running = false;
};

}  // namespace indoubt::console::feed
