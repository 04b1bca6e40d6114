// SPDX-License-Identifier: GPL-3.0-or-later
// Receives messages from a RabbitMQ queue. Blocking; one thread. Discard it after any error: the broker then delivers every message again
// that was neither acknowledged nor rejected.
#pragma once
#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "messaging/brokers/address.h"

namespace indoubt::brokers {

struct Delivery {
    std::uint64_t tag = 0;  // valid only for the consumer that received it
    std::string id, body, traceparent;
};

class QueueConsumer {
  public:
    virtual ~QueueConsumer() = default;
    // Waits for a message, and returns all that have arrived. Call it every few seconds, because it also sends heartbeats.
    virtual base::Result<std::vector<Delivery>> receive(std::chrono::milliseconds timeout) = 0;
    virtual base::Result<> acknowledge(const Delivery& delivery) = 0;
    // Moves the message to the queue's dead-letter exchange. If the queue has none, the broker drops it.
    virtual base::Result<> reject(const Delivery& delivery) = 0;
};

struct ConsumerLimits {
    std::uint16_t unacknowledged = 0;
    std::size_t body_bytes = 0;  // A longer body is truncated.
};

base::Result<std::unique_ptr<QueueConsumer>> open_amqp_consumer(const Address& address, const Credentials& credentials,
                                                                ConsumerLimits limits);

}  // namespace indoubt::brokers
