// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the answers to authenticated payment requests. A call that a standby forwards is counted only by the primary. Thread-safe, and
// quick enough for a node's loop thread.
#pragma once
#include <deque>
#include <map>
#include <mutex>
#include <string>

#include "alerts/rules/request_window.h"
#include "view/summary/range_summary.h"

namespace indoubt::operators {

class Host;
struct Progress;

class RequestCounter {
  public:
    explicit RequestCounter(const Host& host);

    // `answer` is the one that tells the client the outcome, or that it cannot learn it.
    void answered(const Progress& answer, base::Amount amount, std::int64_t waited_ns);
    void succeeded();
    void failed(const rules::FailedRequest& request);
    // Whether this process receives the requests of the whole cluster from now on.
    void set_primary(bool primary);

    rules::RequestWindow::Reading read(std::uint32_t threshold_percent);
    summary::RequestTotals between(std::int64_t from_ns, std::int64_t until_ns);  // in whole seconds, for at least a day

    struct Totals {
        std::uint64_t succeeded = 0, connections_refused = 0;
        std::map<rules::RequestFailure, std::uint64_t> failed = {};
    };
    Totals totals();  // since the process began

  private:
    struct Second {
        std::int64_t number = 0;
        std::uint32_t answered = 0, failed = 0, connections_refused = 0;
    };
    // These require m_mutex.
    Second& second_at(std::int64_t now_ns);
    void take_refused_connections(std::int64_t now_ns);

    const Host& m_host;
    std::mutex m_mutex;
    rules::RequestWindow m_window;
    std::deque<Second> m_seconds;                  // those with a count, oldest first
    std::int64_t m_complete_since_ns = INT64_MAX;  // m_seconds has all requests of the cluster from this time on
    Totals m_totals;
};

// An abort with this reason and text.
rules::RequestFailure aborted_request(events::Refusal refusal, const Text& text);
// A request that was rejected before it could leave a row.
rules::FailedRequest rejected_request(base::ErrorCode error, base::Amount amount = {});

}  // namespace indoubt::operators
