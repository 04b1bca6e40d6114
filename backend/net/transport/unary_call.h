// SPDX-License-Identifier: GPL-3.0-or-later
// A unary call to the operator service, whether it has arrived over gRPC or over HTTP. A call that waits occupies no thread. Thread-safe.
#pragma once
#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>
#include <grpcpp/support/status.h>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <shared_mutex>
#include <string>
#include <unordered_map>
#include <vector>

namespace indoubt::transport {

struct CallHeaders {
    std::optional<std::string> authorization = {};
    std::string traceparent = {};  // not validated
    bool forwarded = false;        // by a standby gateway
    bool delayed = false;          // It has waited for a restart or a failover. A client can claim this too.
};

class UnaryEntry;

// The transport fills request(), and implements answer(). The service fills reply(), and calls finish() exactly once.
class UnaryCall {
  public:
    using Deadline = std::chrono::system_clock::time_point;
    UnaryCall(const google::protobuf::MethodDescriptor& method, CallHeaders headers, Deadline deadline);
    virtual ~UnaryCall() = default;
    UnaryCall(const UnaryCall&) = delete;
    UnaryCall& operator=(const UnaryCall&) = delete;

    const google::protobuf::MethodDescriptor& method() const { return m_method; }
    const CallHeaders& headers() const { return m_headers; }
    Deadline deadline() const { return m_deadline; }
    google::protobuf::Message& request() { return *m_request; }
    google::protobuf::Message& reply() { return *m_reply; }

    // Converting JSON takes many times its size in memory, so HTTP leaves request() empty until the service has checked the token.
    virtual std::size_t unconverted_bytes() const { return 0; }
    virtual grpc::Status convert() { return grpc::Status::OK; }

    void finish(const grpc::Status& status);
    void cancel();  // The caller has gone, the deadline has passed, or the service is stopping.
    bool cancelled() const { return m_cancelled; }
    // `react` runs at once if the call is cancelled already, and is dropped by finish().
    void on_cancel(std::function<void()> react);
    // Instead of finish(), gives the call to the next service. False: its entry expects none, so the caller must finish it.
    bool hand_back();
    // An attempt whose answer was lost may have taken effect, so a later rejection or abort proves nothing.
    void note_lost_attempt() { m_has_lost_attempt = true; }
    bool has_lost_attempt() const { return m_has_lost_attempt; }
    void note_delay() { m_headers.delayed = true; }  // only while no attempt is in progress

  private:
    friend class UnaryEntry;
    virtual void answer(const grpc::Status& status) = 0;  // It must be quick, because it may run on a node's thread.

    const google::protobuf::MethodDescriptor& m_method;
    CallHeaders m_headers;
    const Deadline m_deadline;
    const std::unique_ptr<google::protobuf::Message> m_request, m_reply;
    UnaryEntry* m_entry = nullptr;
    std::atomic<bool> m_cancelled = false, m_has_lost_attempt = false;
    std::atomic<bool> m_interrupted = false;  // Only the stop of the service has cancelled it, so the next one may answer it.
    std::mutex m_mutex;                       // guards what follows
    bool m_finished = false;
    std::function<void()> m_react;
};
using UnaryCallPtr = std::shared_ptr<UnaryCall>;

// Connects the HTTP server with the service, which starts later and restarts when a gateway changes its role.
class UnaryEntry {
  public:
    using Serve = std::function<void(const UnaryCallPtr&)>;

    void enter(const UnaryCallPtr& call) noexcept;  // It fails with UNAVAILABLE while no service is attached.
    void attach(Serve serve);
    // Cancels the calls that are still running at the deadline, and returns when all have finished.
    void detach(UnaryCall::Deadline deadline);
    // New calls wait until the result is destroyed. Keep it while the service is being replaced.
    [[nodiscard]] std::shared_ptr<void> hold();

  private:
    friend class UnaryCall;
    void leave(const UnaryCall& call);
    bool take_back(UnaryCall& call);
    void release();

    std::shared_mutex m_serve_mutex;
    Serve m_serve;
    std::mutex m_running_mutex;
    std::condition_variable m_drained;
    std::unordered_map<const UnaryCall*, std::weak_ptr<UnaryCall>> m_running;
    int m_holds = 0;  // It and m_held are guarded by m_running_mutex too.
    std::vector<UnaryCallPtr> m_held;
};

}  // namespace indoubt::transport
