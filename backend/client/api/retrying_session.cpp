// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/retrying_session.h"

#include <chrono>
#include <map>
#include <mutex>
#include <optional>

#include "base/periodic_task.h"

namespace indoubt::client {

namespace {

using Clock = std::chrono::steady_clock;

class PatientSession final : public SubmitSession {
  public:
    PatientSession(std::unique_ptr<SubmitSession> session, Patience patience) : m_session(std::move(session)), m_patience(patience) {}

    ~PatientSession() override {
        {
            const std::lock_guard lock(m_mutex);
            m_closing = true;
        }
        if (m_retries) m_retries->stop();
        m_session.reset();  // this answers all pending submissions
        for (const auto& [due, order] : m_due)
            order->done(base::unavailable(msg("the payment was not made: the session was closed before it could be retried")));
    }

    void submit(const events::Payment& payment, Wait wait, Done done) override {
        const auto end = Clock::now() + std::chrono::milliseconds(m_patience.end_ms);
        send(std::make_shared<Order>(Order{payment, wait, std::move(done), end, std::chrono::milliseconds(m_patience.first_ms), 1}));
    }

    base::Result<std::vector<base::Result<SubmitReply>>> compare(const std::vector<events::Payment>& file) override {
        return m_session->compare(file);
    }
    void allow(base::DoubtKind kind) override { m_session->allow(kind); }

  private:
    struct Order {
        events::Payment payment;
        Wait wait;
        Done done;
        Clock::time_point end;
        std::chrono::milliseconds pause;
        int tries;
    };
    using OrderPtr = std::shared_ptr<Order>;

    void send(const OrderPtr& order) {
        m_session->submit(order->payment, order->wait, [this, order, tried = order->tries](const base::Result<SubmitReply>& reply) {
            if (order->tries == tried) answered(order, reply);  // otherwise the reply is to an abandoned attempt
        });
    }

    void answered(const OrderPtr& order, const base::Result<SubmitReply>& reply) {
        if (!only_waited(reply)) return order->done(reply);
        {
            const std::lock_guard lock(m_mutex);
            const auto due = Clock::now() + order->pause;
            if (!m_closing && due < order->end) {
                if (!m_retries) m_retries.emplace(base::real_clock(), "retries", base::PeriodicTask::on_request, [this] { send_due(); });
                m_retries->wake(order->pause);
                order->pause = std::min(order->pause * 2, std::chrono::milliseconds(m_patience.most_ms));
                ++order->tries;
                m_due.emplace(due, order);
                return;
            }
        }
        SubmitReply last = *reply;
        last.text = msg("%1, after %2 attempts", last.text, order->tries);
        order->done(last);
    }

    void send_due() {
        std::unique_lock lock(m_mutex);
        while (!m_closing && !m_due.empty()) {
            if (const auto left = m_due.begin()->first - Clock::now(); left.count() > 0) return m_retries->wake(left);
            const OrderPtr order = m_due.begin()->second;
            m_due.erase(m_due.begin());
            lock.unlock();
            send(order);
            lock.lock();
        }
    }

    std::unique_ptr<SubmitSession> m_session;
    const Patience m_patience;
    std::mutex m_mutex;
    std::multimap<Clock::time_point, OrderPtr> m_due;  // awaiting a retry
    bool m_closing = false;
    std::optional<base::PeriodicTask> m_retries;  // created for the first retry
};

}  // namespace

bool only_waited(const base::Result<SubmitReply>& reply) {
    if (!reply || reply->outcome != events::Outcome::abort) return false;
    return reply->refusal == events::Refusal::lock_timeout || reply->refusal == events::Refusal::too_many_waiters;
}

std::unique_ptr<SubmitSession> patient(std::unique_ptr<SubmitSession> session, Patience patience) {
    return std::make_unique<PatientSession>(std::move(session), patience);
}

}  // namespace indoubt::client
