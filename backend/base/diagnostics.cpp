// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/diagnostics.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <climits>
#include <mutex>
#include <string>

namespace indoubt::base {

void write_diagnostic(std::string_view line) {
    constexpr int patience_ms = 200;  // for a reader that is only slow
    static std::mutex mutex;
    static std::size_t dropped = 0;
    const std::lock_guard lock(mutex);
    std::string text = dropped == 0 ? "" : "\nlines dropped because standard error was full: " + std::to_string(dropped) + "\n";
    text += line;
    for (std::string_view rest = text; !rest.empty();) {
        pollfd output{STDERR_FILENO, POLLOUT, 0};  // A pipe that is writable takes PIPE_BUF bytes without blocking.
        const bool writable = ::poll(&output, 1, dropped == 0 ? patience_ms : 0) > 0;
        const ssize_t written = writable ? ::write(STDERR_FILENO, rest.data(), std::min<std::size_t>(rest.size(), PIPE_BUF)) : 0;
        if (written <= 0) {
            ++dropped;
            return;
        }
        rest.remove_prefix(static_cast<std::size_t>(written));
    }
    dropped = 0;
}

}  // namespace indoubt::base
