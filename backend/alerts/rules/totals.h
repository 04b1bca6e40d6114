// SPDX-License-Identifier: GPL-3.0-or-later
// Monotonic payment counters for clients that poll them. One thread at a time.
#pragma once
#include <array>
#include <cstdint>
#include <map>

#include "view/fold/outcomes/result.h"
#include "view/fold/transaction.h"

namespace indoubt::rules {

struct Totals {
    // Upper bounds of the latency histogram's buckets, in milliseconds. One more bucket has no upper bound.
    static constexpr std::array<std::int64_t, 12> steps_ms{5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10'000, 60'000};

    std::uint64_t committed = 0, refused = 0, dismissed = 0;
    std::uint64_t turned_away = 0;  // the rejections that occurred before the payment began, because no node accepted it
    std::map<events::Refusal, std::uint64_t> refusals;      // rejections by reason
    std::array<std::uint64_t, steps_ms.size() + 1> took{};  // committed payments by latency bucket; not cumulative
    std::int64_t took_ns = 0;                               // the sum of their durations

    // The payment's result must be final, because a counter cannot take it back.
    void add(const view::Transaction& over) {
        if (over.duplicates_another()) return;  // the original payment was already counted
        if (view::is_dismissed(over)) return void(++dismissed);
        if (!view::is_paid(over)) {
            ++refused;
            ++refusals[over.refusal];
            return;
        }
        ++committed;
        const std::int64_t ns = over.age_ns(over.ended_hlc);
        std::size_t step = 0;
        while (step < steps_ms.size() && ns > steps_ms[step] * 1'000'000) ++step;
        ++took[step];
        took_ns += ns;
    }
};

}  // namespace indoubt::rules
