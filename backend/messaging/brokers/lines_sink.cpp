// SPDX-License-Identifier: GPL-3.0-or-later
// Writes one event per line. A line is confirmed when it is on disk, when a pipe's reader has taken it, or when a terminal has accepted it.
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>

#include "messaging/brokers/sink.h"

namespace indoubt::brokers {
namespace {

base::Error output_error() { return base::failed_precondition(msg("cannot write to standard output: %1", std::strerror(errno))); }

// What is still in a pipe is lost if its reader exits.
base::Result<> wait_until_read(const WhileWaiting& while_waiting) {
    constexpr int pause_max_ms = 100;
    for (int pause_ms = 0;; pause_ms = std::min(2 * pause_ms + 1, pause_max_ms)) {
        pollfd pipe{STDOUT_FILENO, 0, 0};
        const bool reader_has_gone = ::poll(&pipe, 1, pause_ms) > 0;
        int unread = 0;
        if (::ioctl(STDOUT_FILENO, FIONREAD, &unread) != 0) return output_error();
        if (unread == 0) return base::Ok{};
        if (reader_has_gone)
            return base::failed_precondition(msg("the reader of standard output has exited before it had read all events"));
        if (pause_ms < pause_max_ms) continue;
        if (auto waits = while_waiting(msg("the reader of standard output has not read the events yet")); !waits) return waits;
    }
}

class LinesSink final : public Sink {
  public:
    LinesSink() {
        struct stat status {};
        m_is_file = ::fstat(STDOUT_FILENO, &status) == 0 && S_ISREG(status.st_mode);
        m_is_pipe = S_ISFIFO(status.st_mode);
        if (!m_is_file) return;
        // A crash or a full disk can leave half a line, which must not swallow the next event.
        std::ifstream file("/proc/self/fd/1", std::ios::binary);
        if (file.seekg(-1, std::ios::end) && file.get() != '\n') m_buffer = "\n";
    }

    base::Result<> send(std::span<const outbox::Event>& messages, const WhileWaiting& while_waiting) override {
        for (const outbox::Event& message : messages) m_buffer.append(message.json) += '\n';
        while (!m_buffer.empty()) {
            const auto written = ::write(STDOUT_FILENO, m_buffer.data(), m_buffer.size());
            if (written < 0 && errno != EINTR) return output_error();
            if (written > 0) m_buffer.erase(0, static_cast<std::size_t>(written));
        }
        if (m_is_file && ::fdatasync(STDOUT_FILENO) != 0) return output_error();
        if (auto read = m_is_pipe ? wait_until_read(while_waiting) : base::Ok{}; !read) return read;
        messages = {};
        return base::Ok{};
    }

  private:
    bool m_is_file = false, m_is_pipe = false;
    std::string m_buffer;
};

}  // namespace

OpenedSink open_lines_sink() { return {std::make_unique<LinesSink>()}; }

}  // namespace indoubt::brokers
