// SPDX-License-Identifier: GPL-3.0-or-later
// The last check of payment admission: it attaches the assessment of the risk rules. The coordinator enforces the verdict after it has
// checked the idempotency key, so a retry gets its first answer whatever its new score is. Before a stored payment starts, it is
// compared with the block lists again (service/host/screening_queue.h). A payment that is held because an outage hides
// history is assessed again when that history returns. Thread-safe.
#pragma once
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "base/periodic_task.h"
#include "payments/risk/rule_set.h"
#include "payments/types/type.h"
#include "service/payments/preview.h"
#include "service/payments/waiting.h"

namespace indoubt::operators {

class RiskControl {
  public:
    RiskControl(Host& host, std::function<Result<types::Book>()> payment_types);
    ~RiskControl() { stop(); }
    RiskControl(const RiskControl&) = delete;
    RiskControl& operator=(const RiskControl&) = delete;
    void stop();

    // While the history is first read, payments wait in this queue, in their order.
    bool lacks_history_for(const Submission& submission) const;
    FetchQueue& queue() { return m_queue; }
    Result<> assess(Submission& submission);  // An accepted payment is reserved in the history.
    void screen_due(Submission& submission);  // It may block.
    // Adds the expected verdicts to the answers. `admitted` returns a row as assess() would receive it.
    void preview(const view::View& view, const std::vector<PreviewedRow>& rows,
                 const std::function<events::PaymentPtr(const events::PaymentPtr&)>& admitted);

    // Fails if the account would lose a name, such as an alias, by which a rule applies to it.
    Result<> check_renaming(const view::AccountRow& row, const events::AccountSettings& settings);

    struct Status {
        std::string text;  // of the rule file
        Text incomplete;
        std::vector<Text> warnings;
    };
    Result<Status> status();
    Text holding();  // why payments are held for missing history; empty if none is
    // These wait for a node's disk.
    Result<> load(const std::string& text, const std::optional<std::string>& replaces, events::OperatorNote by, bool allow_weaker = false);
    void reload();  // reads the file again
    Result<> mark(const Xid& xid, events::FraudLabel label, const events::OperatorNote& by);
    Result<> mark_rejected(const std::string& key, events::FraudLabel label, events::OperatorNote by);

  private:
    struct Loaded;
    std::shared_ptr<const Loaded> loaded();
    Result<> log_label(risk::Observation seen, const view::Transaction* transaction, events::FraudLabel label,
                       const events::OperatorNote& by);
    void read_file();
    void activate(Loaded next);
    risk::Observation with_names(risk::Observation seen, const events::Payment& payment, const risk::RuleSet& rules);
    Result<std::optional<events::Assessment>> assess(const events::Payment& payment, ProgressCallback& answers);
    void assess_held();
    bool assess_again(const Loaded& current, const view::ScheduledRow& row);  // false: try again later
    runtime::BlockLists screen(const events::Payment& payment);
    void count_in_sums(const events::Payment& payment, runtime::Screening& result);

    Host& m_host;
    const std::function<Result<types::Book>()> m_payment_types;
    std::mutex m_load_mutex;  // orders the changes of the rules
    std::mutex m_mutex;
    std::shared_ptr<const Loaded> m_loaded;
    FetchQueue m_queue{Awaited::risk_history, "operator-risk", [](Submission&) { return StageResult(); }};
    std::atomic<std::size_t> m_held = 0;  // for missing history
    bool m_stopped = false;
    base::PeriodicTask m_reassessor{m_host.clock(), "risk-held", std::chrono::seconds(1), [this] { assess_held(); }};
};

}  // namespace indoubt::operators
