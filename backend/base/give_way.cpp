// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/give_way.h"

#include <sched.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>

namespace indoubt::base {

namespace {

// The argument of sched_setattr(2), for which glibc has no wrapper before version 2.41.
struct SchedulerWish {
    std::uint32_t size = sizeof(SchedulerWish), policy = SCHED_BATCH;
    std::uint64_t flags = 0;
    std::int32_t nice = 0;
    std::uint32_t priority = 0;
    std::uint64_t slice_ns = 3'000'000;  // twice the usual time slice of two cores; Linux 6.12 and later prefer shorter ones
    std::uint64_t deadline = 0, period = 0;
};

struct GivingWay {
    bool on = false;
    unsigned pieces = 0;
    Patience patience;
    std::chrono::steady_clock::time_point since;
};
thread_local GivingWay giving_way;

}  // namespace

void Patience::worked(std::chrono::nanoseconds time) { m_left = std::min(m_left + 6 * std::min(time, piece_most), most); }
void Patience::waited(std::chrono::nanoseconds time) { m_left -= time; }

void give_way(int niceness) {
    giving_way.on = true;
    const auto self = static_cast<id_t>(::gettid());
    if (niceness != 0) (void)::setpriority(PRIO_PROCESS, self, niceness);
    SchedulerWish wish;
    wish.nice = ::getpriority(PRIO_PROCESS, self);
    (void)::syscall(SYS_sched_setattr, 0, &wish, 0);
}

std::chrono::nanoseconds let_others_pass() {
    constexpr unsigned pieces_in_a_row = 32;
    GivingWay& self = giving_way;
    if (!self.on || ++self.pieces % pieces_in_a_row != 0) return {};
    const auto now = std::chrono::steady_clock::now();
    self.patience.worked(now - self.since);
    self.since = now;
    if (!self.patience.left()) return {};
    ::sched_yield();
    self.since = std::chrono::steady_clock::now();
    self.patience.waited(self.since - now);
    return self.since - now;
}

}  // namespace indoubt::base
