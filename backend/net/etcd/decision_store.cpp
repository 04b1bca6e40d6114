// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/etcd/decision_store.h"

#include <algorithm>
#include <deque>

#include "base/periodic_task.h"
#include "net/etcd/decision_keys.h"
#include "net/etcd/keyspace.h"

namespace indoubt::etcd {
namespace {

class DecisionStore final : public ports::Network {
  public:
    DecisionStore(Coordination& coordination, base::NodeId self, std::function<void(events::Envelope)> deliver)
        : m_coordination(coordination), m_self(self), m_deliver(std::move(deliver)) {
        m_monitor.start();
    }

    ~DecisionStore() override {
        m_stop.request_stop();
        m_monitor.stop();
        m_appender.stop();
        m_reader.stop();
    }

    void send(const events::Envelope& envelope) override {
        auto request = store::request_in(*envelope.message);
        if (!request) return;
        const bool appends = request->operation == store::Operation::open || request->operation == store::Operation::append;
        Waiting waiting{std::move(*request), envelope.message->from_incarnation};
        {
            const std::lock_guard lock(m_queue_mutex);
            std::deque<Waiting>& queue = appends ? m_appends : m_others;
            // The coordinator retries, so its requests would pile up while etcd does not answer.
            if (queue.size() >= waiting_max || std::ranges::find(queue, waiting) != queue.end()) return;
            queue.push_back(std::move(waiting));
        }
        (appends ? m_appender : m_reader).wake();
    }

  private:
    static constexpr std::size_t waiting_max = 1024, checks_per_report = 20;
    struct Waiting {
        store::Request request;
        base::Incarnation sender = 0;
        bool operator==(const Waiting&) const = default;
    };

    void drain(std::deque<Waiting>& queue) {
        std::unique_lock lock(m_queue_mutex);
        while (!queue.empty() && !m_stop.stop_requested()) {
            const Waiting next = std::move(queue.front());
            queue.pop_front();
            lock.unlock();
            deliver(execute(next.request), next.sender);
            lock.lock();
        }
    }

    store::Reply execute(const store::Request& request) {
        const bool opens = request.operation == store::Operation::open;
        Transaction transaction = transaction_for(request);
        // A repeated open only reads the head, by a condition that cannot hold. In an emptied etcd, it would otherwise create a head
        // that has forgotten its decisions and its fence.
        if (opens && request.id == m_opened) transaction.conditions = {absent(epoch_key)};
        auto result = m_coordination.keyspace().run(transaction, m_stop.get_token());
        transaction.patient = request.operation == store::Operation::read || request.operation == store::Operation::close;
        // A failure makes the coordinator reject payments, which one slow call does not justify.
        if (!result && m_coordination.state().available) result = m_coordination.keyspace().run(transaction, m_stop.get_token());
        if (!result) {
            store::Reply reply = store::reply_to(request);
            reply.failure = result.error().message;
            return reply;
        }
        if (opens && std::exchange(m_opened, request.id) != request.id) m_opened_epoch = m_coordination.keyspace().epoch();
        if (opens || request.operation == store::Operation::append) m_wrote_recently = true;
        return reply_for(request, *result);
    }

    // An idle coordinator learns of an outage here, so that it rejects new payments instead of leaving them in doubt.
    void report_outage() {
        store::Reply reply;
        // A loss of data is reported without delay, because a payment that is accepted after it stays in doubt until an operator resolves
        // it.
        const std::uint64_t opened = m_opened_epoch;
        const bool restored = m_coordination.keyspace().is_restored(), emptied = opened != 0 && opened != m_coordination.keyspace().epoch();
        if (std::exchange(m_had_lost, restored || emptied) == (restored || emptied) && ++m_checks % checks_per_report != 0) return;
        if (!m_wrote_recently.exchange(false)) reply.failure = m_coordination.state().problem;
        if (restored) reply.failure = m_coordination.keyspace().restored_error().message;
        // After a failure the coordinator probes its head, and so finds out that it needs a new incarnation.
        if (emptied) reply.failure = msg("etcd has lost the data of its incarnation");
        if (!reply.failure.empty()) deliver(reply, 0);
    }

    void deliver(const store::Reply& reply, base::Incarnation incarnation) {
        events::Envelope envelope;
        envelope.message = std::make_shared<const events::Message>(store::message_of(reply, m_self, incarnation));
        const std::lock_guard lock(m_deliver_mutex);
        if (!m_stop.stop_requested()) m_deliver(std::move(envelope));
    }

    Coordination& m_coordination;
    const base::NodeId m_self;
    const std::function<void(events::Envelope)> m_deliver;
    std::mutex m_queue_mutex, m_deliver_mutex;
    std::deque<Waiting> m_appends, m_others;  // Payments wait for appends, so nothing else may delay those.
    store::HeadId m_opened;                   // Only the appender uses it.
    std::atomic<std::uint64_t> m_opened_epoch = 0;
    std::atomic<bool> m_wrote_recently = false;
    std::size_t m_checks = 0;  // Only the monitor uses these two.
    bool m_had_lost = false;
    std::stop_source m_stop;
    base::PeriodicTask m_appender{base::real_clock(), "etcd-append", base::PeriodicTask::on_request, [this] { drain(m_appends); }};
    base::PeriodicTask m_reader{base::real_clock(), "etcd-read", base::PeriodicTask::on_request, [this] { drain(m_others); }};
    base::PeriodicTask m_monitor{base::real_clock(), "etcd-monitor", std::chrono::milliseconds(50), [this] { report_outage(); }};
};

}  // namespace

std::unique_ptr<ports::Network> open_decision_store(Coordination& coordination, base::NodeId self,
                                                    std::function<void(events::Envelope)> deliver) {
    return std::make_unique<DecisionStore>(coordination, self, std::move(deliver));
}

}  // namespace indoubt::etcd
