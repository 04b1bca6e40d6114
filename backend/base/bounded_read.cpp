// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/bounded_read.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <system_error>

namespace indoubt::base {

namespace {

std::string size_limit_text(std::size_t bytes) {
    constexpr std::size_t kib = 1024, mib = kib * kib;
    if (bytes % mib == 0) return std::to_string(bytes / mib) + " MiB";
    return bytes % kib == 0 ? std::to_string(bytes / kib) + " KiB" : std::to_string(bytes) + " B";
}

Result<std::size_t> read_chunk(int descriptor, const std::string& name, char* into, std::size_t size) {
    for (;;) {
        const ssize_t got = ::read(descriptor, into, size);
        if (got >= 0) return static_cast<std::size_t>(got);
        if (const int cause = errno; cause != EINTR)
            return not_found(msg("cannot read %1: %2", name, std::generic_category().message(cause)));
    }
}

}  // namespace

Result<std::string> read_file(const std::string& path, std::size_t bytes_max) {
    const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (const int cause = errno; descriptor < 0) return not_found(msg("cannot open %1: %2", path, std::generic_category().message(cause)));
    auto content = read_to_end(descriptor, path, bytes_max);
    ::close(descriptor);
    return content;
}

Result<std::string> read_to_end(int descriptor, const std::string& name, std::size_t bytes_max) {
    const auto too_large = [&] { return invalid_argument(msg("%1 is larger than the limit of %2", name, size_limit_text(bytes_max))); };
    if (struct stat info{}; ::fstat(descriptor, &info) == 0) {
        if (S_ISDIR(info.st_mode)) return invalid_argument(msg("%1 is a directory, not a file", name));
        if (S_ISREG(info.st_mode) && static_cast<std::size_t>(info.st_size) > bytes_max) return too_large();
    }
    // Pipes and devices have no size, and a file may grow while it is read.
    std::string content;
    std::array<char, 65536> chunk{};
    for (;;) {
        const auto got = read_chunk(descriptor, name, chunk.data(), chunk.size());
        if (!got) return got.error();
        if (*got == 0) return content;
        if (*got > bytes_max - content.size()) return too_large();
        content.append(chunk.data(), *got);
    }
}

Result<std::string> read_line(int descriptor, const std::string& name, std::size_t bytes_max) {
    std::string line;
    for (char letter = 0;; line += letter) {
        const auto got = read_chunk(descriptor, name, &letter, 1);
        if (!got) return got.error();
        if (*got == 0 || letter == '\n') return line;
        if (line.size() == bytes_max)
            return invalid_argument(msg("%1 has a line longer than the limit of %2", name, size_limit_text(bytes_max)));
    }
}

}  // namespace indoubt::base
