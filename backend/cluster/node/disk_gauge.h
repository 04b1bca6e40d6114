// SPDX-License-Identifier: GPL-3.0-or-later
// Measures the free space of a node's disk, and estimates how long it will last. One thread at a time.
#pragma once
#include <chrono>
#include <deque>
#include <filesystem>

#include "view/fold/facts.h"

namespace indoubt::cluster {

class DiskGauge {
  public:
    using Time = std::chrono::steady_clock::time_point;

    // Asks the file system at most four times a second.
    const view::DiskFacts& measure(const std::filesystem::path& file);
    const view::DiskFacts& add(Time now, std::uint64_t free_bytes, std::uint64_t size_bytes);

  private:
    struct Sample {
        Time at;
        std::uint64_t free_bytes;
    };
    std::deque<Sample> m_samples;  // one a minute
    Time m_next = {};
    view::DiskFacts m_facts;
};

}  // namespace indoubt::cluster
