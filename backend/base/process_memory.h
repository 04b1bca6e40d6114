// SPDX-License-Identifier: GPL-3.0-or-later
// The memory use of this process, as `top` shows it, and its limit. Past events and payments are also on disk, so their caches shrink in
// favour of data that must stay in memory: accounts, indexes and work in progress. Cache sizes are estimates, so the measured size of the
// process takes precedence.
#pragma once
#include <chrono>
#include <cstddef>

namespace indoubt::base {

struct MemoryUse {
    std::size_t resident = 0;  // 0: unknown
    std::size_t spare = 0;     // the part of `resident` in whole free pages that the allocator retains
    std::size_t between = 0;   // the part in free fragments, which only small enough allocations can reuse
    std::size_t allowed = 0;   // 0: no limit is set

    // Whether the process is close to its limit. Free fragments stay resident, but are reused before the process grows.
    bool tight() const { return allowed != 0 && resident - spare > allowed / 100 * 90 && used() > allowed / 100 * 78; }
    // Whether usage is well below the limit again.
    bool roomy() const { return used() < allowed / 100 * 65; }
    std::size_t used() const { return resident - spare - between; }
};
MemoryUse memory_use();

// Returns the fraction of their budget that history caches may now use, from 0.1 to 1. Freeing memory takes time, so wait for
// `memory_judged_every` between calls.
double part_of_share(double part, const MemoryUse& use);
inline constexpr std::chrono::seconds memory_judged_every{1};

// Returns some spare pages to the kernel if the process is near its limit. It releases few at a time, because allocations block meanwhile.
void give_spare_back(const MemoryUse& use);

// Adds one component's budget to the memory limit of the process for the lifetime of this object. The limit is the sum of all allowances,
// because a console and its embedded cluster share one process. Any thread.
class MemoryAllowance {
  public:
    explicit MemoryAllowance(std::size_t bytes = 0) { change(bytes); }
    ~MemoryAllowance() { change(0); }
    MemoryAllowance(const MemoryAllowance&) = delete;
    MemoryAllowance& operator=(const MemoryAllowance&) = delete;
    void change(std::size_t bytes);  // one thread at a time

  private:
    std::size_t m_bytes = 0;
};

}  // namespace indoubt::base
