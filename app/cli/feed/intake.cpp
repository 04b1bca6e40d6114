// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/feed/intake.h"

#include <algorithm>
#include <future>
#include <thread>
#include <utility>

#include "base/reason_code.h"
#include "cli/common/confirm.h"
#include "cli/common/output.h"
#include "cli/feed/dead_letters.h"

namespace indoubt::cli {
namespace {

constexpr std::chrono::milliseconds intake_poll{100}, intake_retry{1000}, intake_reconnect_max{8000}, intake_report_every{10'000};
constexpr int rejections_max = 5;

}  // namespace

base::Result<> Intake::run(const Open& open) {
    bool has_connected = false;
    for (auto pause = intake_poll; stop_signal() == 0; pause = std::min(2 * pause, intake_reconnect_max)) {
        if (const auto queue = open()) {
            has_connected = true;
            pause = intake_poll;
            m_problem.clear();
            tell("indoubtctl: waiting for payment requests\n");
            auto ended = consume(**queue);
            if (!ended && (m_rejections >= rejections_max || ended.error().code == base::ErrorCode::invalid_argument)) return ended;
            if (!ended) report_problem(ended.error().message);
        } else if (has_connected || queue.error().code == base::ErrorCode::unavailable) {
            report_problem(queue.error().message);  // A restarting broker may report a durable queue as missing.
        } else {
            return queue.error();
        }
        for (const auto until = Clock::now() + pause; stop_signal() == 0 && Clock::now() < until;) std::this_thread::sleep_for(intake_poll);
    }
    return base::Ok{};
}

base::Result<> Intake::consume(brokers::QueueConsumer& queue) {
    m_held.clear();
    while (stop_signal() == 0) {
        std::vector<brokers::Delivery> batch;
        for (Held& held : std::exchange(m_held, {})) {
            if (held.retry_at <= Clock::now())
                batch.push_back(std::move(held.delivery));
            else
                m_held.push_back(std::move(held));
        }
        if (auto done = batch.empty() ? receive(queue, intake_poll) : store(queue, std::move(batch)); !done) return done;
    }
    return base::Ok{};
}

base::Result<> Intake::receive(brokers::QueueConsumer& queue, std::chrono::milliseconds timeout) {
    auto received = queue.receive(timeout);
    if (!received) return received.error();
    for (brokers::Delivery& delivery : *received) m_held.push_back({std::move(delivery), {}});
    return base::Ok{};
}

base::Result<> Intake::store(brokers::QueueConsumer& queue, std::vector<brokers::Delivery> batch) {
    std::vector<client::QueueMessage> messages;
    messages.reserve(batch.size());
    for (const brokers::Delivery& delivery : batch) messages.push_back({delivery.id, delivery.body, delivery.traceparent});

    // The call runs on another thread, so that this one can keep sending heartbeats.
    std::stop_source cancel;
    auto call = std::async(std::launch::async, [&] { return m_cluster.enqueue(messages, cancel.get_token()); });
    base::Result<> connection = base::Ok{};
    while (call.wait_for(intake_poll) != std::future_status::ready) {
        if (connection) connection = receive(queue, std::chrono::milliseconds(1));
        if (!connection || stop_signal() != 0) cancel.request_stop();
    }
    const auto results = call.get();
    if (cancel.stop_requested()) return connection;
    // Ending the command returns the messages to the queue, for another consumer.
    if (is_locked_out(results)) return results.error();

    using Disposition = client::EnqueueResult::Disposition;
    const auto retry_at = Clock::now() + intake_retry;
    for (std::size_t i = 0; i < batch.size() && connection; ++i) {
        auto result = results ? (*results)[i] : client::EnqueueResult{Disposition::retry, false, results.error().message};
        if (result.disposition == Disposition::dead_letter)
            if (const auto recorded = record_dead_letter(m_dead_letter_file, batch[i], result.reason); !recorded)
                result = {Disposition::retry, false, recorded.error().message};
        switch (result.disposition) {
            case Disposition::acknowledge:
                ++(result.duplicate ? m_totals.duplicates : m_totals.stored);
                connection = queue.acknowledge(batch[i]);
                break;
            case Disposition::dead_letter:
                ++m_totals.dead_letters;
                tell("indoubtctl: {}\n", result.reason);
                connection = queue.reject(batch[i]);
                break;
            case Disposition::retry:
                report_problem(result.reason);
                m_held.push_back({std::move(batch[i]), retry_at});
                break;
        }
    }
    if (connection && m_held.empty() && !std::exchange(m_problem, {}).empty()) tell("indoubtctl: the delayed requests have been stored\n");
    return connection;
}

// A daemon that is restarting rejects the owner's old token for a moment, so only a lasting rejection counts.
bool Intake::is_locked_out(const base::Result<std::vector<client::EnqueueResult>>& results) {
    using enum base::ErrorCode;
    const bool rejected = !results && (results.error().code == unauthenticated || results.error().code == permission_denied) &&
                          results.error().reason != base::ReasonCode::token_unavailable;
    m_rejections = rejected ? m_rejections + 1 : 0;
    return m_rejections >= rejections_max;
}

void Intake::report_problem(const Text& problem) {
    if (!m_problem.empty() && (problem == m_problem || Clock::now() < m_problem_at + intake_report_every)) return;
    m_problem = problem;
    m_problem_at = Clock::now();
    tell("indoubtctl: retrying: {}\n", problem);
}

}  // namespace indoubt::cli
