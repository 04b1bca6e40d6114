// SPDX-License-Identifier: GPL-3.0-or-later
// The last step of payment admission: it attaches the assessment of the risk rules. The coordinator enforces the verdict after it has
// checked the idempotency key, so a retry gets its first answer whatever its new score is. Thread-safe.
#pragma once
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "payments/risk/observation.h"
#include "service/host/host.h"
#include "service/host/worker.h"

namespace indoubt::operators {

class RiskControl {
  public:
    explicit RiskControl(Host& host);
    ~RiskControl() { stop(); }
    RiskControl(const RiskControl&) = delete;
    RiskControl& operator=(const RiskControl&) = delete;
    void stop();

    // The contract is that of Host::submit.
    Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress);

    struct Status {
        std::string text;  // of the rule file
        Text incomplete;
    };
    Result<Status> status();
    // These wait for a node's disk.
    Result<> load(const std::string& text, const std::optional<std::string>& replaces, events::OperatorNote by);
    Result<> mark(const Xid& xid, events::FraudLabel label, const events::OperatorNote& by);
    Result<> mark_rejected(const std::string& key, events::FraudLabel label, events::OperatorNote by);

  private:
    struct Loaded;
    std::shared_ptr<const Loaded> loaded();
    Result<> log_label(risk::Observation seen, const view::Transaction* transaction, events::FraudLabel label,
                       const events::OperatorNote& by);
    void activate(Loaded next);
    Result<> assess_and_submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress);

    Host& m_host;
    std::mutex m_load_mutex;  // orders the changes of the rules
    std::mutex m_mutex;
    std::shared_ptr<const Loaded> m_loaded;
    // While the history is first read, payments wait in this queue, in their order.
    std::atomic<std::size_t> m_queued = 0;
    Worker m_queue{"operator-risk"};
};

}  // namespace indoubt::operators
