// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the calls of a bulk action on several threads.
#pragma once
#include <algorithm>
#include <cstddef>
#include <functional>
#include <thread>
#include <vector>

namespace indoubt::batch {

// Runs `work` on one thread per item, up to the service's concurrency limit, and waits for all of them.
inline void side_by_side(std::size_t items, const std::function<void()>& work) {
    constexpr std::size_t at_once = 8;  // The service runs four actions at a time, and each waits for a disk.
    std::vector<std::thread> workers;
    for (std::size_t i = 1; i < std::min(at_once, items); ++i) workers.emplace_back(work);
    if (items > 0) work();
    for (auto& worker : workers) worker.join();
}

}  // namespace indoubt::batch
