// SPDX-License-Identifier: GPL-3.0-or-later
// A response stream that a worker writes part by part. The worker waits for each part to be sent, so only one part is in memory.
#pragma once
#include <grpcpp/server_context.h>
#include <grpcpp/support/server_callback.h>

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <utility>

#include "net/transport/status.h"
#include "service/host/worker.h"

namespace indoubt::operators {

template <class Reply>
class PacedStream final : public grpc::ServerWriteReactor<Reply> {
  public:
    using Send = std::function<bool(const Reply&)>;  // false: the call has ended

    PacedStream(Worker& worker, grpc::CallbackServerContext& context, std::function<base::Result<>(const Send&)> produce)
        : m_context(context) {
        const bool queued = worker.run([this, produce = std::move(produce)] {
            const auto done = produce([this](const Reply& part) { return send(part); });
            this->Finish(done ? grpc::Status::OK : transport::to_status(done.error()));
        });
        if (!queued) this->Finish(transport::to_status(cluster_stopping()));
    }

    void OnWriteDone(bool ok) override {
        const std::lock_guard lock(m_mutex);
        m_written = ok;
        m_write_done.notify_one();
    }
    void OnDone() override { delete this; }

  private:
    // A client that stops reading must not hold the worker, a read transaction or temporary files indefinitely.
    static constexpr auto stall_max = std::chrono::minutes(5);

    bool send(const Reply& part) {
        this->StartWrite(&part);
        std::unique_lock lock(m_mutex);
        const auto done = [this] { return m_written.has_value(); };
        if (!m_write_done.wait_for(lock, stall_max, done)) {
            lock.unlock();
            m_context.TryCancel();
            lock.lock();
            m_write_done.wait(lock, done);
        }
        return std::exchange(m_written, std::nullopt).value_or(false);
    }

    grpc::CallbackServerContext& m_context;
    std::mutex m_mutex;
    std::condition_variable m_write_done;
    std::optional<bool> m_written;  // guarded by m_mutex; the result of the last write
};

}  // namespace indoubt::operators
