// SPDX-License-Identifier: GPL-3.0-or-later
// The stored payments that coordinators want to start. Each waits here until payment admission has checked it again, so none starts
// while admission is not running. Thread-safe. The callbacks run under its lock, and must only enqueue.
#pragma once
#include <atomic>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <vector>

#include "engine/runtime/core_io.h"

namespace indoubt::operators {

struct ScreeningRequest {
    std::uint64_t number = 0;
    events::PaymentPtr payment = nullptr;
};

struct ScreeningAnswer {
    std::uint64_t number = 0;
    runtime::Screening result = {};
};

class ScreeningQueue {
  public:
    using Resume = std::function<void(runtime::Screening)>;

    explicit ScreeningQueue(std::uint64_t last_number = 0) : m_last_number(last_number) {}

    void add(events::PaymentPtr payment, Resume resume);
    std::vector<ScreeningRequest> waiting_after(std::uint64_t number) const;
    // Payments start in their order, so only an answer to the oldest request counts.
    void answer(const ScreeningAnswer& given);
    // Whether a payment was postponed since the last call, because the block lists were unavailable.
    bool take_postponed();

    // Whether a cancelled payment has fallen due since the last call.
    void note_cancelled() { m_met_cancelled = true; }
    bool take_cancelled() { return m_met_cancelled.exchange(false); }

    void set_listener(std::function<void()> added);
    bool has_listener() const;

  private:
    struct Waiting {
        ScreeningRequest request;
        Resume resume;
    };

    mutable std::mutex m_mutex;
    std::deque<Waiting> m_waiting;
    std::uint64_t m_last_number;
    std::function<void()> m_listener;
    bool m_postponed = false;
    std::atomic<bool> m_met_cancelled = false;
};

}  // namespace indoubt::operators
