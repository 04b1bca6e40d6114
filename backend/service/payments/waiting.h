// SPDX-License-Identifier: GPL-3.0-or-later
// Two general queues of payment admission. Thread-safe.
#pragma once
#include <atomic>
#include <deque>
#include <functional>
#include <mutex>
#include <string>

#include "service/host/worker.h"
#include "service/payments/submission.h"

namespace indoubt::operators {

// Calls `fetch`, which may block, for one submission at a time, and resumes each with the result.
class FetchQueue final : public SubmissionQueue {
  public:
    using Fetch = std::function<StageResult(Submission&)>;
    FetchQueue(Awaited what, const std::string& thread_name, Fetch fetch)
        : SubmissionQueue(what), m_fetch(std::move(fetch)), m_worker(thread_name) {}

    void add(SubmissionPtr submission) override;
    bool run(std::function<void()> job);  // in order with the submissions; false: it has stopped
    void stop() { m_worker.stop(); }
    bool is_busy() const { return m_size != 0; }
    // Whether a submission that needs nothing from this queue must still take it, in order to stay behind earlier ones.
    bool is_ahead_of(const Submission& submission) const { return is_busy() && !submission.has_waited_for(awaited); }

  private:
    const Fetch m_fetch;
    std::atomic<std::size_t> m_size = 0;
    Worker m_worker;
};

// Lets the rows of one import pass the stages after Expand one at a time, because the risk rules must see them in their order.
class RowOrder final : public SubmissionQueue {
  public:
    explicit RowOrder(Worker& worker) : SubmissionQueue(Awaited::earlier_rows), m_worker(worker) {}

    bool try_enter(Submission& row);
    void add(SubmissionPtr row) override;
    void leave();  // The row whose turn it was has started, or has been answered.

  private:
    Worker& m_worker;
    std::mutex m_mutex;
    bool m_taken = false;  // It is set whenever a row waits.
    std::deque<SubmissionPtr> m_waiting;
};

}  // namespace indoubt::operators
