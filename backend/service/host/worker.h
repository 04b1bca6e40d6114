// SPDX-License-Identifier: GPL-3.0-or-later
// A named queue of jobs that may wait for a disk or a node, which gRPC's own threads must not do. All queues share one thread pool. The
// pool grows on demand, so a blocked job delays only its own queue.
#pragma once
#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <string>

#include "base/result.h"
#include "base/text.h"

namespace indoubt::operators {

inline base::Error cluster_stopping() { return base::unavailable(msg("the cluster is stopping")); }  // the answer if run() fails

class Worker {
  public:
    // At most `concurrency` jobs run at once. With one, they run in order.
    explicit Worker(const std::string& name, int concurrency = 1);
    ~Worker();
    Worker(const Worker&) = delete;
    Worker& operator=(const Worker&) = delete;

    // After stop() a job is not run: false.
    bool run(std::function<void()> job);
    // Runs what is queued, and waits until it is done.
    void stop();

  private:
    class Pool;
    void drain();

    const std::shared_ptr<Pool> m_pool;
    const std::string m_name;
    const int m_concurrency;
    std::mutex m_mutex;
    std::condition_variable m_drained;
    std::deque<std::function<void()>> m_jobs;
    int m_running = 0;
    bool m_stopping = false;
};

}  // namespace indoubt::operators
