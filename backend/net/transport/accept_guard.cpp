// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/transport/accept_guard.h"

#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>

namespace indoubt::transport {
namespace {

std::atomic<bool> accepts_are_guarded = false;

// A new descriptor has the lowest free number, so a high one means that few are left.
bool is_reserved(int descriptor) {
    constexpr rlim_t reserve_max = 128;
    rlimit limit{};
    return ::getrlimit(RLIMIT_NOFILE, &limit) == 0 &&
           static_cast<rlim_t>(descriptor) >= limit.rlim_cur - std::min(reserve_max, limit.rlim_cur / 4);
}

}  // namespace

void guard_accepts() { accepts_are_guarded = true; }

// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name)
extern "C" __attribute__((visibility("default"))) int accept4(int listener, sockaddr* address, socklen_t* length, int flags) {
    for (const socklen_t room = length ? *length : 0;;) {
        if (length) *length = room;
        const int accepted = static_cast<int>(::syscall(SYS_accept4, listener, address, length, flags));
        if (!accepts_are_guarded) return accepted;
        if (accepted < 0 && (errno == ECONNABORTED || errno == EPROTO)) continue;
        // The connection stays queued, and the next one that arrives makes gRPC try again.
        if (accepted < 0 && (errno == EMFILE || errno == ENFILE || errno == ENOBUFS || errno == ENOMEM)) errno = EAGAIN;
        if (accepted < 0 || !is_reserved(accepted)) return accepted;
        ::close(accepted);
    }
}

}  // namespace indoubt::transport
