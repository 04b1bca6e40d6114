// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/process_memory.h"

#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <sstream>

#include "base/bounded_read.h"

// Provided by the programs' allocator, and absent in sanitizer builds.
extern "C" {
__attribute__((weak)) int MallocExtension_GetNumericProperty(const char* property, std::size_t* value);
__attribute__((weak)) void MallocExtension_ReleaseToSystem(std::size_t bytes);
}

namespace indoubt::base {
namespace {

constexpr double part_least = 0.1, shrink_factor = 0.95, growth_factor = 1.01;
constexpr std::size_t given_back = 8'000'000;   // bytes released per call, which takes a few milliseconds
constexpr std::size_t spare_most = 24'000'000;  // always kept for future allocations

std::atomic<std::size_t> allowed_bytes{0};

std::size_t resident_bytes() {
    const auto statm = read_file("/proc/self/statm", 1024);
    if (!statm) return 0;
    std::istringstream pages(*statm);
    std::size_t size = 0, resident = 0;
    return pages >> size >> resident ? resident * static_cast<std::size_t>(::sysconf(_SC_PAGESIZE)) : 0;
}

std::size_t property(const char* name) {
    std::size_t value = 0;
    if (MallocExtension_GetNumericProperty) (void)MallocExtension_GetNumericProperty(name, &value);
    return value;
}

}  // namespace

MemoryUse memory_use() {
    MemoryUse use;
    use.resident = resident_bytes();
    use.spare = std::min(property("tcmalloc.pageheap_free_bytes"), use.resident);
    for (const char* pieces :
         {"tcmalloc.central_cache_free_bytes", "tcmalloc.transfer_cache_free_bytes", "tcmalloc.thread_cache_free_bytes"})
        use.between += property(pieces);
    use.between = std::min(use.between, use.resident - use.spare);
    use.allowed = allowed_bytes;
    return use;
}

double part_of_share(double part, const MemoryUse& use) {
    if (use.tight()) return std::max(part * shrink_factor, part_least);
    return use.roomy() ? std::min(part * growth_factor, 1.0) : part;
}

void give_spare_back(const MemoryUse& use) {
    if (use.resident <= use.allowed / 4 * 3 || use.spare <= spare_most) return;
    if (MallocExtension_ReleaseToSystem) MallocExtension_ReleaseToSystem(given_back);
}

void MemoryAllowance::change(std::size_t bytes) {
    allowed_bytes += bytes - m_bytes;  // modulo 2^64, because the allowance may shrink
    m_bytes = bytes;
}

}  // namespace indoubt::base
