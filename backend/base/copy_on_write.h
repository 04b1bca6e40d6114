// SPDX-License-Identifier: GPL-3.0-or-later
// Writes through a shared pointer whose other owners may be on other threads.
#pragma once
#include <atomic>
#include <memory>

namespace indoubt::base {

// The fence orders our writes after the last reads of an owner that has just released the object on another thread.
template <class T>
bool sole_owner(const std::shared_ptr<T>& pointer) {
    if (pointer.use_count() != 1) return false;
#if defined(INDOUBT_THREAD_SANITIZER) || defined(__SANITIZE_THREAD__)
    const std::shared_ptr<T> probe = pointer;  // Its release has the effect of the fence, and the sanitizer understands it.
#else
    std::atomic_thread_fence(std::memory_order_acquire);
#endif
    return true;
}

// Clones the object first if it has another owner.
template <class T>
T& own(std::shared_ptr<T>& pointer) {
    if (!sole_owner(pointer)) pointer = std::make_shared<T>(*pointer);
    return *pointer;
}

}  // namespace indoubt::base
