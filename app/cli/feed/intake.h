// SPDX-License-Identifier: GPL-3.0-or-later
// Moves payment requests from a queue into the cluster. A message is acknowledged only after the cluster has stored it.
//
// While the cluster is unavailable, the intake keeps its messages and its connection. Requeueing or reconnecting would count against a
// quorum queue's delivery limit, and the broker would eventually turn valid requests into dead letters.
#pragma once
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "client/api/replies.h"
#include "messaging/brokers/amqp_consumer.h"

namespace indoubt::cli {

class Intake {
  public:
    struct Totals {
        std::uint64_t stored = 0, duplicates = 0, dead_letters = 0;
    };
    using Open = std::function<base::Result<std::unique_ptr<brokers::QueueConsumer>>()>;

    Intake(client::OperatorClient& cluster, std::string dead_letter_file)
        : m_cluster(cluster), m_dead_letter_file(std::move(dead_letter_file)) {}

    // Runs until stop_signal() is set, and retries after errors. It fails only if the broker rejects the first connection.
    base::Result<> run(const Open& open);
    const Totals& totals() const { return m_totals; }

  private:
    using Clock = std::chrono::steady_clock;
    struct Held {
        brokers::Delivery delivery;
        Clock::time_point retry_at;
    };

    // These return the errors of the broker connection.
    base::Result<> consume(brokers::QueueConsumer& queue);
    base::Result<> receive(brokers::QueueConsumer& queue, std::chrono::milliseconds timeout);
    base::Result<> store(brokers::QueueConsumer& queue, std::vector<brokers::Delivery> batch);

    bool is_locked_out(const base::Result<std::vector<client::EnqueueResult>>& results);
    void report_problem(const Text& problem);

    client::OperatorClient& m_cluster;
    std::string m_dead_letter_file;
    std::vector<Held> m_held;
    Totals m_totals;
    Text m_problem;  // the last one that was printed
    Clock::time_point m_problem_at;
    int m_rejections = 0;  // of the token, in a row
};

}  // namespace indoubt::cli
