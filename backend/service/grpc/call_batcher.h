// SPDX-License-Identifier: GPL-3.0-or-later
// Under load, lets calls of Submit enter the service together, so that their payments share the nodes' turns and syncs. The HTTP server
// has that effect by reading all ready requests in one base::Turn, but gRPC hands over each call alone. Thread-safe.
#pragma once
#include <grpcpp/alarm.h>

#include <chrono>
#include <deque>
#include <memory>
#include <mutex>
#include <vector>

#include "net/transport/unary_call.h"

namespace indoubt::operators {

class CallBatcher : public std::enable_shared_from_this<CallBatcher> {
  public:
    explicit CallBatcher(transport::UnaryEntry::Serve serve) : m_serve(std::move(serve)) {}

    // A call waits until as many are waiting as are running, but for two milliseconds at most. The thread that completes a batch serves it.
    // Calls that have been running for long are no sign of load, and do not count.
    void add(transport::UnaryCallPtr call);
    void call_ended(const transport::UnaryCall& call);

  private:
    void serve_if_due(std::unique_lock<std::mutex> lock, bool timed_out);

    const transport::UnaryEntry::Serve m_serve;
    std::mutex m_mutex;
    std::vector<transport::UnaryCallPtr> m_waiting;
    std::deque<std::pair<const transport::UnaryCall*, std::chrono::steady_clock::time_point>> m_running;  // with their starts
    std::unique_ptr<grpc::Alarm> m_alarm;                                                                 // while calls are waiting
};

}  // namespace indoubt::operators
