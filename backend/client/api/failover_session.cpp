// SPDX-License-Identifier: GPL-3.0-or-later
// A SubmitSession that continues on another gateway when its stream breaks. It resubmits unanswered payments under their own
// idempotency keys until failover_timeout has passed.
//
// A gateway knows the rows of an import only within one stream. The file is therefore compared again on each new stream, because its
// remaining rows would otherwise look like duplicates of those that are already paid.
#include <algorithm>
#include <utility>

#include "base/periodic_task.h"
#include "client/api/channel.h"
#include "client/api/sources.h"

namespace indoubt::client {
namespace {

// Whether a retry may succeed once the cluster has recovered.
bool is_transient(const Result<SubmitReply>& reply) {
    if (!reply) return reply.error().code == base::ErrorCode::unavailable;
    using enum events::Refusal;
    for (const auto refusal : {lock_timeout, wrong_incarnation, timeout, coordinator_restart, not_leader, deposed})
        if (reply->outcome == events::Outcome::abort && reply->refusal == refusal) return true;
    return false;
}

class FailoverSession final : public SubmitSession {
  public:
    explicit FailoverSession(std::shared_ptr<Target> target) : m_target(std::move(target)) {}

    ~FailoverSession() override {
        std::unique_lock lock(m_mutex);
        m_stop.request_stop();
        auto stream = m_stream;
        lock.unlock();
        if (stream) stream->close();  // This also ends a comparison in m_task.
        m_task.stop();
        fail(m_queue, closed());
    }

    void submit(const events::Payment& payment, Wait wait, Done done) override {
        const auto item = std::make_shared<Item>(Item{payment, wait, std::move(done)});
        std::unique_lock lock(m_mutex);
        if (m_stop.stop_requested()) {
            lock.unlock();
            return item->done(closed());
        }
        if (m_ready) return send(item, lock);
        if (m_queue.empty()) m_task.wake();
        m_queue.push_back(item);
    }

    Result<std::vector<Result<SubmitReply>>> compare(const std::vector<events::Payment>& file) override {
        m_file = file;
        for (;;) {
            auto answers = open_stream();
            if (const std::lock_guard lock(m_mutex); answers || !failing_over()) {
                m_ready = answers && !m_ended;
                return answers;
            }
            base::real_clock().sleep_for(failover_pause);
        }
    }

    void allow(base::DoubtKind kind) override {
        const std::lock_guard lock(m_mutex);
        m_allowed.insert(kind);
        if (m_stream) m_stream->allow(kind);
    }

  private:
    struct Item {
        events::Payment payment;
        Wait wait;
        Done done;
        bool uncertain = false;  // an earlier attempt may have taken effect
        events::Outcome reported = events::Outcome::none;
    };
    using ItemPtr = std::shared_ptr<Item>;
    using Lock = std::unique_lock<std::mutex>;

    static base::Error closed() { return base::unavailable(msg("the session is being closed")); }
    static void fail(const std::vector<ItemPtr>& items, const base::Error& error) {
        for (const ItemPtr& item : items) item->done(item->uncertain ? after_unknown_attempt(error) : error);
    }
    bool failing_over() const {
        return !m_stop.stop_requested() && !m_target->calls_ended() && std::chrono::steady_clock::now() < m_failover_ends;
    }

    // Releases the lock, because the stream may answer at once.
    void send(const ItemPtr& item, Lock& lock) {
        const auto stream = m_stream;
        ++m_unanswered;
        lock.unlock();
        stream->submit(item->payment, item->wait, [this, item, first = true, retried = false](const Result<SubmitReply>& reply) mutable {
            if (retried) return;
            retried = queue_retry(item, reply, std::exchange(first, false));
            if (!retried) report(*item, reply);
        });
    }

    bool queue_retry(const ItemPtr& item, const Result<SubmitReply>& reply, bool first_answer) {
        const std::lock_guard lock(m_mutex);
        if (first_answer) --m_unanswered;
        if (reply) m_stream_worked = true;
        const bool interrupted = !reply && m_failure != GatewayFailure::none;
        if (!interrupted && !is_transient(reply)) return false;
        if (!failing_over() || item->payment.idempotency_key.empty() || item->reported == events::Outcome::abort) return false;
        if (reply && (!item->uncertain || !first_answer)) return false;
        if (m_failure != GatewayFailure::not_executed) item->uncertain = true;
        if (!m_file.empty()) m_ready = false;  // Within one stream, a row always gets the same comparison result.
        m_queue.push_back(item);
        m_task.wake(failover_pause);
        return true;
    }

