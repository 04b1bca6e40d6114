// SPDX-License-Identifier: GPL-3.0-or-later
// What this process takes of memory, as `top` shows it, and how much it may. Events and payments of the past are also on disk, so whoever
// keeps them in memory gives way to all that has to be there: accounts, indexes, what is under way. What one of them takes is an estimate;
// what the process takes is known, and has the last word.
#pragma once
#include <chrono>
#include <cstddef>

namespace indoubt::base {

struct MemoryUse {
    std::size_t resident = 0;  // 0: nobody can tell
    std::size_t spare = 0;     // of that, whole pages that the allocator keeps for later
    std::size_t between = 0;   // and freed pieces between used ones, which only what is as small can use again
    std::size_t allowed = 0;   // 0: nobody has said

    // More will soon be too much. Freed pieces stay where they are, but are used again before the process grows.
    bool tight() const { return allowed != 0 && resident - spare > allowed / 100 * 90 && used() > allowed / 100 * 78; }
    // And there is room again.
    bool roomy() const { return used() < allowed / 100 * 65; }
    std::size_t used() const { return resident - spare - between; }
};
MemoryUse memory_use();

// Which part of its share the past may take from now on: all of it, or down to a tenth. Freeing memory takes a moment, so callers do not
// ask again before `memory_judged_every` has passed.
double part_of_share(double part, const MemoryUse& use);
inline constexpr std::chrono::seconds memory_judged_every{1};

// Where the process comes near its bound, some of the spare pages go back to the kernel: a few, since whoever allocates meanwhile waits.
void give_spare_back(const MemoryUse& use);

// So much may a part of this process take, as long as this lasts: a console and its own cluster share one process, and what is allowed is
// the sum. Any thread.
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
