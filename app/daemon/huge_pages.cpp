// SPDX-License-Identifier: GPL-3.0-or-later
#include "daemon/huge_pages.h"

#ifdef INDOUBT_TCMALLOC
#include <gperftools/malloc_extension.h>
#include <sys/mman.h>

#include <algorithm>
#include <cstddef>
#endif

namespace indoubt::daemon {

#ifdef INDOUBT_TCMALLOC
namespace {

class HugePageAllocator final : public SysAllocator {
  public:
    explicit HugePageAllocator(SysAllocator* system) : m_system(system) {}

    void* Alloc(std::size_t size, std::size_t* actual_size, std::size_t alignment) override {
        constexpr std::size_t huge_page = std::size_t{2} << 20;
        if (!actual_size) return m_system->Alloc(size, nullptr, alignment);  // The caller cannot use more than it has asked for.
        void* memory = m_system->Alloc((size + huge_page - 1) / huge_page * huge_page, actual_size, std::max(alignment, huge_page));
        if (memory) ::madvise(memory, *actual_size, MADV_HUGEPAGE);
        return memory;
    }

  private:
    SysAllocator* m_system;
};

}  // namespace
#endif

void use_huge_pages() {
#ifdef INDOUBT_TCMALLOC
    MallocExtension* const allocator = MallocExtension::instance();
    static auto* const huge = new HugePageAllocator(allocator->GetSystemAllocator());  // It is used until the process ends.
    allocator->SetSystemAllocator(huge);
#endif
}

}  // namespace indoubt::daemon
