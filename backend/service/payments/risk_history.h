// SPDX-License-Identifier: GPL-3.0-or-later
// The history that live risk rules use. It is held in memory, filled from the read model at the start, and then follows the hub.
// Thread-safe.
#pragma once
#include <array>
#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>

#include "base/periodic_task.h"
#include "payments/risk/backtest.h"
#include "service/history/payment_history.h"
#include "service/host/host.h"

namespace indoubt::operators {

class RiskHistory {
  public:
    explicit RiskHistory(Host& host);
    ~RiskHistory() { stop(); }
    RiskHistory(const RiskHistory&) = delete;
    RiskHistory& operator=(const RiskHistory&) = delete;
    void stop();

    // Assesses the payment and adds it, in one step, so that concurrent payments count each other. If it is accepted and `answers` is
    // given, it counts as in flight. `answers` is then set to a callback that must receive its progress, and may outlive this object.
    // A payment that is assessed `again` keeps its time.
    events::Assessment assess(const risk::RuleSet& rules, risk::Observation payment, ProgressCallback* answers, bool again = false);
    // A stored payment starts now.
    void start_stored(const events::Payment& payment);
    void stop_stored(const events::Payment& payment);
    risk::History excerpt(std::span<const risk::Observation> payments);
    void add(const std::optional<risk::Observation>& payment);
    // Waits until the past payments have been read, for a few seconds at most.
    void await_loaded();
    Text incomplete();  // empty: nothing is missing

    // The keys of the payments that are held because history was missing (Assessment::awaits_history), in their order of entry.
    std::vector<std::string> awaiting();
    bool hides(const risk::Observation& payment);  // The history of its payer or payee is still missing.
    void stop_awaiting(const std::string& key);

  private:
    struct Flight {
        std::uint64_t key = 0;
        std::int64_t at_ns = 0;
        Xid xid = {};  // empty: it has moved no money; otherwise the view has the outcome
    };
    struct ForcedAttempt {
        Xid xid;
        risk::Observation seen;
    };
    // Nodes answer on their own threads, which must not wait for m_mutex.
    struct Answered {
        std::mutex mutex;
        std::vector<Flight> flights;
    };

    void take_answers();  // m_mutex
    void check_flights();
    void watch_forced(const view::Transaction& forced);                           // m_mutex
    void finish(std::uint64_t key, std::int64_t from_ns, std::int64_t until_ns);  // m_mutex
    void check_forced();
    void resume_flights();
    void await_history(const events::Record& scheduled, std::int64_t hlc);  // m_mutex
    bool resume(const std::optional<risk::Observation>& payment);           // m_mutex; false: there was nothing to add
    Result<> read_past();
    void load();
    void follow(const view::View& view, const events::Event& event);

    Host& m_host;
    std::array<Xid, 1024> m_followed;  // used by the hub's thread, to add a payment for only one of its branches
    std::mutex m_mutex;                // the hub's thread takes it while it holds the view
    std::condition_variable m_changed;
    risk::History m_history;
    const std::shared_ptr<Answered> m_answered = std::make_shared<Answered>();
    std::vector<Flight> m_watched;                    // flights whose end no further answer will report
    std::map<std::uint64_t, ForcedAttempt> m_forced;  // by key; they are in flight until their result is final
    std::map<std::string, std::int64_t> m_awaiting;   // when each was stored
    std::int64_t m_assessed_ns = 0;
    Text m_problem;
    bool m_usable = false, m_stopped = false;
    base::PeriodicTask m_loader, m_flight_checker;
};

// Runs the rules on the cluster's past payments.
Result<risk::Backtest> backtest_history(Host& host, const risk::RuleSet& rules, std::int64_t from_ns,
                                        const read_model::Cancelled& cancelled);

}  // namespace indoubt::operators
