// SPDX-License-Identifier: GPL-3.0-or-later
// A destination for events. Blocking; one thread. Discard a sink after any error. The program must ignore SIGPIPE.
// UNAVAILABLE means that a retry may succeed. The other codes point to the configuration: credentials, certificates or names.
#pragma once
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <vector>

#include "messaging/outbox/event.h"

namespace indoubt::delivery {

// A sink calls this several times a second while it waits for its broker, with the cause if it knows one. An error ends the wait.
using WhileWaiting = std::function<base::Result<>(const Text& cause)>;

// More about an error of Sink::send. The indexes refer to the messages that remain.
struct SendFailure {
    std::size_t index = 0;  // the message that has failed
    std::uint32_t http_status = 0;
    std::chrono::seconds retry_after{0};
    std::vector<std::size_t> confirmed = {};  // the messages that were confirmed ahead of earlier ones, in ascending order
};

class Sink {
  public:
    virtual ~Sink() = default;

    // Returns when the broker has confirmed all messages, or with an error. Removes the confirmed ones from the front of `messages`.
    virtual base::Result<> send(std::span<const outbox::Event>& messages, const WhileWaiting& while_waiting) = 0;
    // Call this every few seconds while there is nothing to send.
    virtual base::Result<> keep_alive() { return base::Ok{}; }
    virtual SendFailure last_failure() const { return {}; }
    // The broker's settings that can lose confirmed messages.
    virtual std::vector<Text> warnings() { return {}; }
};

using OpenedSink = base::Result<std::unique_ptr<Sink>>;

}  // namespace indoubt::delivery