    void report(Item& item, const Result<SubmitReply>& reply) const {
        const auto before = std::exchange(item.reported, reply ? reply->outcome : item.reported);
        if (!item.uncertain) return item.done(reply);
        // After a retry, an abort has been reported as a final error, and a commit must not be reported twice.
        if (before == events::Outcome::abort || (reply && before == events::Outcome::commit && reply->outcome == before && !reply->applied))
            return;
        auto result = after_unknown_attempt(reply);
        if (result && !m_file.empty()) {  // The earlier payment is this import's own attempt.
            result->duplicate = false;
            result->earlier.reset();
        }
        item.done(result);
    }

    void stream_ended(const grpc::Status& status) {
        const std::lock_guard lock(m_mutex);
        if (!m_ended) end_stream(status);  // Otherwise open_stream() has closed it.
    }

    // Requires the lock. Only the failure of a gateway starts or continues a failover.
    void end_stream(const grpc::Status& status) {
        m_ready = false;
        m_ended = status;
        m_failure = gateway_failure(status);
        if (m_failure == GatewayFailure::none)
            m_failover_ends = {};
        else if (std::exchange(m_stream_worked, false))
            m_failover_ends = std::chrono::steady_clock::now() + failover_timeout;
    }

    // Replaces the stream, and compares the file on the new one.
    Result<std::vector<Result<SubmitReply>>> open_stream() {
        Lock lock(m_mutex);
        m_ended = grpc::Status::CANCELLED;
        auto stream = m_stream;
        lock.unlock();
        if (stream) stream->close();
        const auto endpoint = m_target->choose(m_streams++, [this] { return m_stop.stop_requested(); });
        if (!endpoint) return endpoint.error();
        const auto checked = m_target->check_api_level(**endpoint, m_stop.get_token());
        if (!checked || !checked->ok()) {
            lock.lock();
            end_stream(checked ? *checked : grpc::Status::OK);
            return error_of_check(checked, **endpoint);
        }
        stream = make_single_stream(m_target, **endpoint, [this](const grpc::Status& status) { stream_ended(status); });
        lock.lock();
        if (m_stop.stop_requested()) return closed();
        for (const base::DoubtKind kind : m_allowed) stream->allow(kind);
        m_stream = stream;
        m_ended.reset();
        m_failure = GatewayFailure::none;
        lock.unlock();
        auto answers = stream->compare(m_file);
        lock.lock();
        if (m_ended) return from_status(*m_ended, (*endpoint)->address);
        if (!answers) m_ended = grpc::Status::CANCELLED;
        return answers;
    }

    void send_queued() {
        Lock lock(m_mutex);
        if (m_stop.stop_requested() || m_queue.empty()) return;
        if (!m_stream || m_ended || (!m_ready && failing_over())) {
            if (m_unanswered > 0) return m_task.wake(failover_pause);
            lock.unlock();
            const auto opened = open_stream();
            lock.lock();
            if (!opened) {
                if (failing_over()) return m_task.wake(failover_pause);
                const auto failed = std::exchange(m_queue, {});
                lock.unlock();
                return fail(failed, opened.error());
            }
            // Rows that could not be compared, because their bank is still away, would be compared one at a time.
            if (failing_over() && std::ranges::any_of(*opened, [](const auto& row) { return !row && is_transient(row); }))
                return m_task.wake(failover_pause);
        }
        m_ready = !m_ended;
        for (const ItemPtr& item : std::exchange(m_queue, {})) {
            send(item, lock);
            lock.lock();
        }
    }

    const std::shared_ptr<Target> m_target;
    std::vector<events::Payment> m_file;  // set before the first payment is submitted
    std::size_t m_streams = 0;
    std::stop_source m_stop;  // requested when the session closes

    std::mutex m_mutex;
    std::shared_ptr<SingleStream> m_stream;
    std::optional<grpc::Status> m_ended;  // of m_stream
    GatewayFailure m_failure = GatewayFailure::none;
    std::size_t m_unanswered = 0;
    bool m_ready = false;         // new payments go straight to m_stream
    bool m_stream_worked = true;  // since the last failover began, so the next failure gets the full timeout
    base::Answered m_allowed;
    std::chrono::steady_clock::time_point m_failover_ends;
    std::vector<ItemPtr> m_queue;
    base::PeriodicTask m_task{base::real_clock(), "failover", base::PeriodicTask::on_request, [this] { send_queued(); }};
};

}  // namespace

std::unique_ptr<SubmitSession> make_failover_session(std::shared_ptr<Target> target) {
    return std::make_unique<FailoverSession>(std::move(target));
}

}  // namespace indoubt::client
