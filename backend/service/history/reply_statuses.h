// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the status and the id for the reply to a submission. A coordinator answers only for one attempt, so unless a new attempt has
// committed or is still running, they are read from the payment history. Waiting replies share one reading. Thread-safe.
#pragma once
#include <functional>
#include <mutex>
#include <string>
#include <vector>

#include "service/host/host.h"
#include "service/host/worker.h"

namespace indoubt::operators {

struct ReplyStatus {
    view::PaymentStatus status = view::PaymentStatus::none;
    Xid id = {};
};

// What the answer proves without the history.
ReplyStatus status_by_itself(const Progress& answer);
bool needs_history(const Progress& answer);

class ReplyStatuses {
  public:
    using Done = std::function<void(const ReplyStatus&)>;

    explicit ReplyStatuses(Host& host) : m_host(host) {}
    // Calls `done` once, on any thread. If the history is incomplete or this has stopped, it gets status_by_itself().
    void look_up(const std::string& key, const Progress& answer, const Done& done);
    void stop() { m_worker.stop(); }

  private:
    struct Waiting {
        std::string key;
        Progress answer;
        Done done;
    };
    void answer_waiting();

    Host& m_host;
    std::mutex m_mutex;
    std::vector<Waiting> m_waiting;
    Worker m_worker{"operator-status"};
};

}  // namespace indoubt::operators
