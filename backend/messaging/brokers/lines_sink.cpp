// SPDX-License-Identifier: GPL-3.0-or-later
// Writes one event per line. A line is confirmed when it is on disk, or when a pipe or terminal has accepted it.
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>

#include "messaging/brokers/sink.h"

namespace indoubt::brokers {
namespace {

base::Error output_error() { return base::failed_precondition(msg("cannot write to standard output: %1", std::strerror(errno))); }

class LinesSink final : public Sink {
  public:
    LinesSink() {
        struct stat status {};
        m_is_file = ::fstat(STDOUT_FILENO, &status) == 0 && S_ISREG(status.st_mode);
        if (!m_is_file) return;
        // A crash or a full disk can leave half a line, which must not swallow the next event.
        std::ifstream file("/proc/self/fd/1", std::ios::binary);
        if (file.seekg(-1, std::ios::end) && file.get() != '\n') m_buffer = "\n";
    }

    base::Result<> send(std::span<const outbox::Event>& messages, const WhileWaiting&) override {
        for (const outbox::Event& message : messages) m_buffer.append(message.json) += '\n';
        while (!m_buffer.empty()) {
            const auto written = ::write(STDOUT_FILENO, m_buffer.data(), m_buffer.size());
            if (written < 0 && errno != EINTR) return output_error();
            if (written > 0) m_buffer.erase(0, static_cast<std::size_t>(written));
        }
        if (m_is_file && ::fdatasync(STDOUT_FILENO) != 0) return output_error();
        messages = {};
        return base::Ok{};
    }

  private:
    bool m_is_file = false;
    std::string m_buffer;
};

}  // namespace

OpenedSink open_lines_sink() { return {std::make_unique<LinesSink>()}; }

}  // namespace indoubt::brokers
